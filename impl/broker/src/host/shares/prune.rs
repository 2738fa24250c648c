//! Removes the records of `__share_group_state` that no share coordinator needs. The topic has neither compaction nor
//! retention, because only the coordinator knows which updates a snapshot has replaced.

use std::sync::{Arc, Weak};

use bellwether_core::share::ShareCoordinator;
use bellwether_env::time;
use bellwether_trace::Event;

use crate::host::{Led, Shard};
use crate::runtime::Runtime;

type Coordinator = Shard<ShareCoordinator, Led>;

/// Prunes in each interval in which the log has grown, until the coordinator ends.
pub(super) async fn regularly(coordinator: Weak<Coordinator>, runtime: Arc<Runtime>) {
    let mut pruned_end = 0;
    loop {
        time::sleep(runtime.config.duration("share.coordinator.state.topic.prune.interval.ms")).await;
        let Some(coordinator) = coordinator.upgrade() else { return };
        let end = || coordinator.look(|machine| machine.map(ShareCoordinator::log_end));
        let Some(below) = end() else { return };
        if below > pruned_end
            && let Some(records) = snapshot_all(&coordinator).await
        {
            runtime.record([Event::SharePrune { tp: coordinator.log.replica.tp, below }]);
            if coordinator.log.replica.delete_records(below).is_ok() {
                pruned_end = below + records;
            }
        }
    }
}

/// Writes a snapshot of every state. Returns the number of records, once they are committed.
async fn snapshot_all(coordinator: &Coordinator) -> Option<i64> {
    let (mut last, mut records) = (None, 0);
    loop {
        let mut written = Vec::new();
        let reply = coordinator.ask_with(None, last, |machine, at, token, after, fx| {
            written = machine.snapshots(at, token, after.as_ref(), fx);
        });
        reply.ok()?.get().await?.ok()?;
        records += written.len() as i64;
        last = written.pop();
        if last.is_none() {
            return Some(records);
        }
    }
}
