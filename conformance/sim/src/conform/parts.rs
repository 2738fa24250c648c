//! The parts of a simulated run, and the tasks of all parts but the ordinary simulations.

use std::path::Path;

use bellwether_broker::Rules;

use super::Workload;
use crate::{TIMED_SCENARIOS, USUAL_MS, differential_test, guarantees, play_script, run, scripts, timed_scenario};

/// The default number of seeds of each part.
const GUARANTEE_SEEDS: u64 = 2;
const TIMED_SEEDS: u64 = 2;
const DIFFERENTIAL_SEEDS: u64 = 24;
const FOCUSED_SEEDS: u64 = 24;

/// A part that `--only` can select.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    /// Apache Kafka's recorded responses.
    Responses,
    /// Kafka's guarantees, one by one.
    Guarantees,
    /// Scenarios that check how fast the cluster reacts to one fault.
    Timed,
    /// Comparisons of every field of lookups and fetches with a reference log.
    Differential,
    /// Simulations that are about one subject.
    Focused,
    /// The ordinary simulations.
    Simulations,
}

impl Part {
    /// All parts, in the order in which they run: the quickest first.
    pub const ALL: [Part; 6] =
        [Part::Responses, Part::Guarantees, Part::Timed, Part::Differential, Part::Focused, Part::Simulations];

    /// The part with this name. Its name in ids is accepted too.
    pub fn named(name: &str) -> Option<Part> {
        Part::ALL.into_iter().find(|part| part.name() == name || part.id() == name)
    }

    /// The name that people see.
    pub fn name(self) -> &'static str {
        match self {
            Part::Responses => "responses",
            Part::Guarantees => "guarantees",
            Part::Timed => "timed",
            Part::Differential => "differential",
            Part::Focused => "focused",
            Part::Simulations => "simulations",
        }
    }

    /// What the part checks, in one sentence.
    pub fn about(self) -> &'static str {
        match self {
            Part::Responses => "The broker gives Apache Kafka's recorded responses.",
            Part::Guarantees => "The broker keeps Kafka's guarantees, one by one.",
            Part::Timed => "The cluster reacts to single faults in time.",
            Part::Differential => "Every field of lookups and fetches agrees with a reference log.",
            Part::Focused => "Simulations of restarts, the quorum, transactions or share groups show no anomaly.",
            Part::Simulations => "The model explains each step under random faults, and no client sees an anomaly.",
        }
    }

    /// The name in JSON ids, JUnit names and file names. The parts that a real cluster has too are named as in the ids
    /// of its checks.
    pub fn id(self) -> &'static str {
        match self {
            Part::Responses => "answers",
            Part::Guarantees => "promises",
            Part::Timed | Part::Differential | Part::Focused | Part::Simulations => self.name(),
        }
    }
}

/// One script or one seed of a part.
#[derive(Clone, Copy)]
pub enum Task {
    /// A script of recorded responses, by its name.
    Script(&'static str),
    /// The guarantees, with a seed.
    Guarantees(u64),
    /// A timed scenario, by its name, with a seed.
    Timed(&'static str, u64),
    /// The differential test of a seed.
    Differential(u64),
    /// A simulation that is about one subject.
    Focused(Workload, u64),
}

/// A task that has ended.
pub struct Done {
    /// What was run.
    pub task: Task,
    /// For a script that passed, the number of its responses.
    pub outcome: Result<usize, String>,
}

impl Task {
    /// The tasks of these parts. `seeds` returns the seeds of a part, given its default number of seeds.
    pub(super) fn all(parts: &[Part], seeds: impl Fn(u64) -> Vec<u64>) -> Vec<Task> {
        let scripts = scripts().into_iter().map(Task::Script);
        let timed = |seed| TIMED_SCENARIOS.iter().map(move |name| Task::Timed(name, seed));
        let subjects = [Workload::Restarts, Workload::Quorum, Workload::Transactional, Workload::Shares];
        let focused = |seed| subjects.map(|workload| Task::Focused(workload, seed));
        let all = scripts
            .chain(seeds(GUARANTEE_SEEDS).into_iter().map(Task::Guarantees))
            .chain(seeds(TIMED_SEEDS).into_iter().flat_map(timed))
            .chain(seeds(DIFFERENTIAL_SEEDS).into_iter().map(Task::Differential))
            .chain(seeds(FOCUSED_SEEDS).into_iter().flat_map(focused));
        all.filter(|task| parts.contains(&task.part())).collect()
    }

    /// The part that the task belongs to.
    pub fn part(self) -> Part {
        match self {
            Task::Script(_) => Part::Responses,
            Task::Guarantees(_) => Part::Guarantees,
            Task::Timed(..) => Part::Timed,
            Task::Differential(_) => Part::Differential,
            Task::Focused(..) => Part::Focused,
        }
    }

    /// The name that people see.
    pub fn name(self) -> String {
        self.label(self.part().name())
    }

    /// The id for JSON and JUnit.
    pub fn id(self) -> String {
        self.label(self.part().id())
    }

    fn label(self, part: &str) -> String {
        match self {
            Task::Script(name) => format!("{part}, script {name}"),
            Task::Timed(name, seed) => format!("{part}, {name}, seed {seed}"),
            Task::Focused(workload, seed) => format!("{part},{}, seed {seed}", workload.flag()),
            Task::Guarantees(seed) | Task::Differential(seed) => format!("{part}, seed {seed}"),
        }
    }

    /// The command that reproduces the task.
    pub fn again(self) -> String {
        let only = format!("bellwether conform --only {}", self.part().name());
        match self {
            Task::Script(_) => only,
            Task::Focused(workload, seed) => format!("bellwether conform{} --seed {seed}", workload.flag()),
            Task::Guarantees(seed) | Task::Timed(_, seed) | Task::Differential(seed) => format!("{only} --seed {seed}"),
        }
    }

    /// `out` is the folder for the trace, if it is wanted.
    pub(super) fn run(self, out: Option<&Path>) -> Result<usize, String> {
        let result = match self {
            Task::Script(name) => return play_script(name),
            Task::Guarantees(seed) => guarantees(seed, Rules::all()),
            Task::Timed(name, seed) => timed_scenario(name, seed, Rules::all()),
            Task::Differential(seed) => differential_test(seed, Rules::all()),
            Task::Focused(workload, seed) => run(&workload.simulation(seed, USUAL_MS), Rules::all()),
        };
        let prefix = match self {
            Task::Timed(name, _) => name,
            Task::Focused(workload, _) => workload.flag().trim_start_matches([' ', '-']),
            _ => self.part().id(),
        };
        if let Some(path) = out.map(|out| out.join(format!("{prefix}-{}", result.trace.path.display()))) {
            std::fs::write(&path, result.text()).map_err(|error| format!("{}: {error}", path.display()))?;
        }
        result.complaint().map_or(Ok(0), Err)
    }
}
