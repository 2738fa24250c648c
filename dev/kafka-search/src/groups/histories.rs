//! The two sources of histories: random clients, and paths of the model.

use bellwether_env::sim::Rng;
use bellwether_model::groups::{self as model, Action};
use bellwether_model_tests::model_based::groups::choices::{bound, unrestricted};

use super::step::Protocol::{Classic, Consumer, Share, Streams};
use super::step::{Call, Protocol, Setting, Step, Subscription};

/// The protocols of a history's clients.
const APPLICATIONS: [&[Protocol]; 10] = [
    &[Classic],
    &[Classic],
    &[Consumer],
    &[Consumer],
    &[Consumer],
    &[Classic, Consumer],
    &[Classic, Consumer],
    &[Share],
    &[Streams],
    &[Classic, Consumer, Share],
];

/// The number of cases in [`Random::disturb`].
const DISTURBANCES: usize = 17;

struct Random {
    rng: Rng,
    protocols: &'static [Protocol],
    clients: usize,
    has_static: bool,
    steps: Vec<Step>,
}

/// Each history has only a few kinds of disturbance, so that those occur often enough to meet.
pub fn random(seed: u64) -> Vec<Step> {
    let mut rng = Rng::new(seed);
    let settings = [
        (Setting::AssignmentInterval, 8),
        (Setting::RangeAssignor, 2),
        (Setting::NoDowngrade, 8),
        (Setting::TwoMembersAtMost, 12),
    ];
    let mut steps = Vec::from_iter(settings.iter().filter(|(_, odds)| rng.below(*odds) == 0).map(|s| Step::Set(s.0)));
    steps.extend(vec![Step::AddPartition; rng.index(4)]);
    let kinds = Vec::from_iter((0..3 + rng.index(6)).map(|_| rng.index(DISTURBANCES)));
    let (protocols, clients) = (APPLICATIONS[rng.index(APPLICATIONS.len())], 2 + rng.index(2));
    let mut random = Random { has_static: rng.below(3) == 0, rng, protocols, clients, steps };
    (0..clients as u8).for_each(|client| random.start(client));
    let has_rebalances = protocols == [Classic] && random.rng.below(2) == 0;
    if has_rebalances && random.rng.below(2) == 0 {
        random.steps.push(Step::StartStatic(0, Classic));
        random.steps.insert(0, Step::Set(Setting::Cooperative));
    }
    for _ in 0..15 + random.rng.index(40) {
        let client = random.rng.index(random.clients) as u8;
        let kind = random.pick(&kinds);
        if has_rebalances && random.rng.below(10) == 0 {
            random.rebalance(client);
        }
        if random.rng.below(5) < 2 { random.disturb(kind, client) } else { random.work(client) }
    }
    with_segments(random.steps, &mut random.rng)
}

impl Random {
    fn pick<T: Copy>(&mut self, among: &[T]) -> T {
        among[self.rng.index(among.len())]
    }

    fn start(&mut self, client: u8) {
        let start = if self.has_static && self.rng.below(2) == 0 { Step::StartStatic } else { Step::Start };
        let protocol = self.pick(self.protocols);
        self.steps.push(start(client, protocol));
    }

    fn work(&mut self, client: u8) {
        let next = Step::Send(client, Call::Next);
        match self.rng.below(10) {
            0 | 1 => self.steps.push(Step::Send(client, Call::Commit(self.rng.index(4) as u8))),
            2 => self.steps.push(next),
            3 | 4 => self.steps.extend([next, Step::Wait(1_100), next]),
            _ => self.steps.extend([next, Step::Reconcile(client)]),
        }
    }

    /// One or two rebalances of a classic group. A failover may lose a generation while the client's SyncGroup is late.
    fn rebalance(&mut self, client: u8) {
        self.join(client);
        if self.rng.below(3) == 0 {
            self.steps.extend([Step::Delay(client, Call::Next), Step::Failover(0)]);
            self.join(client);
            self.steps.push(Step::Arrive(client));
        } else if self.rng.below(2) == 0 {
            self.join((client + 1) % self.clients as u8);
        }
        self.steps.extend((0..self.clients as u8).map(|client| Step::Send(client, Call::Next)));
    }

    /// The client joins, perhaps after a restart or with other topics. Some of the others join in time.
    fn join(&mut self, client: u8) {
        if self.rng.below(4) == 0 {
            self.start(client);
        }
        let topics = self.pick(&[Subscription::Both, Subscription::T]);
        self.steps.extend((self.rng.below(3) == 0).then_some(Step::Subscribe(client, topics)));
        let joining = (0..self.clients as u8).filter(|other| *other == client || self.rng.below(3) > 0);
        self.steps.extend(joining.map(|client| Step::Send(client, Call::Join)).chain([Step::EndRebalance]));
    }

    fn disturb(&mut self, kind: usize, client: u8) {
        let (n, send) = (self.rng.index(3) as u8, |call| Step::Send(client, call));
        let call = self.pick(&[Call::Next, Call::Next, Call::Commit(n), Call::Commit(n), Call::Leave]);
        let step = match kind {
            0 => send(Call::Leave),
            1 => {
                self.steps.extend((n > 0).then_some(send(Call::Leave)));
                return self.start(client);
            }
            2 => self.pick(&[Step::Expire(client), Step::EndRebalance, send(Call::Join)]),
            3 => Step::Wait(self.pick(&[6_000, 25_000, 65_000])),
            4 => return self.steps.extend([Step::SendSlowly(client, call), Step::Lose(client)]),
            5 | 6 => self.pick(&[Step::Delay(client, call), Step::Arrive(client)]),
            7 => self.pick(&[Step::Hold, Step::Replicate, Step::Release, Step::Release]),
            8 => Step::Refuse,
            9 => Step::Failover(n),
            10 => {
                self.steps.extend([Step::Hold, send(call), Step::Failover(n)]);
                self.work(client);
                Step::Release
            }
            11 => Step::Subscribe(
                client,
                self.pick(&[Subscription::Both, Subscription::T, Subscription::U, Subscription::Pattern]),
            ),
            12 => {
                let commit = send(Call::CommitInTransaction(n));
                self.pick(&[commit, commit, Step::CommitTransaction(client), Step::AbortTransaction(client)])
            }
            13 => self.pick(&[Step::ResetOffset(n), Step::DeleteOffset(n), Step::DeleteGroup]),
            14 => self.pick(&[Step::AddPartition, Step::ToggleTopic, Step::ToggleTopic]),
            15 => send(self.pick(&[Call::Fetch, Call::FetchStable])),
            _ => {
                self.steps.extend((0..self.clients as u8).map(|client| Step::Send(client, Call::Leave)));
                self.pick(&[Step::ResetOffset(n), Step::DeleteGroup, Step::Wait(65_000)])
            }
        };
        self.steps.push(step);
    }
}

/// The actions of a path. Kafka chooses its own assignments, and the clients follow its responses.
pub fn of_model(seed: u64) -> Vec<Step> {
    let bound = bound(seed);
    let protocol = if bound.consumer { Consumer } else { Classic };
    let mut steps = vec![Step::Hold];
    steps.extend(bound.cooperative.then_some(Step::Set(Setting::Cooperative)));
    for client in 0..bound.members as u8 {
        let start = if bound.config().is_static(client) { Step::StartStatic } else { Step::Start };
        steps.push(start(client, protocol));
        steps.extend((bound.partitions == 1).then_some(Step::Subscribe(client, Subscription::T)));
    }
    let step = |action| {
        Some(match action {
            Action::Enter { .. } | Action::Process { .. } => return None,
            Action::Join { member } => Step::SendSlowly(member, Call::Join),
            Action::Sync { member, .. } | Action::Heartbeat { member, .. } => Step::SendSlowly(member, Call::Next),
            Action::Receive { member } => Step::Receive(member),
            Action::Reconcile { member } => Step::Reconcile(member),
            Action::Leave { member } => Step::Send(member, Call::Leave),
            Action::Crash { member } | Action::Lose { member } => Step::Lose(member),
            Action::Resume { member, .. } => Step::Send(member, Call::Fetch),
            Action::Commit { member, partition } => Step::Send(member, Call::Commit(partition)),
            Action::Delay { member, call: model::Call::Commit(partition) } => {
                Step::Delay(member, Call::Commit(partition))
            }
            Action::Subscribe { member, unsubscribed } => Step::Subscribe(
                member,
                [Subscription::Both, Subscription::U, Subscription::T][usize::from(unsubscribed.0)],
            ),
            Action::Delay { member, .. } | Action::DelaySync { member, .. } => Step::Delay(member, Call::Next),
            Action::Arrive { member, .. } => Step::Arrive(member),
            Action::Expire { member } => Step::Expire(member),
            Action::CompleteJoin => Step::EndRebalance,
            Action::Replicate => Step::Replicate,
            Action::Failover { keep } | Action::Depose { keep } => Step::Elect(keep),
            // The search runs one coordinator at a time.
            Action::ResumeDeposed { .. } | Action::Deposed(_) => return None,
            Action::Load => Step::Load,
            Action::Retain => Step::Wait(65_000),
        })
    };
    steps.extend(unrestricted(model::Groups::new(bound), seed).actions().filter_map(step));
    with_segments(steps, &mut Rng::new(seed))
}

fn with_segments(mut steps: Vec<Step>, rng: &mut Rng) -> Vec<Step> {
    for _ in 0..2 {
        steps.insert(rng.index(steps.len()), Step::Roll);
    }
    steps
}
