//! The time of a typical small test with a real client. The programs are in `dev/bench/whole_test`.
//!
//! Each takes `BOOTSTRAP TIMES SYSTEM`, and prints the microseconds of a test once it has read all of its records.

use std::fs::{self, File};
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};

use crate::process::Processes;
use crate::report::median;
use crate::shares;
use crate::system::{Cluster, Places, System};

pub(crate) const TITLE: &str = "A whole test: ms";
pub(crate) const FIRST: &str = "the first, with the start";
pub(crate) const LATER: &str = "each later one";
pub(crate) const WITH_DEFAULTS: &str = "A whole test with the client's default settings: ms";

/// The systems on which the clients run with their default settings.
pub(crate) const SYSTEMS: [System; 4] = [System::Embedded, System::Kafka, System::Mock, System::Kfake];

pub(crate) const CLIENTS: [Client; 7] = [
    Client { label: "Java", program: JAVA, variant: Some("classic") },
    Client { label: "Java, KIP-848 group", program: JAVA, variant: Some("consumer") },
    Client { label: "Java, share group", program: JAVA, variant: Some("share") },
    Client { label: "librdkafka (Python)", program: "confluent-kafka", variant: None },
    Client { label: "franz-go", program: FRANZ_GO, variant: Some("defaults") },
    Client { label: "KafkaJS", program: "kafkajs", variant: None },
    Client { label: "aiokafka", program: "aiokafka", variant: None },
];

const JAVA: &str = "java";
const FRANZ_GO: &str = "franz-go";
const TUNED: Client = Client { label: "franz-go", program: FRANZ_GO, variant: Some("tuned") };
const TUNED_TESTS: usize = 50;

/// Kafka's image and its sample configuration set this, so that a group forms at once.
const NO_DELAY: &str = "group.initial.rebalance.delay.ms=0";
/// What Testcontainers and others set.
const TUNED_SETTINGS: [&str; 3] = [NO_DELAY, "offsets.topic.num.partitions=1", "offsets.topic.replication.factor=1"];

/// How long one test may take. A program that misses a record waits for ever.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A way to run the test.
pub(crate) struct Client {
    pub(crate) label: &'static str,
    /// The client's name in `tests/clients`.
    program: &'static str,
    /// The program's last argument.
    variant: Option<&'static str>,
}

/// The command of an installed [`Client`].
pub(crate) struct Installed<'a> {
    client: &'a Client,
    words: Vec<String>,
}

/// Starts one node and runs the tests with a tuned franz-go. Returns the rows of the table.
pub(crate) fn measure(system: System, places: &Places) -> anyhow::Result<[(&'static str, f64); 2]> {
    let cluster = system.start(places, 1, &TUNED_SETTINGS.map(String::from))?;
    let mut times = TUNED.install(places)?.run(&cluster, places, TUNED_TESTS)?;
    let (first, later) = times.split_first_mut().context("no test has run")?;
    Ok([(FIRST, cluster.to_metadata.as_secs_f64() * 1e3 + *first), (LATER, median(later))])
}

impl Client {
    /// The exceptions are listed and not detected, so that every failure of a run is an error.
    pub(crate) fn works_on(&self, system: System) -> bool {
        // Java's client reads the mock's response to ApiVersions as an order to pause for 20 minutes. With its default
        // versions, franz-go never gets a record from the mock.
        system != System::Mock || ![JAVA, FRANZ_GO].contains(&self.program)
    }

    pub(crate) fn install(&self, places: &Places) -> anyhow::Result<Installed<'_>> {
        if self.program == FRANZ_GO {
            // `machine::prepare` has built it.
            return Ok(Installed { client: self, words: vec![places.target.join("whole_test").display().to_string()] });
        }
        let mut installer = Command::new("python3");
        installer.args(["-B", "-m", "dev.bench.whole_test.commands", self.program]);
        let output = installer.current_dir(places.root()?).stderr(Stdio::inherit()).output().context("python3")?;
        ensure!(output.status.success(), "cannot install {}", self.program);
        Ok(Installed { client: self, words: String::from_utf8(output.stdout)?.lines().map(String::from).collect() })
    }
}

impl Installed<'_> {
    /// Starts one node as a test suite would, and returns the milliseconds of each test.
    pub(crate) fn measure(&self, system: System, places: &Places, tests: usize) -> anyhow::Result<Vec<f64>> {
        let settings = match system {
            System::Kafka => [vec![NO_DELAY.to_string()], shares::settings()].concat(),
            _ => Vec::new(),
        };
        self.run(&system.start(places, 1, &settings)?, places, tests)
    }

    fn run(&self, cluster: &Cluster, places: &Places, tests: usize) -> anyhow::Result<Vec<f64>> {
        let (program, arguments) = self.words.split_first().context("no command")?;
        let mut command = Command::new(program);
        command.args(arguments).args([&cluster.bootstrap, &tests.to_string(), cluster.system.name()]);
        times(command.args(self.client.variant), tests, TIMEOUT, &places.target.join("whole_test.log"))
    }
}

/// Runs a program, and returns the milliseconds of its tests. Its standard error goes to `log`, and into the error.
fn times(command: &mut Command, tests: usize, timeout: Duration, log: &Path) -> anyhow::Result<Vec<f64>> {
    let mut processes = Processes::default();
    let child = processes.spawn(command.stdout(Stdio::piped()).stderr(File::create(log)?))?;
    let stdout = BufReader::new(child.stdout.take().context("no stdout")?);
    let (sender, lines) = mpsc::channel();
    thread::spawn(move || stdout.lines().map_while(Result::ok).try_for_each(|line| sender.send(line)));
    let logged = || fs::read_to_string(log).unwrap_or_default();
    let mut times = Vec::new();
    loop {
        match lines.recv_timeout(timeout) {
            Ok(line) => times.push(line.parse::<f64>().with_context(|| format!("{line:?} is no time"))? / 1e3),
            Err(RecvTimeoutError::Timeout) => bail!("a test has not ended after {timeout:?}\n{}", logged()),
            Err(RecvTimeoutError::Disconnected) => break,
        }
    }
    let (status, passed) = (child.wait()?, times.len());
    ensure!(status.success() && passed == tests, "{passed} of {tests} tests have passed ({status})\n{}", logged());
    Ok(times)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn two_tests(name: &str, script: &str, timeout: Duration) -> Result<Vec<f64>, String> {
        let log = std::env::temp_dir().join(format!("bellwether-bench-{name}-{}", std::process::id()));
        let outcome = times(Command::new("sh").args(["-c", script]), 2, timeout, &log);
        fs::remove_file(log).unwrap();
        outcome.map_err(|error| error.to_string())
    }

    #[test]
    fn a_program_reports_microseconds() {
        assert_eq!(two_tests("good", "echo 1500; echo 250", TIMEOUT), Ok(vec![1.5, 0.25]));
    }

    #[test]
    fn a_program_that_ends_early_fails_with_its_log() {
        let error = two_tests("early", "echo 1500; echo lost >&2", TIMEOUT).unwrap_err();
        assert!(error.starts_with("1 of 2 tests") && error.ends_with("lost\n"), "{error}");
    }

    #[test]
    fn a_program_that_waits_for_ever_fails() {
        let error = two_tests("waiting", "exec sleep 600", Duration::from_millis(10)).unwrap_err();
        assert!(error.starts_with("a test has not ended"), "{error}");
    }

    #[test]
    fn every_client_must_work_on_our_broker_and_on_kafka() {
        assert!(CLIENTS.iter().all(|client| client.works_on(System::Embedded) && client.works_on(System::Kafka)));
    }
}
