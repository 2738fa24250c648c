//! Lists the actions to try in each state, and connects the model to the engine.
//!
//! Whatever depends on time in Kafka is a free choice here. If steps differ only in size (how far the high watermark
//! rises, how much a consumer reads), only the largest is tried: a smaller step followed by the larger one leads to the
//! same state.

use bellwether_trace::{ErrorCode, Invariant, Kind, Rule};
use smallvec::SmallVec;
use stateright::{Model, Property};

use super::action::{Acks, Action, Config};
use super::bounds::Bound;
use super::describe::describe;
use super::disk_faults::down;
use super::log::{Log, PackedLog};
use super::producers::{Batch, BatchOutcome, verdict};
use super::state::{
    Alter, AlterStatus, Broker, BrokerId, BrokerSet, Consumer, Flight, MetaEntry, Phase, Remote, State,
};
use super::step::kafka::NO_BROKER_EPOCH;
use super::step::{self, Departure, high_watermark_limit};
use super::{normal, pack, properties, symmetry};
use crate::engine::{Explore, Reduction};

/// The model's name.
pub const NAME: &str = "replication";

/// A state, as kept by the checker.
pub type Packed = State<PackedLog>;

/// The replication of one partition within a bound.
#[derive(Clone, Debug)]
pub struct Replication {
    /// The limits of the exploration.
    pub bound: Bound,
    /// The parameters of the step function.
    pub config: Config,
}

impl Replication {
    /// The full protocol within a bound.
    pub fn new(bound: Bound) -> Self {
        Replication { bound, config: bound.config() }
    }

    /// The protocol without one rule.
    pub fn mutant(bound: Bound, rule: Rule) -> Self {
        let mut model = Replication::new(bound);
        model.config.rules = model.config.rules.without(rule);
        model
    }

    fn usual(&self) -> pack::Usual {
        let bound = &self.bound;
        let brokers = (bound.brokers + bound.spares) as usize;
        let lost_logs = bound.empty_disks + bound.failed_dirs + bound.missing_logs;
        let has_rare_counters = bound.rack_outage || lost_logs + bound.unregisters + bound.resumes > 0;
        let Bound { brokers: replicas, min_isr, unclean, .. } = *bound;
        pack::Usual { brokers, replicas, min_isr, unclean, has_rare_counters }
    }

    fn holds(&self, rule: Rule) -> bool {
        self.config.rules.holds(rule)
    }

    /// The possible leaders after `broker` has lost its session. `[None]` if no election is needed, or if no broker can
    /// lead.
    fn successors(
        &self,
        state: &Packed,
        broker: BrokerId,
        departure: Departure,
        leaves: bool,
    ) -> SmallVec<[Option<BrokerId>; 4]> {
        let (entry, elects) = step::departed(state.controller(), broker, departure, leaves, &self.config);
        if elects { self.candidates(&entry) } else { none() }
    }

    /// The possible leaders after the controller has fenced `broker`.
    fn after_fencing(&self, state: &Packed, broker: BrokerId) -> SmallVec<[Option<BrokerId>; 4]> {
        let departs = self.holds(Rule::FencingLeavesIsr) && !state.controller().fenced.contains(broker);
        if departs { self.successors(state, broker, Departure::Whole, true) } else { none() }
    }

    /// The possible leaders. `[None]` if nobody can lead.
    fn candidates(&self, entry: &MetaEntry) -> SmallVec<[Option<BrokerId>; 4]> {
        let candidates = step::electable(entry, &self.config).0;
        if candidates.is_empty() { none() } else { candidates.iter().map(Some).collect() }
    }

    /// The possible leaders after a change of the assignment. `[None]` if no election is needed.
    fn after_assignment(&self, state: &Packed, entry: &MetaEntry) -> SmallVec<[Option<BrokerId>; 4]> {
        if step::keeps_leader(state.controller(), entry, &self.config) {
            return none();
        }
        self.candidates(entry)
    }

    /// The possible leaders after the controller has handled an AlterPartition request, which may complete a
    /// reassignment.
    fn after_alter(&self, state: &Packed, broker: BrokerId, alter: &Alter) -> SmallVec<[Option<BrokerId>; 4]> {
        let now = state.controller();
        if step::decision(now, broker, alter, &self.config).0 != ErrorCode::None {
            return none();
        }
        match step::altered(now, alter.isr, &self.config) {
            (entry, true) => self.after_assignment(state, &entry),
            _ => none(),
        }
    }

    /// Requests of operators: reassignments by one replica at a time, other values of min.insync.replicas, and
    /// UnregisterBroker.
    fn operator_actions(&self, state: &Packed, out: &mut Vec<Action>) {
        let now = state.controller();
        let (budget, used) = (&self.config.budget, &state.used);
        if used.reassigns < budget.reassigns {
            let wanted = now.replicas.minus(now.removing);
            let all = BrokerSet::all(state.brokers.len());
            let near = |t: &BrokerSet| t.minus(wanted).len() <= 1 && wanted.minus(*t).len() <= 1;
            let targets = (1..=all.0).map(BrokerSet).filter(|t| all.includes(*t) && near(t)).map(Some);
            let back = now.is_reassigning().then_some(None);
            for target in targets.chain(back) {
                let Some(entry) = step::reassigned(now, target, &self.config) else { continue };
                let leaders = self.after_assignment(state, &entry);
                out.extend(leaders.into_iter().map(|leader| Action::Reassign { target, leader }));
            }
        }
        if used.configures < budget.configures {
            let values = (1..=self.bound.brokers).filter(|n| *n != now.min_isr);
            out.extend(values.map(|min_isr| Action::Configure { min_isr, unclean: now.unclean }));
        }
        if used.unregisters < budget.unregisters {
            for broker in state.ids().filter(|id| !state.brokers[usize::from(*id)].unregistered) {
                let leaders = self.after_fencing(state, broker);
                out.extend(leaders.into_iter().map(|leader| Action::Unregister { broker, leader }));
            }
        }
    }

    pub(super) fn registrations(&self, state: &Packed, broker: BrokerId, out: &mut Vec<Action>) {
        let is_proven = step::proves_clean_stop(&state.brokers[usize::from(broker)], &self.config);
        // Without registration.clean-proof, a broker that crashed may also claim a clean shutdown.
        let pretends = self.config.elr && !is_proven && !self.holds(Rule::RegistrationCleanProof);
        for clean in [is_proven, true].into_iter().take(1 + usize::from(pretends)) {
            let departure = if clean { Departure::Whole } else { Departure::Unclean };
            let successors = self.successors(state, broker, departure, self.holds(Rule::RegistrationLeavesIsr));
            out.extend(successors.into_iter().map(|leader| Action::Register { broker, leader, clean }));
        }
    }

    fn controller_actions(&self, state: &Packed, out: &mut Vec<Action>) {
        let now = state.controller();
        let (budget, used) = (&self.config.budget, &state.used);
        for broker in state.ids() {
            let b = &state.brokers[usize::from(broker)];
            let registered = now.incarnations[usize::from(broker)] == b.incarnation && !b.unregistered;
            let stopping = now.stopping.contains(broker);
            if b.alive && b.incarnation > now.incarnations[usize::from(broker)] {
                self.registrations(state, broker, out);
            }
            if !now.fenced.contains(broker) && (!b.alive || stopping || used.fences < budget.fences) {
                let successors = self.after_fencing(state, broker);
                out.extend(successors.into_iter().map(|leader| Action::Fence { broker, leader }));
            }
            // Once the broker has registered again, a late heartbeat matters only without heartbeat.broker-epoch. With
            // the rule it is rejected, which changes nothing.
            let late = b.beats_on && used.beats < budget.beats;
            if (b.alive && registered && b.applied.is_some() || late) && now.fenced.contains(broker) && !stopping {
                out.push(Action::Unfence { broker });
            }
            if (b.alive && registered || late) && used.shutdowns < budget.shutdowns && now.active().contains(broker) {
                let leaves = self.holds(Rule::ShutdownLeavesIsr);
                let successors =
                    if leaves { self.successors(state, broker, Departure::Stopping, true) } else { none() };
                out.extend(successors.into_iter().map(|leader| Action::ShutDown { broker, leader }));
            }
            if let Some(alter) = b.alter.filter(|a| a.status == AlterStatus::Sent) {
                let leaders = self.after_alter(state, broker, &alter);
                out.extend(leaders.into_iter().map(|leader| Action::AlterPartition { broker, leader }));
            }
            for (nth, copy) in (0..).zip(&b.copies).filter(|_| used.copies < budget.copies) {
                let leaders = self.after_alter(state, broker, copy);
                out.extend(leaders.into_iter().map(|leader| Action::AlterAgain { broker, nth, leader }));
            }
        }
        if used.elections < budget.elections {
            let unclean = self.bound.forced && now.leader.is_none();
            let entry = MetaEntry { unclean: unclean || now.unclean, ..*now };
            let candidates = step::electable(&entry, &self.config).0;
            let others = candidates.iter().filter(|l| now.leader != Some(*l));
            out.extend(others.map(|leader| Action::Elect { leader, unclean }));
        }
    }

    pub(super) fn crashes(&self, state: &Packed, broker: BrokerId, out: &mut Vec<Action>) {
        let (b, budget, used) = (&state.brokers[usize::from(broker)], &self.config.budget, &state.used);
        if used.crashes < budget.crashes {
            // A crash keeps the whole log, or loses any number of batches from its end.
            out.push(Action::Crash { broker, keep: b.log.end(), high_watermark: b.high_watermark });
            if used.lossy < budget.lossy {
                let ends = self.shorter_ends(state, broker);
                out.extend(ends.map(|keep| Action::Crash { broker, keep, high_watermark: 0 }));
            }
        }
    }

    fn life_actions(&self, state: &Packed, broker: BrokerId, out: &mut Vec<Action>) {
        let b = &state.brokers[usize::from(broker)];
        self.log_losses(state, broker, out);
        if !b.alive {
            out.push(Action::Restart { broker });
            return;
        }
        let (budget, used) = (&self.config.budget, &state.used);
        self.crashes(state, broker, out);
        let end = if self.holds(Rule::LogStartBelowHighWatermark) { b.high_watermark } else { b.log.end() };
        if self.bound.deletes && end > state.seen.end() {
            out.push(Action::Delete { broker, end });
        }
        let is_handing_over = state.controller().stopping.contains(broker)
            && state.controller().incarnations[usize::from(broker)] == b.incarnation;
        if used.stops < budget.stops || is_handing_over || state.is_excluded(broker) {
            out.push(Action::Stop { broker, high_watermark: b.high_watermark });
        }
        let first = b.applied.map_or(state.metadata.base, |a| a + 1);
        for index in first..=state.metadata.last_index() {
            let own = |e: &MetaEntry| e.incarnations[usize::from(broker)] == b.incarnation;
            if !self.holds(Rule::RegistrationCatchUp) || state.metadata.get(index).is_some_and(own) {
                out.push(Action::Apply { broker, index });
            }
        }
    }

    /// Visits the batches that a producer can send for the first time: the next records, in batches of any size. If
    /// retries are possible, a batch may also skip some records, which stands for earlier batches that were sent but
    /// never appended.
    fn new_batches(&self, state: &Packed, mut visit: impl FnMut(Batch)) {
        let (next, limit) = (state.used.records, self.config.budget.records);
        let again = state.used.resends < self.config.budget.resends && self.bound.acks().any(|a| a != Acks::None);
        // The two producers are symmetric, so the first record always comes from producer 0.
        let producers = if next == 0 { 1 } else { self.bound.producers as u8 };
        for producer in 0..producers {
            let first_records = if again { self.bound.in_flight } else { 1 };
            for first in next..limit.min(next + first_records) {
                let most = self.bound.batch.min(limit - first);
                (1..=most).for_each(|count| visit(Batch { producer, first, count }));
            }
        }
    }

    /// Lists what a broker can do with an incoming batch.
    fn offer(&self, state: &Packed, broker: BrokerId, acks: Acks, batch: Batch, leads: bool, out: &mut Vec<Action>) {
        let new = batch.first >= state.used.records;
        let sent = if new && self.config.numbered { state.sent.with(state.used.records, batch) } else { state.sent };
        match verdict(state, broker, sent, batch, &self.config) {
            BatchOutcome::Duplicate { end } if self.holds(Rule::IdempotenceWindow) => {
                // With acks=1 the leader responds at once, and nothing changes.
                if acks == Acks::All && leads {
                    out.push(Action::Duplicate { broker, batch: Some(batch), end });
                }
            }
            BatchOutcome::OutOfOrder if self.holds(Rule::IdempotenceSequence) => {
                if leads {
                    out.push(Action::OutOfOrder { broker, batch });
                }
            }
            _ => out.push(Action::Produce { broker, acks, batch }),
        }
    }

    pub(super) fn client_actions(&self, state: &Packed, broker: BrokerId, leads: bool, out: &mut Vec<Action>) {
        let b = &state.brokers[usize::from(broker)];
        let (budget, used) = (&self.config.budget, &state.used);
        let enough = b.isr.len() >= step::min_isr(state, broker);
        if used.records < budget.records && (leads || !self.holds(Rule::ProduceLeader)) {
            for acks in self.bound.acks() {
                if acks != Acks::All || enough || !self.holds(Rule::AckMinIsr) {
                    self.new_batches(state, |batch| self.offer(state, broker, acks, batch, leads, out));
                } else if leads {
                    out.push(Action::Reject { broker });
                }
            }
        }
        if used.resends < budget.resends && (leads || !self.holds(Rule::ProduceLeader)) {
            for acks in self.bound.acks().filter(|a| *a != Acks::None) {
                if acks != Acks::All || enough || !self.holds(Rule::AckMinIsr) {
                    for producer in 0..self.bound.producers as u8 {
                        let batches = state.sent.in_flight(producer, used.records, self.bound.in_flight);
                        batches.iter().for_each(|batch| self.offer(state, broker, acks, *batch, leads, out));
                    }
                }
            }
        }
        self.consumer_actions(state, broker, leads, out);
        if !leads {
            return;
        }
        if used.retries < budget.retries && self.bound.acks().any(|a| a == Acks::All) {
            let ends = (1..=b.log.end()).filter(|end| state.ends_batch(&b.log, *end));
            out.extend(ends.map(|end| Action::Duplicate { broker, batch: None, end }));
        }
        let mut last = None;
        for end in b.waiting.iter().copied().filter(|end| last.replace(*end) != Some(*end)) {
            if b.high_watermark >= end || !self.holds(Rule::AckHighWatermark) {
                let counted = b.maximal_isr().len() >= step::min_isr(state, broker);
                let error = if counted { ErrorCode::None } else { ErrorCode::NotEnoughReplicasAfterAppend };
                out.push(Action::Ack { broker, end, error });
            }
        }
        let to = high_watermark_limit(state, broker, &self.config);
        if to > b.high_watermark {
            out.push(Action::HighWatermark { broker, to });
        }
    }

    fn consumer_actions(&self, state: &Packed, broker: BrokerId, leads: bool, out: &mut Vec<Action>) {
        let b = &state.brokers[usize::from(broker)];
        let serves = leads || self.config.follower_reads && (b.in_step || !self.holds(Rule::ReadFollowerInStep));
        let end = if self.holds(Rule::ReadHighWatermark) { b.high_watermark } else { b.log.end() };
        let epoch = state.view(broker).map(|v| v.leader_epoch);
        let (read, asks) = match &state.consumer {
            None => (state.seen.end(), true),
            Some(c) => (c.log.end(), epoch == Some(c.epoch) || !self.holds(Rule::ReadLeaderEpoch)),
        };
        if self.bound.reads && serves && asks && end > read {
            out.push(Action::Read { broker, end });
        }
        if leads && state.consumer.as_ref().is_some_and(|c| epoch > Some(c.epoch)) {
            out.push(Action::Validate { broker });
        }
        if let Some(consumer) = &state.consumer
            && state.used.resumes < self.config.budget.resumes
            && leads
            && epoch >= Some(consumer.epoch)
        {
            let resumes = (1..=consumer.log.end()).map(|offset| Action::Resume { broker, offset });
            // With auto.offset.reset=none, some of these consumers fail.
            out.extend(resumes.filter(|resume| step::step(state, resume, &self.config).is_ok()));
        }
    }

    fn isr_actions(&self, state: &Packed, broker: BrokerId, out: &mut Vec<Action>) {
        let b = &state.brokers[usize::from(broker)];
        if b.pending.is_some() || b.alter.is_some_and(|a| a.incarnation == b.incarnation) {
            return;
        }
        if state.used.shrinks < self.config.budget.shrinks {
            let others = b.isr.without(broker);
            out.extend(others.iter().map(|m| Action::ProposeIsr { broker, isr: b.isr.without(m) }));
        }
        let Some(view) = state.view(broker) else { return };
        for m in view.replicas.minus(b.isr).iter() {
            let Some(remote) = b.remote[usize::from(m)] else { continue };
            let joins = (remote.end >= b.high_watermark || !self.holds(Rule::IsrExpandHighWatermark))
                && (remote.end >= b.epoch_start || !self.holds(Rule::IsrExpandEpochStart))
                && (view.active().contains(m) || !self.holds(Rule::IsrExpandUnfenced))
                && ([view.incarnations[usize::from(m)], NO_BROKER_EPOCH].contains(&remote.incarnation)
                    || !self.holds(Rule::IsrExpandBrokerEpoch));
            if joins {
                out.push(Action::ProposeIsr { broker, isr: b.isr.with(m) });
            }
        }
    }

    /// Whether an older fetch arrived after this one, and overwrote the follower's offset at the leader. The follower
    /// must then fetch again, as Kafka's follower does when its fetch has waited for replica.fetch.wait.max.ms.
    fn overtaken(&self, leader: &Broker<PackedLog>, follower: BrokerId, flight: &Flight<PackedLog>) -> bool {
        let reported = Remote { end: flight.fetch_offset, incarnation: flight.incarnation };
        (self.bound.stale > 0 || self.bound.orphans > 0) && leader.remote[usize::from(follower)] != Some(reported)
    }

    fn fetch_actions(&self, state: &Packed, follower: BrokerId, out: &mut Vec<Action>) {
        let f = &state.brokers[usize::from(follower)];
        if let Some((leader, view)) = state.view(follower).and_then(|v| Some((v.leader?, v))) {
            // Unless requests can be lost, a follower only fetches again if the request would differ from the last one.
            let asked = f.fetch_to(leader).is_some_and(|o| {
                o.incarnation == f.incarnation
                    && o.leader_epoch == view.leader_epoch
                    && o.fetch_offset == f.log.end()
                    && (!self.bound.loss || o.phase == Phase::Requested)
            });
            let again = state.used.stale < self.config.budget.stale;
            if leader != follower && view.replicas.contains(follower) && (!asked || again) {
                out.push(Action::Fetch { follower, leader });
            }
        }
        for (nth, flight) in f.flights() {
            let leader = flight.leader;
            let l = &state.brokers[usize::from(leader)];
            if let Some((_, end)) = step::read_late(state, follower, leader, nth, &self.config) {
                out.push(Action::Respond { follower, leader, nth, end });
            }
            match &flight.phase {
                Phase::Requested if l.alive => out.push(Action::Receive { follower, leader, nth }),
                Phase::Received if l.alive => {
                    let current = state.leads(leader)
                        && (state.view(leader).is_some_and(|v| v.leader_epoch == flight.leader_epoch)
                            || !self.holds(Rule::FetchLeaderEpoch));
                    let (from, end) = (flight.fetch_offset, l.log.end());
                    let sender_gone = !f.alive || flight.incarnation != f.incarnation;
                    if !current || from > end || sender_gone {
                        out.push(Action::Respond { follower, leader, nth, end: from });
                    } else if from < end {
                        let ends = (from + 1..=end).filter(|end| state.ends_batch(&l.log, *end));
                        out.extend(ends.map(|end| Action::Respond { follower, leader, nth, end }));
                    } else if l.high_watermark.min(end) != f.high_watermark || self.overtaken(l, follower, flight) {
                        // An empty response that tells the follower nothing new is equivalent to a fetch that stays in
                        // purgatory.
                        out.push(Action::Respond { follower, leader, nth, end });
                    }
                }
                Phase::Answered(_) if f.alive => out.push(Action::Fetched { follower, leader, nth }),
                _ => {}
            }
        }
    }
}

impl Model for Replication {
    type State = Packed;
    type Action = Action;

    fn init_states(&self) -> Vec<Packed> {
        let bound = &self.bound;
        let mut state = State::initial(bound.brokers as usize, bound.spares as usize, bound.min_isr, bound.unclean);
        state.consumer = (bound.consumers > 0).then(|| Consumer { log: PackedLog::default(), epoch: 0 });
        vec![state]
    }

    fn actions(&self, state: &Packed, out: &mut Vec<Action>) {
        self.controller_actions(state, out);
        self.operator_actions(state, out);
        self.outages(state, |rack| rack.both(down(state)).is_empty(), out);
        for b in state.ids() {
            self.life_actions(state, b, out);
            if !state.brokers[usize::from(b)].alive {
                continue;
            }
            let leads = state.leads(b);
            if state.view(b).is_some() {
                self.client_actions(state, b, leads, out);
            }
            if leads {
                self.isr_actions(state, b, out);
            }
            if state.brokers[usize::from(b)].alter.is_some_and(|a| a.status != AlterStatus::Sent) {
                out.push(Action::LearnIsr { broker: b });
            }
        }
        for f in state.ids() {
            self.fetch_actions(state, f, out);
        }
    }

    fn next_state(&self, state: &Packed, action: Action) -> Option<Packed> {
        let mut next = step::step(state, &action, &self.config).ok()?;
        normal::normalise(&mut next, &self.config);
        Some(next)
    }

    fn format_action(&self, action: &Action) -> String {
        action.name().to_owned()
    }

    fn properties(&self) -> Vec<Property<Self>> {
        let applicable = self.bound.properties();
        let with = |i: &Invariant| Property {
            expectation: match i.kind() {
                Kind::Always => stateright::Expectation::Always,
                _ => stateright::Expectation::Sometimes,
            },
            name: i.id(),
            condition: CONDITIONS[*i as usize],
        };
        applicable.iter().map(with).collect()
    }
}

fn none() -> SmallVec<[Option<BrokerId>; 4]> {
    SmallVec::from_buf_and_len([None; 4], 1)
}

/// The order of recovery steps. None for faults, and for steps that clients take on their own initiative. Proposing an
/// ISR and fetching again come last, so that no other step is starved.
pub(crate) fn healing_rank(state: &Packed, action: &Action) -> Option<u32> {
    Some(match *action {
        // A broker in controlled shutdown stops when its own metadata says that it no longer leads. Then it restarts.
        // So does one that was unregistered.
        Action::Stop { broker, .. } => {
            let is_leaving = state.controller().stopping.contains(broker) || state.is_excluded(broker);
            return (is_leaving && !state.leads(broker)).then_some(13);
        }
        Action::Restart { .. } => 0,
        Action::Register { .. } => 1,
        Action::Apply { .. } => 2,
        Action::Unfence { .. } => 3,
        Action::AlterPartition { .. } | Action::AlterAgain { .. } => 4,
        Action::LearnIsr { .. } => 5,
        Action::Fetched { .. } => 6,
        Action::Respond { .. } => 7,
        Action::Receive { .. } => 8,
        Action::HighWatermark { .. } => 9,
        Action::Ack { .. } => 10,
        Action::Fetch { follower, leader } => {
            let f = &state.brokers[usize::from(follower)];
            let epoch = state.view(follower)?.leader_epoch;
            let asked = |o: &Flight<PackedLog>| o.leader_epoch == epoch && o.fetch_offset == f.log.end();
            return f.fetch_to(leader).is_none_or(|o| !asked(o)).then_some(11);
        }
        Action::ProposeIsr { broker, isr } => {
            return isr.includes(state.brokers[usize::from(broker)].isr).then_some(12);
        }
        _ => return None,
    })
}

fn condition<const I: usize>(model: &Replication, state: &Packed) -> bool {
    let invariant = Invariant::ALL[I];
    let excused = invariant.kind() == Kind::Always && !properties::is_guaranteed(invariant, state, &model.config);
    excused && model.config.rules.waives_invariants() || properties::holds(invariant, state, &model.config)
}

/// Stateright needs a plain function for each property.
pub(super) const CONDITIONS: [fn(&Replication, &Packed) -> bool; Invariant::ALL.len()] =
    crate::engine::conditions!(condition);

impl Explore for Replication {
    fn action_names(&self) -> &'static [&'static str] {
        &Action::NAMES
    }

    fn action_kind(&self, action: &Action) -> usize {
        action.kind()
    }

    fn step_into(&self, state: &Packed, action: Action, next: &mut Packed) -> bool {
        next.copy_from(state);
        step::advance(next, &action, &self.config).map(|()| normal::restore(next, &action, &self.config)).is_ok()
    }

    fn reduction(&self) -> Option<&dyn Reduction<Packed, Action>> {
        self.is_reducible().then_some(self)
    }

    fn pack(&self, state: &Packed, out: &mut Vec<u8>) {
        pack::pack(state, self.usual(), out);
    }

    fn unpack(&self, bytes: &[u8]) -> Packed {
        pack::unpack(bytes, self.usual())
    }

    fn symmetric(&self, state: &Packed, out: &mut Vec<u8>) {
        out.extend(symmetry::hash(state, &[]).to_le_bytes());
    }

    /// Recovery begins with brokers restarting, registering and applying the metadata. Without new faults, these steps
    /// cannot go on forever.
    fn is_on_its_way(&self, state: &Packed) -> bool {
        state.brokers.iter().any(|b| b.applied != Some(state.metadata.last_index()))
    }

    fn heal(&self, state: &Packed) -> Option<Action> {
        let mut actions = Vec::with_capacity(32);
        self.actions(state, &mut actions);
        // Take the last action of the best rank, which applies the most metadata and sends the most records.
        let ranked = actions.into_iter().filter_map(|a| Some((healing_rank(state, &a)?, a)));
        ranked.rev().min_by_key(|(rank, _)| *rank).map(|(_, action)| action)
    }

    fn settled(&self, state: &Packed) -> bool {
        properties::settled(state)
    }

    fn describe(&self, before: &Packed, action: &Action, after: &Packed) -> String {
        describe(before, action, after, &self.config)
    }
}
