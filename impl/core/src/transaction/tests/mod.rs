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
use crate::tests::guards;

const ID: &str = "bücher-1";
const TIMEOUT: i32 = 60_000;

/// A cluster without topics, at this level of transaction.version.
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

struct World {
    coordinator: TransactionCoordinator,
    /// The cluster and the producer use the protocol before KIP-890.
    older: bool,
    now: Millis,
    log: Vec<(Bytes, Option<Bytes>)>,
    /// The high watermark, while nothing is replicated.
    held: Option<i64>,
    /// Appends are refused.
    broken: bool,
    responses: BTreeMap<Token, TxnResponse>,
    asked: Token,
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
    let log = vec![TransactionRecord::State { id: ID.into(), value }.encode(1).unwrap()];
    let (coordinator, responses) = (coordinator(rules, 0), BTreeMap::new());
    let mut w = World { coordinator, older: false, now: 0, log, held: None, broken: false, responses, asked: 0 };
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
    let mut w = World { older: true, ..idle(rules, epoch) };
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
    fn step(&mut self, step: impl FnOnce(&mut TransactionCoordinator, &StepContext<'_>, &mut Vec<TxnEffect>)) {
        let topics = Version(if self.older { 1 } else { 2 });
        let at = StepContext { now: self.now, wall: self.now as i64, topics: &topics };
        let mut fx = Vec::new();
        step(&mut self.coordinator, &at, &mut fx);
        while !fx.is_empty() {
            match fx.remove(0) {
                TxnEffect::Trace(_) => {}
                TxnEffect::Reply { token, response } => assert!(self.responses.insert(token, response).is_none()),
                TxnEffect::Append { .. } if self.broken => {
                    self.coordinator.appended(&at, Err(NotEnoughReplicas), &mut fx)
                }
                TxnEffect::Append { records } => {
                    self.log.extend(records);
                    let end = self.log.len() as i64;
                    self.coordinator.appended(&at, Ok(end), &mut fx);
                    self.coordinator.high_watermark(&at, self.held.unwrap_or(end), &mut fx);
                }
            }
        }
    }

    /// The response, if it comes at once.
    fn ask(&mut self, request: TxnRequest) -> Option<TxnResponse> {
        for unused_id in [None, Some(SUCCESSOR.id)] {
            self.asked += 1;
            let token = self.asked;
            self.step(|c, at, fx| c.request(at, token, &unused_id, request.clone(), fx));
            if self.responses.get(&token) != Some(&Ok(TxnReply::NeedsProducerId)) {
                break;
            }
        }
        self.responses.get(&self.asked).cloned()
    }

    fn init(&mut self, producer: Option<Producer>) -> Option<TxnResponse> {
        self.ask(TxnRequest::Init { id: ID.into(), timeout_ms: TIMEOUT, producer })
    }

    fn add(&mut self, producer: Producer) -> Option<TxnResponse> {
        self.ask(TxnRequest::Add { id: ID.into(), producer, partitions: partitions(&[0, 1]), older: self.older })
    }

    fn end(&mut self, producer: Producer, commit: bool) -> Option<TxnResponse> {
        self.ask(TxnRequest::End { id: ID.into(), producer, commit, older: self.older })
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
            assert!(self.coordinator.transactions[ID].is_prepared());
            self.mark(&markers, vec![partition]);
        }
        markers.marker
    }

    fn hold(&mut self) {
        self.held = Some(self.log.len() as i64);
    }

    fn replicate(&mut self) {
        self.held = None;
        let end = self.log.len() as i64;
        self.step(|c, at, fx| c.high_watermark(at, end, fx));
    }

    fn pass(&mut self, ms: Millis) {
        self.now += ms;
        while self.coordinator.next_timer().is_some_and(|due| due <= self.now) {
            self.step(|c, at, fx| c.tick(at, fx));
        }
    }

    fn fail_over(&mut self) {
        let mut next = coordinator(self.coordinator.rules, self.coordinator.leader_epoch + 1);
        self.log.iter().for_each(|(key, value)| next.replay(key, value.as_ref()).unwrap());
        let (end, held) = (self.log.len() as i64, self.held);
        self.step(|c, at, fx| {
            std::mem::replace(c, next).resign(fx);
            c.loaded(at, end, held.unwrap_or(end), fx);
        });
    }

    fn phase(&self) -> Option<TxnPhase> {
        self.coordinator.transactions.get(ID).map(|txn| txn.phase)
    }
}
