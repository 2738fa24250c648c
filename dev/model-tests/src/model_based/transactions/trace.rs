//! Writes a path as a trace. In a step, every event of transactions and offsets comes from the model's states and facts.
//! The model takes replication for granted, so its events come from [`Logs`], which sees only plain batches here.

use std::collections::BTreeMap;

use bellwether_core::Rules;
use bellwether_model::transactions::facts::{Appended, Fact};
use bellwether_model::transactions::guards::{Marker, Reply, outlives_marker};
use bellwether_model::transactions::ids::IDS;
use bellwether_model::transactions::{Action, OFFSETS, OUTPUT, PARTITIONS};
use bellwether_trace::{
    AbortedTxn, ErrorCode, Event, GroupOffset, GroupReply, Line, LoadedTxn, MarkerOutcome, OffsetCommit, OffsetFetch,
    Producer, ProducerBatch, TxnAdd, TxnAppend, TxnAsk, TxnChange, TxnEnd, TxnError, TxnForget, TxnInit, TxnLoad,
    TxnMarker, TxnName, TxnOffsetCommit, TxnOutcome, TxnRead, TxnState, TxnVerify,
};

use super::{Coordinator, DetailedStep, ID, PRODUCER_ID, Path, cluster, detailed_steps, shifted, topic};
use crate::scenarios::transactions::GROUP;
use crate::scenarios::transactions::logs::{Batch, Logs, Topic};

/// A path as a trace.
pub(super) struct Trace {
    logs: Logs,
    /// The number of lines before the first step, and after each detailed step.
    ends: Vec<usize>,
    older: bool,
    /// Whether the previous coordinator still runs.
    has_deposed: bool,
    leaders: [Leader; PARTITIONS],
    /// For each record in flight, the number of its verification, by the index of its late message.
    verifications: BTreeMap<Option<usize>, u64>,
    output: Output,
}

/// How a leader numbers its verifications, which are its requests to the coordinator about a producer.
#[derive(Default)]
struct Leader {
    /// The number of the last verification.
    count: u64,
    /// The number and the highest epoch of each open verification, by producer id.
    open: BTreeMap<i64, (u64, u8)>,
}

/// The offsets and sequence numbers in the output partition. The model has neither.
#[derive(Default)]
struct Output {
    /// The last batch, unless the partition has forgotten it.
    last: Option<ProducerBatch>,
    open: Option<AbortedTxn>,
    /// Each aborted transaction, with the offset of its marker.
    aborted: Vec<(AbortedTxn, i64)>,
    /// The consumer's position, and the log end when its fetch arrived.
    position: i64,
    looked_at: i64,
}

fn state_after(step: &DetailedStep) -> TxnState {
    let (txn, epochs) = (step.after.txn, step.config.epochs);
    let entry = epochs.entry(txn);
    let [next_id, previous_id] = [entry.next_id, entry.previous_id].map(|id| id.map(|id| PRODUCER_ID + id));
    // A previous epoch above the current one is that of the replaced id.
    let is_of_first_id = |epoch| entry.producer.id == 0 || epoch > entry.producer.epoch;
    let previous_epoch = entry.previous_epoch.map(|e| if is_of_first_id(e) { shifted(epochs, e) } else { e });
    let mut partitions: Vec<_> = txn.partitions.iter().map(|partition| topic(partition).name()).collect();
    partitions.sort();
    TxnState {
        producer: step.producer(txn.epoch),
        phase: txn.phase.into(),
        partitions,
        next_id,
        previous_id,
        previous_epoch,
    }
}

/// The input's offset, as a group stores it.
fn offsets(offset: u8) -> Vec<GroupOffset> {
    (offset > 0).then(|| GroupOffset { partition: Topic::Data.tp(), offset: offset.into() }).into_iter().collect()
}

impl Trace {
    /// Writes a path.
    pub fn of(path: &Path) -> Trace {
        let (logs, older) = (cluster(path, Rules::all()).logs, path.model.config.older);
        let (ends, leaders, verifications, output) = Default::default();
        let mut trace = Trace { logs, ends, older, has_deposed: false, leaders, verifications, output };
        trace.ends.push(trace.logs.lines.len());
        for step in detailed_steps(path) {
            trace.write(&step);
            trace.ends.push(trace.logs.lines.len());
        }
        trace
    }

    pub fn into_lines(self) -> Vec<Line> {
        self.logs.lines
    }

    /// The lines of the nth detailed step.
    pub fn lines_of(&self, nth: usize) -> &[Line] {
        &self.logs.lines[self.ends[nth]..self.ends[nth + 1]]
    }

    fn write(&mut self, step: &DetailedStep) {
        let change = || TxnChange { tp: Topic::State.tp(), id: ID.into(), state: state_after(step) };
        match step.action {
            Action::Timeout => self.store(step, Event::TxnTimeout(change())),
            Action::Complete | Action::Arrive { .. } if step.facts.is_empty() && step.after.txn != step.before.txn => {
                self.store(step, Event::TxnComplete(change()));
            }
            Action::Replicate if step.before.is_loading() => self.load(step),
            Action::Replicate => _ = self.logs.replicate(Topic::State),
            Action::Forget { partition } => self.forget(step, partition),
            Action::Look => self.output.looked_at = self.log_end(Topic::Data),
            _ => step.facts.iter().for_each(|fact| self.write_message(step, *fact)),
        }
    }

    fn write_message(&mut self, step: &DetailedStep, fact: Fact) {
        let (tp, id) = (Topic::State.tp(), ID.to_owned());
        match fact {
            Fact::Init { epoch, reply } => {
                let producer = (epoch > 0).then(|| step.producer(epoch));
                self.reply(step, reply, |outcome| Event::TxnInit(TxnInit { tp, id, producer, outcome }));
            }
            Fact::Add { epoch, partition, reply } => self.reply(step, reply, |outcome| {
                let partitions = if reply == Reply::Fenced { Vec::new() } else { vec![topic(partition).name()] };
                Event::TxnAdd(TxnAdd { tp, id, producer: step.producer(epoch), partitions, outcome })
            }),
            Fact::Verify { epoch, partition, reply: Reply::Repeats } => {
                let verify =
                    TxnVerify { tp, id, producer: step.producer(epoch), partitions: vec![topic(partition).name()] };
                self.record_response(step, Event::TxnVerify(verify));
            }
            Fact::End { epoch, commit, reply } => {
                let (producer, older) = (step.producer(epoch), self.older);
                self.reply(step, reply, |outcome| Event::TxnEnd(TxnEnd { tp, id, producer, commit, older, outcome }));
            }
            Fact::Ask { epoch, partition, asks: Ok(true) } => self.ask(step, epoch, partition),
            Fact::Ask { .. } => _ = self.verifications.remove(&step.place),
            Fact::Verify { .. } => {}
            Fact::Append { epoch, partition: OUTPUT, outcome, .. } => self.write_output(step, epoch, outcome),
            Fact::Append { epoch, input, outcome, .. } => self.write_offset(step, epoch, input, outcome),
            Fact::Marker { partition, marker, commit, outcome } => self.mark(step, partition, marker, commit, outcome),
            Fact::Serve { loaded } => self.fail_over(step, loaded),
            Fact::Read { unstable, unlisted } => self.read(unstable, unlisted),
        }
    }

    fn log_end(&self, topic: Topic) -> i64 {
        self.logs.leader(topic).log_end()
    }

    /// Appends one record, in the name of a producer if it has sequence numbers.
    fn append(&mut self, topic: Topic, batch: Option<ProducerBatch>) {
        let from = self.logs.lines.len();
        self.logs.append(topic, Batch::new(0, None, Vec::new()), None).expect("a leader takes a plain batch");
        for line in &mut self.logs.lines[from..] {
            if let Event::Produce { producer, .. } = &mut line.event {
                *producer = batch;
            }
        }
    }

    /// The coordinator replies to a request. A request that has to be repeated has no event.
    fn reply(&mut self, step: &DetailedStep, reply: Reply, event: impl FnOnce(TxnOutcome) -> Event) {
        let outcome = match reply {
            Reply::Stores(_) | Reply::StoresAndWaits(_) => {
                return self.store(step, event(TxnOutcome::Stores(state_after(step))));
            }
            Reply::Waits => return,
            Reply::Repeats => TxnOutcome::Repeats,
            Reply::Fenced => TxnOutcome::Refuses(step.refusal),
            Reply::Invalid => TxnOutcome::Refuses(TxnError::InvalidTxnState),
        };
        self.record_response(step, event(outcome));
    }

    fn record_response(&mut self, step: &DetailedStep, event: Event) {
        match step.coordinator {
            Coordinator::Deposed => self.logs.record_on_follower(Topic::State, event),
            _ => self.logs.record(Topic::State, event),
        }
    }

    fn store(&mut self, step: &DetailedStep, event: Event) {
        self.logs.record(Topic::State, event);
        self.append(Topic::State, None);
        if step.coordinator == Coordinator::Interrupted {
            return;
        }
        if step.is_committed() {
            self.logs.replicate(Topic::State);
        }
        self.logs.record(Topic::State, Event::TxnStored(TxnName { tp: Topic::State.tp(), id: ID.into() }));
    }

    fn load(&mut self, step: &DetailedStep) {
        if step.is_committed() {
            self.logs.replicate(Topic::State);
        }
        let found = LoadedTxn { id: ID.into(), state: state_after(step), resumes: !step.after.unmarked.is_empty() };
        let transactions = Vec::from_iter((step.after.txn.epoch > 0 || step.config.epochs.max > 0).then_some(found));
        let (leader_epoch, log_end) = (self.logs.leader(Topic::State).leader_epoch(), self.log_end(Topic::State));
        let load = TxnLoad { tp: Topic::State.tp(), leader_epoch, log_end, transactions };
        self.logs.record(Topic::State, Event::TxnLoad(load));
    }

    fn fail_over(&mut self, step: &DetailedStep, loaded: bool) {
        let tp = Topic::State.tp();
        if step.after.appended_len > step.before.appended_len {
            self.logs.copy(Topic::State);
        }
        if std::mem::take(&mut self.has_deposed) {
            self.logs.record_on_follower(Topic::State, Event::TxnUnload { tp });
        }
        match step.action {
            _ if step.before.is_loading() => {}
            Action::Depose { .. } => self.has_deposed = true,
            _ => self.logs.record(Topic::State, Event::TxnUnload { tp }),
        }
        self.logs.elect(Topic::State);
        if !loaded {
            // The coordinator has not loaded its log. The trace shows this through the refusal of a request that the
            // replay sends before each load.
            let outcome = TxnOutcome::Refuses(TxnError::InvalidProducerIdMapping);
            let add = TxnAdd { tp, id: ID.into(), producer: step.producer(1), partitions: Vec::new(), outcome };
            return self.logs.record(Topic::State, Event::TxnAdd(add));
        }
        if !step.after.is_loading() {
            self.load(step);
        }
    }

    fn ask(&mut self, step: &DetailedStep, epoch: u8, partition: u8) {
        let leader = &mut self.leaders[usize::from(partition)];
        let id = step.producer(epoch).id;
        leader.count += u64::from(!leader.open.contains_key(&id));
        let (guard, highest) = leader.open.entry(id).or_insert((leader.count, epoch));
        *highest = epoch.max(*highest);
        self.verifications.insert(step.place, *guard);
        let (topic, guard) = (topic(partition), *guard);
        let ask = TxnAsk { tp: topic.tp(), producer: step.producer(epoch), guard, older: self.older };
        self.logs.record(topic, Event::TxnAsk(ask));
    }

    /// A leader takes a record.
    fn accept(
        &mut self,
        step: &DetailedStep,
        epoch: u8,
        partition: u8,
        appended: Appended,
        batch: Option<ProducerBatch>,
    ) {
        let guard = self.verifications.get(&step.place).copied().filter(|_| appended == Appended::Opens);
        self.leaders[usize::from(partition)].open.remove(&step.producer(epoch).id);
        let topic = topic(partition);
        let append = TxnAppend { tp: topic.tp(), producer: step.producer(epoch), guard, unverified: false };
        self.logs.record(topic, Event::TxnAppend(append));
        self.append(topic, batch);
        self.logs.replicate(topic);
    }

    fn write_output(&mut self, step: &DetailedStep, epoch: u8, outcome: Result<Appended, TxnError>) {
        let Ok(appended @ (Appended::Opens | Appended::Joins)) = outcome else { return };
        let Producer { id, epoch: number } = step.producer(epoch);
        let sequence = self
            .output
            .last
            .filter(|last| (last.id, last.epoch) == (id, number))
            .map_or(0, |last| last.last_sequence + 1);
        self.output.last = Some(ProducerBatch { id, epoch: number, base_sequence: sequence, last_sequence: sequence });
        let first_offset = self.log_end(Topic::Data);
        self.output.open.get_or_insert(AbortedTxn { producer: id, first_offset });
        self.accept(step, epoch, OUTPUT, appended, self.output.last);
    }

    /// Offsets have no sequence numbers, so a copy is appended once more. That changes nothing for the group.
    fn write_offset(&mut self, step: &DetailedStep, epoch: u8, input: u8, outcome: Result<Appended, TxnError>) {
        let (tp, offsets) = (Topic::Offsets.tp(), offsets(step.offset(input)));
        let (group, member, error) = (GROUP.into(), String::new(), ErrorCode::None);
        let commit = OffsetCommit { tp, group, member, instance: None, epoch: -1, error, offsets };
        self.logs.record(
            Topic::Offsets,
            Event::TxnOffsetCommit(TxnOffsetCommit { producer: step.producer(epoch).id, commit }),
        );
        let Ok(appended) = outcome else { return self.logs.record(Topic::Offsets, Event::GroupRefused { tp }) };
        self.accept(step, epoch, OFFSETS, appended, None);
        self.logs.record(Topic::Offsets, Event::GroupReply(GroupReply { tp, end: self.log_end(Topic::Offsets) }));
        self.show_offset(step);
    }

    /// Shows the model's committed offset as the response to an OffsetFetch.
    fn show_offset(&mut self, step: &DetailedStep) {
        let (tp, end) = (Topic::Offsets.tp(), self.log_end(Topic::Offsets));
        let fetch = OffsetFetch { tp, group: GROUP.into(), end, offsets: offsets(step.after.offset) };
        self.logs.record(Topic::Offsets, Event::OffsetFetch(fetch));
    }

    fn mark(
        &mut self,
        step: &DetailedStep,
        partition: u8,
        marker: Marker,
        commit: bool,
        outcome: Result<(), TxnError>,
    ) {
        let (at, topic) = (usize::from(partition), topic(partition));
        let id = step.producer(marker.epoch).id;
        let known = step.after.known(partition, (id - PRODUCER_ID) as u8);
        let appends = MarkerOutcome::Appends { epoch: step.producer(known.epoch).epoch, timestamp: step.wall() };
        let event = TxnMarker {
            tp: topic.tp(),
            producer: step.producer(marker.epoch),
            coordinator_epoch: marker.coordinator,
            commit,
            raised: marker.raised,
            forced: false,
            outcome: outcome.map_or_else(MarkerOutcome::Refuses, |()| appends),
        };
        self.logs.record(topic, Event::TxnMarker(event));
        if outcome.is_err() {
            return;
        }
        self.leaders[at]
            .open
            .retain(|of, (_, asked)| *of != id || outlives_marker(marker.raised, (*asked).into(), marker.epoch));
        let offset = self.log_end(topic);
        self.append(topic, None);
        self.logs.replicate(topic);
        if partition == OFFSETS {
            self.show_offset(step);
        } else if let Some(txn) = self.output.open.take_if(|txn| txn.producer == id).filter(|_| !commit) {
            self.output.aborted.push((txn, offset));
        }
    }

    fn forget(&mut self, step: &DetailedStep, partition: u8) {
        let known = (0..IDS as u8).filter(|id| step.before.known(partition, *id).epoch > 0);
        let producers = known.map(|id| PRODUCER_ID + i64::from(id)).collect();
        let (topic, tp) = (topic(partition), topic(partition).tp());
        self.leaders[usize::from(partition)].open.clear();
        self.output.last.take_if(|_| partition == OUTPUT);
        self.logs.record(topic, Event::TxnForget(TxnForget { tp, since: step.since }));
        self.logs.record(topic, Event::ForgetProducers { tp, producers });
    }

    fn read(&mut self, unstable: bool, unlisted: bool) {
        let (tp, high_watermark) = (Topic::Data.tp(), self.log_end(Topic::Data));
        let Output { open, position: from, looked_at, .. } = self.output;
        let last_stable = open.map_or(high_watermark, |txn| txn.first_offset);
        let end = if unstable { high_watermark } else { last_stable };
        if end <= from {
            return;
        }
        let listed = from..if unlisted { looked_at } else { end };
        let aborted = self.output.aborted.iter().filter(|(_, marker)| listed.contains(marker));
        let aborted = aborted.map(|(txn, _)| *txn).collect();
        self.output.position = end;
        let read =
            Event::Read { tp, fetch_offset: from, leader_epoch: -1, last_fetched_epoch: -1, end, high_watermark };
        self.logs.record(Topic::Data, read);
        self.logs.record(Topic::Data, Event::TxnRead(TxnRead { tp, last_stable, aborted, compacted: false }));
    }
}
