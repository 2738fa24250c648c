//! Tries a change to Kafka's protocol: the unclean recovery of KIP-966, which Kafka 4.4 does not have.
//!
//! If every replica of a partition has crashed, none is known to have all records. Kafka then elects the last known
//! leader, although another replica may have more. The KIP lets the controller compare the replicas' logs instead.
//!
//! ```sh
//! cargo run --release -p bellwether-model --example unclean_recovery
//! ```

use bellwether_model::models::{Changed, KafkaAction, KafkaModel as _, KafkaReplication, KafkaState, Replication};
use bellwether_model::replication::{Action, Broker, BrokerId, BrokerSet, Epoch, Log as _, Offset, Packed, PackedLog};
use stateright::{Checker as _, HasDiscoveries, Model as _, Property};

/// Both replicas may crash, and one of them may lose what it has not flushed.
const BOUND: &str = "brokers=2 min-isr=2 records=1 crashes=2 lossy=1 reads=false";

const DURABLE: &str = "acks.all-is-durable";
const RECOVERS: &str = "a recovery keeps an acknowledged record";

type Steps = Vec<String>;

/// How the controller ranks the replicas.
type Rank = fn(&Broker<PackedLog>) -> (Option<Epoch>, Offset);

/// The rank of KIP-966: first the epoch of the last record, and then the length of the log.
fn last_epoch_and_end(Broker { log, .. }: &Broker<PackedLog>) -> (Option<Epoch>, Offset) {
    let last = log.end().checked_sub(1).and_then(|offset| log.record(offset));
    (last.map(|record| record.epoch), log.end())
}

/// The guard: while there is no leader, a replica that may have lost records stays fenced. So Kafka's own election of
/// the last known leader cannot happen.
fn waits_for_recovery(state: &KafkaState, action: &KafkaAction) -> bool {
    let KafkaAction::Shared(Action::Unfence { broker }) = *action else { return true };
    let partition = state.shared().controller();
    partition.leader.is_some() || partition.isr.union(partition.elr).contains(broker)
}

/// Whether a broker runs, has registered, and has read the metadata log up to its registration.
fn is_back(state: &Packed, id: BrokerId) -> bool {
    let broker = &state.brokers[usize::from(id)];
    broker.alive && state.view(id).is_some_and(|view| view.incarnations[usize::from(id)] == broker.incarnation)
}

/// The step: once all replicas are back, the controller elects one of the best. It asks them and elects in one step.
fn recover(state: &KafkaState, rank: Rank) -> Vec<KafkaState> {
    let (shared, partition) = (state.shared(), state.shared().controller());
    let has_no_candidate = partition.isr.union(partition.elr).is_empty();
    if !has_no_candidate || !partition.replicas.iter().all(|id| is_back(shared, id)) {
        return Vec::new();
    }
    let rank_of = |id: BrokerId| rank(&shared.brokers[usize::from(id)]);
    let best = partition.replicas.iter().map(rank_of).max();
    partition.replicas.iter().filter(|id| Some(rank_of(*id)) == best).map(|id| elect(state, id)).collect()
}

fn elect(state: &KafkaState, leader: BrokerId) -> KafkaState {
    let mut partition = *state.shared().controller();
    partition.leader = Some(leader);
    partition.isr = BrokerSet::only(leader);
    partition.fenced = partition.fenced.without(leader);
    partition.last_known_leader = None;
    partition.leader_epoch += 1;
    partition.partition_epoch += 1;

    let mut next = state.clone();
    next.shared_mut().metadata.entries.push(partition);
    next
}

/// A guard that stops everything would also keep every record, so the search must show that a recovery happens.
fn kafka_with_recovery(rank: Rank) -> Result<Changed<KafkaReplication>, String> {
    let can_recover = Property::sometimes(RECOVERS, |_, state: &KafkaState| {
        state.shared().acked_all.end() > 0 && !recover(state, |_| (None, 0)).is_empty()
    });
    Ok(Replication::kafka_within(BOUND)?
        .with_guard(waits_for_recovery)
        .with_step("controller: compares the replicas, and elects the best", move |state| recover(state, rank))
        .with_property(can_recover))
}

/// The steps to a lost record, if there are any.
fn loss(model: Changed<KafkaReplication>) -> Option<Steps> {
    let checker = model.checker().finish_when(HasDiscoveries::AnyOf([DURABLE].into())).spawn_bfs().join();
    let path = checker.discovery(DURABLE);
    assert!(path.is_some() || checker.discovery(RECOVERS).is_some(), "no recovery happens");
    path.map(|path| checker.model().describe(path))
}

fn losses() -> Result<[(&'static str, Option<Steps>); 3], String> {
    Ok([
        ("Kafka 4.4", loss(Replication::kafka_within(BOUND)?.with_guard(|_, _| true))),
        ("Comparing the logs", loss(kafka_with_recovery(last_epoch_and_end)?)),
        // This is tempting, but a follower learns the high watermark only after the producer has got its response.
        ("Comparing the high watermarks", loss(kafka_with_recovery(|broker| (None, broker.high_watermark))?)),
    ])
}

fn main() -> Result<(), String> {
    for (title, loss) in losses()? {
        match loss {
            Some(steps) => println!("{title}: an acknowledged record is lost.\n  {}", steps.join("\n  ")),
            None => println!("{title}: no acknowledged record is lost within the bound."),
        }
    }
    Ok(())
}

#[test]
fn only_comparing_the_logs_keeps_the_record() {
    assert_eq!(losses().unwrap().map(|(_, loss)| loss.is_some()), [true, false, true]);
}
