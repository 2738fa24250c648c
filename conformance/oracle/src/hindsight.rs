//! The first pass over a run. It finds what an event means if only later events show that.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::rules::Rules;
use bellwether_trace::{Event, Line};

use crate::reader::RunEvents;
use crate::{kafka, lost, quorum};

/// What the first pass has found, by the position of the event in the run.
pub(crate) struct Hindsight {
    /// The controller's decisions that never took effect.
    lost: BTreeSet<usize>,
    /// The `start` that each `launch` of Apache Kafka stands for.
    starts: BTreeMap<usize, Line>,
}

impl Hindsight {
    pub(crate) fn of(run: &dyn RunEvents, rules: Rules) -> Hindsight {
        let lost = &lost::decisions(run, rules) | &kafka::lost_decisions(run);
        Hindsight { starts: kafka::starts(run, &lost), lost }
    }

    /// The events to check. Each comes with the index of its file, and says whether it is a lost decision.
    pub(crate) fn steps<'a>(&'a self, run: &'a dyn RunEvents) -> impl Iterator<Item = (usize, Cow<'a, Line>, bool)> {
        run.events().enumerate().map(|(nth, (file, line))| {
            (file, self.starts.get(&nth).map_or(line, Cow::Borrowed), self.lost.contains(&nth))
        })
    }
}

/// Whether the first pass looks at this event. It sees no others, so that they need not be kept in memory.
pub(crate) fn needs(event: &Event) -> bool {
    let is_of_start = matches!(event, Event::Start { .. } | Event::Launch(_) | Event::Recover(_) | Event::Activate(_));
    is_of_start || matches!(event, Event::Apply { .. }) || lost::last_record(event).is_some() || quorum::handles(event)
}
