//! Takes the steps of a path in the model of each partition, and emits their events.

use bellwether_model::replication::{Action, BrokerId, Departure, EpochRuns, Log, State, advance, departed, electable};
use bellwether_oracle::{Batches, decided, event_of};
use bellwether_trace::{Change, Event, NodeId, PartitionState, TopicId, TopicPartition};

use super::Path;

impl Path {
    /// Starts and registers the nodes, and creates the partitions.
    pub(super) fn begin(&mut self) {
        let mut all: Vec<NodeId> = (1..=self.plan.brokers).collect();
        if !self.plan.combined {
            all.push(self.controller());
        }
        for node in &all {
            self.nodes.started(*node, false);
            self.emit(*node, Event::Start { logs: vec![], clean: false });
        }
        for broker in 1..=self.plan.brokers {
            let offset = self.nodes.metadata_end() + 1;
            self.decide(Event::Register {
                broker,
                broker_epoch: offset,
                clean: false,
                metadata_offset: offset,
                changes: vec![],
            });
            self.decide(Event::Unfence { broker, metadata_offset: offset + 1, changes: vec![] });
        }
        let metadata_offset = self.nodes.metadata_end() + 1 + i64::from(self.plan.partitions);
        for partition in 0..self.plan.partitions {
            let tp = TopicPartition { topic: TopicId(7), partition };
            let mut replicas: Vec<NodeId> = (1..=self.plan.brokers - self.plan.spares).collect();
            let isr = replicas.clone();
            let shift = partition as usize % replicas.len();
            replicas.rotate_left(shift);
            let leader = replicas.first().copied();
            let state = PartitionState { leader, isr, replicas, ..PartitionState::default() };
            let created = Event::Create {
                tp,
                topic: "walk".into(),
                min_isr: self.plan.min_isr as i32,
                unclean: self.plan.unclean,
                elr: self.plan.elr,
                metadata_offset,
                state: state.clone(),
            };
            self.decide(created);
            let created = self.nodes.create(&state, self.plan.min_isr, self.plan.unclean);
            let (names, entry, starts) = created.expect("the replicas are unfenced");
            self.partitions.push((tp, names, State::created(entry, &starts)));
            self.batches.push(Batches::new(starts.len()));
        }
    }

    /// Takes a step in one partition. Steps that concern a whole broker are taken in all its partitions.
    pub(super) fn take(&mut self, place: usize, action: Action) {
        match action {
            Action::Register { broker, .. }
            | Action::Fence { broker, .. }
            | Action::Unfence { broker }
            | Action::ShutDown { broker, .. } => {
                let node = self.partitions[place].1.node(broker);
                self.take_for_broker(node, action);
            }
            Action::Unregister { broker, leader } => self.unregister(place, broker, leader),
            Action::Configure { min_isr, unclean } => self.configure(min_isr, unclean, action),
            Action::Crash { broker, keep: wanted, high_watermark: checkpoint } => {
                let scripted = self.plan.steps == 0;
                let node = self.partitions[place].1.node(broker);
                for ((_, names, state), batches) in self.partitions.iter_mut().zip(&self.batches) {
                    let Some(broker) = names.replica(node) else { continue };
                    let b = &state.brokers[usize::from(broker)];
                    let lost = if self.plan.lossy { self.rng.index(3) as u32 } else { 0 };
                    let mut keep = b.log.end().saturating_sub(lost);
                    while !batches.end_at(&b.log, keep) {
                        keep -= 1;
                    }
                    let high_watermark = b.high_watermark.min(keep).saturating_sub(self.rng.index(2) as u32);
                    let (keep, high_watermark) = if scripted { (wanted, checkpoint) } else { (keep, high_watermark) };
                    let crash = Action::Crash { broker, keep, high_watermark };
                    advance(state, &crash, &self.config).expect("a running broker can stop");
                }
            }
            Action::Stop { broker, .. } => {
                let node = self.partitions[place].1.node(broker);
                for (_, names, state) in &mut self.partitions {
                    let Some(broker) = names.replica(node) else { continue };
                    let high_watermark = state.brokers[usize::from(broker)].high_watermark;
                    let stop = Action::Stop { broker, high_watermark };
                    advance(state, &stop, &self.config).expect("a running broker can stop");
                }
            }
            Action::LoseLog { .. } => {
                advance(&mut self.partitions[place].2, &action, &self.config)
                    .expect("the step was found to be possible");
            }
            Action::Restart { broker } => {
                let node = self.partitions[place].1.node(broker);
                let clean = self.partitions[place].2.brokers[usize::from(broker)].clean;
                self.nodes.started(node, clean);
                let mut all = Vec::new();
                for (tp, names, state) in &mut self.partitions {
                    let Some(broker) = names.replica(node) else { continue };
                    let restart = Action::Restart { broker };
                    let before = state.clone();
                    advance(state, &restart, &self.config).expect("the broker has stopped in all partitions");
                    let event = event_of(*tp, names, &self.nodes, &self.config, &before, &restart, state);
                    let Some(Event::Start { logs, .. }) = event else { unreachable!("a restart shows as a start") };
                    all.extend(logs);
                }
                self.emit(node, Event::Start { logs: all, clean });
            }
            _ => {
                let gap = i64::from(!self.plan.drivable && self.rng.index(8) == 0);
                let (tp, names, state) = &mut self.partitions[place];
                let before = state.clone();
                advance(state, &action, &self.config).expect("the step was found to be possible");
                let decides =
                    matches!(action, Action::Elect { .. } | Action::AlterPartition { .. } | Action::Reassign { .. });
                if state.metadata.last_index() > before.metadata.last_index() {
                    names.offsets.push(self.nodes.metadata_end() + 1 + gap);
                }
                let event = event_of(*tp, names, &self.nodes, &self.config, &before, &action, state);
                let mut event = event.unwrap_or_else(|| panic!("{action:?} has an event"));
                state.trim(self.config.rules);
                if decides {
                    self.decide(event);
                } else {
                    let here = actor(&action);
                    // A scripted path adds the details about clients itself.
                    if self.plan.steps > 0 {
                        self.add_client_fields(place, here, &mut event);
                    }
                    let (_, names, state) = &self.partitions[place];
                    let node = names.node(here);
                    self.batches[place].follow(state, here, &event);
                    self.emit(node, event);
                }
            }
        }
        for ((_, _, state), batches) in self.partitions.iter().zip(&mut self.batches) {
            batches.settle(state);
        }
    }

    fn take_for_broker(&mut self, node: NodeId, action: Action) {
        let mut steps = Vec::new();
        let mut all: Vec<Change> = Vec::new();
        for (place, (tp, names, state)) in self.partitions.iter().enumerate() {
            let Some(broker) = names.replica(node) else { continue };
            let b = &state.brokers[usize::from(broker)];
            let registers = matches!(action, Action::Register { .. });
            let departure = match action {
                Action::ShutDown { .. } => Departure::Stopping,
                _ if registers && !b.clean => Departure::Unclean,
                _ => Departure::Whole,
            };
            let lead = |state: &State<EpochRuns>| {
                let (entry, elects) = departed(state.controller(), broker, departure, true, &self.config);
                electable(&entry, &self.config).0.iter().next().filter(|_| elects)
            };
            let own = match action {
                _ if self.partitions.len() == 1 => action,
                Action::Register { .. } => Action::Register { broker, leader: lead(state), clean: b.clean },
                Action::Fence { .. } => Action::Fence { broker, leader: lead(state) },
                Action::ShutDown { .. } => Action::ShutDown { broker, leader: lead(state) },
                _ => Action::Unfence { broker },
            };
            let mut after = state.clone();
            // The step may not be possible yet for the broker's replica of another partition.
            if advance(&mut after, &own, &self.config).is_err() {
                return;
            }
            let (old, new) = (state.controller(), after.controller());
            if old.partition_epoch != new.partition_epoch {
                all.push(Change { tp: *tp, state: decided(names, &after) });
            }
            steps.push((place, after));
        }
        let metadata_offset = self.nodes.metadata_end() + 1 + all.len() as i64;
        let (broker, changes) = (node, all);
        let event = match action {
            Action::Register { clean, .. } => {
                Event::Register { broker, broker_epoch: metadata_offset, clean, metadata_offset, changes }
            }
            Action::Fence { .. } => Event::Fence { broker, metadata_offset, changes },
            Action::ShutDown { .. } => Event::ShutDown { broker, metadata_offset, changes },
            _ => Event::Unfence { broker, metadata_offset, changes },
        };
        self.decide_for(steps, metadata_offset, event);
    }

    /// Unregisters a broker. A trace shows that as two steps, of which the first fences the broker.
    fn unregister(&mut self, place: usize, broker: BrokerId, leader: Option<BrokerId>) {
        let (_, names, state) = &self.partitions[place];
        let node = names.node(broker);
        if !state.controller().fenced.contains(broker) {
            self.take_for_broker(node, Action::Fence { broker, leader });
        }
        for (_, names, state) in &mut self.partitions {
            let Some(broker) = names.replica(node) else { continue };
            advance(state, &Action::Unregister { broker, leader: None }, &self.config).expect("the broker is fenced");
        }
        self.decide(Event::Unregister { broker: node, metadata_offset: self.nodes.metadata_end() + 1 });
    }

    /// Takes a controller step that changes several partitions, with the new state of each.
    fn decide_for(&mut self, steps: Vec<(usize, State<EpochRuns>)>, metadata_offset: i64, event: Event) {
        self.decide(event);
        for (place, after) in steps {
            let (_, names, state) = &mut self.partitions[place];
            names.offsets.push(metadata_offset);
            *state = after;
            state.trim(self.config.rules);
        }
    }

    /// Changes the topic's configuration, in each of its partitions.
    fn configure(&mut self, min_isr: u32, unclean: bool, action: Action) {
        let mut steps = Vec::new();
        let mut changes: Vec<Change> = Vec::new();
        for (place, (tp, names, state)) in self.partitions.iter().enumerate() {
            let mut after = state.clone();
            advance(&mut after, &action, &self.config).expect("all partitions have the same configuration");
            if after.controller().partition_epoch != state.controller().partition_epoch {
                changes.push(Change { tp: *tp, state: decided(names, &after) });
            }
            steps.push((place, after));
        }
        let metadata_offset = self.nodes.metadata_end() + 1 + changes.len() as i64;
        let topic = self.partitions[0].0.topic;
        let min_isr = min_isr as i32;
        self.decide_for(steps, metadata_offset, Event::Configure { topic, min_isr, unclean, metadata_offset, changes });
    }
}

/// The broker that takes a step, if it is not the controller.
fn actor(action: &Action) -> BrokerId {
    match *action {
        Action::Fetch { follower, .. } | Action::Fetched { follower, .. } => follower,
        Action::Receive { leader, .. } | Action::Respond { leader, .. } => leader,
        Action::Crash { broker, .. }
        | Action::Stop { broker, .. }
        | Action::Restart { broker }
        | Action::Apply { broker, .. }
        | Action::Produce { broker, .. }
        | Action::OutOfOrder { broker, .. }
        | Action::Reject { broker }
        | Action::Duplicate { broker, .. }
        | Action::Ack { broker, .. }
        | Action::HighWatermark { broker, .. }
        | Action::Read { broker, .. }
        | Action::Delete { broker, .. }
        | Action::Validate { broker }
        | Action::Resume { broker, .. }
        | Action::LoseLog { broker, .. }
        | Action::Unregister { broker, .. }
        | Action::ProposeIsr { broker, .. }
        | Action::LearnIsr { broker }
        | Action::Register { broker, .. }
        | Action::Fence { broker, .. }
        | Action::Unfence { broker }
        | Action::ShutDown { broker, .. }
        | Action::AlterPartition { broker, .. }
        | Action::AlterAgain { broker, .. }
        | Action::Elect { leader: broker, .. } => broker,
        Action::Reassign { .. } | Action::Configure { .. } | Action::CutPower { .. } => {
            unreachable!("no single broker takes this step")
        }
    }
}
