//! Generates a day from a seed: its clients, faults and operator commands.

use bellwether_client::Protocol;
use bellwether_env::sim::Chance;
use bellwether_trace::NodeId;
use bellwether_workload::load::{ClientPlan, Command, MemberPlan};

use crate::cluster::{CLIENTS, CONTROLLER};
use crate::day::{Act, Day, Size, What};

/// The topic that exists throughout a simulation, and its number of partitions.
pub(crate) const TOPIC: &str = "orders";
pub(crate) const PARTITIONS: i32 = 3;
/// The default duration of a simulation, in ms.
pub const USUAL_MS: u64 = 10_000;
/// A topic that operators create, delete and recreate.
pub(crate) const FLEETING: &str = "fleeting";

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
    LastWords,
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
    Kind::LastWords,
];

impl Day {
    /// Generates the day of a seed. A shorter day is a prefix of a longer one.
    pub fn of(seed: u64, size: Size) -> Day {
        let mut chance = Chance::new(seed ^ 0x5eed);
        let whole_ms = size.lasts_ms.max(USUAL_MS);
        let clients = if size.full { clients(&mut chance) } else { light_load() };
        let mut acts = faults(whole_ms, clients.len(), &mut chance);
        if size.full {
            let risky = chance.below(2) == 0;
            acts.extend(commands(whole_ms, risky, &mut chance));
        }
        acts.sort_by_key(|act| act.at_ms);
        let acts = (clients.len()..).zip(acts).filter(|(_, act)| act.at_ms < size.lasts_ms).collect();
        Day { seed, lasts_ms: size.lasts_ms, clients: clients.into_iter().enumerate().collect(), acts }
    }
}

pub(crate) fn any<T: Copy>(of: &[T], or: T, chance: &mut Chance) -> T {
    of.get(chance.below(of.len() as u64) as usize).copied().unwrap_or(or)
}

fn node(chance: &mut Chance) -> NodeId {
    any(&[1, 2, 3, CONTROLLER], CONTROLLER, chance)
}

/// 20 records per second, and one reader.
pub(crate) fn light_load() -> Vec<ClientPlan> {
    let topic = || TOPIC.to_owned();
    vec![
        ClientPlan::Producer { topic: topic(), acks: -1, idempotent: true, batch: 1, every_ms: 50 },
        ClientPlan::Reader { topic: topic(), partition: 0, rack: None },
    ]
}

fn clients(chance: &mut Chance) -> Vec<ClientPlan> {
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
        producer(TOPIC, any(&[0, 1], 1, chance), false, 200),
        producer(FLEETING, -1, true, 300),
        reader(TOPIC, 0, Some("rack-1")),
        reader(TOPIC, 1, Some("rack-2")),
        reader(FLEETING, 0, None),
        reader(FLEETING, 1, None),
    ];
    for (group, protocol) in [("elders", Protocol::Classic), ("juniors", Protocol::Consumer)] {
        // If `stays`, the third and the fourth member are static and have the same instance id. One replaces the other,
        // possibly while that one is still running.
        let stays = chance.below(2) == 0;
        for n in 0..if stays { 4 } else { 3 } {
            let joins_ms = if n == 0 { 0 } else { chance.below(USUAL_MS / 2) };
            let leaves_ms = (n == 1).then(|| joins_ms + chance.below(USUAL_MS / 2));
            clients.push(ClientPlan::Member(MemberPlan {
                group: group.to_owned(),
                topic: TOPIC.to_owned(),
                protocol,
                static_id: (n >= 2 && stays).then(|| format!("{group}-static")),
                joins_ms,
                leaves_ms,
                says_goodbye: chance.below(2) == 0,
                commit_every_ms: 200 + chance.below(400),
            }));
        }
    }
    clients
}

fn faults(lasts_ms: u64, clients: usize, chance: &mut Chance) -> Vec<Act> {
    let kinds: Vec<Kind> = KINDS.into_iter().filter(|_| chance.below(2) == 0).collect();
    let pause_ms = any(&[250, 500, 1_000, 2_000], 500, chance);
    let longest_ms = any(&[300, 1_000, 3_000], 300, chance);
    // Acknowledged records are on two machines. In a simulation with power cuts, only one broker may fail, so that no
    // record is lost: a killed broker cannot prove that it lost nothing, and is treated as if it had (KIP-966).
    let weak = match kinds.contains(&Kind::PowerCut) {
        true => vec![any(&[1, 2, 3], 1, chance), CONTROLLER],
        false => vec![1, 2, 3, CONTROLLER],
    };
    let mut acts = Vec::new();
    let mut at_ms = chance.below(pause_ms);
    while at_ms < lasts_ms && !kinds.is_empty() {
        acts.extend(match any(&kinds, Kind::Pause, chance) {
            Kind::LastWords => last_words(at_ms, &weak, chance).into(),
            kind => vec![Act { at_ms, what: fault(kind, longest_ms, &weak, clients, chance) }],
        });
        at_ms += 1 + chance.below(pause_ms);
    }
    acts
}

/// Delays everything sent on a link for a moment, and kills a node, often the sender, which restarts soon.
fn last_words(at_ms: u64, weak: &[NodeId], chance: &mut Chance) -> [Act; 2] {
    let (from, victim) = (node(chance), any(weak, CONTROLLER, chance));
    let from = if chance.below(2) == 0 { victim } else { from };
    let others: Vec<NodeId> = [1, 2, 3, CONTROLLER].into_iter().filter(|other| *other != from).collect();
    let to = any(&others, CONTROLLER, chance);
    let (extra_ms, lasts_ms) = (100 + chance.below(2_000), 20 + chance.below(200));
    let slow = What::SlowLink { from, to, extra_ms, lasts_ms };
    let kill = What::Kill { node: victim, back_ms: 1 + chance.below(50) };
    [Act { at_ms, what: slow }, Act { at_ms: at_ms + chance.below(lasts_ms), what: kill }]
}

fn fault(kind: Kind, longest_ms: u64, weak: &[NodeId], clients: usize, chance: &mut Chance) -> What {
    let lasts_ms = 20 + chance.below(longest_ms);
    let (one, weak) = (node(chance), any(weak, CONTROLLER, chance));
    let others: Vec<NodeId> = [1, 2, 3, CONTROLLER].into_iter().filter(|other| *other != one).collect();
    let other = any(&others, CONTROLLER, chance);
    let client = CLIENTS + chance.below(clients as u64) as NodeId;
    match kind {
        Kind::Kill => What::Kill { node: weak, back_ms: lasts_ms },
        Kind::PowerCut => What::PowerCut { node: weak, back_ms: lasts_ms },
        Kind::ShutDown => What::ShutDown { node: weak, back_ms: lasts_ms },
        Kind::Pause => What::Pause { node: one, lasts_ms },
        Kind::Cut => What::Cut { from: one, to: other, lasts_ms },
        Kind::SlowLink => What::SlowLink { from: one, to: other, extra_ms: 1 + chance.below(200), lasts_ms },
        Kind::Reset => What::Reset { one, other },
        Kind::Clock => What::Clock { node: one, off_by_ms: chance.below(20_000) as i64 - 10_000 },
        Kind::SlowDisk => What::SlowDisk { node: one, each_ms: 1 + chance.below(20), lasts_ms },
        Kind::FullDisk => What::FullDisk { node: weak, left: chance.below(2_000), lasts_ms },
        Kind::BrokenDisk => What::BrokenDisk { node: weak, lasts_ms },
        Kind::PausedClient => What::Pause { node: client, lasts_ms: lasts_ms + 500 },
        Kind::CutClient if chance.below(2) == 0 => What::Cut { from: client, to: one, lasts_ms },
        Kind::CutClient => What::Cut { from: one, to: client, lasts_ms },
        Kind::LastWords => What::Reset { one, other },
    }
}

fn commands(lasts_ms: u64, risky: bool, chance: &mut Chance) -> Vec<Act> {
    let first = if risky { risky_topic() } else { fleeting_topic() };
    let mut at_ms = chance.below(500);
    let mut acts = vec![Act { at_ms, what: What::Command(first) }];
    while at_ms < lasts_ms {
        acts.push(Act { at_ms, what: What::Command(command(risky, chance)) });
        at_ms += 200 + chance.below(1_500);
    }
    acts
}

/// The command that creates the temporary topic.
pub(crate) fn fleeting_topic() -> Command {
    let configs = [("min.insync.replicas".to_owned(), "2".to_owned())].into();
    Command::CreateTopic { topic: FLEETING.to_owned(), partitions: 2, replication: 3, configs }
}

/// Like [`fleeting_topic`], but a single replica can acknowledge records and any replica can lead, so records get lost
/// and consumers must be told.
pub(crate) fn risky_topic() -> Command {
    let configs = [("min.insync.replicas", "1"), ("unclean.leader.election.enable", "true")];
    let configs = configs.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    Command::CreateTopic { topic: FLEETING.to_owned(), partitions: 2, replication: 3, configs }
}

fn command(risky: bool, chance: &mut Chance) -> Command {
    let (topic, partition) = (TOPIC.to_owned(), chance.below(PARTITIONS as u64) as i32);
    match chance.below(9) {
        0 | 1 if risky => risky_topic(),
        0 | 1 => fleeting_topic(),
        2 => Command::DeleteTopic { topic: FLEETING.to_owned() },
        3 => {
            let first = 1 + chance.below(3) as NodeId;
            let order = [first, first % 3 + 1, (first + 1) % 3 + 1];
            let count = 2 + chance.below(2) as usize;
            Command::Reassign { topic, partition, replicas: order.get(..count).map(<[_]>::to_vec) }
        }
        4 => Command::Reassign { topic, partition, replicas: None },
        5 => Command::Elect { topic, partition, unclean: false },
        6 => {
            let value = any(&["2", "3", "3"], "2", chance).to_owned();
            Command::AlterConfig { topic, name: "min.insync.replicas".to_owned(), value: Some(value) }
        }
        7 => Command::DeleteTooMany { topic, partition, beyond: 1 + chance.below(9) },
        _ => Command::DeleteRecords { topic, partition, keep: chance.below(50) },
    }
}
