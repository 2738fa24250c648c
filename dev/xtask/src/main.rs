//! The project's own commands, run as `cargo xtask …`: [`USAGE`] lists them.

mod build;
mod dist;
mod fuzz;
mod gate;
mod image;
mod kafka_tests;
mod lint;
mod packages;
mod platforms;
mod record;
mod release;
mod schemas;
mod test;

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::sync::LazyLock;

const USAGE: &str = "\
cargo xtask test [ARG…]  run `cargo test` to its end, and print a total. `--deep` runs the slow tests instead; other
                         arguments, such as a filter, go to each program
cargo xtask build        only build the programs and the tests, in target/debug
cargo xtask ci [STEP…]   check everything, or only these steps; never changes the source tree
cargo xtask deep [STEP…] run the checks that are too slow for ci: several hours; needs a JDK, Maven and Python 3.
                         Writes the results to dev/deep.md. Unless it is named, a step with fixed inputs runs only if they
                         have changed. `--shard I/N` runs one of N parts that take equally long,
                         `--remaining` only the steps that have not passed on this tree, and `--seed N` repeats a run's inputs
cargo xtask deep --merge [PAGE…]
                         add the results of other copies of that page; exit code 1 unless all steps have passed on this tree
cargo xtask bench [ARG…] compare our broker with Apache Kafka, kfake and librdkafka's mock cluster under one load;
                         needs a JDK, Maven, Go, Node.js and Python 3. `--quick` takes a few minutes, `--out
                         docs/benchmarks.md` rewrites the results; see `--help`
cargo xtask bench --baseline FILE
                         compare our broker only with an older build of it; exit code 1 if it is slower
cargo xtask clients …    test all clients against the broker, and print a table; see `--help`
cargo xtask recipes …    run the recipes of docs/recipes.md with real clients, and print a table; see `--help`
cargo xtask applications …
                         sweep applications that have one bug each, and their fixed versions; see `--help`
cargo xtask databases …  sweep the patterns of docs/databases.md on PostgreSQL and SQLite; see `--help`
cargo xtask frameworks … sweep pipelines on ten frameworks, repeat their failures on Apache Kafka, and write
                         docs/frameworks.md; see `--help`
cargo xtask precedence … compare `bellwether lint` with Spring Boot and Quarkus on generated projects; see `--help`
cargo xtask serializers …
                         run Confluent's serializers for Python, Go and JavaScript on our Schema Registry; see `--help`
cargo xtask tutorials …  run the code and the commands of the tutorials; see `--help`
cargo xtask responses …  compare our broker's responses with Apache Kafka's; `--record` records Kafka's again; see
                         `--help`
cargo xtask kafka-tests …
                         run Apache Kafka's own integration tests against our broker; see `--help`. Needs a JDK and Maven
cargo xtask kafka-traces …
                         run Apache Kafka with our Java agent, and validate its traces; see `--help`. Needs a JDK and Maven
cargo xtask kafka-search …
                         drive Apache Kafka's coordinators through seeded histories, and judge each; see `--help`. Needs a
                         JDK and Maven
cargo xtask systems …    run the conformance suite on Apache Kafka and other systems, and write docs/systems.md; see
                         `--help`. Needs a JDK, Maven, Go and Python 3
cargo xtask power …      put mistakes into a copy of the broker, and count those that `conform` catches; see `--help`
cargo xtask dist         build the static binary target/dist/bellwether and print its size; `--target TARGET` builds for
                         another platform, `--quick` links a larger one from the default build
cargo xtask image        write the container image, from that binary, from `--quick` or from each `--binary FILE`;
                         `--test` tests it, and `--engine` does so under Docker. Needs apt-get
cargo xtask packages …   write the packages for Python, Node.js, Java, Go and Rust; `--test` tests them; see `--help`
cargo xtask platforms …  build for Linux on AArch64 and for Windows, and test that under qemu and wine; run clippy
                         for macOS; see `--help`
cargo xtask release …    write the archives, packages and image of a release, and publish nothing; `--rehearse` installs
                         them from local registries; see `--help`
cargo xtask lint …       run the linters and type checkers of all languages but the workspace's Rust, cargo deny and
                         actionlint, and build the book; see `--help`
cargo xtask record [MODEL…] [PART…]
                         write again what is generated from the models and their rules; `--help` lists the names
cargo xtask fix          format the code and apply clippy's suggestions
cargo xtask fuzz 30s     run each fuzz target for this long; a plain number is a total number of inputs; `--seed N` after it
                         chooses the mutations; `--build` only builds them
cargo xtask schemas      regenerate the code for Kafka's messages and records from Kafka's definitions; `--check` only
                         compares it. Needs a JDK, and Maven for the first run";

fn main() -> ExitCode {
    LazyLock::force(&THIS_PROGRAM);
    match build::forget_own_package().and_then(|()| dispatch()) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(why) => {
            eprintln!("{why}");
            ExitCode::from(2)
        }
    }
}

fn dispatch() -> Result<bool, String> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match args.as_slice() {
        ["build"] => passes(build::cargo("build --quiet --bins --tests")),
        ["test", arguments @ ..] => test::test(arguments),
        ["ci", wanted @ ..] => gate::ci(&root(), wanted),
        ["deep", arguments @ ..] => gate::deep(&root(), arguments),
        ["bench", args @ ..] => bench(args),
        ["clients", options @ ..] => clients(options),
        [
            name @ ("recipes" | "applications" | "databases" | "frameworks" | "precedence" | "serializers"),
            options @ ..,
        ] => with_clients(name, options, build::programs, build::BUILT),
        // One tutorial runs a hundred simulations.
        ["tutorials", options @ ..] => with_clients("tutorials", options, build::release, build::RELEASE),
        ["responses", options @ ..] => responses(options),
        ["kafka-tests", options @ ..] => kafka_tests::kafka_tests(&root(), options),
        ["kafka-traces", options @ ..] => kafka_traces(options),
        ["kafka-search", options @ ..] => built_tool("bellwether-kafka-search", options),
        ["systems", options @ ..] => built_tool("bellwether-systems", options),
        ["power", options @ ..] => power(options),
        ["dist", options @ ..] => dist::dist(&root(), options),
        ["image", options @ ..] => image::image(&root(), options),
        ["packages", options @ ..] => packages::packages(&root(), options),
        ["platforms", steps @ ..] => platforms::platforms(&root(), steps),
        ["release", options @ ..] => release::release(&root(), options),
        ["lint", options @ ..] => lint::lint(&root(), options),
        ["record", words @ ..] => record::record(words),
        ["fix"] => fix(),
        ["fuzz", "--build"] => fuzz::build(&root(), fuzz::Amount::Seconds(0)),
        ["fuzz", amount] => fuzz::fuzz(&root(), fuzz::Amount::parse(amount).ok_or_else(usage)?, None),
        ["fuzz", amount, "--seed", seed] => {
            let seed = seed.parse().map_err(|_| usage())?;
            fuzz::fuzz(&root(), fuzz::Amount::parse(amount).ok_or_else(usage)?, Some(seed))
        }
        ["schemas"] => schemas::schemas(&root(), false),
        ["schemas", "--check"] => schemas::schemas(&root(), true),
        _ => Err(usage()),
    }
}

/// The workspace: two directories above this package.
fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).map(Path::to_path_buf).unwrap_or_default()
}

/// Read at the start: once a step has rebuilt this program, Linux reports the path of the running one as deleted.
static THIS_PROGRAM: LazyLock<std::io::Result<PathBuf>> = LazyLock::new(std::env::current_exe);

fn this_program() -> Result<PathBuf, String> {
    THIS_PROGRAM.as_ref().cloned().map_err(|e| format!("cannot find this program: {e}"))
}

fn usage() -> String {
    format!("usage:\n{USAGE}\n\n{}", gate::step_names(&root()))
}

/// Builds the broker as users do, unless one is named, and measures it. With `--baseline`, exit code 1
/// means that a figure is slower, and 2 any failure.
fn bench(args: &[&str]) -> Result<bool, String> {
    let compares = args.iter().any(|arg| arg.starts_with("--baseline"));
    let is_named = args.iter().any(|arg| arg.starts_with("--bellwether"));
    // Built alone, so that the load generator does not change the features of the broker's libraries.
    if !(is_named || build::release()?) {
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

/// Builds the broker, and compares its responses with Apache Kafka's. Exit code 1 means a difference, 2 that something is
/// missing.
fn responses(options: &[&str]) -> Result<bool, String> {
    Ok(build::programs()? && run_tool("bellwether-recorder", build::BUILT, options)?)
}

/// Runs Apache Kafka with the agent. Kafka's own tests need the jars and the harness of `kafka-tests`.
fn kafka_traces(options: &[&str]) -> Result<bool, String> {
    let class_path = options.contains(&"tests").then(|| kafka_tests::compile(&root())).transpose()?;
    let more = class_path.iter().flat_map(|class_path| ["--class-path", class_path]);
    let (name, options) = ("bellwether-kafka-traces", options.iter().copied().chain(more).collect::<Vec<_>>());
    // An unoptimized client would limit the load, and so hide what the agent costs.
    if options.contains(&"overhead") {
        return built_tool(name, &options);
    }
    Ok(run(&format!("cargo build --quiet --package {name} --target-dir target"))?
        && run_tool(name, "target/debug", &options)?)
}

/// Builds everything, and runs one of the programs that `dev/` has.
fn built_tool(name: &str, options: &[&str]) -> Result<bool, String> {
    Ok(build::programs()? && run_tool(name, build::BUILT, options)?)
}

/// Exit code 1 means that too few mistakes were caught.
fn power(options: &[&str]) -> Result<bool, String> {
    Ok(run("cargo build --quiet --package bellwether-power --target-dir target")?
        && run_tool("bellwether-power", "target/debug", options)?)
}

/// Builds the broker, then tests all clients against it. Exit code 1 means that a client failed, 2 that something is
/// missing.
fn clients(options: &[&str]) -> Result<bool, String> {
    let release = "cargo build --release --package bellwether --package bellwether-clients --target-dir target";
    let (compiles, built) = match options.contains(&"--ci") {
        true => (build::programs()?, build::BUILT),
        false => (run(release)?, build::RELEASE),
    };
    if !compiles {
        return Ok(false);
    }
    run_tool("bellwether-clients", built, options)
}

/// Builds the broker unless a binary is named, then runs `tests/NAME/run.py`. Exit code 1 means that a case
/// failed, 2 that something is missing.
fn with_clients(
    name: &str,
    options: &[&str],
    build: fn() -> Result<bool, String>,
    built: &str,
) -> Result<bool, String> {
    let builds = !options.iter().any(|option| option.starts_with("--binary") || ["--help", "-h"].contains(option));
    if builds && !build()? {
        return Ok(false);
    }
    // -B keeps compiled files out of the source tree.
    let mut runner = Command::new("python3");
    runner.arg("-B").arg(root().join(format!("tests/{name}/run.py"))).args(options);
    if builds {
        runner.arg("--binary").arg(root().join(built).join("bellwether"));
    }
    match runner.status().map_err(|e| format!("python3: {e}"))?.code() {
        Some(0) => Ok(true),
        Some(1) => Ok(false),
        _ => Err(format!("tests/{name}/run.py could not finish")),
    }
}

/// Runs one of our programs, whose exit code 1 reports a difference. Its exit code 3, incomplete, becomes ours.
fn run_tool(program: &str, built: &str, options: &[&str]) -> Result<bool, String> {
    let path = root().join(built).join(program);
    let status = Command::new(&path).args(options).current_dir(root()).status();
    match status.map_err(|e| format!("{}: {e}", path.display()))?.code() {
        Some(0) => Ok(true),
        Some(1) => Ok(false),
        Some(3) => std::process::exit(3),
        code => Err(format!("{program} failed ({code:?})")),
    }
}

fn fix() -> Result<bool, String> {
    let clippy = "cargo clippy --workspace --all-targets --features mutants --fix --allow-dirty --allow-staged";
    // Clippy's changes are formatted too; all three run even if one fails.
    let outcomes = ["cargo fmt --all", clippy, "cargo fmt --all"].map(run);
    outcomes.into_iter().try_fold(true, |all, ok| Ok(all & ok?))
}

/// A command in the workspace. Our command lines have no quotes and no expansions, so spaces separate the words.
fn command(line: &str) -> Command {
    let mut words = line.split_whitespace();
    let mut command = Command::new(words.next().unwrap_or_default());
    command.args(words).current_dir(root());
    command
}

/// Runs a command, and returns whether it succeeded.
fn passes(mut command: Command) -> Result<bool, String> {
    command.status().map(|status| status.success()).map_err(|e| format!("{}: {e}", command.get_program().display()))
}

fn run(line: &str) -> Result<bool, String> {
    passes(command(line))
}
