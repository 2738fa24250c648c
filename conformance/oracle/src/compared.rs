//! Removes the differences between an event and the model's that do not matter.

use bellwether_trace::{Event, PartitionState, RecoveredLog};

use super::names::Names;

/// Normalises an event for comparison with the model's event `expected`: equivalent values are made equal.
pub(super) fn as_compared(names: &Names, expected: &Event, event: &Event) -> Event {
    let mut event = event.clone();
    for (traced, expected) in assignments(&mut event).into_iter().zip(assignments(&mut expected.clone())) {
        adopt_replica_order(names, traced, expected);
    }
    match (&mut event, expected) {
        // Clients are checked outside the model.
        (Event::Produce { producer: traced, .. }, Event::Produce { producer: expected, .. }) => {
            traced.clone_from(expected)
        }
        (Event::Duplicate { producer: traced, .. }, Event::Duplicate { producer: expected, .. }) => {
            traced.clone_from(expected)
        }
        (
            Event::Read { fetch_offset: position, leader_epoch: knows, last_fetched_epoch: read, .. },
            Event::Read { fetch_offset, leader_epoch, last_fetched_epoch, .. },
        ) => (*position, *knows, *read) = (*fetch_offset, *leader_epoch, *last_fetched_epoch),
        // The model ignores the order of the assignment.
        (Event::Reassign { target: Some(traced), .. }, _) => traced.sort_unstable(),
        // Metadata offsets that map to the same entry of the model are equivalent.
        (Event::Apply { metadata_offset: traced, .. }, Event::Apply { metadata_offset: expected, .. })
            if names.index(*traced) == names.index(*expected) =>
        {
            *traced = *expected;
        }
        // A log that was never written to may be missing.
        (Event::Start { logs: traced, .. }, Event::Start { logs: expected, .. }) => {
            let empty = |l: &RecoveredLog| l.log_end == 0 && l.high_watermark == 0 && l.epochs.is_empty();
            if traced.is_empty() && expected.iter().all(empty) {
                traced.clone_from(expected);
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

/// If the event and the model have the same replicas, gives the event the model's order, which is ascending. The model
/// does not track the order. An empty list in an event stands for the original assignment.
fn adopt_replica_order(names: &Names, traced: &mut PartitionState, expected: &PartitionState) {
    let mut replicas = if traced.replicas.is_empty() { names.created().to_vec() } else { traced.replicas.clone() };
    replicas.sort_unstable();
    if replicas == expected.replicas {
        traced.replicas = replicas;
    }
}
