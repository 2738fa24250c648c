//! A member of the share group: one process after another, each of which leaves or crashes at some time.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_client::share::{Acknowledgement, Answer, ShareMember, Verdict};
use bellwether_client::{Client, ClientError, ResponseError};
use bellwether_env::sim::Chance;
use bellwether_env::time;
use bellwether_trace::NodeId;

use super::{GROUP, LOCK, Shared, TOPIC};
use crate::history::Tick;
use crate::journal::{Kind, Operation};
use crate::load::is_excusable;

/// A record that a member believes it holds.
#[derive(Clone, Copy)]
struct Held {
    partition: i32,
    offset: i64,
    /// When the fetch that acquired the record began. None for an offset without a record.
    asked: Option<Tick>,
}

struct Process<'a> {
    name: String,
    member: ShareMember,
    shared: &'a Shared,
    chance: &'a mut Chance,
    /// The records that the member holds, by the broker that delivered them.
    held: BTreeMap<NodeId, Vec<Held>>,
}

/// Runs until it is aborted, or until it gets an error that no fault explains.
pub(super) async fn run(
    client: Client,
    shared: Arc<Shared>,
    number: u8,
    limit: (i32, bool),
    mut chance: Chance,
) -> Vec<String> {
    let name = format!("share member {number}");
    for life in 1.. {
        let mut member = ShareMember::new(&client, GROUP, TOPIC, life << 8 | u128::from(number));
        (member.max_records, member.strict) = limit;
        let (name, held) = (name.clone(), BTreeMap::new());
        let mut process = Process { name, member, shared: &shared, chance: &mut chance, held };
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
        self.chance.below(calls) == 0 && !self.shared.is_draining()
    }

    async fn live(&mut self) -> Result<(), ClientError> {
        while !(self.shared.is_pausing() || self.once_in(40)) {
            if self.once_in(60) {
                return Ok(());
            }
            excuse(self.member.heartbeat().await)?;
            for node in self.member.leaders().await {
                self.visit(node).await?;
            }
            if self.once_in(25) {
                let asked = self.shared.history().asks();
                let answer = self.member.repeat().await;
                self.take(asked, answer)?;
            }
            let work = if self.once_in(30) { LOCK } else { Duration::ZERO };
            time::sleep(work + Duration::from_millis(5 + self.chance.below(60))).await;
        }
        // A member that leaves before it closes its share sessions keeps using them while the group looks empty.
        let leaves_first = self.once_in(2);
        if leaves_first {
            excuse(self.member.leave().await)?;
            time::sleep(Duration::from_millis(self.chance.below(300))).await;
            for node in self.member.sessions() {
                self.visit(node).await?;
            }
        }
        for node in self.member.sessions() {
            let decided = self.decide(node, false);
            let answer = self.member.acknowledge(node, &ranges(&decided), true).await;
            self.confirm(&decided, &answer);
            excuse(answer.and_then(refusal))?;
        }
        if leaves_first { Ok(()) } else { excuse(self.member.leave().await) }
    }

    /// Acknowledges the records that the member holds from a broker, and fetches more.
    async fn visit(&mut self, node: NodeId) -> Result<(), ClientError> {
        let apart = self.once_in(3);
        let decided = self.decide(node, apart);
        if apart && !decided.is_empty() {
            let answer = self.member.acknowledge(node, &ranges(&decided), false).await;
            self.confirm(&decided, &answer);
            return excuse(answer.and_then(refusal));
        }
        let asked = self.shared.history().asks();
        let answer = self.member.fetch(node, &ranges(&decided)).await;
        self.confirm(&decided, &answer);
        let acquired = self.take(asked, answer)?;
        self.held.entry(node).or_default().extend(acquired);
        Ok(())
    }

    /// Chooses how to acknowledge each record that the member holds from a broker. Some records are kept for later.
    fn decide(&mut self, node: NodeId, may_renew: bool) -> Vec<(Held, Verdict)> {
        let mut held = self.held.remove(&node).unwrap_or_default();
        if !self.member.sessions().contains(&node) {
            return Vec::new();
        }
        // A record whose lock expired may have been delivered again. Keep only its latest delivery.
        held.reverse();
        held.sort_by_key(|held| (held.partition, held.offset));
        held.dedup_by_key(|held| (held.partition, held.offset));
        let (mut decided, mut verdict) = (Vec::new(), Some(Verdict::Accept));
        for (nth, held) in held.into_iter().enumerate() {
            if nth == 0 || self.chance.below(4) == 0 {
                verdict = match if self.shared.is_draining() { u64::MAX } else { self.chance.below(12) } {
                    0..=2 => Some(Verdict::Release),
                    3 => Some(Verdict::Reject),
                    4 => Some(Verdict::Renew).filter(|_| may_renew),
                    _ => Some(Verdict::Accept),
                };
            }
            let verdict = if held.asked.is_some() { verdict } else { Some(Verdict::Gap) };
            match verdict {
                None | Some(Verdict::Renew) => self.held.entry(node).or_default().push(held),
                Some(Verdict::Accept | Verdict::Reject) => {
                    self.shared.history().finishes((held.partition, held.offset))
                }
                Some(_) => {}
            }
            decided.extend(verdict.map(|verdict| (held, verdict)));
        }
        decided
    }

    /// Adds the acknowledgements that an answer confirms to the history.
    fn confirm(&self, decided: &[(Held, Verdict)], answer: &Result<Answer, ClientError>) {
        let is_confirmed = |partition| answer.as_ref().is_ok_and(|answer| answer.confirmed.contains(&partition));
        for (Held { partition, offset, asked }, verdict) in decided {
            if let (Some(asked), Verdict::Accept | Verdict::Reject, true) = (asked, verdict, is_confirmed(*partition)) {
                self.shared.history().finished((*partition, *offset), *asked);
            }
        }
        for (partition, offsets, verdict) in
            ranges(decided).into_iter().filter(|(partition, ..)| is_confirmed(*partition))
        {
            let what = || format!("{verdict:?} {offsets:?}");
            self.shared.journal.note(|| Operation::new(&self.name, Kind::Other).on(TOPIC, partition).with(&what()));
        }
    }

    /// Adds what a fetch acquired to the history, and returns it.
    fn take(&self, asked: Tick, answer: Result<Answer, ClientError>) -> Result<Vec<Held>, ClientError> {
        let mut history = self.shared.history();
        if matches!(answer, Ok(_) | Err(ClientError::Broker { .. })) {
            history.answered();
        }
        let mut held = Vec::new();
        for acquired in answer.iter().flat_map(|answer| &answer.acquired) {
            let (partition, mut records) = (acquired.partition, Vec::new());
            for (offset, count, record) in acquired.records()? {
                held.push(Held { partition, offset, asked: record.as_ref().map(|_| asked) });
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
        excuse(answer.and_then(refusal)).map(|()| held)
    }
}

/// Merges adjacent offsets with the same acknowledge type into ranges.
fn ranges(decided: &[(Held, Verdict)]) -> Vec<Acknowledgement> {
    let runs =
        decided.chunk_by(|(a, of_a), (b, of_b)| (a.partition, a.offset + 1, of_a) == (b.partition, b.offset, of_b));
    runs.map(|run| (run[0].0.partition, run[0].0.offset..=run[run.len() - 1].0.offset, run[0].1)).collect()
}

/// The first error of a partition that no fault explains.
fn refusal(answer: Answer) -> Result<(), ClientError> {
    let error = |(partition, error)| ClientError::Broker { what: format!("{TOPIC}-{partition}"), error };
    // A leader that has reloaded its share state may not know the acknowledged offsets yet, and says INVALID_REQUEST.
    let mut errors = answer.errors.into_iter().filter(|(_, error)| *error != ResponseError::InvalidRequest);
    errors.try_for_each(|refused| excuse(Err(error(refused))))
}

/// Ignores the errors that a correct member can get from a cluster that has faults.
fn excuse(outcome: Result<(), ClientError>) -> Result<(), ClientError> {
    use ResponseError::{
        FencedStateEpoch, GroupIdNotFound, InvalidRecordState, InvalidShareSessionEpoch, ShareSessionNotFound,
    };
    let Err(error) = outcome else { return Ok(()) };
    match error.broker_error() {
        Some(
            InvalidRecordState | InvalidShareSessionEpoch | ShareSessionNotFound | FencedStateEpoch | GroupIdNotFound,
        ) => Ok(()),
        _ if is_excusable(&error) => Ok(()),
        _ => Err(error),
    }
}
