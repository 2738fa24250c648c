//! A cluster of a sweep, and one run of the test and the application against it.

use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};
use bellwether_broker::HostPort;
use tempfile::TempDir;
use tokio::net::TcpStream;
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};

use super::processes::{Output, Processes, Variables};
use super::{FIRST_TIME, Servers, Setup, TIMES_AS_LONG};
use crate::local::Local;
use crate::proxy::{Proxy, ProxySecurity};
use crate::requests::Requests;
use crate::service::ControlService;
use crate::spelling::quote;
use crate::sweep::{App, Holder, Observed, Run, Service, Trial};
use crate::target::Target;
use crate::verdict::{Recorder, Verdicts};

/// How often the test and the application are polled.
const POLL: Duration = Duration::from_millis(2);
/// A run that decides whether a stall is real waits this many times as long as the others.
const LONGER_WAIT_FACTOR: u32 = 3;
/// In the first run, an application of `--app` has stalled after this long without progress.
const FIRST_STALL: Duration = Duration::from_secs(60);
/// The time that the test gets to check its results once the application is down for good.
const LAST_CHANCE: Duration = Duration::from_secs(2);
const CONNECT_WITHIN: Duration = Duration::from_secs(10);

const BOOTSTRAP: &str = "BELLWETHER_BOOTSTRAP";
const REGISTRY_URL: &str = "BELLWETHER_SCHEMA_REGISTRY_URL";

pub(super) struct Job {
    pub setup: Arc<Setup>,
    /// From 1.
    pub number: usize,
    /// The services, at the addresses for this job.
    services: Vec<Service>,
    service: Arc<ControlService>,
    variables: Variables,
    _servers: Servers,
}

/// The outcome of a run.
pub(super) struct Ended {
    pub failure: Option<String>,
    pub output: String,
    pub took: Duration,
    pub observed: Observed,
}

/// The application has outlived a kill. That ends the sweep, since the survivor would take part in the next run.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(super) struct Survived(String);

impl Survived {
    /// `kill_outcome` is how the command of `--kill` ended, if there is one.
    fn new(evidence: &str, kill_outcome: Option<String>) -> Survived {
        let remedy = match kill_outcome {
            Some(outcome) => format!("The command of --kill {outcome}"),
            None => {
                "If --app only launches it, as `docker run` and `gradlew bootRun` do, give a command that kills it, \
                such as --kill 'docker rm --force NAME'"
                    .to_owned()
            }
        };
        Survived(format!(
            "{evidence}, so the application may still be running.\n{remedy}.\n\
             If that client is not the application, name it in --spare"
        ))
    }
}

impl Job {
    pub async fn start(setup: Arc<Setup>, number: usize) -> anyhow::Result<Job> {
        let service = start_cluster(&setup).await?;
        let servers = (setup.serve)(service.clone(), &setup).await?;
        let addresses: Vec<_> = service.faults.nodes().into_iter().map(|node| node.address).collect();
        let mut variables = vec![
            (BOOTSTRAP.to_owned(), addresses.join(",").into()),
            ("BELLWETHER_CONTROL".to_owned(), servers.control.to_string().into()),
            ("BELLWETHER_JOB".to_owned(), number.to_string().into()),
        ];
        let services = Vec::from_iter(setup.services.iter().filter_map(|(name, addresses)| {
            Some(Service { name: name.clone(), address: addresses.get(number - 1).or(addresses.first())?.clone() })
        }));
        variables.extend(services.iter().map(|Service { name, address }| (Service::variable(name), address.into())));
        variables.extend(servers.direct_registry_url.iter().map(|url| (REGISTRY_URL.to_owned(), url.into())));
        Ok(Job { setup, number, services, service, variables, _servers: servers })
    }

    pub async fn run(&self, trial: &Trial, limit: Duration, holder: Option<Holder>) -> anyhow::Result<Ended> {
        let (setup, (_folder, direct)) = (&*self.setup, self.prepare(trial.schedule().is_clean()).await?);
        let instances = setup.app.as_ref().map_or(0, |_| setup.instances.get());
        let processes =
            KillOnDrop(Arc::new(Processes::new(instances, setup.kill.clone().map(|line| (line, direct.clone())))?));
        let app = setup.app.as_ref().map(|_| processes.0.clone() as Arc<dyn App>);
        let run = self.service.begin_run_of(trial, setup.topics.clone(), app).await?;
        let delay = run.hold_writes(holder);
        // Of two variables with one name, the later one counts.
        let mut relayed = direct.clone();
        relayed.extend(self.service.registry_url.get().map(|url| (REGISTRY_URL.to_owned(), url.into())));
        for service in &self.services {
            relayed.push((Service::variable(&service.name), run.relay(service.clone()).await?.to_string().into()));
        }
        let (program, arguments) = setup.test.split_first().context("there is no test")?;
        let (mut command, mut output) = (bellwether_process::program(program), Output::new()?);
        command.args(arguments);
        // A test that does not start the application itself checks the results without faults.
        processes.0.set_test(output.spawn(command, if setup.app.is_some() { &direct } else { &relayed })?);
        let began = Instant::now();
        let cut_short = self.watch(&run, trial, &processes.0, &relayed, limit.saturating_add(delay), delay).await?;
        let took = began.elapsed();
        run.test_ended(cut_short.is_some()).await;
        run.hold_writes(None);
        while run.have_kills_hit().is_none() {
            sleep(POLL).await;
        }
        if run.have_kills_hit() == Some(false) {
            let evidence = format!("the kill of {} did not end the connection at which it was aimed", trial.schedule());
            bail!(Survived::new(&evidence, processes.0.kill_outcome()));
        }
        let status = processes.0.end_test()?.filter(|status| !status.success());
        let failure = cut_short.or(status.map(|status| format!("the test ended with {status}")));
        let (observed, own) = (run.end().await?, processes.0.clone());
        let output = spawn_blocking(move || own.end_app()).await?? + &output.tail()?;
        if failure.is_none()
            && let Some(client) = run.survivor().await
        {
            let evidence = format!("client {} was still connected after the kill at the end of a run", quote(&client));
            bail!(Survived::new(&evidence, processes.0.kill_outcome()));
        }
        Ok(Ended { failure, output, took, observed })
    }

    /// Runs the command of `--before-each`, and checks that the services are there. Returns the directory and the
    /// variables for a run.
    pub async fn prepare(&self, checks_services: bool) -> anyhow::Result<(TempDir, Variables)> {
        let folder = tempfile::tempdir().context("cannot create a temporary directory")?;
        let mut variables = self.variables.clone();
        variables.push(("BELLWETHER_DIR".to_owned(), folder.path().into()));
        if let Some(line) = &self.setup.before_each {
            let mut variables = variables.clone();
            if !self.setup.bootstrap.is_empty() {
                let brokers = Vec::from_iter(self.setup.bootstrap.iter().map(HostPort::to_string));
                variables.push((BOOTSTRAP.to_owned(), brokers.join(",").into()));
            }
            let (mut output, began) = (Output::new()?, Instant::now());
            let mut process = output.spawn(bellwether_process::shell(line), &variables)?;
            while !process.has_ended() && began.elapsed() < FIRST_TIME {
                sleep(POLL).await;
            }
            let status = process.end()?;
            if !status.success() {
                bail!("the command of --before-each ended with {status}\n{}", output.tail()?.trim_end());
            }
        }
        for Service { name, address } in self.services.iter().filter(|_| checks_services) {
            let connected =
                timeout(CONNECT_WITHIN, TcpStream::connect(address)).await.unwrap_or_else(|late| Err(late.into()));
            connected.with_context(|| format!("cannot connect to the service {name} at {address}"))?;
        }
        Ok((folder, variables))
    }

    /// Keeps the application running until the test ends. Returns why, if the run must be cut short instead. `delay`
    /// is the time for which writes may be held back.
    async fn watch(
        &self,
        run: &Run,
        trial: &Trial,
        processes: &Processes,
        variables: &Variables,
        limit: Duration,
        delay: Duration,
    ) -> anyhow::Result<Option<String>> {
        let Setup { app, timeout, stall: given_stall, .. } = &*self.setup;
        let (began, mut down_since) = (Instant::now(), None);
        let limit = || match timeout {
            Some(_) => limit,
            None if trial.schedule().is_clean() && !trial.waits_longer() => limit,
            None => extended(limit, run.fault_at().map(|at| at.saturating_duration_since(began)), trial.waits_longer()),
        };
        // Before its fault, a run can only be slow because the machine is busy.
        let waits_longer = || given_stall.is_none() && (trial.waits_longer() || run.fault_at().is_none());
        let stall = || match run.stall_limit() {
            Some(stall) if waits_longer() => (LONGER_WAIT_FACTOR * stall).max(timeout.unwrap_or_default()),
            Some(stall) => stall,
            None => timeout.or(app.as_ref().map(|_| FIRST_STALL)).unwrap_or_else(limit),
        };
        while !processes.has_test_ended() && run.have_kills_hit() != Some(false) {
            if let Some(line) = app
                && processes.keep_running(line, variables, run)?
                && down_since.get_or_insert_with(Instant::now).elapsed() >= LAST_CHANCE
            {
                let what = if run.has_points() { "keeps failing" } else { "cannot start" };
                return Ok(Some(format!("the application {what}")));
            }
            let (limit, stall) = (limit(), stall().saturating_add(delay));
            if began.elapsed() > limit {
                return Ok(Some(format!("the test did not end within {:.1} s", limit.as_secs_f64())));
            }
            if run.silence() > stall && stall < limit {
                return Ok(Some(format!(
                    "nothing new happened for {:.1} s, the limit of --stall",
                    stall.as_secs_f64()
                )));
            }
            sleep(POLL).await;
        }
        Ok(None)
    }
}

/// Starts our nodes, or the proxy in front of the cluster of `--bootstrap`.
async fn start_cluster(setup: &Setup) -> anyhow::Result<Arc<ControlService>> {
    if !setup.bootstrap.is_empty() {
        let verdicts = Verdicts::new(None);
        let requests = Requests::new(verdicts.clone());
        let listen = HostPort { host: "127.0.0.1".to_owned(), port: 0 };
        let proxy = Proxy::start(&setup.bootstrap, &listen, None, requests.clone(), ProxySecurity::default()).await?;
        return Ok(ControlService::new(proxy, requests, verdicts, setup.topics.clone()));
    }
    let nodes = usize::from(setup.nodes);
    let recorder = Recorder::new(setup.verify, None, None, Vec::new(), setup.config.node_ids(nodes)?.collect())?;
    let verdicts = Verdicts::new(Some(recorder.clone()));
    let requests = Requests::new(verdicts.clone());
    let local = Local::start(Some(nodes), &setup.config, recorder, requests.clone()).await?;
    local.ready().await?;
    Ok(ControlService::new(local, requests, verdicts, setup.topics.clone()))
}

/// The default time limit for a run that has reached its fault after `until_fault`, or has not reached it yet. The
/// machine may be busier than in the first run, and the time until the fault shows by how much at least.
fn extended(limit: Duration, until_fault: Option<Duration>, waits_longer: bool) -> Duration {
    let limit = limit.max(TIMES_AS_LONG * until_fault.unwrap_or_default());
    if waits_longer || until_fault.is_none() { limit.saturating_mul(LONGER_WAIT_FACTOR) } else { limit }
}

/// Kills the processes when the run ends or is dropped, although a fault may still refer to them.
struct KillOnDrop(Arc<Processes>);

impl Drop for KillOnDrop {
    fn drop(&mut self) {
        let _ = (self.0.end_test(), self.0.end_app());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_that_is_slow_before_its_fault_gets_more_time() {
        let limit = |until_fault: Option<u64>, waits_longer| {
            extended(Duration::from_secs(30), until_fault.map(Duration::from_secs), waits_longer).as_secs()
        };
        assert_eq!([None, Some(2), Some(14)].map(|until_fault| limit(until_fault, false)), [90, 30, 70]);
        assert_eq!([None, Some(2), Some(14)].map(|until_fault| limit(until_fault, true)), [90, 90, 210]);
    }
}
