//! Warns when the broker does something that can make a client fail or wait here, but not on Apache Kafka.
//!
//! `docs/fails-only-here.md` lists these cases. Clients retry, so each warning is logged only once.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Arguments;

use bellwether_trace::{ErrorCode, Event, GroupJoin};
use bellwether_wire::messages::ApiKey;
use parking_lot::Mutex;

/// The most warnings of one kind. Clients choose the names in them, so there could be any number.
const MOST_OF_A_KIND: usize = 20;

/// The warnings that this process has logged, by kind.
static LOGGED: Mutex<BTreeMap<&str, BTreeSet<String>>> = Mutex::new(BTreeMap::new());

/// Warns that the broker applies the deviation with this id.
pub(crate) fn deviation(id: &'static str, what: Arguments<'_>) {
    once(id, format!("{what}. Apache Kafka differs here: see `bellwether spec {id}`"));
}

/// Warns if a request is refused because its version is too old (KIP-896).
pub(crate) fn removed_version(api: ApiKey, version: i16) {
    let Some(oldest) = bellwether_wire::api::versions(api).map(|versions| versions.served_from) else { return };
    if !(0..oldest).contains(&version) {
        return;
    }
    // The first version of these was only in the early access to share groups.
    let is_of_share_groups = matches!(
        api,
        ApiKey::ShareGroupHeartbeat | ApiKey::ShareGroupDescribe | ApiKey::ShareFetch | ApiKey::ShareAcknowledge
    );
    let release = if is_of_share_groups { "4.1" } else { "4.0" };
    let warning = format!(
        "a client has sent {api:?} version {version}, which Apache Kafka {release} has removed, so its connection is \
         closed. The oldest version is {oldest}: upgrade the client, or configure it for a newer Kafka"
    );
    once("removed versions", warning);
}

/// Warns if a group coordinator's step treats a classic member differently from Kafka. `next` is the following event of
/// the same step.
pub(crate) fn group_step(event: &Event, next: Option<&Event>) {
    let Event::GroupSubscribe(change) = event else { return };
    let group = String::from_iter(change.group.chars().take(200));
    let has_restarted = matches!(next, Some(Event::GroupJoin(GroupJoin { replaces: Some(_), .. })));
    if change.error == ErrorCode::UnknownMemberId {
        let what = format_args!("a member of the group {group:?} has missed a generation, and loses its partitions");
        deviation("broker.static-changes", what);
    } else if has_restarted && (change.interrupts || change.before.topics != change.after.topics) {
        let what = format_args!(
            "the group {group:?} rebalances, because a static member has restarted with other topics, or while it was \
             giving up partitions"
        );
        deviation("broker.static-changes", what);
    }
}

fn once(kind: &'static str, warning: String) {
    let mut logged = LOGGED.lock();
    let of_kind = logged.entry(kind).or_default();
    if of_kind.len() < MOST_OF_A_KIND && !of_kind.contains(&warning) {
        tracing::warn!("{warning}");
        of_kind.insert(warning);
    }
}
