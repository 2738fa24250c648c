//! Tests the oracle on traces of Apache Kafka: recorded ones, and short ones with steps that a run has only by luck.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use bellwether_model::kafka::Protocol;
use bellwether_oracle::reader::{Run, read_runs, runs_of};
use bellwether_oracle::{RejectedAt, judge};

use crate::bad::with_extremes;

fn entries(folder: &Path) -> Vec<PathBuf> {
    fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect()
}

fn from_root(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

fn recorded(folder: &Path) -> Run {
    let mut files = entries(folder);
    files.retain(|file| file.extension().unwrap() == "ndjson");
    read_runs(&files).unwrap().remove(0).unwrap()
}

fn rejection(run: Run) -> Option<RejectedAt> {
    judge(&Ok(run), Protocol::Kafka44.rules()).rejected_at
}

#[test]
fn each_planted_mistake_is_rejected_under_the_rule_in_its_name() {
    let folders = entries(&from_root("conformance/traces/kafka"));
    assert_eq!(folders.len(), 5);
    for folder in folders {
        assert_eq!(rejection(recorded(&folder)).and_then(|at| at.id).as_deref(), folder.file_name().unwrap().to_str());
    }
}

#[test]
#[ignore = "slow: validates a trace many times"]
fn extreme_numbers_cause_no_panic_and_are_rejected_in_fetches() {
    let (run, mut kinds) = (recorded(&from_root("specs/findings/traces/reelected-leader")), BTreeSet::new());
    for ((file, at), line) in run.lines().filter(|(_, line)| kinds.insert((line.n, line.event.name()))) {
        let mut changed = Vec::new();
        with_extremes(&serde_json::to_value(&line.event).unwrap(), &mut changed);
        for event in changed.into_iter().filter_map(|value| serde_json::from_value(value).ok()) {
            let mut run = run.clone();
            run.files[file].lines[at].event = event;
            let changed = run.files[file].lines[at].event.clone();
            let is_rejected = rejection(run).is_some();
            assert!(is_rejected || changed == line.event || !changed.name().ends_with("-fetch"), "{changed:?}");
        }
    }
    assert!(kinds.iter().any(|(_, name)| *name == "record-fetch"));
}

/// Two controllers and two brokers. Broker 1 leads an empty partition. Each line has a node and its event.
const BEGINNING: &str = r#"
    8 "e":"start","logs":[]
    9 "e":"start","logs":[]
    9 "e":"activate","epoch":1,"committed":{"epoch":-1,"offset":0}
    1 "e":"launch","previous_broker_epoch":-1
    1 "e":"recover","logs":[]
    2 "e":"launch","previous_broker_epoch":-1
    2 "e":"recover","logs":[]
    9 "e":"register","broker":1,"broker_epoch":1,"clean":false,"metadata_offset":1,"changes":[]
    9 "e":"register","broker":2,"broker_epoch":2,"clean":false,"metadata_offset":2,"changes":[]
    9 "e":"unfence","broker":1,"metadata_offset":3,"changes":[]
    9 "e":"unfence","broker":2,"metadata_offset":4,"changes":[]
    9 "e":"create","topic":"t","min_isr":1,"unclean":false,TP,"metadata_offset":6,FIRST,"partition_epoch":0
    1 "e":"apply",TP,"metadata_offset":6,FIRST,"partition_epoch":0,EMPTY
    2 "e":"apply",TP,"metadata_offset":6,FIRST,"partition_epoch":0,EMPTY"#;

const ABBREVIATIONS: [(&str, &str); 9] = [
    ("TP", r#""tp":"AAAAAAAAAAAAAAAAAAAAAg:0""#),
    ("SECOND", r#""tp":"AAAAAAAAAAAAAAAAAAAAAw:0""#),
    ("OFFLINE", r#""leader":null,"leader_epoch":1,"isr":[]"#),
    ("FIRST", r#""leader":1,"leader_epoch":0,"isr":[1,2],"replicas":[1,2]"#),
    ("ELECTED", r#""leader":2,"leader_epoch":1,"isr":[1,2],"replicas":[1,2],"partition_epoch":1"#),
    ("ALONE", r#""leader":1,"leader_epoch":0,"isr":[1],"replicas":[1,2],"partition_epoch":1"#),
    ("EMPTY", r#""log_end":0,"high_watermark":0"#),
    ("FROM_0", r#""leader_epoch":0,"fetch_offset":0,"last_fetched_epoch":-1"#),
    ("RECORD", r#""leader_epoch":0,"base_offset":0,"log_end":1,"acks":-1"#),
];

/// Why the beginning, followed by these lines, is rejected.
fn why(parts: &[&str]) -> Option<String> {
    let text = format!("{BEGINNING}\n{}", parts.join("\n"));
    let text = ABBREVIATIONS.iter().fold(text, |text, (short, long)| text.replace(short, long));
    let mut events: Vec<(&str, &str)> = text.lines().filter_map(|line| line.trim().split_once(' ')).collect();
    let end = format!(r#""e":"end","events":{}"#, events.len());
    events.push(("9", &end));
    let mut lines = vec![r#"{"format":2,"run":"r","nodes":[1,2,8,9]}"#.to_owned()];
    lines.extend((0..).zip(events).map(|(s, (n, event))| format!(r#"{{"n":{n},"s":{s},"l":{},{event}}}"#, s + 1)));
    let run = runs_of(&[(PathBuf::from("trace"), (lines.join("\n") + "\n").into_bytes())]).remove(0).unwrap();
    rejection(run).map(|at| at.why)
}

#[test]
fn a_decision_counts_only_if_the_next_controller_finds_it_committed() {
    let with_committed = |offset: i64| {
        why(&[
            r#"9 "e":"elect","unclean":false,"change":{TP,ELECTED},"metadata_offset":7"#,
            &format!(r#"8 "e":"activate","epoch":2,"committed":{{"epoch":1,"offset":{offset}}}"#),
            r#"2 "e":"apply",TP,"metadata_offset":9,ELECTED,EMPTY"#,
        ])
    };
    assert_eq!(with_committed(8), None);
    assert_eq!(with_committed(7).unwrap(), "`leader` is 2, but in the model it is 1.");
}

#[test]
fn a_killed_follower_may_recover_only_records_that_were_on_their_way() {
    let recovering = |end: i64| {
        let log = format!(r#"{{TP,"log_end":{end},"high_watermark":0,"epochs":[{{"epoch":0,"start":0}}]}}"#);
        why(&[
            r#"1 "e":"produce",TP,RECORD
            2 "e":"fetch",TP,"leader":1,FROM_0,"broker_epoch":2
            1 "e":"check-fetch",TP,"follower":2,"request":{FROM_0},"broker_epoch":2,"waited":false,"answer":"ok","end":1,"high_watermark":0
            2 "e":"launch","previous_broker_epoch":-1"#,
            &format!(r#"2 "e":"recover","logs":[{log}]"#),
        ])
    };
    assert_eq!(recovering(1), None);
    assert_eq!(recovering(2).unwrap(), "A crash adds no records.");
}

#[test]
fn a_starting_broker_may_take_its_old_role_but_serves_nobody() {
    let launch = r#"1 "e":"launch","previous_broker_epoch":-1"#;
    let leads = r#"1 "e":"recover","logs":[{TP,EMPTY,"epochs":[]}]
        1 "e":"apply",TP,"metadata_offset":6,FIRST,"partition_epoch":0,EMPTY"#;
    assert_eq!(why(&[launch, leads]), None);
    let produce = r#"1 "e":"produce",TP,RECORD"#;
    assert_eq!(why(&[launch, leads, produce]).unwrap(), "The broker has not applied its own registration.");
    assert_eq!(why(&[launch]).unwrap(), "No `recover` follows, so the broker's logs are unknown.");
}

const RESTART: &str = r#"2 "e":"launch","previous_broker_epoch":-1
    2 "e":"recover","logs":[{TP,EMPTY,"epochs":[]}]"#;
const FENCED: &str = r#"9 "e":"fence","broker":2,"metadata_offset":8,"changes":[{TP,ALONE}]"#;
const APPLIES_FENCING: &str = r#"2 "e":"apply",TP,"metadata_offset":8,ALONE,EMPTY"#;

#[test]
fn a_starting_broker_does_not_go_back_behind_its_previous_incarnation() {
    let old = r#"2 "e":"apply",TP,"metadata_offset":6,FIRST,"partition_epoch":0,EMPTY"#;
    assert_eq!(why(&[FENCED, RESTART, old]), None);
    let goes_back = why(&[FENCED, APPLIES_FENCING, RESTART, old]);
    assert_eq!(goes_back.unwrap(), "The broker had applied later metadata before it stopped.");
}

#[test]
fn only_a_starting_broker_fetches_without_a_broker_epoch() {
    let fetch = r#"2 "e":"fetch",TP,"leader":1,FROM_0,"broker_epoch":-1"#;
    let registers = r#"9 "e":"register","broker":2,"broker_epoch":9,"clean":false,"metadata_offset":9,"changes":[]"#;
    assert_eq!(why(&[FENCED, RESTART, APPLIES_FENCING, fetch, registers, fetch]), None);
    assert_eq!(why(&[FENCED, fetch]).unwrap(), "`broker_epoch` is -1, but in the model it is 2.");
}

#[test]
fn a_starting_leader_may_propose_without_a_broker_epoch_but_is_refused() {
    let request = r#"TP,"leader_epoch":0,"partition_epoch":0,"isr":[{"broker":1,"broker_epoch":-1}]"#;
    let decided = |epoch: i64, error: &str| {
        format!(
            r#"9 "e":"alter-partition",{request},"broker":1,"broker_epoch":{epoch},"error":"{error}","metadata_offset":null"#
        )
    };
    let starts = r#"1 "e":"launch","previous_broker_epoch":-1
        1 "e":"recover","logs":[{TP,EMPTY,"epochs":[]}]
        1 "e":"apply",TP,"metadata_offset":6,FIRST,"partition_epoch":0,EMPTY
        9 "e":"register","broker":1,"broker_epoch":7,"clean":false,"metadata_offset":8,"changes":[{TP,"leader":2,"leader_epoch":1,"isr":[2],"replicas":[1,2],"partition_epoch":1}]"#;
    let (proposes, stale) = (format!(r#"1 "e":"propose-isr",{request}"#), decided(-1, "STALE_BROKER_EPOCH"));
    assert_eq!(why(&[starts, &proposes, &stale, &decided(7, "FENCED_LEADER_EPOCH")]), None);
    assert!(why(&[starts, &proposes, &decided(-1, "NONE")]).is_some());
}

#[test]
fn each_copy_of_a_change_starts_a_partition_epoch() {
    let with_epochs = |epochs: [i32; 2]| {
        let change = |epoch| {
            format!(r#"{{TP,"leader":1,"leader_epoch":0,"isr":[1],"replicas":[1,2],"partition_epoch":{epoch}}}"#)
        };
        let changes = epochs.map(change).join(",");
        why(&[
            r#"2 "e":"launch","previous_broker_epoch":-1
            2 "e":"recover","logs":[{TP,EMPTY,"epochs":[]}]"#,
            &format!(
                r#"9 "e":"register","broker":2,"broker_epoch":7,"clean":false,"metadata_offset":9,"changes":[{changes}]"#
            ),
        ])
    };
    assert_eq!(with_epochs([2, 2]), None);
    assert!(with_epochs([1, 1]).is_some() && with_epochs([2, 3]).is_some());
}

#[test]
fn a_new_order_of_replicas_changes_only_the_partition_epoch() {
    let bump = |state: &str| why(&[&format!(r#"9 "e":"bump-epoch","metadata_offset":7,"change":{{TP,{state}}}"#)]);
    assert_eq!(bump(r#"FIRST,"partition_epoch":1"#), None);
    assert_eq!(bump("ELECTED").unwrap(), "`change.leader` is 2, but in the model it is 1.");
}

#[test]
fn a_leader_uses_the_old_min_isr_until_it_has_applied_the_new_one() {
    let uses = |value: u32| format!(r#"1 "e":"apply-config",TP,"min_isr":{value}"#);
    let raised = r#"9 "e":"configure","topic":"AAAAAAAAAAAAAAAAAAAAAg","min_isr":2,"unclean":false,"metadata_offset":7,"changes":[]
        9 "e":"fence","broker":2,"metadata_offset":9,"changes":[{TP,ALONE}]
        1 "e":"apply",TP,"metadata_offset":9,ALONE,EMPTY"#;
    let produce = r#"1 "e":"produce",TP,RECORD"#;
    assert_eq!(why(&[&uses(1), raised, produce]), None);
    assert_eq!(why(&[&uses(1), raised, &uses(2), produce]).unwrap(), "The ISR is smaller than min.insync.replicas.");
    let differs = "The leader uses min.insync.replicas=1, but its metadata says 2.";
    assert_eq!(why(&[&uses(1), raised, &uses(1)]).unwrap(), differs);
    assert_eq!(why(&[&uses(1), raised, r#"1 "e":"apply",TP,"metadata_offset":10,ALONE,EMPTY"#]).unwrap(), differs);
}

/// Replaces the topic with one on these brokers, with eligible leader replicas. Broker 1 leads.
fn second_topic(replicas: &str, unclean: bool) -> String {
    let state = format!(r#""leader":1,"leader_epoch":0,"isr":{replicas},"replicas":{replicas},"partition_epoch":0"#);
    format!(
        r#"9 "e":"delete-topic","topic":"AAAAAAAAAAAAAAAAAAAAAg","metadata_offset":7
        9 "e":"create","topic":"u","min_isr":2,"unclean":{unclean},"elr":true,SECOND,"metadata_offset":9,{state}"#
    )
}

const ONLY_REPLICA_FENCED: &str = r#"9 "e":"fence","broker":1,"metadata_offset":11,"changes":[{SECOND,OFFLINE,"elr":[1],"last_known_leader":1,"replicas":[1],"partition_epoch":1}]"#;

#[test]
fn the_elr_goes_by_the_number_of_replicas_before_a_reassignment() {
    let with_elr = |elr: &str| {
        let state = format!(r#""leader":1,"leader_epoch":1,"isr":[1],"elr":{elr},"replicas":[1],"partition_epoch":1"#);
        let shrinks = format!(r#"9 "e":"reassign","target":[1],"metadata_offset":10,"change":{{SECOND,{state}}}"#);
        why(&[&second_topic("[1,2]", false), &shrinks])
    };
    assert_eq!(with_elr("[2]"), None);
    assert!(with_elr("[]").is_some());
}

#[test]
fn an_unchanged_min_isr_may_clear_the_elr() {
    let with_elr = |elr: &str| {
        let settings = r#""topic":"AAAAAAAAAAAAAAAAAAAAAw","min_isr":2,"unclean":false,"metadata_offset":13"#;
        let change = format!(r#"{{SECOND,OFFLINE,"elr":{elr},"replicas":[1],"partition_epoch":2}}"#);
        let sets = format!(r#"9 "e":"configure",{settings},"changes":[{change}]"#);
        why(&[&second_topic("[1]", false), ONLY_REPLICA_FENCED, &sets])
    };
    assert_eq!(with_elr("[]"), None);
    assert!(with_elr("[1]").is_some());
}

#[test]
fn an_unclean_election_comes_with_any_unfencing_and_not_with_a_reassignment() {
    let adds = r#"9 "e":"reassign","target":[1,2],"metadata_offset":12,"change":{SECOND,OFFLINE,"elr":[1],"last_known_leader":1,"replicas":[1,2],"adding":[2],"partition_epoch":2}
        9 "e":"register","broker":8,"broker_epoch":13,"metadata_offset":13,"changes":[]"#;
    let unfencing = |broker: i32, unclean| {
        let change =
            r#"{SECOND,"leader":2,"leader_epoch":2,"isr":[2],"replicas":[1,2],"adding":[2],"partition_epoch":3}"#;
        let elects = format!(r#"9 "e":"unfence","broker":{broker},"metadata_offset":15,"changes":[{change}]"#);
        why(&[&second_topic("[1]", unclean), ONLY_REPLICA_FENCED, adds, &elects])
    };
    assert_eq!(unfencing(8, true), None);
    assert!(unfencing(8, false).is_some());
    // Broker 1 is eligible, so it must be elected itself.
    assert!(unfencing(1, true).is_some());
}

/// The partition moves from broker 1, which is down, to broker 2.
const MOVES: &str = r#"9 "e":"reassign","target":[2],"metadata_offset":12,"change":{SECOND,OFFLINE,"elr":[1],"last_known_leader":1,"replicas":[2,1],"adding":[2],"removing":[1],"partition_epoch":2}"#;

#[test]
fn a_later_change_completes_a_reassignment_only_once_the_new_replica_is_in_the_isr() {
    let elected = r#"9 "e":"elect","unclean":true,"metadata_offset":13,"change":{SECOND,"leader":2,"leader_epoch":2,"isr":[2],"replicas":[2,1],"adding":[2],"removing":[1],"partition_epoch":3}"#;
    let election = r#"9 "e":"elect","unclean":false,"metadata_offset":14,"change":CHANGE"#;
    let registration = r#"1 "e":"launch","previous_broker_epoch":-1
        1 "e":"recover","logs":[]
        9 "e":"register","broker":1,"broker_epoch":14,"clean":false,"metadata_offset":16,"changes":[CHANGE]"#;
    let repeated = registration.replace("CHANGE", "CHANGE,CHANGE");
    for (decision, copies) in [(election, 1), (registration, 1), (&repeated, 2)] {
        let completing = |before: &str, leader_epoch: i32, partition_epoch: i32| {
            let epochs = format!(r#""leader_epoch":{leader_epoch},"partition_epoch":{partition_epoch}"#);
            let change = format!(r#"{{SECOND,"leader":2,"isr":[2],"replicas":[2],{epochs}}}"#);
            why(&[
                &second_topic("[1]", false),
                ONLY_REPLICA_FENCED,
                MOVES,
                before,
                &decision.replace("CHANGE", &change),
            ])
        };
        assert_eq!(completing(elected, 2 + copies, 3 + copies), None);
        assert!(completing(elected, 1 + copies, 3 + copies).is_some());
        assert!(completing(elected, 2 + copies, 4 + copies).is_some());
        assert_eq!(completing("", 2, 3).unwrap(), "The reassignment cannot complete with this ISR.");
    }
}
