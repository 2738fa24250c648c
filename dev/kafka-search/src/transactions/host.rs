//! The coordinator's broker: its replicated log and its elections. Kafka's responses, records and state become events.

use std::collections::VecDeque;

use bellwether_model_tests::scenarios::OFFSETS as STATE;
use bellwether_model_tests::scenarios::replicas::Replicas;
use bellwether_trace::{
    Event, LoadedTxn, Producer, TxnAdd, TxnChange, TxnEnd, TxnInit, TxnLoad, TxnName, TxnOutcome, TxnPhase, TxnVerify,
};
use bellwether_wire::ResponseError;

use super::kafka::{self, Api, Broker, Input, Marker, NO_PRODUCER, Output, Record, Request, Response, Txn};
use super::ours::Ours;
use super::{IDS, Run, loads, partition_name};
use crate::compaction::Compaction;
use crate::outcome::Judge;

const REPLICAS: usize = 3;

pub struct Host {
    /// The logs have indexes into `records`.
    pub replicas: Replicas<usize>,
    pub records: Vec<Record>,
    /// The batches whose results Kafka waits for, each with its leader epoch.
    pub waiting: VecDeque<(i32, Vec<Record>)>,
    /// The number of loads that Kafka has scheduled.
    pub loads: usize,
    /// The trace has a `txn-load` without its `txn-unload`.
    loaded: bool,
    /// The end of the last log that was loaded, and whether a failover has lost a part of such a log.
    loaded_end: i64,
    pub lost_loaded: bool,
    /// A response has given a zombie its successor's epoch.
    pub revived_zombie: bool,
    pub cache: [Option<Txn>; IDS.len()],
    /// Each id's producer in the last record that has taken effect.
    stored: [Option<Producer>; IDS.len()],
    /// The ids whose last record is of a write that has timed out.
    pub timed_out: [bool; IDS.len()],
    pub version: i16,
    pub refuses_write: bool,
    unused_id: i64,
    /// None once its state differs from Kafka's.
    pub ours: Option<Ours>,
    /// What Kafka has sent, for the network.
    pub responses: VecDeque<(u64, Response)>,
    pub markers: Vec<Marker>,
}

impl Host {
    pub fn start(run: &mut Run) -> anyhow::Result<Host> {
        let replicas;
        (replicas, run.lines) = Replicas::of_topic("__transaction_state", REPLICAS);
        let mut host = Host {
            replicas,
            records: Vec::new(),
            waiting: VecDeque::new(),
            loads: 0,
            loaded: false,
            loaded_end: 0,
            lost_loaded: false,
            revived_zombie: false,
            cache: Default::default(),
            stored: Default::default(),
            timed_out: Default::default(),
            version: 0,
            refuses_write: false,
            unused_id: 0,
            ours: Some(Ours::new()),
            responses: VecDeque::new(),
            markers: Vec::new(),
        };
        run.call(b"N")?;
        host.step(run, Input::Version(2))?;
        host.step(run, Input::Elect(0))?;
        host.load(run, false, None)?;
        Ok(host)
    }

    /// Gives the first id this epoch, by rewriting its record. The oracle trusts loads once the log start has moved.
    pub fn skip_to_epoch(&mut self, run: &mut Run, epoch: i16) -> anyhow::Result<()> {
        for _ in 0..2 {
            self.step(run, Input::Request(0, Request { id: 0, producer: NO_PRODUCER, older: true, api: Api::Init }))?;
            self.commit(run)?;
        }
        self.replicas.trace(&mut run.lines, Event::LogStart { tp: STATE, log_start: 1 });
        let ours = self.ours.iter_mut().flat_map(|ours| &mut ours.records);
        self.records.iter_mut().chain(ours).for_each(|record| record.set_epoch(epoch));
        run.outcome.count("histories near the last epoch", 1);
        self.fail_over(run, true)?;
        self.load(run, false, None)
    }

    pub fn is_committed(&self) -> bool {
        self.replicas.high_watermark() == self.replicas.end()
    }

    /// Whether Kafka has raised an id's epoch in memory, for an abort whose record has not taken effect.
    pub fn is_fencing(&self, id: usize) -> bool {
        self.cache[id].as_ref().zip(self.stored[id]).is_some_and(|(txn, stored)| {
            txn.state.phase == TxnPhase::Ongoing && txn.state.producer.epoch.checked_sub(1) == Some(stored.epoch)
        })
    }

    /// The followers fetch the whole log, and the writes that wait succeed.
    pub fn commit(&mut self, run: &mut Run) -> anyhow::Result<()> {
        if !self.is_committed() {
            self.replicas.commit(&mut run.lines, self.replicas.end());
        }
        self.finish_writes(run, None)
    }

    pub fn time_out_writes(&mut self, run: &mut Run) -> anyhow::Result<()> {
        if !self.waiting.is_empty() {
            self.leave_model(run, "traces that end at a write that times out");
        }
        self.finish_writes(run, Some(ResponseError::RequestTimedOut))
    }

    fn finish_writes(&mut self, run: &mut Run, error: Option<ResponseError>) -> anyhow::Result<()> {
        (0..self.waiting.len()).try_for_each(|_| self.step(run, Input::Written(error)))
    }

    /// Ends the trace, and the comparison with our coordinator, at a step that neither has.
    fn leave_model(&mut self, run: &mut Run, count: &'static str) {
        run.outcome.count(count, run.judged.is_none().into());
        run.judged.get_or_insert(run.lines.len());
        self.ours = None;
    }

    fn unload(&mut self, run: &mut Run) {
        if std::mem::take(&mut self.loaded) {
            self.replicas.trace(&mut run.lines, Event::TxnUnload { tp: STATE });
        }
    }

    /// The same objects play the old broker and the new one.
    pub fn fail_over(&mut self, run: &mut Run, keeps: bool) -> anyhow::Result<()> {
        self.unload(run);
        let end = if keeps { self.replicas.end() } else { self.replicas.high_watermark() };
        self.replicas.hand_over(&mut run.lines, end);
        self.lost_loaded |= self.replicas.end() < self.loaded_end;
        self.step(run, Input::Resign(self.replicas.leader_epoch()))?;
        self.finish_writes(run, Some(ResponseError::NotLeaderOrFollower))?;
        let scheduled = std::mem::take(&mut self.loads);
        for _ in 0..scheduled {
            let old = Broker::Serving { unused_id: 0, refuses_write: false };
            if let epoch @ 0.. = old.call(run, Input::Load { end: 0, records: &[] })?.epoch {
                let which = if scheduled > 1 { "one of several loads" } else { "the only load" };
                let detail = || format!("the broker acts as the coordinator of epoch {epoch}");
                run.outcome.fail(Judge::Load, format!("{which} outlives a resignation"), detail);
            }
        }
        self.step(run, Input::Elect(self.replicas.leader_epoch()))
    }

    /// The broker does not resign, and its writes go on waiting.
    pub fn reelect(&mut self, run: &mut Run) -> anyhow::Result<()> {
        if self.loads > 0 {
            self.commit(run)?;
        }
        self.unload(run);
        self.replicas.reelect(&mut run.lines);
        self.step(run, Input::Elect(self.replicas.leader_epoch()))
    }

    pub fn load(&mut self, run: &mut Run, early: bool, compaction: Option<Compaction>) -> anyhow::Result<()> {
        while self.loads > 0 {
            if !early {
                self.commit(run)?;
            }
            // Ours would wait for the commit.
            self.ours.take_if(|_| self.replicas.high_watermark() < self.replicas.end());
            (self.loads, self.loaded_end) = (self.loads - 1, self.replicas.end());
            let records = loads::read(&self.replicas, &self.records, compaction);
            self.step(run, Input::Load { end: self.loaded_end, records: &records })?;
        }
        Ok(())
    }

    /// Kafka takes a step, and then our coordinator takes the same one.
    pub fn step(&mut self, run: &mut Run, input: Input) -> anyhow::Result<()> {
        self.unused_id += IDS.len() as i64;
        let broker = Broker::Serving { unused_id: self.unused_id, refuses_write: self.refuses_write };
        let output = broker.call(run, input)?;
        self.refuses_write &= output.refused.is_empty();
        let (mut request, mut fenced_early, mut committed) = (None, false, 0);
        match input {
            Input::Version(version) => {
                self.version = version;
                // If the fence fails, the next one raises the epoch again.
                if (0..IDS.len()).any(|id| self.is_fencing(id)) {
                    self.leave_model(run, "traces that end at an upgrade during a fence");
                }
            }
            Input::Elect(_) => self.loads += 1,
            Input::Load { end, .. } => self.trace_load(run, end, &output),
            Input::Written(error) => committed = self.trace_written(run, error, &output),
            Input::Request(_, sent) => {
                let is_fenced = matches!(output.response, Some((_, Err(ResponseError::ProducerFenced))));
                fenced_early = is_fenced && self.is_fencing(sent.id) && self.stored[sent.id] == Some(sent.producer);
                run.outcome.count("refusals left out of traces", fenced_early.into());
                request = (!fenced_early).then_some(sent);
            }
            _ => {}
        }
        for record in &output.refused {
            self.trace_write(run, request.take(), record);
            self.replicas.trace(&mut run.lines, Event::TxnRefused { tp: STATE });
        }
        for record in output.batches.iter().flatten() {
            self.trace_write(run, request.take(), record);
            self.replicas.append(&mut run.lines, vec![self.records.len()]);
            self.records.push(record.clone());
        }
        if let Some((request, (_, response))) = request.zip(output.response) {
            let txn = self.cache[request.id].as_ref();
            self.revived_zombie |= response.is_ok() && txn.is_some_and(|txn| txn.is_false_retry(request));
            self.trace_response(run, request, response);
        }
        run.outcome.count(if self.ours.is_some() { "steps compared" } else { "steps not compared" }, 1);
        if let Some(mut ours) = self.ours.take() {
            let written = ours.step(run.now, self, input, committed, &output)?;
            self.ours = ours.compare(run.outcome, input, fenced_early, &output, &written).then_some(ours);
        }
        self.waiting.extend(output.batches.into_iter().map(|batch| (self.replicas.leader_epoch(), batch)));
        self.responses.extend(output.response);
        self.markers.extend(output.markers);
        self.cache = output.cache;
        Ok(())
    }

    fn trace_load(&mut self, run: &mut Run, log_end: i64, output: &Output) {
        self.unload(run);
        let found = |(id, txn): (&str, &Option<Txn>)| {
            txn.as_ref().map(|txn| LoadedTxn { id: id.into(), state: txn.state.clone(), resumes: txn.pending })
        };
        let transactions = IDS.into_iter().zip(&output.cache).filter_map(found).collect();
        let load = TxnLoad { tp: STATE, leader_epoch: output.epoch, log_end, transactions };
        self.replicas.trace(&mut run.lines, Event::TxnLoad(load));
        self.stored = output.cache.each_ref().map(|txn| txn.as_ref().map(|txn| txn.state.producer));
        (self.loaded, self.timed_out) = (true, Default::default());
    }

    /// Returns the number of records that the current coordinator has learned to be committed.
    fn trace_written(&mut self, run: &mut Run, error: Option<ResponseError>, output: &Output) -> i64 {
        let current = self.waiting.pop_front().filter(|(epoch, _)| *epoch == self.replicas.leader_epoch());
        let Some((_, batch)) = current else { return 0 };
        let summary = |txn: &Option<Txn>| txn.as_ref().map(|txn| (txn.state.producer, txn.state.phase));
        for Record { id, txn, .. } in &batch {
            self.timed_out[*id] = error.is_some();
            if error.is_none() && summary(txn) == summary(&output.cache[*id]) {
                self.stored[*id] = summary(txn).map(|(producer, _)| producer);
                self.replicas.trace(&mut run.lines, Event::TxnStored(TxnName { tp: STATE, id: IDS[*id].into() }));
            } else if error.is_none() && run.has_thrown {
                // The record is committed, but the coordinator goes on without it. The exception is judged separately.
                self.leave_model(run, "traces that end at a write that an exception leaves without effect");
            }
        }
        batch.len() as i64
    }

    fn trace_write(&mut self, run: &mut Run, request: Option<Request>, record: &Record) {
        // Kafka keeps an id in memory although its first write has failed, and writes a tombstone when it expires.
        if record.txn.is_none() && self.cache[record.id].as_ref().is_some_and(|txn| txn.state.producer.epoch == -1) {
            self.leave_model(run, "traces that end at the expiry of an id without a record");
        }
        let (tp, id) = (STATE, IDS[record.id].to_owned());
        let event = match (request, record.txn.as_ref().map(|txn| txn.state.clone())) {
            (_, None) => Event::TxnExpire(TxnName { tp, id }),
            (Some(request), Some(state)) => event(request, TxnOutcome::Stores(state)),
            (None, Some(state)) if state.phase == TxnPhase::PrepareAbort => {
                Event::TxnTimeout(TxnChange { tp, id, state })
            }
            (None, Some(state)) => Event::TxnComplete(TxnChange { tp, id, state }),
        };
        self.replicas.trace(&mut run.lines, event);
    }

    /// Kafka has responded without a write.
    fn trace_response(&self, run: &mut Run, request: Request, response: Response) {
        let outcome = match response.map_err(|error| (error, kafka::refusal(error))) {
            Ok(_) => TxnOutcome::Repeats,
            Err((error, _)) if kafka::is_retriable(error) || matches!(request.api, Api::Verify(_)) => return,
            Err((_, Some(refusal))) => TxnOutcome::Refuses(refusal),
            Err((error, None)) => {
                let (txn, mut kind) = (&self.cache[request.id], format!("{error:?} for {}", request.api.name()));
                let last = txn.as_ref().map(|txn| txn.state.producer.epoch).filter(|epoch| *epoch >= i16::MAX - 1);
                if last.is_some_and(|last| (0..last).contains(&request.producer.epoch)) {
                    kind += " with an earlier epoch, when none is left";
                }
                return run.outcome.fail(Judge::Thrown, kind, || format!("{request:?} in {txn:?}"));
            }
        };
        self.replicas.trace(&mut run.lines, event(request, outcome));
    }
}

fn event(Request { id, producer, older, api }: Request, outcome: TxnOutcome) -> Event {
    let (tp, id) = (STATE, IDS[id].to_owned());
    let named = |partition| match outcome {
        TxnOutcome::Refuses(_) => Vec::new(),
        _ => vec![partition_name(partition)],
    };
    match api {
        Api::Init => Event::TxnInit(TxnInit { tp, id, producer: (producer.id >= 0).then_some(producer), outcome }),
        Api::Add(partition) => Event::TxnAdd(TxnAdd { tp, id, producer, partitions: named(partition), outcome }),
        Api::Verify(partition) => Event::TxnVerify(TxnVerify { tp, id, producer, partitions: named(partition) }),
        Api::End { commit } => Event::TxnEnd(TxnEnd { tp, id, producer, commit, older, outcome }),
    }
}
