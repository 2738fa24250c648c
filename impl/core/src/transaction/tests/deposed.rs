//! Responses from memory, which wait until the coordinator has confirmed that it has no successor.

use super::*;

/// [`open_at`] epoch 3, on a partition with other replicas.
fn replicated(rules: Rules) -> World {
    let mut w = open_at(rules, 3);
    w.driver.machine.held.require_confirmation(true);
    w
}

fn verify(w: &mut World, producer: Producer) -> Option<TxnResponse> {
    w.ask(TxnRequest::Verify { id: ID.into(), producer, partitions: partitions(&[0]) })
}

#[test]
fn a_repeated_end_waits() {
    guards(Rule::TxnReplyCurrent, None, done(at(4)), |rules| {
        let mut w = replicated(rules);
        assert_eq!(w.end(at(3), true), done(at(4)), "a commit needs no further confirmation");
        w.deliver();
        w.end(at(3), true)
    });
}

#[test]
fn a_producers_repeated_add_waits() {
    guards(Rule::TxnReplyCurrent, None, done(at(3)), |rules| {
        World { version: BEFORE_KIP_890, ..replicated(rules) }.add(at(3))
    });
}

#[test]
fn a_final_refusal_waits() {
    guards(Rule::TxnReplyCurrent, None, refused(ProducerFenced), |rules| replicated(rules).init(Some(SUCCESSOR)));
}

#[test]
fn a_verification_waits_whatever_its_result() {
    let verified = Some(Ok(TxnReply::Missing(partitions(&[]))));
    guards(Rule::TxnVerifyCurrent, None, verified, |rules| verify(&mut replicated(rules), at(3)));
    guards(Rule::TxnVerifyCurrent, None, refused(ProducerFenced), |rules| verify(&mut replicated(rules), at(4)));
}

#[test]
fn a_leaders_add_waits_if_it_stores_nothing() {
    guards(Rule::TxnVerifyCurrent, None, done(at(3)), |rules| replicated(rules).add(at(3)));
}

#[test]
fn a_response_that_is_decided_during_a_round_waits_for_the_next() {
    let mut w = replicated(Rules::all());
    w.add(at(3));
    let before = w.driver.last_token();
    let round = w.driver.machine.held.begin_round().unwrap();
    w.add(at(3));
    let during = w.driver.last_token();
    w.coordinator().step(|c, _, fx| c.held.release(round, fx));
    assert_eq!(w.response(before), done(at(3)));
    assert_eq!(w.response(during), None);
}

#[test]
fn a_coordinator_that_resigns_refuses_what_it_holds() {
    let mut w = replicated(Rules::all());
    w.add(at(3));
    w.fail_over();
    assert_eq!(w.last_response(), refused(NotCoordinator));
}

#[test]
fn a_successor_sends_no_markers_for_an_uncommitted_decision() {
    guards(Rule::TxnLoadCommitted, false, true, |rules| {
        let mut w = open_at(rules, 3);
        w.hold();
        w.end(at(3), true);
        w.fail_over();
        w.next_markers().is_some()
    });
}
