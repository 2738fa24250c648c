//! The client processes of a schedule: a producer and the members of a group. What they report goes into the history.

use std::ops::Range;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::ensure;

use super::history::{History, Process, Role, Sent};
use super::schedule::{End, Membership, MetadataAge, Producer, Protocol, Schedule, word};
use super::timeouts::{METADATA_AGE, rebalance, session};
use super::{GROUP, TOPIC};
use crate::install::Installed;
use crate::program::Program;
use crate::report::{Event, Records};

/// The size of an ordinary value, which is the record's number with leading zeros.
pub(crate) const SIZE: usize = 8;
/// More records than any run writes.
const MOST_RECORDS: usize = 20_000;
/// The steady load is a batch of this many records after each pause.
const LOAD: usize = 3;
const LOAD_PAUSE: Duration = Duration::from_millis(200);
/// The time until a process that has exited is replaced.
const RESTART_DELAY: Duration = Duration::from_secs(2);

/// The records that a producer can be given.
pub(crate) fn records() -> Arc<Records> {
    let values: String = (0..MOST_RECORDS).map(|number| format!("{number:0SIZE$}")).collect();
    Arc::new(Records::new(values.as_bytes(), SIZE, 1))
}

/// Records for the producer. A transactional producer writes them in one transaction.
#[derive(Clone, Copy, Debug)]
pub(super) struct Batch {
    count: usize,
    size: usize,
    is_aborted: bool,
}

impl Batch {
    /// Enough records to reach most partitions.
    pub(super) const WIDE: Batch = Batch { count: 20, size: SIZE, is_aborted: false };
    pub(super) const ABORTED: Batch = Batch { count: 5, size: SIZE, is_aborted: true };
    /// The clients accept this size, and the brokers do not.
    pub(super) const TOO_LARGE: Batch = Batch { count: 1, size: 2 * super::MESSAGE_MAX_BYTES, is_aborted: false };
}

/// A process that has not exited yet.
struct Running {
    program: Program,
    /// Its position in the history's processes.
    position: usize,
    /// The records that it was given last.
    batch: Range<usize>,
}

pub(super) struct Application<'a> {
    schedule: &'a Schedule,
    installed: &'a Installed,
    records: &'a Arc<Records>,
    bootstrap: String,
    /// The directory for the programs' standard error.
    dir: &'a Path,
    running: Vec<Running>,
    /// The roles whose process has exited by itself, and when each gets a new one.
    restarts: Vec<(Role, Instant)>,
    /// Whether the producer gets a small batch after each pause.
    pub(super) has_load: bool,
    last_batch: Instant,
    pub(super) history: History,
}

impl<'a> Application<'a> {
    pub(super) fn new(
        schedule: &'a Schedule,
        installed: &'a Installed,
        records: &'a Arc<Records>,
        bootstrap: String,
        dir: &'a Path,
    ) -> Application<'a> {
        Application {
            schedule,
            installed,
            records,
            bootstrap,
            dir,
            running: Vec::new(),
            restarts: Vec::new(),
            has_load: false,
            last_batch: Instant::now(),
            history: History::default(),
        }
    }

    pub(super) fn start(&mut self, role: Role) -> anyhow::Result<()> {
        let position = self.history.processes.len();
        let log = self.dir.join(format!("{position}-{role}.log"));
        let started = Instant::now();
        let program = Program::start(self.installed, &self.arguments(role), &log, self.records, false)?;
        let process = Process { role, started, ended: None, error: None, events: Vec::new() };
        self.history.processes.push(process);
        self.running.push(Running { program, position, batch: 0..0 });
        Ok(())
    }

    /// Kills the clients.
    pub(super) fn finish(self) -> History {
        self.history
    }

    fn arguments(&self, role: Role) -> Vec<String> {
        let schedule = self.schedule;
        let ms = |time: Duration| time.as_millis().to_string();
        let mut named = vec![
            ("bootstrap", self.bootstrap.clone()),
            ("topic", TOPIC.into()),
            ("partitions", "0".into()),
            ("name", role.to_string()),
            ("backoffs", "default".into()),
        ];
        if schedule.metadata_age == MetadataAge::Short {
            named.push(("metadata-age", ms(METADATA_AGE)));
        }
        if role == Role::Producer {
            named.push(("mode", "write".into()));
            if schedule.producer == Producer::Transactional {
                named.push(("transactional-id", role.to_string()));
            }
        } else {
            named.extend([("mode", "member".into()), ("group", GROUP.into()), ("isolation", "read_committed".into())]);
            named.push(("session", ms(session(schedule.members))));
            named.push(("rebalance-timeout", ms(rebalance(schedule.members))));
            match schedule.protocol {
                Protocol::Consumer => named.push(("protocol", "consumer".into())),
                assignor => named.extend([("protocol", "classic".into()), ("assignor", word(assignor))]),
            }
            if schedule.members == Membership::Static {
                named.push(("instance", role.to_string()));
            }
        }
        named.into_iter().flat_map(|(name, value)| [format!("--{name}"), value]).collect()
    }

    /// Tells the process to close, or kills it. Does not wait for its exit.
    pub(super) fn end(&mut self, role: Role, end: End) -> anyhow::Result<()> {
        self.collect()?;
        self.restarts.retain(|(waiting, _)| *waiting != role);
        let Some(index) = self.index_of(role) else { return Ok(()) };
        self.history.processes[self.running[index].position].ended.get_or_insert_with(Instant::now);
        match end {
            End::Stop => self.running[index].program.release(),
            End::Kill => {
                let mut killed = self.running.remove(index);
                killed.program.kill()?;
                take_report(&killed, &mut self.history)?;
            }
        }
        Ok(())
    }

    pub(super) fn runs(&self, role: Role) -> bool {
        self.index_of(role).is_some()
    }

    fn index_of(&self, role: Role) -> Option<usize> {
        self.running.iter().position(|running| self.history.processes[running.position].role == role)
    }

    /// Whether a producer has started, and has reported the results of all its records.
    pub(super) fn is_producer_idle(&self) -> bool {
        self.index_of(Role::Producer).map(|index| &self.running[index]).is_some_and(|producer| {
            let is_open = producer.program.report().ready && self.history.processes[producer.position].ended.is_none();
            is_open && self.history.sent[producer.batch.clone()].iter().all(|sent| sent.result.is_some())
        })
    }

    /// Gives the producer a batch if it is idle, and returns the numbers of the records.
    pub(super) fn send(&mut self, batch: Batch) -> Option<Range<usize>> {
        let index = self.index_of(Role::Producer).filter(|_| self.is_producer_idle())?;
        let command = match self.schedule.producer {
            Producer::Idempotent => "send",
            Producer::Transactional if batch.is_aborted => "abort",
            Producer::Transactional => "commit",
        };
        let numbers = self.history.sent.len()..self.history.sent.len() + batch.count;
        self.history.sent.resize(numbers.end, Sent { is_aborted: batch.is_aborted, result: None });
        self.history.last_batch = numbers.start;
        let words: Vec<String> = numbers.clone().map(|number| number.to_string()).collect();
        self.running[index].program.tell(&format!("{command} {} {}", batch.size, words.join(" ")));
        self.running[index].batch = numbers.clone();
        self.last_batch = Instant::now();
        Some(numbers)
    }

    /// Updates the history, keeps up the load, and replaces processes that have exited, as a supervisor would. The
    /// judge sees each exit, and the run goes on so that it can show other failures too.
    pub(super) fn tick(&mut self) -> anyhow::Result<()> {
        self.collect()?;
        while let Some(due) = self.restarts.iter().position(|(_, at)| *at <= Instant::now()) {
            let (role, _) = self.restarts.remove(due);
            self.start(role)?;
        }
        if !self.is_producer_idle() {
            self.last_batch = Instant::now();
        } else if self.has_load && self.last_batch.elapsed() >= LOAD_PAUSE {
            self.send(Batch { count: LOAD, ..Batch::WIDE });
        }
        Ok(())
    }

    /// Moves the programs' reports and exits into the history.
    fn collect(&mut self) -> anyhow::Result<()> {
        for mut running in std::mem::take(&mut self.running) {
            let Some(status) = running.program.ended() else {
                take_report(&running, &mut self.history)?;
                self.running.push(running);
                continue;
            };
            running.program.hear_all()?;
            take_report(&running, &mut self.history)?;
            let process = &mut self.history.processes[running.position];
            if process.ended.is_none() || !status.success() {
                process.error = Some(running.program.last_error());
            }
            if process.ended.is_none() {
                process.ended = Some(Instant::now());
                self.restarts.push((process.role, Instant::now() + RESTART_DELAY));
            }
        }
        Ok(())
    }

    /// The last error that each running process has logged.
    pub(super) fn last_errors(&self, of: impl Fn(Role) -> bool) -> String {
        let with_role =
            |running: &Running| (self.history.processes[running.position].role, running.program.last_error());
        let errors = self.running.iter().map(with_role).filter(|(role, error)| of(*role) && !error.is_empty());
        errors.map(|(role, error)| format!("; {role} logged: {error}")).collect()
    }
}

fn take_report(running: &Running, history: &mut History) -> anyhow::Result<()> {
    let report = &mut *running.program.report();
    report.check_contract()?;
    let acknowledged = report.acknowledged.drain(..).map(|record| (record.number, Ok(record)));
    let failed = report.failed.drain(..).map(|(number, error)| (number, Err(error)));
    for (number, result) in acknowledged.chain(failed) {
        ensure!(running.batch.contains(&number), "the producer reports record {number}, which it was not given");
        history.sent[number].result = Some(result);
    }
    for (at, event) in report.events.drain(..) {
        if let Event::Read(read) = &event {
            read.number.clone().map_err(|why| anyhow::anyhow!("a member has read {why}"))?;
        }
        history.processes[running.position].events.push((at, event));
    }
    Ok(())
}
