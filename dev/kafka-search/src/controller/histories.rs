//! The two sources of histories: random brokers and operators, and paths of the model of replication.

use bellwether_env::sim::Rng;
use bellwether_model_tests::model_based::replication::{Path, Plan};
use bellwether_trace::{Change, Event, Line, NodeId};

use super::steps::{BROKERS, Step};

/// The most moves in a random history. A move is a few steps that belong together.
const MOVES: usize = 50;
/// The kinds of move in `Random::disturbance`.
const DISTURBANCES: usize = 14;

/// Each history has only some kinds of disturbance, so that a few kinds often meet.
pub fn random(seed: u64) -> Vec<Step> {
    let mut random = Random { rng: Rng::new(seed), topics: 0, partitions: 0 };
    let kinds: Vec<_> = (0..3 + random.rng.index(6)).map(|_| random.rng.index(DISTURBANCES)).collect();
    let mut steps = Vec::from_iter(random.one_in(5).then_some(Step::WithoutElr));
    steps.push(random.create());
    steps.extend([apply_all(), write(0, None)].concat());
    for _ in 0..=random.rng.index(MOVES) {
        let (broker, partition) = (random.pick(&BROKERS), random.rng.index(random.partitions));
        let kind = random.pick(&kinds);
        let mut more = match random.rng.index(10) {
            0 => come_back(broker),
            1 => apply_all(),
            2 => write(partition, None),
            3 => [apply_all(), BROKERS.map(|broker| join(partition, broker)).concat()].concat(),
            4 if random.topics == 1 && random.one_in(12) => vec![random.create()],
            _ => random.disturbance(kind, broker, partition),
        };
        // A step that is left out is a message that is lost, or that a later move delivers.
        more.retain(|step| matches!(step, Step::Create { .. }) || !random.one_in(12));
        steps.extend(more);
    }
    // One broker fails after the other, so that the remaining candidates must lead.
    for broker in random.replicas(BROKERS.len() - 1) {
        steps.extend([vec![Step::Expire { broker, noticed: true }], apply_all()].concat());
    }
    steps
}

struct Random {
    rng: Rng,
    topics: usize,
    partitions: usize,
}

impl Random {
    fn one_in(&mut self, n: usize) -> bool {
        self.rng.index(n) == 0
    }

    fn pick<T: Clone>(&mut self, among: &[T]) -> T {
        among[self.rng.index(among.len())].clone()
    }

    fn factor(&mut self) -> usize {
        self.pick(&[1, 2, 2, 3, 3, 3])
    }

    fn replicas(&mut self, factor: usize) -> Vec<NodeId> {
        let mut left = BROKERS.to_vec();
        (0..factor).map(|_| left.remove(self.rng.index(left.len()))).collect()
    }

    fn min_isr(&mut self) -> Option<u8> {
        self.pick(&[None, Some(1), Some(2), Some(3)])
    }

    fn create(&mut self) -> Step {
        let (partitions, factor) = (self.pick(&[1, 1, 1, 2]), self.factor());
        (self.topics, self.partitions) = (self.topics + 1, self.partitions + partitions);
        Step::Create { replicas: (0..partitions).map(|_| self.replicas(factor)).collect(), min_isr: self.min_isr() }
    }

    fn disturbance(&mut self, kind: usize, broker: NodeId, partition: usize) -> Vec<Step> {
        let (topic, age) = (self.rng.index(self.topics) as u8, self.pick(&[0, 0, 1, 2, 3, 4]));
        match kind {
            0 | 1 => vec![Step::Expire { broker, noticed: true }],
            2 => {
                let restart = Step::Restart { broker, clean: self.one_in(3), lost: self.pick(&[0, 0, 1, 9]) };
                let expire = Step::Expire { broker, noticed: !self.one_in(4) };
                let register = Step::Register { broker, answered: !self.one_in(4) };
                [vec![restart, expire, register, Step::Heartbeat { broker }], come_back(broker)].concat()
            }
            3 => {
                let mut steps = vec![Step::ShutDown { broker }];
                if !self.one_in(4) {
                    steps.extend(BROKERS.into_iter().flat_map(come_back));
                    steps.extend([Step::Heartbeat { broker }, Step::Restart { broker, clean: true, lost: 0 }]);
                    steps.push(Step::Expire { broker, noticed: true });
                }
                steps
            }
            4 | 5 => {
                let factor = self.factor();
                let target = (!self.one_in(5)).then(|| self.replicas(factor));
                vec![Step::Reassign { partition, target, same_factor: self.one_in(8) }]
            }
            6 => [change_isr(partition, broker, false), write(partition, Some(broker))].concat(),
            7 => vec![Step::MinIsr { topic: (!self.one_in(4)).then_some(topic), value: self.min_isr() }],
            8 => {
                let enable = Step::Unclean { topic, value: !self.one_in(3) };
                vec![self.pick(&[enable, Step::ElectUnclean, Step::Elect { partition, unclean: true }])]
            }
            9 => {
                let elect = Step::Elect { partition, unclean: false };
                vec![self.pick(&[elect, Step::Balance, Step::Prefer { partition, broker }])]
            }
            10 => vec![Step::LateHeartbeat { broker, age }],
            11 => vec![Step::Deliver { partition, age }, Step::Learn { partition }],
            // The leader may have old metadata.
            12 => join(partition, broker),
            _ => vec![self.pick(&[Step::FailWrite, Step::Snapshot, Step::FailOver])],
        }
    }
}

fn apply_all() -> Vec<Step> {
    BROKERS.map(|broker| Step::Apply { broker }).into()
}

pub fn come_back(broker: NodeId) -> Vec<Step> {
    vec![Step::Register { broker, answered: true }, Step::Apply { broker }, Step::Heartbeat { broker }]
}

fn write(partition: usize, lagging: Option<NodeId>) -> Vec<Step> {
    let followers = BROKERS.into_iter().filter(|broker| Some(*broker) != lagging);
    let fetches: Vec<_> = followers.map(|broker| Step::Fetch { partition, broker }).collect();
    [&[Step::Produce { partition }][..], &fetches, &fetches, &[Step::Commit { partition }]].concat()
}

fn join(partition: usize, broker: NodeId) -> Vec<Step> {
    [vec![Step::Fetch { partition, broker }; 2], change_isr(partition, broker, true)].concat()
}

fn change_isr(partition: usize, broker: NodeId, add: bool) -> Vec<Step> {
    vec![Step::Propose { partition, broker, add }, Step::Deliver { partition, age: 0 }, Step::Learn { partition }]
}

/// A random walk of the model, in one partition. Where Kafka decides otherwise, some later steps do nothing.
pub fn of_model(seed: u64) -> Vec<Step> {
    let mut rng = Rng::new(seed);
    let (elr, min_isr, spares) = (rng.index(5) > 0, 1 + rng.index(3) as u32, 1 + rng.index(2) as NodeId);
    let brokers = BROKERS.len() as NodeId;
    let path = Path::new(seed, Plan { brokers, spares, min_isr, elr, operators: true, steps: 200, ..Plan::BASE });
    let lines = path.lines().iter().skip_while(|line| !matches!(line.event, Event::Create { .. }));
    (!elr).then_some(Step::WithoutElr).into_iter().chain(lines.flat_map(steps_of)).collect()
}

fn steps_of(&Line { n: broker, ref event, .. }: &Line) -> Vec<Step> {
    let partition = 0;
    // The model elects any candidate, and Kafka the first.
    let then_lead = |step, changes: &[Change]| {
        let leader = changes.first().and_then(|change| change.state.leader);
        [step].into_iter().chain(leader.map(|broker| Step::Prefer { partition, broker })).collect()
    };
    match *event {
        Event::Create { min_isr, ref state, .. } => {
            vec![Step::Create { replicas: vec![state.replicas.clone()], min_isr: Some(min_isr as u8) }]
        }
        Event::Start { clean, .. } => vec![Step::Restart { broker, clean, lost: 0 }],
        Event::Register { broker, ref changes, .. } => {
            let register = Step::Register { broker, answered: true };
            [vec![Step::Expire { broker, noticed: false }], then_lead(register, changes)].concat()
        }
        Event::Fence { broker, ref changes, .. } => then_lead(Step::Expire { broker, noticed: true }, changes),
        Event::Unfence { broker, .. } => come_back(broker),
        Event::ShutDown { broker, ref changes, .. } => then_lead(Step::ShutDown { broker }, changes),
        Event::Elect { unclean, ref change, .. } => {
            then_lead(Step::Elect { partition, unclean }, std::slice::from_ref(change))
        }
        Event::Reassign { ref target, .. } => {
            vec![Step::Reassign { partition, target: target.clone(), same_factor: false }]
        }
        Event::Configure { min_isr, unclean, .. } => {
            vec![
                Step::MinIsr { topic: Some(0), value: Some(min_isr as u8) },
                Step::Unclean { topic: 0, value: unclean },
            ]
        }
        Event::Apply { .. } => vec![Step::Apply { broker }],
        Event::Produce { .. } => vec![Step::Produce { partition }],
        Event::Receive { follower, .. } => vec![Step::Fetch { partition, broker: follower }],
        Event::HighWatermark { .. } => vec![Step::Commit { partition }],
        // Only the step for the broker that joins or leaves is possible.
        Event::ProposeIsr { ref isr, .. } => BROKERS
            .map(|broker| Step::Propose { partition, broker, add: isr.iter().any(|member| member.broker == broker) })
            .into(),
        Event::AlterPartition { .. } => vec![Step::Deliver { partition, age: 0 }],
        Event::LearnIsr { .. } => vec![Step::Learn { partition }],
        _ => Vec::new(),
    }
}
