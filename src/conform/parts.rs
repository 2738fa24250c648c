//! The parts of a simulated run besides its days: recorded answers, promises, drills, audits and focused days.

use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use bellwether_broker::Rules;
use bellwether_sim::USUAL_MS;

use super::days::Clients;

/// The names of all parts, in the order in which they run: the quickest first.
pub(super) const PARTS: [&str; 6] = ["answers", "promises", "drills", "audits", "focused", "days"];
/// The number of seeds of each, unless --seeds sets another.
const PROMISES: u64 = 2;
const DRILLS: u64 = 2;
const AUDITS: u64 = 24;
const FOCUSED: u64 = 24;

/// One script or one seed of a part.
#[derive(Clone, Copy)]
pub(super) enum Task {
    Script(&'static str),
    Promises(u64),
    Drill(&'static str, u64),
    Audit(u64),
    /// A day that is about one subject.
    Focused(Clients, u64),
}

pub(super) struct Done {
    pub task: Task,
    /// For a script, the number of its answers.
    pub outcome: Result<usize, String>,
}

impl Task {
    /// The tasks of these parts. `seeds` has those for a given default number.
    pub fn all(parts: &[&str], seeds: impl Fn(u64) -> Vec<u64>) -> Vec<Task> {
        let scripts = bellwether_sim::scripts().into_iter().map(Task::Script);
        let drills = |seed| bellwether_sim::DRILLS.iter().map(move |name| Task::Drill(name, seed));
        let subjects = [Clients::Restarts, Clients::Quorum, Clients::Transactional, Clients::Shares];
        let focused = |seed| subjects.map(|own| Task::Focused(own, seed));
        let all = scripts
            .chain(seeds(PROMISES).into_iter().map(Task::Promises))
            .chain(seeds(DRILLS).into_iter().flat_map(drills))
            .chain(seeds(AUDITS).into_iter().map(Task::Audit))
            .chain(seeds(FOCUSED).into_iter().flat_map(focused));
        all.filter(|task| parts.contains(&task.part())).collect()
    }

    pub fn part(self) -> &'static str {
        match self {
            Task::Script(_) => "answers",
            Task::Promises(_) => "promises",
            Task::Drill(..) => "drills",
            Task::Audit(_) => "audits",
            Task::Focused(..) => "focused",
        }
    }

    pub fn name(self) -> String {
        match self {
            Task::Script(name) => format!("answers, script {name}"),
            Task::Drill(name, seed) => format!("drills, {name}, seed {seed}"),
            Task::Focused(clients, seed) => format!("focused,{}, seed {seed}", clients.flag()),
            Task::Promises(seed) | Task::Audit(seed) => format!("{}, seed {seed}", self.part()),
        }
    }

    /// The command that repeats it.
    pub fn again(self) -> String {
        match self {
            Task::Script(_) => "bellwether conform --only answers".to_owned(),
            Task::Focused(clients, seed) => format!("bellwether conform{} --seed {seed}", clients.flag()),
            Task::Promises(seed) | Task::Drill(_, seed) | Task::Audit(seed) => {
                format!("bellwether conform --only {} --seed {seed}", self.part())
            }
        }
    }

    /// `out` is the folder for the trace, if it is wanted.
    fn run(self, out: Option<&Path>) -> Result<usize, String> {
        let outcome = match self {
            Task::Script(name) => return bellwether_sim::play_script(name),
            Task::Promises(seed) => bellwether_sim::promises(seed, Rules::all()),
            Task::Drill(name, seed) => bellwether_sim::drill(name, seed, Rules::all()),
            Task::Audit(seed) => bellwether_sim::audit(seed, Rules::all()),
            Task::Focused(clients, seed) => {
                bellwether_sim::run_scenario(&clients.scenario(seed, USUAL_MS), Rules::all()).0
            }
        };
        let prefix = match self {
            Task::Drill(name, _) => name,
            Task::Focused(clients, _) => clients.flag().trim_start_matches([' ', '-']),
            _ => self.part(),
        };
        if let Some(path) = out.map(|out| out.join(format!("{prefix}-{}", outcome.trace.path.display()))) {
            std::fs::write(&path, outcome.text()).map_err(|error| format!("{}: {error}", path.display()))?;
        }
        outcome.complaint().map_or(Ok(0), Err)
    }
}

/// Runs tasks side by side, and returns those that ended, in their order.
pub(super) fn run(
    tasks: &[Task],
    threads: usize,
    fail_fast: bool,
    out: Option<&Path>,
    stop: &AtomicBool,
    tick: impl Fn() + Sync,
) -> Vec<Done> {
    let (next, has_failed, done) = (AtomicUsize::new(0), AtomicBool::new(false), Mutex::new(Vec::new()));
    let work = || {
        while !(stop.load(Ordering::Relaxed) || fail_fast && has_failed.load(Ordering::Relaxed)) {
            let index = next.fetch_add(1, Ordering::Relaxed);
            let Some(task) = tasks.get(index).copied() else { return };
            let outcome = task.run(out);
            has_failed.fetch_or(outcome.is_err(), Ordering::Relaxed);
            done.lock().unwrap_or_else(|poisoned| poisoned.into_inner()).push((index, Done { task, outcome }));
            tick();
        }
    };
    std::thread::scope(|scope| (0..threads).for_each(|_| drop(scope.spawn(work))));
    let mut done = done.into_inner().unwrap_or_else(|poisoned| poisoned.into_inner());
    done.sort_by_key(|(index, _)| *index);
    done.into_iter().map(|(_, done)| done).collect()
}
