//! The rules that keep a partition with one owner where Apache Kafka does not.

use bellwether_trace::Rule;

use super::consumer::Client;
use super::*;
use ResponseError::*;

/// Runs a scenario with all rules, and without this one.
fn check<T: PartialEq + std::fmt::Debug>(rule: Rule, scenario: fn(&mut World) -> T, with: T, without: T) {
    assert_eq!(scenario(&mut world()), with, "with {rule}");
    assert_ne!(with, without);
    #[cfg(any(debug_assertions, feature = "mutants"))]
    {
        let mut w = world();
        w.driver.machine.rules = Rules::without(rule);
        assert_eq!(scenario(&mut w), without, "without {rule}");
    }
}

fn commit_error(w: &mut World, member: &str, epoch: i32, partition: i32) -> Option<ResponseError> {
    let token = w.ask(GroupRequest::Commit(commit(member, epoch, "t", partition, 1, "")));
    w.committed(token)[0]
}

/// The first member has given up the partitions 2 and 3 in epoch 1, but has not reported that. Two more members have
/// joined since, so it must give up partition 1 as well.
fn before_second_revocation(w: &mut World) -> [Client; 4] {
    let [mut a, mut b, mut c, mut d] = ["a", "b", "c", "d"].map(Client::new);
    assert_eq!([a.join(w, &["t"]), b.join(w, &["t"]), a.heartbeat(w), c.join(w, &["t"]), d.join(w, &["t"])], [None; 5]);
    assert_eq!((a.epoch, &a.has[&1]), (1, &BTreeSet::from([0, 1])));
    [a, b, c, d]
}

#[test]
fn a_second_revocation_fences_late_commits_for_the_first_and_delays_nobody() {
    let scenario = |w: &mut World| {
        let [mut a, mut others @ ..] = before_second_revocation(w);
        assert_eq!((a.heartbeat(w), a.count()), (None, 1));
        others.iter_mut().for_each(|other| assert_eq!(other.heartbeat(w), None));
        assert_eq!(others.iter().map(Client::count).sum::<usize>(), 2, "the first two partitions are free at once");
        w.fail_over();
        for (epoch, partition) in [(1, 0), (1, 1), (a.epoch, 0), (a.epoch, 1)] {
            assert_eq!(commit_error(w, "a", epoch, partition), None, "it still has partition {partition}");
        }
        let outcome = (a.epoch, commit_error(w, "a", 1, 2));
        assert_eq!((a.heartbeat(w), a.epoch), (None, 4));
        outcome
    };
    check(Rule::AssignmentNextEpoch, scenario, (2, Some(StaleMemberEpoch)), (1, None));
}

#[test]
fn a_member_that_misses_the_start_of_its_second_revocation_is_not_fenced() {
    let mut w = world();
    let [mut a, ..] = before_second_revocation(&mut w);
    w.consumer_heartbeat(a.request());
    let stale = Client { has: [(1, [0, 1, 2].into())].into(), epoch: 1, ..Client::new("a") };
    assert_eq!(error(w.consumer_heartbeat(stale.request()).error_code), Some(FencedMemberEpoch));
    // After a lost response, a client sends all fields.
    let full = a.joining(&["t"]).with_member_epoch(1).with_topic_partitions(Some(owned(&a.has)));
    assert_eq!((a.take(w.consumer_heartbeat(full)), a.epoch, a.count()), (None, 2, 1));
}

#[test]
fn a_second_revocation_must_end_within_the_rebalance_timeout() {
    let mut w = world();
    let [mut a, ..] = before_second_revocation(&mut w);
    w.pass(20_000);
    let has = a.has.clone();
    assert_eq!(a.heartbeat(&mut w), None);
    a.has = has;
    w.pass(20_000);
    assert_eq!(a.heartbeat(&mut w), None);
    w.pass(15_000);
    assert_eq!(a.heartbeat(&mut w), Some(UnknownMemberId));
}

#[test]
fn the_next_coordinator_hands_out_the_assignment_that_the_members_got() {
    let scenario = |w: &mut World| {
        let (a, b, _) = w.pair();
        w.join(&a);
        w.join(&b);
        w.log.held = true;
        let follower = w.sync(&b, 3, &[]);
        w.sync(&a, 3, &[(&a, b"0"), (&b, b"1")]);
        let again = w.sync(&a, 3, &[(&a, b"1"), (&b, b"0")]);
        w.log.held = false;
        w.replicate();
        assert_eq!([again, follower].map(|token| w.synced(token).assignment), ["0", "1"]);
        w.fail_over();
        let last = w.sync(&a, 3, &[]);
        w.synced(last).assignment
    };
    check(Rule::GroupOneAssignment, scenario, "0".into(), "1".into());
}

#[test]
fn an_assignment_from_a_lost_generation_does_not_displace_the_current_one() {
    let scenario = |w: &mut World| {
        let (a, _) = w.newcomer();
        w.sync(&a, 1, &[(&a, b"all")]);
        let (b, _) = w.newcomer();
        let lost = w.join(&a);
        assert_eq!(w.joined(lost).generation_id, 2);
        w.fail_over();
        let again = w.join(&a);
        let current = w.joined(again).generation_id;
        let late = w.sync(&a, 2, &[(&a, b"half"), (&b, b"half")]);
        let timely = w.sync(&a, current, &[(&a, b"all")]);
        (current, error(w.synced(late).error_code), w.synced(timely).assignment)
    };
    check(Rule::GroupStoreGeneration, scenario, (3, Some(IllegalGeneration), "all".into()), (2, None, "half".into()));
}

/// The client joins with the instance id `i`, or leaves temporarily.
fn as_static(w: &mut World, client: &mut Client, epoch: i32) {
    let request = client.joining(&["t"]).with_instance_id(Some(text("i"))).with_member_epoch(epoch);
    assert_eq!(client.take(w.consumer_heartbeat(request)), None);
}

#[test]
fn a_static_member_gets_a_new_epoch_only_if_it_returns_after_its_successor() {
    let scenario = |w: &mut World| {
        let epochs = ["a", "a", "b", "c"].map(|id| {
            let mut client = Client::new(id);
            as_static(w, &mut client, 0);
            let epoch = client.epoch;
            as_static(w, &mut client, -2);
            epoch
        });
        assert_eq!(epochs, [1; 4]);
        w.fail_over();
        let mut a = Client::new("a");
        as_static(w, &mut a, 0);
        assert_eq!((a.count(), commit_error(w, "a", a.epoch, 0)), (4, None));
        (a.epoch, commit_error(w, "a", 1, 0))
    };
    check(Rule::MemberStaticReturn, scenario, (2, Some(StaleMemberEpoch)), (1, None));
}

#[test]
fn a_static_member_does_not_regain_an_earlier_epoch_by_returning() {
    let scenario = |w: &mut World| {
        let (mut a, mut b) = (Client::new("a"), Client::new("b"));
        as_static(w, &mut a, 0);
        assert_eq!([b.join(w, &["t"]), a.heartbeat(w), a.heartbeat(w), b.heartbeat(w)], [None; 4]);
        assert_eq!([commit_error(w, "b", 2, 3), b.leave(w, -1), a.heartbeat(w)], [None; 3]);
        assert_eq!(commit_error(w, "a", 1, 3), Some(StaleMemberEpoch));
        as_static(w, &mut a, -2);
        as_static(w, &mut a, 0);
        assert_eq!((a.epoch, a.count()), (3, 4));
        commit_error(w, "a", 1, 3)
    };
    check(Rule::MemberStaticReturn, scenario, Some(StaleMemberEpoch), None);
}
