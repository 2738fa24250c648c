//! The first pass over a run. It finds what an event means if only later events show that.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::rules::Rules;
use bellwether_trace::Line;

use crate::reader::Run;
use crate::{kafka, lost};

/// What the first pass has found, by the position of the event in the run.
pub(crate) struct Hindsight {
    /// The controller's decisions that never took effect.
    lost: BTreeSet<usize>,
    /// The `start` that each `launch` of Apache Kafka stands for.
    starts: BTreeMap<usize, Line>,
}

impl Hindsight {
    pub(crate) fn of(run: &Run, rules: Rules) -> Hindsight {
        let lost = &lost::decisions(run, rules) | &kafka::lost_decisions(run);
        Hindsight { starts: kafka::starts(run, &lost), lost }
    }

    /// The events to check. Each comes with the index of its file, and says whether it is a lost decision.
    pub(crate) fn steps<'a>(&'a self, run: &'a Run) -> impl Iterator<Item = (usize, &'a Line, bool)> {
        let lines = run.lines().enumerate();
        lines.map(|(nth, ((file, _), line))| (file, self.starts.get(&nth).unwrap_or(line), self.lost.contains(&nth)))
    }
}
