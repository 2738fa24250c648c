//! The fetches of Apache Kafka's followers.
//!
//! Kafka's leader can read its log twice for one fetch, may leave a partition out of a response, and still answers a
//! fetch that its follower has given up. So all fetches are kept outside the model's state, and each is put into the
//! state only for its next step.

use std::collections::{BTreeMap, VecDeque};

use bellwether_model::replication::kafka::{record_fetch, rules_of_first_half};
use bellwether_model::replication::{Action, BrokerId, EpochRuns, FetchResponse, Flight, Log, Phase, Refusal};
use bellwether_trace::{
    CheckFetch, ErrorCode, Event, FetchEffect, FetchRequest, FetchResult, NodeId, RecordFetch, Rule,
};

use super::NO_EPOCH;
use crate::events::{difference, request_now, request_of};
use crate::names::Nodes;
use crate::partition::{PartitionOracle, Reason};

/// Maximum number of fetches to keep in each queue. Most are never used again, because nothing says that a message was
/// dropped.
const MAX_KEPT: usize = 256;

#[derive(Clone, PartialEq, Eq, Debug)]
struct Fetch {
    flight: Flight<EpochRuns>,
    /// As sent.
    broker_epoch: i64,
}

impl Fetch {
    fn is(&self, request: FetchRequest, broker_epoch: i64) -> bool {
        request_of(&self.flight) == request && self.broker_epoch == broker_epoch
    }
}

/// The fetches of a partition, by follower and leader.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Fetches(BTreeMap<(BrokerId, BrokerId), Between>);

/// The fetches of one follower from one leader.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Between {
    sent: Queue,
    /// Checked once, so the leader may record their offsets.
    checked: Queue,
    /// Found valid, so the leader may have let them wait.
    waiting: Queue,
    /// With a response that may reach the follower.
    answered: Queue,
}

/// Fetches, the newest first.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Queue(VecDeque<Fetch>);

impl Queue {
    fn add(&mut self, fetch: Fetch) {
        self.0.truncate(MAX_KEPT - 1);
        self.0.push_front(fetch);
    }

    fn find(&self, is_it: impl Fn(&Fetch) -> bool) -> Option<(usize, Fetch)> {
        self.0.iter().enumerate().find(|(_, fetch)| is_it(fetch)).map(|(at, fetch)| (at, fetch.clone()))
    }
}

impl Fetches {
    fn of(&mut self, follower: BrokerId, leader: BrokerId) -> &mut Between {
        self.0.entry((follower, leader)).or_default()
    }

    pub(super) fn forget(&mut self, broker: BrokerId) {
        self.0.retain(|(follower, leader), _| *follower != broker && *leader != broker);
    }

    /// Drops what a broker had in its memory, and the responses to it.
    pub(super) fn restarted(&mut self, broker: BrokerId) {
        for ((follower, leader), between) in &mut self.0 {
            if *leader == broker {
                (between.checked, between.waiting) = Default::default();
            } else if *follower == broker {
                between.answered = Queue::default();
            }
        }
    }
}

/// The `receive` and the `respond` that a `check-fetch` stands for. Only a valid fetch has a `respond`.
pub(crate) fn as_whole_steps(check: &CheckFetch) -> (Event, Option<Event>) {
    let CheckFetch { tp, follower, request, broker_epoch, answer, end, high_watermark, .. } = *check;
    let FetchRequest { leader_epoch, fetch_offset, last_fetched_epoch } = request;
    let receive = Event::Receive { tp, follower, leader_epoch, fetch_offset, last_fetched_epoch, broker_epoch, answer };
    let respond = Event::Respond { tp, follower, fetch_offset, end, high_watermark, error: ErrorCode::None };
    (receive, (answer == FetchResult::Ok).then_some(respond))
}

impl PartitionOracle {
    fn take_out(&mut self, follower: BrokerId) -> Option<Flight<EpochRuns>> {
        self.state.brokers.get_mut(usize::from(follower))?.fetches.pop()
    }

    fn replica(&self, node: NodeId) -> Result<BrokerId, Reason> {
        self.names.replica(node).ok_or_else(|| Reason::new(format!("node {node} has no replica of the partition")))
    }

    /// Handles `fetch`.
    pub(super) fn send_fetch(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        here: BrokerId,
        event: &Event,
    ) -> Result<(), Reason> {
        let mut event = event.clone();
        let Event::Fetch { leader, broker_epoch, .. } = &mut event else { return Ok(()) };
        let (leader, as_sent) = (self.replica(*leader)?, *broker_epoch);
        // The controller's response to the registration may still be on its way.
        if as_sent == NO_EPOCH && self.state.controller().fenced.minus(self.kafka.know_epoch).contains(here) {
            *broker_epoch = nodes.broker_epoch(node, nodes.incarnation(node));
        }
        self.follow(nodes, node, &event)?;
        if let Some(flight) = self.take_out(here) {
            self.kafka.fetches.of(here, leader).sent.add(Fetch { flight, broker_epoch: as_sent });
        }
        Ok(())
    }

    pub(super) fn check_fetch(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        here: BrokerId,
        check: &CheckFetch,
    ) -> Result<(), Reason> {
        let follower = self.replica(check.follower)?;
        let between = self.kafka.fetches.of(follower, here);
        let (queue, missing) = match check.waited {
            false => (&between.sent, "the follower has no such fetch in flight"),
            true => (&between.waiting, "the leader has no such fetch in its purgatory"),
        };
        let found = queue.find(|fetch| fetch.is(check.request, check.broker_epoch));
        let (at, fetch) = found.ok_or_else(|| Reason::new(missing))?;
        let mut named = check.clone();
        named.broker_epoch = nodes.broker_epoch(check.follower, fetch.flight.incarnation);
        let (receive, respond) = as_whole_steps(&named);

        // The offset is recorded only in the second half.
        self.put_back(follower, fetch.flight.clone());
        let (rules, remote) = (self.config.rules, self.state.brokers[usize::from(here)].remote);
        self.config.rules = rules_of_first_half(rules);
        let received = self.follow(nodes, node, &receive);
        (self.config.rules, self.state.brokers[usize::from(here)].remote) = (rules, remote);
        received?;
        let checked = self.state.broker(follower).and_then(|b| b.fetch_to(here)).cloned();
        match &respond {
            Some(respond) => self.follow(nodes, node, respond)?,
            None if (check.end, check.high_watermark) == (check.request.fetch_offset, -1) => {}
            None => return Err(Reason::new("a fetch that is not valid gets neither records nor a high watermark")),
        }

        let answered = self.take_out(follower);
        let between = self.kafka.fetches.of(follower, here);
        let in_phase = |flight| Fetch { flight, broker_epoch: check.broker_epoch };
        answered.into_iter().for_each(|flight| between.answered.add(in_phase(flight)));
        if check.waited {
            between.waiting.0.remove(at);
            return Ok(());
        }
        between.sent.0.remove(at);
        checked.into_iter().for_each(|flight| between.checked.add(in_phase(flight)));
        if respond.is_some() {
            between.waiting.add(fetch);
        }
        Ok(())
    }

    pub(super) fn record_fetch(&mut self, here: BrokerId, record: &RecordFetch) -> Result<(), Reason> {
        let follower = self.replica(record.follower)?;
        let checked = &mut self.kafka.fetches.of(follower, here).checked;
        let found = checked.find(|fetch| fetch.is(record.request, record.broker_epoch));
        let (at, Fetch { mut flight, broker_epoch }) =
            found.ok_or_else(|| Reason::new("the leader has not checked such a fetch"))?;
        if broker_epoch == NO_EPOCH {
            flight.incarnation = 0;
        }
        let refused = |Refusal { rule, why }| Reason { id: rule.map(Rule::id), why: why.into() };
        let mut due = record.clone();
        due.recorded = record_fetch(&mut self.state, follower, &flight, &self.config).map_err(refused)?;
        if let Some(why) = difference(&Event::RecordFetch(due), &Event::RecordFetch(record.clone())) {
            return Err(Reason::new(why));
        }
        checked.0.remove(at);
        Ok(())
    }

    /// Handles `fetched`. A fetch may have several responses, and the follower's step must fit one of them.
    pub(super) fn process_response(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        here: BrokerId,
        event: &Event,
    ) -> Result<(), Reason> {
        let mut event = event.clone();
        let Event::Fetched { leader, ref mut request, effect, log_end, high_watermark, .. } = event else {
            return Ok(());
        };
        let (leader, now) = (self.replica(leader)?, request_now(&self.state, here));
        let asked = request.or(now);
        // The model names the request only if it is outdated.
        *request = asked.filter(|asked| Some(*asked) != now);
        let (mut first_reason, mut from) = (None, 0);
        loop {
            let mut answered = self.kafka.fetches.of(here, leader).answered.0.iter().enumerate().skip(from);
            let Some((at, fetch)) = answered.find(|(_, fetch)| Some(request_of(&fetch.flight)) == asked) else {
                return Err(first_reason.unwrap_or_else(|| Reason::new("no such response is in flight")));
            };
            let (mut flight, before) = (fetch.flight.clone(), self.known());
            // A leader that throttles replication drops the records after it has read them.
            if let Phase::Answered(FetchResponse::Records { records, .. }) = &mut flight.phase
                && log_end == i64::from(flight.fetch_offset)
            {
                *records = EpochRuns::default();
            }
            self.put_back(here, flight);
            let result = if effect == FetchEffect::BegunAnew {
                self.starts.reset(&mut self.state, &self.config, here, leader, log_end, high_watermark)
            } else {
                self.follow(nodes, node, &event)
            };
            let Err(reason) = result else {
                self.kafka.fetches.of(here, leader).answered.0.remove(at);
                return Ok(());
            };
            self.restore(before);
            first_reason.get_or_insert(reason);
            from = at + 1;
        }
    }

    /// The agent writes `fetched` after the append, so a killed follower may recover records that its trace lacks. Lets
    /// the follower process a response that takes its log to `log_end`, if its log is shorter and there is one.
    pub(super) fn finish_append(&mut self, follower: BrokerId, log_end: i64) {
        let Some(leader) = self.state.view(follower).and_then(|view| view.leader) else { return };
        let (now, end) = (request_now(&self.state, follower), self.state.brokers[usize::from(follower)].log.end());
        let reaches = |Fetch { flight, .. }: &Fetch| match &flight.phase {
            Phase::Answered(FetchResponse::Records { records, .. }) if Some(request_of(flight)) == now => {
                (i64::from(end) + 1..=i64::from(end + records.end())).contains(&log_end)
            }
            _ => false,
        };
        if let Some((_, fetch)) = self.kafka.fetches.of(follower, leader).answered.find(reaches) {
            self.put_back(follower, fetch.flight);
            // If the model refuses, the log stays too short, and the start is rejected for that.
            _ = self.advance_as_configured(&Action::Fetched { follower, leader, nth: 0 });
        }
    }
}
