//! Tries the answers of `bellwether guarantees` on the real clients. specs/clients.md has the method and the results.
//!
//! For each combination of `settings`, `answers` asks the command whether a record can be lost, repeated or reordered.
//! Then the client meets each `scenario` in a `run`, which leaves a `history`. A `trial` compares the two.
//!
//! Where possible, each fault is injected in four ways: once, twice in a row, while each send writes to six partitions,
//! and at the producer's first batch. A combination meets only two of the faults if it is equivalent to a fully tested
//! one, or if the model already allows it to lose, repeat and reorder records. With `--kafka`, the runs also refuse a
//! producer's first batch, because our broker is stricter there (`idempotence.first-sequence`).
//!
//! The check fails in any of these cases:
//!
//! - A run loses, repeats or reorders a record, although `guarantees` says that this never happens.
//! - A departure is not reproduced.
//! - `guarantees` is wrong about whether the client accepts the settings.
//! - A run gives no usable result in four attempts.
//! - With a client's default settings, the model allows an anomaly that no run shows. This suggests that we have
//!   assumed a wrong default. Reordering in Sarama is exempt.

mod answers;
mod clusters;
mod examples;
mod history;
mod producers;
mod run;
mod scenario;
mod settings;
mod trial;

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use anyhow::Context as _;
use bellwether_kafka::Kafka;
use bellwether_testing::Broker;

use crate::harness::{Harness, print_result};
use crate::parallel::run_parallel;
use crate::table::Summary;
use clusters::Apache;
pub(crate) use examples::EXAMPLES;
use examples::Example;
use producers::Producers;
use run::{Outcome, Run};
use scenario::Scenario;
use settings::Settings;
pub(crate) use settings::{LIBRARIES, Library};
use trial::Trial;

/// A run mostly waits, so this many clients run at once, each with this many producers.
const CLIENTS_AT_ONCE: usize = 3;
const RUNS_AT_ONCE: usize = 16;
/// A busy machine can spoil a run: a request times out by itself, or a library sends too late to overtake a retry.
/// Such a run is repeated. An anomaly that a run has shown always counts.
const ATTEMPTS: usize = 4;

/// One client's results.
pub(crate) struct Row {
    pub(crate) summary: Summary,
    cells: String,
}

pub(crate) fn markdown(rows: &[Row]) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let head = "## Guarantees: no run refutes an answer of `bellwether guarantees`\n\n\
                | client | combinations | do not start | meet every fault | runs | result |\n\
                |---|--:|--:|--:|--:|---|\n";
    rows.iter().fold(head.to_owned(), |text, row| text + &row.cells) + "\n"
}

/// One client's program, and where it writes.
struct Bench<'a> {
    library: &'static Library,
    program: &'a Path,
    producers: Producers,
    cluster: Broker,
    repeated_runs: AtomicUsize,
}

impl Harness<'_> {
    /// With `--ci` or `--kafka`, only the defaults, the examples and their repairs are tried, in a few scenarios.
    pub(crate) fn guarantee_rows(&self, all: &[&'static Library], kafka: Option<&Kafka>) -> anyhow::Result<Vec<Row>> {
        let apache = self.apache(kafka.filter(|_| !all.is_empty()))?;
        let at_once = if self.args.ci { all.len() } else { CLIENTS_AT_ONCE };
        let rows = run_parallel(all.to_vec(), at_once, |library| self.guarantee_row(library, apache.as_ref()));
        rows.into_iter().collect()
    }

    /// Runs the examples of one departure, prints their histories, and returns whether each shows its anomaly.
    pub(crate) fn reproduce(&self, id: &str, kafka: Option<&Kafka>) -> anyhow::Result<bool> {
        let (apache, mut reproduced) = (self.apache(kafka)?, true);
        let all = LIBRARIES.iter().flat_map(|library| library.examples().map(move |example| (library, example)));
        for (library, example) in all.filter(|(_, example)| example.id == id) {
            let scenario = Scenario::all().find(|at| at.to_string() == example.scenario).context("no such scenario")?;
            let settings = library.read(example.settings.split_whitespace())?;
            let bench = self.bench(library, apache.as_ref())?;
            let shows = |outcome: &Outcome| matches!(outcome, Outcome::Finished(h) if h.shows(example.anomaly));
            let outcome = bench.attempts(&settings, scenario, shows).pop().context("nothing was run")??;
            println!("{} ({}), {scenario}:", library.describe(&settings), bench.producers.versions);
            match &outcome {
                Outcome::Finished(history) => print!("{history}"),
                Outcome::Rejected(error) => println!("  the client does not start: {error}"),
            }
            println!("  {} record is {}", if shows(&outcome) { "a" } else { "FAILED: no" }, example.anomaly.name());
            reproduced &= shows(&outcome);
        }
        Ok(reproduced)
    }

    fn apache(&self, kafka: Option<&Kafka>) -> anyhow::Result<Option<Apache>> {
        let dir = self.files.dir().join("guarantees-kafka");
        kafka.map(|kafka| Apache::start(kafka, &dir)).transpose()
    }

    fn bench(&self, library: &'static Library, apache: Option<&Apache>) -> anyhow::Result<Bench<'_>> {
        std::fs::create_dir_all(self.files.dir())?;
        let log = self.files.dir().join(format!("{}-guarantees.log", library.name));
        Ok(Bench {
            library,
            program: self.program,
            producers: Producers::start(&self.installed[library.program], &log)?,
            cluster: apache.map_or_else(|| clusters::shared(self.program), |apache| apache.proxy(self.program))?,
            repeated_runs: AtomicUsize::new(0),
        })
    }

    /// Asks about the defaults, the examples, and the grid if wanted. Then asks about every repair that is proposed.
    fn trials(&self, library: &'static Library, with_grid: bool) -> anyhow::Result<Vec<Trial>> {
        let dir = tempfile::tempdir()?;
        let mut queue = vec![Settings::new()];
        queue.extend(if with_grid { settings::grid() } else { Vec::new() });
        for example in library.examples() {
            queue.push(library.read(example.settings.split_whitespace())?);
        }
        let (mut trials, mut seen, mut next) = (Vec::new(), BTreeSet::new(), 0);
        while let Some(settings) = queue.get(next).cloned() {
            next += 1;
            if seen.insert(settings.clone()) {
                let answers = answers::ask(self.program, dir.path(), library, &settings)?;
                queue.extend(answers.iter().flat_map(|answers| answers.repaired.clone()));
                trials.push(Trial { library, settings, answers, runs: Vec::new() });
            }
        }
        Ok(trials)
    }

    fn guarantee_row(&self, library: &'static Library, apache: Option<&Apache>) -> anyhow::Result<Row> {
        let (begun, on_kafka) = (Instant::now(), apache.is_some());
        let is_full = !self.args.ci && !on_kafka;
        let mut trials = self.trials(library, is_full)?;

        let (mut kinds, mut work, mut with_all_faults) = (BTreeSet::new(), Vec::new(), 0);
        for (nth, trial) in trials.iter().enumerate() {
            let is_first = kinds.insert(trial.kind());
            // Kafka 4.4 treats a producer's first batch differently from our broker.
            let differs = |scenario: Scenario| on_kafka && scenario.is_at_first_batch() && scenario.refuses_a_request();
            let scenarios = trial.scenarios(|scenario| is_first && (is_full || differs(scenario)));
            with_all_faults += usize::from(scenarios.iter().any(|scenario| scenario.kills()));
            work.extend(scenarios.into_iter().map(|scenario| (nth, scenario)));
        }
        let (bench, runs) = (self.bench(library, apache)?, work.len());
        let done =
            run_parallel(work, RUNS_AT_ONCE, |(nth, scenario)| (nth, scenario, bench.run(&trials[nth], scenario)));
        for (nth, scenario, outcomes) in done {
            trials[nth].runs.extend(outcomes.into_iter().map(|outcome| (scenario, outcome)));
        }

        let mut faults: Vec<String> = trials.iter().flat_map(|trial| trial.problems()).collect();
        faults.extend(trial::without_example(&trials));
        faults.extend(trials[0].unconfirmed().filter(|_| is_full));
        let (name, seconds) = (format!("{} (guarantees)", library.name), begun.elapsed().as_secs_f64());
        print_result(&name, faults.is_empty(), &faults, seconds);
        let rejected = trials.iter().filter(|trial| trial.answers.is_none()).count();
        let mut cells = format!("| {} | {} | {rejected} | {with_all_faults} | {runs}", library.name, trials.len());
        if let repeated @ 1.. = bench.repeated_runs.load(Ordering::Relaxed) {
            let _ = write!(cells, ", and {repeated} again");
        }
        let _ = writeln!(cells, " | {} |", if faults.is_empty() { "ok" } else { "**FAILED**" });
        let (versions, failure) = (bench.producers.versions.clone(), faults.into_iter().next());
        Ok(Row { summary: Summary { name, versions, failure, trace: None, seconds }, cells })
    }
}

impl Bench<'_> {
    /// Runs a scenario until the client starts or not as claimed, and until it shows the anomalies of its examples.
    fn run(&self, trial: &Trial, scenario: Scenario) -> Vec<anyhow::Result<Outcome>> {
        let examples: Vec<&Example> = trial.examples().filter(|one| one.scenario == scenario.to_string()).collect();
        self.attempts(&trial.settings, scenario, |outcome| match outcome {
            Outcome::Rejected(_) => trial.answers.is_none(),
            Outcome::Finished(history) => examples.iter().all(|example| history.shows(example.anomaly)),
        })
    }

    /// Returns every attempt that finished, and the last one in any case.
    fn attempts(
        &self,
        settings: &Settings,
        scenario: Scenario,
        is_final: impl Fn(&Outcome) -> bool,
    ) -> Vec<anyhow::Result<Outcome>> {
        let mut outcomes = Vec::new();
        for attempt in 1..=ATTEMPTS {
            let outcome = self.attempt(settings, scenario);
            let is_last = attempt == ATTEMPTS || outcome.as_ref().is_ok_and(&is_final);
            if let (Err(error), false) = (&outcome, is_last) {
                eprintln!("{} repeats {scenario}: {error:#}", self.library.describe(settings));
            }
            if is_last || matches!(outcome, Ok(Outcome::Finished(_))) {
                outcomes.push(outcome);
            }
            if is_last {
                break;
            }
            self.repeated_runs.fetch_add(1, Ordering::Relaxed);
        }
        outcomes
    }

    fn attempt(&self, settings: &Settings, scenario: Scenario) -> anyhow::Result<Outcome> {
        let own = scenario.kills().then(|| clusters::disposable(self.program)).transpose()?;
        let run = Run::new(own.as_ref().unwrap_or(&self.cluster), &self.producers, scenario)?;
        run.execute(self.library.spell(settings))
    }
}
