//! The steps of a history, and random histories.

use bellwether_env::sim::Rng;
use bellwether_trace::Acknowledgement::{self, Accept, Reject, Release, Renew};
use serde::{Deserialize, Serialize};

use super::{BROKERS, MEMBERS};

#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Settings {
    pub limit: u8,
    pub window: u16,
    pub latest: bool,
    pub read_committed: bool,
    pub updates_per_snapshot: u16,
}

impl Settings {
    /// Kafka's defaults, except that the group starts at the earliest offset.
    pub const DEFAULT: Settings =
        Settings { limit: 5, window: 2_000, latest: false, read_committed: false, updates_per_snapshot: 500 };
}

/// `nth` counts the messages in flight from the oldest on. If there are too few, it means the newest.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Step {
    /// Counts only as the first step.
    Configure(Settings),
    Produce {
        records: u8,
        transactional: bool,
    },
    EndTransaction {
        commit: bool,
    },
    /// The start of the log moves, as by retention.
    Delete {
        below: u8,
    },
    Open {
        member: usize,
        broker: usize,
    },
    /// A member without a share session first opens one with the leader. `exact` is the mode `record_limit`, and
    /// `batches` stands for the limit in bytes.
    Fetch {
        member: usize,
        records: u8,
        exact: bool,
        batches: u8,
    },
    /// Acknowledges one record of the member for each kind: from this offset on, or else from its first record on.
    Acknowledge {
        member: usize,
        from: u8,
        kinds: Vec<Acknowledgement>,
    },
    /// A copy of the member's last acknowledgement arrives.
    AcknowledgeAgain {
        member: usize,
    },
    /// The member ends its share session, and stays connected.
    Close {
        member: usize,
    },
    /// The member's connections close.
    Disconnect {
        member: usize,
    },
    /// The oldest timer for this offset runs, or else the oldest of all.
    Expire {
        broker: usize,
        offset: u8,
        cancelled: bool,
    },
    /// The other broker becomes the leader. The former leader does not know yet.
    Elect,
    /// The former leader learns of the election.
    Resign,
    /// A leader's request reaches the share coordinator, whose log may refuse the append.
    Store {
        nth: u8,
        refused: bool,
    },
    /// A leader's request is lost, and the leader gets an error.
    Lose {
        nth: u8,
    },
    /// A leader's request is sent again. Nobody waits for the response to the copy.
    Repeat {
        nth: u8,
    },
    /// A leader gets a response or, if that is lost, an error.
    Answer {
        nth: u8,
        lost: bool,
    },
    /// All requests and responses arrive, in order.
    Settle,
    /// An administrator sets the start offset, if the group is empty.
    Reset {
        to: u8,
    },
    /// A copy of the last InitializeShareGroupState arrives.
    InitializeAgain,
    /// A request of another group, whose records are in the same log.
    Neighbour(Neighbour),
    /// The share coordinator writes snapshots of the states that have no recent one.
    Snapshot,
    /// The share coordinator deletes the records that it does not need.
    Prune,
    /// Another share coordinator loads the log. Its replica still has this many of the pruned records.
    FailOver {
        unpruned: u8,
    },
}

#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Neighbour {
    Initialize,
    Accept(u8),
    Delete,
}

/// The relative frequency of each arm of [`add`].
const WEIGHTS: [usize; 18] = [8, 30, 24, 8, 8, 4, 10, 5, 4, 3, 2, 4, 2, 1, 1, 1, 4, 5];
/// The first arms are in every history. Each other arm is in half of them, so that no fault hides the others.
const ALWAYS: usize = 6;

pub fn random(seed: u64) -> Vec<Step> {
    let rng = &mut Rng::new(seed);
    let settings = Settings {
        limit: pick(rng, &[2, 2, 3, 5]),
        window: pick(rng, &[4, 8, 2_000]),
        latest: one_in(rng, 5),
        read_committed: one_in(rng, 4),
        updates_per_snapshot: pick(rng, &[0, 2, 5, 500]),
    };
    let arms = (0..WEIGHTS.len()).filter(|arm| *arm < ALWAYS || one_in(rng, 2));
    let arms = Vec::from_iter(arms.flat_map(|arm| std::iter::repeat_n(arm, WEIGHTS[arm])));
    let (exact, settles) = (one_in(rng, 3), pick(rng, &[1, 2, 5, 12]));
    let mut steps = vec![Step::Configure(settings)];
    for nth in 0..20 + rng.below(60) {
        add(if nth < 2 { 0 } else { pick(rng, &arms) }, rng, &settings, exact, &mut steps);
        steps.extend(one_in(rng, settles).then_some(Step::Settle));
    }
    // Only a new leader shows members what is stored.
    steps.extend(one_in(rng, 3).then_some(Step::Elect));
    steps
}

fn add(arm: usize, rng: &mut Rng, settings: &Settings, exact: bool, steps: &mut Vec<Step>) {
    let (member, broker) = (rng.index(MEMBERS), rng.index(BROKERS));
    let (nth, offset) = (rng.below(3) as u8, rng.below(3 + steps.len() as u64 / 6) as u8);
    let kind = |rng: &mut Rng| pick(rng, &[Accept, Accept, Accept, Accept, Release, Release, Release, Reject, Renew]);
    let step = match arm {
        0 => Step::Produce { records: pick(rng, &[1, 2, 4]), transactional: settings.read_committed && one_in(rng, 2) },
        1 => Step::Fetch { member, records: pick(rng, &[1, 2, 3, 100]), exact, batches: pick(rng, &[1, 2, 100]) },
        2 if one_in(rng, 2) => Step::Acknowledge { member, from: 0, kinds: vec![kind(rng); 6] },
        2 => Step::Acknowledge { member, from: offset, kinds: (0..=nth).map(|_| kind(rng)).collect() },
        3 => Step::Store { nth, refused: false },
        4 => Step::Answer { nth, lost: false },
        5 => Step::EndTransaction { commit: one_in(rng, 3) },
        6 => Step::Expire { broker, offset, cancelled: one_in(rng, 6) },
        7 => pick(rng, &[Step::Lose { nth }, Step::Store { nth, refused: true }, Step::Answer { nth, lost: true }]),
        8 => pick(rng, &[Step::Close { member }, Step::Disconnect { member }, Step::Open { member, broker }]),
        9 => return steps.extend((0..MEMBERS).map(|member| Step::Disconnect { member })),
        10 => return steps.extend([Step::Elect, Step::Resign]),
        11 => pick(rng, &[Step::Elect, Step::Resign, Step::Close { member }]),
        12 => Step::Delete { below: offset },
        13 => {
            steps.extend((0..MEMBERS).map(|member| pick(rng, &[Step::Close { member }, Step::Disconnect { member }])));
            Step::Reset { to: offset }
        }
        14 => Step::InitializeAgain,
        15 => pick(rng, &[Step::Repeat { nth }, Step::AcknowledgeAgain { member }]),
        16 => Step::Neighbour(pick(rng, &[Neighbour::Initialize, Neighbour::Accept(offset), Neighbour::Delete])),
        _ => pick(rng, &[Step::Snapshot, Step::Prune, Step::FailOver { unpruned: nth }]),
    };
    steps.push(step);
}

fn pick<T: Clone>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.index(choices.len())].clone()
}

fn one_in(rng: &mut Rng, n: u64) -> bool {
    rng.below(n) == 0
}
