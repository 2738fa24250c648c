//! Model-based tests of replication.
//!
//! The model has one partition. A [`Path`] runs one copy of the model for each partition, and takes the steps of a whole
//! broker, such as a crash, in all copies together (`steps`). It writes its events as it goes, and `replay` follows those
//! events in the core. A random walk ends with a recovery of the cluster (`recovery`).

mod choices;
mod clients;
mod recovery;
mod replay;
mod scripts;
mod steps;
mod trace;

use bellwether_env::sim::Rng;
use bellwether_model::replication::{Action, BrokerId, Config, EpochRuns, Rules, State, advance};
use bellwether_oracle::{Batches, Names, Nodes};
use bellwether_trace::{Event, Line, NodeId, TopicPartition};

use super::{Mismatch, ModelPath};
pub use replay::{DrivenCluster, Refused, replay_trace};
pub use scripts::late_messages;

/// The parameters of a path.
#[derive(Clone, Debug)]
pub struct Plan {
    /// Number of brokers. Their node ids are 1, 2, …; the controller is node 100 or, if combined, node 1.
    pub brokers: NodeId,
    /// Whether node 1 is the controller as well.
    pub combined: bool,
    /// Number of partitions.
    pub partitions: i32,
    /// min.insync.replicas.
    pub min_isr: u32,
    /// unclean.leader.election.enable.
    pub unclean: bool,
    /// Eligible leader replicas.
    pub elr: bool,
    /// Whether a crash may lose unflushed records.
    pub lossy: bool,
    /// Number of brokers that start without replicas: the last ones.
    pub spares: NodeId,
    /// Include operator actions: reassignments, controlled shutdowns, configuration changes, forced elections.
    pub operators: bool,
    /// The rules of the model.
    pub rules: Rules,
    /// Make the path replayable, by excluding choices that the broker's state machines do not have. For example, they
    /// respond to produce requests in offset order, and their metadata log has no records without an event.
    pub drivable: bool,
    /// Number of random steps.
    pub steps: usize,
}

impl Plan {
    /// Three brokers and a separate controller, with one partition. The path is replayable, and has no random steps.
    pub const BASE: Plan = Plan {
        brokers: 3,
        combined: false,
        partitions: 1,
        min_isr: 2,
        unclean: false,
        elr: false,
        lossy: false,
        spares: 0,
        operators: false,
        rules: Rules::ALL,
        drivable: true,
        steps: 0,
    };
}

/// A path of a cluster in the model: the trace so far, the state of the nodes, and one state of the model for each
/// partition.
#[derive(Clone, Debug)]
pub struct Path {
    run: String,
    plan: Plan,
    config: Config,
    rng: Rng,
    /// Random numbers for client choices, separate so that they do not influence the steps.
    client_rng: Rng,
    nodes: Nodes,
    partitions: Vec<(TopicPartition, Names, State<EpochRuns>)>,
    /// The batch boundaries of each partition.
    batches: Vec<Batches>,
    lines: Vec<Line>,
    lamport: u64,
}

impl Path {
    /// A random walk: starts the nodes, creates the partitions, takes the plan's number of random steps, and lets the
    /// cluster recover.
    pub fn new(seed: u64, plan: Plan) -> Self {
        let mut path = Path::started(format!("walk-{seed}"), seed, plan);
        for _ in 0..path.plan.steps {
            path.random_step();
        }
        path.heal();
        path
    }

    fn started(run: String, seed: u64, plan: Plan) -> Self {
        // In the state machines, leaders forget followers that have restarted.
        let answers_orphans = !plan.drivable;
        let config =
            Config { rules: plan.rules, answers_orphans, refused_epochs: true, ..Config::oracle().with_elr(plan.elr) };
        let mut path = Path {
            run,
            plan,
            config,
            rng: Rng::new(seed),
            client_rng: Rng::new(!seed),
            nodes: Nodes::default(),
            partitions: Vec::new(),
            batches: Vec::new(),
            lines: Vec::new(),
            lamport: 1000,
        };
        path.begin();
        path
    }

    /// Starts the nodes, creates one partition, and applies its metadata on every replica: the starting point of a
    /// search.
    pub fn scripted(run: &str, plan: Plan) -> Self {
        let mut path = Path::started(run.into(), 0, Plan { partitions: 1, ..plan });
        // Superseded messages may arrive late.
        path.config.budget.stale = u32::MAX;
        path.config.answers_orphans = true;
        let replicas: Vec<BrokerId> = path.state().ids().collect();
        for broker in replicas {
            path.take(0, Action::Apply { broker, index: 0 });
        }
        let (_, names, state) = &mut path.partitions[0];
        let all: Vec<NodeId> = (1..=path.plan.brokers).collect();
        path.nodes.assign(names, state, &all).expect("the brokers are registered");
        path
    }

    /// Takes a step if it is possible, and returns whether it was. With `behind`, an `Apply` uses the metadata entry at
    /// that distance from the last entry.
    pub fn try_take(&mut self, action: Action, behind: Option<u32>) -> bool {
        let state = &self.partitions[0].2;
        let action = match (action, behind) {
            (Action::Apply { broker, .. }, Some(behind)) => {
                Action::Apply { broker, index: state.metadata.last_index() - behind }
            }
            _ => action,
        };
        let possible = advance(&mut state.clone(), &action, &self.config).is_ok();
        if possible {
            self.take(0, action);
        }
        possible
    }

    /// Changes the last event, to add details about clients that the model does not include.
    pub fn amend(&mut self, say: impl FnOnce(&mut Event)) {
        if let Some(line) = self.lines.last_mut() {
            say(&mut line.event);
        }
    }

    /// Adds a broker event that is not a step of the model.
    pub fn say(&mut self, broker: BrokerId, event: impl FnOnce(TopicPartition) -> Event) {
        let (tp, names, _) = &self.partitions[0];
        let (node, event) = (names.node(broker), event(*tp));
        self.emit(node, event);
    }

    /// The leader of the first partition deletes its committed records, if it has any. No step may follow, since the
    /// model's logs keep deleted records.
    pub fn end_with_deletion(&mut self) -> bool {
        let state = &mut self.partitions[0].2;
        let Some(broker) = state.current_leader() else { return false };
        let end = state.brokers[usize::from(broker)].high_watermark;
        let deletes = end > 0 && advance(state, &Action::Delete { broker, end }, &self.config).is_ok();
        if deletes {
            self.say(broker, |tp| Event::LogStart { tp, log_start: end.into() });
        }
        deletes
    }

    /// Truncates the trace to this number of lines.
    pub fn truncate(&mut self, lines: usize) {
        self.lines.truncate(lines);
        self.lamport = self.lines.last().map_or(self.lamport, |line| line.l);
    }

    /// The state of the first partition.
    pub fn state(&self) -> &State<EpochRuns> {
        &self.partitions[0].2
    }

    fn controller(&self) -> NodeId {
        if self.plan.combined { 1 } else { 100 }
    }

    /// The events.
    pub fn lines(&self) -> &[Line] {
        &self.lines
    }
}

impl ModelPath for Path {
    fn trace(&self) -> Vec<u8> {
        self.one_file()
    }

    fn replay(&self, rules: bellwether_core::Rules) -> Result<(), Mismatch> {
        let mismatch = |Refused { at, event, why }| Mismatch { step: at, difference: format!("{event}: {why}") };
        replay_trace(&self.lines, rules).map(drop).map_err(mismatch)
    }

    /// Only the last events, because these paths are long.
    fn describe(&self, last: usize) -> String {
        let lines = &self.lines[..=last.min(self.lines.len() - 1)];
        let line = |line: &Line| format!("\n{}: node {}: {:?}", line.s, line.n, line.event);
        format!("{:?}{}", self.plan, String::from_iter(lines[lines.len().saturating_sub(13)..].iter().map(line)))
    }
}
