//! The steps of `deep` whose result stands until one of their inputs changes. Each only states facts about other people's
//! pinned software, tests a checker, or runs TLC.
//!
//! An input is a file or a folder. A folder does not include its Markdown pages. The libraries that a harness merely uses,
//! such as our client, are no inputs: the other steps test those after every change.

use super::{RUN_SLOW_TESTS, Step};

/// This file, which has the commands.
const THIS_FILE: &str = "dev/xtask/src/gate/steps/settled.rs";

/// The launcher of Apache Kafka.
const KAFKA: &[&str] = &["dev/kafka"];
const MODELS: &[&str] = &["model", "trace"];
/// The conformance suite, and the models by which it judges.
const SUITE: &[&str] = &["conformance", "src/conform", "src/conform.rs", "model", "trace"];
/// The clients' programs with their pinned versions, and the harness that runs them.
const CLIENTS: &[&str] = &["dev/clients", "tests/clients"];
const RECIPES: &[&str] = &["tests/recipes", "tests/clients", "docs/recipes.md"];
const TLA: &[&str] = &["specs/tla", "model", "trace"];
const KAFKA_TRACES: &[&str] =
    &["dev/kafka-traces", "dev/kafka", "conformance/agent", "conformance/oracle", "model", "trace"];
const KAFKA_SEARCH: &[&str] = &[
    "dev/kafka-search",
    "dev/kafka",
    "dev/model-tests",
    "specs/findings/histories",
    "conformance/agent",
    "conformance/oracle",
    "impl/core",
];
/// What `guarantees` and `lint` say about clients.
const ADVICE: &[&str] = &["tools/lint", "src/guarantees", "src/guarantees.rs", "src/lint.rs", "model"];
const FINDINGS: &[&str] = &["specs/findings/programs"];

/// Reproduces the findings about share groups on a running Kafka.
const SHARE_GROUPS: &str =
    "mvn -q -f specs/findings/programs/pom.xml compile exec:java -Dexec.mainClass=bellwether.reelected.ShareGroups";

/// Slow tests of a checker: the name of their step, the filters that select them, and their inputs.
const SLOW_TESTS: [(&str, &str, &[&[&str]]); 4] = [
    (
        "engine-tests",
        "engine::deep:: reduction:: simulation::deep:: with_stateright::deep::",
        &[MODELS, &["docs/library.md"]],
    ),
    (
        "proof-tests",
        "mutation::deep:: deep::both_solvers_prove deep::every_rule_of_a_specification",
        &[MODELS, &["tests/prove", "src/prove.rs"]],
    ),
    (
        "oracle-tests",
        "mutations::deep:: bad::deep::",
        &[MODELS, &["conformance/oracle", "conformance/oracle/deviations.md", "dev/model-tests", "impl/core"]],
    ),
    (
        "suite-tests",
        "anomalies::deep:: mutants::deep::",
        &[SUITE, &["tests/conform", "tests/e2e/mutants.rs", "impl/core"]],
    ),
];

/// The arguments that leave out the slow tests which have a step here.
pub(super) fn skip_slow_tests() -> String {
    let filters = SLOW_TESTS.iter().flat_map(|(_, filters, _)| filters.split(' '));
    Vec::from_iter(filters.map(|filter| format!("--skip {filter}"))).join(" ")
}

fn step(name: &'static str, command: &str, inputs: &[&[&'static str]]) -> Step {
    Step { inputs: [&inputs.concat()[..], &[THIS_FILE]].concat(), ..Step::new(name, command) }
}

pub(super) fn steps() -> Vec<Step> {
    let slow_tests =
        SLOW_TESTS.map(|(name, filters, inputs)| step(name, &format!("{RUN_SLOW_TESTS} {filters}"), inputs));
    [slow_tests.to_vec(), tests_of_checkers(), tlc(), facts_about_others()].concat()
}

fn tests_of_checkers() -> Vec<Step> {
    vec![
        step("mutants", "cargo run --release --features mutants -- conform --mutant all", &[SUITE, &["impl/core"]]),
        step("power", "cargo xtask power", &[SUITE, &["dev/power", "impl"]]),
        step(
            "schedules-mutants",
            "cargo xtask clients --ci --schedules 300 --seed 1 --mutants --kafka",
            &[CLIENTS, &["impl/core", "trace"]],
        ),
        step("recipes-without", "cargo xtask recipes --without-faults", &[RECIPES]),
        step("kafka-traces-mistakes", "cargo xtask kafka-traces mistakes", &[KAFKA_TRACES]),
        step("kafka-search-mistakes", "cargo xtask kafka-search --mistakes", &[KAFKA_SEARCH, MODELS]),
    ]
}

fn tlc() -> Vec<Step> {
    vec![
        step("tla", "python3 specs/tla/compare.py --tables", &[TLA]),
        step("tla-groups", "python3 specs/tla/compare.py --model groups --tables", &[TLA]),
        step("tla-transactions", "python3 specs/tla/compare.py --model transactions --tables", &[TLA]),
        step("tla-quorum", "python3 specs/tla/compare.py --model quorum --tables", &[TLA]),
    ]
}

fn facts_about_others() -> Vec<Step> {
    vec![
        step("systems", "cargo xtask systems --out target/systems.md", &[SUITE, KAFKA, &["dev/systems"]]),
        step("client-guarantees-kafka", "cargo xtask clients --guarantees --kafka", &[CLIENTS, KAFKA, ADVICE]),
        step("client-defaults", "cargo xtask clients --defaults", &[CLIENTS, ADVICE]),
        step("schedules-excuses", "cargo xtask clients --excuses --kafka", &[CLIENTS, KAFKA]),
        step("recipes-kafka", "cargo xtask recipes --kafka", &[RECIPES, KAFKA, &["control"]]),
        step("frameworks", "cargo xtask frameworks", &[KAFKA, &["tests/frameworks", "tests/recipes", "control"]]),
        step("kafka-traces", "cargo xtask kafka-traces faults --seed $SEED --runs 8", &[KAFKA_TRACES]),
        step(
            "kafka-traces-tests",
            "cargo xtask kafka-traces tests",
            &[KAFKA_TRACES, &["tests/apache_kafka", "dev/xtask/src/kafka_tests.rs"]],
        ),
        step("kafka-traces-findings", "cargo xtask kafka-traces finding", &[KAFKA_TRACES]),
        step("kafka-traces-repairs", "cargo xtask kafka-traces finding --repaired", &[KAFKA_TRACES]),
        step("kafka-search-findings", "cargo xtask kafka-search --findings", &[KAFKA_SEARCH, MODELS]),
        step("findings", "specs/findings/programs/test.sh --confirm", &[FINDINGS]),
        step("share-groups", SHARE_GROUPS, &[FINDINGS]),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_input_exists() {
        for step in steps() {
            let missing = Vec::from_iter(step.inputs.iter().filter(|input| !crate::root().join(input).exists()));
            assert!(missing.is_empty(), "{} has the inputs {missing:?}", step.name);
        }
    }
}
