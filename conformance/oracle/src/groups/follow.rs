//! Applies a coordinator's allowed steps to its memory, and matches them with its appends.

use bellwether_trace::{ErrorCode, Event, GroupAssignment, GroupHeartbeat, Target, TxnOffsetCommit};

use super::super::ledger::{Content, Entry};
use super::super::partition::Reason;
use super::coordinator::Coordinator;
use super::state::{Change, Group, apply};

impl Coordinator {
    /// Takes the append of the offsets from `base` to `end`, and returns the changes that it stores.
    pub(super) fn appended(
        &mut self,
        base: i64,
        end: i64,
        entry: Option<Entry>,
    ) -> Result<Vec<(String, Change)>, Reason> {
        if let Some((group, number)) = self.just_begun.take().filter(|_| self.due.is_empty() && entry.is_none()) {
            self.stored_generations.insert(end, (group.clone(), number));
            self.due.push((group, Change::Generation(number)));
        }
        let changes = self.changes_in(end - base, entry)?;
        self.before = None;
        let answered = self.ends.front().map_or(0, |(end, _)| *end);
        for (group, change) in changes.iter().filter(|(_, change)| !change.is_known_before()) {
            self.remember(group, change, end, answered);
            apply(&mut self.groups, group, change);
        }
        self.ends.push_back((end, self.syncs.take()));
        Ok(changes)
    }

    /// The changes that a newly appended batch of `count` records makes to the groups.
    fn changes_in(&mut self, count: i64, entry: Option<Entry>) -> Result<Vec<(String, Change)>, Reason> {
        let changes = std::mem::take(&mut self.due);
        let (group, producer) = match (changes.last(), entry) {
            (None, Some(Entry { producer, content: Content::Marker { commit, .. } })) => {
                let groups = self.open.remove(&producer.id).into_iter().flatten();
                return Ok(groups.map(|group| (group, Change::Ended { producer: producer.id, commit })).collect());
            }
            (None, _) => return Err(Reason::new("no step of the coordinator explains these records")),
            (Some((group, Change::Offsets { producer, .. })), _) => (group, *producer),
            (Some((group, _)), _) => (group, None),
        };
        if entry.map(|entry| (entry.producer.id, entry.content)) != producer.map(|id| (id, Content::Transactional)) {
            return Err(Reason::new("the batch and the step of the coordinator differ in their transaction"));
        }
        let records = changes.iter().try_fold(0i64, |sum, (_, change)| Some(sum.saturating_add(change.records()?)));
        if records.is_some_and(|records| records != count) {
            return Err(Reason::new("the steps of the coordinator explain a different number of records"));
        }
        if let Some(producer) = producer {
            self.open.entry(producer).or_default().insert(group.clone());
        }
        Ok(changes)
    }

    /// Records that the responses for all appends up to this offset have been sent.
    fn answered(&mut self, end: i64) {
        while self.ends.get(1).is_some_and(|(next, _)| *next <= end) {
            self.ends.pop_front();
        }
        self.stored_generations.retain(|stored_end, _| *stored_end > end);
        // A SyncGroup cannot get a second response.
        if let Some(first) = self.ends.front_mut() {
            first.1 = None;
        }
    }

    /// Applies an allowed step.
    pub(super) fn follow(&mut self, event: &Event) {
        self.just_begun = match event {
            Event::GroupGeneration(e) if !e.members.is_empty() => Some((e.group.clone(), e.generation)),
            _ => None,
        };
        let Some(name) = event.group().map(str::to_owned) else {
            match event {
                Event::GroupRefused { .. } => {
                    self.due.clear();
                    self.syncs = None;
                    match self.before.take() {
                        Some((name, Some(group))) => _ = self.groups.insert(name, group),
                        Some((name, None)) => _ = self.groups.remove(&name),
                        None => {}
                    }
                }
                Event::GroupReply(e) => self.answered(e.end),
                _ => {}
            }
            return;
        };
        if let Some(group) = self.groups.get_mut(&name) {
            group.note_subscription(event);
        }
        match event {
            Event::GroupHeartbeat(e) => self.follow_heartbeat(name, e),
            Event::OffsetCommit(e) | Event::TxnOffsetCommit(TxnOffsetCommit { commit: e, .. })
                if e.error == ErrorCode::None =>
            {
                let producer = if let Event::TxnOffsetCommit(e) = event { Some(e.producer) } else { None };
                let (by, epoch, offsets) = (e.member.clone(), e.epoch, e.offsets.clone());
                self.due.push((name, Change::Offsets { by, epoch, offsets, producer }));
            }
            Event::OffsetFetch(e) => self.shown(e.end),
            Event::StableFetch(_) => {}
            Event::GroupJoined(e) if self.has_stored(e) => self.answered(e.end),
            Event::GroupJoined(_) => {}
            Event::ShareGroup(_) => self.due.push((name, Change::Share)),
            Event::GroupAssign(e) => {
                if let (Some((_, Change::Classic { assignment, .. })), Some(sync)) =
                    (self.due.last_mut(), &mut self.syncs)
                {
                    assignment.clone_from(&e.assignment.members);
                    sync.members.clone_from(&e.assignment.members);
                }
            }
            // The coordinator loaded this assignment from the log. The group has been stable since, or has moved on.
            Event::GroupStable(e) if self.has_loaded(e) => {}
            Event::OffsetDelete(e) => self.due.push((name, Change::Forgotten(e.partitions.clone()))),
            Event::GroupDelete(e) => self.due.push((name, Change::Deleted(e.records))),
            Event::GroupNew(_) => self.at_once(name, Change::New),
            Event::GroupUpgrade(e) => {
                self.at_once(name, Change::Upgraded { epoch: e.epoch, members: e.members.clone() });
            }
            Event::GroupDowngrade(e) => {
                let known = self.groups.get(&name).map(|g| &g.members);
                let instance = |id: &String| known.and_then(|k| k.get(id)).and_then(|m| m.instance.clone());
                let members = e.members.iter().map(|id| (id.clone(), instance(id))).collect();
                let (generation, topics) = (e.generation, e.topics.iter().copied().collect());
                // The remaining members keep their partitions until the rebalance.
                let assignment = self.groups.get(&name).map(Group::assignment).unwrap_or_default();
                let group =
                    Change::Classic { generation, latest_generation: 0, members, assignment, topics, unsettled: true };
                self.at_once(name, group);
            }
            Event::GroupRemove(e) if self.groups.get(&name).is_some_and(|g| g.consumer) => {
                self.due.push((name.clone(), Change::Removed(e.members.clone())));
                self.due.extend(e.group_epoch.map(|epoch| (name, Change::Epoch(epoch))));
            }
            _ => self.follow_classic(name, event),
        }
    }

    fn follow_heartbeat(&mut self, name: String, e: &GroupHeartbeat) {
        let Some(state) = &e.state else { return };
        let group = self.groups.get(&name).filter(|g| g.consumer);
        let bearer = group.and_then(|g| g.bearer(&e.member, e.instance.as_deref()));
        // The heartbeat was accepted, so a joining static member has replaced the member with the same instance id.
        let replaces = bearer.filter(|_| e.epoch == 0 && e.instance.is_some()).map(str::to_owned);
        let same = group.and_then(|g| g.members.get(&e.member)).is_some_and(|m| m.state == *state);
        if same && replaces.is_none() && e.group_epoch.is_none() && e.target.is_none() {
            self.due.extend(e.about.then_some((name, Change::About)));
            return;
        }
        let member =
            Change::Member { member: e.member.clone(), instance: e.instance.clone(), replaces, state: state.clone() };
        self.due.push((name.clone(), member));
        self.due.extend(e.group_epoch.map(|epoch| (name.clone(), Change::Epoch(epoch))));
        self.due.extend(e.target.clone().map(|target| (name, Change::Target(target))));
    }

    fn follow_classic(&mut self, name: String, event: &Event) {
        let mut assignment: Option<Vec<Target>> = None;
        if let Event::GroupStable(e) = event {
            assignment = self.appended_assignment(e).map(|sync| sync.members.clone());
            self.answered(e.end);
        }
        let Some(group) = self.groups.get_mut(&name) else { return };
        assignment.inspect(|assignment| group.assign(assignment));
        if !group.follow(event) {
            return;
        }
        let change = match event {
            // The assignment is the next event, if the trace shows it.
            Event::GroupSync(e) => {
                self.syncs = Some(GroupAssignment::new(name.clone(), e.generation, Vec::new()));
                group.stored(Vec::new())
            }
            _ => group.stored(group.assignment()),
        };
        self.due.push((name, change));
    }

    /// Applies a change that takes effect in memory before it is stored. The change is undone if the append fails.
    fn at_once(&mut self, name: String, change: Change) {
        self.before = Some((name.clone(), self.groups.get(&name).cloned()));
        apply(&mut self.groups, &name, &change);
        self.due.push((name, change));
    }
}
