//! Tests of the transaction coordinator, for what recorded answers cannot show: slow and failing logs, failover, time,
//! and the last epochs.

use bellwether_trace::{Producer, TxnPhase};
use bellwether_wire::ResponseError::*;
use bellwether_wire::StrBytes;
use bellwether_wire::messages::ListTransactionsRequest;

use super::state::LAST_EPOCH;
use super::*;
use crate::{MetadataImage, TopicDefaults};

const ID: &str = "bücher-1";
const TIMEOUT: i32 = 60_000;

struct World {
    coordinator: TransactionCoordinator,
    now: Millis,
    log: Vec<(Bytes, Option<Bytes>)>,
    /// The high watermark, while nothing is replicated.
    held: Option<i64>,
    /// Appends are refused.
    broken: bool,
    responses: BTreeMap<Token, TxnResponse>,
    asked: Token,
}

fn coordinator(epoch: i32) -> TransactionCoordinator {
    TransactionCoordinator::new(TransactionConfig::default(), Rules::all(), TopicPartition::default(), epoch)
}

fn at(epoch: i16) -> Producer {
    Producer { id: 7, epoch }
}

fn done(producer: Producer) -> Option<TxnResponse> {
    Some(Ok(TxnReply::Done(producer)))
}

/// The first producer of the id that the host offers.
const SUCCESSOR: Producer = Producer { id: 8, epoch: 0 };

/// A coordinator whose producer has this epoch, and an open transaction with two partitions.
fn open_at(epoch: i16) -> World {
    let value = Some(Transaction::empty(at(epoch), TIMEOUT, 0).to_record());
    let log = vec![TransactionRecord::State { id: ID.into(), value }.encode(1).unwrap()];
    let mut w = World {
        coordinator: coordinator(0),
        now: 0,
        log,
        held: None,
        broken: false,
        responses: BTreeMap::new(),
        asked: 0,
    };
    w.fail_over();
    assert_eq!(w.add(at(epoch)), done(at(epoch)));
    w
}

impl World {
    fn step(&mut self, step: impl FnOnce(&mut TransactionCoordinator, &StepContext<'_>, &mut Vec<TxnEffect>)) {
        let topics = MetadataImage::new(TopicDefaults { min_isr: 1, unclean: false, elr: false });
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

    /// The answer, if it comes at once.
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
        let partitions = [0, 1].map(|partition| TxnPartition { topic: "t".into(), partition }).into();
        self.ask(TxnRequest::Add { id: ID.into(), producer, partitions, older: false })
    }

    fn end(&mut self, producer: Producer, commit: bool) -> Option<TxnResponse> {
        self.ask(TxnRequest::End { id: ID.into(), producer, commit, older: false })
    }

    /// Delivers the markers that are due, one partition at a time.
    fn deliver(&mut self) -> TransactionMarker {
        let Some(Ok(TxnReply::Markers(mut all))) = self.ask(TxnRequest::NextMarkers) else { panic!("no markers") };
        let Markers { id, decision, marker, partitions } = all.remove(0);
        for partition in partitions {
            assert!(self.coordinator.transactions[ID].is_prepared());
            self.ask(TxnRequest::Marked { id: id.clone(), decision, partitions: vec![partition] });
        }
        marker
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
        let mut next = coordinator(self.coordinator.leader_epoch + 1);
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

#[test]
fn a_commit_that_times_out_in_the_log_is_not_overturned() {
    let mut w = open_at(3);
    w.hold();
    assert_eq!(w.end(at(3), true), None);
    w.pass(2 * TIMEOUT as Millis);
    assert_eq!(w.responses[&w.asked], Err(CoordinatorNotAvailable));
    assert_eq!(w.end(at(3), false), Some(Err(ConcurrentTransactions)));
    assert!(w.coordinator.outbox.is_empty());
    w.replicate();
    assert!(w.deliver().commit);
    assert_eq!(w.end(at(3), true), done(at(4)));
}

#[test]
fn a_new_coordinator_waits_until_the_decision_it_has_found_is_committed() {
    let mut w = open_at(3);
    w.hold();
    w.end(at(3), true);
    w.fail_over();
    assert_eq!(w.responses[&w.asked], Err(NotCoordinator));
    assert_eq!(w.end(at(3), true), Some(Err(CoordinatorLoadInProgress)));
    assert!(w.coordinator.outbox.is_empty());
    w.replicate();
    let source = MarkerSource::Coordinator;
    assert_eq!(w.deliver(), TransactionMarker { producer: at(4), coordinator_epoch: 2, commit: true, source });
    assert_eq!(w.phase(), Some(TxnPhase::CompleteCommit));
}

/// KAFKA-5351, KAFKA-9666.
#[test]
fn refused_appends_neither_block_the_id_nor_use_up_epochs() {
    let mut w = open_at(3);
    w.broken = true;
    for _ in 0..3 {
        assert_eq!(w.init(None), Some(Err(CoordinatorNotAvailable)));
    }
    w.broken = false;
    assert_eq!(w.init(None), Some(Err(ConcurrentTransactions)));
    w.broken = true;
    assert_eq!(w.deliver().producer, at(4));
    assert_eq!(w.phase(), Some(TxnPhase::PrepareAbort));
    w.broken = false;
    w.pass(TRY_AGAIN);
    assert_eq!(w.init(None), done(at(5)));
}

/// KAFKA-18660.
#[test]
fn the_end_of_the_last_epoch_gives_a_new_producer_id_that_survives_failover() {
    let mut w = open_at(LAST_EPOCH);
    assert_eq!(w.end(at(LAST_EPOCH), true), done(SUCCESSOR));
    w.fail_over();
    assert_eq!(w.add(SUCCESSOR), Some(Err(ConcurrentTransactions)));
    assert_eq!(w.deliver().producer, at(i16::MAX));
    w.fail_over();
    assert_eq!(w.end(at(LAST_EPOCH), true), done(SUCCESSOR));
    assert_eq!(w.add(SUCCESSOR), done(SUCCESSOR));
    assert_eq!(w.end(at(LAST_EPOCH), true), Some(Err(InvalidProducerIdMapping)), "late, and not for this transaction");
}

/// KAFKA-19367, KAFKA-20090.
#[test]
fn no_producer_gets_the_epoch_that_fences_the_last_one() {
    let mut w = open_at(LAST_EPOCH);
    w.pass(TIMEOUT as Millis + 1);
    assert_eq!(w.deliver().producer, at(i16::MAX));
    assert_eq!(w.end(at(LAST_EPOCH), false), Some(Err(ProducerFenced)));
    assert_eq!(w.add(at(i16::MAX)), Some(Err(ProducerFenced)));
    for _ in 0..3 {
        assert_eq!(w.init(Some(at(LAST_EPOCH))), done(SUCCESSOR));
    }
}

#[test]
fn an_id_expires_only_after_its_transaction_has_ended() {
    let week = TransactionConfig::default().id_expiration_ms as Millis;
    let mut w = open_at(0);
    w.pass(TIMEOUT as Millis);
    assert_eq!(w.phase(), Some(TxnPhase::Ongoing));
    w.pass(week);
    w.pass(week);
    assert!(!w.deliver().commit);
    w.pass(week / 2);
    assert_eq!(w.phase(), Some(TxnPhase::CompleteAbort));
    w.pass(week / 2);
    assert_eq!(w.phase(), None);
    w.fail_over();
    assert_eq!(w.add(at(1)), Some(Err(InvalidProducerIdMapping)));
    assert_eq!(w.init(Some(at(1))), done(SUCCESSOR));
}

#[test]
fn wildcards_match_any_character_of_an_id() {
    let w = open_at(0);
    for (pattern, found) in [(".*", 1), ("b.cher-\\d", 1), ("b[a-z]cher-1", 0), ("b..cher-1", 0)] {
        let request = ListTransactionsRequest::default().with_transactional_id_pattern(Some(StrBytes::from(pattern)));
        assert_eq!(
            w.coordinator.list(&TransactionFilter::new(&request, 0).unwrap()).unwrap().len(),
            found,
            "{pattern}"
        );
    }
}
