//! Diagnoses of runs in which a group reads four orders, and writes an invoice for each.

use bellwether_wire::{ApiKey, ResponseError};

use super::*;
use crate::admin::data;
use crate::sweep::history::{Redelivery, Refusal};

fn content(order: i64) -> Content {
    Content::new(None, Some(data(format!("order-{order}").as_bytes(), usize::MAX)), &[])
}

fn log(orders: &[i64]) -> Vec<Committed> {
    (0..).zip(orders).map(|(offset, order)| Committed { partition: 0, offset, content: content(*order) }).collect()
}

/// A run with these invoices, each acknowledged at its first attempt, in which the group has committed this offset.
fn run(invoices: &[i64], committed: i64) -> Observed {
    let (mut run, reader) = (Observed::default(), ("billing".to_owned(), "orders".to_owned()));
    run.logs = [("orders".into(), log(&[1, 2, 3, 4])), ("invoices".into(), log(invoices))].into();
    run.offsets.insert(reader.clone(), [(0, committed)].into());
    run.history.committers.insert(reader, true);
    run.history.attempts.insert("invoices".into(), Vec::new());
    invoices.iter().for_each(|order| attempt(&mut run, *order, |_| {}));
    run
}

fn attempt(run: &mut Observed, order: i64, change: impl FnOnce(&mut Attempt)) {
    let (content, began, client) = (content(order), Instant::now(), "shop".to_owned());
    let (offset, error) = (Some(order), Some(0));
    let mut attempt = Attempt {
        content,
        partition: 0,
        began,
        client,
        acks: -1,
        is_idempotent: true,
        transaction: None,
        offset,
        error,
    };
    change(&mut attempt);
    run.history.attempts.get_mut("invoices").unwrap().push(attempt);
}

fn redeliver(run: &mut Observed) {
    run.history.redeliveries.push(Redelivery { at: Instant::now(), words: "Again.".into() });
}

/// The producer is refused without end.
fn break_producer(run: &mut Observed) {
    let (api, error) = (ApiKey::Produce, Some(ResponseError::OutOfOrderSequenceNumber.code()));
    let refusal = Refusal { client: "shop".into(), api, error, times: 3000, began: Instant::now() };
    run.history.refusals.insert(("shop".into(), api as i16), refusal);
    run.history.repeats.insert(("shop".into(), api as i16, error), 3000);
    run.is_cut_short = true;
}

fn diagnose(failed: &Observed, survives_redelivery: Option<bool>) -> (Diagnosis, bool) {
    let (schedule, options) = (&"shop:Produce:invoices:1:refused".parse().unwrap(), &Options::default());
    let case = Case { schedule, options, run: failed, clean: Some(&run(&[1, 2, 3, 4], 4)), survives_redelivery };
    (case.diagnose(), case.needs_redelivery_test())
}

fn verdict(failed: &Observed) -> (&'static str, &'static str) {
    let (diagnosis, _) = diagnose(failed, None);
    (diagnosis.kind.words(), diagnosis.cause.id)
}

#[test]
fn a_loss_under_acks_0_is_a_loss_although_records_came_again() {
    let mut failed = run(&[2, 3, 3, 4], 4);
    attempt(&mut failed, 1, |lost| (lost.acks, lost.offset, lost.error) = (0, None, None));
    redeliver(&mut failed);
    assert_eq!(verdict(&failed), ("lost", "unreplicated"));
}

#[test]
fn a_producer_that_is_refused_without_end_is_not_told_to_retry() {
    // With automatic commits, the group is past the records that the producer still retries.
    for committed in [1, 4] {
        let mut failed = run(&[1], committed);
        break_producer(&mut failed);
        assert_eq!(verdict(&failed), ("stalled", "broken-producer"));
        let evidence = diagnose(&failed, None).0.evidence.join(" ");
        assert!(evidence.contains("repeats: Produce with OUT_OF_ORDER_SEQUENCE_NUMBER 3000 times"), "{evidence}");
    }
}

#[test]
fn a_hang_does_not_hide_a_loss_and_each_failure_of_a_transaction_has_its_own_cause() {
    for (committed, is_committed, expected) in [
        (1, true, ("lost", "partial-transaction")),
        (1, false, ("lost", "aborted-transaction")),
        (0, false, ("stalled", "unknown")),
    ] {
        let mut failed = run(&[], committed);
        attempt(&mut failed, 1, |refused| {
            (refused.transaction, refused.offset, refused.error) = (Some(0), None, Some(29))
        });
        (failed.history.transactions, failed.is_cut_short) = (vec![is_committed], true);
        assert_eq!(verdict(&failed), expected);
    }
}

#[test]
fn input_that_the_test_has_not_written_yet_is_not_lost() {
    let mut failed = run(&[1, 2], 2);
    failed.logs.insert("orders".into(), log(&[1, 2]));
    assert_eq!(verdict(&failed), ("unknown", "unknown"));
}

#[test]
fn a_test_that_ends_at_the_first_repeat_has_not_stalled() {
    assert_eq!(verdict(&run(&[1, 1, 2], 2)).0, "repeated");
    assert_eq!(verdict(&run(&[1, 2], 2)), ("stalled", "passing-error"));
}

#[test]
fn only_a_producer_without_idempotence_is_told_to_enable_it() {
    for (is_idempotent, cause) in [(false, "retried-write"), (true, "resent-write")] {
        let mut failed = run(&[1, 1, 2, 3, 4], 4);
        let first = &mut failed.history.attempts.get_mut("invoices").unwrap()[0];
        (first.error, first.is_idempotent) = (None, is_idempotent);
        assert_eq!(verdict(&failed), ("repeated", cause));
    }
}

#[test]
fn records_with_timestamps_are_compared_by_their_number() {
    let mut failed = run(&[12, 13, 14], 4);
    attempt(&mut failed, 11, |refused| (refused.offset, refused.error) = (None, Some(29)));
    assert_eq!(verdict(&failed), ("lost", "failed-write"));
    assert_eq!(verdict(&run(&[11, 12, 13, 14], 4)), ("unknown", "unknown"));
}

#[test]
fn another_run_tells_an_invisible_loss_from_an_invisible_repeat() {
    let mut failed = run(&[1, 2, 3, 4], 4);
    failed.history.commits.push(Commit { began: Instant::now(), what: "committed".into(), transaction: None });
    failed.history.crashes.push(Instant::now());
    redeliver(&mut failed);
    assert!(diagnose(&failed, None).1);
    let kinds = [true, false].map(|survives| diagnose(&failed, Some(survives)).0.kind);
    assert_eq!(kinds, [FailureKind::Lost, FailureKind::Repeated]);
}

#[test]
fn a_repeat_that_is_expected_not_to_happen_comes_before_a_wrong_order() {
    // Order 3 is refused, and order 4 overtakes it. The input from order 2 on is then processed again.
    let mut failed = run(&[1, 2], 4);
    attempt(&mut failed, 3, |refused| (refused.offset, refused.error) = (None, Some(29)));
    attempt(&mut failed, 4, |_| {});
    redeliver(&mut failed);
    [2, 3].into_iter().for_each(|order| attempt(&mut failed, order, |_| {}));
    failed.logs.insert("invoices".into(), log(&[1, 2, 4, 2, 3]));
    assert_eq!(verdict(&failed), ("reordered", "late-retry"));

    let (schedule, clean) = (&"shop:Produce:invoices:3:refused".parse().unwrap(), run(&[1, 2, 3, 4], 4));
    let options = &Options { expect: vec![("invoices".into(), "exactly-once".parse().unwrap())], ..Options::default() };
    let diagnosis = Case { schedule, options, run: &failed, clean: Some(&clean), survives_redelivery: None }.diagnose();
    assert_eq!((diagnosis.kind.words(), diagnosis.cause.id), ("repeated", "redelivery"));
}
