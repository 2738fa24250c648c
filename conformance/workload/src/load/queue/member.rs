//! A member of the share group: one process after another, each of which leaves or crashes at some time.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_client::share::{AcknowledgeType, Acknowledgement, ShareMember, ShareResponse};
use bellwether_client::{Client, ClientError, Metadata, ResponseError};
use bellwether_env::sim::Rng;
use bellwether_env::time;
use bellwether_trace::NodeId;

use super::{GROUP, LOCK, Shared, TOPIC};
use crate::history::Tick;
use crate::journal::{Kind, Operation};
use crate::load::is_expected_under_faults;

/// A record that a member believes it holds.
#[derive(Clone, Copy)]
struct Held {
    partition: i32,
    offset: i64,
    /// When the fetch that acquired the record began. None for an offset without a record.
    asked: Option<Tick>,
    /// The partition's leader epoch, as the member knew it before that fetch.
    leader_epoch: Option<i32>,
}

struct Process<'a> {
    name: String,
    member: ShareMember,
    shared: &'a Shared,
    rng: &'a mut Rng,
    /// The records that the member holds, by the broker that delivered them.
    held: BTreeMap<NodeId, Vec<Held>>,
}

/// Runs until it is aborted, or until it gets an error that no fault explains.
pub(super) async fn run(
    client: Client,
    shared: Arc<Shared>,
    number: u8,
    limit: (i32, bool),
    mut rng: Rng,
) -> Vec<String> {
    let name = format!("share member {number}");
    for incarnation in 1.. {
        let mut member = ShareMember::new(&client, GROUP, TOPIC, incarnation << 8 | u128::from(number));
        (member.max_records, member.strict) = limit;
        let (name, held) = (name.clone(), BTreeMap::new());
        let mut process = Process { name, member, shared: &shared, rng: &mut rng, held };
        if let Err(error) = process.live().await {
            return vec![format!("{}: {error}", process.name)];
        }
        // Dropping the process closes its connections.
        drop(process);
        while shared.is_pausing() {
            time::sleep(LOCK / 20).await;
        }
    }
    Vec::new()
}

impl Process<'_> {
    /// Returns true about once in `calls` calls, and never while the load drains.
    fn once_in(&mut self, calls: u64) -> bool {
        self.rng.below(calls) == 0 && !self.shared.is_draining()
    }

    async fn live(&mut self) -> Result<(), ClientError> {
        while !(self.shared.is_pausing() || self.once_in(40)) {
            if self.once_in(60) {
                return Ok(());
            }
            ignore_expected(self.member.heartbeat().await)?;
            for node in self.member.leaders().await {
                self.visit(node).await?;
            }
            if self.once_in(25) {
                let (asked, known) = (self.shared.history().asks(), self.member.client().metadata());
                let response = self.member.repeat().await;
                self.take(asked, &known, response)?;
            }
            let work = if self.once_in(30) { LOCK } else { Duration::ZERO };
            time::sleep(work + Duration::from_millis(5 + self.rng.below(60))).await;
        }
        // A member that leaves before it closes its share sessions keeps using them while the group looks empty.
        let leaves_first = self.once_in(2);
        if leaves_first {
            ignore_expected(self.member.leave().await)?;
            time::sleep(Duration::from_millis(self.rng.below(300))).await;
            for node in self.member.sessions() {
                self.visit(node).await?;
            }
        }
        for node in self.member.sessions() {
            let decided = self.decide(node, false);
            let response = self.member.acknowledge(node, &ranges(&decided), true).await;
            self.confirm(node, &decided, &response).await;
            ignore_expected(response.and_then(refusal))?;
        }
        if leaves_first { Ok(()) } else { ignore_expected(self.member.leave().await) }
    }

    /// Acknowledges the records that the member holds from a broker, and fetches more.
    async fn visit(&mut self, node: NodeId) -> Result<(), ClientError> {
        let apart = self.once_in(3);
        let decided = self.decide(node, apart);
        if apart && !decided.is_empty() {
            let response = self.member.acknowledge(node, &ranges(&decided), false).await;
            self.confirm(node, &decided, &response).await;
            return ignore_expected(response.and_then(refusal));
        }
        let (asked, known) = (self.shared.history().asks(), self.member.client().metadata());
        let response = self.member.fetch(node, &ranges(&decided)).await;
        self.confirm(node, &decided, &response).await;
        let acquired = self.take(asked, &known, response)?;
        self.held.entry(node).or_default().extend(acquired);
        Ok(())
    }

    /// Chooses how to acknowledge each record that the member holds from a broker. Some records are kept for later.
    fn decide(&mut self, node: NodeId, may_renew: bool) -> Vec<(Held, AcknowledgeType)> {
        let mut held = self.held.remove(&node).unwrap_or_default();
        if !self.member.sessions().contains(&node) {
            return Vec::new();
        }
        // A record whose lock expired may have been delivered again. Keep only its latest delivery.
        held.reverse();
        held.sort_by_key(|held| (held.partition, held.offset));
        held.dedup_by_key(|held| (held.partition, held.offset));
        let (mut decided, mut kind) = (Vec::new(), Some(AcknowledgeType::Accept));
        for (nth, held) in held.into_iter().enumerate() {
            if nth == 0 || self.rng.below(4) == 0 {
                kind = match if self.shared.is_draining() { u64::MAX } else { self.rng.below(12) } {
                    0..=2 => Some(AcknowledgeType::Release),
                    3 => Some(AcknowledgeType::Reject),
                    4 => Some(AcknowledgeType::Renew).filter(|_| may_renew),
                    _ => Some(AcknowledgeType::Accept),
                };
            }
            let kind = if held.asked.is_some() { kind } else { Some(AcknowledgeType::Gap) };
            match kind {
                None | Some(AcknowledgeType::Renew) => self.held.entry(node).or_default().push(held),
                Some(AcknowledgeType::Accept | AcknowledgeType::Reject) => {
                    self.shared.history().finishes((held.partition, held.offset))
                }
                Some(_) => {}
            }
            decided.extend(kind.map(|kind| (held, kind)));
        }
        decided
    }

    /// Updates the history with the acknowledgements that this response confirms.
    async fn confirm(
        &self,
        node: NodeId,
        decided: &[(Held, AcknowledgeType)],
        response: &Result<ShareResponse, ClientError>,
    ) {
        let is_confirmed = |partition| response.as_ref().is_ok_and(|response| response.confirmed.contains(&partition));
        for (Held { partition, offset, asked, leader_epoch }, kind) in decided {
            if let (Some(asked), AcknowledgeType::Accept | AcknowledgeType::Reject, true) =
                (asked, kind, is_confirmed(*partition))
            {
                // A deposed leader that has delivered a finished record may be elected again. As in Kafka, it then
                // confirms any acknowledgement below the start offset. So a repeat counts only within one leader epoch.
                let repeats = self.shared.history().would_repeat((*partition, *offset), *asked);
                if !repeats || self.leader_epoch_at(node, *partition).await == *leader_epoch {
                    self.shared.history().finished((*partition, *offset), *asked);
                }
            }
        }
        for (partition, offsets, kind) in ranges(decided).into_iter().filter(|(partition, ..)| is_confirmed(*partition))
        {
            let what = || format!("{kind:?} {offsets:?}");
            self.shared.journal.note(|| Operation::new(&self.name, Kind::Other).on(TOPIC, partition).with(&what()));
        }
    }

    /// Asks one broker for a partition's leader epoch.
    async fn leader_epoch_at(&self, node: NodeId, partition: i32) -> Option<i32> {
        let own = self.member.client();
        let only_there = Client::unconnected(vec![own.metadata().brokers.get(&node)?.clone()], own.config().clone());
        leader_epoch(&*only_there.refresh(&[TOPIC]).await.ok()?, partition)
    }

    /// Adds the records that a fetch acquired to the history, and returns them. `known` is from before the fetch.
    fn take(
        &self,
        asked: Tick,
        known: &Metadata,
        response: Result<ShareResponse, ClientError>,
    ) -> Result<Vec<Held>, ClientError> {
        let mut history = self.shared.history();
        if matches!(response, Ok(_) | Err(ClientError::Broker { .. })) {
            history.responded();
        }
        let mut held = Vec::new();
        for acquired in response.iter().flat_map(|response| &response.acquired) {
            let (partition, mut records) = (acquired.partition, Vec::new());
            for (offset, count, record) in acquired.records()? {
                let leader_epoch = leader_epoch(known, partition);
                held.push(Held { partition, offset, asked: record.as_ref().map(|_| asked), leader_epoch });
                if let Some(record) = record {
                    history.delivered((partition, offset), count, record.value.clone().unwrap_or_default());
                    records.push(record);
                }
            }
            if let (Some(first), Some(last)) = (records.first(), records.last()) {
                let operation = || Operation::new(&self.name, Kind::Poll).on(TOPIC, partition).for_group(GROUP);
                self.shared.journal.note(|| operation().got(first.offset..last.offset + 1, &records));
            }
        }
        ignore_expected(response.and_then(refusal)).map(|()| held)
    }
}

fn leader_epoch(metadata: &Metadata, partition: i32) -> Option<i32> {
    Some(metadata.topics.get(TOPIC)?.partitions.get(&partition)?.leader_epoch)
}

/// Merges adjacent offsets with the same acknowledge type into ranges.
fn ranges(decided: &[(Held, AcknowledgeType)]) -> Vec<Acknowledgement> {
    let runs =
        decided.chunk_by(|(a, of_a), (b, of_b)| (a.partition, a.offset + 1, of_a) == (b.partition, b.offset, of_b));
    runs.map(|run| (run[0].0.partition, run[0].0.offset..=run[run.len() - 1].0.offset, run[0].1)).collect()
}

/// The first error of a partition that no fault explains.
fn refusal(response: ShareResponse) -> Result<(), ClientError> {
    let error = |(partition, error)| ClientError::Broker { what: format!("{TOPIC}-{partition}"), error };
    // A leader that has reloaded its share state may not know the acknowledged offsets yet, and says INVALID_REQUEST.
    let mut errors = response.errors.into_iter().filter(|(_, error)| *error != ResponseError::InvalidRequest);
    errors.try_for_each(|refused| ignore_expected(Err(error(refused))))
}

/// Ignores the errors that a correct member can get from a cluster that has faults.
fn ignore_expected(outcome: Result<(), ClientError>) -> Result<(), ClientError> {
    use ResponseError::{
        FencedStateEpoch, GroupIdNotFound, InvalidRecordState, InvalidShareSessionEpoch, ShareSessionNotFound,
    };
    let Err(error) = outcome else { return Ok(()) };
    match error.broker_error() {
        Some(
            InvalidRecordState | InvalidShareSessionEpoch | ShareSessionNotFound | FencedStateEpoch | GroupIdNotFound,
        ) => Ok(()),
        _ if is_expected_under_faults(&error) => Ok(()),
        _ => Err(error),
    }
}
