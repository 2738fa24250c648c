//! Offsets in transactions, as a new coordinator finds them in the log.

use super::*;

/// The log has an offset of this producer's transaction.
fn pending(w: &mut World, producer: i64, offset: i64) {
    let mut other = world();
    other.commit("", -1, "t", offset);
    let (key, value) = &other.log.records[0];
    w.driver.machine.replay_in_transaction(producer, key, value.as_ref()).unwrap();
}

#[test]
fn the_latest_record_that_is_committed_counts_whatever_the_order_of_the_markers() {
    for (markers, expected) in
        [([(1, true), (2, true)], 20), ([(2, true), (1, true)], 20), ([(2, false), (1, true)], 10)]
    {
        let mut w = world();
        pending(&mut w, 1, 10);
        pending(&mut w, 2, 20);
        assert_eq!(w.offset("t"), -1);
        markers.iter().for_each(|(producer, commit)| w.driver.machine.replay_marker(*producer, *commit));
        assert_eq!(w.offset("t"), expected, "{markers:?}");
        pending(&mut w, 1, 30);
        w.commit("", -1, "t", 5);
        w.driver.machine.replay_marker(1, true);
        assert_eq!(w.offset("t"), 5);
    }
}

#[test]
fn an_offset_does_not_expire_while_a_newer_one_is_pending() {
    let mut w = world();
    w.commit("", -1, "t", 5);
    pending(&mut w, 1, 10);
    w.pass(2 * w.config.offsets_retention_ms as Millis);
    assert_eq!(w.offset("t"), 5);
    w.driver.machine.replay_marker(1, false);
    w.pass(w.config.offsets_retention_check_ms);
    assert_eq!(w.offset("t"), -1);
}
