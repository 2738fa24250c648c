//! Faults, the requests that they applied to, errors, first writes and reads, rebalances and commits, in their order.

use std::collections::VecDeque;

use bellwether_wire::ApiKey;

use super::{LoggedRequest, Outcome};
use crate::clock::now_ms;
use crate::spelling::printable;
use crate::summary::RequestSummary;

/// The most lines that are kept. Lines about faults are the last to be dropped.
const LINES: usize = 100;
/// The characters that are kept of a list of partitions.
const LONGEST_START: usize = 200;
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

fn client(id: &str) -> &str {
    if id.is_empty() { "a client" } else { id }
}

impl Timeline {
    /// Adds a fault, or anything else that no client did.
    pub(super) fn note(&mut self, text: String) {
        self.push(Line { time_ms: now_ms(), text, is_fault: true, subject: None, times: 1 });
    }

    /// Adds what the broker did to a client, and what no request shows.
    pub(super) fn event(&mut self, text: String) {
        self.push(Line { time_ms: now_ms(), subject: Some(text.clone()), text, is_fault: false, times: 1 });
    }

    /// Adds that a client begins to write or to read.
    pub(super) fn start(&mut self, client_id: &str, what: &str) {
        let rest = if what.len() > LONGEST_START { " …" } else { "" };
        self.event(format!("{} {what:.LONGEST_START$}{rest}", client(client_id)));
    }

    /// Lets the times count from this request, if it is the first.
    pub(super) fn begin(&mut self, time_ms: u64) {
        self.began_ms.get_or_insert(time_ms);
    }

    /// Adds a request, if it is worth a line.
    pub(super) fn request(&mut self, request: &LoggedRequest, summary: &RequestSummary) {
        self.begin(request.time_ms);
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
        let client = client(&request.client_id);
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
        self.begin(line.time_ms);
        if self.lines.back().is_some_and(|last| last.subject.is_some() && last.subject == line.subject) {
            line.times += self.lines.pop_back().map_or(0, |last| last.times);
        }
        if self.lines.len() == LINES {
            self.lines.remove(least_important(self.lines.iter(), LINES / 2));
            self.dropped += 1;
        }
        self.lines.push_back(line);
    }

    pub(super) fn lines(&self) -> Vec<String> {
        self.latest(0, LINES)
    }

    /// At most `count` lines from this time on. Lines about faults may take half of them, however old they are.
    pub(super) fn latest(&self, since_ms: u64, count: usize) -> Vec<String> {
        let mut lines = Vec::from_iter(self.lines.iter().filter(|line| line.time_ms >= since_ms));
        let mut dropped =
            if self.lines.front().is_some_and(|first| first.time_ms >= since_ms) { self.dropped } else { 0 };
        while lines.len() > count {
            lines.remove(least_important(lines.iter().copied(), lines.len() - count / 2));
            dropped += 1;
        }
        let shown = |Line { time_ms, text, times, .. }: &Line| {
            let seconds = time_ms.saturating_sub(self.began_ms.unwrap_or(0).max(since_ms)) as f64 / 1e3;
            let repeats = if *times > 1 { format!(" (the last of {times})") } else { String::new() };
            format!("{seconds:7.3} s  {}{repeats}", printable(text))
        };
        let omitted = (dropped > 0).then(|| format!("{dropped} earlier lines are left out"));
        omitted.into_iter().chain(lines.into_iter().map(shown)).collect()
    }
}

/// The position of the line to drop: the oldest of the first `among` that is not about a fault, or else the oldest.
fn least_important<'a>(lines: impl Iterator<Item = &'a Line>, among: usize) -> usize {
    lines.take(among).position(|line| !line.is_fault).unwrap_or(0)
}
