//! Scenarios of cooperative rebalancing (KIP-429), and of subscriptions that change.

use super::GroupCluster;
use super::clients::subscription;

/// Two partitions move from a follower to the leader, in two rebalances.
pub(super) fn hand_over(c: &mut GroupCluster) {
    let (a, b) = c.pair();
    for (generation, owned, shares) in [(3, &[][..], [&[][..], &[0, 1, 2, 3]]), (4, &[0, 1, 2, 3], [&[], &[2, 3]])] {
        c.join_owning(&a, &[]);
        c.join_owning(&b, owned);
        c.assign(&a, generation, None, &[(&a, shares[0]), (&b, shares[1])]);
    }
    // A client commits what it revokes in the generation that has taken it away.
    c.commit(&b, 4, 0, 5);
    c.join_owning(&b, &[2, 3]);
    c.join_owning(&a, &[]);
    c.assign(&a, 5, None, &[(&a, &[0, 1]), (&b, &[2, 3])]);
}

/// A static member has all of `t` in generation 1.
fn static_member(c: &mut GroupCluster) -> String {
    let id = c.join("", Some("i")).map(|r| r.member_id.to_string()).unwrap_or_default();
    c.sync(&id, 1, Some("i"));
    id
}

/// A static member restarts with one more topic (KAFKA-12759).
pub(super) fn restart_with_more_topics(c: &mut GroupCluster) {
    static_member(c);
    c.join_with("", Some("i"), subscription(&["t", "u"], &[], -1));
}

/// A static member restarts between the two rebalances of a handover.
pub fn restart_while_revoking(c: &mut GroupCluster) {
    let a = static_member(c);
    c.newcomer();
    c.join_with(&a, Some("i"), subscription(&["t"], &[("t", &[0, 1, 2, 3])], 1));
    c.assign(&a, 2, Some("i"), &[(&a, &[0, 1])]);
    c.join("", Some("i"));
}

/// A static member misses a rebalance, and then joins with the partitions that it had before.
pub(super) fn miss_a_generation(c: &mut GroupCluster) {
    let a = static_member(c);
    let b = c.newcomer();
    for _ in 0..12 {
        c.live(&a, 1);
        c.pass(5_000);
    }
    c.sync(&b, 2, None);
    c.join_with(&a, Some("i"), subscription(&["t"], &[("t", &[0, 1, 2, 3])], 1));
}

/// KIP-848: a member unsubscribes from a topic that the group goes on reading.
pub(super) fn unsubscribe(c: &mut GroupCluster) {
    c.share();
    c.subscribe("a", 2, &[]);
}

/// KIP-848: a member changes its topic while it is revoking partitions.
pub(super) fn unsubscribe_while_revoking(c: &mut GroupCluster) {
    c.beat("a", 0, None, Some(&[]));
    c.beat("b", 0, None, Some(&[]));
    c.beat("a", 1, None, Some(&[0, 1, 2, 3]));
    c.subscribe("a", 1, &["u"]);
    c.beat("a", 1, None, Some(&[]));
}
