//! What a member of a consumer group may do with an epoch that is not its current one.

use super::consumer::Client;
use super::*;
use ResponseError::*;

fn commit_error(w: &mut World, member: &str, epoch: i32, partition: i32) -> Option<ResponseError> {
    let token = w.ask(GroupRequest::Commit(commit(member, epoch, "t", partition, 1, "")));
    w.committed(token)[0]
}

fn partitions_of(client: &Client) -> Vec<i32> {
    client.has.values().flatten().copied().collect()
}

/// The first member has had all partitions in epoch 1, and has half of them in epoch 2.
fn pair(w: &mut World) -> (Client, Client) {
    let (mut a, mut b) = (Client::new("a"), Client::new("b"));
    assert_eq!([a.join(w, &["t"]), b.join(w, &["t"]), a.heartbeat(w), a.heartbeat(w), b.heartbeat(w)], [None; 5]);
    assert_eq!((a.epoch, a.count(), b.count()), (2, 2, 2));
    (a, b)
}

#[test]
fn an_earlier_epoch_commits_only_for_partitions_that_the_member_has_had_since() {
    let mut w = world();
    let (mut a, mut b) = pair(&mut w);
    let (kept, moved) = (partitions_of(&a)[0], partitions_of(&b)[0]);
    assert_eq!([1, 2, 3].map(|epoch| commit_error(&mut w, "a", epoch, kept)), [None, None, Some(StaleMemberEpoch)]);
    assert_eq!(commit_error(&mut w, "a", 1, moved), Some(StaleMemberEpoch));
    assert_eq!([b.leave(&mut w, -1), a.heartbeat(&mut w)], [None; 2]);
    assert_eq!((a.epoch, a.count()), (3, 4));
    for _ in 0..2 {
        assert_eq!([0, 1, 2].map(|epoch| commit_error(&mut w, "a", epoch, kept)), [Some(StaleMemberEpoch), None, None]);
        assert_eq!([1, 2].map(|epoch| commit_error(&mut w, "a", epoch, moved)), [Some(StaleMemberEpoch); 2]);
        w.fail_over();
    }
}

#[test]
fn after_compaction_a_new_coordinator_takes_only_the_current_epoch() {
    let mut w = world();
    let (a, _) = pair(&mut w);
    let last: BTreeMap<_, _> = w.log.records.iter().enumerate().map(|(at, (key, _))| (key.clone(), at)).collect();
    w.log.records = w
        .log
        .records
        .iter()
        .enumerate()
        .filter(|(at, (key, _))| last[key] == *at)
        .map(|(_, record)| record.clone())
        .collect();
    w.fail_over();
    assert_eq!(
        [1, 2].map(|epoch| commit_error(&mut w, "a", epoch, partitions_of(&a)[0])),
        [Some(StaleMemberEpoch), None]
    );
}

#[test]
fn a_member_that_joins_again_keeps_its_epoch_and_its_partitions() {
    let mut w = world();
    let (a, _) = pair(&mut w);
    let mut again = Client::new("a");
    assert_eq!(again.join(&mut w, &["t"]), None);
    assert_eq!((again.epoch, again.has), (a.epoch, a.has));
}

#[test]
fn earlier_releases_allow_neither() {
    let strict =
        GroupConfig { consumer_allows_rejoin: false, consumer_allows_earlier_commits: false, ..GroupConfig::default() };
    let mut w = world_with(strict);
    let (mut a, _) = pair(&mut w);
    assert_eq!(commit_error(&mut w, "a", 1, partitions_of(&a)[0]), Some(StaleMemberEpoch));
    assert_eq!(a.join(&mut w, &["t"]), Some(FencedMemberEpoch));
}
