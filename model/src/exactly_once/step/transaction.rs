//! The transaction coordinator, and the leaders of the two logs. The guards of transactions make every decision.

use bellwether_trace::Producer;

use super::Response;
use crate::exactly_once::ExactlyOnce;
use crate::exactly_once::state::{OLDEST, State, Txn, Write};
use crate::groups::MemberId;
use crate::set::Set;
use crate::transactions::OFFSETS;
use crate::transactions::epochs::{Coordinator, Entry};
use crate::transactions::guards::{self, Known, Marker, Reply, Stored};

/// An epoch of this age, for the guards.
fn epoch(age: u8) -> i32 {
    (OLDEST - age).into()
}

impl Txn {
    fn stored(&self) -> Stored {
        Stored { phase: self.phase, epoch: epoch(0) }
    }

    /// No marker is late, so the coordinator's own epoch does not matter.
    fn known(&self, log: u8) -> Known {
        Known { epoch: epoch(self.ages[usize::from(log)]), coordinator: 0, open: self.open.contains(log) }
    }

    /// The coordinator learns that a log has committed its marker. The last marker completes the transaction.
    pub(super) fn marked(&mut self, log: u8) {
        self.unmarked = self.unmarked.without(log);
        if let Some(commit) = guards::decision(self.phase).filter(|_| self.unmarked.is_empty()) {
            (self.phase, self.logs) = (guards::completed(commit), Set::default());
        }
    }

    /// A log takes a record.
    pub(super) fn append(&mut self, log: u8, age: u8) {
        (self.open, self.ages[usize::from(log)]) = (self.open.with(log), age);
    }
}

impl ExactlyOnce {
    /// Carries out the coordinator's reply.
    fn carry_out(&self, state: &mut State, member: MemberId, reply: Reply) -> Response {
        if let Reply::Stores(next) | Reply::StoresAndWaits(next) = reply {
            let (txn, process) = (&mut state.txns[usize::from(member)], &mut state.processes[usize::from(member)]);
            txn.phase = next.phase;
            if next.phase.is_prepared() {
                txn.unmarked = txn.logs;
            }
            if next.epoch > epoch(0) {
                txn.accepts_previous = self.bound.bumps > 0 && !self.bound.older;
                let late = process.late.as_mut().map(|late| &mut late.age);
                let writes = state.writes.iter_mut().flatten().filter(|write| write.member == member);
                let ages = txn.ages.iter_mut().chain([&mut process.age]).chain(late);
                ages.chain(writes.map(|write| &mut write.age)).for_each(|age| *age = OLDEST.min(*age + 1));
            }
        }
        match reply {
            Reply::Stores(_) | Reply::Repeats => Response::Done,
            Reply::StoresAndWaits(_) | Reply::Waits => Response::Again,
            Reply::Fenced | Reply::Invalid => Response::Fenced,
        }
    }

    /// InitProducerId of a new producer.
    pub(super) fn init(&self, state: &mut State, member: MemberId) -> Response {
        let response = self.carry_out(state, member, guards::init(self.rules(), state.txn(member).stored()));
        state.txns[usize::from(member)].accepts_previous &= response != Response::Done;
        response
    }

    /// InitProducerId of a producer that has an epoch of this age. No producer id runs out of epochs here.
    pub(super) fn bump(&self, state: &mut State, member: MemberId, age: u8) -> Response {
        let (txn, producer) = (state.txn(member), |age| Producer { id: 0, epoch: epoch(age) as i16 });
        let previous_epoch = txn.accepts_previous.then_some(producer(1).epoch);
        let entry = Entry { phase: txn.phase, producer: producer(0), previous_epoch, ..Entry::default() };
        let (rules, older) = (self.rules(), self.bound.older);
        let coordinator = Coordinator { entry, rules, older, max_epoch: i16::MAX, unused_id: 1 };
        let (reply, next) = coordinator.init(Some(producer(age)));
        let stored = Stored { phase: next.phase, epoch: next.producer.epoch.into() };
        let reply = match reply {
            Reply::Stores(_) => Reply::Stores(stored),
            Reply::StoresAndWaits(_) => Reply::StoresAndWaits(stored),
            other => other,
        };
        let response = self.carry_out(state, member, reply);
        state.txns[usize::from(member)].accepts_previous = next.previous_epoch == Some(next.producer.epoch - 1);
        response
    }

    /// Whether a log may take a record. Unless the transaction is open there, the log is added to it first. Before
    /// KIP-890 the producer adds it, and so waits for the previous markers. Nobody does that for a late request.
    pub(super) fn verify(&self, state: &mut State, member: MemberId, log: u8, age: u8, is_late: bool) -> Response {
        let (rules, txn) = (self.rules(), &mut state.txns[usize::from(member)]);
        let producer_adds = self.bound.older && !is_late;
        let reply = if guards::may_write(rules, txn.known(log), epoch(age)).is_err() {
            Reply::Fenced
        } else if !producer_adds && guards::may_skip_question(rules, txn.known(log), epoch(age)).is_ok() {
            Reply::Repeats
        } else if self.bound.older && is_late {
            guards::verify(txn.stored(), epoch(age), txn.logs.contains(log))
        } else {
            guards::add(rules, txn.stored(), epoch(age), txn.logs.contains(log))
        };
        if let Reply::Stores(_) = reply {
            txn.logs = txn.logs.with(log);
        }
        self.carry_out(state, member, reply)
    }

    /// EndTxn.
    pub(super) fn end(&self, state: &mut State, member: MemberId, age: u8, commit: bool) -> Response {
        let reply = guards::end(self.rules(), state.txn(member).stored(), epoch(age), commit, self.bound.older);
        self.carry_out(state, member, reply)
    }

    pub(super) fn time_out(&self, state: &mut State, member: MemberId) -> Option<()> {
        let next = guards::time_out(self.rules(), state.txn(member).stored())?;
        state.used.timeouts += u8::from(!state.is_abandoned(member));
        self.carry_out(state, member, Reply::Stores(next));
        Some(())
    }

    pub(super) fn mark(&self, state: &mut State, member: MemberId, log: u8) -> Option<()> {
        let write = Write { is_marker: true, ..Write::begin(state, member) };
        let (rules, txn) = (self.rules(), &mut state.txns[usize::from(member)]);
        let commit = guards::decision(txn.phase)?;
        let marker = Marker { epoch: epoch(0), coordinator: 0, raised: guards::raises(rules, self.bound.older) };
        guards::objection(rules, txn.known(log), marker).is_none().then_some(())?;
        (txn.open, txn.ages[usize::from(log)]) = (txn.open.without(log), 0);
        if log == OFFSETS {
            self.end_offsets(state, member, commit);
            return self.store(state, write);
        }
        txn.marked(log);
        let ended = std::mem::take(&mut txn.outputs);
        for (count, more) in state.outputs.as_flattened_mut().iter_mut().zip(ended.as_flattened()).filter(|_| commit) {
            *count = (*count + more).min(2);
        }
        Some(())
    }

    /// The new coordinator writes all markers of each decided transaction again.
    pub(super) fn fail_over(&self, state: &mut State) {
        state.used.failovers += 1;
        state.writes.iter_mut().flatten().for_each(|write| write.is_awaited &= !write.is_marker);
        for txn in &mut state.txns {
            let resumes = guards::may_take_over(self.rules(), txn.phase, false).is_err();
            txn.unmarked = if resumes { txn.logs } else { Set::default() };
        }
    }
}
