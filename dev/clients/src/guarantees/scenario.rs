//! The scenarios: which fault meets a producer, and at which point.
//!
//! Each fault is one that Apache Kafka can cause with the producer's acks. For example, only a request with acks=all
//! waits for replicas, so only such a request can get an error after its append.

use std::fmt;

/// Before or after the leader appends the batch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum When {
    Before,
    After,
}

/// What happens to a Produce request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Effect {
    Disconnect,
    Error(&'static str),
    /// The response comes after the client's request timeout.
    Late,
}

/// What happens to the leader while the first request is held.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Leader {
    Stays,
    Changes,
    IsKilled,
    /// It is cut off from its followers before the request, and then killed.
    IsIsolatedAndKilled,
}

#[derive(PartialEq, Eq, Debug)]
pub(super) struct Fault {
    pub(super) name: &'static str,
    /// The values of acks with which the fault can happen.
    acks: &'static [&'static str],
    /// Where the first request is held while the application sends more.
    pub(super) held: When,
    /// The first effect applies to the held request, and the second to a later one.
    pub(super) effects: &'static [(Effect, When)],
    /// What happens first to a request for partition 1, which is on another broker.
    pub(super) elsewhere: Option<(Effect, When)>,
    pub(super) leader: Leader,
    /// Whether the effect repeats until the client runs out of retries.
    pub(super) persists: bool,
}

const ANY: &[&str] = &["0", "1", "all"];
const WITH_RESPONSE: &[&str] = &["1", "all"];
const ALL: &[&str] = &["all"];

const RESPONSE_LOST: (Effect, When) = (Effect::Disconnect, When::After);
const NO_REPLICAS: (Effect, When) = (Effect::Error("NOT_ENOUGH_REPLICAS"), When::Before);
/// A client can learn of a new leader before that broker does, so the broker refuses one request and takes the next.
const NOT_LEADER: (Effect, When) = (Effect::Error("NOT_LEADER_OR_FOLLOWER"), When::Before);
/// An error that no client retries.
const INVALID: (Effect, When) = (Effect::Error("INVALID_RECORD"), When::Before);
const NO_REPLICAS_AFTER: (Effect, When) = (Effect::Error("NOT_ENOUGH_REPLICAS_AFTER_APPEND"), When::After);
const TIMED_OUT: (Effect, When) = (Effect::Error("REQUEST_TIMED_OUT"), When::After);
/// The response of a leader that is replaced while it waits for its followers.
const DEPOSED: (Effect, When) = (Effect::Error("NOT_LEADER_OR_FOLLOWER"), When::After);

const fn on_request(name: &'static str, acks: &'static [&'static str], effects: &'static [(Effect, When)]) -> Fault {
    Fault { name, acks, held: effects[0].1, effects, elsewhere: None, leader: Leader::Stays, persists: false }
}

const fn on_leader(name: &'static str, acks: &'static [&'static str], held: When, leader: Leader) -> Fault {
    Fault { name, acks, held, effects: &[], elsewhere: None, leader, persists: false }
}

const FAULTS: &[Fault] = &[
    on_request("response-lost", ANY, &[RESPONSE_LOST]),
    on_request("request-lost", ANY, &[(Effect::Disconnect, When::Before)]),
    on_request("response-late", WITH_RESPONSE, &[(Effect::Late, When::After)]),
    on_request("not-leader", ANY, &[NOT_LEADER]),
    on_request("not-enough-replicas", ALL, &[NO_REPLICAS]),
    on_request("not-enough-replicas-after-append", ALL, &[NO_REPLICAS_AFTER]),
    on_request("timed-out", ALL, &[TIMED_OUT]),
    on_request("response-lost-then-not-leader", WITH_RESPONSE, &[RESPONSE_LOST, NOT_LEADER]),
    Fault { elsewhere: Some(NO_REPLICAS), ..on_request("response-lost-and-error-elsewhere", ALL, &[RESPONSE_LOST]) },
    Fault {
        elsewhere: Some(INVALID),
        ..on_request("response-lost-and-invalid-record-elsewhere", ALL, &[RESPONSE_LOST])
    },
    Fault { persists: true, ..on_request("not-enough-replicas-persists", ALL, &[NO_REPLICAS]) },
    Fault { persists: true, ..on_request("timed-out-persists", ALL, &[TIMED_OUT]) },
    on_leader("leader-changes", ANY, When::Before, Leader::Changes),
    Fault { leader: Leader::Changes, ..on_request("leader-changes-after-append", ALL, &[DEPOSED]) },
    on_leader("leader-killed-after-append", ANY, When::After, Leader::IsKilled),
    on_leader("leader-isolated-and-killed", ANY, When::After, Leader::IsIsolatedAndKilled),
];

/// Where in a producer's life the fault happens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Point {
    /// After one acknowledged record.
    Once,
    /// The same, and then again at the next request.
    Twice,
    /// Like `Once`, but each send has a record for each of six partitions, two on each broker.
    SixPartitions,
    /// At the producer's first batch, in an empty log.
    FirstBatch,
    /// At the producer's first batch, in a log that holds another producer's record.
    FirstBatchInUsedLog,
}

const POINTS: [(Point, &str); 5] = [
    (Point::Once, "once"),
    (Point::Twice, "twice"),
    (Point::SixPartitions, "six-partitions"),
    (Point::FirstBatch, "first-batch"),
    (Point::FirstBatchInUsedLog, "first-batch-in-used-log"),
];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Scenario {
    pub(super) fault: &'static Fault,
    pub(super) point: Point,
}

impl Scenario {
    pub(super) fn all() -> impl Iterator<Item = Scenario> {
        let all = FAULTS.iter().flat_map(|fault| POINTS.map(|(point, _)| Scenario { fault, point }));
        all.filter(|scenario| match scenario.point {
            Point::SixPartitions => true,
            _ if scenario.fault.elsewhere.is_some() => false,
            Point::Once => true,
            // Three nodes elect no leader after two kills, and a persistent error repeats anyway.
            Point::Twice => !scenario.kills() && !scenario.fault.persists,
            // A new producer may not find an isolated leader before it is replaced.
            Point::FirstBatch | Point::FirstBatchInUsedLog => scenario.fault.leader != Leader::IsIsolatedAndKilled,
        })
    }

    /// Whether the scenario can happen to a producer with these settings, and differs from the others.
    pub(super) fn suits(self, acks: &str, retries: Option<&str>) -> bool {
        // Other records in the log matter only for sequence numbers, which need acks=all and retries.
        let may_have_sequences = acks == "all" && retries != Some("0");
        self.fault.acks.contains(&acks)
            && (self.point != Point::FirstBatchInUsedLog || may_have_sequences)
            && (!self.fault.persists || retries.is_some_and(|retries| retries != "0"))
    }

    pub(super) fn kills(self) -> bool {
        matches!(self.fault.leader, Leader::IsKilled | Leader::IsIsolatedAndKilled)
    }

    pub(super) fn is_at_first_batch(self) -> bool {
        matches!(self.point, Point::FirstBatch | Point::FirstBatchInUsedLog)
    }

    /// Whether a broker refuses a request and keeps the connection, so that it can take the next request.
    pub(super) fn refuses_a_request(self) -> bool {
        self.fault.effects.iter().any(|effect| matches!(effect, (Effect::Error(_), When::Before)))
    }
}

impl fmt::Display for Scenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.fault.name, POINTS[self.point as usize].1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_producer_that_waits_for_replicas_gets_an_error_after_the_append() {
        let fails_late = |scenario: &Scenario| {
            scenario.fault.effects.iter().any(|effect| matches!(effect, (Effect::Error(_), When::After)))
        };
        for (acks, expected) in [("0", false), ("1", false), ("all", true)] {
            assert_eq!(Scenario::all().filter(fails_late).any(|scenario| scenario.suits(acks, None)), expected);
        }
    }
}
