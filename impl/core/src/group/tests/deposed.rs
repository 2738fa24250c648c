//! OffsetFetch waits until the coordinator has confirmed that it has no successor.

use super::*;
use crate::tests::guards;

/// A coordinator whose partition has other replicas.
fn replicated(rules: Rules) -> World {
    let mut w = world();
    w.driver.machine = GroupCoordinator::new(w.config.clone(), rules, TopicPartition::default(), 0);
    w.load();
    w.driver.machine.held.require_confirmation(true);
    w
}

#[test]
fn offset_fetch_waits() {
    guards(Rule::OffsetsFetchCurrent, true, false, |rules| {
        let mut w = replicated(rules);
        let token = w.ask(GroupRequest::Fetch(fetch(Some("t"), None, -1)));
        w.waits(token)
    });
}

#[test]
fn the_response_has_the_offsets_from_before_its_round() {
    let mut w = replicated(Rules::all());
    w.commit("", -1, "t", 4);
    let token = w.ask(GroupRequest::Fetch(fetch(Some("t"), None, -1)));
    let round = w.driver.machine.held.begin_round().unwrap();
    let later = w.commit("", -1, "t", 8);
    assert_eq!(w.committed(later), [None], "commits do not wait for the round");
    w.coordinator().step(|c, _, fx| c.held.release(round, fx));
    let Some(GroupResponse::Fetch(response)) = w.driver.response(token) else { panic!("no response") };
    assert_eq!(response.topics[0].partitions[0].committed_offset, 4);
}

#[test]
fn a_coordinator_that_resigns_shows_no_offsets() {
    let mut w = replicated(Rules::all());
    let token = w.ask(GroupRequest::Fetch(fetch(Some("t"), None, -1)));
    w.fail_over();
    let Some(GroupResponse::Fetch(response)) = w.driver.response(token) else { panic!("no response") };
    assert_eq!(error(response.error_code), Some(ResponseError::NotCoordinator));
    assert!(response.topics.is_empty());
}
