//! For each rule of groups, a scenario in which a coordinator without the rule violates the model.

use bellwether_core::GroupConfig;
use bellwether_trace::Rule;

use super::{GroupCluster, deposed, subscriptions};

/// A scenario, run on a [`GroupCluster`].
pub type Scenario = fn(&mut GroupCluster);

/// The settings for the scenarios: offsets expire soon, and the initial rebalance is not delayed.
pub fn config() -> GroupConfig {
    GroupConfig {
        initial_rebalance_delay_ms: 0,
        offsets_retention_ms: 20_000,
        offsets_retention_check_ms: 5_000,
        ..GroupConfig::default()
    }
}

/// Each group rule that a broker can lack and a trace can reveal, with the scenario that reveals it.
pub const SCENARIOS: &[(Rule, Scenario)] = &[
    (Rule::CoordinatorReplyCommitted, |c| {
        c.held = true;
        c.beat("a", 0, None, Some(&[]));
    }),
    (Rule::CoordinatorLoadFirst, |c| {
        c.beat("a", 0, None, Some(&[]));
        c.fail_over(|c| _ = c.beat("b", 0, None, Some(&[])));
    }),
    (Rule::MemberEpoch, |c| {
        c.beat("a", 0, None, Some(&[]));
        c.beat("a", 7, None, Some(&[0, 1, 2, 3]));
    }),
    (Rule::MemberPreviousOwned, |c| {
        c.share();
        c.beat("a", 1, None, Some(&[0, 1, 2, 3]));
    }),
    (Rule::MemberNewGroupEpoch, |c| {
        c.beat("a", 0, None, Some(&[]));
        c.beat("b", 0, None, Some(&[]));
    }),
    (Rule::MemberInstanceUnreleased, |c| {
        c.beat("a", 0, Some("i"), Some(&[]));
        c.beat("b", 0, Some("i"), Some(&[]));
    }),
    (Rule::MemberInstanceFenced, |c| {
        c.beat("a", 0, Some("i"), Some(&[]));
        c.beat("a", -2, Some("i"), None);
        c.beat("b", 0, Some("i"), Some(&[]));
        c.beat("a", 1, Some("i"), Some(&[0]));
    }),
    (Rule::MemberStaticReturn, |c| {
        for member in ["a", "b"] {
            c.beat(member, 0, Some("i"), Some(&[]));
            c.commit(member, 1, 0, 10);
            c.beat(member, -2, Some("i"), None);
        }
        c.beat("a", 0, Some("i"), Some(&[]));
        c.commit("a", 1, 0, 5);
    }),
    (Rule::AssignmentRevokeFirst, |c| {
        c.beat("a", 0, None, Some(&[]));
        c.beat("b", 0, None, Some(&[]));
        c.beat("a", 1, None, Some(&[0, 1, 2, 3]));
    }),
    (Rule::AssignmentReleaseFirst, |c| {
        c.beat("a", 0, None, Some(&[]));
        c.beat("b", 0, None, Some(&[]));
    }),
    (Rule::AssignmentOldEpoch, |c| {
        c.beat("a", 0, None, Some(&[]));
        c.beat("b", 0, None, Some(&[]));
        c.beat("a", 1, None, Some(&[0, 1, 2, 3]));
    }),
    (Rule::AssignmentNextEpoch, |c| {
        c.beat("a", 0, None, Some(&[]));
        c.beat("b", 0, None, Some(&[]));
        c.beat("a", 1, None, Some(&[0, 1, 2, 3]));
        for newcomer in ["c", "d"] {
            c.beat(newcomer, 0, None, Some(&[]));
        }
        c.beat("a", 1, None, Some(&[0, 1]));
        for (member, epoch) in [("b", 2), ("c", 3), ("d", 4)] {
            c.beat(member, epoch, None, Some(&[]));
        }
        c.commit("b", 4, 2, 10);
        c.commit("a", 1, 2, 5);
    }),
    (Rule::OffsetsCommitEpoch, |c| {
        c.share();
        c.commit("a", 1, 3, 5);
    }),
    (Rule::OffsetsCommitMember, |c| {
        c.beat("a", 0, None, Some(&[]));
        c.commit("z", 1, 3, 5);
    }),
    (Rule::OffsetsCommitGeneration, |c| {
        let (a, ..) = c.pair();
        c.commit(&a, 1, 0, 5);
    }),
    (Rule::OffsetsCommitCompleting, |c| {
        let a = c.newcomer();
        c.commit(&a, 1, 0, 5);
    }),
    (Rule::OffsetsFetchCommitted, |c| {
        c.beat("a", 0, None, Some(&[]));
        c.held = true;
        c.commit("a", 1, 0, 5);
        c.offset(0);
    }),
    (Rule::OffsetsExpireEmpty, |c| {
        c.beat("a", 0, None, Some(&[]));
        c.commit("a", 1, 0, 5);
        c.pass(30_000);
    }),
    (Rule::GroupNewGeneration, |c| _ = c.pair()),
    (Rule::GroupSyncGeneration, |c| {
        let (a, ..) = c.pair();
        c.sync(&a, 1, None);
    }),
    (Rule::GroupHeartbeatGeneration, |c| {
        let (a, ..) = c.pair();
        c.live(&a, 1);
    }),
    (Rule::GroupStableSameGeneration, |c| {
        let a = c.newcomer();
        c.held = true;
        c.sync(&a, 1, None);
        c.newcomer();
        c.held = false;
        c.replicate();
    }),
    (Rule::GroupSyncCommitted, |c| {
        let a = c.newcomer();
        c.held = true;
        c.sync(&a, 1, None);
        c.fetch(false);
        c.elect(|_| {});
        c.sync(&a, 1, None);
        c.replicate();
    }),
    (Rule::GroupOneAssignment, |c| {
        let (a, b) = c.pair();
        c.join(&a, None);
        c.join(&b, None);
        c.sync(&b, 3, None);
        c.held = true;
        c.assign(&a, 3, None, &[(&a, &[0, 1]), (&b, &[2, 3])]);
        c.assign(&a, 3, None, &[(&a, &[2, 3]), (&b, &[0, 1])]);
        c.held = false;
        c.replicate();
        c.fail_over(|_| {});
        c.commit(&b, 3, 2, 5);
    }),
    (Rule::GroupStoreGeneration, |c| {
        let a = c.newcomer();
        c.sync(&a, 1, None);
        let b = c.newcomer();
        c.join(&a, None);
        c.fail_over(|_| {});
        c.join(&a, None);
        c.assign(&a, 2, None, &[(&a, &[0, 1]), (&b, &[2, 3])]);
    }),
    (Rule::GroupJoinDropsAbsent, |c| {
        let (a, b) = c.pair();
        c.newcomer();
        c.join(&a, None);
        for _ in 0..13 {
            c.live(&b, 2);
            c.pass(5_000);
        }
    }),
    (Rule::GroupStaticJoinRebalances, |c| {
        c.join("", Some("i"));
        let again = c.join("", Some("i")).map(|r| r.member_id.to_string()).unwrap_or_default();
        c.sync(&again, 1, Some("i"));
    }),
    (Rule::GroupChangedJoin, subscriptions::hand_over),
    (Rule::GroupChangedReturn, subscriptions::restart_with_more_topics),
    (Rule::GroupMissedGeneration, subscriptions::miss_a_generation),
    (Rule::MemberSubscriptionEpoch, subscriptions::unsubscribe),
    (Rule::AssignmentRevokeUnsubscribed, subscriptions::unsubscribe_while_revoking),
    (Rule::OffsetsFetchCurrent, deposed::fetch_an_outdated_offset),
];
