//! Takes the steps of the model in the core's machines, and compares every node's state after each.

mod network;

use std::collections::{BTreeMap, HashMap, VecDeque};

use bellwether_core::{Quorum, Rules, VoterChange, Voters};
use bellwether_model::quorum::state::{Message, NODES};
use bellwether_model::quorum::{Action, Bound, State};
use bellwether_trace::{Event, QuorumRole as Role};

use super::names::{Names, election, id, replica};
use super::step::DetailedStep;
use crate::model_based::{Compared, same};
use crate::scenarios::quorum::disk::{self, Disk};
use crate::scenarios::quorum::{Call, Controllers, FETCH_TIMEOUT, endpoints};
use network::Exchange;

/// The core's state machines, while they follow a path.
pub(super) struct Replay {
    pub names: Names,
    pub core: Controllers,
    /// The steps that the core has taken by itself, as actions of the model. They must come next in the path.
    ahead: VecDeque<Action>,
    /// The number of the core's events that have been searched for such steps.
    seen: usize,
    /// The last request from each node to each voter. The core sends some requests only once in a round.
    asked: BTreeMap<(u8, u8), Call>,
    /// The core's counterparts of the model's late messages.
    pub late: HashMap<Message, Exchange>,
    /// Number of rounds of votes and pre-votes that each node has begun.
    pub rounds: [u32; NODES],
    /// For each follower, whether its last message from the leader was a response with records that was not delayed.
    pub in_touch: [bool; NODES],
}

impl Replay {
    pub fn new(bound: Bound, rules: Rules) -> Replay {
        let mut replay = Replay {
            names: Names(bound),
            core: Controllers::after(rules, |_| {}),
            ahead: VecDeque::new(),
            seen: 0,
            asked: BTreeMap::new(),
            late: HashMap::new(),
            rounds: [0; NODES],
            in_touch: [false; NODES],
        };
        for node in replay.names.nodes() {
            replay.format(&State::default(), node);
            replay.start(node);
        }
        replay.note_timeouts();
        replay
    }

    /// The next action of the model that the core has taken already.
    pub fn ahead(&self) -> Option<Action> {
        self.ahead.front().copied()
    }

    pub fn take(&mut self, step: &DetailedStep) -> Compared {
        if self.ahead.is_empty() {
            self.act(step)?;
            self.note_timeouts();
            // In the model, that is part of this step.
            if let Some(node) = step.standing_observer() {
                self.ahead.retain(|action| *action != Action::Prospect { node });
            }
        }
        let is_timeout = matches!(
            step.action,
            Action::Prospect { .. } | Action::GiveUp { .. } | Action::Resign { .. } | Action::Retire { .. }
        );
        if is_timeout {
            same("the timeout", self.ahead.pop_front(), Some(step.action))?;
        }
        let running: Vec<u8> = self.names.nodes().filter(|node| !step.after.node(*node).stopped).collect();
        running.iter().for_each(|node| self.flush(*node, step.after.node(*node).flushed));
        self.note_timeouts();
        running.iter().filter(|_| self.ahead.is_empty()).try_for_each(|node| self.compare(step, *node))
    }

    pub fn machine(&self, node: u8) -> &Quorum {
        self.core.machine(id(node)).expect("a node is down only within a step")
    }

    fn act(&mut self, step: &DetailedStep) -> Compared {
        let (names, after) = (self.names, &step.after);
        match step.action {
            Action::Prospect { node } | Action::GiveUp { node } | Action::Resign { node } | Action::Retire { node } => {
                self.time_out(node);
            }
            Action::Activate { node } => {
                let epoch = self.core.step(id(node), |machine, _, fx| machine.activate(machine.replayable(), fx));
                same("the active epoch", epoch.flatten(), Some(after.node(node).standing.epoch))?;
            }
            Action::Decide { node } => self.append(after, node),
            Action::Change { node, voter } => {
                let change = match self.machine(node).log().voters().key(id(voter)) {
                    Some(listed) => VoterChange::Remove(listed),
                    None => VoterChange::Add(replica(after, voter), endpoints(id(voter))),
                };
                let changed = self.core.step(id(node), |machine, now, fx| machine.change_voters(now, &change, fx));
                same("the change", changed, Some(Ok(())))?;
            }
            Action::Snapshot { node, offset } => {
                self.flush(node, after.node(node).flushed);
                let end = names.prefix(&after.node(node).log, offset);
                let snapshot = disk::snapshot(end, self.machine(node).log().voters_at(end.offset));
                if self.core.step(id(node), |machine, _, fx| machine.snapshot_taken(snapshot.clone(), fx)) == Some(true)
                {
                    self.core.node(id(node)).disk.compact(snapshot);
                    self.core.step(id(node), |machine, _, _| machine.deleted_below(end.offset));
                }
            }
            Action::Crash { node, lost } => {
                let kept = step.before.node(node).log.len() as u8 - lost;
                self.core.node(id(node)).disk.truncate(names.offset(kept));
                self.start(node);
                // A mutant that leads again after the crash appends a record at once.
                if after.node(node).is(Role::Leader) {
                    self.append(after, node);
                }
            }
            Action::Wipe { node } => {
                self.format(after, node);
                self.start(node);
            }
            _ => self.exchange(step)?,
        }
        Ok(())
    }

    /// Gives a node an empty disk. As in the model, it knows the first voters.
    fn format(&mut self, state: &State, node: u8) {
        let first = self.names.keys(state, self.names.voters(&Default::default()));
        let voters: Voters = first.into_iter().map(|voter| (voter, endpoints(voter.id))).collect();
        let host = self.core.node(id(node));
        (host.disk, host.lazy) = (Disk { directory: replica(state, node).directory, voters, ..Disk::default() }, true);
    }

    fn start(&mut self, node: u8) {
        self.core.start(id(node));
        // In the first round after a start, a voter with an empty log waits for all voters instead of a majority. Let
        // that round time out.
        if self.machine(node).role() == Role::Prospective && self.machine(node).log().end().offset == 0 {
            self.time_out(node);
        }
    }

    fn time_out(&mut self, node: u8) {
        self.core.now += 2 * FETCH_TIMEOUT;
        self.core.step(id(node), Quorum::tick);
    }

    /// Appends a record. If the core refuses, the comparison of the logs shows that.
    fn append(&mut self, state: &State, node: u8) {
        let epoch = state.node(node).standing.epoch;
        self.core.step(id(node), |machine, _, fx| machine.append(epoch, disk::records(1), fx).ok());
    }

    fn flush(&mut self, node: u8, records: u8) {
        let offset = self.names.offset(records).min(self.machine(node).log().end().offset);
        let disk = &mut self.core.node(id(node)).disk;
        disk.flushed = disk.flushed.max(offset);
        self.core.step(id(node), |machine, now, fx| machine.flushed(now, offset, fx));
    }

    /// Finds the core's new events that are timeouts in the model.
    fn note_timeouts(&mut self) {
        let lines = self.core.lines();
        for (at, line) in lines.iter().enumerate().skip(self.seen) {
            let node = (line.n - id(0)) as u8;
            let votes_next = lines.get(at + 1).is_some_and(|next| matches!(next.event, Event::QuorumVote(_)));
            match line.event {
                Event::QuorumProspect(_) => {
                    // In the model, a round ends before the next one begins.
                    let earlier = lines[..at].iter().rev().filter(|earlier| earlier.n == line.n);
                    let was_prospective = earlier.map(|earlier| &earlier.event).find_map(|event| match event {
                        Event::QuorumProspect(_) => Some(true),
                        Event::QuorumGiveUp(_) | Event::QuorumLearn(_) | Event::QuorumStand(_) => Some(false),
                        Event::QuorumStart(_) => Some(false),
                        Event::QuorumVote(vote) if !vote.pre_vote => Some(false),
                        _ => None,
                    });
                    self.ahead.extend((was_prospective == Some(true)).then_some(Action::GiveUp { node }));
                    self.ahead.push_back(Action::Prospect { node });
                    self.rounds[usize::from(node)] += 1;
                }
                Event::QuorumStand(_) => self.rounds[usize::from(node)] += 1,
                // If a vote follows, giving up is not a separate step: the model's vote includes it.
                Event::QuorumGiveUp(_) if !votes_next => self.ahead.push_back(Action::GiveUp { node }),
                Event::QuorumResign(_) => self.ahead.push_back(Action::Resign { node }),
                Event::QuorumRetire(_) => self.ahead.push_back(Action::Retire { node }),
                _ => {}
            }
        }
        self.seen = lines.len();
    }

    fn compare(&self, DetailedStep { before, after: state, .. }: &DetailedStep, node: u8) -> Compared {
        let (names, core, model) = (self.names, self.machine(node), state.node(node));
        let log = core.log();
        let compared = || {
            same("the role", core.role(), model.standing.role)?;
            same("the election state", core.election(), election(state, node))?;
            same("the log end", log.end(), names.end(model.log.log_end()))?;
            same("the flushed offset", log.flushed(), names.offset(model.flushed))?;
            same("the snapshot", log.snapshot().map_or(0, |s| s.end.offset), names.offset(model.snapshot))?;
            same("the voters", log.voters().keys().collect(), names.keys(state, names.voters(&model.log)))?;
            // A follower learns of a commit later in the core than in the model, so its high watermark may be lower.
            // `handle_response` checks that the follower does learn of the commit.
            let inherited = model.epoch_start().min(before.node(node).high_watermark.into());
            let has_committed = model.is(Role::Leader) && i64::from(model.high_watermark) > inherited;
            let (known, due) = (core.high_watermark(), names.offset(model.high_watermark));
            same("the high watermark", if has_committed { known } else { known.max(due) }, due)
        };
        compared().map_err(|why| format!("node {node}: {why}"))
    }
}
