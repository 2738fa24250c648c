//! Tests what a coordinator on node 1 tells its clients, also once it has a successor on node 2.

use bellwether_model_tests::scenarios::replicas::Replicas;

use super::*;

struct Cluster {
    replicas: Replicas<()>,
    lines: Vec<Line>,
}

impl Cluster {
    fn of(topic: &str, load: impl IntoIterator<Item = Value>) -> Cluster {
        let (replicas, mut lines) = Replicas::of_topic(topic, 2);
        add(&mut lines, 1, load);
        Cluster { replicas, lines }
    }

    /// The leader takes a step, and commits its record.
    fn store(&mut self, step: impl IntoIterator<Item = Value>) {
        step.into_iter().for_each(|fields| self.replicas.trace(&mut self.lines, event(fields)));
        let end = self.replicas.append(&mut self.lines, vec![()]);
        self.replicas.commit(&mut self.lines, end);
    }

    fn fail_over(&mut self, load: impl IntoIterator<Item = Value>) {
        self.replicas.hand_over(&mut self.lines, self.replicas.end());
        add(&mut self.lines, 2, load);
    }
}

fn with_offset_4() -> Cluster {
    let mut cluster = Cluster::of("__consumer_offsets", load(0, 0, None));
    cluster.store([commit(4)]);
    cluster
}

fn after_successor_stores(step: impl IntoIterator<Item = Value>) -> Vec<Line> {
    let mut cluster = with_offset_4();
    cluster.fail_over(load(1, 1, Some(4)));
    cluster.store(step);
    cluster.lines
}

#[test]
fn an_outdated_offset_is_rejected_once_it_is_sent() {
    let lines = after_successor_stores([commit(8)]);
    assert_eq!(verdict_after(&lines, [fetch(4, 1)]), "offsets.fetch-current");
    assert_eq!(verdict_after(&lines, [hold(), fetch(4, 1)]), "accepted");
    assert_eq!(verdict_after(&lines, [hold(), fetch(4, 1), release()]), "offsets.fetch-current");
}

#[test]
fn a_deposed_coordinator_may_happen_to_be_right() {
    assert_eq!(verdict_after(&after_successor_stores([commit(4)]), [fetch(4, 1)]), "accepted");
}

#[test]
fn a_response_from_before_the_failover_may_be_released_after_it() {
    let mut cluster = with_offset_4();
    add(&mut cluster.lines, 1, [hold(), fetch(4, 1)]);
    cluster.fail_over(load(1, 1, Some(4)));
    cluster.store([commit(8)]);
    assert_eq!(verdict_after(&cluster.lines, [release()]), "accepted");
}

#[test]
fn a_pending_offset_of_the_successor_outdates_only_a_stable_fetch() {
    let lines = after_successor_stores([
        json!({"e": "txn-offset-commit", "producer": 1, "group": "g", "epoch": -1, "offsets": offsets(8)}),
        json!({"e": "txn-append", "producer": {"id": 1, "epoch": 0}, "unverified": true}),
    ]);
    let lookup = json!({"e": "stable-fetch", "group": "g", "offsets": offsets(4)});
    assert_eq!(verdict_after(&lines, [fetch(4, 1)]), "not checked: whether coordinators know each open transaction");
    assert_eq!(verdict_after(&lines, [lookup, fetch(4, 1)]), "offsets.fetch-current");
}

#[test]
fn a_coordinator_must_not_go_back_behind_a_commit_that_it_has_confirmed() {
    let mut cluster = with_offset_4();
    cluster.store([commit(8)]);
    let confirmed = json!({"e": "group-reply", "end": 2});
    assert_eq!(verdict_after(&cluster.lines, [fetch(4, 1)]), "accepted");
    assert_eq!(verdict_after(&cluster.lines, [confirmed, fetch(4, 1)]), "offsets.no-stale-read");
}

#[test]
fn each_hold_has_one_response_and_at_most_one_release() {
    let lines = with_offset_4().lines;
    assert!(verdict_after(&lines, [hold(), commit(8)]).contains("must follow `coordinator-hold`"));
    assert!(verdict_after(&lines, [hold(), release()]).contains("must follow `coordinator-hold`"));
    assert!(verdict_after(&lines, [hold(), fetch(4, 1), hold()]).contains("has this number"));
    assert!(verdict_after(&lines, [hold(), fetch(4, 1), release(), release()]).contains("holds no response"));
}

#[test]
fn a_deposed_coordinator_must_not_fence_the_producer_of_its_successor() {
    let mut cluster = Cluster::of("__transaction_state", [load_state(0, 0, None)]);
    cluster.store([init(0)]);
    add(&mut cluster.lines, 1, [stored()]);
    cluster.fail_over([load_state(1, 1, Some(idle(0)))]);
    cluster.store([init(1)]);
    add(&mut cluster.lines, 2, [stored(), json!({"e": "txn-unload"})]);
    let fences = |epoch: i16| {
        let producer = json!({"id": 1, "epoch": epoch});
        json!({"e": "txn-add", "id": "a", "producer": producer, "outcome": {"refuses": "PRODUCER_FENCED"}})
    };
    assert_eq!(verdict_after(&cluster.lines, [fences(1)]), "txn.reply-current");
    assert_eq!(verdict_after(&cluster.lines, [hold(), fences(1)]), "accepted");
    assert_eq!(verdict_after(&cluster.lines, [fences(5)]), "accepted");
}

#[test]
fn each_partition_of_a_commit_in_an_old_epoch_must_be_the_members_since_then() {
    let [gained, kept, foreign] = [0, 1, 2].map(|partition| TopicPartition { partition, ..INPUT });
    let heartbeat = |epoch: i32, assigned: &[TopicPartition]| {
        json!({
            "e": "group-heartbeat", "group": "g", "member": "a", "epoch": epoch, "group_epoch": epoch + 1,
            "target": [{"member": "a", "partitions": assigned}],
            "state": {"epoch": epoch + 1, "previous": epoch, "status": "stable", "assigned": assigned},
        })
    };
    let mut cluster = Cluster::of("__consumer_offsets", load(0, 0, None));
    cluster.store([heartbeat(0, &[kept])]);
    cluster.store([heartbeat(1, &[gained, kept])]);
    let commits = |partitions: &[TopicPartition]| {
        let offsets = Vec::from_iter(partitions.iter().map(|partition| json!({"partition": partition, "offset": 1})));
        let commit = json!({"e": "offset-commit", "group": "g", "member": "a", "epoch": 1, "offsets": offsets});
        verdict_after(&cluster.lines, [commit])
    };
    assert_eq!(commits(&[kept]), "accepted");
    assert_eq!(commits(&[gained, kept]), "offsets.commit-epoch");
    assert_eq!(commits(&[kept, foreign]), "offsets.commit-epoch");
}
