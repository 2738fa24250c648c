//! One run: a new producer meets one scenario on a new topic.
//!
//! The broker holds the producer's request while the application sends twice more, so that later requests are in
//! flight or queued when the fault happens. Afterwards the application sends once more, and the log is read.

use std::time::{Duration, Instant};

use anyhow::{anyhow, bail, ensure};
use bellwether_testing::{Broker, Fault, Injected, NewRecord, Topic, Until};

use super::history::History;
use super::producers::{Producer, Producers, TIMEOUT};
use super::scenario::{Effect, Leader, Point, Scenario, When};

/// Time for a library to turn a queued record into a request, which cannot be seen from outside.
const PAUSE: Duration = Duration::from_millis(60);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// The request timeout if a response is to come late, and its delay. librdkafka looks for timeouts once a second.
const SHORT_TIMEOUT: Duration = Duration::from_secs(1);
const LATE: Duration = Duration::from_millis(2_500);
/// How often a persistent error repeats at most. It is enough to use up the retries of three batches.
const PERSISTENCE: u32 = 40;
/// The value of the records that the harness writes itself.
const OTHER: &str = "other";

#[derive(Debug)]
pub(super) enum Outcome {
    /// The client rejected the settings with this error, when it was opened or at its first send.
    Rejected(String),
    /// Every fault was applied, and every record got its result.
    Finished(History),
}

pub(super) struct Run<'a> {
    cluster: &'a Broker,
    producer: Producer<'a>,
    scenario: Scenario,
    partitions: i32,
    /// The faults on requests, which must not outlive the run.
    injected: Vec<Injected>,
}

impl Drop for Run<'_> {
    fn drop(&mut self) {
        // If the cluster does not respond, the run has already failed.
        let _ = self.clear();
    }
}

impl<'a> Run<'a> {
    pub(super) fn new(cluster: &'a Broker, producers: &'a Producers, scenario: Scenario) -> anyhow::Result<Run<'a>> {
        let partitions = if scenario.point == Point::SixPartitions { 6 } else { 1 };
        Ok(Run { cluster, producer: producers.add()?, scenario, partitions, injected: Vec::new() })
    }

    pub(super) fn execute(mut self, settings: Vec<String>) -> anyhow::Result<Outcome> {
        let topic = Topic::new(self.topic(), self.partitions as u32).replicas(3).config("min.insync.replicas", 2);
        self.cluster.topic(topic)?;
        if self.scenario.point == Point::FirstBatchInUsedLog {
            self.write_to_each_partition()?;
        }
        let is_late = self.scenario.fault.effects.iter().any(|(effect, _)| *effect == Effect::Late);
        let timeout = if is_late { SHORT_TIMEOUT } else { REQUEST_TIMEOUT };
        if let Some(error) = self.producer.open(self.cluster.address(), timeout, settings)? {
            return Ok(Outcome::Rejected(error));
        }
        if !self.scenario.is_at_first_batch() {
            self.send()?;
            self.producer.settle_all()?;
            if let Some((_, error)) = self.producer.history.failed.pop_first() {
                return Ok(Outcome::Rejected(error));
            }
            // With acks=0, the record may still be on its way, and must not meet the fault.
            self.cluster.records(self.topic(), self.partitions as usize, TIMEOUT)?;
        }
        let finished = self.disturb().and_then(|()| self.finish());
        finished.map_err(|error| anyhow!("{error:#}. Before the log was read:\n{}", self.producer.history))?;
        Ok(Outcome::Finished(std::mem::take(&mut self.producer.history)))
    }

    fn disturb(&mut self) -> anyhow::Result<()> {
        let Scenario { fault, point } = self.scenario;
        let times = if point == Point::Twice { 2 } else { 1 };
        let first = self.producer.history.sent.len();
        let isolated = match fault.leader {
            Leader::IsIsolatedAndKilled => self.cluster.fault(Fault::cut().topic(self.topic()).from("nodes"))?.node,
            _ => None,
        };
        // An isolated leader holds a request with acks=all by itself, and must be free to acknowledge any other.
        let mut held = match isolated {
            Some(_) => self.inject(Fault::count().times(1), When::Before, 0)?,
            None => self.hold(fault.held, 0)?,
        };
        let mut effects = Vec::new();
        for (effect, when) in fault.effects {
            effects.push(self.inject(
                kind_of(*effect).times(if fault.persists { PERSISTENCE } else { times }),
                *when,
                0,
            )?);
        }
        let elsewhere = match fault.elsewhere {
            Some((effect, when)) => Some((self.hold(when, 1)?, self.inject(kind_of(effect).times(1), when, 1)?)),
            None => None,
        };

        self.send()?;
        for hold in [&held].into_iter().chain(elsewhere.iter().map(|(hold, _)| hold)) {
            self.cluster.wait(Until::struck(hold, 1).within(TIMEOUT))?;
        }
        self.send_twice()?;
        if let Some((hold, effect)) = &elsewhere {
            self.cluster.clear(hold)?;
            self.cluster.wait(Until::struck(effect, 1).within(TIMEOUT))?;
            std::thread::sleep(2 * PAUSE);
        }
        match fault.leader {
            Leader::Stays => {}
            Leader::Changes => {
                self.cluster.fault(Fault::elect(self.topic()))?;
                if times == 2 {
                    let next = self.hold(fault.held, 0)?;
                    self.cluster.clear(&std::mem::replace(&mut held, next))?;
                    self.send_until_applied(&held, 1)?;
                    self.cluster.fault(Fault::elect(self.topic()))?;
                }
            }
            Leader::IsKilled | Leader::IsIsolatedAndKilled => {
                let kill = isolated.map_or(Fault::kill().topic(self.topic()), |node| Fault::kill().node(node));
                self.cluster.fault(kill)?;
                // These records find no leader, and the next ones can overtake them.
                self.send_twice()?;
                self.cluster.wait(Until::leader(self.topic()).within(TIMEOUT))?;
                self.send_twice()?;
            }
        }
        self.cluster.clear(&held)?;

        if fault.persists {
            self.producer.settle(first + 1)?;
        }
        for effect in &effects {
            self.send_until_applied(effect, times)?;
        }
        // Clearing a delay would end it early.
        if fault.persists { Ok(()) } else { self.producer.settle_all() }
    }

    /// Sends once without a fault, because a client can be left with wrong sequence numbers. Then reads the log.
    fn finish(&mut self) -> anyhow::Result<()> {
        self.clear()?;
        self.producer.settle_all()?;
        self.send()?;
        self.producer.settle_all()?;
        // A client without retries may need a while to find a new leader. Without an acknowledged record, the run
        // could refute nothing.
        let deadline = Instant::now() + TIMEOUT;
        while self.producer.history.acknowledged.is_empty() {
            ensure!(Instant::now() < deadline, "no record was acknowledged");
            std::thread::sleep(8 * PAUSE);
            self.send()?;
            self.producer.settle_all()?;
        }
        // Once these are acknowledged, everything before them is committed and can be read.
        self.write_to_each_partition()?;
        let records = self.cluster.records(self.topic(), self.partitions as usize, TIMEOUT)?;
        let history = &mut self.producer.history;
        for record in records.iter().filter(|record| record.value.as_deref() != Some(OTHER.as_bytes())) {
            let number = record.value.as_deref().and_then(|value| str::from_utf8(value).ok()?.parse::<usize>().ok());
            let number = number.filter(|number| history.sent.get(*number) == Some(&record.partition));
            let Some(number) = number else { bail!("the log has a record that was not sent: {record:?}") };
            history.stored.entry(record.partition).or_default().push(number);
        }
        Ok(())
    }

    fn topic(&self) -> &str {
        &self.producer.name
    }

    fn send(&mut self) -> anyhow::Result<()> {
        self.producer.send(self.partitions)
    }

    fn send_twice(&mut self) -> anyhow::Result<()> {
        (0..2).try_for_each(|_| self.send().map(|()| std::thread::sleep(PAUSE)))
    }

    /// A client that does not retry needs new records to meet a fault again.
    fn send_until_applied(&mut self, fault: &Injected, times: u32) -> anyhow::Result<()> {
        for poll in 1..=200 {
            if self.cluster.faults()?.iter().any(|listed| listed.id == fault.id && listed.struck >= times.into()) {
                return Ok(());
            }
            std::thread::sleep(PAUSE);
            if poll % 8 == 0 {
                self.send()?;
            }
        }
        bail!("the fault '{}' was not applied {times} times", fault.kind)
    }

    /// Holds a partition's next request until the returned fault is cleared.
    fn hold(&mut self, when: When, partition: i32) -> anyhow::Result<Injected> {
        self.inject(Fault::delay(10 * TIMEOUT).times(1), when, partition)
    }

    fn inject(&mut self, fault: Fault, when: When, partition: i32) -> anyhow::Result<Injected> {
        let fault = fault.api("Produce").topic(self.topic()).partition(partition);
        let injected = self.cluster.fault(if when == When::After { fault.after() } else { fault })?;
        self.injected.push(injected.clone());
        Ok(injected)
    }

    fn clear(&mut self) -> anyhow::Result<()> {
        Ok(self.injected.drain(..).try_for_each(|fault| self.cluster.clear(&fault))?)
    }

    fn write_to_each_partition(&self) -> anyhow::Result<()> {
        let records = (0..self.partitions).map(|partition| NewRecord::from(OTHER).partition(partition));
        Ok(self.cluster.produce(self.topic(), records)?)
    }
}

fn kind_of(effect: Effect) -> Fault {
    match effect {
        Effect::Disconnect => Fault::drop(),
        Effect::Error(name) => Fault::error(name),
        Effect::Late => Fault::delay(LATE),
    }
}
