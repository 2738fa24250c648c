//! Generates the basic simulation of a seed: its clients, faults and operator commands.

use bellwether_client::Protocol;
use bellwether_env::sim::Rng;
use bellwether_trace::NodeId;
use bellwether_workload::load::{ClientPlan, Command, MemberPlan};

use crate::cluster::{CLIENTS, CONTROLLER};
use crate::simulation::{Fault, ScheduledFault, Simulation, Size};

/// The topic that exists throughout a simulation, and its number of partitions.
pub(crate) const TOPIC: &str = "orders";
pub(crate) const PARTITIONS: i32 = 3;
/// The default duration of a simulation, in ms.
pub const USUAL_MS: u64 = 10_000;
/// A topic that operators create, delete and recreate.
pub(crate) const TEMPORARY: &str = "fleeting";

/// The kinds of faults. Each simulation uses a random subset of them, so that simulations differ in character.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Kind {
    Kill,
    PowerCut,
    ShutDown,
    Pause,
    Cut,
    SlowLink,
    Reset,
    Clock,
    SlowDisk,
    FullDisk,
    BrokenDisk,
    /// A client is paused without noticing.
    PausedClient,
    /// The link between a client and a node is cut in one direction.
    CutClient,
    /// The last messages of a killed process arrive after its successor has started.
    LateMessages,
}

const KINDS: [Kind; 14] = [
    Kind::Kill,
    Kind::PowerCut,
    Kind::ShutDown,
    Kind::Pause,
    Kind::Cut,
    Kind::SlowLink,
    Kind::Reset,
    Kind::Clock,
    Kind::SlowDisk,
    Kind::FullDisk,
    Kind::BrokenDisk,
    Kind::PausedClient,
    Kind::CutClient,
    Kind::LateMessages,
];

impl Simulation {
    /// The basic simulation of a seed, which has one controller, and no transactions, share group or isolations. A
    /// shorter simulation is a prefix of a longer one.
    pub fn basic(seed: u64, size: Size) -> Simulation {
        let mut rng = Rng::new(seed ^ 0x5eed);
        let whole_ms = size.lasts_ms.max(USUAL_MS);
        let clients = if size.full { clients(&mut rng) } else { light_load() };
        let mut schedule = faults(whole_ms, clients.len(), &mut rng);
        if size.full {
            let risky = rng.below(2) == 0;
            schedule.extend(commands(whole_ms, risky, &mut rng));
        }
        Simulation::new(seed, whole_ms, clients, schedule).until(size.lasts_ms)
    }
}

pub(crate) fn any<T: Copy>(of: &[T], or: T, rng: &mut Rng) -> T {
    of.get(rng.below(of.len() as u64) as usize).copied().unwrap_or(or)
}

fn node(rng: &mut Rng) -> NodeId {
    any(&[1, 2, 3, CONTROLLER], CONTROLLER, rng)
}

/// 20 records per second, and one reader.
pub(crate) fn light_load() -> Vec<ClientPlan> {
    let topic = || TOPIC.to_owned();
    vec![
        ClientPlan::Producer { topic: topic(), acks: -1, idempotent: true, batch: 1, every_ms: 50 },
        ClientPlan::Reader { topic: topic(), partition: 0, rack: None },
    ]
}

fn clients(rng: &mut Rng) -> Vec<ClientPlan> {
    let producer = |topic: &str, acks, idempotent, every_ms| ClientPlan::Producer {
        topic: topic.to_owned(),
        acks,
        idempotent,
        batch: 3,
        every_ms,
    };
    let reader = |topic: &str, partition, rack: Option<&str>| ClientPlan::Reader {
        topic: topic.to_owned(),
        partition,
        rack: rack.map(str::to_owned),
    };
    let mut clients = vec![
        producer(TOPIC, -1, true, 100),
        producer(TOPIC, -1, false, 300),
        producer(TOPIC, any(&[0, 1], 1, rng), false, 200),
        producer(TEMPORARY, -1, true, 300),
        reader(TOPIC, 0, Some("rack-1")),
        reader(TOPIC, 1, Some("rack-2")),
        reader(TEMPORARY, 0, None),
        reader(TEMPORARY, 1, None),
    ];
    for (group, protocol) in [("elders", Protocol::Classic), ("juniors", Protocol::Consumer)] {
        // If `stays`, the third and the fourth member are static and have the same instance id. The later member
        // replaces the earlier, which may still be running.
        let stays = rng.below(2) == 0;
        for n in 0..if stays { 4 } else { 3 } {
            let joins_ms = if n == 0 { 0 } else { rng.below(USUAL_MS / 2) };
            let leaves_ms = (n == 1).then(|| joins_ms + rng.below(USUAL_MS / 2));
            clients.push(ClientPlan::Member(MemberPlan {
                group: group.to_owned(),
                topic: TOPIC.to_owned(),
                protocol,
                static_id: (n >= 2 && stays).then(|| format!("{group}-static")),
                joins_ms,
                leaves_ms,
                says_goodbye: rng.below(2) == 0,
                commit_every_ms: 200 + rng.below(400),
            }));
        }
    }
    clients
}

fn faults(lasts_ms: u64, clients: usize, rng: &mut Rng) -> Vec<ScheduledFault> {
    let kinds: Vec<Kind> = KINDS.into_iter().filter(|_| rng.below(2) == 0).collect();
    let pause_ms = any(&[250, 500, 1_000, 2_000], 500, rng);
    let longest_ms = any(&[300, 1_000, 3_000], 300, rng);
    // Acknowledged records are on two machines. In a simulation with power cuts, only one broker may fail, so that no
    // record is lost: a killed broker cannot prove that it lost nothing, and is treated as if it had (KIP-966).
    let weak = match kinds.contains(&Kind::PowerCut) {
        true => vec![any(&[1, 2, 3], 1, rng), CONTROLLER],
        false => vec![1, 2, 3, CONTROLLER],
    };
    let mut schedule = Vec::new();
    let mut at_ms = rng.below(pause_ms);
    while at_ms < lasts_ms && !kinds.is_empty() {
        schedule.extend(match any(&kinds, Kind::Pause, rng) {
            Kind::LateMessages => late_messages(at_ms, &weak, rng).into(),
            kind => vec![ScheduledFault { at_ms, what: fault(kind, longest_ms, &weak, clients, rng) }],
        });
        at_ms += 1 + rng.below(pause_ms);
    }
    schedule
}

/// Delays everything sent on a link for a moment, and kills a node, often the sender, which restarts soon.
fn late_messages(at_ms: u64, weak: &[NodeId], rng: &mut Rng) -> [ScheduledFault; 2] {
    let (from, victim) = (node(rng), any(weak, CONTROLLER, rng));
    let from = if rng.below(2) == 0 { victim } else { from };
    let others: Vec<NodeId> = [1, 2, 3, CONTROLLER].into_iter().filter(|other| *other != from).collect();
    let to = any(&others, CONTROLLER, rng);
    let (extra_ms, lasts_ms) = (100 + rng.below(2_000), 20 + rng.below(200));
    let slow = Fault::SlowLink { from, to, extra_ms, lasts_ms };
    let kill = Fault::Kill { node: victim, back_ms: 1 + rng.below(50) };
    [ScheduledFault { at_ms, what: slow }, ScheduledFault { at_ms: at_ms + rng.below(lasts_ms), what: kill }]
}

fn fault(kind: Kind, longest_ms: u64, weak: &[NodeId], clients: usize, rng: &mut Rng) -> Fault {
    let lasts_ms = 20 + rng.below(longest_ms);
    let (one, weak) = (node(rng), any(weak, CONTROLLER, rng));
    let others: Vec<NodeId> = [1, 2, 3, CONTROLLER].into_iter().filter(|other| *other != one).collect();
    let other = any(&others, CONTROLLER, rng);
    let client = CLIENTS + rng.below(clients as u64) as NodeId;
    match kind {
        Kind::Kill => Fault::Kill { node: weak, back_ms: lasts_ms },
        // Every fourth power cut of a broker also destroys its disk.
        Kind::PowerCut if weak != CONTROLLER && lasts_ms.is_multiple_of(4) => {
            Fault::LostDisk { node: weak, back_ms: lasts_ms }
        }
        Kind::PowerCut => Fault::PowerCut { node: weak, back_ms: lasts_ms },
        Kind::ShutDown => Fault::ShutDown { node: weak, back_ms: lasts_ms },
        Kind::Pause => Fault::Pause { node: one, lasts_ms },
        Kind::Cut => Fault::Cut { from: one, to: other, lasts_ms },
        Kind::SlowLink => Fault::SlowLink { from: one, to: other, extra_ms: 1 + rng.below(200), lasts_ms },
        Kind::Reset => Fault::Reset { one, other },
        Kind::Clock => Fault::Clock { node: one, off_by_ms: rng.below(20_000) as i64 - 10_000 },
        Kind::SlowDisk => Fault::SlowDisk { node: one, each_ms: 1 + rng.below(20), lasts_ms },
        Kind::FullDisk => Fault::FullDisk { node: weak, left: rng.below(2_000), lasts_ms },
        Kind::BrokenDisk => Fault::BrokenDisk { node: weak, lasts_ms },
        Kind::PausedClient => Fault::Pause { node: client, lasts_ms: lasts_ms + 500 },
        Kind::CutClient if rng.below(2) == 0 => Fault::Cut { from: client, to: one, lasts_ms },
        Kind::CutClient => Fault::Cut { from: one, to: client, lasts_ms },
        Kind::LateMessages => Fault::Reset { one, other },
    }
}

fn commands(lasts_ms: u64, risky: bool, rng: &mut Rng) -> Vec<ScheduledFault> {
    let first = if risky { risky_topic() } else { temporary_topic() };
    let mut at_ms = rng.below(500);
    let mut schedule = vec![ScheduledFault { at_ms, what: Fault::Command(first) }];
    while at_ms < lasts_ms {
        schedule.push(ScheduledFault { at_ms, what: Fault::Command(command(risky, rng)) });
        at_ms += 200 + rng.below(1_500);
    }
    schedule
}

/// The command that creates the temporary topic.
pub(crate) fn temporary_topic() -> Command {
    let configs = [("min.insync.replicas".to_owned(), "2".to_owned())].into();
    Command::CreateTopic { topic: TEMPORARY.to_owned(), partitions: 2, replication: 3, configs }
}

/// Like [`temporary_topic`], but a single replica can acknowledge records and any replica can lead. So records get
/// lost, and consumers must learn that the log was truncated.
pub(crate) fn risky_topic() -> Command {
    let configs = [("min.insync.replicas", "1"), ("unclean.leader.election.enable", "true")];
    let configs = configs.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    Command::CreateTopic { topic: TEMPORARY.to_owned(), partitions: 2, replication: 3, configs }
}

fn command(risky: bool, rng: &mut Rng) -> Command {
    let (topic, partition) = (TOPIC.to_owned(), rng.below(PARTITIONS as u64) as i32);
    match rng.below(9) {
        0 | 1 if risky => risky_topic(),
        0 | 1 => temporary_topic(),
        2 => Command::DeleteTopic { topic: TEMPORARY.to_owned() },
        3 => {
            let first = 1 + rng.below(3) as NodeId;
            let order = [first, first % 3 + 1, (first + 1) % 3 + 1];
            let count = 2 + rng.below(2) as usize;
            Command::Reassign { topic, partition, replicas: order.get(..count).map(<[_]>::to_vec) }
        }
        4 => Command::Reassign { topic, partition, replicas: None },
        5 => Command::Elect { topic, partition, unclean: false },
        6 => {
            let value = any(&["2", "3", "3"], "2", rng).to_owned();
            Command::AlterConfig { topic, name: "min.insync.replicas".to_owned(), value: Some(value) }
        }
        7 => Command::DeleteTooMany { topic, partition, beyond: 1 + rng.below(9) },
        _ => Command::DeleteRecords { topic, partition, keep: rng.below(50) },
    }
}
