//! Ties the model of consumer groups to `groups-consumer.spec` and `groups-classic.spec`.
//!
//! This file has what the two protocols share: the versions of the coordinator's log, and the committed offsets. The
//! modules [`consumer`] and [`classic`] add the membership.

pub mod classic;
pub mod consumer;

use bellwether_model::bound::line;
use bellwether_model::engine::Explore;
use bellwether_model::groups::scopes::{self, BASE};
use bellwether_model::groups::state::MEMBERS;
use bellwether_model::groups::step::deposed_view;
use bellwether_model::groups::{
    Action, Bound, Client, Config, Group, Groups, MemberId, ReplyKind, RequestKind, State, mutants,
};
use stateright::Model;

use crate::spec::Spec;
use crate::structure::{Structure, Value};
use crate::theorems::{Models, Ties};
use crate::tie::{Calls, Check, Step, Tie, names};

names!(Shared {
    sorts: client, member, partition, offset, version, serial;
    symbols: place, pending, end, stored_offset, last_serial, awaited, commit_response, commit_awaits, offset_commit,
        deposed_offset;
    actions: begin_batch, replicate, fail_over, send_commit, accept_commit, confirm, drop_commit_response,
        fetch_offset, expire_offsets;
});

/// The most versions of the group. Their numbers start again whenever the whole log is committed.
const VERSIONS: usize = 8;
/// The most epochs or generations, and the most commits on one path.
const NUMBERS: usize = 16;

/// Two clients that read one record of one partition, and one late request.
const LATE_READS: Bound = Bound { partitions: 1, records: 1, late: 1, ..BASE };

/// The bounds in which a deposed coordinator responds, and a second failover loses what the first has kept.
fn failover_bounds(consumer: bool) -> [Bound; 3] {
    let base = Bound { consumer, failovers: 1, late: 0, ..LATE_READS };
    [
        Bound { deposed: 2, ..base },
        Bound { deposed: 2, instances: 2, expiries: 1, records: 0, ..base },
        Bound { deposed: 1, loads_uncommitted: consumer, failovers: 2, ..base },
    ]
}

/// What one protocol adds to the tie.
trait Protocol: Sized + Send + Sync + 'static {
    /// The value of [`Bound::consumer`].
    const IS_CONSUMER: bool;
    /// The bounds that are checked in addition to those of a scope, which have few commits.
    const BOUNDS: &[Bound];

    fn new(spec: &Spec) -> Result<Self, String>;

    /// Like [`Tie::explain`]. The theorem leaves out no step.
    fn explain(tie: &GroupTie<Self>, before: &Node, action: Action, after: &Node, calls: &mut Calls);

    /// Like [`Tie::map`], for the sorts and symbols that only this protocol has.
    fn map(tie: &GroupTie<Self>, node: &Node, out: &mut Structure);

    /// Like [`Tie::unmapped`].
    fn unmapped(tie: &GroupTie<Self>) -> Vec<usize>;
}

/// Whether a bound of a scope or a mutant gets a tie. The specifications have no cooperative clients and no
/// subscriptions. [`failover_bounds`] has the deposed coordinators, and the largest groups are left to `check`.
fn is_tied(bound: &Bound) -> bool {
    let has_subscriptions = bound.cooperative || bound.subscriptions > 0;
    let is_about_failovers = bound.deposed > 0 || bound.loads_uncommitted;
    !has_subscriptions && !is_about_failovers && bound.members <= 3 && bound.partitions <= 2
}

/// The ties for the bounds with this protocol.
fn ties<P: Protocol>(spec: &Spec, models: Models) -> Ties {
    let (mut bounds, rules) = models.bounds(scopes::bounds, |rule| mutants::mutant(rule).map(|mutant| mutant.bound));
    bounds.retain(is_tied);
    if matches!(models, Models::Scope(_)) {
        bounds.extend(P::BOUNDS);
        bounds.extend(failover_bounds(P::IS_CONSUMER));
    }
    let tie = |bound: Bound| {
        let mut model = Groups::new(bound);
        model.config.rules = rules;
        Ok(Box::new(GroupTie { model, shared: Shared::of(spec)?, protocol: P::new(spec)? }) as Box<dyn Check>)
    };
    bounds.into_iter().filter(|bound| bound.consumer == P::IS_CONSUMER).map(tie).collect()
}

/// A state of the model, with the numbers that the specification has and the model lacks.
///
/// The search tells nodes apart only by `state`. The other fields name things or are no longer read, so they do not
/// change which steps the specification allows.
#[derive(Clone)]
struct Node {
    state: State,
    /// The group in each version, including the versions that are no longer in the log.
    versions: Vec<Group>,
    /// The version of each uncommitted batch.
    batches: [Value; 2],
    /// The number of accepted commits and expiries.
    serial: Value,
    /// The number of each client's last commit that got a response.
    responses: [Value; MEMBERS],
    /// The highest epoch or generation so far.
    highest: u8,
}

impl Node {
    /// The version after this many uncommitted batches.
    fn version(&self, batches: u8) -> Value {
        batches.checked_sub(1).map_or(0, |last| self.batches[usize::from(last)])
    }

    fn end(&self) -> Value {
        self.version(self.state.appended)
    }

    /// The node after a step of the model.
    fn next(&self, action: Action, state: State) -> Node {
        let mut next = Node { state, highest: self.highest.max(state.group.epoch), ..self.clone() };
        if action == Action::Replicate {
            next.batches = [self.batches[1], 0];
        } else if self.appends(&next) {
            next.batches[usize::from(self.state.appended)] = self.end() + 1;
            next.serial += Value::from(action == Action::Retain || commit_of(&self.state, action, &state).is_some());
        }
        if let Action::Commit { member, .. } = action {
            next.responses[usize::from(member)] = next.serial;
        }
        next.versions.resize(next.versions.len().max(usize::from(next.end()) + 1), Group::default());
        next.versions[0] = state.committed;
        for (batch, version) in state.pending.iter().zip(next.batches).take(state.appended.into()) {
            next.versions[usize::from(version)] = batch.group;
        }
        next
    }

    fn appends(&self, after: &Node) -> bool {
        after.state.appended > self.state.appended
    }
}

/// An OffsetCommit request: the client, its epoch or generation, the partition and the offset.
type Commit = [Value; 4];

/// The client's delayed commit.
fn late_commit(state: &State, member: MemberId) -> Option<Commit> {
    let late = state.client(member).late;
    let partition = late.set.iter().next().filter(|_| late.kind == RequestKind::Commit)?;
    Some([member, late.epoch, partition, late.offset].map(Value::from))
}

/// The commit that a step sends or handles.
fn commit_of(before: &State, action: Action, after: &State) -> Option<Commit> {
    match action {
        Action::Commit { member, partition } => {
            Some([member, before.client(member).epoch, partition, after.client(member).reply.epoch].map(Value::from))
        }
        Action::Delay { member, .. } => late_commit(after, member),
        Action::Arrive { member, .. } => late_commit(before, member),
        _ => None,
    }
}

/// The partition and the offset of the client's response, if that is the response to a commit.
fn commit_response(client: &Client) -> Option<[Value; 2]> {
    let partition = client.reply.set.iter().next().filter(|_| client.reply.said == ReplyKind::Committed)?;
    Some([partition.into(), client.reply.epoch.into()])
}

struct GroupTie<P> {
    model: Groups,
    shared: Shared,
    protocol: P,
}

impl<P> GroupTie<P> {
    fn config(&self) -> &Config {
        &self.model.config
    }

    /// The client's place in the group. All static clients of the model have the same instance id.
    fn place(&self, client: MemberId) -> Value {
        if self.config().is_static(client) { 0 } else { client.into() }
    }

    /// The sender of a request to the deposed coordinator, with the response that it is about to receive.
    fn deposed_response(&self, before: &Node, action: Action) -> Option<(MemberId, Client)> {
        let Action::Deposed(step) = action else { return None };
        let [_, after] = deposed_view(&before.state, step, self.config())?;
        step.sender().map(|member| (member, *after.client(member)))
    }

    /// Explains what a step does to the log and to the offsets.
    fn explain_log(&self, before: &Node, action: Action, after: &Node, calls: &mut Calls) {
        let (names, commit) = (&self.shared, commit_of(&before.state, action, &after.state));
        if let (Action::Commit { .. } | Action::Delay { .. }, Some(commit)) = (action, commit) {
            calls.push(names.send_commit, &commit);
        }
        if before.appends(after) {
            calls.push(names.begin_batch, &[after.end()]);
            if let Some([client, epoch, partition, offset]) = commit {
                let responds = matches!(action, Action::Commit { .. });
                calls.push(names.accept_commit, &[client, epoch, partition, offset, after.serial, responds.into()]);
            }
        }
        match action {
            Action::Resume { member, partition } => {
                let fetched = after.state.client(member).positions[usize::from(partition)];
                let is_committed = fetched == before.state.committed.offsets[usize::from(partition)].offset;
                let version = if is_committed { 0 } else { before.end() };
                calls.push(names.fetch_offset, &[version, partition.into(), fetched.into(), false.into()]);
            }
            Action::ResumeDeposed { member, partition } => {
                let fetched = after.state.client(member).positions[usize::from(partition)];
                calls.push(names.fetch_offset, &[0, partition.into(), fetched.into(), true.into()]);
            }
            Action::Retain => calls.push(names.expire_offsets, &[after.serial]),
            Action::Failover { keep } | Action::Depose { keep } => calls.push(names.fail_over, &[before.version(keep)]),
            Action::Replicate => {
                calls.push(names.replicate, &[before.version(1)]);
                for member in self.config().ids().filter(|member| before.state.client(*member).reply.wait == 1) {
                    if let Some([partition, offset]) = commit_response(after.state.client(member)) {
                        calls.push(names.confirm, &[after.responses[usize::from(member)], partition, offset]);
                    }
                }
            }
            _ => {}
        }
        let has_response = |node: &Node, member| commit_response(node.state.client(member)).is_some();
        for member in self.config().ids().filter(|id| has_response(before, *id) && !has_response(after, *id)) {
            calls.push(names.drop_commit_response, &[before.responses[usize::from(member)]]);
        }
    }
}

impl<P: Protocol> Tie for GroupTie<P> {
    type State = Node;
    type Action = Action;

    fn bound(&self) -> String {
        line(&self.model.bound.values())
    }

    fn capacity(&self, sort: &str) -> usize {
        let Config { members, partitions, records, uncommitted, .. } = *self.config();
        match sort {
            "Client" | "Member" => members as usize,
            "Partition" => partitions as usize,
            "Offset" => records as usize + 1,
            "Assignment" => (members + 1).pow(partitions) as usize,
            "Version" if uncommitted == 1 => 2,
            "Version" => VERSIONS,
            "Serial" if records == 0 => 1,
            _ => NUMBERS,
        }
    }

    fn start(&self, _: &mut Calls) -> Node {
        let state = self.model.init_states()[0];
        Node { state, versions: vec![state.committed], batches: [0; 2], serial: 0, responses: [0; MEMBERS], highest: 0 }
    }

    fn steps(&self, node: &Node, out: &mut Vec<Step<Self>>) {
        let mut actions = Vec::new();
        self.model.actions(&node.state, &mut actions);
        for action in actions {
            if let Some(state) = self.model.next_state(&node.state, action) {
                out.push(Step::new(action, node.next(action, state)));
            }
        }
    }

    fn explain(&self, before: &Node, action: Action, after: &Node, calls: &mut Calls) -> bool {
        P::explain(self, before, action, after, calls);
        true
    }

    fn map(&self, node: &Node, out: &mut Structure) {
        let (names, config) = (&self.shared, self.config());
        out.resize(names.client, config.members as usize);
        out.resize(names.member, config.members as usize);
        out.resize(names.partition, config.partitions as usize);
        out.resize(names.version, node.versions.len());
        out.resize(names.offset, config.records as usize + 1);
        out.resize(names.serial, usize::from(node.serial) + 1);
        out.set(names.last_serial, &[], node.serial);
        out.set(names.end, &[], node.end());
        for batches in 1..=node.state.appended {
            out.set(names.pending, &[node.version(batches)], true);
        }
        for (version, group) in (0..).zip(&node.versions) {
            for (partition, committed) in (0..config.partitions as Value).zip(group.offsets) {
                out.set(names.stored_offset, &[version, partition], committed.offset);
            }
        }
        for member in config.ids() {
            let client = node.state.client(member);
            out.set(names.place, &[member.into()], self.place(member));
            let awaited = node.version(client.reply.wait);
            if let Some([partition, offset]) = commit_response(client) {
                let serial = node.responses[usize::from(member)];
                out.set(names.commit_response, &[serial, partition, offset], true);
                out.set(names.commit_awaits, &[serial], awaited);
            } else if client.reply.said != ReplyKind::Joined {
                out.set(names.awaited, &[member.into()], awaited);
            }
            if let Some(commit) = late_commit(&node.state, member) {
                out.send(names.offset_commit, &commit);
            }
        }
        P::map(self, node, out);
    }

    fn unmapped(&self) -> Vec<usize> {
        [vec![self.shared.deposed_offset], P::unmapped(self)].concat()
    }

    fn identify(&self, node: &Node, out: &mut Vec<u8>) {
        self.model.symmetric(&node.state, out);
    }

    fn describe(&self, before: &Node, action: Action, after: &Node) -> String {
        self.model.describe(&before.state, &action, &after.state)
    }
}
