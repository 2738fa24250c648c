//! The part that runs many clients at once, and looks for anomalies in what they saw.
//!
//! The clients and their checks are the same as in the simulation. There are four histories: without faults, with
//! faults on requests, during a rolling upgrade, and while nodes fail. Each has a check for each kind of client.

mod anomalies;
mod clients;
mod cycles;
mod nodes;
mod witness;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_client::Interference;
use bellwether_env::{random, time};
use bellwether_workload::processes::Processes;
use futures_util::future::LocalBoxFuture;

use crate::report::{Check, NotPassed, Report};
use crate::target::Target;
use clients::{Clients, Part};
pub use nodes::{NodeFault, Nodes};
pub use witness::operations_named_in;

/// The faults under which a history runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Conditions {
    Calm,
    Requests,
    Upgrade,
    Nodes,
}

impl Conditions {
    fn name(self) -> &'static str {
        match self {
            Conditions::Calm => "calm",
            Conditions::Requests => "requests",
            Conditions::Upgrade => "upgrade",
            Conditions::Nodes => "nodes",
        }
    }

    fn check(self, part: Part) -> Check {
        let when = match self {
            Conditions::Calm => "without faults",
            Conditions::Requests => "while requests are delayed, repeated and cut",
            Conditions::Upgrade => "while one node after the other is upgraded",
            Conditions::Nodes => "while nodes fail",
        };
        Check::new(
            &format!("histories.{}.{}", self.name(), part.name()),
            &format!("{} no anomaly {when}.", part.who()),
            part.sources(),
        )
    }

    /// The kinds of clients whose checks were selected.
    fn parts(self, target: &Target) -> Vec<Part> {
        Part::ALL.into_iter().filter(|part| target.options.selects(&self.check(*part).id)).collect()
    }

    fn report(self, parts: &[Part], not_passed: &NotPassed) -> Report {
        Report {
            checks: parts.iter().map(|part| self.check(*part).with(Err(not_passed.clone()))).collect(),
            ..Report::default()
        }
    }
}

pub(crate) fn checks() -> Vec<Check> {
    let all = [Conditions::Calm, Conditions::Requests, Conditions::Upgrade, Conditions::Nodes];
    all.into_iter().flat_map(|conditions| Part::ALL.map(|part| conditions.check(part))).collect()
}

/// Whether a check belongs to the rolling upgrade, which only our own processes can have.
pub(crate) fn is_of_upgrade(id: &str) -> bool {
    crate::covers("histories.upgrade", id)
}

/// Runs the history without faults and the history with faults on requests, at the same time. Each has its own topics
/// and connections.
pub(crate) fn without_node_faults(target: &Arc<Target>) -> LocalBoxFuture<'_, Report> {
    Box::pin(async move {
        let (duration, interference) =
            (target.options.duration / 2, Arc::new(Interference::new(random::uuid().as_u64_pair().0)));
        let calm = run(target, Conditions::Calm, None, async |clients: &Clients| {
            clients.work(duration).await.map(|()| BTreeMap::new())
        });
        let requests = run(target, Conditions::Requests, Some(interference.clone()), async |clients: &Clients| {
            clients.work(duration).await.and(Ok(interference.end().await))
        });
        let (mut report, other) = tokio::join!(calm, requests);
        report.add(other);
        report
    })
}

/// Runs the rolling upgrade, and then the history in which nodes fail.
pub(crate) async fn with_node_faults(target: &Arc<Target>, mut nodes: Nodes<'_, impl Processes>) -> Report {
    let mut report = Report::default();
    for conditions in [Conditions::Upgrade, Conditions::Nodes] {
        let not_passed = match conditions {
            Conditions::Upgrade if nodes.upgrades.is_none() => continue,
            Conditions::Upgrade if nodes.upgrades == Some(false) => Some(NotPassed::not_run("it needs --upgrade-from")),
            Conditions::Nodes if nodes.faults.is_empty() => {
                Some(NotPassed::not_run("it needs commands for the nodes, such as --kill-cmd and --start-cmd"))
            }
            _ => report.node_error.as_ref().map(NotPassed::incomplete),
        };
        if let Some(not_passed) = not_passed {
            report.add(conditions.report(&conditions.parts(target), &not_passed));
            continue;
        }
        let mut node_error = None;
        let act = async |clients: &Clients| {
            let mut operator = nodes::Operator::new(target, clients, &mut nodes);
            let outcome =
                if conditions == Conditions::Upgrade { operator.roll().await } else { operator.inject_faults().await };
            node_error = operator.error;
            let faults = outcome?;
            clients.work(Duration::ZERO).await.map(|()| faults)
        };
        report.add(run(target, conditions, None, act).await);
        report.node_error = node_error;
    }
    report
}

/// Starts the clients, lets `act` inject its faults, and checks what the clients saw. `act` returns how often each
/// fault occurred.
async fn run(
    target: &Arc<Target>,
    conditions: Conditions,
    interference: Option<Arc<Interference>>,
    act: impl AsyncFnOnce(&Clients) -> Result<BTreeMap<&'static str, u64>, NotPassed>,
) -> Report {
    let (mut report, mut parts, began) = (Report::default(), Vec::new(), time::now());
    for part in conditions.parts(target) {
        match part.is_offered(target) {
            Ok(()) => parts.push(part),
            Err(not_passed) => report.add(conditions.report(&[part], &not_passed)),
        }
    }
    if parts.is_empty() {
        return report;
    }
    let (client, watch) = target.watched();
    let starting = Clients::start(target, (client, &watch), conditions.name(), &parts, interference);
    let mut clients = match target.options.within(4 * target.timeout(), starting).await {
        Ok(clients) => clients,
        Err(not_passed) => {
            report.add(conditions.report(&parts, &watch.explain(not_passed)));
            return report;
        }
    };
    let faults = act(&clients).await;
    if matches!(conditions, Conditions::Upgrade | Conditions::Nodes) {
        clients.faults_are_over();
    }
    let seen = clients.finish(faults.is_ok()).await;
    for part in parts {
        let check = Check { duration: began.elapsed(), ..conditions.check(part) };
        report.checks.push(anomalies::judge(check, part, &seen, faults.as_ref().err()));
    }
    report.timelines.push(seen.into_timeline(&format!("histories.{}", conditions.name()), faults.unwrap_or_default()));
    report
}
