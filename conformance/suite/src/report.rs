//! The results of a run.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_client::{ClientError, ResponseError};
use bellwether_responses::portable::StepId;
use bellwether_workload::journal::Operation;

use crate::cause::Cause;
use crate::problems::Blocker;

/// The result of a check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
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
    pub(crate) blocked_by: Option<Blocker>,
    /// Whether it is incomplete because the cluster was too slow.
    pub(crate) has_timed_out: bool,
    /// For a script, the steps whose responses are like Kafka's.
    pub(crate) passed_steps: Vec<StepId>,
}

/// Something that went wrong, and the operations that show it.
#[derive(Clone, Debug)]
pub struct Example {
    /// What went wrong.
    pub what: String,
    /// The operations, in the order in which they began.
    pub operations: Vec<Operation>,
    pub(crate) cause: Cause,
    /// For a script, the step that went wrong.
    pub(crate) step: Option<StepId>,
    pub(crate) response: Option<String>,
}

impl Default for Check {
    fn default() -> Check {
        Check::new("", "", &[])
    }
}

impl Default for Example {
    fn default() -> Example {
        NotPassed::failed("").example("")
    }
}

impl Example {
    /// The whole response, if the example is a response that differs from Apache Kafka's, or cannot be decoded.
    pub fn response(&self) -> Option<&str> {
        self.response.as_deref()
    }
}

/// All that happened in one history.
#[derive(Clone, Debug)]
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
            blocked_by: None,
            has_timed_out: false,
            passed_steps: Vec::new(),
        }
    }

    /// The id in the form that people see.
    pub fn name(&self) -> String {
        crate::ids::name_of(&self.id)
    }

    /// Sets the result. A check that passed may add a count of what it checked.
    pub(crate) fn with(mut self, result: Result<Option<String>, NotPassed>) -> Check {
        match result {
            Ok(why) => Check { outcome: CheckStatus::Passed, why, ..self },
            Err(not_passed) => {
                if not_passed.outcome == CheckStatus::Failed && self.examples.is_empty() {
                    self.examples.push(not_passed.example(&self.id));
                }
                let NotPassed { outcome, why, is_incomplete, has_timed_out, anomaly, .. } = not_passed;
                self.anomalies.extend(anomaly.map(|name| (name, 1)));
                Check { outcome, why: Some(why), is_incomplete, has_timed_out, ..self }
            }
        }
    }

    /// Sets the result of a check that was not started, because `other` did not pass.
    pub(crate) fn after(mut self, other: &Check) -> Check {
        let Some(example) = other.examples.last() else {
            let why = format!("it could not run, because {} did not pass", other.name());
            return self.with(Err(NotPassed::incomplete(why)));
        };
        self.block(&other.id, example);
        self
    }
}

/// Why a check did not pass.
#[derive(Clone, Debug)]
pub(crate) struct NotPassed {
    pub outcome: CheckStatus,
    pub why: String,
    is_incomplete: bool,
    has_timed_out: bool,
    anomaly: Option<&'static str>,
    /// None if the check has found its own guarantee broken.
    pub cause: Option<Box<Cause>>,
    pub symptom: Option<Symptom>,
}

/// A failure for which the client's monitor may know the request or the batch.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Symptom {
    NoProgress,
    NoResponse,
    Unreadable,
}

impl NotPassed {
    pub fn failed(why: impl Into<String>) -> NotPassed {
        let (outcome, why) = (CheckStatus::Failed, why.into());
        NotPassed {
            outcome,
            why,
            is_incomplete: false,
            has_timed_out: false,
            anomaly: None,
            cause: None,
            symptom: None,
        }
    }

    pub fn because(cause: Cause) -> NotPassed {
        NotPassed::failed(&cause.summary).caused_by(cause)
    }

    pub fn caused_by(self, cause: Cause) -> NotPassed {
        NotPassed { cause: Some(Box::new(cause)), ..self }
    }

    pub fn overdue(limit: Duration) -> NotPassed {
        let why = format!("it did not end within {} s", limit.as_secs());
        NotPassed { symptom: Some(Symptom::NoProgress), ..NotPassed::failed(why) }
    }

    /// The example of this failure in the check with this id, without operations.
    pub fn example(&self, id: &str) -> Example {
        let cause = self.cause.as_deref().cloned().unwrap_or_else(|| Cause::violation(id, self.anomaly, &self.why));
        Example { what: self.why.clone(), operations: Vec::new(), cause, step: None, response: None }
    }

    /// A failure that counts as this anomaly.
    pub fn anomaly(name: &'static str, why: impl Into<String>) -> NotPassed {
        let symptom = (name == "stuck").then_some(Symptom::NoProgress);
        NotPassed { anomaly: Some(name), symptom, ..NotPassed::failed(why) }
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

    /// The check did not get far enough in its time.
    pub fn too_slow(why: impl Into<String>) -> NotPassed {
        NotPassed { has_timed_out: true, ..NotPassed::incomplete(why) }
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
            _ => {
                let symptom = match error {
                    ClientError::Connection { .. } | ClientError::Timeout { .. } | ClientError::Wire(_) => {
                        Some(Symptom::NoResponse)
                    }
                    ClientError::Batch(_) => Some(Symptom::Unreadable),
                    _ => None,
                };
                NotPassed { symptom, ..NotPassed::failed(error.to_string()).caused_by(Cause::of_error(&error)) }
            }
        }
    }
}
