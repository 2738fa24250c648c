//! Writes the traces of groups, transactions and the quorum in the corpus: `cargo run -p bellwether-conformance
//! --features mutants --example coordinators [DIR]`.

use std::path::PathBuf;

use bellwether_core::Rules;
use bellwether_scenes::coordinate::World;
use bellwether_scenes::coordinate::quorum::{self, Controllers};
use bellwether_scenes::coordinate::scenes::{SCENES, config, life};
use bellwether_scenes::coordinate::transactions::{self, Cluster};

fn main() -> std::io::Result<()> {
    let dir = PathBuf::from(std::env::args().nth(1).unwrap_or_else(|| "conformance/traces".into()));
    let mut world = World::new(config(), Rules::all());
    life(&mut world);
    std::fs::write(dir.join("good/groups.ndjson"), world.file("groups", vec![]))?;
    for (rule, scene) in SCENES {
        let mut world = World::new(config(), Rules::without(*rule));
        scene(&mut world);
        let path = dir.join("bad").join(format!("{rule}.ndjson"));
        std::fs::write(path, world.file(rule.id(), vec![*rule]))?;
    }
    let good = Cluster::after(Rules::all(), transactions::life).file("transactions", vec![]);
    std::fs::write(dir.join("good/transactions.ndjson"), good)?;
    for (rule, scene) in transactions::SCENES {
        let bad = Cluster::after(Rules::without(*rule), scene).file(rule.id(), vec![*rule]);
        std::fs::write(dir.join("bad").join(format!("{rule}.ndjson")), bad)?;
    }
    let good = Controllers::after(Rules::all(), quorum::life).file("quorum", vec![]);
    std::fs::write(dir.join("good/quorum.ndjson"), good)?;
    for (rule, scene) in quorum::SCENES {
        let bad = Controllers::after(Rules::without(*rule), scene).file(rule.id(), vec![*rule]);
        std::fs::write(dir.join("bad").join(format!("{rule}.ndjson")), bad)?;
    }
    Ok(())
}
