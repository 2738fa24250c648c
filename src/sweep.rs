//! `bellwether sweep`: runs a test again with each fault that Kafka could cause at each of its requests.

mod progress;
mod publish;

use std::ffi::OsString;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::ensure;
use bellwether_broker::{Config, HostPort};
use bellwether_check::Format;
use bellwether_control::fields::millis;
use bellwether_control::runner::{self, Setup};
use bellwether_control::sweep::{Expectation, Options, Schedule};
use bellwether_control::{NewTopic, serve_job};
use bellwether_process::{CAN_PAUSE, Interrupts};

use crate::report::{announce, check_writable, progress_bar, shard};
use crate::{broker, serve};

/// Find the fault that breaks your application.
///
/// Runs a test against an empty cluster, and then again with each fault that Kafka could cause at each of its requests:
/// lost responses, errors, leaders that move or die, sessions that end, transactions that time out. The test is the judge:
/// it fails with any exit code but 0. It gets the cluster's addresses in BELLWETHER_BOOTSTRAP and BELLWETHER_CONTROL,
/// an empty directory in BELLWETHER_DIR, and the number of its job in BELLWETHER_JOB.
///
/// Exit codes: 0 the test survived every fault; 1 it failed with one; 2 wrong usage, or the test fails without faults or
/// never talks to the broker; 3 stopped early, no fault was injected, or the application of --app was never killed or
/// outlived a kill.
#[derive(clap::Args)]
#[command(after_help = "Examples:
  bellwether sweep --topic orders -- python3 test_shop.py
  bellwether sweep --topic orders --topic invoices --app ./billing --expect invoices=exactly-once -- ./test.sh
  bellwether sweep --topic orders --app ./billing --instances 2 --service db=localhost:5432 --before-each ./reset.sh -- ./test.sh")]
pub(crate) struct Args {
    /// Also run this shell command during each test, with the same variables. It is killed at each point, and started
    /// again whenever it fails
    #[arg(long, value_name = "CMD")]
    app: Option<String>,
    /// Kill the application with this shell command, if --app only launches it, as `docker run` does. It also runs after
    /// each run
    #[arg(long, value_name = "CMD", requires = "app")]
    kill: Option<String>,
    /// Run this many copies of the application. With two, one is also paused at each point, and returns after the other
    /// has taken over
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..=10), requires = "app")]
    instances: u8,
    /// Also inject faults at each request to this database or other service. The application must connect to the
    /// address in BELLWETHER_SERVICE_NAME instead. With --jobs, each job may have its own address, separated by commas.
    /// May be repeated
    #[arg(long = "service", value_name = "NAME=HOST:PORT", value_parser = service)]
    services: Vec<(String, Vec<String>)>,
    /// Run this shell command before each run, for example to empty a database
    #[arg(long, value_name = "CMD")]
    before_each: Option<String>,
    /// The number of faults in a run
    #[arg(long, value_name = "1|2", default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..=2))]
    depth: u8,
    /// Also fail a run if this topic's committed records differ from those of the run without faults. May be repeated
    #[arg(long, value_name = "TOPIC=exactly-once|at-least-once", value_parser = expectation)]
    expect: Vec<(String, Expectation)>,
    /// Compare records without this field of their JSON, such as a timestamp; @key and @value stand for a whole key or
    /// value. May be repeated
    #[arg(long, value_name = "FIELD")]
    ignore: Vec<String>,
    /// Inject no faults for clients whose ids have this prefix, such as the test's own. May be repeated
    #[arg(long, value_name = "CLIENT_ID")]
    spare: Vec<String>,
    /// Inject no faults into writes to this topic, because the test writes its input there. May be repeated
    #[arg(long = "input", value_name = "TOPIC")]
    inputs: Vec<String>,
    /// Try every fault at every request. By default, only the first two, the middle and the last of similar requests
    /// get faults
    #[arg(long)]
    all_points: bool,
    /// Also try unclean elections, which lose records that were acknowledged with acks=all
    #[arg(long)]
    unclean: bool,
    /// Run only this schedule, as a report prints it
    #[arg(long, value_name = "SCHEDULE", conflicts_with = "shard")]
    only: Option<Schedule>,
    /// Run only part I of N of the schedules, to split them between N machines
    #[arg(long, value_name = "I/N", value_parser = shard)]
    shard: Option<(u32, u32)>,
    /// Run this many tests at once, each with its own cluster. They must share no database, files or ports: choose
    /// those by BELLWETHER_JOB, which is 1 to N
    #[arg(long, value_name = "N", default_value = "1")]
    jobs: NonZeroUsize,
    /// Fail a run that takes longer, such as 20s [default: five times the run without faults, and at least 30s;
    /// --stall is added to that]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    timeout: Option<Duration>,
    /// Fail a run in which nothing new happens for this long [default: three times the longest silence of the run
    /// without faults, and at least 10s]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    stall: Option<Duration>,
    /// Also write the results as JUnit XML
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// Also write a page, with the time line of each failure
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
    /// Create this topic before each run. May be repeated
    #[arg(long = "topic", value_name = "NAME[:PARTITIONS[:REPLICAS]]", help_heading = "The cluster")]
    topics: Vec<NewTopic>,
    /// Number of nodes. With fewer than three, no leader moves or dies
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u16).range(1..=20), help_heading = "The cluster")]
    nodes: u16,
    /// Read a server.properties file. Its addresses and directories are not used
    #[arg(long, value_name = "FILE", help_heading = "The cluster")]
    config: Option<PathBuf>,
    /// Set one configuration, using Kafka's name for it. With `listeners`, the nodes have fixed ports
    #[arg(short = 'c', value_name = "KEY=VALUE", help_heading = "The cluster")]
    set: Vec<String>,
    /// Also run a Schema Registry, and inject faults at each request to it. Its URL is in BELLWETHER_SCHEMA_REGISTRY_URL
    #[arg(long, help_heading = "The cluster")]
    schema_registry: bool,
    /// Also check every step of the broker against the model
    #[arg(long, help_heading = "The cluster")]
    verify: bool,
    /// Use this Kafka cluster through the proxy, instead of our own nodes. Faults move its leaders and coordinators, and
    /// --before-each must empty it
    #[arg(long, value_name = "HOST:PORT,…", value_delimiter = ',', help_heading = "The cluster", requires = "before_each",
        conflicts_with_all = ["nodes", "config", "set", "verify", "unclean", "schema_registry"])]
    bootstrap: Vec<HostPort>,
    /// The test, and its arguments
    #[arg(last = true, required = true, value_name = "TEST")]
    test: Vec<OsString>,
}

fn expectation(text: &str) -> Result<(String, Expectation), String> {
    let (topic, how) = text.split_once('=').ok_or("it must be TOPIC=exactly-once or TOPIC=at-least-once")?;
    Ok((topic.to_owned(), how.parse().map_err(|error| format!("{error}"))?))
}

fn service(text: &str) -> Result<(String, Vec<String>), String> {
    let (name, addresses) = text.split_once('=').ok_or("it must be NAME=HOST:PORT, such as db=localhost:5432")?;
    let is_word = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    if !is_word || !name.starts_with(|first: char| first.is_ascii_alphabetic()) {
        return Err("a name begins with a letter, and has only letters, digits, - and _".into());
    }
    let parse = |address: &str| {
        let parsed =
            address.parse::<HostPort>().ok().filter(|parsed| !parsed.host.is_empty() && !address.contains(['/', '@']));
        parsed.map(|parsed| parsed.to_string()).ok_or("its address must be HOST:PORT")
    };
    Ok((name.to_owned(), addresses.split(',').map(str::trim).map(parse).collect::<Result<_, _>>()?))
}

fn duration(text: &str) -> Result<Duration, String> {
    let ms = millis(text).filter(|ms| *ms > 0);
    ms.map(Duration::from_millis).ok_or_else(|| "it must be like 500ms, 20s or 2m".to_owned())
}

impl Args {
    fn setup(&self) -> anyhow::Result<Setup> {
        let mut config = Config::default();
        broker::as_test_cluster(&mut config, self.nodes)?;
        broker::quicken_coordinators(&mut config)?;
        self.config.iter().try_for_each(|file| config.read_file(file))?;
        self.set.iter().try_for_each(|pair| config.set_pair(pair))?;
        let sets = |key: &str| self.set.iter().any(|pair| pair.split('=').next().is_some_and(|own| own.trim() == key));
        if !sets("listeners") {
            if sets("advertised.listeners") {
                eprintln!("warning: advertised.listeners is not used without -c listeners=…");
            }
            config.listen_on(HostPort { host: "127.0.0.1".to_owned(), port: 0 });
        }
        if !sets("listeners") || !sets("advertised.listeners") {
            config.advertised.clear();
        }
        let has_fixed_port = sets("listeners") && config.listeners.iter().any(|listener| listener.address.port != 0);
        let shared = [("--bootstrap", !self.bootstrap.is_empty()), ("-c listeners", has_fixed_port)];
        for (option, _) in shared.into_iter().filter(|(_, is_given)| *is_given) {
            ensure!(
                self.jobs.get() == 1,
                "with {option}, runs side by side would disturb each other: use --shard instead of --jobs"
            );
        }
        let mut names = std::collections::BTreeSet::new();
        for (name, addresses) in &self.services {
            let (count, jobs) = (addresses.len(), self.jobs.get());
            ensure!(count == 1 || count >= jobs, "the service {name} has {count} addresses for {jobs} jobs");
            ensure!(names.insert(name.to_ascii_lowercase().replace('-', "_")), "two services are called {name}");
        }
        ensure!(self.instances == 1 || CAN_PAUSE, "--instances needs to pause a process, which this system cannot do");
        ensure!(
            self.instances == 1 || self.kill.is_none(),
            "--instances cannot pause an application that needs --kill"
        );
        Ok(Setup {
            test: self.test.clone(),
            app: self.app.clone(),
            kill: self.kill.clone(),
            instances: NonZeroUsize::new(self.instances.into()).unwrap_or(NonZeroUsize::MIN),
            services: self.services.clone(),
            before_each: self.before_each.clone(),
            bootstrap: self.bootstrap.clone(),
            config,
            nodes: self.nodes,
            topics: self.topics.clone(),
            schema_registry: self.schema_registry,
            verify: self.verify,
            jobs: self.jobs,
            timeout: self.timeout,
            stall: self.stall,
            serve: serve_job,
        })
    }

    fn options(&self) -> Options {
        Options {
            pairs: self.depth == 2,
            all_points: self.all_points,
            unclean: self.unclean,
            expect: self.expect.clone(),
            ignore: self.ignore.clone(),
            spare: self.spare.clone(),
            inputs: self.inputs.clone(),
            only: self.only.clone(),
            shard: self.shard,
            always_runs_clean: true,
            stall: self.stall,
        }
    }
}

pub(crate) fn run(args: Args) -> anyhow::Result<ExitCode> {
    args.junit.iter().chain(&args.html).try_for_each(|path| check_writable(path))?;
    let began = Instant::now();
    serve::run_on_this_thread(async {
        let (setup, stop) = (args.setup()?, until_signal()?);
        let bar = progress_bar(args.format, 1);
        announce(&bar, args.format, "Running the test without faults, and then again with each fault.");
        let report = runner::sweep(setup, args.options(), stop, |step| progress::update(&bar, step)).await;
        bar.finish_and_clear();
        publish::publish(&args, &report?, began.elapsed())
    })
}

/// Completes at the first SIGINT, SIGTERM or SIGHUP. From this call on, these signals do not end the process.
fn until_signal() -> std::io::Result<impl Future<Output = ()>> {
    let mut interrupts = Interrupts::listen()?.with_hang_up()?;
    Ok(async move { interrupts.next().await })
}
