//! Scripts for behaviours that are too rare in random walks.

use bellwether_model::replication::{Acks, Action, Batch};

/// Three scripts for two brokers. Each ends with a message that arrives late.
pub fn late_messages() -> [Vec<Action>; 3] {
    let produce = |broker, first| {
        let batch = Batch { producer: 0, first, count: 1 };
        Action::Produce { broker, acks: Acks::One, batch }
    };
    let ask = |follower, leader| {
        [Action::Fetch { follower, leader }, Action::Receive { follower, leader, nth: 0 }].into_iter()
    };
    let answer = |follower, leader, end| Action::Respond { follower, leader, nth: 0, end };
    let learn = |follower, leader, nth| Action::Fetched { follower, leader, nth };
    // A leader learns of a follower's restart before it receives a fetch from before the restart.
    let restart = vec![
        Action::Fetch { follower: 1, leader: 0 },
        Action::Crash { broker: 1, keep: 0, high_watermark: 0 },
        Action::Restart { broker: 1 },
        Action::Register { broker: 1, leader: None, clean: false },
        Action::Apply { broker: 0, index: 1 },
        Action::Receive { follower: 1, leader: 0, nth: 0 },
    ];
    // A follower fetches the same record twice, and receives it twice.
    let mut twice = vec![produce(0, 0)];
    twice.extend(ask(1, 0).chain([answer(1, 0, 1), learn(1, 0, 0), produce(0, 1)]));
    twice.extend(ask(1, 0).chain([answer(1, 0, 2)]));
    twice.extend(ask(1, 0).chain([answer(1, 0, 2), learn(1, 0, 0), learn(1, 0, 1)]));
    // A follower is told twice to truncate its log, the second time when it already has the new leader's record.
    let mut cut = vec![produce(0, 0), Action::Elect { leader: 1, unclean: false }];
    cut.extend([1, 0].map(|broker| Action::Apply { broker, index: 1 }));
    cut.push(produce(1, 1));
    cut.extend(ask(0, 1).chain(ask(0, 1)).chain([learn(0, 1, 0)]));
    cut.extend(ask(0, 1).chain([answer(0, 1, 1), learn(0, 1, 0), learn(0, 1, 1)]));
    [restart, twice, cut]
}
