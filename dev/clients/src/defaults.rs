//! Tries the defaults that `bellwether lint` assumes on real clients, on both sides of each change.
//!
//! A case is a project of one manifest and one source file, which is linted and then run. Its producer sends one
//! record, and gets a retriable error after the append. It writes the record twice if it retries without idempotence.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use bellwether_model_tests::venv;
use bellwether_testing::{Broker, Fault};
use serde_json::Value;

use crate::install::{Places, once, run};

const TOPIC: &str = "orders";
/// The version in tests/clients/defaults/pom.xml.
const NEWEST_JAVA: &str = "4.4.0";
const COPY_JARS: &str = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies";

/// A program in tests/clients/defaults, its package, versions of the package, and code for its comment `SETTINGS`.
const CASES: &[(&str, &str, &[&str], &str)] = &[
    ("Send.java", "kafka-clients", &["2.0.1", "2.1.0", "2.8.2", "3.0.0", "3.0.1", "3.1.0", "3.1.1", NEWEST_JAVA], ""),
    ("Send.java", "kafka-clients", &["2.0.1", "2.8.2"], r#"properties.put("enable.idempotence", "true");"#),
    ("with_kafka_python.py", "kafka-python", &["2.0.2", "2.1.6", "2.2.0", "2.3.3", "3.0.0"], ""),
    ("with_kafka_python.py", "kafka-python", &["2.3.3"], "enable_idempotence=True,"),
    ("with_kafka_python.py", "kafka-python-ng", &["2.2.3"], ""),
    ("with_aiokafka.py", "aiokafka", &["0.10.0", "0.15.0"], ""),
    ("with_aiokafka.py", "aiokafka", &["0.15.0"], "enable_idempotence=True,"),
    ("with_confluent.py", "confluent-kafka", &["2.0.2", "2.16.1"], ""),
    ("confluent/main.go", "github.com/confluentinc/confluent-kafka-go/v2", &["2.11.0"], ""),
    ("sarama/main.go", "github.com/IBM/sarama", &["1.61.1"], ""),
    ("writer/main.go", KAFKA_GO, &["0.4.51"], ""),
    ("writer/main.go", KAFKA_GO, &["0.4.51"], "RequiredAcks: kafka.RequireAll,"),
    ("writer/main.go", KAFKA_GO, &["0.4.51"], "RequiredAcks: kafka.RequireOne, MaxAttempts: 1,"),
    ("conn/main.go", KAFKA_GO, &["0.4.51"], ""),
    ("newwriter/main.go", KAFKA_GO, &["0.4.51"], ""),
    ("newwriter/main.go", KAFKA_GO, &["0.4.51"], "RequiredAcks: 0,"),
];
const KAFKA_GO: &str = "github.com/segmentio/kafka-go";

#[derive(PartialEq, Eq, Debug)]
struct Behaviour {
    acks: &'static str,
    writes_twice: bool,
}

/// Prints a table of what the clients did, and returns whether `lint` predicted all of it.
pub(crate) fn check(program: &Path, places: &Places) -> anyhow::Result<bool> {
    let mut good = true;
    println!("| program | library | settings | acks | idempotent | writes twice | lint |\n{}|", "|---".repeat(7));
    for &(source, package, versions, settings) in CASES {
        for version in versions {
            let (begun, name) = (Instant::now(), format!("{package} {version}"));
            let project = tempfile::tempdir()?;
            let command = prepare(project.path(), source, (package, version), settings, places)?;
            let (seen, is_idempotent) = observe(program, command).with_context(|| name.clone())?;
            let faults = match predict(program, project.path()) {
                Ok(predicted) if predicted == seen => Vec::new(),
                Ok(predicted) => vec![format!("lint predicts {predicted:?}, but the client has {seen:?}")],
                Err(error) => vec![format!("{error:#}")],
            };
            let verdict = if faults.is_empty() { "agrees" } else { "DIFFERS" };
            let Behaviour { acks, writes_twice } = seen;
            println!("| {source} | {name} | {settings} | {acks} | {is_idempotent} | {writes_twice} | {verdict} |");
            if !faults.is_empty() {
                good = false;
                crate::harness::print_result(&name, false, &faults, begun.elapsed().as_secs_f64());
            }
        }
    }
    Ok(good)
}

/// Writes a project, installs what its manifest names, and returns the command that runs it.
fn prepare(
    project: &Path,
    source: &str,
    (package, version): (&str, &str),
    settings: &str,
    places: &Places,
) -> anyhow::Result<Command> {
    let from = places.sources.join("defaults");
    let read = |name: &str| fs::read_to_string(from.join(name)).with_context(|| name.to_owned());
    let cache = places.build.join("defaults").join(format!("{package}-{version}").replace(['/', '.'], "-"));
    fs::create_dir_all(&cache)?;
    let (file, code) = (project.join(source.replace('/', "_")), read(source)?);
    ensure!(settings.is_empty() || code.contains("SETTINGS"), "{source} has no place for settings");
    fs::write(&file, code.replace("// SETTINGS", settings).replace("# SETTINGS", settings))?;
    let mut command;
    if source.ends_with(".py") {
        let requirements = project.join("requirements.txt");
        fs::write(&requirements, format!("{package}=={version}\n"))?;
        command = Command::new(venv::python(&cache, &requirements)?);
        command.arg(file);
    } else if source.ends_with(".java") {
        let (pom, text) = (project.join("pom.xml"), read("pom.xml")?);
        ensure!(text.contains(NEWEST_JAVA), "pom.xml must name the version {NEWEST_JAVA}");
        fs::write(&pom, text.replace(NEWEST_JAVA, version))?;
        let to = format!("-DoutputDirectory={}", cache.display());
        once(&cache, &[pom], || run(Command::new("mvn").args(["-q", "-B", COPY_JARS, &to]).current_dir(project)))?;
        command = Command::new("java");
        command.args(["-XX:TieredStopAtLevel=1", "-cp"]).arg(cache.join("*")).arg(file);
    } else {
        fs::write(project.join("go.mod"), format!("module orders\n\ngo 1.26.0\n\nrequire {package} v{version}\n"))?;
        fs::write(project.join("go.sum"), read("go.sum")?)?;
        run(Command::new("go").args(["build", "-mod=mod", "-o"]).arg(cache.join("send")).current_dir(project))?;
        command = Command::new(cache.join("send"));
    }
    Ok(command)
}

/// What the broker saw, and whether the producer was idempotent.
fn observe(program: &Path, mut command: Command) -> anyhow::Result<(Behaviour, bool)> {
    let broker = Broker::builder().binary(program).topic(TOPIC).verify().start()?;
    broker.fault(Fault::error("REQUEST_TIMED_OUT").api("Produce").with("when", "after").times(1))?;
    // A producer without retries fails, so the exit code says nothing.
    let output = command.arg(broker.address()).output().with_context(|| format!("{command:?}"))?;
    let errors = || format!("no record arrived: {}", String::from_utf8_lossy(&output.stderr));
    let records = broker.records(TOPIC, 1, Duration::from_secs(30)).with_context(errors)?;
    let limits = broker.verdict()?.not_guaranteed;
    let says = |text: &str| limits.iter().any(|limit| limit.why.contains(text));
    let acks = ["0", "1"].into_iter().find(|acks| says(&format!("used acks={acks}"))).unwrap_or("all");
    let is_idempotent = broker.requests()?.iter().any(|request| request["api"] == "InitProducerId");
    Ok((Behaviour { acks, writes_twice: records.len() > 1 }, is_idempotent))
}

fn predict(program: &Path, project: &Path) -> anyhow::Result<Behaviour> {
    let output = Command::new(program).args(["lint", "--format", "json"]).arg(project).output()?;
    let report: Value = serde_json::from_slice(&output.stdout).context("lint printed no report")?;
    let is_decided = report["read"]["producers"] == 1 && report["unread"].as_array().is_some_and(Vec::is_empty);
    ensure!(is_decided, "lint did not decide the producer: {} {}", report["summary"], report["unread"]);
    let message = |id: &str| report["findings"].as_array()?.iter().find(|one| one["id"] == id)?["message"].as_str();
    let acks = message("acks").map_or("all", |text| if text.contains("without any error") { "0" } else { "1" });
    // With acks=0, the finding is about the producer after its repair: until then, it gets no error to retry.
    Ok(Behaviour { acks, writes_twice: acks != "0" && message("duplicates").is_some() })
}
