//! Pending requests: the records that a replicated machine has appended, and what continues once they are committed.
//!
//! A machine may respond only when the records behind the response are committed, because the next leader may lack
//! uncommitted records. [`Commits`] holds the rest of each request, its **continuation**, in the meantime:
//!
//! ```text
//! append ──▶ appending ── appended, wait ──▶ waiting ──┬── next_committed: the high watermark has passed it
//!                │                                     ├── next_late: its deadline has passed
//!                └── appended: the append failed       └── give_up: the machine resigns
//! ```
//!
//! A request that writes nothing waits too if its response shows uncommitted state. Continuations are queued in the
//! order of the log, so only the first needs to be checked. Each leaves the queue once, which is how each request gets
//! exactly one response. A timeout does not undo the append: the record may still be committed.

use std::collections::VecDeque;

use crate::Millis;

/// A machine's view of its log. `R` is a record that takes effect once it is in the log; `T` is a continuation.
#[derive(Debug)]
pub struct Commits<R, T> {
    /// The offset after the last record that was read or appended.
    end: i64,
    /// The offset after the last record that was read.
    loaded_end: i64,
    high_watermark: i64,
    /// Appends whose outcome the host has not reported. There is at most one, because the host reports it before the
    /// next step.
    appending: VecDeque<(Vec<R>, Vec<T>)>,
    /// In the order of the log.
    waiting: VecDeque<Waiting<T>>,
}

#[derive(Debug)]
struct Waiting<T> {
    /// The high watermark to wait for.
    until: i64,
    deadline: Millis,
    then: T,
}

impl<R, T> Default for Commits<R, T> {
    fn default() -> Commits<R, T> {
        Commits { end: 0, loaded_end: 0, high_watermark: 0, appending: VecDeque::new(), waiting: VecDeque::new() }
    }
}

impl<R, T> Commits<R, T> {
    /// The log has been read up to `end`.
    pub fn loaded(&mut self, end: i64, high_watermark: i64) {
        (self.end, self.loaded_end, self.high_watermark) = (end, end, high_watermark);
    }

    /// The end of the log that the machine has loaded. `None` once that is committed.
    pub(crate) fn uncommitted_load(&self) -> Option<i64> {
        (self.high_watermark < self.loaded_end).then_some(self.loaded_end)
    }

    /// The offset after the last record that was read or appended.
    pub fn end(&self) -> i64 {
        self.end
    }

    /// The host has appended something that the machine did not request, up to `end`.
    pub fn extend_to(&mut self, end: i64) {
        self.end = end;
    }

    /// Whether the whole log is committed.
    pub fn is_committed(&self) -> bool {
        self.high_watermark >= self.end
    }

    /// The offset below which the log is committed.
    pub(crate) fn committed_end(&self) -> i64 {
        self.high_watermark.min(self.end)
    }

    /// Notes that an append was requested. `replay` are the records that take effect if it succeeds.
    pub fn append(&mut self, replay: Vec<R>, then: T) {
        self.appending.push_back((replay, vec![then]));
    }

    /// Attaches a continuation to the append in flight. Returns the continuation if no append is in flight.
    pub fn after_append(&mut self, then: T) -> Option<T> {
        match self.appending.back_mut() {
            Some((_, all)) => {
                all.push(then);
                None
            }
            None => Some(then),
        }
    }

    /// Takes the outcome of the append in flight: the new end of the log, or `None` if it failed. Returns the append's
    /// records and continuations.
    pub fn appended(&mut self, end: Option<i64>) -> Option<(Vec<R>, Vec<T>)> {
        let appended = self.appending.pop_front()?;
        self.end = end.unwrap_or(self.end);
        Some(appended)
    }

    /// Queues a continuation until everything appended so far is committed, or until the deadline.
    pub fn wait(&mut self, deadline: Millis, then: T) {
        self.waiting.push_back(Waiting { until: self.end, deadline, then });
    }

    /// Everything below `high_watermark` is committed.
    pub fn commit(&mut self, high_watermark: i64) {
        self.high_watermark = self.high_watermark.max(high_watermark);
    }

    /// The next continuation whose offset is committed, and that offset.
    pub fn next_committed(&mut self) -> Option<(T, i64)> {
        let high_watermark = self.high_watermark;
        self.next_if(|first| first.until <= high_watermark).map(|first| (first.then, first.until))
    }

    /// The first deadline.
    pub fn deadline(&self) -> Option<Millis> {
        self.waiting.front().map(|w| w.deadline)
    }

    /// The next continuation whose deadline has passed.
    pub fn next_late(&mut self, now: Millis) -> Option<T> {
        self.next_if(|first| first.deadline <= now).map(|first| first.then)
    }

    fn next_if(&mut self, is_due: impl FnOnce(&Waiting<T>) -> bool) -> Option<Waiting<T>> {
        self.waiting.front().is_some_and(is_due).then(|| self.waiting.pop_front()).flatten()
    }

    /// The continuations that wait for their commit.
    pub(crate) fn waiting(&self) -> impl ExactSizeIterator<Item = &T> {
        self.waiting.iter().map(|waiting| &waiting.then)
    }

    /// Returns all remaining continuations, for a machine that resigns.
    pub fn give_up(self) -> impl Iterator<Item = T> {
        let appending = self.appending.into_iter().flat_map(|(_, then)| then);
        appending.chain(self.waiting.into_iter().map(|w| w.then))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn continuations_run_once_their_records_are_committed() {
        let mut commits = Commits::default();
        commits.loaded(5, 5);
        assert_eq!((commits.is_committed(), commits.after_append("alone")), (true, Some("alone")));
        commits.append(vec!["record"], "writer");
        assert_eq!(commits.after_append("reader"), None, "it waits for the append in flight");
        assert_eq!(commits.appended(Some(7)), Some((vec!["record"], vec!["writer", "reader"])));
        assert!(!commits.is_committed());
        commits.wait(100, "writer");
        commits.commit(6);
        assert_eq!(commits.next_committed(), None);
        commits.commit(7);
        assert_eq!((commits.next_committed(), commits.next_committed()), (Some(("writer", 7)), None));
    }

    #[test]
    fn a_failed_append_does_not_move_the_end() {
        let mut commits = Commits::default();
        commits.append(vec![()], 1);
        assert_eq!((commits.appended(None), commits.end()), (Some((vec![()], vec![1])), 0));
        assert_eq!(commits.appended(None), None);
    }

    #[test]
    fn late_and_abandoned_continuations_are_returned() {
        let mut commits = Commits::<(), _>::default();
        commits.loaded(1, 0);
        commits.wait(10, 1);
        commits.wait(20, 2);
        assert_eq!((commits.deadline(), commits.next_late(9), commits.next_late(10)), (Some(10), None, Some(1)));
        commits.append(vec![], 3);
        assert_eq!(commits.give_up().collect::<Vec<_>>(), [3, 2]);
    }
}
