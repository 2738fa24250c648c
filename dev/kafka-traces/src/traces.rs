//! The traces of a run: waits for events while it goes on, and validates them afterwards.
//!
//! An accepted trace is validated again with each rule that Kafka lacks. The runs with faults have shown Kafka
//! violating the missing rules of replication, except these:
//!
//! - `fetch.one-step`, `fetch.known-broker-epoch`, `config.with-metadata` and `reassignment.new-lists`: the runs do not
//!   switch them on, because they forbid steps that only the model of Kafka has.
//! - `registration.all-logs` and `registration.after-unregister`: the runs lose no disk, and unregister no broker.
//! - `fetch.response-last-epoch`: no run has violated it.
//! - `alter-partition.refused-epoch`: its absence shows only in one rare sequence (`specs/findings/request-twice.md`).
//! - `registration.keeps-proof`: a trace cannot tell a broker that is stopped while it starts from a crash.
//! - `consumer.common-epoch`: this is a rule for consumers, and the runs use our client instead of Kafka's.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow, ensure};
use bellwether_model::kafka::{LACKING, Protocol};
use bellwether_model::replication::{self, Rules};
use bellwether_oracle::reader::read_runs;
use bellwether_oracle::{RejectedAt, Verdict, accepts, judge, undetectable};
use bellwether_trace::{Judge, Line, Rule, parse_line};

use crate::cluster::TIMEOUT;

fn files(folder: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let entries = fs::read_dir(folder).with_context(|| folder.display().to_string())?;
    let mut paths = entries.map(|entry| Ok(entry?.path())).collect::<anyhow::Result<Vec<_>>>()?;
    paths.retain(|path| path.extension().is_some_and(|ending| ending == "ndjson"));
    Ok(paths)
}

/// Waits for the first event after a Lamport time that `is_it`, and returns its time. This reads all files again and
/// again, so it suits only short runs.
pub async fn wait_for(folder: &Path, after: u64, is_it: impl Fn(&Line) -> bool) -> anyhow::Result<u64> {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        let mut times = Vec::new();
        for file in files(folder)? {
            // The header is no event, and the last line may be incomplete.
            let text = fs::read_to_string(file)?;
            let lines = text.lines().rev().filter_map(|line| parse_line(line).ok());
            times.extend(lines.take_while(|line| line.l > after).filter(&is_it).map(|line| line.l));
        }
        if let Some(first) = times.into_iter().min() {
            return Ok(first);
        }
        ensure!(Instant::now() < deadline, "the traces in {} do not show it", folder.display());
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Validates the one run in a folder.
pub fn validate(folder: &Path, rules: Rules) -> anyhow::Result<Verdict> {
    let runs = <[Verdict; 1]>::try_from(validate_all(folder, rules)?);
    let [run] = runs.map_err(|runs| anyhow!("{} has the traces of {} runs", folder.display(), runs.len()))?;
    Ok(run)
}

pub fn validate_all(folder: &Path, rules: Rules) -> anyhow::Result<Vec<Verdict>> {
    let runs = read_runs(&files(folder)?).with_context(|| folder.display().to_string())?;
    Ok(runs.iter().map(|run| judge(run, rules)).collect())
}

/// The rules of replication that Kafka lacks, and that a trace can show it to lack.
pub fn lacking_rules() -> impl Iterator<Item = Rule> {
    let is_traced = |rule: &Rule| rule.judge() != Judge::KafkaModel && undetectable(*rule).is_none();
    LACKING.into_iter().filter(|rule| rule.model() == replication::NAME).filter(is_traced)
}

/// Those of them that would each reject an accepted run, if Kafka's model had them.
pub fn seen_lacking(folder: &Path) -> anyhow::Result<Vec<Rule>> {
    let runs = read_runs(&files(folder)?)?;
    let rejects = |rule: &Rule| {
        let stricter = Protocol::Kafka44.rules().with(*rule);
        !runs.iter().all(|run| run.as_ref().is_ok_and(|run| accepts(run, stricter)))
    };
    Ok(lacking_rules().filter(rejects).collect())
}

/// The result in one line, and another for each broken invariant.
pub fn describe(verdict: &Verdict) -> String {
    let place = |at: &RejectedAt| format!("{} at {}:{}", at.event, at.file.display(), at.line);
    let id = |at: &RejectedAt| at.id.clone().unwrap_or_else(|| "no rule".to_owned());
    let steps = match &verdict.rejected_at {
        None => format!("{} events accepted", verdict.events()),
        Some(at) => format!("REJECTED under {}: {}: {}", id(at), place(at), at.why),
    };
    verdict.violations.iter().fold(steps, |text, at| format!("{text}\n    {} is broken by {}", id(at), place(at)))
}
