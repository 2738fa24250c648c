//! A client that follows its protocol, and knows only what the responses tell it.

use std::collections::BTreeMap;

use bellwether_trace::{GroupOffset, Target, TopicPartition};
use bellwether_wire::{ResponseError, coordinator};

use super::messages::{Body, Request, Response, Sender};
use super::step::{Call, Protocol, Subscription};
use super::topics::{Topics, name};

#[derive(Default)]
pub struct Client {
    pub me: Sender,
    /// The token of the JoinGroup, SyncGroup or heartbeat whose response it waits for.
    pub awaited: Option<usize>,
    /// That response waits for the step `Receive`.
    pub is_slow: bool,
    pub delayed: Option<Request>,
    pub is_cooperative: bool,
    number: u8,
    stage: Stage,
    owned: Vec<TopicPartition>,
    assigned: Vec<TopicPartition>,
}

/// What a classic member sends next.
#[derive(Default)]
enum Stage {
    #[default]
    Join,
    /// The leader knows the subscription of each member.
    Sync(BTreeMap<String, coordinator::Subscription>),
    Heartbeat,
}

impl Client {
    /// `process` distinguishes it from all others.
    pub fn new(number: u8, protocol: Protocol, is_static: bool, process: usize) -> Client {
        let member = if protocol == Protocol::Classic { String::new() } else { format!("m{number}-{process}") };
        let me = Sender { protocol, member, instance: is_static.then(|| "static".into()), ..Sender::default() };
        Client { me, number, ..Client::default() }
    }

    pub fn restart(&mut self, process: usize) {
        *self = Client::new(self.number, self.me.protocol, self.me.instance.is_some(), process);
    }

    pub fn reconcile(&mut self) {
        self.owned.clone_from(&self.assigned);
    }

    pub fn subscribe(&mut self, subscription: Subscription) {
        (self.me.subscription, self.stage) = (subscription, Stage::Join);
    }

    /// The request for a call, if the client can make it now. `step` makes its offsets and assignments differ.
    pub fn request(&mut self, call: Call, topics: &Topics, step: usize) -> Option<Request> {
        let is_classic = self.me.protocol == Protocol::Classic;
        let body = match (call, &self.stage) {
            (Call::Leave, _) => return self.leave(),
            (Call::Next | Call::Join, _) if self.awaited.is_some() => return None,
            (Call::Join, _) | (Call::Next, Stage::Join) if is_classic => {
                if !self.is_cooperative {
                    self.give_up();
                }
                self.stage = Stage::Join;
                self.assigned.retain(|p| self.me.subscription.topics().contains(&name(p.topic)));
                self.reconcile();
                // Version 3 is the last in which a dynamic member joins with one request, as in the model.
                let version = if self.me.instance.is_some() || self.number == 2 { 9 } else { 3 };
                Body::Join { version, metadata: self.me.metadata(self.is_cooperative.then_some(&self.owned)) }
            }
            (Call::Next, Stage::Sync(members)) => {
                Body::Sync(assign(members, topics, if self.is_cooperative { 0 } else { step }))
            }
            (Call::Next, Stage::Heartbeat) => Body::ClassicHeartbeat,
            (Call::Next | Call::Join, _) => {
                if call == Call::Join {
                    self.give_up();
                }
                // The rule `member.reconciled-owned`.
                Body::Heartbeat { owned: (self.owned == self.assigned).then(|| self.owned.clone()) }
            }
            _ if self.owned.is_empty() => return None,
            (Call::Commit(nth) | Call::CommitInTransaction(nth), _) => {
                let offset =
                    GroupOffset { partition: self.owned[usize::from(nth) % self.owned.len()], offset: step as i64 };
                Body::Commit { offset, producer: (call != Call::Commit(nth)).then_some(self.number.into()) }
            }
            (Call::Fetch | Call::FetchStable, _) => {
                Body::Fetch { stable: call != Call::Fetch, partitions: self.owned.clone() }
            }
        };
        Some(Request { from: self.me.clone(), body })
    }

    pub fn receive(&mut self, request: &Request, response: &Response) {
        self.awaited = None;
        match (response.error, &request.body) {
            _ if response.is_retriable() => {}
            (None, Body::Join { .. }) => {
                (self.me.member, self.me.epoch) = (response.member.clone(), response.epoch);
                self.stage = Stage::Sync(response.members.clone());
            }
            (None, Body::Sync(_)) => {
                self.assigned = response.assigned.clone().unwrap_or_default();
                let revokes = self.owned.iter().any(|p| !self.assigned.contains(p));
                self.stage = if revokes { Stage::Join } else { Stage::Heartbeat };
                self.reconcile();
            }
            (None, Body::Heartbeat { .. }) => {
                self.me.epoch = response.epoch;
                response.assigned.iter().for_each(|assigned| self.assigned.clone_from(assigned));
            }
            (None, _) => {}
            (Some(ResponseError::RebalanceInProgress), _) => self.stage = Stage::Join,
            (Some(ResponseError::IllegalGeneration), _) | (_, Body::Heartbeat { .. }) => self.give_up(),
            _ => {
                self.give_up();
                self.me.member.clone_from(&response.member);
            }
        }
    }

    fn give_up(&mut self) {
        (self.me.epoch, self.stage, self.owned, self.assigned) = Default::default();
    }

    fn leave(&mut self) -> Option<Request> {
        let (from, has_joined) = (self.me.clone(), self.awaited.take().is_some() || self.me.epoch > 0);
        self.give_up();
        if from.protocol == Protocol::Classic {
            self.me.member.clear();
            return (!from.member.is_empty() && from.instance.is_none()).then_some(Request { from, body: Body::Leave });
        }
        let epoch = if from.instance.is_some() && from.protocol != Protocol::Share { -2 } else { -1 };
        has_joined.then_some(Request { from: Sender { epoch, ..from }, body: Body::Heartbeat { owned: None } })
    }
}

/// Deals the partitions to their subscribers in turn, but withholds those that another member still owns.
fn assign(members: &BTreeMap<String, coordinator::Subscription>, topics: &Topics, first: usize) -> Vec<Target> {
    let mut targets =
        Vec::from_iter(members.keys().map(|member| Target { member: member.clone(), partitions: vec![] }));
    for (turn, partition) in (first..).zip(topics.partitions()) {
        let mut readers =
            Vec::from_iter(targets.iter_mut().filter(|t| members[&t.member].topics.contains(name(partition.topic))));
        let mut owners = members.iter().filter(|(_, of)| topics.subscribed(of).owned.contains(&partition));
        if let Some(index) = turn.checked_rem(readers.len())
            && owners.all(|(id, _)| *id == readers[index].member)
        {
            readers[index].partitions.push(partition);
        }
    }
    targets
}
