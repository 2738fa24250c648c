//! Diagnoses of runs in which a group reads four orders, and writes an invoice for each.

use std::time::Duration;

use bellwether_wire::{ApiKey, ResponseError};

use super::*;
use crate::admin::data;
use crate::sweep::cause;
use crate::sweep::history::{Redelivery, Refusal};
use crate::sweep::label::Event;
use crate::sweep::label::tests::statement;
use crate::sweep::run::SeriesCount;
use crate::sweep::schedule::Series;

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

fn diagnose(failed: &Observed, survives_redelivery: Option<bool>) -> Diagnosis {
    let (schedule, options) = (&"shop:Produce:invoices:1:refused".parse().unwrap(), &Options::default());
    let case = Case { schedule, options, run: failed, clean: Some(&run(&[1, 2, 3, 4], 4)), survives_redelivery };
    case.diagnose()
}

fn verdict(failed: &Observed) -> (&'static str, &'static str) {
    let diagnosis = diagnose(failed, None);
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
        let evidence = diagnose(&failed, None).evidence.join(" ");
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

/// A run whose results are not in Kafka.
fn unseen() -> Observed {
    let mut run = run(&[], 4);
    run.history.attempts.clear();
    run
}

/// The application crashes after it has committed this offset, and the later records come again.
fn crash(run: &mut Observed, offset: i64) {
    let (began, offset) = (Instant::now(), Some((("orders".into(), 0), offset)));
    run.history.commits.push(Commit { began, what: "committed".into(), offset, transaction: None });
    run.history.crashes.push(began);
    run.history.redeliveries.push(Redelivery { at: began + Duration::from_secs(1), words: "Again.".into() });
}

#[test]
fn another_run_tells_an_invisible_loss_from_an_invisible_repeat() {
    let (schedule, options) = (&"shop:OffsetCommit:billing:1:kill-after".parse().unwrap(), &Options::default());
    let (clean, mut failed) = (unseen(), unseen());
    crash(&mut failed, 1);
    let case = |survives_redelivery| Case { schedule, options, run: &failed, clean: Some(&clean), survives_redelivery };
    assert!(case(None).needs_redelivery_test());
    let kinds = [true, false].map(|survives| case(Some(survives)).diagnose().kind);
    assert_eq!(kinds, [FailureKind::Lost, FailureKind::Repeated]);

    // The commit may also reach the broker just after the kill.
    failed.history.commits[0].began += Duration::from_millis(4);
    let case = Case { schedule, options, run: &failed, clean: Some(&clean), survives_redelivery: Some(true) };
    assert_eq!(case.diagnose().cause, cause::EARLY_COMMIT);
}

#[test]
fn a_redelivery_shows_nothing_if_the_results_are_right() {
    let mut failed = run(&[1, 2, 3, 4], 4);
    crash(&mut failed, 1);
    assert_eq!([true, false].map(|survives| diagnose(&failed, Some(survives)).kind), [FailureKind::Unknown; 2]);
}

/// Diagnoses a crash after the first commit. Each statement has its outcomes without faults, and in the failed run: `s`
/// is stored before the crash and `S` after it, `d` declined, `r` rolled back, `a` and `b` are responses, and `?` is unknown.
fn with_database(mut clean: Observed, mut failed: Observed, statements: &[(&str, &str, &str)]) -> String {
    crash(&mut failed, 1);
    for (text, without, with) in statements {
        for (run, outcomes) in [(&mut clean, without), (&mut failed, with)] {
            run.series.push(SeriesCount::new(Series::of_service("db", ""), Vec::new()));
            for outcome in outcomes.chars() {
                let event = match outcome {
                    's' | 'S' => Some(Event::Stored(1)),
                    'd' => Some(Event::Declined),
                    'r' => Some(Event::RolledBack),
                    '?' => None,
                    response => Some(Event::Accepted(response.into())),
                };
                for event in [Event::Sent].into_iter().chain(event) {
                    run.writes.note("db", statement(text), event, outcome == 'S');
                }
            }
        }
    }
    let (schedule, options) = (&"db:Request:COMMIT:1:kill-after".parse().unwrap(), &Options::default());
    let found = Case { schedule, options, run: &failed, clean: Some(&clean), survives_redelivery: None }.diagnose();
    let cause = if found.cause == cause::MARKED_EARLY { "marked-early" } else { found.cause.id };
    format!("{} {cause}", found.kind.words())
}

#[test]
fn only_what_a_service_has_stored_is_evidence() {
    let (charge, lock) = ("INSERT INTO charges", "INSERT INTO locks");
    for (statements, expected) in [
        (&[(charge, "ssss", "ssSSS")][..], "repeated redelivery"),
        (&[(charge, "ssss", "srSSS")], "unknown unknown"),
        (&[(charge, "ssss", "s?SS")], "unknown unknown"),
        (&[(charge, "aaaa", "aaaaa")], "repeated redelivery"),
        (&[(charge, "aaaa", "aabaa")], "unknown unknown"),
        (&[("INSERT INTO charges ON CONFLICT DO UPDATE", "ssss", "ssSSS")], "unknown unknown"),
        (&[(lock, "ssss", "ssdSS")], "unknown unknown"),
        (&[(lock, "ssss", "ssSSS"), ("DELETE FROM locks", "ssss", "sSSS")], "unknown unknown"),
        (&[("INSERT INTO attempts", "ssss", "ssSSS"), (lock, "ssss", "ssdSS")], "unknown unknown"),
        (&[(lock, "ssss", "ssdSS"), (charge, "ssss", "sSS")], "lost marked-early"),
        (&[(charge, "ssss", "rSSS")], "lost early-commit"),
        (&[("UPDATE accounts SET balance", "ssss", "SSS")], "lost early-commit"),
    ] {
        assert_eq!(with_database(unseen(), unseen(), statements), expected, "{statements:?}");
    }
}

#[test]
fn work_that_a_database_still_has_is_not_lost() {
    let lease = ("UPDATE outbox SET owner = 1 WHERE locked_until < $1", "ssssd", "ssSSddd");
    let (claim, mark) = (("UPDATE outbox SET owner = 1", "ssss", "ssSS"), "UPDATE outbox SET sent = TRUE");
    for (statements, of_consumer, of_relay) in [
        (&[lease, (mark, "ssss", "sSS")][..], "stalled long-timer", "stalled long-timer"),
        (&[claim, (mark, "ssss", "sSS")], "unknown unknown", "stalled unknown"),
        (&[lease, (mark, "ssss", "ssSS")], "unknown unknown", "unknown unknown"),
        (&[(mark, "ssss", "ssSS"), ("INSERT INTO retries", "", "s")], "unknown unknown", "unknown unknown"),
        (&[("encrypted", "????", "?????")], "unknown unknown", "unknown unknown"),
        (&[claim, (mark, "ssss", "ssSS")], "lost marked-early", "lost marked-early"),
    ] {
        let (mut clean, mut failed) = (run(&[1, 2, 3, 4], 4), run(&[1, 3, 4], 4));
        assert_eq!(with_database(clean.clone(), failed.clone(), statements), of_consumer, "{statements:?}");
        for run in [&mut clean, &mut failed] {
            run.history.committers.clear();
            run.logs.remove("orders");
        }
        assert_eq!(with_database(clean.clone(), failed, statements), of_relay, "{statements:?}");
        if of_relay.starts_with("stalled") {
            // The relay had claimed all rows, and the test waits without end.
            let mut idle = Observed { is_cut_short: true, ..Observed::default() };
            idle.logs.insert("invoices".into(), Vec::new());
            assert_eq!(with_database(clean, idle, statements), of_relay, "{statements:?}");
        }
    }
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

#[test]
fn a_consumer_that_rejoins_at_the_end_loses_the_work_that_it_had_not_done() {
    for (invoices, is_lost) in [(&[1][..], true), (&[1, 2, 3, 4], false)] {
        let (mut failed, start) = (run(invoices, 0), Instant::now());
        let at = |second| start + Duration::from_secs(second);
        (failed.history.last_delivery, failed.fault_at, failed.is_cut_short) = (Some(at(0)), Some(at(1)), true);
        failed.history.latest.insert(ApiKey::OffsetFetch as i16, (at(2), <_>::default()));
        failed.history.asked_for_end = Some(at(3));
        failed.history.latest.insert(ApiKey::Fetch as i16, (at(4), <_>::default()));
        failed.history.read_to.insert(("orders".into(), 0), 4);
        assert_eq!(verdict(&failed) == ("lost", "offset-reset"), is_lost);
    }
}

/// Writes to another topic what the run has written to `invoices`.
fn copy_invoices(run: &mut Observed, topic: &str) {
    run.history.attempts.insert(topic.into(), run.history.attempts["invoices"].clone());
    run.logs.insert(topic.into(), run.logs["invoices"].clone());
}

#[test]
fn a_dead_letter_is_no_loss_and_the_topic_of_the_fault_is_named_first() {
    let (schedule, options) = (&"shop:Produce:invoices:1:refused".parse().unwrap(), &Options::default());
    let (fault_at, mut clean) = (Some(Instant::now()), run(&[1, 2, 3, 4], 4));
    let mut failed = Observed { fault_at, ..run(&[2, 3, 4], 4) };
    copy_invoices(&mut failed, "audit");
    attempt(&mut failed, 1, |refused| (refused.offset, refused.error) = (None, Some(29)));
    let against = |clean: Option<&Observed>| {
        Case { schedule, options, run: &failed, clean, survives_redelivery: None }.diagnose()
    };
    for found in [Some(&clean), None].map(against) {
        assert_eq!((found.kind, found.cause), (FailureKind::Unknown, cause::UNKNOWN));
        assert!(found.evidence.concat().contains("wrote to audit"), "{found:?}");
    }
    copy_invoices(&mut clean, "audit");
    let found = against(Some(&clean));
    assert_eq!((found.subject.as_str(), found.cause), ("invoices", cause::FAILED_WRITE));
}

#[test]
fn a_commit_that_began_before_its_own_fault_explains_a_stall() {
    let (mut failed, began, api) = (run(&[1, 2, 3, 4], 0), Instant::now(), ApiKey::OffsetCommit);
    let refusal = Refusal { client: "shop".into(), api, error: Some(14), times: 1, began };
    failed.history.refusals.insert(("shop".into(), api as i16), refusal);
    (failed.fault_at, failed.is_cut_short) = (Some(began + Duration::from_secs(1)), true);
    failed.history.latest.insert(ApiKey::Fetch as i16, (began + Duration::from_secs(2), <_>::default()));
    assert_eq!(verdict(&failed), ("stalled", "unrepeated-commit"));
}

/// The evidence under `at-least-once`. Each statement has its rows without faults, and in the failed run.
fn evidence(invoices: &[i64], statements: &[(&str, u64, u64)]) -> String {
    let (mut clean, mut failed) = (run(&[1, 2, 3, 4], 4), run(invoices, 4));
    for (text, without, with) in statements {
        clean.writes.note("db", statement(text), Event::Stored(*without), false);
        failed.writes.note("db", statement(text), Event::Stored(*with), false);
    }
    let schedule = &"db:Request:COMMIT:1:kill-after".parse().unwrap();
    let options = &Options { expect: vec![("invoices".into(), "at-least-once".parse().unwrap())], ..<_>::default() };
    Case { schedule, options, run: &failed, clean: Some(&clean), survives_redelivery: None }
        .diagnose()
        .evidence
        .concat()
}

#[test]
fn repeats_that_may_be_harmless_are_listed_as_facts() {
    let found = evidence(&[1, 1, 2, 3, 4], &[("UPDATE accounts SET balance", 4, 5)]);
    for part in ["do not show why", "is in invoices 2 times", "UPDATE-accounts to db committed 5 rows, and 4"] {
        assert!(found.contains(part), "{found}");
    }
}

#[test]
fn a_write_shows_a_timer_best_and_is_told_from_others_with_its_name() {
    let (query, lease) = ("SELECT id FROM outbox WHERE due < $1", "UPDATE outbox SET owner = 1 WHERE due < $1");
    let found = evidence(&[1, 3, 4], &[(query, 0, 0), (lease, 4, 4), ("UPDATE outbox SET sent = TRUE", 4, 3)]);
    for end in ["committed 3 rows", "depends on a timer"] {
        assert!(found.contains(&format!("One of the statements named UPDATE-outbox to db {end}")), "{found}");
    }
}

#[test]
fn a_commit_that_keeps_failing_is_the_cause_although_heartbeats_fail_more_often() {
    let mut failed = Observed { is_cut_short: true, ..run(&[1], 0) };
    for (api, times) in [(ApiKey::OffsetCommit, 4), (ApiKey::Heartbeat, 100)] {
        let error = Some(ResponseError::UnknownMemberId.code());
        let refusal = Refusal { client: "shop".into(), api, error, times, began: Instant::now() };
        failed.history.refusals.insert(("shop".into(), api as i16), refusal);
    }
    assert_eq!(verdict(&failed), ("stalled", "failed-commit"));
}

#[test]
fn a_relay_whose_test_still_waits_has_shown_no_loss() {
    let relay = |invoices| {
        let mut relay = run(invoices, 0);
        relay.history.committers.clear();
        relay.logs.remove("orders");
        relay.series.push(SeriesCount { count: 1, ..SeriesCount::new(Series::declared("claimed"), Vec::new()) });
        relay
    };
    let kind = |is_cut_short| {
        let (schedule, options) = (&"relay:Produce:invoices:1:kill-after".parse().unwrap(), &Options::default());
        let (clean, run) = (&relay(&[1, 2]), &Observed { is_cut_short, ..relay(&[1]) });
        Case { schedule, options, run, clean: Some(clean), survives_redelivery: None }.diagnose().kind
    };
    assert_eq!([kind(true), kind(false)], [FailureKind::Unknown, FailureKind::Lost]);
}
