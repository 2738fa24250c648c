//! The report for a failed test: its likely causes, and then the topics, the groups and what was refused.
//!
//! Much that breaks one test is meant by another: a topic that is created automatically, a consumer that starts at the
//! end, two consumers in a group. So each rule also needs the harm, which is mostly a consumer that got nothing.

mod evidence;
mod groups;
mod reads;
mod refusals;
mod remarks;
mod sections;
mod topics;
mod transactions;

use serde::Serialize;

use crate::spelling::{counted, printable};
pub(crate) use evidence::Evidence;
pub(crate) use refusals::of_coordinator;

/// The most causes that are named, and the most remarks if there is none.
const CAUSES: usize = 3;
const REMARKS: usize = 2;
/// The lines of the time line that are shown.
pub(crate) const TIMELINE_LINES: usize = 12;

#[derive(Serialize)]
pub(crate) struct Report {
    /// The most likely comes first.
    causes: Vec<String>,
    /// The whole text. Empty if nothing has happened.
    report: Vec<String>,
}

type Rule = fn(&Evidence) -> Vec<String>;

/// The rules that name something that a client did, most telling first.
const DID: [Rule; 12] = [
    topics::misspelt,
    groups::misspelt,
    topics::missing,
    groups::left_running,
    groups::poll_timeout,
    groups::shared,
    groups::disturbed,
    transactions::open,
    transactions::aborted,
    reads::started_at_the_end,
    reads::went_wrong,
    topics::polluted,
];

/// The rules that name something that no client did. That is usually a consequence, so only the first that applies counts,
/// and only if nothing else explains the failure.
const DID_NOT: [Rule; 7] = [
    groups::got_no_partitions,
    groups::never_fetched,
    groups::never_began,
    reads::missed_records,
    topics::never_flushed,
    topics::never_written,
    groups::did_not_commit,
];

impl Report {
    /// `timeline` is the end of the time line.
    pub(crate) fn of(evidence: &Evidence, timeline: Vec<String>) -> Report {
        let causes = Vec::from_iter(causes(evidence).into_iter().take(CAUSES).map(|cause| printable(&cause)));
        let sections = [
            ("Topics", sections::topics(evidence)),
            ("Groups", sections::groups(evidence)),
            ("Refused", sections::refused(evidence)),
            ("Time line", timeline),
        ];
        if causes.is_empty() && sections.iter().all(|(_, lines)| lines.is_empty()) {
            return Report { causes, report: Vec::new() };
        }
        let labels = std::iter::once("Likely cause").chain(std::iter::repeat("Also"));
        let mut report = Vec::from_iter(labels.zip(&causes).map(|(label, cause)| format!("{label}: {cause}")));
        if causes.is_empty() {
            report.push("The requests of the clients show no cause.".into());
        }
        if !evidence.has_all_requests {
            report.push("This address has not seen all requests, so it looks only at what was refused.".into());
        } else if causes.is_empty() {
            report.extend(
                remarks::all(evidence).iter().take(REMARKS).map(|remark| format!("Note: {}", printable(remark))),
            );
        }
        for (title, lines) in sections.into_iter().filter(|(_, lines)| !lines.is_empty()) {
            report.push(format!("{title}:"));
            report.extend(lines.iter().map(|line| format!("  {}", printable(line))));
        }
        Report { causes, report }
    }
}

fn causes(evidence: &Evidence) -> Vec<String> {
    let mut causes = refusals::causes(evidence);
    if !evidence.has_all_requests {
        return causes;
    }
    causes.extend(DID.iter().flat_map(|rule| rule(evidence)));
    if !causes.is_empty() {
        return causes;
    }
    if !evidence.active_faults.is_empty() {
        let waits = evidence.activity.topics.keys().find_map(|topic| Some((topic, evidence.waiter(topic)?)));
        let faults = evidence.active_faults.join("; ");
        let cause = |(topic, waiter): (&String, evidence::Waiter)| {
            format!("{} got nothing from {}, and this is still active: {faults}.", capital(&waiter.who), quoted(topic))
        };
        return Vec::from_iter(waits.map(cause));
    }
    DID_NOT.iter().map(|rule| rule(evidence)).find(|causes| !causes.is_empty()).unwrap_or_default()
}

/// A name in quotes. It is not shortened, because two names may differ only at their ends.
fn quoted(name: &str) -> String {
    format!("'{name}'")
}

/// A client, by its id.
fn client(id: &str) -> String {
    if id.is_empty() { "a client".into() } else { format!("the client {}", quoted(id)) }
}

fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

fn seconds(ms: u64) -> String {
    format!("{:.1} s", ms as f64 / 1e3)
}
