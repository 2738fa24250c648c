//! Turns the effects of a state machine step into IO.
//!
//! The core's [`Shell`] fixes the order: first truncations and deletions, then the trace events, then everything else,
//! such as appends and responses. So a process that is killed in between leaves a log that is shorter than its trace,
//! like any crash that loses unflushed data, and never a longer one. If an effect fails, the later ones are dropped and
//! the partition goes offline, because the machine's state does not match the log.

use std::sync::Arc;

use bellwether_core::{Action, Cut, Shell};
use bellwether_env::task;
use bellwether_log::LogError;
use bellwether_trace::{Event, LogEnd};
use bellwether_wire::{Batch, ResponseError};

use super::outbox::{IsrRequest, Maintenance, Outgoing};
use super::{Inner, Replica, acks};

/// The log failed to carry out a decision of the state machine.
pub(super) struct Offline;

/// One step of a partition's state machine.
struct Step<'a> {
    replica: &'a Arc<Replica>,
    inner: &'a mut Inner,
    /// The step's input batches.
    input: &'a [Batch],
}

impl Step<'_> {
    fn failed(&self, error: impl std::fmt::Display) -> Offline {
        tracing::error!(tp = %self.replica.tp, %error, "the log failed, the partition goes offline");
        Offline
    }

    fn append(&mut self, index: usize, base_offset: i64, leader_epoch: i32) -> Result<(), Offline> {
        let inner = &mut *self.inner;
        let Some(batch) = self.input.get(index) else { return Err(self.failed("an append without its batch")) };
        inner.log.append(batch, base_offset, leader_epoch).map_err(|e| self.failed(e))?;
        let inner = &mut *self.inner;
        inner.unflushed += u64::from(batch.header.record_count.unsigned_abs());
        if inner.unflushed >= inner.flush.messages {
            if inner.log.recovery_point() < inner.log.end_offset() {
                // Flushing blocks, and must not stall other tasks on this thread.
                task::block_in_place(|| inner.log.flush()).map_err(|e| self.failed(e))?;
            }
            self.inner.unflushed = 0;
        } else if !inner.flushing && inner.log.has_unflushed_segments() {
            inner.flushing = true;
            self.replica.outbox.maintenance(Maintenance::Flush(self.replica.clone()));
        }
        Ok(())
    }
}

impl Shell for Step<'_> {
    type Error = Offline;

    fn cut(&mut self, cut: Cut) -> Result<(), Offline> {
        let (replica, inner) = (self.replica, &mut *self.inner);
        match cut {
            Cut::Truncate { to } => {
                let epoch = inner.partition.epochs().latest().unwrap_or(0);
                let done = if to < inner.log.start_offset() {
                    inner.log.reset(to)
                } else {
                    inner.log.truncate(to).and_then(|_| inner.log.extend_to(to, epoch))
                };
                replica.cut();
                let producers = done.and_then(|()| inner.log.producers()).map_err(|e| self.failed(e))?;
                self.inner.partition.restore_producers(producers);
                // The recovery point may have moved back. The checkpoint must record that before the log grows again.
                replica.outbox.maintenance(Maintenance::Checkpoint);
                Ok(())
            }
            Cut::Reset { to } => {
                replica.cut();
                inner.log.reset(to).map_err(|e| self.failed(e))
            }
            Cut::Delete => {
                replica.cut();
                inner.log.delete().map_err(|e| self.failed(e))
            }
        }
    }

    fn record(&mut self, events: impl Iterator<Item = Event>) {
        if self.replica.runtime.sink.is_on() {
            self.replica.runtime.record(events);
        }
    }

    fn act(&mut self, action: Action) -> Result<(), Offline> {
        let (replica, inner) = (self.replica, &mut *self.inner);
        match action {
            Action::Append { index, base_offset, leader_epoch } => {
                let appended = self.append(index, base_offset, leader_epoch);
                if appended.is_err() && self.inner.partition.is_leader() {
                    replica
                        .runtime
                        .sink
                        .note_unwritten(replica.tp, LogEnd { epoch: leader_epoch, offset: base_offset });
                }
                appended?;
            }
            Action::AdvanceStart { to } => {
                // Send a new fetch. The waiting one has the old log start, which the leader uses to redirect consumers
                // here.
                if let Some(leader) = inner.partition.leader().filter(|_| !inner.partition.is_leader()) {
                    replica.outbox.replication(Outgoing::Follow(replica.clone(), Some(leader)));
                }
                replica.advance_start(&mut inner.log, to).map_err(|e| self.failed(e))?;
            }
            Action::WriteEpochs => {
                inner.log.set_epochs(inner.partition.epochs().entries()).map_err(|e| self.failed(e))?;
            }
            Action::LogGrew => inner.followers.notify(&mut inner.partition),
            Action::HighWatermarkMoved => {
                inner.consumers.notify();
                inner.followers.flag();
            }
            Action::LowWatermarkMoved => inner.deletions.notify(),
            Action::Produced { token, result } => {
                if let Some((call, slot)) = inner.waiting.remove(&token) {
                    acks::done(&call, slot, result);
                }
            }
            Action::SendAlterPartition { leader_epoch, partition_epoch, isr, .. } => {
                let request = IsrRequest { leader_epoch, partition_epoch, isr };
                replica.outbox.replication(Outgoing::AlterPartition(replica.clone(), request));
            }
            Action::Follow { leader } => {
                replica.outbox.replication(Outgoing::Follow(replica.clone(), leader));
                replica.announce();
            }
        }
        Ok(())
    }
}

impl Replica {
    /// Carries out the step's effects, and takes the partition offline if one fails. `input` holds the step's input
    /// batches.
    pub(super) fn carry_out(self: &Arc<Self>, inner: &mut Inner, input: &[Batch]) -> Result<(), Offline> {
        if !inner.ticking && inner.partition.needs_tick() {
            inner.ticking = true;
            self.outbox.ask_for_tick(self);
        }
        if inner.fx.0.is_empty() {
            return Ok(());
        }
        let mut effects = std::mem::take(&mut inner.fx);
        let outcome = effects.carry_out(&mut Step { replica: self, inner, input });
        inner.fx = effects;
        if let Some(claim) = &mut inner.claim {
            claim.follow(&inner.partition, &inner.log, input);
        }
        let leftovers = inner.log.take_leftovers();
        if !leftovers.is_empty() {
            self.outbox.maintenance(Maintenance::Remove(leftovers, self.settings().delete_delay_ms));
        }
        if outcome.is_err() {
            self.go_offline(inner);
        } else if inner.closed.is_none() && !inner.partition.is_removed() {
            self.runtime.assert_invariants(|| inner.broken_invariant(input));
        }
        outcome
    }

    /// Reports a possible change of leadership, since coordinators with state in this partition start and stop with it.
    pub(super) fn announce(self: &Arc<Self>) {
        self.outbox.leadership(self);
    }

    /// Handles a failed read: a disk failure takes the partition offline. Returns the error for the client.
    pub(super) fn read_failed(self: &Arc<Self>, inner: &mut Inner, error: &LogError) -> ResponseError {
        tracing::error!(tp = %self.tp, %error, "read failed");
        match error {
            LogError::Corrupt { .. } => ResponseError::CorruptMessage,
            // With no other replica to take over, stay online: DeleteRecords can still remove the damaged part.
            error if error.is_damage() && inner.partition.isr() == [self.runtime.node()] => {
                ResponseError::CorruptMessage
            }
            LogError::OutOfRange { .. } => ResponseError::OffsetOutOfRange,
            // Clients retry, and a descriptor may be free by then.
            error if error.is_out_of_descriptors() => ResponseError::KafkaStorageError,
            _ => {
                self.go_offline(inner);
                ResponseError::KafkaStorageError
            }
        }
    }

    pub(super) fn go_offline(self: &Arc<Self>, inner: &mut Inner) {
        inner.closed = Some(ResponseError::KafkaStorageError);
        self.cut();
        for (_, (call, slot)) in std::mem::take(&mut inner.waiting) {
            acks::done(&call, slot, Err(ResponseError::KafkaStorageError));
        }
        inner.followers.notify(&mut inner.partition);
        inner.consumers.notify();
        inner.deletions.notify();
        self.outbox.replication(Outgoing::Follow(self.clone(), None));
        self.outbox.replication(Outgoing::Failed(self.tp));
        self.announce();
    }
}
