//! Validates whole runs.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Instant;

use bellwether_model::kafka::LACKING_FOR_CLIENTS;
use bellwether_model::replication::{Rules, guards, violations};
use bellwether_trace::{Invariant, Line, Rule, TopicPartition};

use crate::hindsight::Hindsight;
use crate::reader::{BadRun, ReadError, RunEvents, read_runs};
use crate::{Coverage, Oracle, Rejection};

/// The root cause of a violation is only searched for if the run was rejected within this many events.
const SHORT: usize = 10_000;

/// The result for a run.
#[derive(Clone, PartialEq, Debug)]
pub struct Verdict {
    /// The run id.
    pub run: String,
    /// Its files, each with its number of events.
    pub files: Vec<(PathBuf, u64)>,
    /// Whether the whole run is a behaviour of the model.
    pub accepted: bool,
    /// The first line that the model rejects, if any.
    pub rejected_at: Option<RejectedAt>,
    /// The allowed steps after which an invariant is false: the first one for each invariant and partition. Then, under
    /// the rule's id, the first allowed step that breaks each rule of [`LACKING_FOR_CLIENTS`]. Always empty for
    /// Bellwether's protocol, where such steps are rejected.
    pub violations: Vec<RejectedAt>,
    /// The coverage up to the rejection.
    pub coverage: Coverage,
    /// How long the check took.
    pub seconds: f64,
}

impl Verdict {
    /// The number of events in the run, checked or not.
    pub fn events(&self) -> u64 {
        self.files.iter().map(|(_, n)| n).sum()
    }
}

/// The first line that no behaviour of the model explains.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RejectedAt {
    /// The file.
    pub file: PathBuf,
    /// The line number, from 1.
    pub line: u64,
    /// The event's name.
    pub event: String,
    /// The event in one line.
    pub shown: String,
    /// The broken rule or invariant, if known.
    pub id: Option<String>,
    /// The reason, in one sentence.
    pub why: String,
    /// The partition, if the event concerns one.
    pub partition: Option<TopicPartition>,
    /// Events that the model would have allowed on that node.
    pub nearest: Vec<String>,
    /// The model's state before the event.
    pub last_state: String,
    /// The last events of that partition, one per line, ending with the rejected event.
    pub exchange: Vec<String>,
}

/// Reads files and checks them against Bellwether's protocol. Returns one verdict per run.
pub fn validate_files(paths: &[PathBuf]) -> Result<Vec<Verdict>, ReadError> {
    Ok(read_runs(paths)?.iter().map(|run| judge(run, Rules::ALL)).collect())
}

/// Checks a run against the models with these rules.
pub fn judge(run: &Result<impl RunEvents, BadRun>, rules: Rules) -> Verdict {
    match run {
        Ok(run) => judge_events(run, rules),
        Err(bad) => Verdict {
            run: bad.id.clone(),
            files: bad.files.clone(),
            accepted: false,
            rejected_at: Some(unreadable(bad)),
            violations: Vec::new(),
            coverage: Coverage::default(),
            seconds: 0.0,
        },
    }
}

fn judge_events(run: &dyn RunEvents, rules: Rules) -> Verdict {
    let begun = Instant::now();
    // With all rules, a step that breaks an invariant is rejected.
    let lacks_rules = rules != Rules::ALL;
    let hindsight = Hindsight::of(run, rules);
    let mut oracle = Oracle::for_run(run, rules);
    let mut violations = Violations::default();
    let mut allowed = 0;
    let mut rejected_at = None;
    for (file, line, lost) in hindsight.steps(run) {
        if let Err(rejection) = oracle.step_unless_lost(file, &line, lost) {
            let mut report = report(&oracle, run, file, &line, rejection);
            if let Some(rule) = root_of(run, rules, &hindsight, allowed, report.id.as_deref()) {
                report.id = Some(rule.id().into());
            }
            rejected_at = Some(report);
            break;
        }
        allowed += 1;
        if lacks_rules {
            violations.look(&oracle, run, file, &line);
        }
    }
    if lacks_rules {
        violations.reports.extend(harmful_to_clients(run, rules, &hindsight, allowed));
    }
    Verdict {
        run: run.id().to_owned(),
        files: run.files().iter().map(|file| (file.path.to_owned(), file.events)).collect(),
        accepted: rejected_at.is_none(),
        rejected_at,
        violations: violations.reports,
        coverage: oracle.coverage,
        seconds: begun.elapsed().as_secs_f64(),
    }
}

/// Whether the models with these rules allow every step of a run. It takes one pass, while [`judge`] may need several
/// to find causes and violations.
pub fn accepts(run: &dyn RunEvents, rules: Rules) -> bool {
    first_rejection(run, rules, &Hindsight::of(run, rules), usize::MAX).is_none()
}

fn unreadable(bad: &BadRun) -> RejectedAt {
    let fault = bad.fault.clone();
    RejectedAt {
        file: fault.file,
        line: fault.line,
        event: fault.event,
        shown: String::new(),
        id: None,
        why: fault.why,
        partition: None,
        nearest: Vec::new(),
        last_state: String::new(),
        exchange: Vec::new(),
    }
}

fn report(oracle: &Oracle, run: &dyn RunEvents, file: usize, line: &Line, rejection: Rejection) -> RejectedAt {
    let files = run.files();
    let path = files.get(file).map(|file| file.path.to_owned()).unwrap_or_default();
    oracle.report(path, files.len(), file, line, rejection)
}

/// Finds the root cause of a rejection, which may be an earlier event that violated another rule. In that case the
/// model accepts the whole run so far once the other rule is switched off.
fn root_of(run: &dyn RunEvents, rules: Rules, hindsight: &Hindsight, nth: usize, id: Option<&str>) -> Option<Rule> {
    let broken = id.map(str::parse).transpose().ok().filter(|_| nth <= SHORT)?;
    let explains = |rules| first_rejection(run, rules, hindsight, nth + 1).is_none();
    let mut candidates = Rule::ALL.iter().copied().filter(|rule| guards::may_cause(rules, *rule, broken));
    candidates.find(|rule| explains(rules.without(*rule)))
}

/// For each rule of [`LACKING_FOR_CLIENTS`], the first of the run's first `steps` that it would have rejected.
fn harmful_to_clients(run: &dyn RunEvents, rules: Rules, hindsight: &Hindsight, steps: usize) -> Vec<RejectedAt> {
    // Most runs break few of them or none, and one pass clears all the others.
    let mut kept = LACKING_FOR_CLIENTS.to_vec();
    while !kept.is_empty()
        && let Some(report) = first_rejection(run, kept.iter().copied().fold(rules, Rules::with), hindsight, steps)
    {
        match kept.iter().position(|rule| report.id.as_deref() == Some(rule.id())) {
            Some(broken) => drop(kept.remove(broken)),
            None => kept.clear(),
        }
    }
    let first_breaking = |rule: Rule| {
        let report = first_rejection(run, rules.with(rule), hindsight, steps)?;
        Some(RejectedAt { id: Some(rule.id().into()), nearest: Vec::new(), ..report })
    };
    LACKING_FOR_CLIENTS.into_iter().filter(|rule| !kept.contains(rule)).filter_map(first_breaking).collect()
}

/// Validates only the run's first `steps`.
fn first_rejection(run: &dyn RunEvents, rules: Rules, hindsight: &Hindsight, steps: usize) -> Option<RejectedAt> {
    let mut oracle = Oracle::for_run(run, rules);
    hindsight.steps(run).take(steps).find_map(|(file, line, lost)| {
        let rejection = oracle.step_unless_lost(file, &line, lost).err()?;
        Some(report(&oracle, run, file, &line, rejection))
    })
}

/// The invariants of replication and of groups that have been false.
#[derive(Default)]
struct Violations {
    known: BTreeSet<(TopicPartition, Invariant)>,
    reports: Vec<RejectedAt>,
}

impl Violations {
    /// Checks the invariants of the partitions that an accepted event may have changed.
    fn look(&mut self, oracle: &Oracle, run: &dyn RunEvents, file: usize, line: &Line) {
        if let Some((&tp, groups)) = line.event.coordinator().and_then(|tp| oracle.groups.get_key_value(&tp)) {
            for (invariant, why) in groups.violated.iter().filter(|(i, _)| self.known.insert((tp, *i))) {
                let violation = Rejection { partition: Some(tp), id: Some(invariant.id()), why: why.clone() };
                self.reports.push(report(oracle, run, file, line, violation));
            }
        }
        let changed = match line.event.partition() {
            Some(tp) => oracle.partitions.range(tp..=tp),
            None => oracle.partitions.range(..),
        };
        for (&tp, partition) in changed {
            for invariant in violations(&partition.state, &partition.config) {
                if self.known.insert((tp, invariant)) {
                    let why = format!("after it, an invariant is false: {}", invariant.statement());
                    let violation = Rejection { partition: Some(tp), id: Some(invariant.id()), why };
                    self.reports.push(RejectedAt { nearest: Vec::new(), ..report(oracle, run, file, line, violation) });
                }
            }
        }
    }
}
