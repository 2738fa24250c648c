//! Checks that a transaction ends in its partitions as it does at its coordinator: it does not stay open, and no
//! administrator's marker commits what the coordinator aborts.

use bellwether_model::rules::Rules;
use bellwether_trace::{Invariant, MarkerOutcome, NodeId, TxnAppend, TxnMarker, TxnPartition, TxnPhase, TxnState};

use super::super::partition::{PartitionOracle, Reason};
use super::super::unchecked::{FORCED_MARKER, OPEN_AFTER_LOSS, Skipped, UNVERIFIED};
use super::steps::decision;
use super::{Checked, Partitions, STATE_TOPIC, Transactions, invariant};

impl Transactions {
    /// The state of a producer's transactional id at its latest coordinator.
    fn current(&self, producer: i64) -> Option<&TxnState> {
        let (id, tp) = self.owners.get(&producer)?;
        self.coordinators.get(tp)?.current(id)
    }

    /// Checks that the coordinator still has the transaction that a batch opens.
    pub(super) fn check_opened(
        &mut self,
        partitions: &Partitions,
        partition: &PartitionOracle,
        node: NodeId,
        e: &TxnAppend,
        skipped: &mut Skipped,
    ) -> Checked {
        if e.unverified {
            self.unverified.insert(e.producer.id);
            skipped.insert(UNVERIFIED);
        }
        // The marker goes to a deposed leader's successor, and this batch is never committed.
        let is_deposed = partition.leads_in(node) != Some(partition.state.controller().leader_epoch);
        let Some(name) = self.replicas.get(&partition.tp).map(|replicas| &replicas.name) else { return Ok(()) };
        if e.guard.is_none() || is_deposed || self.current(e.producer.id).is_some_and(|s| s.partitions.contains(name)) {
            return Ok(());
        }
        self.hangs(partitions, partition, name, e.producer.id, skipped)
    }

    /// Checks that no partition has opened a transaction again since its marker. The latest coordinator is completing
    /// that transaction, so the producer's next one cannot have begun.
    pub(super) fn check_closed(
        &self,
        partitions: &Partitions,
        coordinator_epoch: i32,
        state: &TxnState,
        skipped: &mut Skipped,
    ) -> Checked {
        let producer = state.producer.id;
        for name in state.partitions.iter().filter(|_| !self.unverified.contains(&producer)) {
            let Some(partition) = self.find(name).and_then(|tp| partitions.get(&tp)) else { continue };
            let Some(leader) = partition.state.controller().leader else { continue };
            let open = partition.ledger.view(leader).at_least(producer).and_then(|history| history.open);
            let Some((open, broker)) = open.zip(partition.state.broker(leader)) else { continue };
            let markers = self.decisions.markers(coordinator_epoch, state, name);
            if markers.iter().any(|marker| marker.end <= open.first && marker.is_in(&broker.log)) {
                self.hangs(partitions, partition, name, producer, skipped)?;
            }
        }
        Ok(())
    }

    /// Rejects a transaction that its coordinator has ended, unless a correct broker can leave it open.
    fn hangs(
        &self,
        partitions: &Partitions,
        partition: &PartitionOracle,
        name: &TxnPartition,
        producer: i64,
        skipped: &mut Skipped,
    ) -> Checked {
        // With a rule disabled, invariants are expected to break.
        if partition.config.rules != Rules::ALL {
            return Ok(());
        }
        let log = self.owners.get(&producer).and_then(|(_, tp)| self.coordinators.get(tp).zip(partitions.get(tp)));
        let has_lost = log.is_some_and(|(coordinators, log)| coordinators.lost || log.had_unclean_election());
        let is_deleted = self.deleted.contains(&name.topic) || self.deleted.contains(STATE_TOPIC);
        if has_lost || is_deleted || partition.had_unclean_election() {
            skipped.insert(OPEN_AFTER_LOSS);
            return Ok(());
        }
        let TxnPartition { topic, partition } = name;
        let why = format!(
            "a transaction of producer {producer} is open in {topic}-{partition}, but its coordinator has ended it"
        );
        Err(Reason::named(Invariant::TxnOpenIsKnown.id(), why))
    }

    /// Checks an administrator's marker. KIP-664 lets it abort any transaction.
    pub(super) fn check_forced(
        &mut self,
        partition: &PartitionOracle,
        node: NodeId,
        e: &TxnMarker,
        skipped: &mut Skipped,
    ) -> Checked {
        let history = partition.names.replica(node).and_then(|here| partition.ledger.view(here).at_most(e.producer.id));
        if history.is_none_or(|history| history.open.is_none()) || matches!(e.outcome, MarkerOutcome::Refuses(_)) {
            return Ok(());
        }
        let current = self.current(e.producer.id);
        // Otherwise the marker ends an earlier transaction, which was left open.
        let is_in_current = current
            .zip(self.replicas.get(&partition.tp))
            .is_some_and(|(state, here)| state.partitions.contains(&here.name));
        match (current.map(|state| state.phase), e.commit) {
            (Some(TxnPhase::PrepareAbort | TxnPhase::CompleteAbort), true) => {
                return Err(Reason::named(
                    Invariant::TxnAllOrNothing.id(),
                    "the coordinator has aborted the transaction",
                ));
            }
            (Some(TxnPhase::PrepareCommit), true) | (Some(TxnPhase::PrepareAbort), false) => return Ok(()),
            (Some(TxnPhase::Ongoing), true) if is_in_current => _ = self.forced_commits.insert(e.producer.id),
            _ => {}
        }
        skipped.insert(FORCED_MARKER);
        Ok(())
    }

    /// Checks a state that takes effect against the markers that were forced while its transaction was open.
    pub(super) fn check_decided(&mut self, state: &TxnState) -> Checked {
        let Some(commit) = decision(state) else { return Ok(()) };
        let was_forced = self.forced_commits.remove(&state.producer.id);
        let why = "a forced marker has committed a part of the aborted transaction";
        invariant(Invariant::TxnAllOrNothing, commit || !was_forced, why)
    }
}
