//! The steps of a history, chosen at random or by a path of the model.

use bellwether_env::sim::Rng;
use bellwether_model::transactions::{self as model, Action, MessageKind};
use bellwether_model_tests::model_based::transactions::choices as paths;
use serde::{Deserialize, Serialize};

use crate::compaction::Compaction;

/// The last client has a transactional id of its own, and the others share one.
pub const CLIENTS: usize = 3;

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Step {
    /// Sets transaction.version, which is 2 by default. It cannot fall once a client has started.
    Version(i16),
    /// Before any client has started: earlier processes have raised the first id's producer epoch this far.
    Epoch(i16),
    /// A new process takes the client's place. With `older` it never uses KIP-890.
    Start {
        client: usize,
        older: bool,
    },
    /// The client repeats the request that has not succeeded, or else sends the next one that this call needs.
    Send {
        client: usize,
        call: Call,
        network: Network,
    },
    /// The oldest request with markers for this partition is sent.
    Marker {
        partition: usize,
        network: Network,
    },
    /// The late message with this index arrives. With `stalls`, a record is only verified, and becomes the last one.
    Arrive {
        nth: usize,
        stalls: bool,
    },
    /// The followers of the coordinator's log stop fetching. Otherwise each step's writes are committed.
    Hold,
    Release,
    /// The next write fails with NOT_ENOUGH_REPLICAS, and is not appended.
    RefuseWrite,
    /// The writes that wait fail with REQUEST_TIMED_OUT, and stay in the log.
    TimeOutWrites,
    /// The next replica becomes the leader. `keeps` says that it has the records that are not committed.
    Failover {
        keeps: bool,
    },
    /// The leader gets a new leader epoch.
    Reelect,
    /// The new coordinator reads its log. Unless it is `early`, the followers have fetched all of it before.
    Load {
        early: bool,
        compaction: Option<Compaction>,
    },
    /// Another coordinator reads the log, only for the comparison.
    Compare(Compaction),
    /// Time passes, and the coordinator's timers run.
    Tick {
        seconds: u16,
    },
    /// All messages arrive or are lost, and the timers run a week later.
    Week,
    /// The late messages are lost, and a partition forgets the producers that have no open transaction.
    Forget {
        partition: usize,
    },
}

/// What an application asks of its producer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Call {
    /// Gets the first epoch, or bumps it (KIP-360).
    Init,
    Produce(usize),
    Commit,
    Abort,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Network {
    Delivers,
    LosesResponse,
    /// The sender gives up, and the request becomes a late message.
    Delays,
    /// The request times out at its receiver. A record is verified, and its append becomes a late message.
    Stalls,
}

pub fn random(seed: u64) -> Vec<Step> {
    let rng = &mut Rng::new(seed);
    let mut steps = vec![Step::Version([0, 1, 1, 2, 2, 2, 2, 2][rng.index(8)])];
    if rng.below(3) == 0 {
        steps.push(Step::Epoch(i16::MAX - 2 - rng.below(4) as i16));
    }
    // Each history has only some kinds of faults, so that its transactions make progress.
    let [lossy, zombies, moves, slow, refusals, second_id, mixed, expiry, timeouts, early] =
        [2, 2, 2, 2, 3, 3, 4, 4, 8, 8].map(|one_in| rng.below(one_in) == 0);
    // An early load needs an election while the followers lag.
    let (moves, slow) = (moves || early, slow || early || timeouts);
    let network = |rng: &mut Rng| match rng.below(12) {
        0 if lossy => Network::LosesResponse,
        1 | 2 if lossy => Network::Delays,
        3 if lossy => Network::Stalls,
        _ => Network::Delivers,
    };
    // With late messages, one older client would keep all outcomes of a history from being judged.
    let start = |rng: &mut Rng, client| Step::Start { client, older: mixed && rng.below(2) == 0 && !lossy };
    steps.extend([start(rng, 0), start(rng, CLIENTS - 1)]);
    let (mut newest, mut loading, mut held) = (0, false, false);
    for _ in 0..40 + rng.below(100) {
        let (partition, records) = (rng.index(2), steps.len() / 3 + 1);
        let compaction = match (rng.below(3), rng.index(records) + 1) {
            (0, end) => Compaction::Before { end },
            (1, end) => Compaction::Expired { end },
            (_, end) => Compaction::During { read: rng.index(end), end },
        };
        let step = match rng.below(100) {
            _ if loading && rng.below(2) == 0 => {
                Step::Load { early, compaction: (partition == 0).then_some(compaction) }
            }
            _ if held && rng.below(if early { 12 } else { 5 }) == 0 => Step::Release,
            0..20 if loading => [Step::Reelect, Step::Failover { keeps: true }][rng.index(2)],
            85.. if early && held => Step::Failover { keeps: rng.below(2) == 0 },
            80..85 if early && held => Step::Reelect,
            0..25 => Step::Marker { partition, network: network(rng) },
            25..32 if lossy => Step::Arrive { nth: rng.index(3), stalls: rng.below(4) == 0 },
            32..35 => {
                newest ^= usize::from(zombies);
                start(rng, newest)
            }
            35..39 if moves => Step::Failover { keeps: rng.below(2) == 0 },
            39 | 40 if moves => Step::Reelect,
            41..45 if slow => Step::Hold,
            45..48 if refusals => Step::RefuseWrite,
            48..56 if timeouts && held => Step::TimeOutWrites,
            56..59 => Step::Tick { seconds: [35, 61][rng.index(2)] },
            59 | 60 if expiry => Step::Week,
            61 if expiry => Step::Forget { partition },
            62 if mixed => Step::Version(2),
            63 | 64 => Step::Compare(compaction),
            _ => {
                let client = match rng.below(10) {
                    0 | 1 if zombies => newest ^ 1,
                    2..5 if second_id => CLIENTS - 1,
                    _ => newest,
                };
                let call = match rng.below(20) {
                    0 => Call::Init,
                    1..4 => Call::Abort,
                    4..9 => Call::Commit,
                    _ => Call::Produce(partition),
                };
                Step::Send { client, call, network: network(rng) }
            }
        };
        match step {
            Step::Failover { .. } | Step::Reelect => loading = true,
            Step::Load { .. } => loading = false,
            Step::Hold => held = true,
            Step::Release => held = false,
            _ => {}
        }
        steps.push(step);
    }
    steps
}

/// The actions of a path. The clients act on Kafka's responses, not on the model's.
pub fn of_model(seed: u64) -> Vec<Step> {
    let bound = paths::bound(seed);
    let mut steps = vec![Step::Version(if bound.older { 1 } else { 2 })];
    steps.extend((bound.max_epoch > 0).then(|| Step::Epoch(i16::MAX - 1 - bound.max_epoch as i16)));
    let send = |call, network| {
        let (client, call) = match call {
            model::Call::Init(client) => (client, Call::Init),
            model::Call::Add(client, to) | model::Call::Produce(client, to) => (client, Call::Produce(to.into())),
            model::Call::End(client, commit) => (client, if commit { Call::Commit } else { Call::Abort }),
            model::Call::Marker(to) => return Some(Step::Marker { partition: to.into(), network }),
            _ => return None,
        };
        Some(Step::Send { client: client.into(), call, network })
    };
    let deliver = |call| send(call, Network::Delivers);
    // The model's places of the late messages, in our order.
    let mut late = Vec::new();
    for step in paths::random(model::Transactions::new(bound), seed).steps {
        let next = match step.action {
            Action::Start { producer } => Some(Step::Start { client: producer.into(), older: bound.older }),
            Action::Init { producer } => deliver(model::Call::Init(producer)),
            Action::Add { producer, partition } => deliver(model::Call::Add(producer, partition)),
            Action::Produce { producer, partition } => deliver(model::Call::Produce(producer, partition)),
            Action::End { producer, commit } => deliver(model::Call::End(producer, commit)),
            Action::Marker { partition } => deliver(model::Call::Marker(partition)),
            Action::Delay { call } => send(call, Network::Delays).inspect(|_| {
                late.extend(step.before.late.iter().position(|message| message.kind == MessageKind::Nothing));
            }),
            Action::Arrive { nth } => late.iter().position(|place| *place == usize::from(nth)).map(|nth| {
                let place = late.remove(nth);
                let stalls = step.after.late[place].kind == MessageKind::Asked;
                late.extend(stalls.then_some(place));
                Step::Arrive { nth, stalls }
            }),
            Action::Timeout => Some(Step::Tick { seconds: 61 }),
            Action::Forget { partition } => Some(Step::Forget { partition: partition.into() }),
            Action::Failover => {
                steps.push(Step::Failover { keeps: true });
                Some(Step::Load { early: false, compaction: None })
            }
            // Kafka completes a transaction by itself, and the other actions send nothing to it.
            _ => None,
        };
        steps.extend(next);
    }
    steps
}
