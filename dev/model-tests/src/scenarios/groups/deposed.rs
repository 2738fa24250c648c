//! A scenario with a coordinator that is cut off, and does not know of its successor.

use bellwether_core::driver::ReadOnlyLog;
use bellwether_core::{GroupCoordinator, GroupRequest, StepContext};
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup;

use super::GroupCluster;
use super::clients::text;
use crate::scenarios::{OFFSETS, record};

/// The successor confirms a commit. Then a client asks the deposed coordinator for the offset.
pub(super) fn fetch_an_outdated_offset(c: &mut GroupCluster) {
    c.commit("", -1, 0, 4);

    let deposed_node = c.replicas.cut_off_leader(&mut c.lines);
    let successor = GroupCoordinator::new(c.config.clone(), c.rules, OFFSETS, c.replicas.leader_epoch());
    let mut deposed = c.driver.depose(successor);
    c.held = true;
    c.load();

    c.commit("", -1, 0, 8);
    let end = c.replicas.end();
    c.replicas.commit(&mut c.lines, end);
    c.coordinator().commit(end);

    let request = OffsetFetchRequestGroup::default().with_group_id(text(&c.group).into()).with_topics(None);
    let caller = c.next_caller(8);
    let log = ReadOnlyLog(|event| record(&mut c.lines, deposed_node, event));
    deposed
        .on(log, StepContext { now: c.now, wall: 0, topics: &c.topics })
        .request(&caller, GroupRequest::Fetch(request));
}
