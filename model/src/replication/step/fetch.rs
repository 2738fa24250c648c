//! Replication itself: a follower fetches, the leader responds, the follower appends or truncates.

use bellwether_trace::{ErrorCode, FetchEffect, FetchResult, Rule};

use super::kafka::NO_BROKER_EPOCH;
use super::{me, me_mut, require};
use crate::replication::action::{Config, Refusal};
use crate::replication::log::{Epoch, Log, Offset};
use crate::replication::state::{Broker, BrokerId, FetchResponse, Flight, MetaEntry, Phase, Remote, State};

/// The last fetched epoch that a follower sends, which the leader uses to compare the two logs. This is the latest
/// epoch of the follower's log. Only the mutant without truncate.same-leader may send None although its log has an
/// epoch.
pub fn compared_epoch<L: Log>(follower: &Broker<L>, config: &Config) -> Option<Epoch> {
    let due = config.rules.holds(Rule::TruncateSameLeader) || !follower.in_step;
    follower.log.latest_epoch().filter(|_| due)
}

pub(super) fn fetch<L: Log>(
    state: &mut State<L>,
    follower: BrokerId,
    leader: BrokerId,
    config: &Config,
) -> Result<(), Refusal> {
    let view = state.view(follower).copied();
    let view = view.ok_or(Refusal { rule: None, why: "the broker has no view of the partition yet" })?;
    require(view.leader == Some(leader) && leader != follower, "the follower does not consider it the leader")?;
    require(view.replicas.contains(follower), "the broker is not a replica")?;
    let used = state.used.stale;
    let f = me_mut(state, follower);
    let flight = Flight {
        leader,
        leader_epoch: view.leader_epoch,
        fetch_offset: f.log.end(),
        last_fetched_epoch: compared_epoch(f, config),
        incarnation: f.incarnation,
        phase: Phase::Requested,
    };
    let superseded = f.fetches.iter().position(|o| o.leader == leader).map(|at| f.fetches.remove(at));
    if config.one_flight {
        f.fetches.clear();
    }
    let at = f.fetches.partition_point(|o| o.leader < leader);
    f.fetches.insert(at, flight);
    if let Some(old) = superseded.filter(|_| used < config.budget.stale) {
        f.stale.push(old);
        state.used.stale += 1;
    }
    Ok(())
}

/// The leader's response to a fetch in flight, with the checks in Kafka's order; None if there is no such fetch.
/// (`Partition.fetchRecords`, `readRecords`, `updateFollowerFetchState`)
pub fn fetch_verdict<L: Log>(
    state: &State<L>,
    follower: BrokerId,
    leader: BrokerId,
    nth: u8,
    config: &Config,
) -> Option<(FetchResult, Option<Rule>)> {
    let flight = state.broker(follower)?.flight(leader, nth).filter(|f| f.phase == Phase::Requested)?;
    let l = state.broker(leader).filter(|l| l.alive)?;
    let error = |code, rule| Some((FetchResult::Error(code), rule));
    let Some(view) = state.view(leader) else { return error(ErrorCode::NotLeaderOrFollower, None) };
    // A fetch offset proves what the follower has only if both sides are in the same leader epoch (KIP-320).
    if config.rules.holds(Rule::FetchLeaderEpoch) && view.leader_epoch != flight.leader_epoch {
        let behind = flight.leader_epoch < view.leader_epoch;
        let code = if behind { ErrorCode::FencedLeaderEpoch } else { ErrorCode::UnknownLeaderEpoch };
        return error(code, Some(Rule::FetchLeaderEpoch));
    }
    if view.leader != Some(leader) {
        return error(ErrorCode::NotLeaderOrFollower, None);
    }
    if !view.replicas.contains(follower) {
        return error(ErrorCode::UnknownLeaderEpoch, None);
    }
    if is_from_earlier_incarnation(view, follower, flight.incarnation, config) {
        return error(ErrorCode::NotLeaderOrFollower, Some(Rule::FetchBrokerEpoch));
    }
    // An epoch has one leader, so an epoch and an offset identify a record and everything before it. The follower's log
    // is therefore a prefix of the leader's if the leader has the follower's last epoch up to the fetch offset
    // (KIP-101).
    if let Some(last) = flight.last_fetched_epoch.filter(|_| config.rules.holds(Rule::TruncateByEpoch)) {
        match l.log.end_for(last) {
            None => return error(ErrorCode::OffsetOutOfRange, None),
            Some((epoch, end)) if epoch < last || end < flight.fetch_offset => {
                let (epoch, end) = (epoch as i32, end.into());
                return Some((FetchResult::Diverging { epoch, end }, Some(Rule::TruncateByEpoch)));
            }
            Some(_) => {}
        }
    }
    if flight.fetch_offset > l.log.end() {
        return error(ErrorCode::OffsetOutOfRange, None);
    }
    Some((FetchResult::Ok, None))
}

/// Whether a leader refuses a fetch because the follower has restarted since it sent it. The follower may have lost the
/// records that the fetch claims (KAFKA-15221). Kafka compares only if the broker is unfenced, and if the fetch
/// names a broker epoch.
pub(super) fn is_from_earlier_incarnation(view: &MetaEntry, follower: BrokerId, sender: u16, config: &Config) -> bool {
    let compares = !config.rules.has_kafka_steps() || sender != NO_BROKER_EPOCH && !view.fenced.contains(follower);
    compares && sender < view.incarnations[usize::from(follower)] && config.rules.holds(Rule::FetchBrokerEpoch)
}

fn flight_mut<L: Log>(state: &mut State<L>, follower: BrokerId, leader: BrokerId, nth: u8) -> Option<&mut Flight<L>> {
    let f = me_mut(state, follower);
    match nth.checked_sub(1) {
        None => f.fetches.iter_mut().find(|f| f.leader == leader),
        Some(at) => f.stale.get_mut(usize::from(at)).filter(|f| f.leader == leader),
    }
}

/// Whether the follower's incarnation that sent this message is gone.
fn is_orphan<L: Log>(follower: &Broker<L>, sender: u16) -> bool {
    !follower.alive || follower.incarnation != sender
}

/// The incarnation that gets the response to a fetch. A fetch without a broker epoch counts as one of the running
/// incarnation, if that would send it for the same log.
fn sender<L: Log>(follower: &Broker<L>, leader: BrokerId, nth: u8, config: &Config) -> Option<u16> {
    let flight = follower.flight(leader, nth)?;
    let is_own = flight.incarnation == NO_BROKER_EPOCH
        && (flight.fetch_offset, flight.last_fetched_epoch) == (follower.log.end(), compared_epoch(follower, config));
    Some(if is_own { follower.incarnation } else { flight.incarnation })
}

/// Removes a fetch that is in flight.
fn take_flight<L: Log>(state: &mut State<L>, follower: BrokerId, leader: BrokerId, nth: u8) -> Option<Flight<L>> {
    let f = me_mut(state, follower);
    match nth.checked_sub(1) {
        None => f.fetches.iter().position(|o| o.leader == leader).map(|at| f.fetches.remove(at)),
        Some(at) => f.flight(leader, nth).is_some().then(|| f.stale.remove(usize::from(at))),
    }
}

pub(super) fn receive<L: Log>(
    state: &mut State<L>,
    follower: BrokerId,
    leader: BrokerId,
    nth: u8,
    config: &Config,
) -> Result<(), Refusal> {
    let nothing = Refusal { rule: None, why: "the follower has no fetch in flight to a running broker" };
    let (verdict, _) = fetch_verdict(state, follower, leader, nth, config).ok_or(nothing)?;
    let sender = sender(me(state, follower), leader, nth, config).ok_or(nothing)?;
    let flight = flight_mut(state, follower, leader, nth).ok_or(nothing)?;
    flight.phase = match verdict {
        FetchResult::Ok => Phase::Received,
        FetchResult::Error(code) => Phase::Answered(FetchResponse::Error(code)),
        FetchResult::Diverging { epoch, end } => {
            Phase::Answered(FetchResponse::Diverging { epoch: epoch as u32, end: end as Offset })
        }
    };
    let now = Remote { end: flight.fetch_offset, incarnation: std::mem::replace(&mut flight.incarnation, sender) };
    // A diverging follower has other records below its fetch offset. Recording that offset would let the high watermark
    // pass records that the follower lacks (KAFKA-13141).
    let update = match verdict {
        FetchResult::Ok => true,
        FetchResult::Diverging { .. } => !config.rules.holds(Rule::FetchDivergingNoUpdate),
        FetchResult::Error(_) => false,
    };
    if update {
        me_mut(state, leader).remote[usize::from(follower)] = Some(now);
    }
    // If the follower has stopped, the fetch still had its effect on the leader, but nobody receives the response.
    let parked = config.answers_orphans && verdict == FetchResult::Ok;
    if is_orphan(me(state, follower), sender) && !parked {
        take_flight(state, follower, leader, nth);
    }
    Ok(())
}

/// With `late-reads`, a broker reads a response's records from its file only when it sends the response. If it has
/// truncated and appended in the meantime, it sends other records than it meant to (KAFKA-18723). Returns those records
/// and their end, or None if the records are unchanged or gone.
pub fn read_late<L: Log>(
    state: &State<L>,
    follower: BrokerId,
    leader: BrokerId,
    nth: u8,
    config: &Config,
) -> Option<(L, Offset)> {
    let flight = state.broker(follower)?.flight(leader, nth).filter(|_| config.late_reads)?;
    let Phase::Answered(FetchResponse::Records { records, .. }) = &flight.phase else { return None };
    let log = &state.broker(leader).filter(|l| l.alive)?.log;
    let end = log.end().min(flight.fetch_offset + records.end());
    let now = log.slice(flight.fetch_offset.min(end), end);
    (now.end() > 0 && now != *records).then_some((now, end))
}

/// A broker's response to a fetch in its purgatory, with records up to `end`.
pub fn parked_response<L: Log>(
    state: &State<L>,
    follower: BrokerId,
    leader: BrokerId,
    nth: u8,
    end: Offset,
    config: &Config,
) -> Result<FetchResponse<L>, Refusal> {
    let nothing = Refusal { rule: None, why: "the broker has no fetch of this follower in its purgatory" };
    let flight = me(state, follower).flight(leader, nth).filter(|f| f.phase == Phase::Received).ok_or(nothing)?;
    let l = me(state, leader);
    let epoch = state.view(leader).map(|v| v.leader_epoch);
    Ok(if !state.leads(leader) {
        FetchResponse::Error(ErrorCode::NotLeaderOrFollower)
    } else if epoch != Some(flight.leader_epoch) && config.rules.holds(Rule::FetchLeaderEpoch) {
        FetchResponse::Error(ErrorCode::FencedLeaderEpoch)
    } else if flight.fetch_offset > l.log.end() {
        FetchResponse::Error(ErrorCode::OffsetOutOfRange)
    } else {
        require(end >= flight.fetch_offset && end <= l.log.end(), "the leader's log has no such records")?;
        FetchResponse::Records { records: l.log.slice(flight.fetch_offset, end), high_watermark: l.high_watermark }
    })
}

pub(super) fn respond<L: Log>(
    state: &mut State<L>,
    follower: BrokerId,
    leader: BrokerId,
    nth: u8,
    end: Offset,
    config: &Config,
) -> Result<(), Refusal> {
    let nothing = Refusal { rule: None, why: "the broker has no fetch of this follower in its purgatory" };
    if let Some((now, ends)) = read_late(state, follower, leader, nth, config) {
        require(end == ends, "the response must end where it was planned to, or where the log does")?;
        if let Some(Flight { phase: Phase::Answered(FetchResponse::Records { records, .. }), .. }) =
            flight_mut(state, follower, leader, nth)
        {
            *records = now;
        }
        return Ok(());
    }
    let sender = me(state, follower).flight(leader, nth).ok_or(nothing)?.incarnation;
    let response = parked_response(state, follower, leader, nth, end, config)?;
    if is_orphan(me(state, follower), sender) {
        take_flight(state, follower, leader, nth);
    } else if let Some(flight) = flight_mut(state, follower, leader, nth) {
        flight.phase = Phase::Answered(response);
    }
    Ok(())
}

/// What a follower would do with the response that is in flight to it. Returns the effect, the log end and the high
/// watermark afterwards, and the rule that makes the follower ignore the response, if one does. None if there is no
/// response. (`AbstractFetcherThread.processFetchRequest`, `getOffsetTruncationState`)
pub fn fetched_outcome<L: Log>(
    state: &State<L>,
    follower: BrokerId,
    leader: BrokerId,
    nth: u8,
    config: &Config,
) -> Option<(FetchEffect, Offset, Offset, Option<Rule>)> {
    let f = state.broker(follower).filter(|f| f.alive)?;
    let flight = f.flight(leader, nth)?;
    let Phase::Answered(response) = &flight.phase else { return None };
    let (end, hw) = (f.log.end(), f.high_watermark);
    let ignored = |rule| Some((FetchEffect::Ignored, end, hw, rule));
    let view = state.view(follower);
    if matches!(response, FetchResponse::Error(_)) || state.leads(follower) || !state.is_assigned(follower) {
        return ignored(None);
    }
    // A response fits only the log for which it was requested. A response from an old epoch could bring truncated
    // records back, or truncate committed ones (KAFKA-18991). The offset and the last epoch together identify the log
    // within an epoch. Kafka does not compare the last epoch.
    let current = view.is_some_and(|v| v.leader == Some(leader) && v.leader_epoch == flight.leader_epoch);
    if !current && config.rules.holds(Rule::FetchResponseEpoch) {
        return ignored(Some(Rule::FetchResponseEpoch));
    }
    if flight.fetch_offset != end && config.rules.holds(Rule::FetchResponseOffset) {
        return ignored(Some(Rule::FetchResponseOffset));
    }
    if flight.last_fetched_epoch != compared_epoch(f, config) && config.rules.holds(Rule::FetchResponseLastEpoch) {
        return ignored(Some(Rule::FetchResponseLastEpoch));
    }
    // Records of a later epoch than the fetch come from a deposed leader that has since copied its successor's log.
    // They need not continue this follower's log (KAFKA-18723).
    if let FetchResponse::Records { records, .. } = response
        && let Some(last) = records.end().checked_sub(1).and_then(|at| records.record(at))
        && last.epoch > flight.leader_epoch
        && config.rules.holds(Rule::FetchRecordsEpoch)
    {
        return ignored(Some(Rule::FetchRecordsEpoch));
    }
    match response {
        FetchResponse::Error(_) => ignored(None),
        FetchResponse::Diverging { epoch, end: theirs } => {
            // The follower looks the leader's epoch up in its own log. If it never had that epoch, the logs diverge
            // even earlier. The follower then truncates to the end of its own previous epoch, and the next fetch
            // compares again (KIP-279).
            let to = match f.log.end_for(*epoch).filter(|_| config.rules.holds(Rule::TruncateCommonEpoch)) {
                None => *theirs,
                Some((e, mine)) if e != *epoch => mine,
                Some((_, mine)) => mine.min(*theirs),
            };
            let to = to.min(end);
            Some((FetchEffect::Truncated, to, hw.min(to), None))
        }
        FetchResponse::Records { records, high_watermark } => {
            let end = end + records.end();
            Some((FetchEffect::Appended, end, (*high_watermark).min(end), None))
        }
    }
}

pub(super) fn fetched<L: Log>(
    state: &mut State<L>,
    follower: BrokerId,
    leader: BrokerId,
    nth: u8,
    config: &Config,
) -> Result<(), Refusal> {
    let nothing = Refusal { rule: None, why: "no response to the follower is in flight" };
    let (effect, end, high_watermark, _) = fetched_outcome(state, follower, leader, nth, config).ok_or(nothing)?;
    let flight = take_flight(state, follower, leader, nth).ok_or(nothing)?;
    let f = me_mut(state, follower);
    match (effect, flight.phase) {
        (FetchEffect::Truncated, _) => {
            if config.idempotent && !config.rules.holds(Rule::IdempotenceTruncation) {
                f.remembered = f.log.slice(0, f.log.end());
            }
            f.log.truncate(end);
        }
        (FetchEffect::Appended, Phase::Answered(FetchResponse::Records { records, .. })) => f.log.extend(&records),
        _ => {}
    }
    f.high_watermark = high_watermark;
    f.in_step |= effect == FetchEffect::Appended;
    Ok(())
}
