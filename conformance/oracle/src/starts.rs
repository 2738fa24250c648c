//! Tracks log starts, which the model does not have: its logs start at 0. A replica that has deleted records has an
//! epoch cache without the older entries, responds to fetches below its log start with OFFSET_OUT_OF_RANGE, and may be
//! reset (the deviation `trace.log-starts`).

use std::collections::BTreeSet;
use std::sync::Arc;

use bellwether_model::replication::{
    Action, BrokerId, Config, EpochRuns, FetchResponse, Log, Offset, Phase, Remote, Rules, State, fetched_outcome,
    guards, violations,
};
use bellwether_trace::{ErrorCode, Event, FetchEffect, RecoveredLog};

use super::partition::Reason;

/// The log starts of a partition's replicas. It is copied before each event, so the sets that only grow are shared.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct LogStarts {
    /// The log start of each broker.
    at: Vec<Offset>,
    /// The fetches that got OFFSET_OUT_OF_RANGE because the fetch offset was deleted. Each entry has the follower, the
    /// leader, and the part of the leader's log that was below its log start at that time.
    out_of_range: Vec<(BrokerId, BrokerId, EpochRuns)>,
    /// The offsets to which followers have reset their logs. A log that loses everything copied since the reset ends
    /// there.
    resets: Arc<BTreeSet<Offset>>,
    /// Earlier log starts. A log that loses all its records in a power failure may start and end there again.
    earlier: Arc<BTreeSet<Offset>>,
    /// The lowest offset above 0 at which a log has had neither records nor epochs, for example after a power failure.
    emptied: Option<Offset>,
}

impl LogStarts {
    pub fn new(brokers: usize) -> Self {
        LogStarts { at: vec![0; brokers], ..LogStarts::default() }
    }

    /// Clears a slot for another broker.
    pub fn assign(&mut self, broker: BrokerId) {
        self.at.resize(self.at.len().max(usize::from(broker) + 1), 0);
        self.set(broker, 0);
        self.out_of_range.retain(|(f, l, _)| *f != broker && *l != broker);
    }

    /// The logs in `out_of_range`.
    pub fn logs(&mut self) -> impl Iterator<Item = &mut EpochRuns> {
        self.out_of_range.iter_mut().map(|(.., below)| below)
    }

    /// The log start of a broker.
    pub fn of(&self, broker: BrokerId) -> Offset {
        self.at.get(usize::from(broker)).copied().unwrap_or(0)
    }

    fn set(&mut self, broker: BrokerId, start: Offset) {
        if let Some(at) = self.at.get_mut(usize::from(broker)) {
            *at = start;
        }
    }

    /// Whether a log starts or once started at this offset, which may be inside a batch.
    pub fn is_one(&self, offset: Offset) -> bool {
        offset > 0 && (self.at.contains(&offset) || self.resets.contains(&offset) || self.earlier.contains(&offset))
    }

    /// Whether a follower has reset its log to this offset.
    pub fn was_reset_at(&self, offset: Offset) -> bool {
        self.resets.contains(&offset)
    }

    /// Handles a `log-start` event.
    pub fn advanced(
        &mut self,
        state: &mut State<EpochRuns>,
        config: &Config,
        broker: BrokerId,
        start: i64,
    ) -> Result<(), Reason> {
        let unknown = || Reason::new("the replica is not running");
        let b = state.brokers.get_mut(usize::from(broker)).filter(|b| b.alive).ok_or_else(unknown)?;
        let new = Offset::try_from(start).map_err(|_| Reason::new(format!("no log can start at {start}")))?;
        if new <= self.of(broker) {
            return Err(Reason::new(format!("the log already starts at {}", self.of(broker))));
        }
        guards::may_delete(config.rules, new, b.high_watermark).map_err(|rule| {
            Reason::breaks(rule, format!("records above the high watermark, {}, must not be deleted", b.high_watermark))
        })?;
        if new > b.log.end() {
            return Err(Reason::new(format!("the log ends at {}", b.log.end())));
        }
        b.log = std::mem::take(&mut b.log).started_at(new);
        let before = self.of(broker);
        Arc::make_mut(&mut self.earlier).insert(before);
        self.set(broker, new);
        Ok(())
    }

    /// Handles a fetch received by a leader, which has no records below its log start.
    pub fn received(
        &mut self,
        state: &mut State<EpochRuns>,
        follower: BrokerId,
        leader: BrokerId,
        nth: u8,
        remote: Option<Remote>,
    ) {
        self.out_of_range.retain(|(f, l, _)| (*f, *l) != (follower, leader));
        let start = self.of(leader);
        let flight = state.broker(follower).and_then(|b| b.flight(leader, nth));
        let is_below = flight.is_some_and(|f| f.phase == Phase::Received && f.fetch_offset < start);
        let refused =
            flight.is_some_and(|f| f.phase == Phase::Answered(FetchResponse::Error(ErrorCode::OffsetOutOfRange)));
        if !is_below && !refused {
            return;
        }
        if let Some(l) = state.brokers.get_mut(usize::from(leader)) {
            self.out_of_range.push((follower, leader, l.log.slice(0, start)));
            if is_below && let Some(known) = l.remote.get_mut(usize::from(follower)) {
                *known = remote;
            }
        }
        let fetches = state.brokers.get_mut(usize::from(follower)).map(|b| &mut b.fetches);
        if is_below && let Some(flight) = fetches.and_then(|f| f.iter_mut().find(|f| f.leader == leader)) {
            flight.phase = Phase::Answered(FetchResponse::Error(ErrorCode::OffsetOutOfRange));
        }
    }

    /// Handles a response to a fetch from exactly the leader's log start. The leader knows no epochs below that offset.
    pub fn responded(&mut self, state: &State<EpochRuns>, follower: BrokerId, leader: BrokerId, nth: u8) {
        let start = self.of(leader);
        let flight = state.broker(follower).and_then(|b| b.flight(leader, nth));
        let is_there = flight.is_some_and(|f| f.fetch_offset == start && matches!(f.phase, Phase::Answered(_)));
        if let Some(l) = state.broker(leader).filter(|_| is_there && start > 0) {
            self.out_of_range.retain(|(f, l, _)| (*f, *l) != (follower, leader));
            self.out_of_range.push((follower, leader, l.log.slice(0, start)));
        }
    }

    /// The leader has received a fetch that its follower had abandoned, so the follower ignores the response. If the
    /// abandoned fetch is the `same` as the current one, the response can belong to either.
    pub fn response_ignored(&mut self, before: &LogStarts, same: bool) {
        let now = std::mem::replace(&mut self.out_of_range, before.out_of_range.clone());
        self.out_of_range.extend(now.into_iter().filter(|entry| same && !before.out_of_range.contains(entry)));
    }

    /// Handles a `fetched` event of a follower that resets its log to the leader's log start. The records below that
    /// offset were committed, and the leader had them. So by log matching, the reset is equivalent to copying them.
    pub fn reset(
        &mut self,
        state: &mut State<EpochRuns>,
        config: &Config,
        follower: BrokerId,
        leader: BrokerId,
        log_end: i64,
        high_watermark: i64,
    ) -> Result<(), Reason> {
        let out_of_range = self.out_of_range.iter().filter(|(f, l, _)| (*f, *l) == (follower, leader));
        let starts: Vec<i64> = out_of_range.clone().map(|(.., below)| below.end().into()).collect();
        let last = starts
            .last()
            .ok_or_else(|| Reason::new("the leader has not reported that the requested offset is deleted"))?;
        let found = out_of_range
            .clone()
            .find(|(.., below)| (log_end, high_watermark) == (below.end().into(), below.end().into()));
        let (.., below) = found.cloned().ok_or_else(|| Reason::new(format!("the leader's log started at {last}")))?;
        // Check whether the follower would accept the response, treating it as one without records.
        let mut heard = state.clone();
        let place = |state: &mut State<EpochRuns>| -> Option<bool> {
            let fetches = &mut state.brokers.get_mut(usize::from(follower))?.fetches;
            let flight = fetches.iter_mut().find(|f| f.leader == leader)?;
            let refused = flight.phase == Phase::Answered(FetchResponse::Error(ErrorCode::OffsetOutOfRange));
            let records = matches!(flight.phase, Phase::Answered(FetchResponse::Records { .. }));
            let none = FetchResponse::Records { records: EpochRuns::default(), high_watermark: 0 };
            (refused || records).then(|| flight.phase = Phase::Answered(none))?;
            Some(records)
        };
        let records = place(&mut heard).ok_or_else(|| Reason::new("no such response is in flight"))?;
        match fetched_outcome(&heard, follower, leader, 0, config) {
            Some((FetchEffect::Appended, ..)) => {}
            Some((.., Some(rule))) => {
                return Err(Reason { id: Some(rule.id()), why: "the response must be dropped".into() });
            }
            _ => return Err(Reason::new("the response must be dropped")),
        }
        let start = self.of(follower);
        let b = state.brokers.get_mut(usize::from(follower)).ok_or_else(|| Reason::new("no such replica"))?;
        // A response with records only proves that the leader has none of the follower's records.
        let outlived = records && below.end() == b.log.end() && start < b.log.end();
        if below.end() <= b.log.end() && !outlived {
            return Err(Reason::new("the log reaches the leader's log start"));
        }
        (b.high_watermark, b.log) = (below.end(), below.with_epochs([]));
        b.fetches.retain(|f| f.leader != leader);
        let end = b.log.end();
        self.out_of_range.retain(|(f, l, _)| (*f, *l) != (follower, leader));
        self.set(follower, end);
        Arc::make_mut(&mut self.resets).insert(end);
        let broken = if config.rules == Rules::ALL { violations(state, config) } else { Vec::new() };
        match broken.first() {
            None => Ok(()),
            Some(i) => Err(Reason { id: Some(i.id()), why: format!("it breaks an invariant: {}", i.statement()) }),
        }
    }

    /// An empty log may end at any offset where a log has started, because a power failure can undo the last rename of
    /// its segment file. Returns whether the recovered log ends at such an offset, beyond its previous end.
    pub fn came_back(&mut self, state: &mut State<EpochRuns>, broker: BrokerId, log: Option<&RecoveredLog>) -> bool {
        let Some(end) = log.filter(|log| log.log_start == log.log_end && log.epochs.is_empty()).map(|log| log.log_end)
        else {
            return false;
        };
        let Ok(end) = Offset::try_from(end) else { return false };
        let below = state.seen.slice(0, end);
        let Some(b) = state.brokers.get_mut(usize::from(broker)) else { return false };
        if end <= b.log.end() || below.end() != end || !self.is_one(end) {
            return false;
        }
        (b.high_watermark, b.log) = (end, below.with_epochs([]));
        self.set(broker, end);
        true
    }

    /// Handles the restart of a replica. Its log start checkpoint may be older than the last log start in the trace,
    /// and its epoch cache may begin anywhere between these two offsets.
    pub fn recovered(
        &mut self,
        state: &mut State<EpochRuns>,
        broker: BrokerId,
        log: Option<&RecoveredLog>,
    ) -> Result<(), String> {
        let before = self.of(broker);
        let start = log.map_or(0, |log| log.log_start);
        let start = Offset::try_from(start).map_err(|_| format!("no log can start at {start}"))?;
        if start > before && !self.resets.contains(&start) {
            return Err(format!("the log started at {before}, and recovery cannot advance that"));
        }
        let before = before.max(start);
        self.out_of_range.retain(|(f, ..)| *f != broker);
        if before == 0 {
            return Ok(());
        }
        let first = log.and_then(|log| log.epochs.first()).and_then(|e| Offset::try_from(e.start).ok());
        // A replica that began to copy inside a gap of a compacted log has never seen the epoch of that gap, and its
        // log start may still be in the gap.
        let may_lack_an_epoch = self.resets.first().into_iter().chain(&self.emptied).any(|began| *began <= start);
        let latest_from = if may_lack_an_epoch { Offset::MAX } else { before };
        let from = first.unwrap_or(start).clamp(start, latest_from);
        let latest = state.controller().leader_epoch;
        if let Some(b) = state.brokers.get_mut(usize::from(broker)) {
            b.log = std::mem::take(&mut b.log).recovered_at(from);
            // A log that has lost all its records may still know the epoch of the last one.
            let entry = log.and_then(|log| log.epochs.first()).filter(|_| b.log.end() == from && first == Some(from));
            if let Some(epoch) = entry.and_then(|entry| entry.epoch.try_into().ok()).filter(|epoch| *epoch <= latest) {
                b.log = std::mem::take(&mut b.log).with_epochs([(epoch, from)]);
            }
        }
        self.set(broker, start);
        Ok(())
    }

    /// A follower adopts its leader's high watermark, but never goes below its own log start. If an unclean election
    /// truncates a log below its start, the log is reset at its new end.
    pub fn fetched(&mut self, state: &mut State<EpochRuns>, follower: BrokerId) {
        let Some(b) = state.brokers.get_mut(usize::from(follower)) else { return };
        if b.log.end() < self.of(follower) {
            Arc::make_mut(&mut self.resets).insert(b.log.end());
            self.set(follower, b.log.end());
        }
        b.high_watermark = b.high_watermark.max(self.of(follower));
    }

    /// Adds the log starts to an event from the model, which does not know them.
    pub fn show(&self, shown: &mut Option<Event>, action: &Action) {
        if let (Some(Event::Start { logs, .. }), Action::Restart { broker }) = (shown, action) {
            logs.iter_mut().for_each(|log| log.log_start = self.of(*broker).into());
        }
    }

    /// A log that was truncated below its start, or deleted, starts at its end.
    pub fn settle(&mut self, state: &State<EpochRuns>) {
        for (at, b) in self.at.iter_mut().zip(&state.brokers) {
            *at = (*at).min(b.log.end());
            if *at > 0 && *at == b.log.end() && b.log.epochs().is_empty() {
                self.emptied = Some(self.emptied.unwrap_or(*at).min(*at));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bellwether_model_tests::model_based::replication::{Path, Plan};
    use bellwether_trace::EpochStart;

    fn plan() -> Plan {
        Plan {
            brokers: 2,
            combined: false,
            partitions: 1,
            min_isr: 1,
            unclean: false,
            elr: false,
            lossy: false,
            spares: 0,
            operators: false,
            rules: Rules::ALL,
            drivable: true,
            steps: 0,
        }
    }

    /// This cannot happen in a valid trace: a follower is only told to reset if it fetched below the leader's log
    /// start, where its own log ends. The model's own OFFSET_OUT_OF_RANGE is for offsets beyond the leader's end and
    /// says nothing about log starts; a follower that reset its log because of it would lose the log.
    #[test]
    fn a_log_that_reaches_the_leaders_log_start_is_not_reset() {
        let mut walk = Path::scripted("starts", plan());
        assert!(walk.try_take(Action::Fetch { follower: 1, leader: 0 }, None));
        let mut state = walk.state().clone();
        state.brokers[1].fetches.iter_mut().for_each(|flight| {
            flight.phase = Phase::Answered(FetchResponse::Error(ErrorCode::OffsetOutOfRange));
        });
        let mut starts = LogStarts::new(2);
        starts.out_of_range.push((1, 0, EpochRuns::default()));
        let before = state.clone();
        let refused = starts.reset(&mut state, &Config::oracle(), 1, 0, 0, 0).unwrap_err();
        assert_eq!(refused.why, "the log reaches the leader's log start");
        assert_eq!(state, before);
    }

    #[test]
    fn only_a_log_that_may_have_begun_in_a_gap_can_lack_the_epoch_at_its_start() {
        for (began, expected) in [(None, vec![(1, 6), (2, 8)]), (Some(6), vec![(2, 8)]), (Some(5), vec![(2, 8)])] {
            let mut state = Path::scripted("starts", plan()).state().clone();
            state.brokers[1].log.append(1, 0, 8);
            state.brokers[1].log.append(2, 8, 2);
            let mut starts = LogStarts::new(2);
            starts.set(1, 6);
            Arc::make_mut(&mut starts.resets).extend(began);
            let (tp, epochs) = (bellwether_trace::TopicPartition::METADATA, vec![EpochStart { epoch: 2, start: 8 }]);
            let log = RecoveredLog { tp, log_start: 6, log_end: 10, high_watermark: 10, epochs };
            starts.recovered(&mut state, 1, Some(&log)).unwrap();
            assert_eq!(state.brokers[1].log.epochs(), expected, "{began:?}");
        }
    }

    #[test]
    fn a_log_that_had_lost_everything_can_lack_the_epoch_at_its_start() {
        let mut state = Path::scripted("starts", plan()).state().clone();
        state.seen.append(1, 0, 8);
        state.seen.append(2, 8, 2);
        state.brokers[1].log = state.seen.slice(0, 6).with_epochs([]);
        let mut starts = LogStarts::new(2);
        starts.set(1, 6);
        starts.settle(&state);
        state.brokers[1].log = state.seen.clone();
        let (tp, epochs) = (bellwether_trace::TopicPartition::METADATA, vec![EpochStart { epoch: 2, start: 8 }]);
        let log = RecoveredLog { tp, log_start: 6, log_end: 10, high_watermark: 10, epochs };
        starts.recovered(&mut state, 1, Some(&log)).unwrap();
        assert_eq!(state.brokers[1].log.epochs(), [(2, 8)]);
    }

    #[test]
    fn an_empty_log_may_come_back_at_an_earlier_start_only() {
        let mut state = Path::scripted("starts", plan()).state().clone();
        state.seen.append(0, 0, 20);
        state.brokers[1].log = state.seen.slice(0, 16);
        let mut starts = LogStarts::new(2);
        Arc::make_mut(&mut starts.earlier).insert(17);
        let tp = bellwether_trace::TopicPartition::METADATA;
        let log = |at| RecoveredLog { tp, log_start: at, log_end: at, high_watermark: at, epochs: Vec::new() };
        assert!(!starts.came_back(&mut state, 1, Some(&log(18))), "no log has started there");
        assert!(!starts.came_back(&mut state, 1, Some(&RecoveredLog { log_start: 0, ..log(17) })), "it has records");
        assert_eq!(state.brokers[1].log.end(), 16);
        assert!(starts.came_back(&mut state, 1, Some(&log(17))));
        assert_eq!((state.brokers[1].log.end(), starts.of(1)), (17, 17));
    }
}
