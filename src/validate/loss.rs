//! Says which acknowledged records a trace has lost, and tells the steps in plain words.
//!
//! This only describes. Whether a loss violates an invariant is the oracle's decision.

use std::collections::BTreeMap;
use std::ops::Range;

use bellwether_model::counterexample::Step;
use bellwether_oracle::reader::RunEvents;
use bellwether_trace::{Change, ErrorCode, Event, FetchEffect, Line, NodeId, PartitionState, Recover, TopicPartition};

/// A longer story loses steps from its middle.
const MOST_STEPS: usize = 30;
/// A sentence names at most this many ranges of offsets.
const MOST_RANGES: usize = 4;

/// Records that were acknowledged with acks=all, and that a later leader lacks.
pub(super) struct Loss {
    partition: TopicPartition,
    leader: Leader,
    offsets: Vec<Range<i64>>,
    /// From the last acknowledged batch that is kept, or from the partition's creation, to the loss.
    pub(super) steps: Vec<Step>,
}

/// A broker at the moment when it starts to lead.
#[derive(Clone, Copy)]
struct Leader {
    node: NodeId,
    epoch: i32,
    log_end: i64,
}

/// A batch with acks=all.
struct Batch {
    offsets: Range<i64>,
    epoch: i32,
    /// The position of its `produce` in the run.
    position: usize,
}

/// What the events so far say about a partition.
#[derive(Default)]
struct History {
    /// The controller's latest leader epoch.
    epoch: i32,
    leader: Option<Leader>,
    /// By leader and end offset.
    waiting: BTreeMap<(NodeId, i64), Batch>,
    acknowledged: Vec<Batch>,
}

impl History {
    /// Follows an event. Returns the current leader if it may lack an acknowledged record because of this event.
    fn follow(&mut self, position: usize, line: &Line) -> Option<Leader> {
        match &line.event {
            Event::Produce { acks: -1, leader_epoch, base_offset, log_end, .. } => {
                let batch = Batch { offsets: *base_offset..*log_end, epoch: *leader_epoch, position };
                self.waiting.insert((line.n, *log_end), batch);
                None
            }
            Event::Ack { end, error: ErrorCode::None, .. } => {
                let batch = self.waiting.remove(&(line.n, *end))?;
                let later_leader =
                    self.leader.filter(|leader| leader.epoch == self.epoch && leader.epoch > batch.epoch);
                self.acknowledged.push(batch);
                later_leader
            }
            Event::Apply { state, log_end, .. }
                if (state.leader, state.leader_epoch) == (Some(line.n), self.epoch)
                    && self.leader.is_none_or(|leader| leader.epoch < self.epoch) =>
            {
                self.leader = Some(Leader { node: line.n, epoch: self.epoch, log_end: *log_end });
                self.leader
            }
            _ => None,
        }
    }

    /// The acknowledged offsets of earlier epochs that lie beyond the end of the leader's log.
    fn beyond(&self, leader: Leader) -> Vec<Range<i64>> {
        let lost = self.acknowledged.iter().filter(|b| b.epoch < leader.epoch && b.offsets.end > leader.log_end);
        let mut ranges: Vec<Range<i64>> = Vec::new();
        for Batch { offsets, .. } in lost {
            match ranges.last_mut().filter(|last| last.end == offsets.start) {
                Some(last) => last.end = offsets.end,
                None => ranges.push(offsets.start.max(leader.log_end)..offsets.end),
            }
        }
        ranges
    }
}

impl Loss {
    /// The first loss in a run, or in one of its partitions. It misses a record in whose place the new leader already
    /// had another one.
    pub(super) fn first(run: &dyn RunEvents, only: Option<TopicPartition>) -> Option<Loss> {
        let mut histories: BTreeMap<TopicPartition, History> = BTreeMap::new();
        run.events().enumerate().find_map(|(position, (_, line))| {
            for (tp, state) in decisions(&line.event) {
                histories.entry(tp).or_default().epoch = state.leader_epoch;
            }
            let partition = line.event.partition().filter(|tp| only.is_none_or(|only| only == *tp))?;
            let history = histories.get_mut(&partition)?;
            let leader = history.follow(position, &line)?;
            let offsets = history.beyond(leader);
            (!offsets.is_empty()).then(|| {
                let kept = history.acknowledged.iter().rfind(|batch| batch.offsets.end <= leader.log_end);
                let steps = story(run, partition, kept.map_or(0, |batch| batch.position)..position + 1);
                Loss { partition, leader, offsets, steps }
            })
        })
    }

    /// Two sentences, which name the topic by its id.
    pub(super) fn describe(&self) -> String {
        let (subject, verb) = match &self.offsets[..] {
            [only] if is_single(only) => ("An acknowledged record is", "was"),
            _ => ("Acknowledged records are", "were"),
        };
        let mut ranges = Vec::from_iter(self.offsets.iter().take(MOST_RANGES).map(offsets));
        ranges.extend((self.offsets.len() > MOST_RANGES).then(|| "further offsets".to_owned()));
        let Leader { node, epoch, log_end } = self.leader;
        format!(
            "{subject} lost: {} of partition {} {verb} acknowledged with acks=all. Broker {node} became the leader in \
             epoch {epoch} with {}.",
            crate::report::listed(&ranges),
            self.partition,
            log(log_end),
        )
    }
}

fn is_single(range: &Range<i64>) -> bool {
    range.start.saturating_add(1) == range.end
}

fn offsets(range: &Range<i64>) -> String {
    if is_single(range) {
        format!("offset {}", range.start)
    } else {
        format!("offsets {} to {}", range.start, range.end.saturating_sub(1))
    }
}

fn log(end: i64) -> String {
    if end <= 0 { "an empty log".into() } else { format!("a log whose last offset is {}", end - 1) }
}

/// The states that an event of the controller gives to partitions.
fn decisions(event: &Event) -> Vec<(TopicPartition, &PartitionState)> {
    match event {
        Event::Create { tp, state, .. } | Event::AlterPartition { tp, completed: Some(state), .. } => {
            vec![(*tp, state)]
        }
        Event::Elect { change, .. } | Event::Reassign { change, .. } => vec![(change.tp, &change.state)],
        Event::Register { changes, .. }
        | Event::Fence { changes, .. }
        | Event::Unfence { changes, .. }
        | Event::ShutDown { changes, .. }
        | Event::Configure { changes, .. } => changes.iter().map(|Change { tp, state }| (*tp, state)).collect(),
        _ => Vec::new(),
    }
}

/// The events at these positions of the run that change the partition's logs, its leader or its ISR.
fn story(run: &dyn RunEvents, tp: TopicPartition, positions: Range<usize>) -> Vec<Step> {
    let (mut replicas, mut exists, mut steps) = (BTreeMap::<NodeId, Replica>::new(), false, Vec::new());
    let lines = run.events().map(|(_, line)| line).enumerate().take(positions.end);
    for (position, line) in lines.filter(|(_, line)| line.event.partition().is_none_or(|other| other == tp)) {
        exists |= matches!(line.event, Event::Create { .. });
        let step = of_controller(&line.event, tp).or_else(|| replicas.entry(line.n).or_default().tell(&line, tp));
        steps.extend(step.filter(|_| exists && positions.contains(&position)));
    }
    if steps.len() > MOST_STEPS + 1 {
        let middle = MOST_STEPS / 2..steps.len() - MOST_STEPS / 2;
        let gap = step(format!("({} steps are left out)", middle.len()), &[]);
        steps.splice(middle, [gap]);
    }
    steps
}

fn step(text: String, parties: &[&str]) -> Step {
    Step { text, parties: parties.iter().map(|name| (*name).to_owned()).collect(), nodes: Vec::new() }
}

fn of_controller(event: &Event, tp: TopicPartition) -> Option<Step> {
    let with_elr = |elr: &[NodeId]| if elr.is_empty() { String::new() } else { format!(", ELR {elr:?}") };
    let action = match event {
        Event::Create { min_isr, .. } => format!("creates the partition with min.insync.replicas={min_isr}"),
        Event::Register { broker, clean: true, .. } => format!("registers broker {broker} after a clean stop"),
        Event::Register { broker, .. } => format!("registers broker {broker}, which has no proof of a clean stop"),
        Event::Fence { broker, .. } => format!("fences broker {broker}"),
        Event::Unregister { broker, .. } => format!("unregisters broker {broker}"),
        Event::Unfence { broker, .. } => format!("unfences broker {broker}"),
        Event::ShutDown { broker, .. } => format!("starts the shutdown of broker {broker}"),
        Event::Reassign { target: Some(target), .. } => format!("reassigns the partition to {target:?}"),
        Event::Reassign { .. } => "cancels the reassignment".into(),
        Event::Configure { topic, min_isr, unclean, .. } if *topic == tp.topic => {
            format!("sets min.insync.replicas={min_isr} and unclean.leader.election.enable={unclean}")
        }
        Event::Elect { unclean: true, .. } => "holds an unclean election on request".into(),
        Event::Elect { .. } => "holds an election on request".into(),
        Event::AlterPartition { completed: Some(_), .. } => "completes the reassignment".into(),
        Event::AlterPartition { isr, error, elr, .. } => {
            let isr = Vec::from_iter(isr.iter().map(|member| member.broker));
            match error {
                ErrorCode::None => format!("accepts ISR {isr:?}{}", with_elr(elr)),
                _ => format!("refuses ISR {isr:?}"),
            }
        }
        _ => return None,
    };
    let result = decisions(event).into_iter().rfind(|(other, _)| *other == tp).map(|(_, state)| {
        let leader = state.leader.map_or("no leader".into(), |leader| format!("leader {leader}"));
        format!(": {leader}, ISR {:?}{}", state.isr, with_elr(&state.elr))
    });
    Some(step(format!("The controller {action}{}", result.unwrap_or_default()), &["controller"]))
}

/// What a story has told of a broker, so that it tells only changes.
#[derive(Default)]
struct Replica {
    log_end: i64,
    led_epoch: Option<i32>,
}

impl Replica {
    fn tell(&mut self, line: &Line, tp: TopicPartition) -> Option<Step> {
        let (name, before) = (format!("broker {}", line.n), self.log_end);
        let told = |action: String, parties: &[&str]| Some(step(format!("Broker {} {action}", line.n), parties));
        if let Event::Produce { log_end, .. } | Event::Fetched { log_end, .. } | Event::Apply { log_end, .. } =
            line.event
        {
            self.log_end = log_end;
        }
        let end = self.log_end;
        match &line.event {
            Event::Start { logs, .. } | Event::Recover(Recover { logs, .. }) => {
                self.log_end = logs.iter().find(|log| log.tp == tp)?.log_end;
                told(format!("restarts with {}", log(self.log_end)), &[&name])
            }
            Event::Produce { base_offset, acks, .. } => {
                let acks = if *acks == -1 { "all".into() } else { acks.to_string() };
                told(format!("appends {} with acks={acks}", offsets(&(*base_offset..end))), &["producer", &name])
            }
            Event::Ack { end, error: ErrorCode::None, .. } => {
                told(format!("acknowledges up to offset {}", end.saturating_sub(1)), &[&name, "producer"])
            }
            Event::Fetched { leader, effect: FetchEffect::Appended, .. } if end > before => {
                told(format!("copies {}", offsets(&(before..end))), &[&format!("broker {leader}"), &name])
            }
            Event::ProposeIsr { isr, .. } => {
                let isr = Vec::from_iter(isr.iter().map(|member| member.broker));
                told(format!("asks for ISR {isr:?}"), &[&name, "controller"])
            }
            Event::Apply { state, .. }
                if state.leader == Some(line.n) && self.led_epoch != Some(state.leader_epoch) =>
            {
                self.led_epoch = Some(state.leader_epoch);
                told(format!("leads in epoch {} with {}", state.leader_epoch, log(end)), &["controller", &name])
            }
            _ if end < before => told(format!("removes {} from its log", offsets(&(end..before))), &[&name]),
            _ => None,
        }
    }
}
