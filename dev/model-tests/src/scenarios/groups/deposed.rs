//! A scenario with a coordinator that is cut off, and does not know of its successor.

use bellwether_core::{GroupCoordinator, GroupEffect, GroupRequest, Machine, StepContext};
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup;

use super::GroupCluster;
use super::clients::text;
use crate::scenarios::{OFFSETS, record};

/// The successor confirms a commit. Then a client asks the deposed coordinator for the offset.
pub(super) fn fetch_an_outdated_offset(c: &mut GroupCluster) {
    c.commit("", -1, 0, 4);

    let deposed_node = c.replicas.cut_off_leader(&mut c.lines);
    let successor = GroupCoordinator::new(c.config.clone(), c.rules, OFFSETS, c.replicas.leader_epoch());
    let mut deposed = std::mem::replace(&mut c.coordinator, successor);
    c.held = true;
    c.load();

    c.commit("", -1, 0, 8);
    let end = c.replicas.end();
    c.replicas.commit(&mut c.lines, end);
    c.step(|successor, at, fx| successor.high_watermark(at, end, fx));

    let request = OffsetFetchRequestGroup::default().with_group_id(text(&c.group).into()).with_topics(None);
    let (token, caller) = c.next_caller(8);
    let at = StepContext { now: c.now, wall: 0, topics: &c.topics };
    let mut fx = Vec::new();
    deposed.held().expect("a group coordinator holds responses").require_confirmation(true);
    deposed.request(&at, token, &caller, GroupRequest::Fetch(request), &mut fx);
    for effect in fx {
        if let GroupEffect::Trace(event) = effect {
            record(&mut c.lines, deposed_node, event);
        }
    }
}
