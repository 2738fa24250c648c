//! A path of the model of groups as a coordinator sees it: its inputs, and the events, appends and responses that follow.
//!
//! Everything here is derived from the model's states. Only the offsets of the log are added, since the model has none.

mod deposed;

use bellwether_model::groups::action::owners;
use bellwether_model::groups::guards::{self, AWAY};
use bellwether_model::groups::step::{deposed_view, holder, reported, request};
use bellwether_model::groups::{
    Action, Config, Group, MemberId, Phase, Reply, ReplyKind, Request as ModelRequest, RequestKind, Set, Stage, State,
    Target,
};
use bellwether_trace::{
    self as trace, ErrorCode, Event, GroupAssign, GroupAssignment, GroupGeneration, GroupHeartbeat, GroupJoin,
    GroupJoined, GroupLoad, GroupName, GroupOffset, GroupOwners, GroupRemove, GroupReply, GroupStable, GroupSubscribe,
    GroupSync, Joining, LoadedGroup, OffsetCommit, OffsetDelete, OffsetFetch,
};
use bellwether_wire::ResponseError;

use super::exchange::{Effect, Exchange, Input, Request, Response};
use super::names::{GROUP, UNREAD, id, instance, partition, partitions, share, subscribed, traced};
use super::{Path, Step};
use crate::scenarios::OFFSETS;

/// The exchanges of a path.
pub(super) fn script(path: &Path) -> Vec<Exchange> {
    let mut writer = Writer {
        config: path.model.config,
        exchanges: Vec::new(),
        step: 0,
        high_watermark: 0,
        ends: Vec::new(),
        loaded_end: 0,
        waiting: Vec::new(),
        exists: false,
        pinned: false,
        deposed: None,
    };
    writer.load(&State::default());
    if path.model.bound.retention > 0 {
        writer.pin();
    }
    for (nth, step) in path.steps.iter().enumerate() {
        writer.step = nth;
        writer.take(step);
    }
    writer.exchanges
}

struct Writer {
    config: Config,
    exchanges: Vec<Exchange>,
    step: usize,
    high_watermark: i64,
    /// The end offset of each uncommitted batch.
    ends: Vec<i64>,
    /// The end of the log that the coordinator has loaded.
    loaded_end: i64,
    /// Events that follow once the log is committed up to their offset.
    waiting: Vec<(i64, Event)>,
    /// The committed log has a classic group of this name, with or without members.
    exists: bool,
    pinned: bool,
    /// The writer for the deposed coordinator.
    deposed: Option<Box<Writer>>,
}

impl Writer {
    fn begin(&mut self, input: Input) {
        self.exchanges.push(Exchange {
            step: self.step,
            is_deposed: false,
            input,
            effects: Vec::new(),
            responses: Vec::new(),
        });
    }

    fn current(&mut self) -> &mut Exchange {
        self.exchanges.last_mut().expect("a script begins with a load")
    }

    fn emit(&mut self, event: Event) {
        self.current().effects.push(Effect::Trace(event));
    }

    fn respond(&mut self, member: MemberId, response: Response) {
        let responses = &mut self.current().responses;
        responses.insert(responses.partition_point(|(other, _)| *other < member), (member, response));
    }

    fn end(&self) -> i64 {
        self.ends.last().copied().unwrap_or(self.high_watermark)
    }

    fn append(&mut self, records: i64) -> i64 {
        let end = self.end() + records;
        self.ends.push(end);
        self.current().effects.push(Effect::Append { end });
        end
    }

    /// Appends a record for a request whose response waits until the record is committed.
    fn store(&mut self) {
        let end = self.append(1);
        let event = Event::GroupReply(GroupReply { tp: OFFSETS, end });
        self.emit_or_wait(guards::may_reply(self.config.rules, end, self.high_watermark).is_ok(), event);
    }

    fn emit_or_wait(&mut self, at_once: bool, event: Event) {
        if at_once { self.emit(event) } else { self.waiting.push((self.end(), event)) }
    }

    /// Commits this many batches. `first` is an event that the last batch causes; it precedes the events that were
    /// waiting for the commit.
    fn commit(&mut self, batches: usize, first: Option<Event>) {
        let Some(high_watermark) = self.ends.drain(..batches).next_back() else { return };
        self.high_watermark = high_watermark;
        self.begin(Input::Commit { high_watermark });
        let ready = self.waiting.partition_point(|(end, _)| *end <= high_watermark);
        let waited: Vec<Event> = self.waiting.drain(..ready).map(|(_, event)| event).collect();
        first.into_iter().chain(waited).for_each(|event| self.emit(event));
    }

    /// Gives the group an offset that never expires. The model's group outlives its offsets, but a real group does not.
    fn pin(&mut self) {
        self.begin(Input::Pin);
        let (tp, group, error, offsets) = (OFFSETS, GROUP.into(), ErrorCode::None, vec![UNREAD]);
        let commit = OffsetCommit { tp, group, member: String::new(), instance: None, epoch: -1, error, offsets };
        self.emit(Event::OffsetCommit(commit));
        self.store();
        self.commit(1, None);
        (self.exists, self.pinned) = (true, true);
    }

    fn take(&mut self, step: &Step) {
        self.write(step);
        // The model has no batch for the first record of a classic group, or for the uncommitted records that a new
        // coordinator of KIP-848 finds. So commit those records here.
        if step.after.loaded && step.after.appended == 0 {
            self.commit(self.ends.len(), None);
        }
    }

    fn write(&mut self, step: &Step) {
        let (before, after) = (&step.before, &step.after);
        match step.action {
            Action::Enter { .. }
            | Action::Receive { .. }
            | Action::Reconcile { .. }
            | Action::Process { .. }
            | Action::Delay { .. }
            | Action::DelaySync { .. }
            | Action::Subscribe { .. } => {}
            Action::Crash { member } | Action::Lose { member } => self.begin(Input::Forget { member }),
            Action::Heartbeat { member, target }
            | Action::Sync { member, target }
            | Action::Arrive { member, target } => {
                self.handle(step, member, target);
            }
            Action::Commit { member, .. } => self.handle(step, member, None),
            Action::Join { member } => self.join(step, member),
            Action::CompleteJoin => {
                self.begin(Input::RebalanceEnds);
                self.rebalance(step);
            }
            Action::Leave { member } => self.leave(step, member),
            Action::Expire { member } => {
                self.begin(Input::SessionEnds { member });
                self.remove(step, member);
                if self.config.consumer {
                    self.append(1);
                }
            }
            Action::Resume { member, partition } => self.resume(step, member, partition),
            Action::Retain => {
                self.begin(Input::RetentionEnds);
                let partitions = Vec::from_iter(offsets(&before.group).map(|o| o.partition));
                let records = partitions.len() as i64;
                self.emit(Event::OffsetDelete(OffsetDelete { tp: OFFSETS, group: GROUP.into(), partitions }));
                self.append(records);
            }
            Action::Replicate => self.commit(1, stabilised(step, before.pending[0].group.epoch, self.ends[0])),
            Action::Failover { keep } => self.fail_over(before, keep),
            Action::Load => self.load(after),
            Action::Depose { keep } => self.depose(keep),
            Action::ResumeDeposed { member, partition } => {
                self.write_deposed(&Step { action: Action::Resume { member, partition }, ..*step }, Some(member))
            }
            Action::Deposed(taken) => {
                let [before, after] = deposed_view(before, taken, &self.config).expect("the step is possible");
                self.write_deposed(&Step { before, action: taken.action(), after }, taken.sender());
            }
        }
        for member in self.config.ids() {
            let reply = after.client(member).reply;
            if reply != before.client(member).reply {
                response_of(reply).into_iter().for_each(|response| self.respond(member, response));
            }
        }
    }

    /// A heartbeat, a SyncGroup or a commit, timely or late.
    fn handle(&mut self, step: &Step, member: MemberId, target: Option<Target>) {
        let (sent, error) = request(&step.before, &step.action, &self.config).expect("the step is a request");
        let late = matches!(step.action, Action::Arrive { .. });
        let (epoch, partition) = (sent.epoch.into(), sent.set.iter().next().unwrap_or(0));
        let request = match sent.kind {
            RequestKind::Sync => Request::Sync { generation: epoch, members: sent.set, target },
            RequestKind::Commit => Request::Commit { epoch, partition, offset: sent.offset.into() },
            _ if self.config.consumer => {
                Request::ConsumerHeartbeat { epoch, owned: reported(sent.set), unsubscribed: sent.unsubscribed }
            }
            _ => Request::Heartbeat { generation: epoch },
        };
        // A coordinator keeps only the last SyncGroup of each member. If a late SyncGroup displaces a waiting one, the
        // model's response corresponds to the response to the late request.
        let displaces = late
            && sent.kind == RequestKind::Sync
            && error == ErrorCode::None
            && waits(&step.before, member)
            && step.before.group.member(member).synced;
        if displaces {
            self.begin(Input::Forget { member });
        }
        self.begin(Input::Request { member, request, awaited: !late || displaces });
        match request {
            Request::Sync { .. } => self.sync(step, member, sent.epoch, target, error),
            Request::Commit { offset, .. } => self.commit_offset(member, epoch, (partition, offset), error),
            _ => self.heartbeat(step, member, sent, error),
        }
        if !late && (error != ErrorCode::None || matches!(request, Request::Heartbeat { .. })) {
            self.respond(member, Response::Code(error.code()));
        }
    }

    fn heartbeat_event(&self, member: MemberId, epoch: i32, error: ErrorCode) -> GroupHeartbeat {
        GroupHeartbeat {
            tp: OFFSETS,
            group: GROUP.into(),
            member: id(member),
            instance: instance(member, &self.config),
            epoch,
            owned: None,
            error,
            unsubscribed: false,
            about: false,
            group_epoch: None,
            target: None,
            state: None,
        }
    }

    fn heartbeat(&mut self, step: &Step, member: MemberId, sent: ModelRequest, error: ErrorCode) {
        let (before, after) = (&step.before.group, &step.after.group);
        let mut event = self.heartbeat_event(member, sent.epoch.into(), error);
        if !self.config.consumer {
            if sent.epoch != before.epoch || !matches!(error, ErrorCode::None | ErrorCode::RebalanceInProgress) {
                self.emit(Event::GroupHeartbeat(event));
            }
            return;
        }
        event.owned = reported(sent.set).map(partitions);
        if error != ErrorCode::None {
            return self.emit(Event::GroupHeartbeat(event));
        }
        if before == after && sent.epoch == after.member(member).epoch {
            return;
        }
        let share = |m| trace::Target { member: id(m), partitions: partitions(share(after.target, m)) };
        let target = self.config.ids().map(share).filter(|t| !t.partitions.is_empty());
        event.target = (after.target_epoch != before.target_epoch).then(|| target.collect());
        event.group_epoch = new_epoch(step);
        event.state = Some(traced(after.member(member)));
        if let Some(mut change) = self.change(before, member, sent.unsubscribed, Set(0)) {
            change.rebalances = event.group_epoch.is_some();
            event.about =
                !change.rebalances && event.target.is_none() && event.state == Some(traced(before.member(member)));
            self.emit(Event::GroupSubscribe(change));
        }
        self.emit(Event::GroupHeartbeat(event));
        if before != after {
            self.store();
        }
    }

    /// The event of a request with this subscription, if the group has another for the sender.
    fn change(&self, group: &Group, member: MemberId, unsubscribed: Set, owned: Set) -> Option<GroupSubscribe> {
        let known = group.member(holder(group, member, &self.config)?);
        let before = subscribed(known.unsubscribed, known.claimed, &self.config);
        GroupSubscribe::of(OFFSETS, GROUP, &id(member), before, subscribed(unsubscribed, owned, &self.config))
    }

    fn sync(&mut self, step: &Step, member: MemberId, generation: u8, target: Option<Target>, error: ErrorCode) {
        let before = &step.before.group;
        if target.is_some() || error != ErrorCode::None || generation != before.epoch {
            let (tp, group, generation) = (OFFSETS, GROUP.into(), generation.into());
            let (member, instance) = (id(member), instance(member, &self.config));
            self.emit(Event::GroupSync(GroupSync { tp, group, member, instance, generation, error }));
        }
        if let Some(target) = target {
            let assignment = self.assignment(before.epoch, |m| share(owners(target), m));
            self.emit(Event::GroupAssign(GroupAssign { tp: OFFSETS, assignment }));
            let end = self.append(1);
            stabilised(step, before.epoch, end).into_iter().for_each(|event| self.emit(event));
        } else if error == ErrorCode::None && before.phase == Phase::Stable && step.before.pending[0].loaded {
            let at_once = guards::may_hand_out(self.config.rules, self.loaded_end, self.high_watermark).is_ok();
            self.emit_or_wait(at_once, stable(before.epoch, self.loaded_end));
        }
    }

    fn assignment(&self, generation: u8, share: impl Fn(MemberId) -> Set) -> GroupAssignment {
        let all = self.config.ids().map(|m| trace::Target { member: id(m), partitions: partitions(share(m)) });
        GroupAssignment {
            group: GROUP.into(),
            generation: generation.into(),
            members: all.filter(|t| !t.partitions.is_empty()).collect(),
        }
    }

    fn commit_offset(&mut self, member: MemberId, epoch: i32, (p, offset): (u8, i64), error: ErrorCode) {
        let accepted = error == ErrorCode::None;
        let offsets = Vec::from_iter(accepted.then_some(GroupOffset { partition: partition(p), offset }));
        let (tp, group, member, instance) = (OFFSETS, GROUP.into(), id(member), instance(member, &self.config));
        self.emit(Event::OffsetCommit(OffsetCommit { tp, group, member, instance, epoch, error, offsets }));
        if accepted {
            self.store();
        }
    }

    fn resume(&mut self, step: &Step, member: MemberId, p: u8) {
        let client = step.after.client(member);
        let request = Request::Fetch { epoch: client.epoch.into(), partition: p };
        self.begin(Input::Request { member, request, awaited: true });
        // The model's offset 0 stands for none.
        let offset = Some(client.positions[usize::from(p)]).filter(|offset| *offset > 0).map_or(-1, i64::from);
        let newest = guards::may_show_offsets(self.config.rules, self.end(), self.high_watermark).is_ok();
        let end = if newest { self.end() } else { self.high_watermark };
        let offsets = vec![GroupOffset { partition: partition(p), offset }];
        self.emit(Event::OffsetFetch(OffsetFetch { tp: OFFSETS, group: GROUP.into(), end, offsets }));
        self.respond(member, Response::Offset(offset));
    }

    fn join(&mut self, step: &Step, member: MemberId) {
        let (before, after) = (&step.before.group, &step.after.group);
        let known = before.member(member).present;
        let client = step.before.client(member);
        let (unsubscribed, owned) = (client.unsubscribed, if known { client.owned } else { Set(0) });
        // The core compares bytes, so a generation in every request would make each one count as changed.
        let is_behind = client.epoch < before.epoch && !before.member(member).claimed.includes(owned);
        let generation = is_behind.then_some(client.epoch.into());
        self.begin(Input::Request {
            member,
            request: Request::Join { known, unsubscribed, owned, generation },
            awaited: true,
        });
        let creates = !std::mem::replace(&mut self.exists, true);
        if creates {
            self.emit(Event::GroupNew(GroupName { tp: OFFSETS, group: GROUP.into() }));
        }
        let stored = step.after.appended > step.before.appended && after.phase == Phase::Stable;
        if let Some(mut change) = self.change(before, member, unsubscribed, owned) {
            let revokes =
                holder(before, member, &self.config).is_some_and(|old| !before.member(old).revoking.is_empty());
            change.interrupts = !known && before.phase == Phase::Stable && revokes;
            (change.generation, change.rebalances) = (generation, before != after && !stored);
            if step.after.client(member).owned != owned {
                change.error = ErrorCode::UnknownMemberId;
                self.respond(member, Response::Code(change.error.code()));
            }
            self.emit(Event::GroupSubscribe(change));
        }
        if before != after {
            let replaces = holder(before, member, &self.config).filter(|old| *old != member).map(id);
            let (tp, group, member, instance) = (OFFSETS, GROUP.into(), id(member), instance(member, &self.config));
            let joining = if stored { Joining::Stored } else { Joining::Waits };
            self.emit(Event::GroupJoin(GroupJoin { tp, group, member, instance, replaces, joining }));
        }
        self.rebalance(step);
        if creates || stored {
            self.append(1);
        }
    }

    fn leave(&mut self, step: &Step, member: MemberId) {
        let temporarily = self.config.is_static(member);
        let request = match self.config.consumer {
            true => Request::ConsumerHeartbeat {
                epoch: if temporarily { AWAY } else { -1 },
                owned: None,
                unsubscribed: Set(0),
            },
            false => Request::Leave,
        };
        self.begin(Input::Forget { member });
        self.begin(Input::Request { member, request, awaited: false });
        if !step.before.group.member(member).present {
            return;
        }
        if temporarily {
            let state = Some(traced(step.after.group.member(member)));
            let about = step.before.group == step.after.group;
            let event = GroupHeartbeat { state, about, ..self.heartbeat_event(member, AWAY, ErrorCode::None) };
            self.emit(Event::GroupHeartbeat(event));
        } else {
            self.remove(step, member);
        }
        if self.config.consumer {
            self.store();
        }
    }

    fn remove(&mut self, step: &Step, member: MemberId) {
        let (members, group_epoch) = (vec![id(member)], new_epoch(step).filter(|_| self.config.consumer));
        self.emit(Event::GroupRemove(GroupRemove { tp: OFFSETS, group: GROUP.into(), members, group_epoch }));
        if !self.config.consumer {
            self.rebalance(step);
        }
    }

    /// Emits the events of a classic rebalance. The step may have begun a rebalance, completed one, or both.
    fn rebalance(&mut self, step: &Step) {
        let (before, after) = (&step.before.group, &step.after.group);
        if (before.phase, before.epoch) == (after.phase, after.epoch) {
            return;
        }
        if before.phase != Phase::Preparing {
            self.emit(Event::GroupRebalance(GroupName { tp: OFFSETS, group: GROUP.into() }));
        }
        if after.phase != Phase::Preparing {
            let (members, empty) = (after.present().iter().map(id).collect(), after.phase == Phase::Empty);
            let topics = partitions(after.subscribed(self.config.partitions)).iter().map(|p| p.topic).collect();
            let (tp, group, generation) = (OFFSETS, GROUP.into(), after.epoch.into());
            self.emit(Event::GroupGeneration(GroupGeneration { tp, group, generation, members, topics }));
            if empty {
                self.append(1);
            } else {
                self.tell_generation(generation);
            }
        }
    }

    /// Stores the number of a new generation. Its members are told once that is committed.
    fn tell_generation(&mut self, generation: i32) {
        let is_stored = guards::may_tell_generation(self.config.rules, false).is_err();
        let end = if is_stored { self.append(1) } else { self.end() };
        let at_once = !is_stored || guards::may_reply(self.config.rules, end, self.high_watermark).is_ok();
        self.emit_or_wait(
            at_once,
            Event::GroupJoined(GroupJoined { tp: OFFSETS, group: GROUP.into(), generation, end }),
        );
    }

    fn fail_over(&mut self, before: &State, keep: u8) {
        self.ends.truncate(keep.into());
        self.waiting.clear();
        self.begin(Input::Failover { log_end: self.end() });
        self.emit(Event::GroupUnload { tp: OFFSETS });
        for member in self.config.ids().filter(|member| waits(before, *member)) {
            self.respond(member, Response::Code(ResponseError::NotCoordinator.code()));
        }
    }

    fn load(&mut self, state: &State) {
        self.loaded_end = self.end();
        self.begin(Input::Load { log_end: self.loaded_end, high_watermark: self.high_watermark });
        let consumer = self.config.consumer && state.group.epoch > 0;
        let member = |m| trace::LoadedMember {
            member: id(m),
            instance: instance(m, &self.config),
            state: consumer.then(|| traced(state.group.member(m))),
        };
        let group = LoadedGroup {
            group: GROUP.into(),
            consumer,
            epoch: state.group.epoch.into(),
            members: state.group.present().iter().map(member).collect(),
            offsets: offsets(&state.group).chain(self.pinned.then_some(UNREAD)).collect(),
        };
        let (leader_epoch, groups) =
            (state.used.failovers.into(), Vec::from_iter((consumer || self.exists).then_some(group)));
        self.emit(Event::GroupLoad(GroupLoad { tp: OFFSETS, leader_epoch, log_end: self.loaded_end, groups }));
        let assignment = self.assignment(state.group.epoch, |m| state.group.member(m).assigned);
        let assignments =
            Vec::from_iter((!self.config.consumer && !assignment.members.is_empty()).then_some(assignment));
        self.emit(Event::GroupOwners(GroupOwners { tp: OFFSETS, assignments }));
    }
}

fn new_epoch(step: &Step) -> Option<i32> {
    (step.after.group.epoch != step.before.group.epoch).then_some(step.after.group.epoch.into())
}

fn stable(generation: u8, end: i64) -> Event {
    Event::GroupStable(GroupStable { tp: OFFSETS, group: GROUP.into(), generation: generation.into(), end })
}

/// The event of a step in which the assignment of this generation, stored up to `end`, takes effect.
fn stabilised(step: &Step, generation: u8, end: i64) -> Option<Event> {
    (step.before.group.phase != Phase::Stable && step.after.group.phase == Phase::Stable)
        .then(|| stable(generation, end))
}

fn offsets(group: &Group) -> impl Iterator<Item = GroupOffset> {
    let stored = (0..).zip(group.offsets).filter(|(_, committed)| committed.offset > 0);
    stored.map(|(p, committed)| GroupOffset { partition: partition(p), offset: committed.offset.into() })
}

/// Whether a client waits for a response that its coordinator has not sent.
fn waits(state: &State, member: MemberId) -> bool {
    let (client, known) = (state.client(member), state.group.member(member));
    client.reply.wait > 0 || (known.joined || known.synced) && client.stage != Stage::Gone
}

/// The content of a reply that has left the coordinator.
fn response_of(reply: Reply) -> Option<Response> {
    Some(match reply.said {
        _ if reply.wait > 0 => return None,
        ReplyKind::Nothing => return None,
        ReplyKind::Heartbeat => Response::Epoch { epoch: reply.epoch.into(), assigned: Some(reply.set) },
        ReplyKind::Joined => Response::Joined { generation: reply.epoch.into(), members: reply.set },
        ReplyKind::Synced => Response::Synced { assigned: reply.set },
        ReplyKind::Committed => Response::Code(0),
        ReplyKind::Rejoin => Response::Code(ErrorCode::RebalanceInProgress.code()),
        ReplyKind::Fenced => Response::Code(ErrorCode::FencedInstanceId.code()),
    })
}
