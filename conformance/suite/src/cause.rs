//! What a failed check has observed, in a form that can be ranked, and compared with what other checks have observed.

use bellwether_client::{ClientError, Unreadable, error_name};
use bellwether_responses::portable::Difference;
use bellwether_wire::BatchError;

use crate::ids::{covers, name_of};

/// The anomalies in which a consumer misses an acknowledged record, or gets something else than was written.
const OF_RECORDS: [&str; 10] = [
    "commit-lost",
    "inconsistent-offsets",
    "input-skipped",
    "invented",
    "lost-write",
    "misplaced",
    "poll-skip",
    "undelivered",
    "unseen",
    "vanished",
];

/// An anomaly's name means the same in all checks of one row. For example, `shared` in a share group says nothing about
/// `shared` in a consumer group. A `*` stands for any history.
const ALIKE: [&[&str]; 3] = [
    &["guarantees.records", "guarantees.idempotence", "guarantees.lookups.ends", "*.records"],
    &["guarantees.offsets", "guarantees.groups", "*.classic-group", "*.consumer-group"],
    &["guarantees.transactions", "*.transactions"],
];
/// Its anomalies are about committed offsets, not about records.
const OF_OFFSETS: &str = "guarantees.transactions.offsets";

/// How bad a failure is. The worst comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Severity {
    /// A record is lost or corrupt.
    Records,
    /// Another guarantee is broken.
    Guarantee,
    /// A correct request got an error, or no response.
    Request,
    /// A response differs from Apache Kafka's.
    Difference,
}

impl Severity {
    /// Its name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Severity::Records => "lost-or-corrupt",
            Severity::Guarantee => "broken-guarantee",
            Severity::Request => "failed-request",
            Severity::Difference => "difference",
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Cause {
    pub severity: Severity,
    /// Two failures have the same key if they show the same observation.
    pub key: String,
    /// A word for it: an anomaly, an API or a check.
    pub label: String,
    pub summary: String,
    /// Whether clients have seen an anomaly, as opposed to a delay or a wrong response.
    pub is_anomaly: bool,
    /// Whether it has kept the check from testing its own guarantee.
    pub is_obstacle: bool,
    /// The address of the broker that has not responded, if that is the cause.
    pub silent: Option<String>,
}

impl Cause {
    /// A guarantee that the check with this id has found broken.
    pub fn violation(id: &str, anomaly: Option<&str>, summary: &str) -> Cause {
        let name = name_of(id);
        let in_any_history = name.strip_prefix("histories.").and_then(|rest| rest.split_once('.'));
        let check = in_any_history.map_or(name.clone(), |(_, clients)| format!("*.{clients}"));
        // Clients get stuck for many reasons.
        let seen = anomaly.filter(|anomaly| *anomaly != "stuck" && name != OF_OFFSETS);
        let row = ALIKE.iter().find(|row| seen.is_some() && row.iter().any(|part| covers(part, &check)));
        let severity = match seen {
            Some(anomaly) if OF_RECORDS.contains(&anomaly) => Severity::Records,
            None if ["cluster.brokers", "cluster.topics", "cluster.cleanup"].contains(&id) => Severity::Request,
            None if covers("responses", id) => Severity::Request,
            _ => Severity::Guarantee,
        };
        Cause {
            severity,
            key: format!("{} in {}", anomaly.unwrap_or_default(), row.map_or(check.as_str(), |row| row[0])),
            label: seen.map_or(name, str::to_owned),
            summary: summary.to_owned(),
            is_anomaly: anomaly.is_some_and(|anomaly| anomaly != "stuck"),
            is_obstacle: false,
            silent: None,
        }
    }

    /// A request that has failed. `how` is the part of the summary that does not depend on the check.
    pub fn request(label: &str, how: &str, summary: String) -> Cause {
        let (key, label) = (format!("{label}: {how}"), label.to_owned());
        Cause { severity: Severity::Request, key, label, summary, is_anomaly: false, is_obstacle: true, silent: None }
    }

    /// Notes the broker that has not responded.
    pub fn at(self, address: &str) -> Cause {
        Cause { silent: Some(address.to_owned()), ..self }
    }

    /// A group in which no member has ever got a partition.
    pub fn no_group(protocol: bellwether_client::Protocol) -> Cause {
        let group = format!("{protocol:?} group").to_lowercase();
        Cause::request(&group, "no assignment", format!("no member of a {group} ever gets a partition"))
    }

    pub fn of_error(error: &ClientError) -> Cause {
        // After the API, `what` names a topic or a group of the check.
        let api = |what: &str| what.split([' ', ':']).next().unwrap_or_default().to_owned();
        match error {
            ClientError::Broker { what, error } => {
                let (api, error) = (api(what), error_name(*error));
                Cause::request(&api, &error, format!("{api} fails with {error}"))
            }
            ClientError::Incomplete(what) => Cause::request(&api(what), "incomplete", error.to_string()),
            ClientError::NoLeader { .. } => Cause::request("Metadata", "no leader", error.to_string()),
            ClientError::Batch(error) => Cause::of_batch("a fetched batch", error),
            ClientError::Connection { address, .. } => {
                Cause::request("connection", &error.to_string(), error.to_string()).at(address)
            }
            _ => Cause::request("client error", &error.to_string(), error.to_string()),
        }
    }

    pub fn unreadable(Unreadable { batch, error, .. }: &Unreadable) -> Cause {
        Cause::of_batch(batch, error)
    }

    fn of_batch(batch: &str, error: &BatchError) -> Cause {
        let cause = |label, is| Cause::request(label, &error.to_string(), format!("{batch} {is}: {error}"));
        match error {
            // These are limits of our client.
            BatchError::Magic(0 | 1) | BatchError::Compressed(_) | BatchError::Expands => {
                cause("Fetch", "cannot be read")
            }
            _ => Cause { severity: Severity::Records, is_anomaly: true, ..cause("corrupt batch", "is corrupt") },
        }
    }

    pub fn of_difference(difference: &Difference) -> Cause {
        let api = &difference.step.api;
        let severity = if difference.is_corrupt { Severity::Records } else { Severity::Difference };
        let summary = format!("{api}: {}", difference.brief);
        Cause { severity, is_obstacle: false, ..Cause::request(api, &difference.kind, summary) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_anomaly_is_the_same_observation_only_among_the_same_kind_of_clients() {
        let is_same = |anomaly, one, other| {
            Cause::violation(one, Some(anomaly), "").key == Cause::violation(other, Some(anomaly), "").key
        };
        assert!(is_same("duplicate", "promises.idempotence.duplicates", "histories.calm.records"));
        assert!(is_same("stuck", "histories.requests.classic-group", "histories.calm.classic-group"));
        assert!(!is_same("stuck", "histories.calm.consumer-group", "histories.calm.classic-group"));
        assert!(!is_same("shared", "promises.shares.acknowledgements", "promises.groups.classic"));
        assert!(!is_same("commit-lost", "promises.transactions.offsets", "promises.transactions.atomic"));
    }

    #[test]
    fn a_lost_offset_is_no_lost_record() {
        let severity = |id| Cause::violation(id, Some("commit-lost"), "").severity;
        assert_eq!(severity("promises.transactions.atomic"), Severity::Records);
        assert_eq!(severity("promises.transactions.offsets"), Severity::Guarantee);
    }
}
