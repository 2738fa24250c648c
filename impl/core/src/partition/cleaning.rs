//! How far the cleaner may go, and how the replicas agree on which tombstones and markers it may remove.
//!
//! Kafka removes a tombstone or a marker by time alone, so a replica that is away may never get it. Here each follower
//! reports in its fetches how far it has cleaned its log. The lowest report of all assigned replicas is the **removal
//! bound**, which the leader sends back. Below it, no replica has a record that a tombstone or a marker is needed for.
//! Nothing of this is stored but the cleaner's checkpoint: after a restart or an election, the replicas agree again.
//! `specs/compaction.md` has the rules.

use bellwether_state::Removal;
use bellwether_trace::{Clean, CleanOffset, Event, NodeId, Rule};

use super::Partition;
use crate::Effects;

/// What a replica knows about the cleaning of its own log and of the others.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Cleaning {
    /// The end of the last complete run, if there was one.
    cleaned: Option<i64>,
    /// Where the run in progress ends at the latest.
    running: Option<i64>,
    /// No record at or after this offset has caused a removal from this log, either here or on a replica from which
    /// this one has copied.
    reach: i64,
    /// False until a leader has said how far any cleaner can have worked. `reach` may be too low until then.
    knows_reach: bool,
    /// `cleaned`, as of the last time that it was at least `reach`.
    report: i64,
    /// The removal bound of this leader epoch.
    bound: i64,
}

/// What a follower's fetch says about cleaning.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct CleanReport {
    /// The offset below which its log is clean.
    pub cleaned: i64,
    /// The removal bound that it knows, or -1 if it needs a response in any case.
    pub bound: i64,
}

/// What the leader's response says about cleaning.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct CleanBound {
    /// The removal bound.
    pub bound: i64,
    /// No record at or after this offset is committed, so no cleaner has read one.
    pub committed: i64,
}

impl Cleaning {
    /// The log was cut at `to`.
    pub(super) fn truncate(&mut self, to: i64) {
        self.cleaned = self.cleaned.map(|cleaned| cleaned.min(to));
        (self.report, self.bound) = (self.report.min(to), self.bound.min(to));
    }

    /// A leader epoch begins. `leads_from` is the log end if this replica is the leader: it has every committed record.
    pub(super) fn begin_epoch(&mut self, leads_from: Option<i64>) {
        // After an unclean election, the offsets below the old bound may get other records.
        self.bound = 0;
        if let Some(end) = leads_from.filter(|_| !self.knows_reach) {
            (self.reach, self.knows_reach) = (self.reach.max(end), true);
        }
    }

    fn reach_is_within(&self, offset: i64) -> bool {
        self.knows_reach && self.reach.max(self.running.unwrap_or(0)) <= offset
    }
}

impl Partition {
    /// Sets the offset from the cleaner's checkpoint. A checkpoint beyond the log is ignored: it says nothing about the
    /// records that will get those offsets.
    #[must_use]
    pub fn with_cleaned(mut self, cleaned: Option<i64>) -> Partition {
        self.cleaning.cleaned = cleaned.map(|cleaned| if cleaned <= self.log_end { cleaned } else { 0 });
        self
    }

    /// The offset up to which the log was cleaned, if ever.
    pub fn cleaned(&self) -> Option<i64> {
        self.cleaning.cleaned
    }

    /// The offset below which the cleaner may work. A later record may still be truncated or aborted, after it has
    /// replaced an older one.
    pub fn cleanable(&self) -> i64 {
        if self.rules.on(Rule::CompactionBelowStable) { self.last_stable_offset() } else { self.log_end }
    }

    /// Which expired tombstones and markers a run may remove if it begins now.
    pub fn removal(&self) -> Removal {
        let (cleaning, rules) = (&self.cleaning, &self.rules);
        let is_told = self.is_leader() || rules.on(Rule::CompactionFollowersLearn);
        let bound = if is_told { cleaning.bound.min(cleaning.cleaned.unwrap_or(0)) } else { 0 };
        // The records of a committed transaction go when later ones replace them, which may be anywhere within reach.
        let commits = if cleaning.reach_is_within(cleaning.bound) { bound } else { 0 };
        let may_remove_first = self.log_start == 0 || self.is_only_replica();
        Removal {
            tombstones: if rules.on(Rule::CompactionKeepTombstones) { bound } else { i64::MAX },
            aborts: if rules.on(Rule::CompactionKeepAborts) { bound } else { i64::MAX },
            commits: if rules.on(Rule::CompactionKeepCommits) { commits } else { i64::MAX },
            first_commits: rules.holds(Rule::CompactionKeepFirstCommit, may_remove_first),
        }
    }

    /// A cleaner run begins, and ends at or below `below`: event `clean`. Returns its limits. The shell must call
    /// [`Partition::end_cleaning`] before it begins another run.
    pub fn begin_cleaning(&mut self, below: i64, fx: &mut Effects) -> Removal {
        let removal = self.removal();
        self.cleaning.running = Some(below);
        let mut event = Clean::default();
        (event.tp, event.below, event.first_commits) = (self.tp, below, removal.first_commits);
        [event.tombstones, event.aborts, event.commits] =
            [removal.tombstones, removal.aborts, removal.commits].map(|limit| limit.min(below));
        fx.trace(Event::Clean(event));
        removal
    }

    /// The run has cleaned the log below `end`: event `cleaned`. `None` means that it stopped halfway. The replica's
    /// report and a leader's removal bound may rise.
    pub fn end_cleaning(&mut self, end: Option<i64>, fx: &mut Effects) {
        let Some(below) = self.cleaning.running.take() else { return };
        self.cleaning.reach = self.cleaning.reach.max(end.unwrap_or(below));
        if let Some(end) = end {
            self.cleaning.cleaned = self.cleaning.cleaned.max(Some(end));
            fx.trace(Event::Cleaned(CleanOffset { tp: self.tp, offset: end }));
        }
        self.settle_cleaning(fx);
    }

    /// What this follower's next fetch says.
    pub fn clean_report(&self) -> CleanReport {
        let Cleaning { report, bound, knows_reach, .. } = self.cleaning;
        CleanReport { cleaned: report, bound: if knows_reach { bound } else { -1 } }
    }

    /// Notes the report in a follower's valid fetch; 0 if it has none. The report may be lower than the last one, if the
    /// follower has restarted or lost its log.
    pub fn on_clean_report(&mut self, follower: NodeId, cleaned: i64, fx: &mut Effects) {
        if let Some(remote) = self.leading.as_mut().and_then(|leading| leading.remote_mut(follower))
            && std::mem::replace(&mut remote.cleaned, cleaned) < cleaned
        {
            self.settle_cleaning(fx);
        }
    }

    /// What this leader's responses say. `None` on a follower.
    pub fn clean_bound(&self) -> Option<CleanBound> {
        // A new leader's high watermark may lag, but all that was committed before its epoch is in its log.
        let committed = self.high_watermark.max(self.leading.as_ref()?.epoch_start);
        Some(CleanBound { bound: self.cleaning.bound, committed })
    }

    /// Notes what the leader has said in an accepted response to a fetch from `fetch_offset`. `told` is `None` if it has
    /// said nothing about cleaning, and `high_watermark` is the one in the response. A higher removal bound is the
    /// event `clean-bound`.
    pub fn on_clean_bound(
        &mut self,
        fetch_offset: i64,
        high_watermark: i64,
        told: Option<CleanBound>,
        fx: &mut Effects,
    ) {
        let (cleaning, committed) = (&mut self.cleaning, told.map_or(high_watermark, |told| told.committed));
        if fetch_offset < committed || !cleaning.knows_reach {
            cleaning.reach = cleaning.reach.max(committed);
        }
        cleaning.knows_reach = told.is_some();
        let Some(told) = told else { return };
        if std::mem::replace(&mut cleaning.bound, told.bound.max(0)) < told.bound {
            fx.trace(Event::CleanBound(CleanOffset { tp: self.tp, offset: told.bound }));
        }
        self.settle_cleaning(fx);
    }

    /// Raises this replica's report, and a leader's removal bound: events `clean-report` and `clean-bound`.
    pub(super) fn settle_cleaning(&mut self, fx: &mut Effects) {
        let Some(cleaned) = self.cleaning.cleaned else { return };
        if self.is_only_replica() {
            // No other log can have a record that this one has lost.
            self.cleaning.reach = cleaned;
        }
        let is_complete = self.rules.holds(Rule::CompactionCompleteReport, self.cleaning.reach_is_within(cleaned));
        if cleaned > self.cleaning.report && is_complete {
            self.cleaning.report = cleaned;
            fx.trace(Event::CleanReport(CleanOffset { tp: self.tp, offset: cleaned }));
        }
        let Some(leading) = &self.leading else { return };
        let bound = leading.remotes.iter().map(|remote| remote.cleaned).fold(self.cleaning.report, i64::min);
        if bound > self.cleaning.bound {
            self.cleaning.bound = bound;
            fx.trace(Event::CleanBound(CleanOffset { tp: self.tp, offset: bound }));
        }
    }

    fn is_only_replica(&self) -> bool {
        self.leading.as_ref().is_some_and(|leading| leading.remotes.is_empty())
    }
}
