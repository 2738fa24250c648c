//! Checks the steps of the log cleaners by the guards of the model of compaction.
//!
//! A trace has no keys, so the oracle cannot tell which records a run removes. It checks the limits that a run begins
//! with, and the reports and removal bounds that they come from. Where a trace leaves open what a replica knows, the
//! oracle assumes what allows the most.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::compaction::guards;
use bellwether_model::replication::{BrokerId, Log};
use bellwether_model::rules::GuardResult;
use bellwether_trace::{Clean, ErrorCode, Event, FetchEffect, NodeId};

use super::names::Nodes;
use super::partition::{PartitionOracle, Reason};

type Checked = Result<(), Reason>;

/// Whether an event is a step of a cleaner.
pub(super) fn handles(event: &Event) -> bool {
    matches!(event, Event::Clean(_) | Event::Cleaned(_) | Event::CleanReport(_) | Event::CleanBound(_))
}

/// The cleaners of one partition, from the first event of any of them on.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Cleaners {
    replicas: BTreeMap<NodeId, Cleaner>,
    /// The highest removal bound of any leader.
    bound: i64,
    /// For each leader and follower, the offset of the last fetch that got a response, and the lowest high watermark in
    /// a response for that offset.
    responses: BTreeMap<(NodeId, NodeId), (i64, i64)>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct Cleaner {
    /// Where the run in progress ends at the latest.
    running: Option<i64>,
    /// The end of its furthest run. `None` if it has had none in this trace.
    cleaned: Option<i64>,
    /// The least that its reach can be. `None` after a restart.
    reach: Option<i64>,
    report: i64,
    /// The least removal bound that it can know.
    bound: i64,
    /// The highest report that it has taken back, and the leaders that it has fetched from since.
    former: (i64, BTreeSet<NodeId>),
}

impl Default for Cleaner {
    fn default() -> Self {
        Cleaner { running: None, cleaned: None, reach: Some(0), report: 0, bound: 0, former: Default::default() }
    }
}

impl Cleaner {
    fn lower_report(&mut self, to: i64) {
        if to < self.report {
            self.former = (self.former.0.max(self.report), BTreeSet::new());
            self.report = to;
        }
    }

    /// The highest report that a leader may have of this replica.
    fn heard_by(&self, leader: NodeId) -> i64 {
        if self.former.1.contains(&leader) { self.report } else { self.report.max(self.former.0) }
    }
}

fn guard(result: GuardResult, why: impl FnOnce() -> String) -> Checked {
    result.map_err(|rule| Reason::breaks(rule, why()))
}

fn need(condition: bool, why: &str) -> Checked {
    if condition { Ok(()) } else { Err(Reason::new(why)) }
}

/// The replicas as a leader knows them. `None` for a follower.
fn assignment(partition: &PartitionOracle, here: BrokerId) -> Option<Vec<NodeId>> {
    let view = partition.state.view(here).filter(|_| partition.state.leads(here))?;
    Some(partition.names.nodes(view.replicas))
}

fn is_alone(partition: &PartitionOracle, here: BrokerId) -> bool {
    assignment(partition, here).is_some_and(|replicas| replicas.len() == 1)
}

/// The highest last stable offset that a replica may have.
fn last_stable(partition: &PartitionOracle, here: BrokerId, high_watermark: i64) -> i64 {
    // A follower may have copied a log without the records of a transaction, and not yet have its marker.
    let view = partition.ledger.view(here);
    let open = view.open.values().filter(|_| partition.state.leads(here));
    open.filter_map(|span| span.remains_at(view.deleted)).fold(high_watermark, i64::min)
}

impl Cleaners {
    /// Checks a step of a cleaner.
    pub(super) fn step(&mut self, partition: &PartitionOracle, nodes: &Nodes, node: NodeId, event: &Event) -> Checked {
        let found = partition.names.replica(node).and_then(|here| Some((here, partition.state.broker(here)?)));
        let (here, broker) = found.ok_or_else(|| Reason::new("the node has no replica of the partition"))?;
        let (rules, log_end) = (partition.config.rules, i64::from(broker.log.end()));
        let cleaner = self.replicas.entry(node).or_default();
        if is_alone(partition, here) {
            cleaner.reach = Some(0);
        }
        match event {
            Event::Clean(run) => {
                let stable = last_stable(partition, here, broker.high_watermark.into());
                guard(guards::may_clean(rules, run.below, stable), || {
                    format!("the last stable offset is at most {stable}")
                })?;
                need((1..=log_end).contains(&run.below), "a run ends within the log")?;
                cleaner.running = Some(run.below);
                check_limits(partition, here, run, cleaner.reach, self.bound)?;
                guard(guards::uses_bound(rules, run.tombstones, cleaner.bound, cleaner.report.min(run.below)), || {
                    format!("the replica knows the removal bound {}", cleaner.bound)
                })?;
            }
            Event::Cleaned(end) => {
                let below = cleaner.running.take().ok_or_else(|| Reason::new("no run of the cleaner has begun"))?;
                need((1..=below).contains(&end.offset), "the run was to end earlier")?;
                cleaner.cleaned = cleaner.cleaned.max(Some(end.offset));
                if !is_alone(partition, here) {
                    cleaner.reach = cleaner.reach.map(|reach| reach.max(end.offset));
                }
            }
            Event::CleanReport(report) => {
                // An earlier process may be of a release without these events, and have left a checkpoint.
                let may_have_cleaned = nodes.format_1.in_run && nodes.incarnation(node) > 1;
                let cleaned = cleaner.cleaned.unwrap_or(if may_have_cleaned { log_end } else { 0 });
                need(
                    (1..=cleaned.min(log_end)).contains(&report.offset),
                    "the replica has not cleaned its log that far",
                )?;
                guard(guards::may_report(rules, report.offset, cleaner.reach), || match cleaner.reach {
                    Some(reach) => format!("its log may lack records because of others up to offset {reach}"),
                    None => "it has not heard from a leader since its start".to_owned(),
                })?;
                cleaner.lower_report(report.offset);
                cleaner.report = report.offset;
            }
            Event::CleanBound(bound) => {
                need(bound.offset > 0, "a removal bound is above 0")?;
                cleaner.bound = bound.offset;
                let heard = |replica: &NodeId| self.replicas.get(replica).map_or(0, |known| known.heard_by(node));
                let (allowed, source) = match assignment(partition, here) {
                    Some(replicas) => (guards::removal_bound(replicas.iter().map(heard)), "the lowest report"),
                    None => (self.bound, "the highest removal bound of a leader"),
                };
                guard(guards::may_announce(rules, bound.offset, allowed), || format!("{source} is {allowed}"))?;
                self.bound = self.bound.max(bound.offset);
            }
            _ => return Err(Reason::new("it is not a step of a cleaner")),
        }
        Ok(())
    }

    /// Follows an event that the oracle of replication has accepted. `before` is where the node's log ended before it.
    pub(super) fn replicated(&mut self, partition: &PartitionOracle, node: NodeId, event: &Event, before: i64) {
        let Some(here) = partition.names.replica(node) else { return };
        let log_end = partition.state.broker(here).map_or(0, |broker| broker.log.end().into());
        let cleaner = self.replicas.entry(node).or_default();
        if log_end < before {
            cleaner.cleaned = cleaner.cleaned.map(|cleaned| cleaned.min(log_end));
            cleaner.lower_report(log_end);
        }
        // A replica may forget the removal bound with each of these.
        if log_end < before || matches!(event, Event::Start { .. } | Event::Apply { .. }) {
            cleaner.bound = 0;
        }
        match event {
            Event::Start { .. } => {
                (cleaner.running, cleaner.reach) = (None, None);
                cleaner.lower_report(0);
            }
            Event::Apply { state, .. } if !state.replicas.is_empty() && !state.replicas.contains(&node) => {
                (cleaner.running, cleaner.reach) = (None, None);
            }
            Event::DiscardLog(_) => (cleaner.running, cleaner.reach) = (None, None),
            Event::Apply { .. } if is_alone(partition, here) => cleaner.reach = Some(0),
            // A leader has every committed record.
            Event::Apply { .. } if partition.state.leads(here) => cleaner.reach = cleaner.reach.or(Some(log_end)),
            &Event::Respond { follower, fetch_offset, high_watermark, error: ErrorCode::None, .. } => {
                let last = self.responses.entry((node, follower)).or_insert((fetch_offset, high_watermark));
                *last =
                    (fetch_offset, if last.0 == fetch_offset { last.1.min(high_watermark) } else { high_watermark });
            }
            &Event::Fetched { leader, effect: FetchEffect::Appended, .. } => {
                let response = self.responses.remove(&(leader, node)).filter(|(offset, _)| *offset == before);
                let committed = response.map_or(0, |(_, high_watermark)| high_watermark);
                cleaner.reach = Some(guards::reach_after_fetch(cleaner.reach, before, committed));
                cleaner.former.1.insert(leader);
            }
            _ => {}
        }
    }

    /// What the oracle knows of the cleaners, for a report.
    pub(super) fn describe(&self) -> String {
        let line = |(node, cleaner): (&NodeId, &Cleaner)| {
            let (cleaned, report) = (cleaner.cleaned.unwrap_or(0), cleaner.report);
            format!("cleaner of broker {node}: has cleaned below {cleaned}, reports {report}\n")
        };
        format!("removal bound {}\n", self.bound) + &self.replicas.iter().map(line).collect::<String>()
    }
}

/// Checks which tombstones and markers a run may remove.
fn check_limits(partition: &PartitionOracle, here: BrokerId, run: &Clean, reach: Option<i64>, bound: i64) -> Checked {
    let rules = partition.config.rules;
    let is_within = [run.tombstones, run.aborts, run.commits].iter().all(|limit| (0..=run.below).contains(limit));
    need(is_within, "a run removes only what it reads")?;
    let why = || format!("the replicas have all cleaned their logs only below offset {bound}");
    guard(guards::may_remove_tombstones(rules, run.tombstones, bound), why)?;
    guard(guards::may_remove_aborts(rules, run.aborts, bound), why)?;
    if run.commits > 0 {
        guard(guards::may_remove_commits(rules, run.commits, reach, bound), why)?;
    }
    if run.first_commits {
        let log_start = partition.starts.of(here);
        guard(guards::may_remove_first_commit(rules, log_start, is_alone(partition, here)), || {
            format!("the log starts at offset {log_start}")
        })?;
    }
    Ok(())
}
