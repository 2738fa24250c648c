//! The first line of a report: the result, what was checked, and what was not.

use bellwether_lint::checks::Severity;
use bellwether_lint::report::{Baselined, Report};

use crate::report::{counted, listed};

pub(super) fn summary(report: &Report) -> String {
    let unchecked = unchecked(report);
    let mut line = result(report);
    if !unchecked.is_empty() {
        line += &format!(" Not checked: {}.", unchecked.join("; "));
    }
    match report.baseline {
        None => line,
        Some(Baselined { accepted, stale }) => {
            let stale = match stale {
                0 => String::new(),
                1 => ", and has 1 stale entry".to_owned(),
                _ => format!(", and has {stale} stale entries"),
            };
            format!("{line} The baseline accepts {}{stale}.", counted(accepted, "place"))
        }
    }
}

fn result(report: &Report) -> String {
    let (read, errors, unread) = (&report.read, report.count(Severity::Error), report.grouped_unread().len());
    let problems = some(&[(errors, "error"), (report.count(Severity::Warning), "warning"), (unread, "unread setting")]);
    let checked = some(&[
        (read.clusters - read.single_brokers, "cluster"),
        (read.topics - read.single_broker_topics, "topic"),
        (read.producers, "producer"),
        (read.consumers, "consumer"),
    ]);
    let files = counted(read.files_seen.max(read.files.len()), "file");
    let mut scope = format!("{} of {files}", read.files.len());
    if !read.versions.is_empty() {
        let versions: Vec<String> = read.versions.iter().map(ToString::to_string).collect();
        scope += &format!("; Apache Kafka {}", listed(&versions));
    }
    if report.allowed > 0 {
        scope += &format!("; {} allowed by comments", report.allowed);
    }
    let found = if errors == 0 && report.is_incomplete() { "INCOMPLETE: found" } else { "Found" };
    let has_accepted = report.baseline.is_some_and(|baseline| baseline.accepted > 0);
    match (problems, checked) {
        (Some(problems), Some(checked)) => format!("{found} {problems} in {checked} ({scope})."),
        (Some(problems), None) if report.is_empty => {
            format!("{found} {problems}, but no cluster, topic or client ({scope}).")
        }
        (Some(problems), None) => format!("{found} {problems}, and could check nothing else ({scope})."),
        (None, Some(checked)) if has_accepted => format!("Found no new problems in {checked} ({scope})."),
        (None, Some(checked)) => format!("Found no problems in {checked} ({scope})."),
        (None, None) if report.is_empty => format!("INCOMPLETE: found no cluster, topic or client in {files}."),
        (None, None) => format!("Nothing was checked: no cluster, topic or client could be judged ({scope})."),
    }
}

fn unchecked(Report { read, left_out, .. }: &Report) -> Vec<String> {
    let with = |all: &[(usize, &str)]| some(all).map(|some| format!(", with {some}")).unwrap_or_default();
    let hidden = with(&[(left_out.findings, "finding"), (left_out.unread, "unread setting")]);
    let all = [
        (read.unread_producers, "producer", " whose acks is not known".to_owned()),
        (read.single_brokers, "cluster", format!(" of one broker{}", with(&[(read.single_broker_topics, "topic")]))),
        (if read.single_brokers == 0 { read.single_broker_topics } else { 0 }, "topic", " for CI".to_owned()),
        (left_out.files, "file", format!(" of tests, examples or vendored code{hidden}")),
    ];
    all.into_iter().filter(|(count, ..)| *count > 0).map(|(count, noun, rest)| counted(count, noun) + &rest).collect()
}

/// Lists the counts that are above zero. `None` if there are none.
fn some(all: &[(usize, &str)]) -> Option<String> {
    let some: Vec<_> = all.iter().filter(|(count, _)| *count > 0).map(|(count, noun)| counted(count, noun)).collect();
    (!some.is_empty()).then(|| listed(&some))
}
