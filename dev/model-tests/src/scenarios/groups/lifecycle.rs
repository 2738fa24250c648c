//! Longer scenarios of both group protocols, without violations.

use bellwether_core::GroupRequest;
use bellwether_wire::messages::OffsetDeleteRequest;
use bellwether_wire::messages::offset_delete_request::{OffsetDeleteRequestPartition, OffsetDeleteRequestTopic};

use super::clients::{commit_request, text};
use super::{GroupCluster, subscriptions};

/// Both protocols, static members, rejected requests, a coordinator that loses uncommitted records, and expiring
/// offsets.
pub fn lifecycle(c: &mut GroupCluster) {
    c.beat("a", 0, None, Some(&[]));
    c.commit("a", 1, 0, 3);
    c.offset(0);
    c.share();
    c.commit("a", 1, 3, 5);
    c.commit("a", 2, 0, 4);
    c.commit("b", 2, 2, 2);
    c.commit("z", 2, 2, 9);
    c.beat("a", 1, None, Some(&[0, 1, 2, 3]));
    c.beat("z", 2, None, Some(&[]));
    c.beat("s", 0, Some("i"), Some(&[]));
    c.beat("x", 0, Some("i"), Some(&[]));
    c.beat("s", -2, Some("i"), None);
    c.beat("x", 0, Some("i"), Some(&[]));
    c.beat("s", 3, Some("i"), Some(&[]));
    c.offset(2);
    // Uncommitted records are lost with the coordinator.
    c.held = true;
    c.commit("b", 2, 2, 3);
    c.offset(2);
    c.held = false;
    c.fail_over(|c| _ = c.beat("b", 2, None, None));
    c.offset(2);
    c.beat("a", -1, None, None);
    let rest = c.given("b", 2);
    c.beat("b", 2, None, Some(&rest));
    // A member gets back partitions that it was about to revoke (KAFKA-19449).
    c.group = "back".into();
    c.beat("a", 0, None, Some(&[]));
    c.beat("b", 0, None, Some(&[]));
    c.beat("a", 1, None, Some(&[0, 1, 2, 3]));
    c.beat("b", -1, None, None);
    c.beat("a", 1, None, Some(&[0, 1]));
    // A member must revoke more partitions after the first revocation, and misses the response with its next epoch.
    c.group = "more".into();
    c.beat("a", 0, None, Some(&[]));
    c.beat("b", 0, None, Some(&[]));
    c.beat("a", 1, None, Some(&[0, 1, 2, 3]));
    c.beat("c", 0, None, Some(&[]));
    c.beat("d", 0, None, Some(&[]));
    c.beat("a", 1, None, Some(&[0, 1]));
    c.beat("a", 1, None, Some(&[0]));
    c.group = "classic".into();
    let (a, b) = c.pair();
    c.commit(&a, 1, 0, 5);
    c.commit(&a, 2, 0, 5);
    c.live(&a, 1);
    c.live("nobody", 2);
    c.sync(&b, 1, None);
    c.offset(0);
    let third = c.newcomer();
    c.commit(&a, 2, 0, 6);
    c.join(&a, None);
    c.join(&b, None);
    c.commit(&third, 3, 0, 7);
    c.sync(&a, 3, None);
    c.fail_over(|_| {});
    c.commit(&third, 3, 0, 7);
    c.leave(&third);
    c.join(&a, None);
    c.join(&b, None);
    c.sync(&a, 4, None);
    c.offset(0);
    c.group = "static".into();
    let one = c.join("", Some("i")).map(|r| r.member_id.to_string()).unwrap_or_default();
    let two = c.join("", Some("i")).map(|r| r.member_id.to_string()).unwrap_or_default();
    c.sync(&two, 2, Some("i"));
    c.sync(&one, 2, Some("i"));
    let three = c.join("", Some("i")).map(|r| r.member_id.to_string()).unwrap_or_default();
    c.commit_static(&two, 2, "i");
    c.refuses = true;
    c.commit_static(&three, 2, "i");
    c.join("", Some("i"));
    c.refuses = false;
    c.commit_static(&three, 2, "i");
    c.sync("nobody", 2, None);
    c.join("", None);
    let four = c.newcomer();
    c.sync(&four, 2, None);
    migrate(c);
    // All members time out, then the offsets expire.
    c.pass(70_000);
    c.fail_over(|_| {});
    c.group = "missed".into();
    subscriptions::miss_a_generation(c);
    c.group = "topics".into();
    subscriptions::unsubscribe_while_revoking(c);
}

/// Members of classic groups migrate to KIP-848 one by one, and back.
fn migrate(c: &mut GroupCluster) {
    c.group = "moves".into();
    let (a, b) = c.pair();
    c.commit(&a, 2, 0, 3);
    // A change that cannot be stored has no effect.
    c.refuses = true;
    c.beat("c", 0, None, Some(&[]));
    c.refuses = false;
    c.beat("c", 0, None, Some(&[]));
    c.live(&a, 2);
    c.commit(&a, 2, 0, 4);
    c.join_owning(&a, &[0, 1, 2, 3]);
    c.sync(&a, 2, None);
    c.fail_over(|_| {});
    c.join_owning(&a, &[0, 1]);
    c.sync(&a, 3, None);
    c.commit(&a, 2, 0, 4);
    c.commit(&a, 3, 0, 4);
    c.join(&b, None);
    c.sync(&b, 3, None);
    c.beat("c", 3, None, Some(&[]));
    c.newcomer();
    c.offset(0);
    // The last KIP-848 member leaves, and the coordinator fails before the others have rejoined.
    c.refuses = true;
    c.beat("c", -1, None, None);
    c.refuses = false;
    c.beat("c", -1, None, None);
    c.fail_over(|_| {});
    c.commit(&a, 4, 0, 5);
    c.join(&a, None);
    c.join(&b, None);
    c.pass(11_000);
    c.sync(&a, 5, None);
    // A static member is replaced by one of the other protocol, in both directions.
    c.group = "moves, static".into();
    c.join("", Some("i"));
    c.beat("x", 0, Some("i"), Some(&[]));
    c.newcomer();
    c.join("", Some("i"));
    c.join("", Some("i"));
}

/// Rare requests: repeated ones, duplicate partitions, and an explicit retention time for offsets.
pub fn edge_cases(c: &mut GroupCluster) {
    c.beat("s", 0, Some("i"), Some(&[]));
    c.beat("s", -2, Some("i"), None);
    c.beat("s", -2, Some("i"), None);
    c.group = "simple".into();
    // The last duplicate wins. Use many, so that their order cannot survive by chance.
    let mut twice = commit_request(&c.group, "", -1, 0, 0);
    let rows = &mut twice.topics[0].partitions;
    *rows = (0..40).map(|i| rows[0].clone().with_partition_index(i % 4).with_committed_offset(i.into())).collect();
    c.ask(9, GroupRequest::Commit(twice));
    c.offset(3);
    let mut kept = commit_request(&c.group, "", -1, 1, 7);
    kept.retention_time_ms = 50_000;
    c.ask(4, GroupRequest::Commit(kept));
    c.fail_over(|_| {});
    c.offset(1);
    let mut topic = OffsetDeleteRequestTopic::default();
    topic.name = text("t").into();
    topic.partitions = [1, 1].map(|i| OffsetDeleteRequestPartition::default().with_partition_index(i)).into();
    let mut request = OffsetDeleteRequest::default();
    (request.group_id, request.topics) = (text(&c.group).into(), vec![topic]);
    c.ask(0, GroupRequest::DeleteOffsets(request));
    c.fail_over(|_| {});
    c.offset(3);
}
