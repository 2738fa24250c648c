//! The number of a classic group's generation is committed before the members learn it.

use bellwether_trace::Rule;

use super::*;
use crate::tests::guards;
use ResponseError::*;

/// Both members of a stable group in generation 2 join again. Returns their ids and their requests.
fn rebalance(w: &mut World, before_joining: impl FnOnce(&mut MemoryLog)) -> ([String; 2], [Token; 2]) {
    let (a, b, _) = w.pair();
    before_joining(&mut w.log);
    let joins = [w.join(&a), w.join(&b)];
    ([a, b], joins)
}

#[test]
fn a_join_and_its_repetition_wait_for_the_commit() {
    guards(Rule::GroupStoreGeneration, [true; 3], [false; 3], |rules| {
        let mut w = world();
        w.driver.machine.rules = rules;
        let ([_, b], [first, second]) = rebalance(&mut w, |log| log.held = true);
        let joins = [first, second, w.join(&b)];
        let waiting = joins.map(|join| w.waits(join));
        w.replicate();
        assert_eq!(joins.map(|join| w.joined(join).generation_id), [3; 3]);
        waiting
    });
}

#[test]
fn after_a_failover_the_members_keep_their_last_assignment_and_skip_the_lost_number() {
    let mut w = world();
    let ([a, b], [lost, _]) = rebalance(&mut w, |_| ());
    assert_eq!(w.joined(lost).generation_id, 3);
    w.fail_over();
    w.fail_over();
    assert_eq!((w.state(), w.heartbeat(&b, 2), w.heartbeat(&a, 3)), ("Stable".into(), None, Some(IllegalGeneration)));
    let sync = w.sync(&b, 2, &[]);
    assert_eq!(w.synced(sync).assignment, "b");

    let joins = [w.join(&a), w.join(&b)];
    assert_eq!(joins.map(|join| w.joined(join).generation_id), [4, 4]);
}

#[test]
fn an_assignment_that_names_a_stranger_is_accepted_after_a_failover() {
    let mut w = world();
    let (a, b, _) = w.pair();
    w.fail_over();
    w.join(&a);
    w.join(&b);
    let sync = w.sync(&a, 3, &[(&a, b"a"), (&b, b"b"), ("stranger", b"none")]);
    assert_eq!((w.synced(sync).error_code, w.state()), (0, "Stable".into()));
}

#[test]
fn members_join_again_if_the_number_cannot_be_stored() {
    let mut w = world();
    let ([a, b], refused) = rebalance(&mut w, |log| log.broken = Some(NotEnoughReplicas));
    let responses = refused.map(|join| w.joined(join));
    assert_eq!(responses.each_ref().map(|r| error(r.error_code)), [Some(CoordinatorNotAvailable); 2]);
    assert_eq!(responses.map(|r| r.member_id.to_string()), [a.clone(), b.clone()]);

    w.log.broken = None;
    let joins = [w.join(&a), w.join(&b)];
    assert_eq!(joins.map(|join| w.joined(join)).map(|r| (r.error_code, r.generation_id)), [(0, 4); 2]);
}

#[test]
fn the_wait_for_the_commit_does_not_count_against_the_sessions() {
    let mut w = world();
    let ([a, _], _) = rebalance(&mut w, |log| log.held = true);
    w.pass(4_000);
    w.replicate();
    w.pass(9_000);
    assert_eq!(w.heartbeat(&a, 3), None);
}
