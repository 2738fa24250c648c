//! A cluster of a sweep, and one run of the test and the application against it.

use std::fs::File;
use std::io::{Read as _, Seek as _, SeekFrom};
use std::path::Path;
use std::process::Command;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use anyhow::Context as _;
use bellwether_broker::Config;
use bellwether_control::sweep::{Crash, Observed, Run, Trial};
use bellwether_control::{Door, Local, Recorder, Requests, Target as _};
use tokio::net::TcpListener;
use tokio::task::JoinSet;

use super::Args;
use super::process::Group;

/// How often the processes are looked at.
const POLL: Duration = Duration::from_millis(2);
/// An application that has failed more often than this in one run stays down.
const RESTARTS: u32 = 5;
/// This many bytes are kept of the end of each output.
const OUTPUT: u64 = 16 << 10;

pub(super) struct Job {
    args: Arc<Args>,
    door: Arc<Door>,
    variables: [(&'static str, String); 2],
    /// Serves the control address.
    _server: JoinSet<()>,
}

/// The outcome of a run, and the job, which is free again.
pub(super) struct Ended {
    pub job: Job,
    pub trial: Trial,
    pub failure: Option<String>,
    pub output: String,
    pub took: Duration,
    pub observed: Observed,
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

fn lock(app: &Mutex<App>) -> MutexGuard<'_, App> {
    app.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Job {
    pub async fn start(args: Arc<Args>, config: &Config) -> anyhow::Result<Job> {
        let (nodes, requests) = (usize::from(args.nodes), Requests::new());
        let recorder = Recorder::new(args.verify, None, None, Vec::new(), config.node_ids(nodes)?.collect())?;
        let local = Local::start(Some(nodes), config, recorder, requests.clone()).await?;
        local.ready().await?;
        let addresses: Vec<_> = local.nodes().into_iter().map(|node| node.address).collect();
        let (door, listener) =
            (Door::new(local, requests, args.topics.clone()), TcpListener::bind("127.0.0.1:0").await?);
        let variables =
            [("BELLWETHER_BOOTSTRAP", addresses.join(",")), ("BELLWETHER_CONTROL", listener.local_addr()?.to_string())];
        let mut server = JoinSet::new();
        server.spawn(door.clone().serve(listener));
        Ok(Job { args, door, variables, _server: server })
    }

    pub async fn run(self, trial: Trial, limit: Duration) -> anyhow::Result<Ended> {
        let (folder, app) =
            (tempfile::tempdir().context("cannot create a temporary directory")?, Arc::<Mutex<App>>::default());
        // A fault that comes too late must not keep a process alive.
        let victim = Arc::downgrade(&app);
        let crash: Crash = Arc::new(move || {
            for app in victim.upgrade().iter() {
                let app = &mut *lock(app);
                if matches!(app, App::Running(_)) {
                    *app = App::Killed;
                }
            }
        });
        let crash = self.args.app.as_ref().map(|_| crash);
        let run = self.door.begin_run(&trial, self.args.topics.clone(), crash).await?;
        let (mut outputs, began) = ([tempfile::tempfile()?, tempfile::tempfile()?], Instant::now());
        let failure = self.watch(&run, &app, (folder.path(), &outputs), limit).await?;
        let (took, observed) = (began.elapsed(), run.end().await?);
        *lock(&app) = App::Over;
        let [of_test, of_app] = [tail(&mut outputs[0])?, tail(&mut outputs[1])?];
        let output = of_app.lines().map(|line| format!("[app] {line}\n")).collect::<String>() + &of_test;
        Ok(Ended { job: self, trial, failure, output, took, observed })
    }

    fn spawn(&self, command: &mut Command, folder: &Path, output: &File) -> anyhow::Result<Group> {
        command
            .envs(self.variables.clone())
            .env("BELLWETHER_DIR", folder)
            .stdout(output.try_clone()?)
            .stderr(output.try_clone()?);
        Group::start(command).with_context(|| format!("cannot run {}", command.get_program().display()))
    }

    /// Runs the test to its end, and keeps the application running meanwhile. Returns why the test failed.
    async fn watch(
        &self,
        run: &Run,
        app: &Mutex<App>,
        (folder, outputs): (&Path, &[File; 2]),
        limit: Duration,
    ) -> anyhow::Result<Option<String>> {
        let (program, arguments) = self.args.test.split_first().context("there is no test")?;
        let (test, began, mut failures) =
            (self.spawn(Command::new(program).args(arguments), folder, &outputs[0])?, Instant::now(), 0);
        while !test.has_ended() {
            if began.elapsed() > limit {
                return Ok(Some(format!("the test did not end within {:.1} s", limit.as_secs_f64())));
            }
            if let Some(line) = &self.args.app {
                let app = &mut *lock(app);
                *app = match std::mem::take(app) {
                    App::Due => {
                        App::Running(self.spawn(Command::new("sh").arg("-c").arg(line), folder, &outputs[1])?)
                    }
                    App::Killed => {
                        run.note("the application is killed, and starts again");
                        App::Due
                    }
                    App::Running(process) if process.has_ended() => {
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
