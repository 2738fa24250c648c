//! Tests of the transaction coordinator, with a simulated log that can be slow or broken, and a clock.
//!
//! There is one transactional id. Its producer has the id 7, and the host's next unused producer id is 8.

mod deposed;
mod ending;
mod failures;
mod producers;

use bellwether_trace::{Producer, TxnPhase};
use bellwether_wire::ResponseError::*;
use bellwether_wire::Uuid;

use super::state::LAST_EPOCH;
use super::*;
use crate::Topics;
use crate::driver::{Driver, Steps};
use crate::tests::{MemoryLog, guards};

const ID: &str = "bücher-1";
const TIMEOUT: i32 = 60_000;

/// A cluster without topics, at this level of transaction.version.
#[derive(PartialEq)]
struct Version(i16);

const BEFORE_KIP_890: Version = Version(1);
const WITH_KIP_890: Version = Version(2);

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

struct World {
    driver: Driver<TransactionCoordinator>,
    /// The cluster's transaction.version. The producer uses the matching protocol.
    version: Version,
    now: Millis,
    log: MemoryLog,
}

fn coordinator(rules: Rules, epoch: i32) -> TransactionCoordinator {
    TransactionCoordinator::new(TransactionConfig::default(), rules, TopicPartition::default(), epoch)
}

fn at(epoch: i16) -> Producer {
    Producer { id: 7, epoch }
}

fn done(producer: Producer) -> Option<TxnResponse> {
    Some(Ok(TxnReply::Done(producer)))
}

fn refused(error: ResponseError) -> Option<TxnResponse> {
    Some(Err(error))
}

fn partitions<T: FromIterator<TxnPartition>>(indexes: &[i32]) -> T {
    indexes.iter().map(|index| TxnPartition { topic: "t".into(), partition: *index }).collect()
}

/// The host's unused producer id, in its first epoch.
const SUCCESSOR: Producer = Producer { id: 8, epoch: 0 };

/// A coordinator whose producer has this epoch, and has begun no transaction.
fn idle(rules: Rules, epoch: i16) -> World {
    let value = Some(Transaction::empty(at(epoch), TIMEOUT, 0).to_record());
    let records = vec![TransactionRecord::State { id: ID.into(), value }.encode(1).unwrap()];
    let log = MemoryLog { records, high_watermark: 1, ..MemoryLog::default() };
    let mut w = World { driver: Driver::new(coordinator(rules, 0)), version: WITH_KIP_890, now: 0, log };
    w.fail_over();
    w
}

/// A coordinator whose producer has this epoch, and an open transaction with partitions 0 and 1.
fn open_at(rules: Rules, epoch: i16) -> World {
    let mut w = idle(rules, epoch);
    assert_eq!(w.add(at(epoch)), done(at(epoch)));
    w
}

/// [`open_at`] in the protocol before KIP-890.
fn older_open_at(rules: Rules, epoch: i16) -> World {
    let mut w = World { version: BEFORE_KIP_890, ..idle(rules, epoch) };
    assert_eq!(w.add(at(epoch)), done(at(epoch)));
    w
}

/// The producer has committed its transaction of epoch 3, and no partition has its marker yet.
fn committing(rules: Rules) -> World {
    let mut w = open_at(rules, 3);
    assert_eq!(w.end(at(3), true), done(at(4)));
    w
}

impl World {
    fn coordinator(&mut self) -> Steps<'_, TransactionCoordinator, &mut MemoryLog> {
        self.driver.on(&mut self.log, StepContext { now: self.now, wall: self.now as i64, topics: &self.version })
    }

    /// The response, if it comes at once.
    fn ask(&mut self, request: TxnRequest) -> Option<TxnResponse> {
        self.coordinator().request(&None, request.clone());
        if self.last_response() == Some(Ok(TxnReply::NeedsProducerId)) {
            self.coordinator().request(&Some(SUCCESSOR.id), request);
        }
        self.last_response()
    }

    fn response(&self, token: Token) -> Option<TxnResponse> {
        self.driver.response(token).cloned()
    }

    /// The response to the latest request.
    fn last_response(&self) -> Option<TxnResponse> {
        self.response(self.driver.last_token())
    }

    fn is_older(&self) -> bool {
        self.version == BEFORE_KIP_890
    }

    fn init(&mut self, producer: Option<Producer>) -> Option<TxnResponse> {
        self.ask(TxnRequest::Init { id: ID.into(), timeout_ms: TIMEOUT, producer })
    }

    fn add(&mut self, producer: Producer) -> Option<TxnResponse> {
        self.ask(TxnRequest::Add { id: ID.into(), producer, partitions: partitions(&[0, 1]), older: self.is_older() })
    }

    fn end(&mut self, producer: Producer, commit: bool) -> Option<TxnResponse> {
        self.ask(TxnRequest::End { id: ID.into(), producer, commit, older: self.is_older() })
    }

    /// Fetches the markers that are due, as the host does.
    fn next_markers(&mut self) -> Option<Markers> {
        let Ok(TxnReply::Markers(mut all)) = self.ask(TxnRequest::NextMarkers)? else { panic!("no markers") };
        all.pop()
    }

    /// Reports that these partitions have committed the marker.
    fn mark(&mut self, markers: &Markers, partitions: Vec<TxnPartition>) {
        self.ask(TxnRequest::Marked { id: markers.id.clone(), decision: markers.decision, partitions });
    }

    /// Delivers the markers that are due, one partition at a time.
    fn deliver(&mut self) -> TransactionMarker {
        let markers = self.next_markers().expect("markers are due");
        for partition in markers.partitions.clone() {
            assert!(self.driver.machine.transactions[ID].is_prepared());
            self.mark(&markers, vec![partition]);
        }
        markers.marker
    }

    fn hold(&mut self) {
        self.log.held = true;
    }

    fn replicate(&mut self) {
        self.log.held = false;
        self.coordinator().replicate();
    }

    /// The clock jumps ahead, and then the timers that are due run.
    fn pass(&mut self, ms: Millis) {
        let now = self.now + ms;
        self.now = now;
        self.coordinator().run_timers(now);
    }

    fn fail_over(&mut self) {
        let next = coordinator(self.driver.machine.rules, self.driver.machine.leader_epoch + 1);
        let (records, end, high_watermark) = (self.log.records.clone(), self.log.end(), self.log.high_watermark);
        self.coordinator().resign(next);
        self.coordinator().load(&records, end, high_watermark).unwrap();
    }

    fn phase(&self) -> Option<TxnPhase> {
        self.driver.machine.transactions.get(ID).map(|txn| txn.phase)
    }
}
