//! Starts of Apache Kafka's brokers, and changes of its active controller. Only later events show what these mean.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Event, Line, LogEnd, NodeId};

use crate::lost::last_record;
use crate::reader::RunEvents;

/// The positions in the run of the decisions that never took effect.
///
/// A controller becomes active only after its epoch has a committed record. So its `activate` settles every earlier
/// epoch: what is not committed by then never will be. That includes whatever a deposed controller decides later.
pub(crate) fn lost_decisions(run: &dyn RunEvents) -> BTreeSet<usize> {
    let activations: BTreeMap<i32, LogEnd> =
        BTreeMap::from_iter(run.outline().filter_map(|(_, line)| match &line.event {
            Event::Activate(activate) => Some((activate.epoch, activate.committed)),
            _ => None,
        }));
    // For each controller: its epoch, and whether one of its decisions in that epoch is lost.
    let mut controllers: BTreeMap<NodeId, (i32, bool)> = BTreeMap::new();
    let (mut lost, mut latest) = (BTreeSet::new(), i32::MIN);
    for (nth, line) in run.outline() {
        if let Event::Activate(activate) = &line.event {
            controllers.insert(line.n, (activate.epoch, false));
            latest = latest.max(activate.epoch);
        }
        let (Some(last), Some((epoch, has_lost))) = (last_record(&line.event), controllers.get_mut(&line.n)) else {
            continue;
        };
        let successor = activations.range(*epoch..).find(|(later, _)| *later > epoch);
        let is_beyond = |offset| successor.is_some_and(|(_, committed)| LogEnd { epoch: *epoch, offset } >= *committed);
        // A decision without a record depends on the earlier ones.
        *has_lost |= *epoch < latest || last.is_some_and(is_beyond);
        if *has_lost {
            lost.insert(nth);
        }
    }
    lost
}

/// The `start` that each `launch` stands for, by its position in the run.
///
/// A process that is killed before its `recover` has written no record, so it had the logs that the next process finds.
/// If no `recover` follows, only a broker's first `launch` has a `start`.
pub(crate) fn starts(run: &dyn RunEvents, lost: &BTreeSet<usize>) -> BTreeMap<usize, Line> {
    let mut starts = BTreeMap::new();
    // For each broker: the broker epoch of its current process, and its launches that wait for a `recover`.
    let mut epochs: BTreeMap<NodeId, Option<i64>> = BTreeMap::new();
    let mut open: BTreeMap<NodeId, Vec<(usize, &Line, bool)>> = BTreeMap::new();
    let start = |line: &Line, logs, clean| Line { event: Event::Start { logs, clean }, ..*line };
    for (nth, line) in run.outline() {
        match &line.event {
            Event::Launch(launch) => {
                let previous = epochs.insert(line.n, None);
                if previous.is_none() {
                    starts.insert(nth, start(line, Vec::new(), false));
                }
                let clean = previous.flatten() == Some(launch.previous_broker_epoch);
                open.entry(line.n).or_default().push((nth, line, clean));
            }
            Event::Register { broker, broker_epoch, .. } if !lost.contains(&nth) => {
                epochs.entry(*broker).and_modify(|epoch| *epoch = Some(*broker_epoch));
            }
            Event::Recover(recover) => {
                for (at, launch, clean) in open.remove(&line.n).unwrap_or_default() {
                    starts.insert(at, start(launch, recover.logs.clone(), clean));
                }
            }
            _ => {}
        }
    }
    starts
}
