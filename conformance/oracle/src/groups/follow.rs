//! Applies a coordinator's allowed steps to its memory, and matches them with its appends.

use bellwether_trace::{ErrorCode, Event, GroupAssignment, GroupGeneration, GroupHeartbeat, OffsetCommit, Target};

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
        if let Some((group, number)) = self.just_begun.take().filter(|_| self.unappended.is_empty() && entry.is_none())
        {
            self.stored_generations.insert(end, (group.clone(), number));
            self.unappended.push((group, Change::Generation(number)));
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
        let changes = std::mem::take(&mut self.unappended);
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
    fn note_responses_up_to(&mut self, end: i64) {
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
        match (event, event.group()) {
            (Event::GroupRefused { .. }, _) => self.undo_unappended(),
            (Event::GroupReply(e), _) => self.note_responses_up_to(e.end),
            (_, Some(name)) => self.follow_in_group(name.to_owned(), event),
            (_, None) => {}
        }
    }

    /// The log has refused the last step's records, so its changes never happened.
    fn undo_unappended(&mut self) {
        self.unappended.clear();
        self.syncs = None;
        match self.before.take() {
            Some((name, Some(group))) => _ = self.groups.insert(name, group),
            Some((name, None)) => _ = self.groups.remove(&name),
            None => {}
        }
    }

    /// Most steps queue a change, which takes effect with the append that must follow.
    fn follow_in_group(&mut self, name: String, event: &Event) {
        if let Some(group) = self.groups.get_mut(&name) {
            group.note_subscription(event);
        }
        match event {
            Event::OffsetCommit(e) => self.follow_commit(name, e, None),
            Event::TxnOffsetCommit(e) => self.follow_commit(name, &e.commit, Some(e.producer)),
            Event::OffsetFetch(e) => self.note_offsets_sent(e.end),
            Event::OffsetDelete(e) => self.unappended.push((name, Change::Forgotten(e.partitions.clone()))),
            Event::GroupNew(_) => self.apply_before_append(name, Change::New),
            Event::GroupDelete(e) => self.unappended.push((name, Change::Deleted(e.records))),
            Event::ShareGroup(_) => self.unappended.push((name, Change::Share)),
            Event::GroupHeartbeat(e) => self.follow_heartbeat(name, e),
            Event::GroupRemove(e) if self.groups.get(&name).is_some_and(|g| g.consumer) => {
                self.unappended.push((name.clone(), Change::Removed(e.members.clone())));
                self.unappended.extend(e.group_epoch.map(|epoch| (name, Change::Epoch(epoch))));
            }
            Event::GroupUpgrade(e) => {
                self.apply_before_append(name, Change::Upgraded { epoch: e.epoch, members: e.members.clone() });
            }
            Event::GroupDowngrade(e) => self.follow_downgrade(name, e),
            Event::GroupJoined(e) if self.has_stored(e) => self.note_responses_up_to(e.end),
            Event::GroupAssign(e) => self.follow_assignment(&e.assignment.members),
            // The coordinator loaded this assignment from the log. The group has been stable since, or has moved on.
            Event::GroupStable(e) if self.has_loaded(e) => {}
            Event::GroupJoined(_) | Event::StableFetch(_) => {}
            _ => self.follow_classic(name, event),
        }
    }

    /// `producer` is the id of the producer whose transaction the commit belongs to.
    fn follow_commit(&mut self, name: String, e: &OffsetCommit, producer: Option<i64>) {
        if e.error == ErrorCode::None {
            let change = Change::Offsets { by: e.member.clone(), epoch: e.epoch, offsets: e.offsets.clone(), producer };
            self.unappended.push((name, change));
        }
    }

    /// Adds the decoded assignment to the change that the leader's SyncGroup has just queued.
    fn follow_assignment(&mut self, members: &[Target]) {
        let Some((_, Change::Classic { assignment, .. })) = self.unappended.last_mut() else { return };
        let Some(sync) = &mut self.syncs else { return };
        *assignment = members.to_vec();
        sync.members = members.to_vec();
    }

    /// The remaining members keep their instance ids, and until the rebalance their partitions.
    fn follow_downgrade(&mut self, name: String, e: &GroupGeneration) {
        let group = self.groups.get(&name);
        let instance_of = |id: &String| group?.members.get(id)?.instance.clone();
        let classic = Change::Classic {
            generation: e.generation,
            latest_generation: 0,
            members: e.members.iter().map(|id| (id.clone(), instance_of(id))).collect(),
            assignment: group.map(Group::assignment).unwrap_or_default(),
            topics: e.topics.iter().copied().collect(),
            unsettled: true,
        };
        self.apply_before_append(name, classic);
    }

    fn follow_heartbeat(&mut self, name: String, e: &GroupHeartbeat) {
        let Some(state) = &e.state else { return };
        let group = self.groups.get(&name).filter(|g| g.consumer);
        let bearer = group.and_then(|g| g.bearer(&e.member, e.instance.as_deref()));
        // The heartbeat was accepted, so a joining static member has replaced the member with the same instance id.
        let replaces = bearer.filter(|_| e.epoch == 0 && e.instance.is_some()).map(str::to_owned);
        let same = group.and_then(|g| g.members.get(&e.member)).is_some_and(|m| m.state == *state);
        if same && replaces.is_none() && e.group_epoch.is_none() && e.target.is_none() {
            self.unappended.extend(e.about.then_some((name, Change::About)));
            return;
        }
        let member =
            Change::Member { member: e.member.clone(), instance: e.instance.clone(), replaces, state: state.clone() };
        self.unappended.push((name.clone(), member));
        self.unappended.extend(e.group_epoch.map(|epoch| (name.clone(), Change::Epoch(epoch))));
        self.unappended.extend(e.target.clone().map(|target| (name, Change::Target(target))));
    }

    fn follow_classic(&mut self, name: String, event: &Event) {
        let mut assignment: Option<Vec<Target>> = None;
        if let Event::GroupStable(e) = event {
            assignment = self.appended_assignment(e).map(|sync| sync.members.clone());
            self.note_responses_up_to(e.end);
        }
        let Some(group) = self.groups.get_mut(&name) else { return };
        assignment.inspect(|assignment| group.assign(assignment));
        if !group.follow(event) {
            return;
        }
        let change = match event {
            // The assignment is the next event, if the trace shows it.
            Event::GroupSync(e) => {
                self.syncs =
                    Some(GroupAssignment { group: name.clone(), generation: e.generation, members: Vec::new() });
                group.stored(Vec::new())
            }
            _ => group.stored(group.assignment()),
        };
        self.unappended.push((name, change));
    }

    /// Applies a change that takes effect in memory before it is stored. The change is undone if the append fails.
    fn apply_before_append(&mut self, name: String, change: Change) {
        self.before = Some((name.clone(), self.groups.get(&name).cloned()));
        apply(&mut self.groups, &name, &change);
        self.unappended.push((name, change));
    }
}
