//! Supervises the processors of a run: one that is killed or exits with an error is replaced.

use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use bellwether_client::Client as Admin;

use super::{GROUP, INPUT, OUTPUT, Progress, Run, WAIT_TIMEOUT};
use crate::PARTITIONS;
use crate::catalog::Processing;
use crate::groups::SESSION;
use crate::program::Program;

/// Number of processors that run at a time.
pub(super) const COUNT: usize = 2;
/// The transaction timeout. It is longer than the session, so partitions move while their offsets are still pending.
const TIMEOUT: Duration = Duration::from_secs(6);

/// The running processors, one in each slot.
pub(super) struct Processors<'a> {
    run: &'a Run<'a>,
    bootstrap: &'a str,
    slots: Vec<Program>,
    started: usize,
    pub(super) progress: &'a mut Progress,
}

impl<'a> Processors<'a> {
    pub(super) fn start(run: &'a Run<'a>, bootstrap: &'a str, progress: &'a mut Progress) -> anyhow::Result<Self> {
        let mut processors = Processors { run, bootstrap, slots: Vec::new(), started: 0, progress };
        processors.slots = (0..COUNT).map(|slot| processors.spawn(slot)).collect::<Result<_, _>>()?;
        Ok(processors)
    }

    /// Kills a processor with SIGKILL, and starts its successor.
    pub(super) fn kill(&mut self, slot: usize) -> anyhow::Result<()> {
        self.slots[slot].kill()?;
        self.replace(slot)
    }

    /// Waits until a processor reports an open transaction.
    pub(super) async fn wait_for_transaction(&mut self, slot: usize) -> anyhow::Result<()> {
        let now = Some(Instant::now());
        self.wait("a processor begins no transaction", |slots| slots[slot].report().opened > now).await?;
        self.progress.versions.clone_from(&self.slots[slot].report().versions);
        Ok(())
    }

    /// Waits until the committed offset of every input partition has reached `offset`.
    pub(super) async fn wait_for_commits(&mut self, admin: &Admin, offset: i64) -> anyhow::Result<()> {
        let began = Instant::now();
        loop {
            let committed = admin.committed(GROUP, INPUT, PARTITIONS).await?;
            if (0..PARTITIONS).all(|partition| committed.get(&partition) >= Some(&offset)) {
                return Ok(());
            }
            self.supervise(began).with_context(|| format!("the committed offsets {committed:?} are below {offset}"))?;
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    /// Waits for a condition.
    pub(super) async fn wait(&mut self, why: &'static str, reached: impl Fn(&[Program]) -> bool) -> anyhow::Result<()> {
        let began = Instant::now();
        while !reached(&self.slots) {
            self.supervise(began).context(why)?;
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
        Ok(())
    }

    /// Lets all processors finish.
    pub(super) async fn finish(mut self) -> anyhow::Result<()> {
        self.slots.iter_mut().for_each(Program::release);
        for processor in &mut self.slots {
            processor.finish(WAIT_TIMEOUT).await.context("a processor, at the end")?;
            processor.report().check_contract()?;
        }
        Ok(())
    }

    /// Replaces processors that have exited. Fails if the caller has waited too long.
    fn supervise(&mut self, waiting_since: Instant) -> anyhow::Result<()> {
        for slot in 0..COUNT {
            let Some(status) = self.slots[slot].ended() else { continue };
            let reason = format!("a processor exited with {status}: {}", self.slots[slot].stderr_tail());
            self.progress.exits += 1;
            // Clients treat some errors of a failover as fatal. Exits that no kill explains are a failure.
            ensure!(self.progress.exits <= COUNT * self.progress.kills, "{reason}");
            eprintln!("{}, after kill {}: {reason}", self.run.client.name, self.progress.kills);
            self.replace(slot)?;
        }
        if waiting_since.elapsed() > WAIT_TIMEOUT {
            let tails: Vec<String> = self.slots.iter().map(Program::stderr_tail).collect();
            bail!("gave up after {} s; {}", WAIT_TIMEOUT.as_secs(), tails.join("; "));
        }
        Ok(())
    }

    fn replace(&mut self, slot: usize) -> anyhow::Result<()> {
        self.slots[slot] = self.spawn(slot)?;
        Ok(())
    }

    fn spawn(&mut self, slot: usize) -> anyhow::Result<Program> {
        self.started += 1;
        let name = format!("processor-{}", self.started);
        // A successor in the first slot fences its predecessor. In the other slot it has a new transactional id, so
        // the open transaction must time out.
        let keeps_id = slot == 0 || self.run.processing == Processing::IdPerPartition;
        let id = if keeps_id { "processor" } else { &name };
        let (session, timeout) = (SESSION.as_millis().to_string(), TIMEOUT.as_millis().to_string());
        let inputs = (0..PARTITIONS).skip(slot).step_by(COUNT).map(|p| p.to_string()).collect::<Vec<_>>().join(",");
        let state = self.run.dir.join(id).display().to_string();
        let mut arguments = vec![
            ("mode", "transform"),
            ("bootstrap", self.bootstrap),
            ("topic", INPUT),
            ("output", OUTPUT),
            ("group", GROUP),
            ("session", &session),
            ("timeout", &timeout),
        ];
        let mut program = self.run.processor.clone();
        match self.run.processing {
            Processing::IdPerMember => arguments.push(("transactional-id", id)),
            Processing::IdPerPartition => arguments.extend([("transactional-id", id), ("inputs", &inputs)]),
            Processing::WordCount => {
                arguments.push(("state", &state));
                // RocksDB unpacks its native library, which a killed process would leave in the temporary directory.
                std::fs::create_dir_all(&state)?;
                program = program.with_variable("ROCKSDB_SHAREDLIB_DIR", state.clone());
            }
        }
        self.run.start(&program, &name, &arguments)
    }
}
