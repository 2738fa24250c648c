//! Checks any Kafka cluster from outside, in four parts.
//!
//! - *Responses* compares the cluster with Apache Kafka, request by request.
//! - *Guarantees* are short, fixed sequences of requests with one correct result, each about an invariant or a KIP.
//! - *Security* checks logins and ACLs, if the client has TLS or SASL.
//! - *Histories* run many clients at once, without faults and with them, and look for anomalies in what they saw.
//!
//! A failure has a *cause*: what the check has observed (`cause.rs`). If a check makes no progress, `hangs.rs` finds the
//! request that is to blame. `problems.rs` groups the failures by their causes, worst first.
//!
//! Everything that a run creates has a name with the run's prefix, and is removed at the end.

mod cause;
mod cleanup;
pub mod evaluation;
pub mod expected;
mod guarantees;
mod hangs;
mod histories;
pub mod ids;
pub mod own_cluster;
pub mod problems;
mod report;
mod responses;
mod security;
mod survey;
mod target;
pub mod verify;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bellwether_client::{ClientConfig, ClientError};
use bellwether_env::{task, time};
use bellwether_trace::NodeId;
use bellwether_workload::processes::Processes;

pub use histories::{NodeFault, Nodes, operations_named_in};
pub use ids::covers;
pub use report::{Check, CheckStatus, Example, Report, Timeline};

use report::NotPassed;
use target::Target;

/// The settings of a run.
#[derive(Clone, Debug)]
pub struct Options {
    /// `host:port` of some brokers.
    pub bootstrap: Vec<String>,
    /// The client's id and timeouts. Its retry timeout is how long the cluster may make no progress.
    pub client: ClientConfig,
    /// The prefix of all names. A random part follows it, so that runs never touch each other's topics.
    pub prefix: String,
    /// How long a check may wait for the cluster's timers, and how long nodes fail. The other histories take half as
    /// long.
    pub duration: Duration,
    /// The parts or checks to run; all of them if empty.
    pub only: Vec<String>,
    /// The parts or checks to leave out.
    pub skip: Vec<String>,
    /// Set this to end the run early. The run still restarts nodes, and removes what it has created.
    pub stop: Arc<AtomicBool>,
    /// The run holds this lock while a node has a fault. Take it before you end the process without waiting for the run.
    pub node_fault: Arc<tokio::sync::Mutex<()>>,
}

impl Options {
    /// The defaults for a cluster.
    pub fn new(bootstrap: Vec<String>) -> Options {
        let request_timeout = Duration::from_secs(10);
        Options {
            bootstrap,
            client: ClientConfig { client_id: "bellwether-conform".into(), request_timeout, ..ClientConfig::default() },
            prefix: "bellwether-".into(),
            duration: Duration::from_secs(30),
            only: Vec::new(),
            skip: Vec::new(),
            stop: Arc::default(),
            node_fault: Arc::default(),
        }
    }

    /// Whether the check with this id is to run.
    pub fn selects(&self, id: &str) -> bool {
        let is_in = |parts: &[String]| parts.iter().any(|part| covers(part, id));
        (self.only.is_empty() || is_in(&self.only)) && !is_in(&self.skip)
    }

    fn is_stopped(&self) -> bool {
        self.stop.load(Ordering::Relaxed)
    }

    /// Runs `work` unless the run is stopped, or `limit` passes first.
    async fn within<T>(
        &self,
        limit: Duration,
        work: impl Future<Output = Result<T, NotPassed>>,
    ) -> Result<T, NotPassed> {
        let stopped = async {
            while !self.is_stopped() {
                time::sleep(Duration::from_millis(50)).await;
            }
        };
        tokio::select! {
            biased;
            () = stopped => Err(NotPassed::stopped()),
            outcome = work => outcome,
            () = time::sleep(limit) => Err(NotPassed::overdue(limit)),
        }
    }
}

/// Every check, as it is reported if it does not run.
pub fn checks() -> Vec<Check> {
    [
        survey::checks(),
        responses::checks(),
        guarantees::checks(),
        security::checks(),
        histories::checks(),
        vec![cleanup::check()],
    ]
    .concat()
}

/// A run that has connected to its cluster, and knows what the cluster offers.
pub struct Suite {
    options: Options,
    /// None if the cluster does not even return its metadata.
    target: Option<Arc<Target>>,
    checks: Vec<Check>,
}

impl Suite {
    /// Finds out what the cluster offers. Returns an error only if nothing listens at its addresses, or if a certificate
    /// or a credential is refused: any other trouble is a result.
    pub async fn connect(options: Options) -> Result<Suite, ClientError> {
        let (target, checks) = survey::survey(&options).await?;
        Ok(Suite { options, target: target.map(Arc::new), checks })
    }

    /// `host:port` of each broker.
    pub fn brokers(&self) -> BTreeMap<NodeId, String> {
        self.target.as_ref().map(|target| target.brokers.clone()).unwrap_or_default()
    }

    /// Runs the checks. `progress` is called with the name of each phase as it begins.
    pub async fn run(self, nodes: Nodes<'_, impl Processes>, progress: impl Fn(&str)) -> Report {
        let mut report = Report { checks: self.checks, ..Report::default() };
        let may_upgrade = nodes.upgrades.is_some();
        let needed = report.checks.iter().find(|check| check.outcome != CheckStatus::Passed).cloned();
        if let Some(target) = &self.target {
            (report.prefix, report.brokers) = (target.prefix.clone(), target.brokers.len());
            if needed.is_none() {
                progress("guarantees and histories");
                // Some checks of guarantees wait for the cluster's timers, so they run beside the other parts.
                let guarantees = task::spawn(guarantees::run(target.clone()));
                report.add(histories::without_node_faults(target).await);
                // The scripts' unusual requests may bring a fragile system down, so they come late.
                progress("responses");
                report.checks.extend(responses::run(target).await);
                progress("security");
                report.checks.extend(security::run(target).await);
                progress("guarantees that wait");
                report.checks.extend(guarantees.await.unwrap_or_default());
                progress("histories while nodes fail");
                report.add(histories::with_node_faults(target, nodes).await);
            }
            hangs::blame_lost_brokers(target, &mut report.checks).await;
            progress("cleaning up");
            report.checks.push(cleanup::run(target).await);
        }
        // A selected check without a result is reported as incomplete, so that it cannot go unnoticed.
        let missing = |check: Check| match &needed {
            _ if self.options.is_stopped() => check.with(Err(NotPassed::stopped())),
            Some(needed) => check.after(needed),
            None => check.with(Err(NotPassed::incomplete("it ended without a result, which is a bug of the suite"))),
        };
        let mut reported = std::mem::take(&mut report.checks);
        for check in checks() {
            let lacking = security::lacking(&check.id, &self.options);
            match reported.iter().position(|other| other.id == check.id) {
                Some(index) => report.checks.push(reported.swap_remove(index)),
                None if histories::is_of_upgrade(&check.id) && !may_upgrade => {}
                // The checks of security are listed only if they apply, or were asked for by name.
                None if lacking.is_some() && self.options.only.is_empty() => {}
                None if check.id == cleanup::check().id && self.target.is_none() => {}
                None if self.options.selects(&check.id) => report.checks.push(match lacking {
                    Some(what) => check.with(Err(NotPassed::not_run(format!("it needs a client with {what}")))),
                    None => missing(check),
                }),
                None => {}
            }
        }
        problems::fail_once(&mut report.checks);
        report
    }
}
