//! A cluster of a sweep, and one run of the test and the application against it.

use std::fs::File;
use std::io::{Read as _, Seek as _, SeekFrom};
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use bellwether_process::Group;
use parking_lot::Mutex;
use tokio::net::TcpListener;
use tokio::task::JoinSet;

use super::Setup;
use crate::local::Local;
use crate::requests::Requests;
use crate::service::ControlService;
use crate::sweep::{Crash, Observed, Run, Trial};
use crate::target::Target as _;
use crate::verdict::Recorder;

/// How often the test and the application are polled.
const POLL: Duration = Duration::from_millis(2);
/// An application that has failed more often than this in one run stays down.
const RESTARTS: u32 = 5;
/// This many bytes are kept of the end of each output.
const OUTPUT: u64 = 16 << 10;

pub(super) struct Job {
    setup: Arc<Setup>,
    service: Arc<ControlService>,
    variables: [(&'static str, String); 2],
    /// Serves the control address.
    _server: JoinSet<()>,
}

/// The outcome of a run. It hands the job back, so that the next run can reuse the cluster.
pub(super) struct Ended {
    pub job: Job,
    pub trial: Trial,
    pub failure: Option<String>,
    pub output: String,
    pub took: Duration,
    pub observed: Observed,
}

/// The files that receive standard output and standard error.
struct Outputs {
    test: File,
    app: File,
}

/// The application's process.
#[derive(Default)]
enum App {
    /// It is about to start.
    #[default]
    Due,
    Running(Group),
    /// A fault has killed it.
    Killed,
    Over,
}

impl Job {
    pub async fn start(setup: Arc<Setup>) -> anyhow::Result<Job> {
        let config = &setup.config;
        let (nodes, requests) = (usize::from(setup.nodes), Requests::new());
        let recorder = Recorder::new(setup.verify, None, None, Vec::new(), config.node_ids(nodes)?.collect())?;
        let local = Local::start(Some(nodes), config, recorder, requests.clone()).await?;
        local.ready().await?;
        let addresses: Vec<_> = local.nodes().into_iter().map(|node| node.address).collect();
        let (service, listener) =
            (ControlService::new(local, requests, setup.topics.clone()), TcpListener::bind("127.0.0.1:0").await?);
        let variables =
            [("BELLWETHER_BOOTSTRAP", addresses.join(",")), ("BELLWETHER_CONTROL", listener.local_addr()?.to_string())];
        let mut server = JoinSet::new();
        server.spawn(service.clone().serve(listener));
        Ok(Job { setup, service, variables, _server: server })
    }

    pub async fn run(self, trial: Trial, limit: Duration) -> anyhow::Result<Ended> {
        let (folder, app) =
            (tempfile::tempdir().context("cannot create a temporary directory")?, Arc::<Mutex<App>>::default());
        // The callback holds a weak reference, so that a fault that outlives the run does not keep the application
        // alive.
        let victim = Arc::downgrade(&app);
        let crash: Crash = Arc::new(move || {
            for app in victim.upgrade().iter() {
                let app = &mut *app.lock();
                if matches!(app, App::Running(_)) {
                    *app = App::Killed;
                }
            }
        });
        let crash = self.setup.app.as_ref().map(|_| crash);
        let run = self.service.begin_run(&trial, self.setup.topics.clone(), crash).await?;
        let mut outputs = Outputs { test: tempfile::tempfile()?, app: tempfile::tempfile()? };
        let began = Instant::now();
        let failure = self.watch(&run, &app, (folder.path(), &outputs), limit).await?;
        let (took, observed) = (began.elapsed(), run.end().await?);
        *app.lock() = App::Over;
        let [of_test, of_app] = [tail(&mut outputs.test)?, tail(&mut outputs.app)?];
        let output = of_app.lines().map(|line| format!("[app] {line}\n")).collect::<String>() + &of_test;
        Ok(Ended { job: self, trial, failure, output, took, observed })
    }

    fn spawn(&self, mut command: Command, folder: &Path, output: &File) -> anyhow::Result<Group> {
        command
            .envs(self.variables.clone())
            .env("BELLWETHER_DIR", folder)
            .stdout(output.try_clone()?)
            .stderr(output.try_clone()?);
        let failure = format!("cannot run {}", command.get_program().display());
        Group::start(command).context(failure)
    }

    /// Runs the test to its end, and keeps the application running meanwhile. Returns why the test failed.
    async fn watch(
        &self,
        run: &Run,
        app: &Mutex<App>,
        (folder, outputs): (&Path, &Outputs),
        limit: Duration,
    ) -> anyhow::Result<Option<String>> {
        let (program, arguments) = self.setup.test.split_first().context("there is no test")?;
        let mut command = bellwether_process::program(program);
        command.args(arguments);
        let (mut test, began, mut failures) = (self.spawn(command, folder, &outputs.test)?, Instant::now(), 0);
        while !test.has_ended() {
            if began.elapsed() > limit {
                return Ok(Some(format!("the test did not end within {:.1} s", limit.as_secs_f64())));
            }
            if let Some(line) = &self.setup.app {
                let app = &mut *app.lock();
                let has_ended = if let App::Running(process) = app { process.has_ended() } else { false };
                *app = match std::mem::take(app) {
                    App::Due => App::Running(self.spawn(bellwether_process::shell(line), folder, &outputs.app)?),
                    App::Killed => {
                        run.note("the application is killed, and starts again");
                        App::Due
                    }
                    App::Running(process) if has_ended => {
                        let status = process.end()?;
                        failures += u32::from(!status.success());
                        let restarts = !status.success() && failures <= RESTARTS;
                        run.note(&format!(
                            "the application ends with {status}{}",
                            if restarts { ", and starts again" } else { "" }
                        ));
                        if restarts { App::Due } else { App::Over }
                    }
                    unchanged => unchanged,
                };
            }
            tokio::time::sleep(POLL).await;
        }
        let status = test.end()?;
        Ok((!status.success()).then(|| format!("the test ended with {status}")))
    }
}

fn tail(file: &mut File) -> std::io::Result<String> {
    let (length, mut bytes) = (file.metadata()?.len(), Vec::new());
    file.seek(SeekFrom::Start(length.saturating_sub(OUTPUT)))?;
    file.take(OUTPUT).read_to_end(&mut bytes)?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}
