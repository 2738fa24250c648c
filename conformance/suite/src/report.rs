//! The results of a run.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_client::{ClientError, ResponseError};
use bellwether_workload::journal::Operation;

/// The result of a check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum CheckStatus {
    /// The cluster did what Kafka guarantees.
    Passed,
    /// The cluster did something that Kafka does not allow.
    Failed,
    /// The cluster lacks the request or the feature.
    NotOffered,
    /// The check did not run, or not far enough to count.
    NotRun,
}

impl CheckStatus {
    /// Its name in reports.
    pub fn name(self) -> &'static str {
        match self {
            CheckStatus::Passed => "passed",
            CheckStatus::Failed => "failed",
            CheckStatus::NotOffered => "not-offered",
            CheckStatus::NotRun => "not-run",
        }
    }
}

/// A check, and its result.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Check {
    /// Its permanent id, such as `histories.calm.records`. Ids that begin with `answers` and `promises` are shown to
    /// people with `responses` and `guarantees` instead. [`covers`](crate::covers) accepts both forms.
    pub id: String,
    /// What it expects, in one sentence.
    pub about: String,
    /// The invariants, rules and KIPs that require this behaviour.
    pub sources: Vec<&'static str>,
    /// Its result.
    pub outcome: CheckStatus,
    /// Why the check did not pass. If it passed, this may count the operations that it checked.
    pub why: Option<String>,
    /// Whether the check should have run, and did not. The whole run is then incomplete.
    pub is_incomplete: bool,
    /// How often each anomaly was seen.
    pub anomalies: BTreeMap<&'static str, u64>,
    /// For a failure, the smallest history of each thing that went wrong.
    pub examples: Vec<Example>,
    /// How long it took.
    pub duration: Duration,
}

/// Something that went wrong, and the operations that show it.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Example {
    /// What went wrong.
    pub what: String,
    /// The operations, in the order in which they began.
    pub operations: Vec<Operation>,
}

/// All that happened in one history.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Timeline {
    /// The common prefix of the ids of its checks, such as `histories.nodes`.
    pub id: String,
    /// How often each fault occurred.
    pub faults: BTreeMap<&'static str, u64>,
    /// The number of records that were acknowledged with acks=1, and how many of them were lost.
    pub acks_1: (u64, u64),
    /// The operations of clients, the faults of nodes, and the changes of leaders.
    pub operations: Vec<Operation>,
}

/// The results of all checks.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Report {
    /// The prefix of the names that this run has used.
    pub prefix: String,
    /// The number of brokers.
    pub brokers: usize,
    /// The checks that were asked for.
    pub checks: Vec<Check>,
    /// The histories that ran.
    pub timelines: Vec<Timeline>,
    /// The first error of a node, or of a command for a node.
    pub node_error: Option<String>,
}

impl Report {
    pub(crate) fn add(&mut self, other: Report) {
        self.checks.extend(other.checks);
        self.timelines.extend(other.timelines);
        self.node_error = self.node_error.take().or(other.node_error);
    }
}

impl Check {
    /// A check that has not run.
    pub fn new(id: &str, about: &str, sources: &[&'static str]) -> Check {
        Check {
            id: id.to_owned(),
            about: about.to_owned(),
            sources: sources.to_vec(),
            outcome: CheckStatus::NotRun,
            why: None,
            is_incomplete: false,
            anomalies: BTreeMap::new(),
            examples: Vec::new(),
            duration: Duration::ZERO,
        }
    }

    /// The id in the form that people see.
    #[doc(hidden)]
    pub fn name(&self) -> String {
        crate::ids::name_of(&self.id)
    }

    /// Sets the result. A check that passed may add a count of what it checked.
    pub(crate) fn with(self, result: Result<Option<String>, NotPassed>) -> Check {
        match result {
            Ok(why) => Check { outcome: CheckStatus::Passed, why, ..self },
            Err(NotPassed { outcome, why, is_incomplete, anomaly }) => {
                let anomalies = self.anomalies.into_iter().chain(anomaly.map(|name| (name, 1))).collect();
                Check { outcome, why: Some(why), is_incomplete, anomalies, ..self }
            }
        }
    }
}

/// Why a check did not pass.
#[derive(Clone, Debug)]
pub(crate) struct NotPassed {
    pub outcome: CheckStatus,
    pub why: String,
    is_incomplete: bool,
    anomaly: Option<&'static str>,
}

impl NotPassed {
    pub fn failed(why: impl Into<String>) -> NotPassed {
        NotPassed { outcome: CheckStatus::Failed, why: why.into(), is_incomplete: false, anomaly: None }
    }

    /// A failure that counts as this anomaly.
    pub fn anomaly(name: &'static str, why: impl Into<String>) -> NotPassed {
        NotPassed { anomaly: Some(name), ..NotPassed::failed(why) }
    }

    pub fn not_offered(why: impl Into<String>) -> NotPassed {
        NotPassed { outcome: CheckStatus::NotOffered, ..NotPassed::failed(why) }
    }

    /// The check cannot run with these options, or on this cluster.
    pub fn not_run(why: impl Into<String>) -> NotPassed {
        NotPassed { outcome: CheckStatus::NotRun, ..NotPassed::failed(why) }
    }

    /// The check should have run, and did not.
    pub fn incomplete(why: impl Into<String>) -> NotPassed {
        NotPassed { is_incomplete: true, ..NotPassed::not_run(why) }
    }

    pub fn stopped() -> NotPassed {
        NotPassed::incomplete("the run was stopped")
    }
}

impl From<ClientError> for NotPassed {
    fn from(error: ClientError) -> NotPassed {
        use ResponseError::*;
        match (&error, error.broker_error()) {
            (ClientError::Version { api, theirs: None, .. }, _) => NotPassed::not_offered(format!("it lacks {api:?}")),
            (ClientError::Version { .. }, _) | (_, Some(UnsupportedVersion | TopicDeletionDisabled)) => {
                NotPassed::not_offered(error.to_string())
            }
            (
                _,
                Some(
                    TopicAuthorizationFailed
                    | GroupAuthorizationFailed
                    | ClusterAuthorizationFailed
                    | TransactionalIdAuthorizationFailed
                    | PolicyViolation,
                ),
            ) => NotPassed::incomplete(format!("this client is not allowed to: {error}")),
            _ => NotPassed::failed(error.to_string()),
        }
    }
}
