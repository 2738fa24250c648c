//! The part of an event that concerns one partition.

use std::borrow::Cow;
use std::collections::BTreeMap;

use bellwether_trace::{Change, Event, RecoveredLog, TopicPartition};

/// An event, split by partition. A broker's start or fencing lists thousands of partitions, and the work for each
/// partition must not grow with that list.
pub(super) struct Projections<'a> {
    /// The event without its list.
    rest: Cow<'a, Event>,
    logs: BTreeMap<TopicPartition, Vec<RecoveredLog>>,
    changes: BTreeMap<TopicPartition, Vec<Change>>,
}

impl<'a> Projections<'a> {
    pub(super) fn of(event: &'a Event) -> Self {
        let mut split = Projections { rest: Cow::Borrowed(event), logs: BTreeMap::new(), changes: BTreeMap::new() };
        if has_list(event) {
            let (logs, changes) = lists(split.rest.to_mut());
            for log in logs.map(std::mem::take).unwrap_or_default() {
                split.logs.entry(log.tp).or_default().push(log);
            }
            for change in changes.map(std::mem::take).unwrap_or_default() {
                split.changes.entry(change.tp).or_default().push(change);
            }
        }
        split
    }

    pub(super) fn on(&self, tp: TopicPartition) -> Cow<'_, Event> {
        let mut event = Cow::Borrowed(&*self.rest);
        if has_list(&event) {
            match lists(event.to_mut()) {
                (Some(logs), _) => logs.extend(self.logs.get(&tp).into_iter().flatten().cloned()),
                (_, Some(changes)) => changes.extend(self.changes.get(&tp).into_iter().flatten().cloned()),
                _ => {}
            }
        }
        event
    }
}

/// The event as one partition sees it.
pub(super) fn project(event: &Event, tp: TopicPartition) -> Cow<'_, Event> {
    if has_list(event) { Cow::Owned(Projections::of(event).on(tp).into_owned()) } else { Cow::Borrowed(event) }
}

fn has_list(event: &Event) -> bool {
    use Event::{Configure, Fence, Register, ShutDown, Start, Unfence};
    matches!(event, Start { .. } | Register { .. } | Fence { .. } | Unfence { .. } | ShutDown { .. } | Configure { .. })
}

fn lists(event: &mut Event) -> (Option<&mut Vec<RecoveredLog>>, Option<&mut Vec<Change>>) {
    match event {
        Event::Start { logs, .. } => (Some(logs), None),
        Event::Register { changes, .. }
        | Event::Fence { changes, .. }
        | Event::Unfence { changes, .. }
        | Event::ShutDown { changes, .. }
        | Event::Configure { changes, .. } => (None, Some(changes)),
        _ => (None, None),
    }
}
