//! Runs a history: carries the messages between producers, partitions and the coordinator.

use std::collections::BTreeMap;

use bellwether_trace::{Invariant, Rule, TxnPhase};
use bellwether_wire::ResponseError;

use super::client::{Client, Message, Produce};
use super::host::Host;
use super::kafka::{Input, Marker, NO_PRODUCER, Response};
use super::leader::{Guard, Leader};
use super::results::Results;
use super::steps::{CLIENTS, Call, Network, Step};
use super::{Run, TIMEOUT_MS, TOPICS, loads};
use crate::outcome::Judge;

/// transactional.id.expiration.ms
const WEEK_MS: i64 = 7 * 24 * 3_600_000;
/// A coordinator that is still busy after this many rounds without a fault makes no progress.
const ROUNDS: usize = 50;

struct Cluster<'a> {
    run: Run<'a>,
    host: Host,
    leaders: [Leader; TOPICS.len()],
    clients: [Option<Client>; CLIENTS],
    /// The number of messages that have arrived, and the one whose response each client waits for.
    tokens: u64,
    awaited: [Option<u64>; CLIENTS],
    /// The messages that wait for the coordinator. A record has its guard, and whether its append stalls.
    waiting: BTreeMap<u64, (Message, Option<(Guard, bool)>)>,
    late: Vec<Late>,
    held: bool,
    results: Results,
}

enum Late {
    Message(Message),
    Append(Produce, Guard),
    Marker(Marker),
}

pub fn run(mut run: Run, steps: &[Step]) -> anyhow::Result<()> {
    let mut host = Host::start(&mut run)?;
    let leaders = std::array::from_fn(|index| Leader::new(&mut run, index, host.replicas.reserve_metadata(2)));
    let (clients, tokens, awaited, waiting, late, held, results) = Default::default();
    let mut cluster = Cluster { run, host, leaders, clients, tokens, awaited, waiting, late, held, results };
    for step in steps {
        cluster.run.now += 1;
        cluster.step(*step)?;
        cluster.respond()?;
    }
    cluster.finish()
}

impl Cluster<'_> {
    fn step(&mut self, step: Step) -> anyhow::Result<()> {
        let (run, host) = (&mut self.run, &mut self.host);
        let is_new = self.clients.iter().all(Option::is_none) && host.records.is_empty();
        match step {
            Step::Version(version @ 0..=2) if is_new || version > host.version => {
                host.step(run, Input::Version(version))?;
            }
            Step::Epoch(epoch @ 0..=32_766) if is_new && host.loads == 0 => host.skip_to_epoch(run, epoch)?,
            Step::Start { client: client @ ..CLIENTS, older } => {
                self.clients[client] = Some(Client::new(usize::from(client == CLIENTS - 1), older));
                self.awaited[client] = None;
            }
            Step::Send { call: Call::Produce(partition), .. } if partition >= TOPICS.len() => {}
            Step::Send { client: client @ ..CLIENTS, call, network } => self.send(client, call, network)?,
            Step::Marker { partition, network } => self.send_markers(partition, network)?,
            Step::Arrive { nth, stalls } if nth < self.late.len() => {
                self.results.has_late = true;
                match self.late.remove(nth) {
                    Late::Message(message) => self.arrive(message, stalls)?,
                    Late::Append(batch, guard) => _ = self.append(batch, guard)?,
                    Late::Marker(marker) => _ = self.mark(marker)?,
                }
            }
            Step::Hold => self.held = true,
            Step::Release => self.held = false,
            Step::RefuseWrite => host.refuses_write = true,
            Step::TimeOutWrites => host.time_out_writes(run)?,
            Step::Failover { keeps } => host.fail_over(run, keeps)?,
            Step::Reelect => host.reelect(run)?,
            Step::Load { early, compaction } => host.load(run, early, compaction)?,
            Step::Compare(compaction) => loads::compare(run, host, Some(compaction))?,
            Step::Tick { seconds } => self.pass(i64::from(seconds) * 1000)?,
            Step::Week => {
                self.settle()?;
                self.late.clear();
                self.pass(WEEK_MS)?;
            }
            Step::Forget { partition } if partition < TOPICS.len() => {
                self.late.clear();
                self.leaders[partition].forget(run)?;
            }
            _ => {}
        }
        Ok(())
    }

    fn pass(&mut self, ms: i64) -> anyhow::Result<()> {
        self.run.now += ms;
        self.host.step(&mut self.run, Input::Timers)
    }

    fn send(&mut self, client: usize, call: Call, network: Network) -> anyhow::Result<()> {
        let next = self.clients[client].as_mut().and_then(|one| one.next(call, self.host.version, &mut self.results));
        let Some(message) = next else { return Ok(()) };
        self.awaited[client] = (network == Network::Delivers).then_some(self.tokens + 1);
        if network == Network::Delays {
            self.late.push(Late::Message(message));
            return Ok(());
        }
        self.arrive(message, network == Network::Stalls)
    }

    fn arrive(&mut self, message: Message, stalls: bool) -> anyhow::Result<()> {
        self.tokens += 1;
        let (request, guard) = match message {
            Message::Request(request) => (request, None),
            Message::Produce(batch) => match self.leaders[batch.partition].ask(&mut self.run, batch)? {
                Ok(guard) if guard.number > 0 => (batch.verification, Some((guard, stalls))),
                Ok(guard) => return self.resume(self.tokens, message, Some((guard, stalls)), Ok(NO_PRODUCER)),
                Err(error) => return self.resume(self.tokens, message, None, Err(error)),
            },
        };
        self.waiting.insert(self.tokens, (message, guard));
        self.host.step(&mut self.run, Input::Request(self.tokens, request))
    }

    /// Commits the coordinator's log unless it is held, and delivers the coordinator's responses.
    fn respond(&mut self) -> anyhow::Result<()> {
        // The commit of a decision without partitions causes the write of its completion.
        for _ in 0..if self.held { 0 } else { 2 } {
            self.host.commit(&mut self.run)?;
        }
        while let Some((token, response)) = self.host.responses.pop_front() {
            if let Some((message, guard)) = self.waiting.remove(&token) {
                self.resume(token, message, guard, response)?;
            }
        }
        Ok(())
    }

    /// Goes on with a message that needs nothing more from the coordinator.
    fn resume(
        &mut self,
        token: u64,
        message: Message,
        guard: Option<(Guard, bool)>,
        mut response: Response,
    ) -> anyhow::Result<()> {
        match (message, guard, response) {
            (Message::Produce(batch), Some((guard, true)), Ok(_)) => self.late.push(Late::Append(batch, guard)),
            (Message::Produce(batch), Some((guard, false)), Ok(_)) => response = self.append(batch, guard)?,
            _ => {}
        }
        let sender = self.awaited.iter().position(|awaited| *awaited == Some(token));
        if let Some(client) = sender.and_then(|client| self.clients[client].as_mut()) {
            client.receive(message, response, &mut self.results);
        }
        Ok(())
    }

    fn append(&mut self, batch: Produce, guard: Guard) -> anyhow::Result<Response> {
        let is_new = self.leaders[batch.partition].produce(&mut self.run, batch, guard)?;
        if is_new == Ok(true) {
            self.results.append(batch);
        }
        Ok(is_new.map(|_| NO_PRODUCER))
    }

    fn mark(&mut self, marker: Marker) -> anyhow::Result<Option<ResponseError>> {
        let appended = self.leaders[marker.partition].mark(&mut self.run, marker.content)?;
        Ok(appended.map(|()| self.results.mark(marker)).err())
    }

    fn send_markers(&mut self, partition: usize, network: Network) -> anyhow::Result<()> {
        let oldest = self.host.markers.iter().find(|marker| marker.partition == partition);
        let Some(&Marker { request, .. }) = oldest else { return Ok(()) };
        let mut results = Vec::new();
        for marker in self.host.markers.extract_if(.., |marker| marker.request == request).collect::<Vec<_>>() {
            match network {
                Network::Delivers => results.push((marker, self.mark(marker)?)),
                Network::Stalls => results.push((marker, self.mark(marker)?.or(Some(ResponseError::RequestTimedOut)))),
                Network::LosesResponse => _ = self.mark(marker)?,
                Network::Delays => self.late.push(Late::Marker(marker)),
            }
        }
        self.host.step(&mut self.run, Input::Marked(request, &results))
    }

    /// Lets the coordinator finish its load, its writes and its markers.
    fn settle(&mut self) -> anyhow::Result<()> {
        self.host.load(&mut self.run, false, None)?;
        for _ in 0..ROUNDS {
            self.host.commit(&mut self.run)?;
            self.respond()?;
            match self.host.markers.first() {
                Some(marker) => self.send_markers(marker.partition, Network::Delivers)?,
                None if self.host.waiting.is_empty() => break,
                None => {}
            }
        }
        Ok(())
    }

    /// Ends the faults, lets the open transactions time out, and judges the history.
    fn finish(mut self) -> anyhow::Result<()> {
        self.host.refuses_write = false;
        self.settle()?;
        loads::compare(&mut self.run, &self.host, None)?;
        self.pass(i64::from(TIMEOUT_MS) + 1)?;
        self.settle()?;
        let Run { outcome, mut lines, judged, .. } = self.run;
        let unfinished = self
            .host
            .cache
            .iter()
            .flatten()
            .find(|txn| txn.pending || txn.is_prepared() || txn.state.phase == TxnPhase::Ongoing);
        let violation = match (unfinished, self.leaders.iter().position(|leader| leader.unstable > 0)) {
            (Some(txn), _) => Some((Invariant::TxnConvergence, format!("the coordinator stays at {txn:?}"))),
            (_, Some(at)) => Some((Invariant::TxnOpenIsKnown, format!("a transaction stays open in {}", TOPICS[at]))),
            _ => self.results.violation(outcome),
        };
        if let Some((invariant, detail)) = violation {
            let when = match self.host {
                Host { lost_loaded: true, .. } => "after a loaded record is lost",
                Host { revived_zombie: true, .. } => "after a zombie has got the epoch",
                _ => "at the end",
            };
            outcome.fail(Judge::Violated, format!("{} {when}", invariant.id()), || detail);
        }
        lines.truncate(judged.unwrap_or(usize::MAX));
        // Kafka breaks each of these rules in one step only. Any other way must not pass as known.
        outcome.validate_naming(lines, |_, at| {
            let rule = Rule::TxnLoadFirst;
            (at.id.as_deref() == Some(rule.id()) && at.event == "txn-expire").then(|| format!("{rule} at an expiry"))
        });
        Ok(())
    }
}
