//! What a failed test shows: faults, the requests that they applied to, errors, rebalances and commits, in their order.

use std::collections::VecDeque;
use std::time::SystemTime;

use bellwether_wire::ApiKey;

use super::{LoggedRequest, Outcome};
use crate::summary::RequestSummary;

/// The most lines that are kept. Lines about faults are the last to be dropped.
const LINES: usize = 100;
/// Errors that belong to the normal start of a client.
const ROUTINE: [&str; 1] = ["MEMBER_ID_REQUIRED"];

#[derive(Default)]
pub(super) struct Timeline {
    lines: VecDeque<Line>,
    dropped: u64,
    /// When the first request or fault came, in ms since 1970.
    began_ms: Option<u64>,
}

struct Line {
    time_ms: u64,
    text: String,
    is_fault: bool,
    /// A line replaces the one before it if both have this subject.
    subject: Option<String>,
    times: u64,
}

pub(super) fn now_ms() -> u64 {
    SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_millis() as u64
}

impl Timeline {
    /// Adds a fault, or anything else that no client did.
    pub(super) fn note(&mut self, text: String) {
        self.push(Line { time_ms: now_ms(), text, is_fault: true, subject: None, times: 1 });
    }

    /// Adds a request, if it is worth a line.
    pub(super) fn request(&mut self, request: &LoggedRequest, summary: &RequestSummary) {
        self.began_ms.get_or_insert(request.time_ms);
        let errors: Vec<&str> = request.errors.iter().map(String::as_str).filter(|e| !ROUTINE.contains(e)).collect();
        let result = match request.outcome {
            Outcome::Answered | Outcome::OneWay if errors.is_empty() => None,
            Outcome::Answered | Outcome::OneWay => Some(errors.join(", ")),
            // Clients give up their waiting fetches when they close.
            Outcome::Closed if !request.has_fault() && matches!(summary.api, ApiKey::Fetch | ApiKey::ShareFetch) => {
                return;
            }
            Outcome::Closed | Outcome::Hung if summary.took_effect => {
                Some("it took effect, but got no response".to_owned())
            }
            Outcome::Closed | Outcome::Hung => Some("no response".to_owned()),
        };
        let what = match summary.api {
            ApiKey::ConsumerGroupHeartbeat | ApiKey::ShareGroupHeartbeat if summary.joins => "joins",
            _ if summary.leaves => "leaves",
            ApiKey::SyncGroup if result.is_none() => "gets its partitions in",
            ApiKey::OffsetCommit | ApiKey::TxnOffsetCommit if result.is_none() => "commits in",
            _ if summary.acknowledges && result.is_none() => "acknowledges in",
            ApiKey::EndTxn if summary.commits => "commits",
            ApiKey::EndTxn => "aborts",
            _ if result.is_some() || request.has_fault() => "",
            _ => return,
        };
        let client = if request.client_id.is_empty() { "a client" } else { &request.client_id };
        let mut text = if what.is_empty() { format!("{client}: {}", request.api) } else { format!("{client} {what}") };
        match (&request.group, &request.transactional_id) {
            (Some(group), _) => text += &format!(" group {group}"),
            (None, Some(id)) if request.partitions.is_empty() => text += &format!(" transaction {id}"),
            _ => {}
        }
        let subject = Some(format!("{text} {result:?}")).filter(|_| !request.has_fault());
        request.partitions.iter().for_each(|partition| text += &format!(" {partition}"));
        text.extend(result.map(|result| format!(": {result}")));
        text.extend(request.fault.map(|id| format!(" (fault {id})")));
        text.extend(request.swept.map(|name| format!(" ({name})")));
        self.push(Line { time_ms: now_ms(), text, is_fault: request.has_fault(), subject, times: 1 });
    }

    fn push(&mut self, mut line: Line) {
        self.began_ms.get_or_insert(line.time_ms);
        if self.lines.back().is_some_and(|last| last.subject.is_some() && last.subject == line.subject) {
            line.times += self.lines.pop_back().map_or(0, |last| last.times);
        }
        if self.lines.len() == LINES {
            // Drop the oldest line that is not about a fault, but never a line of the newer half.
            self.lines.remove(self.lines.iter().take(LINES / 2).position(|line| !line.is_fault).unwrap_or(0));
            self.dropped += 1;
        }
        self.lines.push_back(line);
    }

    pub(super) fn lines(&self) -> Vec<String> {
        let shown = |Line { time_ms, text, times, .. }: &Line| {
            let seconds = time_ms.saturating_sub(self.began_ms.unwrap_or(0)) as f64 / 1e3;
            let text: String =
                text.chars().map(|c| if c.is_control() { char::REPLACEMENT_CHARACTER } else { c }).collect();
            let repeats = if *times > 1 { format!(" (the last of {times})") } else { String::new() };
            format!("{seconds:7.3} s  {text}{repeats}")
        };
        let omitted = (self.dropped > 0).then(|| format!("{} earlier lines are left out", self.dropped));
        omitted.into_iter().chain(self.lines.iter().map(shown)).collect()
    }
}
