//! The project's own commands: `cargo xtask ci` (checks everything, changes nothing), `cargo xtask deep` (slow checks),
//! `cargo xtask bench` (compares our broker with others), `cargo xtask clients` (tests all clients),
//! `cargo xtask answers` (compares our answers with Apache Kafka's), `cargo xtask fuzz`, `cargo xtask schemas` (the
//! formats of Kafka's messages), `cargo xtask dist`, `image` and `packages` (what users install) and
//! `cargo xtask fix`.

mod dist;
mod fuzz;
mod image;
mod lint;
mod packages;
mod schemas;

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Output};
use std::sync::mpsc;
use std::time::{Duration, Instant};

const USAGE: &str = "\
cargo xtask ci [STEP…]   check everything, or only these steps; never changes the source tree
cargo xtask deep [STEP…] run the checks that are too slow for ci: an hour or more; needs a JDK, Maven and Python 3
cargo xtask bench [ARG…] compare our broker with Apache Kafka and librdkafka's mock cluster under one load; needs a JDK,
                         Maven and Python 3. `--quick` takes a few minutes, `--out BENCHMARKS.md` writes the tables;
                         see `--help`
cargo xtask bench --baseline FILE
                         compare our broker only with an older build of it; exit code 1 if it is slower
cargo xtask clients …    test all clients against the broker, and print a table; see `--help`
cargo xtask recipes …    run the recipes of specs/recipes.md with real clients, and print a table; see `--help`
cargo xtask answers …    compare our broker's answers with Apache Kafka's; `--record` records Kafka's again; see
                         `--help`
cargo xtask dist         build the static binary target/dist/bellwether and check its size; `--target TARGET` builds for
                         another platform, `--quick` links a larger one from the tests' build
cargo xtask image        write the container image, from that binary, from `--quick` or from each `--binary FILE`;
                         `--test` tests it. Needs apt-get
cargo xtask packages …   write the packages for Python, Node.js, Java, Go and Rust; `--test` tests them; see `--help`
cargo xtask lint …       run the linters and type checkers of all languages but the workspace's Rust; see `--help`
cargo xtask fix          format the code and apply clippy's suggestions
cargo xtask fuzz 30s     run each fuzz target for this long; a plain number is a total number of inputs; `--build` only
                         builds them
cargo xtask schemas      regenerate the code for Kafka's messages and records from Kafka's definitions; `--check` only
                         compares it. Needs a JDK, and Maven for the first run

Steps of deep: standard, scope, guarantees, oracle, twin, twin-of-groups, twin-of-transactions, twin-of-quorum, sigkill, hostile, growth, tools, kafka-go, recipes, recipes-without, recipes-kafka, packages-lint, packages-git, page, fuzz, leader
Steps of ci: fmt, schemas, test, check, verify, sim, clients, recipes, static, image, packages, clippy, doc, loom, seeded, fuzz-build, fuzz";

/// One step of the gate: its name, and the command line that it runs.
struct Step {
    name: &'static str,
    command: String,
    env: &'static [(&'static str, &'static str)],
    /// Whether it may run alongside earlier steps: it needs nothing from them, and its result does not depend on time.
    background: bool,
}

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let outcome = match args.as_slice() {
        ["ci", wanted @ ..] => readme().and_then(|readme| perform(&steps(&readme)?, wanted)),
        ["deep", wanted @ ..] => perform(&deep_steps(), wanted),
        ["bench", args @ ..] => bench(args),
        ["clients", options @ ..] => clients(options),
        ["recipes", options @ ..] => recipes(options),
        ["answers", options @ ..] => answers(options),
        ["dist", options @ ..] => dist::dist(&root(), options),
        ["image", options @ ..] => image::image(&root(), options),
        ["packages", options @ ..] => packages::packages(&root(), options),
        ["lint", options @ ..] => lint::lint(&root(), options),
        ["fix"] => fix(),
        ["fuzz", "--build"] => fuzz::build(&root(), fuzz::Amount::Seconds(0)),
        ["fuzz", amount] => match fuzz::Amount::parse(amount) {
            Some(amount) => fuzz::fuzz(&root(), amount),
            None => Err(format!("usage:\n{USAGE}")),
        },
        ["schemas"] => schemas::schemas(&root(), false),
        ["schemas", "--check"] => schemas::schemas(&root(), true),
        _ => Err(format!("usage:\n{USAGE}")),
    };
    match outcome {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(why) => {
            eprintln!("{why}");
            ExitCode::from(2)
        }
    }
}

/// Builds everything that the tests build, so that nothing is left to build after them. The gate has no other build of
/// the programs: a release build takes minutes, and this one checks for overflows.
const BUILD: &str = "cargo build --quiet --workspace --all-targets --features mutants --target-dir target";
/// Where that build puts the programs.
const BUILT: &str = "target/debug";

/// The gate must judge a change, not chance, so it draws the same inputs each time. Runs by hand draw new ones, and kill a
/// broker twice as often; `deep` does so 1,000 times.
const IN_THE_GATE: &[(&str, &str)] = &[("PROPTEST_RNG_SEED", "1"), ("BELLWETHER_KILLS", "50")];

const LOOM: &[(&str, &str)] = &[("RUSTFLAGS", "--cfg loom")];
const EXPLORE: &str = "cargo test -p bellwether-sync --test loom --target-dir target/loom";

/// The workspace: the directory above this package.
fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().map(Path::to_path_buf).unwrap_or_default()
}

fn step(name: &'static str, command: &str) -> Step {
    Step { name, command: command.to_string(), env: &[], background: false }
}

fn background(name: &'static str, command: &str) -> Step {
    Step { background: true, ..step(name, command) }
}

/// A step that runs our own binary.
fn ours(name: &'static str, arguments: &str) -> Step {
    step(name, &format!("{BUILT}/bellwether {arguments}"))
}

fn steps(readme: &str) -> Result<Vec<Step>, String> {
    Ok(vec![
        step("fmt", "cargo fmt --all --check"),
        step("schemas", "cargo xtask schemas --check"),
        Step { env: IN_THE_GATE, ..step("test", &command_of(readme, "cargo test")?) },
        ours("check", "check --scope quick"),
        ours(
            "verify",
            command_of(readme, "cargo run --release -- verify")?.trim_start_matches("cargo run --release -- "),
        ),
        ours("sim", "conform --level sim --seeds 100 --twice --lasts 4000"),
        step("clients", "cargo xtask clients --ci"),
        step("recipes", "cargo xtask recipes --client confluent-kafka --client franz-go"),
        step("static", "cargo xtask dist --quick"),
        step("image", "cargo xtask image --quick --test"),
        step("packages", "cargo xtask packages --quick --test"),
        background("clippy", "cargo clippy --workspace --all-targets --features mutants -- -D warnings"),
        // The documentation is for people who work on this code, so it includes private items, which may be linked to.
        Step {
            env: &[("RUSTDOCFLAGS", "-D warnings -A rustdoc::private_intra_doc_links")],
            ..background("doc", "cargo doc --workspace --no-deps --document-private-items --features mutants")
        },
        // Tests every interleaving of the state that threads share, then again with a bug in each part, which must be
        // found.
        Step { env: LOOM, ..background("loom", EXPLORE) },
        Step { env: LOOM, ..background("seeded", &format!("{EXPLORE} --features seeded")) },
        background("fuzz-build", "cargo xtask fuzz --build"),
        step("fuzz", "cargo xtask fuzz 3s"),
    ])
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

/// The slow checks: larger bounds, TLC besides the engine, and Kafka's own code.
fn deep_steps() -> Vec<Step> {
    vec![
        step("standard", "cargo run --release -- check --scope standard"),
        step("scope", "cargo run --release -- check --scope deep"),
        step("guarantees", "cargo run --release -- guarantees --check specs/guarantees.md"),
        step("oracle", "cargo run --release -p bellwether-conformance --example million"),
        step("twin", "python3 specs/tla/compare.py"),
        step("twin-of-groups", "python3 specs/tla/compare.py --model groups"),
        step("twin-of-transactions", "python3 specs/tla/compare.py --model transactions"),
        step("twin-of-quorum", "python3 specs/tla/compare.py --model quorum"),
        Step {
            env: &[("BELLWETHER_KILLS", "1000")],
            ..step("sigkill", "cargo test --release --test e2e sigkill -- --nocapture")
        },
        Step {
            env: &[("BELLWETHER_HOSTILE_SECONDS", "60")],
            ..step("hostile", "cargo test --release --test hostile -- --nocapture")
        },
        Step {
            env: &[("BELLWETHER_GROWTH", "full")],
            ..step("growth", "cargo test --release --test e2e control::growth -- --nocapture")
        },
        step("tools", "cargo test --release --test kafka_tools"),
        step("kafka-go", "sh tests/clients/kafka_go/run.sh"),
        step("recipes", "cargo xtask recipes"),
        step("recipes-without", "cargo xtask recipes --without-faults"),
        step("recipes-kafka", "cargo xtask recipes --kafka"),
        step("packages-lint", "cargo xtask packages --lint"),
        step("packages-git", "cargo xtask packages --quick --git"),
        step("page", "npm --prefix tests/page run deep"),
        step("fuzz", "cargo xtask fuzz 10000000"),
        // Prints `confirmed:` or `refuted:`; both are answers, so only a run without a verdict fails.
        step("leader", "mvn -q -f specs/kafka/reelected-leader/pom.xml compile exec:java"),
    ]
}

fn readme() -> Result<String, String> {
    std::fs::read_to_string(root().join("README.md")).map_err(|e| format!("README.md: {e}"))
}

fn perform(steps: &[Step], wanted: &[&str]) -> Result<bool, String> {
    if let Some(unknown) = wanted.iter().find(|w| !steps.iter().any(|s| s.name == **w)) {
        return Err(format!("unknown step '{unknown}'\n{USAGE}"));
    }
    let before = tree_state();
    if let Err(why) = &before {
        println!("cannot check whether the steps change the source tree: {why}");
    }
    let chosen: Vec<&Step> = steps.iter().filter(|s| wanted.is_empty() || wanted.contains(&s.name)).collect();
    let results = run_steps(&chosen, wanted.is_empty())?;
    let clean = before.is_err() || tree_state() == before;

    println!("\n── summary");
    for (name, ok, time) in &results {
        println!("{:<10} {:<6} {:>7.1} s", name, if *ok { "ok" } else { "FAILED" }, time.as_secs_f64());
    }
    let total: Duration = results.iter().map(|r| r.2).sum();
    println!("{:<10} {:<6} {:>7.1} s", "total", "", total.as_secs_f64());
    if !clean {
        println!("FAILED: a step changed the source tree (see git status)");
    }
    Ok(clean && results.iter().all(|r| r.1))
}

/// Returns each step's name, whether it passed, and how long it was waited for. With `overlap`, the background steps
/// start at once, one after another, and their output is printed when it is their turn.
fn run_steps(steps: &[&Step], overlap: bool) -> Result<Vec<(&'static str, bool, Duration)>, String> {
    let early = |step: &Step| overlap && step.background;
    std::thread::scope(|scope| {
        let (sender, outputs) = mpsc::channel();
        scope.spawn(move || steps.iter().filter(|s| early(s)).try_for_each(|s| sender.send(run_when_idle(s))));
        let mut results = Vec::new();
        for step in steps {
            println!("\n── {}: {}", step.name, step.command);
            let start = Instant::now();
            let ok = if early(step) {
                let output = outputs.recv().map_err(|e| format!("{}: {e}", step.name))??;
                eprint!("{}", String::from_utf8_lossy(&output.stderr));
                print!("{}", String::from_utf8_lossy(&output.stdout));
                output.status.success()
            } else {
                let built = !step.command.starts_with(BUILT) || run(BUILD, &[])?;
                built && run(&step.command, step.env)?
            };
            results.push((step.name, ok, start.elapsed()));
        }
        Ok(results)
    })
}

/// Runs a step at the lowest priority, in the time that tests spend waiting. It gets a target directory of its own,
/// because Cargo locks the directory during a build.
fn run_when_idle(step: &Step) -> Result<Output, String> {
    let mut nice = Command::new("nice");
    nice.args(["-n", "19"]).args(step.command.split_whitespace()).current_dir(root());
    nice.env("CARGO_TARGET_DIR", root().join("target/background")).envs(step.env.iter().copied());
    nice.output().map_err(|e| format!("nice {}: {e}", step.command))
}

/// Builds the broker as for a release, and measures it. With `--baseline`, exit code 1 means that a figure is slower,
/// and 2 any failure.
fn bench(args: &[&str]) -> Result<bool, String> {
    let compares = args.iter().any(|arg| arg.starts_with("--baseline"));
    if !run("cargo build --release --package bellwether --package bellwether-bench", &[])? {
        return if compares { Err("the broker could not be built".into()) } else { Ok(false) };
    }
    let mut measure = Command::new("cargo");
    measure.args(["run", "--quiet", "--release", "--package", "bellwether-bench", "--"]).args(args);
    match measure.current_dir(root()).status().map_err(|e| format!("cargo: {e}"))?.code() {
        Some(0) => Ok(true),
        Some(1) => Ok(false),
        _ if compares => Err("the binaries were not compared".into()),
        _ => Ok(false),
    }
}

/// Builds the broker, and compares its answers with Apache Kafka's. Exit code 1 means a difference, 2 that something is
/// missing.
fn answers(options: &[&str]) -> Result<bool, String> {
    let build = "cargo build --quiet --package bellwether --package bellwether-answers --target-dir target";
    Ok(run(build, &[])? && told("bellwether-answers", BUILT, options)?)
}

/// Builds the broker, then tests all clients against it. Exit code 1 means that a client failed, 2 that something is
/// missing.
fn clients(options: &[&str]) -> Result<bool, String> {
    let (build, built) = match options.contains(&"--ci") {
        true => (BUILD, BUILT),
        false => (
            "cargo build --release --package bellwether --package bellwether-clients --target-dir target",
            "target/release",
        ),
    };
    if !run(build, &[])? {
        return Ok(false);
    }
    told("bellwether-clients", built, options)
}

/// Builds the broker unless a binary is named, then runs the recipes. Exit code 1 means that one failed, 2 that something
/// is missing.
fn recipes(options: &[&str]) -> Result<bool, String> {
    let builds = !options.iter().any(|option| option.starts_with("--binary") || ["--help", "-h"].contains(option));
    if builds && !run(BUILD, &[])? {
        return Ok(false);
    }
    // -B keeps compiled files out of the source tree.
    let status = Command::new("python3").arg("-B").arg(root().join("tests/recipes/run.py")).args(options).status();
    match status.map_err(|e| format!("python3: {e}"))?.code() {
        Some(0) => Ok(true),
        Some(1) => Ok(false),
        _ => Err("the recipes were not run".into()),
    }
}

/// Runs one of our programs, whose exit code 1 reports a difference.
fn told(program: &str, built: &str, options: &[&str]) -> Result<bool, String> {
    let path = root().join(built).join(program);
    let status = Command::new(&path).args(options).current_dir(root()).status();
    match status.map_err(|e| format!("{}: {e}", path.display()))?.code() {
        Some(0) => Ok(true),
        Some(1) => Ok(false),
        code => Err(format!("{program} failed ({code:?})")),
    }
}

fn fix() -> Result<bool, String> {
    let clippy = "cargo clippy --workspace --all-targets --features mutants --fix --allow-dirty --allow-staged";
    // Clippy's changes are formatted too; all three run even if one fails.
    let outcomes = ["cargo fmt --all", clippy, "cargo fmt --all"].map(|command| run(command, &[]));
    outcomes.into_iter().try_fold(true, |all, ok| Ok(all & ok?))
}

/// The state of the source tree according to git, including the contents of changed files. Ignored files, such as
/// `target/`, do not count.
fn tree_state() -> Result<Vec<u8>, String> {
    let mut state = Vec::new();
    for args in [&["status", "--porcelain"][..], &["diff", "HEAD"]] {
        let git = Command::new("git").args(args).current_dir(root()).output().map_err(|e| format!("git: {e}"))?;
        if !git.status.success() {
            return Err(format!("git {}: {}", args.join(" "), String::from_utf8_lossy(&git.stderr).trim()));
        }
        state.extend(git.stdout);
    }
    Ok(state)
}

/// Runs a command line in the workspace. Our commands have no quotes and no expansions, so spaces separate the words.
fn run(command: &str, env: &[(&str, &str)]) -> Result<bool, String> {
    let mut words = command.split_whitespace();
    let program = words.next().ok_or("an empty command")?;
    let status = Command::new(program).args(words).envs(env.iter().copied()).current_dir(root()).status();
    status.map(|s| s.success()).map_err(|e| format!("{command}: {e}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_gate_runs_the_commands_of_the_readme() {
        let readme = std::fs::read_to_string(root().join("README.md")).unwrap();
        let steps = steps(&readme).unwrap();
        let command = |name| steps.iter().find(|s| s.name == name).map(|s| s.command.as_str());
        assert_eq!(command("test"), Some("cargo test --workspace --features mutants"));
        assert_eq!(command("verify"), Some("target/debug/bellwether verify"));
    }

    #[test]
    fn the_usage_lists_all_steps() {
        let readme = std::fs::read_to_string(root().join("README.md")).unwrap();
        let listed = |head: &str| USAGE.lines().find_map(|line| line.strip_prefix(head)).unwrap().to_string();
        let names = |steps: &[Step]| steps.iter().map(|s| s.name).collect::<Vec<_>>().join(", ");
        assert_eq!(listed("Steps of ci: "), names(&steps(&readme).unwrap()));
        assert_eq!(listed("Steps of deep: "), names(&deep_steps()));
    }

    #[test]
    fn each_step_gets_its_own_result_wherever_it_runs() {
        let set = Step { env: &[("SET_BY_STEP", "1")], ..background("c", "printenv SET_BY_STEP") };
        let steps = [&step("a", "true"), &background("b", "false"), &set, &step("d", "false")];
        for overlap in [false, true] {
            let results: Vec<_> = run_steps(&steps, overlap).unwrap().iter().map(|r| (r.0, r.1)).collect();
            assert_eq!(results, [("a", true), ("b", false), ("c", true), ("d", false)]);
        }
    }

    #[test]
    fn a_command_must_occur_exactly_once_in_a_shell_block() {
        assert!(command_of("cargo test --all\n", "cargo test").is_err());
        assert!(command_of("```sh\ncargo test a\ncargo test b\n```\n", "cargo test").is_err());
        assert_eq!(command_of("```sh\ncargo test a\n```\ncargo test b\n", "cargo test").as_deref(), Ok("cargo test a"));
    }
}
