//! The kinds of failure that have a finding.

use crate::coordinator::Known;

const fn finding(kind: &'static str) -> Known {
    Known { kind, page: "specs/findings/group-coordinator.md" }
}

const fn earlier(kind: &'static str) -> Known {
    Known { kind, page: "specs/findings/consumer-groups.md" }
}

pub const KNOWN: &[Known] = &[
    finding("load: whole: a downgraded group is stable with an unread partition"),
    finding("load: whole: sessions of the type consumer"),
    finding("load: whole: sessions of the type share"),
    finding("load: whole: sessions of the type streams"),
    finding("load: whole: subscribedTopics of the type classic"),
    finding("rejected: the event group-upgrade: The assignment of g in the log is"),
    finding("thrown: fromClassicGroup: No value present"),
    finding("violated: group.sync-committed"),
    finding("load: compacted: subscriptionType of the type consumer"),
    finding("load: compacted without tombstones: subscriptionType of the type consumer"),
    finding("thrown: initializeShareGroupState: Cannot invoke"),
    finding("thrown: assertValidTransition: Group g should be in one of"),
    finding("load: whole: a stable group has lost members without a rebalance"),
    finding("load: whole: a stable group has more members than group.max.size"),
    finding("differs: a member that has returned is removed again"),
    earlier("load: whole: a generation has a second assignment"),
    earlier("violated: member.static-return"),
    earlier("violated: group.store-generation"),
    earlier("violated: group.changed-return"),
    earlier("violated: group.missed-generation"),
    earlier("violated: offsets.by-owner, without a rule of ours"),
    earlier("violated: offsets.forward, without a rule of ours"),
    earlier("violated: assignment.one-owner, without a rule of ours"),
];
