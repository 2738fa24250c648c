//! Longer scenarios, which together have every outcome of every event of the quorum.

use bellwether_core::Quorum;
use bellwether_trace::{Event, LogEnd};

use super::{Controllers, Fault, disk, endpoints, record, registration};

/// A static quorum becomes a dynamic one, and changes its leaders and voters. No decision is lost.
pub fn lifecycle(c: &mut Controllers) {
    c.form(3, false);
    c.decide(1);
    c.node(2).fault = Some(Fault::Refuses);
    c.replicate(1, &[2, 3]);
    c.make_dynamic(1);
    c.replicate(1, &[2, 3]);

    // A follower loses what it has not flushed.
    c.decide(1);
    c.node(3).lazy = true;
    c.exchange(3, 1);
    c.node(3).disk.lose_power(0);
    c.node(3).lazy = false;
    c.start(3);
    c.replicate(1, &[2, 3]);

    // A change of voters that only the old leader has is truncated.
    c.remove(1, 3);
    c.elect(2, &[3]);
    c.exchange(2, 1);
    c.replicate(2, &[1, 3]);

    // A voter is replaced, and its new disk needs a snapshot.
    c.remove(2, 3);
    c.replicate(2, &[1]);
    c.snapshot(2);
    c.start_empty(3);
    c.replicate(2, &[3]);
    c.add(2, 3);
    c.replicate(2, &[1, 3]);

    // A leader removes itself, and is elected again to finish that.
    c.remove(2, 2);
    c.start(2);
    c.elect(2, &[1, 3]);
    c.replicate(2, &[1, 3]);
    c.start(3);
    c.elect(1, &[3]);
    c.replicate(1, &[3]);
    c.decide(1);
    c.replicate(1, &[3]);
}

/// A single voter loses four decisions, each in another way. A fifth takes effect in the next epoch.
pub fn lost_decisions(c: &mut Controllers) {
    c.boot(1, true);
    c.node(1).fault = Some(Fault::KilledBefore);
    c.decide(1);
    c.start(1);

    // The node is killed before its `quorum-append` event.
    record(&mut c.lines, 1, registration(4));
    c.start(1);

    // The node resigns, and its controller decides without having noticed.
    c.step(1, Quorum::stop);
    record(&mut c.lines, 1, registration(5));
    c.start(1);

    c.node(1).fault = Some(Fault::Refuses);
    c.decide(1);
    c.node(1).fault = Some(Fault::KilledAfter);
    c.decide(1);
    c.start(1);
}

/// A controller without a quorum loses its last decision. It restarts as the only voter of a quorum, which another node
/// joins.
pub fn upgrade(c: &mut Controllers) {
    for event in [Event::Start { logs: vec![], clean: false }, registration(4), registration(9)] {
        record(&mut c.lines, 1, event);
    }
    c.wipe(1);
    let snapshot = disk::snapshot(LogEnd { epoch: 1, offset: 5 }, &[(c.key(1), endpoints(1))].into_iter().collect());
    c.node(1).disk.install(snapshot);
    c.start(1);
    c.decide(1);
    c.node(2).joins = true;
    c.start_empty(2);
}

/// A run begins with the directories of an earlier run, in which the nodes have different logs and voters.
pub fn existing_directories(c: &mut Controllers) {
    c.form(3, true);
    c.remove(1, 3);
    c.elect(2, &[3]);
    c.start_empty(4);
    c.replicate(2, &[3, 4]);
    c.snapshot(3);
    c.add(2, 4);
    c.replicate(2, &[3, 4]);
    c.lines.clear();
    (1..=4).for_each(|id| c.start(id));
    c.elect(4, &[2, 3]);
    c.start(3);
}
