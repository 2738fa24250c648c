//! Writes the traces of groups, transactions and the quorum in the corpus: `cargo run -p bellwether-model-tests
//! --features mutants --example coordinators [DIR]`.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::path::PathBuf;

use bellwether_core::Rules;
use bellwether_model_tests::coordinate::World;
use bellwether_model_tests::coordinate::quorum::{self, Controllers};
use bellwether_model_tests::coordinate::scenes::{SCENES, config, life};
use bellwether_model_tests::coordinate::shares;
use bellwether_model_tests::coordinate::transactions::{self, Cluster};
use bellwether_model_tests::paths::shares::{Path, any_bound, bad_trace, file_of, replay};
use bellwether_trace::Rule;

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
    share_groups(&dir)
}

fn share_groups(dir: &std::path::Path) -> std::io::Result<()> {
    let after = |rules, scene: fn(&mut World)| {
        let mut world = World::new(bellwether_core::GroupConfig::default(), rules);
        scene(&mut world);
        world.lines
    };
    std::fs::write(
        dir.join("good/share-group.ndjson"),
        file_of(after(Rules::all(), shares::life), "share-group", vec![]),
    )?;
    // The shortest of the paths with the most kinds of actions.
    let kinds = |path: &Path| BTreeSet::from_iter(path.actions().iter().map(|action| action.kind())).len();
    let paths = (0..500).map(|seed| Path::random(any_bound(seed), seed));
    let path = paths.max_by_key(|path| (kinds(path), Reverse(path.moves.len()))).expect("a path");
    let good = replay(&path, Rules::all()).expect("the core follows it");
    std::fs::write(dir.join("good/shares.ndjson"), file_of(good, "shares", vec![]))?;
    for rule in Rule::ALL.iter().copied().filter(|rule| rule.model() == "shares") {
        let bad = match shares::SCENES.into_iter().find(|(own, _)| *own == rule) {
            Some((_, scene)) => after(Rules::without(rule), scene),
            None => bad_trace(rule).ok_or_else(|| std::io::Error::other(format!("no trace shows {rule}")))?,
        };
        std::fs::write(dir.join("bad").join(format!("{rule}.ndjson")), file_of(bad, rule.id(), vec![rule]))?;
    }
    Ok(())
}
