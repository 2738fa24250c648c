//! Lost disks, racks, flushing and resuming consumers: what each protocol guarantees, and what it does not.

use bellwether_model::check::{Request, run};
use bellwether_model::kafka::Protocol;
use bellwether_model::keys::pairs;
use bellwether_model::models::{KafkaModel as _, Replication};
use bellwether_trace::Invariant::{self, AckedAllIsDurable, ConsumerSkipsNothing};
use stateright::{Checker as _, Model as _};

#[derive(PartialEq, Debug)]
enum Outcome {
    Holds,
    NotGuaranteed,
    Violated,
}

fn search(protocol: Protocol, invariant: Invariant, bound: &str) -> Outcome {
    let request =
        Request { protocol, breaks: Some(invariant), bound: pairs(bound).unwrap(), threads: 1, ..Request::default() };
    let report = run(&request, None).unwrap();
    let mut examples = report.counterexamples.iter().filter(|example| example.invariant == Some(invariant.id()));
    if examples.clone().any(|example| example.guaranteed) {
        return Outcome::Violated;
    }
    assert!(report.complete(), "{bound}");
    if examples.next().is_some() { Outcome::NotGuaranteed } else { Outcome::Holds }
}

fn durability(bound: &str) -> Outcome {
    search(Protocol::Design, AckedAllIsDurable, &format!("reads=false {bound}"))
}

/// A consumer resumes after an unclean election between two brokers.
fn resuming(settings: &str) -> Outcome {
    let bound = "brokers=2 min-isr=1 unclean acks=0 crashes=1 shrinks=1 consumers=1 resumes=1";
    search(Protocol::Design, ConsumerSkipsNothing, &format!("{bound} {settings}"))
}

#[test]
fn one_lost_log_loses_a_record_only_in_kafkas_model() {
    for fault in ["failed-dirs=1 stops=1", "missing-logs=1 stops=2", "unregisters=1 empty-disks=1"] {
        let bound = format!("brokers=2 reads=false {fault}");
        assert_eq!(search(Protocol::Kafka44, AckedAllIsDurable, &bound), Outcome::Violated, "{fault}");
        assert_eq!(search(Protocol::Design, AckedAllIsDurable, &bound), Outcome::Holds, "{fault}");
    }
}

#[test]
fn kafkas_model_survives_a_disk_that_is_replaced() {
    assert_eq!(
        search(Protocol::Kafka44, AckedAllIsDurable, "brokers=2 reads=false empty-disks=1 stops=1"),
        Outcome::Holds
    );
}

#[test]
fn a_loss_that_the_repair_would_not_prevent_is_no_violation_of_kafka() {
    for bound in ["brokers=1 min-isr=1 failed-dirs=1", "brokers=2 min-isr=1 stops=1 failed-dirs=1"] {
        let outcome = search(Protocol::Kafka44, AckedAllIsDurable, &format!("reads=false {bound}"));
        assert_eq!(outcome, Outcome::NotGuaranteed, "{bound}");
    }
}

#[test]
fn a_last_known_leader_that_returns_empty_is_not_guaranteed() {
    assert_eq!(durability("brokers=2 min-isr=1 shrinks=1 empty-disks=1"), Outcome::NotGuaranteed);
    assert_eq!(durability("brokers=2 crashes=1 empty-disks=1"), Outcome::NotGuaranteed);
}

#[test]
fn three_replicas_survive_an_outage_only_in_three_racks() {
    assert_eq!(durability("racks=3 rack-outage shrinks=1"), Outcome::Holds);
    assert_eq!(durability("racks=2 rack-outage shrinks=1"), Outcome::NotGuaranteed);
}

#[test]
fn flushing_survives_an_outage_but_not_a_lost_disk_with_it() {
    assert_eq!(durability("brokers=2 racks=1 rack-outage"), Outcome::NotGuaranteed);
    assert_eq!(durability("brokers=2 racks=1 rack-outage flush.messages=1"), Outcome::Holds);
    assert_eq!(durability("brokers=2 racks=1 rack-outage flush.messages=1 empty-disks=1"), Outcome::NotGuaranteed);
}

#[test]
fn a_consumer_that_checks_the_epoch_of_its_commit_skips_no_new_record() {
    assert_eq!(resuming("records=2"), Outcome::Holds);
}

#[test]
fn without_that_epoch_it_skips_records_with_any_reset_policy() {
    for policy in ["earliest", "latest", "none"] {
        let outcome = resuming(&format!("records=2 no-commit-epoch auto.offset.reset={policy}"));
        assert_eq!(outcome, Outcome::NotGuaranteed, "{policy}");
    }
}

#[test]
fn stateright_finds_a_loss_that_the_settings_allow() {
    let model = Replication::within("brokers=1 min-isr=1 crashes=1 lossy=1").unwrap();
    model.checker().spawn_bfs().join().assert_any_discovery(AckedAllIsDurable.id());
}
