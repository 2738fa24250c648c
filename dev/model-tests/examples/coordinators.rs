//! Writes the corpus traces of groups, transactions, exactly once, the quorum and share groups: `cargo run -p
//! bellwether-model-tests --features mutants --example coordinators [DIR]`.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::path::PathBuf;

use bellwether_core::Rules;
use bellwether_model::exactly_once::mutants::mutant;
use bellwether_model::rules::Mutant;
use bellwether_model::shares::Shares;
use bellwether_model_tests::model_based::shares::{Path, bad_trace, bound, core_trace, random};
use bellwether_model_tests::model_based::{ModelPath, exactly_once};
use bellwether_model_tests::scenarios::groups::{GroupCluster, SCENARIOS, config, lifecycle};
use bellwether_model_tests::scenarios::quorum::{self, Controllers};
use bellwether_model_tests::scenarios::transactions::{self, Cluster};
use bellwether_model_tests::scenarios::{shares, trace_file};
use bellwether_trace::Rule;

fn main() -> std::io::Result<()> {
    let dir = PathBuf::from(std::env::args().nth(1).unwrap_or_else(|| "conformance/traces".into()));
    let mut cluster = GroupCluster::new(config(), Rules::all());
    lifecycle(&mut cluster);
    std::fs::write(dir.join("good/groups.ndjson"), cluster.file("groups", vec![]))?;
    for (rule, scenario) in SCENARIOS {
        let mut cluster = GroupCluster::new(config(), Rules::without(*rule));
        scenario(&mut cluster);
        let path = dir.join("bad").join(format!("{rule}.ndjson"));
        std::fs::write(path, cluster.file(rule.id(), vec![*rule]))?;
    }
    let good = Cluster::after(Rules::all(), transactions::lifecycle).file("transactions", vec![]);
    std::fs::write(dir.join("good/transactions.ndjson"), good)?;
    for (rule, scenario) in transactions::SCENARIOS {
        let bad = Cluster::after(Rules::without(*rule), scenario).file(rule.id(), vec![*rule]);
        std::fs::write(dir.join("bad").join(format!("{rule}.ndjson")), bad)?;
    }
    let good = Controllers::after(Rules::all(), quorum::lifecycle).file("quorum", vec![]);
    std::fs::write(dir.join("good/quorum.ndjson"), good)?;
    for (rule, scenario) in quorum::SCENARIOS {
        let bad = Controllers::after(Rules::without(*rule), scenario).file(rule.id(), vec![*rule]);
        std::fs::write(dir.join("bad").join(format!("{rule}.ndjson")), bad)?;
    }
    for Mutant { rule, bound, .. } in Rule::ALL.iter().filter_map(|rule| mutant(*rule)) {
        let path = exactly_once::forbidden(bound, rule).next().expect("the rule forbids a step");
        let bad = exactly_once::bad_trace(&path, Rules::without(rule), rule);
        std::fs::write(dir.join("bad").join(format!("{rule}.ndjson")), bad)?;
    }
    share_groups(&dir)
}

fn share_groups(dir: &std::path::Path) -> std::io::Result<()> {
    let after = |rules, scenario: fn(&mut GroupCluster)| {
        let mut cluster = GroupCluster::new(bellwether_core::GroupConfig::default(), rules);
        scenario(&mut cluster);
        cluster.lines
    };
    std::fs::write(
        dir.join("good/share-group.ndjson"),
        trace_file(after(Rules::all(), shares::lifecycle), "share-group", vec![]),
    )?;
    // The shortest of the paths with the most kinds of actions.
    let kinds = |path: &Path| BTreeSet::from_iter(path.actions().map(|action| action.kind())).len();
    let paths = (0..500).map(|seed| random(Shares::new(bound(seed)), seed));
    let path = paths.max_by_key(|path| (kinds(path), Reverse(path.steps.len()))).expect("a path");
    path.replay(Rules::all()).expect("the core follows the path");
    let good = core_trace(&path, Rules::all());
    std::fs::write(dir.join("good/shares.ndjson"), trace_file(good, "shares", vec![]))?;
    for rule in Rule::ALL.iter().copied().filter(|rule| rule.model() == "shares") {
        let bad = match shares::SCENARIOS.into_iter().find(|(own, _)| *own == rule) {
            Some((_, scenario)) => after(Rules::without(rule), scenario),
            None => bad_trace(rule).ok_or_else(|| std::io::Error::other(format!("no trace shows {rule}")))?,
        };
        std::fs::write(dir.join("bad").join(format!("{rule}.ndjson")), trace_file(bad, rule.id(), vec![rule]))?;
    }
    Ok(())
}
