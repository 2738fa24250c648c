//! The third judge: our coordinator takes Kafka's steps, and must have the same responses, records and markers.

use std::collections::BTreeMap;

use bellwether_core::driver::{Driver, KeyValue, LogEntry, ReadOnlyLog, Steps, TestLog};
use bellwether_core::{
    Markers, Millis, Rules, StepContext, Token, Topics, TransactionConfig, TransactionCoordinator, TxnReply,
    TxnRequest, TxnResponse,
};
use bellwether_model_tests::scenarios::OFFSETS as STATE;
use bellwether_trace::TxnPhase;
use bellwether_wire::{ResponseError, Uuid};

use super::host::Host;
use super::kafka::{Api, Input, Marker, NO_PRODUCER, Output, Record, Request, Response};
use super::{IDS, TIMEOUT_MS, partition_name};
use crate::outcome::{Judge, Outcome};

/// How far the clock of the timers moves when Kafka's timers run. It stands still otherwise.
const TICK: Millis = 1000;

pub struct Ours {
    driver: Driver<TransactionCoordinator>,
    epoch: i32,
    now: Millis,
    /// At the same indexes as Kafka's.
    pub records: Vec<Record>,
    end: i64,
    high_watermark: i64,
    /// The requests by Kafka's token, each with our driver's token.
    requests: BTreeMap<u64, (Request, Token)>,
    /// By our driver's token.
    responses: BTreeMap<Token, TxnResponse>,
    /// The latest markers of each producer id.
    markers: BTreeMap<i64, Markers>,
}

/// A log that refuses the records that Kafka's log has refused in the same step.
struct LogInStep<'a> {
    records: &'a mut Vec<Record>,
    end: &'a mut i64,
    kafka: &'a Output,
}

impl TestLog for LogInStep<'_> {
    fn append(&mut self, records: Vec<KeyValue>) -> Result<i64, ResponseError> {
        let mut end = Err(ResponseError::NotEnoughReplicas);
        for (key, value) in records {
            let record = Record::decode(key, value).expect("a record of ours");
            // Kafka repeats the write of a completion within the step.
            let has = |batch: &Vec<Record>| batch.iter().any(|other| other.id == record.id);
            if !has(&self.kafka.refused) || self.kafka.batches.iter().any(has) {
                self.records.push(record);
                *self.end += 1;
                end = Ok(*self.end);
            }
        }
        end
    }
}

impl<'a> From<&'a Record> for LogEntry<'a> {
    fn from(record: &'a Record) -> Self {
        LogEntry::Record { producer: None, key: &record.key, value: record.value.as_ref() }
    }
}

/// A cluster's metadata, of which the coordinator reads only transaction.version.
struct Version(i16);

impl Topics for Version {
    fn topic(&self, _: &str) -> Option<(Uuid, i32)> {
        None
    }

    fn name(&self, _: Uuid) -> Option<String> {
        None
    }

    fn names(&self) -> Vec<String> {
        Vec::new()
    }

    fn offset(&self) -> i64 {
        0
    }

    fn transaction_version(&self) -> i16 {
        self.0
    }
}

fn coordinator(epoch: i32) -> TransactionCoordinator {
    let mut config = TransactionConfig::default();
    (config.timeout_check_ms, config.expiration_check_ms) = (TICK, TICK);
    TransactionCoordinator::new(config, Rules::all(), STATE, epoch)
}

impl Ours {
    pub fn new() -> Ours {
        let (epoch, now, records, end, high_watermark, requests, responses, markers) = Default::default();
        let driver = Driver::new(coordinator(0));
        Ours { driver, epoch, now, records, end, high_watermark, requests, responses, markers }
    }

    /// Takes the step in which Kafka has had this output, and `committed` more records. Returns our records.
    pub fn step(
        &mut self,
        wall: i64,
        host: &Host,
        input: Input,
        committed: i64,
        kafka: &Output,
    ) -> anyhow::Result<Vec<Record>> {
        self.now += if matches!(input, Input::Timers) { TICK } else { 0 };
        let at = StepContext { now: self.now, wall, topics: &Version(host.version) };
        let first = self.records.len();
        match input {
            Input::Elect(epoch) | Input::Resign(epoch) => {
                self.epoch = epoch;
                self.coordinator(at, kafka).resign(coordinator(epoch));
            }
            Input::Load { end, records } if host.loads == 0 => {
                let log: Vec<_> = host.replicas.records().collect();
                let records = Vec::from_iter(records.iter().map(|(offset, _)| self.records[*log[*offset]].clone()));
                (self.end, self.high_watermark) = (end, end);
                self.coordinator(at, kafka).load(&records, end, end).map_err(anyhow::Error::msg)?;
            }
            Input::Written(None) if committed > 0 => {
                let high_watermark = self.high_watermark + committed;
                self.high_watermark = high_watermark;
                self.coordinator(at, kafka).commit(high_watermark);
            }
            Input::Marked(_, results) => {
                for (marker, _) in results.iter().filter(|(_, error)| error.is_none()) {
                    let Some(Markers { id, decision, .. }) = self.sent(marker).cloned() else { continue };
                    let report =
                        TxnRequest::Marked { id, decision, partitions: vec![partition_name(marker.partition)] };
                    self.coordinator(at, kafka).request(&None, report);
                }
            }
            Input::Request(token, request) => {
                // If both need a new producer id, they get the same one.
                let written = kafka.batches.iter().flatten().find_map(|record| record.txn.as_ref());
                let unused_id = written.map_or(i64::MAX, |txn| txn.state.next_id.unwrap_or(txn.state.producer.id));
                let ours = self.coordinator(at, kafka).request(&Some(unused_id), our_request(request));
                self.requests.insert(token, (request, ours));
            }
            _ => {}
        }
        self.coordinator(at, kafka).run_timers(at.now);
        self.coordinator(at, kafka).request(&None, TxnRequest::NextMarkers);
        for (token, response) in self.driver.take_responses() {
            match response {
                Ok(TxnReply::Markers(all)) => {
                    self.markers.extend(all.into_iter().map(|markers| (markers.marker.producer.id, markers)));
                }
                response => _ = self.responses.insert(token, response),
            }
        }
        Ok(self.records[first..].to_vec())
    }

    fn coordinator<'a>(
        &'a mut self,
        at: StepContext<'a>,
        kafka: &'a Output,
    ) -> Steps<'a, TransactionCoordinator, LogInStep<'a>> {
        self.driver.on(LogInStep { records: &mut self.records, end: &mut self.end, kafka }, at)
    }

    /// Our current coordinator's markers that include this one of Kafka.
    fn sent(&self, marker: &Marker) -> Option<&Markers> {
        let ours = self.markers.get(&marker.content.producer.id).filter(|ours| ours.marker == marker.content)?;
        let is_current = ours.marker.coordinator_epoch == self.epoch;
        (is_current && ours.partitions.contains(&partition_name(marker.partition))).then_some(ours)
    }

    /// Compares the results of a step. Returns whether the two coordinators still have the same state.
    pub fn compare(
        &mut self,
        outcome: &mut Outcome,
        input: Input,
        fenced_early: bool,
        kafka: &Output,
        written: &[Record],
    ) -> bool {
        let theirs: Vec<&Record> = kafka.batches.iter().flatten().collect();
        let mut differs = |kind: String| {
            let kind = if fenced_early { "a producer is fenced before the record is committed" } else { &kind };
            let (theirs, ours) = (theirs.iter().map(|record| &record.txn), written.iter().map(|record| &record.txn));
            outcome.fail(Judge::Differs, kind, || {
                let (theirs, ours) = (Vec::from_iter(theirs), Vec::from_iter(ours));
                format!("Kafka has {:?}, and writes {theirs:?}; ours writes {ours:?}", kafka.cache)
            });
        };
        let (token, response) = match (kafka.response, input) {
            (Some((token, response)), _) => (Some(token), Some(response)),
            (None, Input::Request(token, _)) => (Some(token), None),
            _ => (None, None),
        };
        if let Some((request, ours)) = token.and_then(|token| self.requests.get(&token)) {
            let ours = self.responses.get(ours).map(|ours| as_kafka(*request, ours));
            // After a re-election ours fails the writes that wait at once, and Kafka when they are committed.
            let both_moved = (response, ours)
                == (Some(Err(ResponseError::CoordinatorLoadInProgress)), Some(Err(ResponseError::NotCoordinator)));
            if ours != response && !both_moved {
                let of = match &kafka.cache[request.id] {
                    Some(txn) if txn.state.producer.epoch == -1 => " for a new id",
                    Some(txn) if txn.is_false_retry(*request) => " of a zombie",
                    _ => "",
                };
                differs(format!("{}{of}: Kafka {}, ours {}", request.api.name(), shown(response), shown(ours)));
                return theirs.is_empty() && written.is_empty();
            }
        }
        if kafka.markers.iter().any(|one| one.content.coordinator_epoch == self.epoch && self.sent(one).is_none()) {
            differs("a marker that only Kafka sends".into());
            return false;
        }
        for id in 0..IDS.len() {
            let (theirs, ours) = (theirs.iter().find(|one| one.id == id), written.iter().find(|one| one.id == id));
            if let Some(kind) = difference(theirs.copied(), ours) {
                differs(if kafka.epoch < self.epoch { kind + ", before the load" } else { kind });
                return false;
            }
        }
        let same_order = theirs.iter().map(|record| record.id).eq(written.iter().map(|record| record.id));
        outcome.count("comparisons that end at another order of records", (!same_order).into());
        same_order
    }

    /// Checks that a coordinator which has read these records describes each id as this one does.
    pub fn check_load(&self, records: &[(usize, Record)]) -> Result<(), String> {
        let mut next = Driver::new(coordinator(self.epoch));
        let at = StepContext { now: 0, wall: 0, topics: &Version(2) };
        next.on(ReadOnlyLog(drop), at).load(records.iter().map(|(_, record)| record), self.end, self.end)?;
        for id in IDS {
            let (live, mut loaded) = (self.driver.machine.describe(id), next.machine.describe(id));
            if let (Ok(live), Ok(loaded)) = (&live, &mut loaded) {
                loaded.topics.retain(|one| !live.transaction_state.starts_with("Prepare") || live.topics.contains(one));
            }
            if live != loaded {
                return Err(format!("{live:?} loads as {loaded:?}"));
            }
        }
        Ok(())
    }
}

fn our_request(Request { id, producer, older, api }: Request) -> TxnRequest {
    let (id, named) = (IDS[id].to_owned(), |partition| [partition_name(partition)].into());
    match api {
        Api::Init => TxnRequest::Init { id, timeout_ms: TIMEOUT_MS, producer: (producer.id >= 0).then_some(producer) },
        Api::Add(partition) => TxnRequest::Add { id, producer, partitions: named(partition), older },
        Api::Verify(partition) => TxnRequest::Verify { id, producer, partitions: named(partition) },
        Api::End { commit } => TxnRequest::End { id, producer, commit, older },
    }
}

fn as_kafka(request: Request, ours: &TxnResponse) -> Response {
    match (ours.clone()?, request.api, request.older) {
        (TxnReply::Done(producer), Api::Init, _) | (TxnReply::Done(producer), Api::End { .. }, false) => Ok(producer),
        (TxnReply::Missing(missing), ..) if !missing.is_empty() => Err(ResponseError::TransactionAbortable),
        _ => Ok(NO_PRODUCER),
    }
}

fn shown(response: Option<Response>) -> String {
    match response {
        None => "waits".into(),
        Some(Ok(_)) => "succeeds".into(),
        Some(Err(error)) => format!("{error:?}"),
    }
}

/// How the records that the two coordinators have written for one id differ.
fn difference(kafka: Option<&Record>, ours: Option<&Record>) -> Option<String> {
    if let (Some(Record { txn: Some(kafka), .. }), Some(Record { txn: Some(ours), .. })) = (kafka, ours) {
        // Kafka's completion has the time at which the markers were sent, and ours the time of the last response.
        let completes = matches!(kafka.state.phase, TxnPhase::CompleteCommit | TxnPhase::CompleteAbort);
        let field = kafka.differences(ours).find(|field| !(completes && *field == "txnLastUpdateTimestamp"))?;
        let how = match field {
            "nextProducerId" if ours.state.next_id.is_none() => "only Kafka has",
            "prevProducerId" if kafka.previous_id == -1 => "only ours has",
            _ => "another",
        };
        return Some(format!("{how} {field} in a record of {:?}", kafka.state.phase));
    }
    let [kafka, ours] = [kafka, ours].map(|record| match record.map(|record| &record.txn) {
        None => "nothing".into(),
        Some(None) => "a tombstone".into(),
        Some(Some(txn)) => format!("{:?}", txn.state.phase),
    });
    (kafka != ours).then(|| format!("Kafka writes {kafka}, ours {ours}"))
}
