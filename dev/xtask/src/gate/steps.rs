//! The checks of the gate and of `deep`, and what each waits for.

mod settled;

use std::path::Path;

use crate::build::BUILT;

type Variables = &'static [(&'static str, &'static str)];

/// One check: its name, and the command line that it runs.
#[derive(Clone)]
pub(super) struct Step {
    pub(super) name: &'static str,
    pub(super) command: String,
    pub(super) env: Variables,
    /// The earlier step that must have ended before this one starts.
    pub(super) after: Option<&'static str>,
    /// Whether it uses the programs in [`BUILT`].
    pub(super) needs_build: bool,
    /// Whether the step is CPU-bound. It then runs at the lowest priority, and uses the time in which other steps wait.
    pub(super) background: bool,
    /// For a step of `deep` that is [settled]: the paths on which its result depends. Empty for the others, which
    /// depend on the whole tree.
    pub(super) inputs: Vec<&'static str>,
}

/// The name of the step that builds the programs.
pub(super) const BUILD_STEP: &str = "build";

/// Stands for the seed of the run in a command of `deep`.
const SEED: &str = "$SEED";

/// The gate's result must not depend on luck, so its property tests use a fixed seed. Manual runs use random seeds.
const IN_THE_GATE: Variables = &[("PROPTEST_RNG_SEED", "1")];

/// The documentation is for people who work on this code, so it includes private items, which may be linked to.
const RUSTDOC: Variables = &[("RUSTDOCFLAGS", "-D warnings -A rustdoc::private_intra_doc_links")];

/// The gate usually starts without a cache, and then incremental compilation only costs time.
const CLIPPY_ONCE: Variables = &[("CARGO_INCREMENTAL", "0")];

/// Without debug assertions, the binary has no mutants.
const CLIPPY_SHIPPED: &str =
    "cargo clippy --config profile.dev.debug-assertions=false --package bellwether -- -D warnings";

/// Sweeps a few applications that are quick to sweep, including a consumer, a transactional processor and a producer.
const APPLICATIONS: &str = "cargo xtask applications charge_twice slow_accept read_uncommitted batch_again";

/// Replays the schedules that have shown a fault of our broker. The step `clients` has installed their clients.
/// Apache Kafka starts only if a client fails.
const SCHEDULES: &str = "cargo xtask clients --ci --schedule tests/clients/schedules --kafka --no-shrink";

/// Quick classes of Apache Kafka's tests: one for each of its two test kits, and one of its tools.
const KAFKA_TESTS: &str =
    "cargo xtask kafka-tests --jobs 1 OffsetCommitRequestTest DeleteTopicsRequestTest DeleteRecordsCommandTest";

/// Runs the slow tests that the filters after it select.
const RUN_SLOW_TESTS: &str = "env PROPTEST_RNG_SEED=$SEED BELLWETHER_SEED=$SEED cargo xtask test --deep";

const LOOM: Variables = &[("RUSTFLAGS", "--cfg loom")];
const EXPLORE: &str = "cargo test -p bellwether-sync --test loom --target-dir target/loom";

impl Step {
    pub(super) fn new(name: &'static str, command: &str) -> Step {
        Step {
            name,
            command: command.to_string(),
            env: &[],
            after: None,
            needs_build: false,
            background: false,
            inputs: Vec::new(),
        }
    }

    pub(super) fn with(self, env: Variables) -> Step {
        Step { env, ..self }
    }

    pub(super) fn after(self, step: &'static str) -> Step {
        Step { after: Some(step), ..self }
    }

    pub(super) fn needs_build(self) -> Step {
        Step { needs_build: true, ..self }
    }

    pub(super) fn background(self) -> Step {
        Step { background: true, ..self }
    }

    /// Whether a change of this file can change the result of a settled step.
    pub(super) fn has_input(&self, file: &str) -> bool {
        let is_in = |folder: &str| Path::new(file).starts_with(folder) && !file.ends_with(".md");
        self.inputs.iter().any(|input| file == *input || is_in(input))
    }

    /// The step with this seed in its command, or `None` if it takes no seed.
    pub(super) fn seeded(&self, seed: u32) -> Option<Step> {
        let command = self.command.replace(SEED, &seed.to_string());
        (command != self.command).then(|| Step { command, ..self.clone() })
    }
}

/// A step that runs our own binary.
fn ours(name: &'static str, arguments: &str) -> Step {
    Step::new(name, &format!("{BUILT}/bellwether {arguments}")).needs_build()
}

/// The gate. Each step starts as soon as what it waits for has ended.
pub(super) fn gate(readme: &str) -> Result<Vec<Step>, String> {
    let step = Step::new;
    let verify = command_of(readme, "cargo run -- verify")?;
    Ok(vec![
        step("fmt", "cargo fmt --all --check"),
        step("lint", "cargo xtask lint").background(),
        step("schemas", "cargo xtask schemas --check"),
        // The fuzz targets are not built here, so nothing else would notice that their lock file is out of date.
        step("fuzz-lock", "cargo update --workspace --locked --manifest-path dev/fuzz/Cargo.toml"),
        // These share the build's directory, so that macros and C libraries are compiled once.
        step("clippy", "cargo clippy --workspace --all-targets --features mutants -- -D warnings").with(CLIPPY_ONCE),
        step("clippy-shipped", CLIPPY_SHIPPED).with(CLIPPY_ONCE).after("clippy"),
        step(BUILD_STEP, "cargo xtask build").after("clippy-shipped"),
        step("test", &command_of(readme, "cargo test")?).with(IN_THE_GATE).needs_build(),
        step("slow-tests", "cargo xtask test --ignored --skip deep::").with(IN_THE_GATE).needs_build(),
        ours("verify", verify.trim_start_matches("cargo run -- ")),
        ours("survey", "check --survey --shard 1/50").background(),
        ours("sim", "conform --level sim --seeds 10 --twice --lasts 4000").background(),
        ours("sim-parts", "conform --only responses,guarantees,timed,focused --seeds 1").background(),
        ours("sim-differential", "conform --only differential --seeds 8").background(),
        // The tests keep both cores busy, so the following steps start after them. These steps mostly wait for
        // clusters, so two run at a time.
        step("static", "cargo xtask dist --quick").needs_build().after("test"),
        step("packages", "cargo xtask packages --quick --test python node go").needs_build().after("static"),
        step("image", "cargo xtask image --quick --test").needs_build().after("packages"),
        step("recipes", "cargo xtask recipes --client confluent-kafka --client franz-go").needs_build().after("image"),
        step("clients", "cargo xtask clients --ci").needs_build().after("test"),
        step("applications", APPLICATIONS).needs_build().after("clients"),
        step("kafka-tests", KAFKA_TESTS).needs_build().after("applications"),
        step("kafka-search", "cargo xtask kafka-search --histories 30").needs_build().after("kafka-tests"),
        step("databases", "cargo xtask databases --fixed 0 stored_offset/sqlite").needs_build().after("recipes"),
        step("schedules", SCHEDULES).needs_build().after("kafka-search"),
        step("resets", "cargo xtask clients --ci --resets 4").needs_build().after("schedules"),
    ])
}

/// Steps that `ci` runs only if they are named. `verify` explores the same bounds as `check`, and the tests replay the
/// fuzz corpus. `deep` fuzzes, and runs rustdoc and loom.
pub(super) fn on_request() -> Vec<Step> {
    let [loom, seeded] = loom();
    vec![
        ours("check", "check --scope quick"),
        doc(),
        loom,
        seeded,
        Step::new("fuzz-build", "cargo xtask fuzz --build"),
        Step::new("fuzz", "cargo xtask fuzz 3s"),
    ]
}

fn doc() -> Step {
    let command = "cargo doc --workspace --no-deps --document-private-items --features mutants";
    Step::new("doc", command).with(RUSTDOC)
}

/// Tests every interleaving of the state that threads share, then again with a bug in each part, which must be found.
fn loom() -> [Step; 2] {
    [Step::new("loom", EXPLORE).with(LOOM), Step::new("seeded", &format!("{EXPLORE} --features seeded")).with(LOOM)]
}

/// The slow checks: larger bounds, TLC besides the engine, all clients, and Kafka's own code.
pub(super) fn deep() -> Vec<Step> {
    [of_the_product(), settled::steps()].concat()
}

/// The slow checks that any change can affect.
fn of_the_product() -> Vec<Step> {
    let (step, [loom, seeded]) = (Step::new, loom());
    vec![
        step("tests", &format!("{RUN_SLOW_TESTS} deep:: {}", settled::skip_slow_tests())),
        doc(),
        loom,
        seeded,
        step("conform", "cargo run --release -- conform"),
        step("simulations", "cargo run --release -- conform --level sim --seed $SEED --seeds 1000 --twice"),
        step("restarts", "cargo run --release -- conform --level sim --restarts --seed $SEED --seeds 1000"),
        step("shares", "cargo run --release -- conform --level sim --shares --seed $SEED --seeds 1000"),
        step("differential", "cargo run --release -- conform --only differential --seed $SEED --seeds 1000"),
        step("timed", "cargo run --release -- conform --only timed --seed $SEED --seeds 30"),
        step(
            "cluster",
            "cargo run --release -- conform --level cluster --seconds 120 --only responses,guarantees,histories",
        ),
        step("scope", "cargo run --release -- check --scope deep"),
        step("survey", "cargo run --release -- check --survey --seed $SEED --mixes 300"),
        step("random-paths", "cargo run --release -- check --simulate --seed $SEED --paths 1000000"),
        step("guarantees", "cargo run --release -- guarantees --check specs/guarantees.md"),
        step("oracle", "cargo run --release --example million"),
        step(
            "sigkill",
            "env BELLWETHER_SEED=$SEED cargo test --release --test e2e sigkill -- --include-ignored --nocapture",
        )
        .with(&[("BELLWETHER_KILLS", "300")]),
        step(
            "hostile",
            "env BELLWETHER_SEED=$SEED cargo test --release --test hostile -- --include-ignored --nocapture",
        )
        .with(&[("BELLWETHER_HOSTILE_SECONDS", "60")]),
        step("growth", "cargo test --release --test e2e control::growth -- --nocapture")
            .with(&[("BELLWETHER_GROWTH", "full")]),
        step("tools", "cargo test --release --test kafka_tools"),
        step("clients", "cargo xtask clients --kafka --out target/clients.md"),
        step("client-guarantees", "cargo xtask clients --guarantees"),
        step("schedules", "cargo xtask clients --schedules 300 --seed $SEED --kafka"),
        step("resets", "cargo xtask clients --resets 20"),
        step("kafka-tests", "cargo xtask kafka-tests"),
        step("kafka-go", "sh tests/clients/kafka_go/run.sh"),
        step("kafka-python", "sh tests/clients/kafka_python/own_tests/run.sh"),
        step("recipes", "cargo xtask recipes"),
        step("applications", "cargo xtask applications"),
        step("databases", "cargo xtask databases"),
        step("precedence", "cargo xtask precedence --seed $SEED"),
        step("serializers", "cargo xtask serializers"),
        step("tutorials", "cargo xtask tutorials"),
        step("packages", "cargo xtask packages --quick --test"),
        step("packages-git", "cargo xtask packages --quick --git"),
        step("release", "cargo xtask release --repository example.com/owner/bellwether --stand-ins --rehearse"),
        step("engine", "cargo xtask image --quick --engine"),
        step("platforms", "cargo xtask platforms"),
        step("page", "npm --prefix tests/page run deep"),
        step("fuzz", "cargo xtask fuzz 3000000 --seed $SEED"),
        step("kafka-search", "cargo xtask kafka-search --seed $SEED --histories 2000 --coverage"),
    ]
}

/// Steps that `deep` runs only if they are named, because `scope`, `tests` and the gate's `lint` include them.
pub(super) fn deep_on_request() -> Vec<Step> {
    let step = Step::new;
    vec![
        step("standard", "cargo run --release -- check --scope standard"),
        step("avro", "cargo test -p bellwether-registry --lib avro::deep -- --ignored --nocapture"),
        step("packages-lint", "cargo xtask packages --lint"),
    ]
}

/// The README's command that begins like this, word for word: the gate runs what is documented.
fn command_of(readme: &str, begin: &str) -> Result<String, String> {
    let mut found = Vec::new();
    let mut in_shell = false;
    for line in readme.lines() {
        match line {
            "```sh" => in_shell = true,
            "```" => in_shell = false,
            _ if in_shell && line.starts_with(begin) => found.push(line),
            _ => {}
        }
    }
    match found.as_slice() {
        [one] => Ok(one.to_string()),
        _ => Err(format!("README.md has {} commands '{begin}…' in its sh blocks, expected one", found.len())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_gate_runs_the_commands_of_the_readme() {
        let steps = gate(&std::fs::read_to_string(crate::root().join("README.md")).unwrap()).unwrap();
        let command = |name| steps.iter().find(|s| s.name == name).map(|s| s.command.as_str());
        assert_eq!(command("test"), Some("cargo test"));
        assert_eq!(command("verify"), Some("target/debug/bellwether verify"));
    }

    #[test]
    fn a_command_must_occur_exactly_once_in_a_shell_block() {
        assert!(command_of("cargo test --all\n", "cargo test").is_err());
        assert!(command_of("```sh\ncargo test a\ncargo test b\n```\n", "cargo test").is_err());
        assert_eq!(command_of("```sh\ncargo test a\n```\ncargo test b\n", "cargo test").as_deref(), Ok("cargo test a"));
    }
}
