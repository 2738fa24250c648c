//! Removes the differences between an event and the model's that do not matter.

use bellwether_trace::{Event, NodeId, PartitionState, RecoveredLog};

use super::names::Names;

/// Normalises an event for comparison with the model's event `due`: equivalent values are made equal.
pub(super) fn as_compared(names: &Names, due: &Event, event: &Event) -> Event {
    let mut event = event.clone();
    for (is, due) in assignments(&mut event).into_iter().zip(assignments(&mut due.clone())) {
        same_order(names, is, due);
    }
    match (&mut event, due) {
        // Clients are checked outside the model.
        (Event::Produce { producer: is, .. }, Event::Produce { producer: due, .. }) => is.clone_from(due),
        (Event::Duplicate { producer: is, .. }, Event::Duplicate { producer: due, .. }) => is.clone_from(due),
        (
            Event::Read { fetch_offset: position, leader_epoch: knows, last_fetched_epoch: read, .. },
            Event::Read { fetch_offset, leader_epoch, last_fetched_epoch, .. },
        ) => (*position, *knows, *read) = (*fetch_offset, *leader_epoch, *last_fetched_epoch),
        // The model ignores the order of the assignment.
        (Event::Reassign { target: Some(is), .. }, _) => is.sort_unstable(),
        // Metadata offsets that map to the same entry of the model are equivalent.
        (Event::Apply { metadata_offset: is, .. }, Event::Apply { metadata_offset: due, .. })
            if names.index(*is) == names.index(*due) =>
        {
            *is = *due;
        }
        // A log that was never written to may be missing.
        (Event::Start { logs: is, .. }, Event::Start { logs: due, .. }) => {
            let empty = |l: &RecoveredLog| l.log_end == 0 && l.high_watermark == 0 && l.epochs.is_empty();
            if is.is_empty() && due.iter().all(empty) {
                is.clone_from(due);
            }
        }
        _ => {}
    }
    event
}

/// The parts of an event that contain the partition's replicas.
pub fn assignments(event: &mut Event) -> Vec<&mut PartitionState> {
    match event {
        Event::Register { changes, .. }
        | Event::Fence { changes, .. }
        | Event::Unfence { changes, .. }
        | Event::ShutDown { changes, .. }
        | Event::Configure { changes, .. } => changes.iter_mut().map(|c| &mut c.state).collect(),
        Event::Elect { change, .. } | Event::Reassign { change, .. } => vec![&mut change.state],
        Event::Apply { state, .. } => vec![state],
        Event::AlterPartition { completed, .. } => completed.iter_mut().collect(),
        _ => Vec::new(),
    }
}

/// Gives `is` the replica order of `due` if both have the same replicas, because the model does not track the order. An
/// empty list in `is` stands for the original assignment.
fn same_order(names: &Names, is: &mut PartitionState, due: &PartitionState) {
    let ascending = |nodes: &[NodeId]| {
        let mut nodes = nodes.to_vec();
        nodes.sort_unstable();
        nodes
    };
    let stated = if is.replicas.is_empty() { names.created() } else { &is.replicas };
    if ascending(stated) == due.replicas {
        is.replicas.clone_from(&due.replicas);
    }
}
