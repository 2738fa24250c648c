//! `bellwether validate` from outside: exit codes, JSON and text output.

mod support;

use std::path::PathBuf;
use std::process::Output;

use bellwether_model::kafka::LACKING;
use bellwether_trace::Rule;
use serde_json::Value;

use crate::support::bellwether;

fn corpus(file: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("conformance/traces").join(file)
}

fn validate(args: &[&str], files: &[PathBuf]) -> Output {
    bellwether(["validate"].iter().chain(args).map(PathBuf::from).chain(files.iter().cloned()))
}

fn json(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).expect("the report is JSON")
}

#[test]
fn good_traces_are_accepted() {
    let files = ["walk-one-partition", "broker-three-nodes", "broker-log-starts"];
    let files = files.map(|name| corpus(&format!("good/{name}.ndjson")));
    let output = validate(&["--format", "json"], &files);
    assert_eq!(output.status.code(), Some(0));
    let report = json(&output);
    assert_eq!((&report["command"], &report["ok"]), (&"validate".into(), &true.into()));
    assert_eq!(report["unchecked"], serde_json::json!([]));
    for (trace, file) in report["traces"].as_array().unwrap().iter().zip(&files) {
        assert_eq!(trace["file"], file.display().to_string());
        assert_eq!((&trace["accepted"], &trace["rejected_at"]), (&true.into(), &Value::Null));
        assert!(trace["events"].as_u64().unwrap() > 100 && trace["seconds"].is_number());
    }
    let output = validate(&[], &files);
    assert!(output.status.success() && output.stdout.starts_with(b"3 traces with "), "{output:?}");
}

#[test]
fn a_trace_may_come_through_a_pipe() {
    let mut shell = std::process::Command::new("sh");
    shell.args(["-c", r#"cat "$1" | "$0" validate /dev/stdin"#, support::BELLWETHER]);
    let output = shell.arg(corpus("good/broker-three-nodes.ndjson")).output().unwrap();
    assert!(output.status.success() && output.stdout.starts_with(b"1 trace with "), "{output:?}");
}

#[test]
fn a_skipped_check_makes_the_result_incomplete() {
    let files = [corpus("good/transactions.ndjson")];
    let (what, why) = ("whether coordinators know each open transaction", "a leader does not verify transactions");
    let output = validate(&[], &files);
    let text = String::from_utf8(output.stdout).unwrap();
    let (_, skipped) = text.lines().next().unwrap().split_once("NOT CHECKED: ").expect(&text);
    assert!(text.starts_with("INCOMPLETE: ") && skipped.contains(&format!("{what}, because {why}")), "{text}");
    assert_eq!(output.status.code(), Some(3));
    let report = json(&validate(&["--format", "json"], &files));
    assert!(report["unchecked"].as_array().unwrap().contains(&serde_json::json!({"what": what, "why": why})));
    assert_eq!(report["traces"][0]["unchecked"], report["unchecked"]);
    assert_eq!((&report["ok"], &report["complete"]), (&false.into(), &false.into()));

    let with_violation = [files[0].clone(), corpus("bad/acks.all-high-watermark.ndjson")];
    let output = validate(&[], &with_violation);
    assert!(output.status.code() == Some(1) && output.stdout.starts_with(b"1 of 2 traces REJECTED"), "{output:?}");
}

#[test]
fn a_bad_trace_is_rejected_with_line_and_rule_id() {
    let file = corpus("bad/read.high-watermark.ndjson");
    let output = validate(&["--format", "json"], std::slice::from_ref(&file));
    assert_eq!(output.status.code(), Some(1));
    let at = &json(&output)["traces"][0]["rejected_at"];
    assert_eq!((&at["line"], &at["event"], &at["id"]), (&17.into(), &"read".into(), &"read.high-watermark".into()));
    assert_eq!(at["why"], "The high watermark has not passed these records.");

    let output = validate(&[], std::slice::from_ref(&file));
    assert_eq!(output.status.code(), Some(1));
    let text = String::from_utf8(output.stdout).unwrap();
    for expected in ["REJECTED", ":17  read", "[read.high-watermark]", "the last good state", "the last events"] {
        assert!(text.contains(expected), "{expected} is missing in:\n{text}");
    }
}

#[test]
fn the_report_opens_with_the_result_and_the_rejected_trace() {
    let files = [corpus("good/broker-three-nodes.ndjson"), corpus("bad/read.high-watermark.ndjson")];
    let dir = tempfile::tempdir().unwrap();
    let page = dir.path().join("page.html");
    let text = String::from_utf8(validate(&["--html", page.to_str().unwrap()], &files).stdout).unwrap();
    let lines: Vec<&str> = text.lines().collect();
    let result = format!("1 of 2 traces REJECTED, at {}:17: [read.high-watermark] The high", files[1].display());
    assert!(lines[0].starts_with(&result) && lines[2].starts_with("REJECTED "), "{text}");

    let page = std::fs::read_to_string(page).unwrap();
    let places =
        ["1 of 2 traces", "<h2>REJECTED", r#"<rect class="cause""#, "<h2>accepted"].map(|part| page.find(part));
    assert!(places[0].is_some() && places.is_sorted(), "{places:?}");
}

#[test]
fn a_trace_may_have_a_byte_order_mark_other_line_ends_and_an_empty_last_line() {
    let text = std::fs::read_to_string(corpus("good/walk-one-partition.ndjson")).unwrap();
    let text = format!("\u{feff}{}\r\n", text.replace('\n', "\r\n"));
    let dir = tempfile::tempdir().unwrap();
    for bytes in [text.clone().into_bytes(), text.encode_utf16().flat_map(u16::to_le_bytes).collect()] {
        std::fs::write(dir.path().join("saved.ndjson"), bytes).unwrap();
        let output = validate(&[], &[dir.path().into()]);
        assert_eq!(output.status.code(), Some(0), "{output:?}");
    }
}

#[test]
fn without_a_rule_the_invariants_decide_unless_a_trace_cannot_show_them() {
    for (rule, trace, code, says) in [
        ("truncate.by-epoch", "good/walk-one-partition", 0, "accepted"),
        ("acks.all-high-watermark", "bad/acks.all-high-watermark", 1, "BROKEN"),
        ("acks.all-high-watermark", "bad/truncate.by-epoch", 1, "REJECTED"),
        ("quorum.vote-up-to-date", "good/quorum", 0, "accepted"),
        ("quorum.vote-up-to-date", "bad/quorum.vote-up-to-date", 1, "quorum.leader-completeness"),
        ("idempotence.sequence", "bad/idempotence.sequence", 3, "NOT CHECKED"),
    ] {
        let output = validate(&["--without", rule], &[corpus(&format!("{trace}.ndjson"))]);
        let printed = String::from_utf8_lossy(&output.stdout);
        let first = printed.lines().next().unwrap();
        assert!(first.starts_with(&format!("Checked WITHOUT the rule {rule}. ")) && first.contains(says), "{first}");
        assert_eq!(output.status.code(), Some(code), "{first}");
    }
}

#[test]
fn a_file_that_is_missing_or_no_trace_is_a_usage_error() {
    let dir = tempfile::tempdir().unwrap();
    for text in ["", "hello\n", "{\"level\":\"info\"}\n"] {
        std::fs::write(dir.path().join("other.ndjson"), text).unwrap();
        let output = validate(&[], &[dir.path().into()]);
        assert_eq!(output.status.code(), Some(2));
        assert!(String::from_utf8_lossy(&output.stderr).contains("other.ndjson as a trace"), "{output:?}");
    }
    let missing = validate(&[], &[dir.path().join("missing.ndjson")]);
    assert_eq!((missing.status.code(), missing.stdout.as_slice()), (Some(2), &b""[..]));
    assert_eq!(validate(&[], &[]).status.code(), Some(2));
}

/// The recorded run of a finding on Apache Kafka.
fn finding(name: &str) -> [PathBuf; 1] {
    [PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("specs/findings/traces").join(name)]
}

#[test]
fn a_loss_on_kafka_follows_the_model_of_kafka_but_not_the_design() {
    for (name, id) in [
        ("reelected-leader", "leader.forgets-followers"),
        ("split-fetch", "fetch.leader-epoch"),
        ("request-twice", "replication.quorum-superset"),
        ("dropped-proposal", "isr.keeps-proposal"),
        ("raised-min-isr", "config.new-partition-epoch"),
        ("fetch-without-epoch", "registration.catch-up"),
        ("removed-replica", "elr.assigned"),
    ] {
        let output = validate(&["--format", "json", "--as", "kafka-4.4"], &finding(name));
        let report = json(&output);
        assert_eq!((output.status.code(), &report["ok"], &report["as"]), (Some(1), &false.into(), &"kafka-4.4".into()));
        let files = report["traces"].as_array().unwrap();
        assert!(files.iter().all(|file| file["accepted"] == true), "{name}: {}", report["summary"]);
        let mut violations = files.iter().flat_map(|file| file["violations"].as_array().unwrap());
        assert!(violations.any(|at| at["id"] == "acks.all-is-durable"), "{name}: {}", report["summary"]);

        let report = json(&validate(&["--format", "json"], &finding(name)));
        let rejection = report["traces"].as_array().unwrap().iter().find_map(|file| file["rejected_at"].as_object());
        assert_eq!(rejection.map(|at| at["id"].as_str().unwrap_or_default()), Some(id), "{name}");
    }
}

/// In the first release, only the event `create` had a partition's replicas.
#[test]
fn a_trace_of_the_first_release_is_judged_like_a_new_one() {
    for folder in ["older", "bad"] {
        let report =
            json(&validate(&["--format", "json"], &[corpus(&format!("{folder}/leader.forgets-followers.ndjson"))]));
        assert_eq!(report["traces"][0]["rejected_at"]["id"], "leader.forgets-followers", "{report}");
    }
}

/// Writes a bad trace without its `group-owners`, and with this format in its header.
fn without_group_owners(rule: &str, format: u32, dir: &std::path::Path) -> PathBuf {
    let text = std::fs::read_to_string(corpus(&format!("bad/{rule}.ndjson"))).unwrap();
    let mut lines: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    lines.retain(|line| line["e"] != "group-owners");
    lines[0]["format"] = format.into();
    for (number, line) in lines[1..].iter_mut().enumerate() {
        line["s"] = number.into();
        if line["e"] == "end" {
            line["events"] = number.into();
        }
    }
    let path = dir.join(format!("{rule}-{format}.ndjson"));
    std::fs::write(&path, lines.iter().map(|line| format!("{line}\n")).collect::<String>()).unwrap();
    path
}

#[test]
fn a_missing_event_switches_checks_off_only_in_format_1() {
    let dir = tempfile::tempdir().unwrap();
    for rule in ["assignment.next-epoch", "member.static-return"] {
        let current = validate(&[], &[without_group_owners(rule, bellwether_trace::FORMAT, dir.path())]);
        let text = String::from_utf8_lossy(&current.stdout);
        assert_eq!(current.status.code(), Some(1), "{rule}: {text}");
        assert!(text.contains("No `group-owners` has followed `group-load`"), "{rule}: {text}");

        let old = validate(&[], &[without_group_owners(rule, 1, dir.path())]);
        let text = String::from_utf8_lossy(&old.stdout);
        assert_eq!(old.status.code(), Some(3), "{rule}: {text}");
        assert!(text.contains("a coordinator is of an earlier release"), "{rule}: {text}");
    }
}

#[test]
fn a_header_may_name_a_rule_that_has_been_replaced() {
    let text = std::fs::read_to_string(corpus("good/broker-three-nodes.ndjson")).unwrap();
    let edited = text.replacen(r#""rules_off":[]"#, r#""rules_off":["group.sync-fits"]"#, 1);
    assert_ne!(edited, text);
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("replaced.ndjson");
    std::fs::write(&path, edited).unwrap();
    assert_eq!(validate(&[], &[path]).status.code(), Some(0));
}

#[test]
fn a_step_that_may_harm_a_client_is_reported_although_kafka_takes_it() {
    let bad =
        |rule: &str| [PathBuf::from(format!("{}/conformance/traces/bad/{rule}.ndjson", env!("CARGO_MANIFEST_DIR")))];
    let of_shares = LACKING.into_iter().map(Rule::id).filter(|id| id.starts_with("share."));
    let others = [
        "read.follower-in-step",
        "consumer.common-epoch",
        "idempotence.first-sequence",
        "group.sync-committed",
        "group.store-generation",
        "member.static-return",
        "group.changed-return",
        "group.missed-generation",
    ];
    for rule in of_shares.chain(others) {
        let output = validate(&["--format", "json", "--as", "kafka-4.4"], &bad(rule));
        let (report, design) = (json(&output), json(&validate(&["--format", "json"], &bad(rule))));
        let (file, summary) = (&report["traces"][0], report["summary"].as_str().unwrap());
        assert_eq!((output.status.code(), &file["accepted"]), (Some(1), &true.into()), "{rule}: {summary}");
        let places = file["violations"].as_array().unwrap().iter().map(|at| (at["id"].as_str(), &at["line"]));
        assert_eq!(Vec::from_iter(places), [(Some(rule), &design["traces"][0]["rejected_at"]["line"])]);
        assert!(summary.ends_with(&format!("BROKEN 1 rule that Kafka lacks, which may harm clients: {rule}.")));
    }
    let text = String::from_utf8(validate(&["--as", "kafka-4.4"], &bad("group.sync-committed")).stdout).unwrap();
    assert!(text.contains("accepted, with BROKEN rules") && text.contains("the state before it"), "{text}");
}

#[test]
fn the_report_of_a_lost_record_opens_with_that_record_and_is_short() {
    let dir = tempfile::tempdir().unwrap();
    let page = dir.path().join("page.html");
    for (name, lost, leader, code) in [
        ("removed-replica", "offsets 0 to 1", 2, 1),
        ("reelected-leader", "offset 1", 1, 1),
        ("split-fetch", "offset 1", 2, 1),
        ("request-twice", "offset 2", 1, 1),
        ("dropped-proposal", "offset 2", 2, 1),
        ("raised-min-isr", "offset 1", 2, 1),
        ("fetch-without-epoch", "offset 1", 3, 1),
        ("clean-stop", "offset 1", 1, 0),
    ] {
        let output = validate(&["--as", "kafka-4.4", "--html", page.to_str().unwrap()], &finding(name));
        let text = String::from_utf8(output.stdout).unwrap();
        let opening = text.lines().next().unwrap();
        assert!(opening.contains(&format!("lost: {lost} of partition orders:0")), "{text}");
        assert!(opening.contains(&format!("Broker {leader} became the leader")), "{text}");
        assert_eq!((output.status.code(), opening.contains("not a violation")), (Some(code), code == 0), "{text}");
        assert!(text.contains("acknowledges up to") && text.lines().count() < 50, "{text}");
        assert_eq!(text.contains("restarts with"), ["fetch-without-epoch", "clean-stop"].contains(&name), "{text}");

        let page = std::fs::read_to_string(&page).unwrap();
        let unfolded = page.split("<details>").next().unwrap();
        assert!(unfolded.contains(opening) && unfolded.matches("<svg").count() == 1, "{name}");
        assert!(!page.contains("<details open"), "{name}");
    }
}

#[test]
fn a_broken_invariant_is_shown_with_the_events_before_it() {
    let dir = tempfile::tempdir().unwrap();
    let page = dir.path().join("page.html");
    let output =
        validate(&["--as", "kafka-4.4", "--verbose", "--html", page.to_str().unwrap()], &finding("reelected-leader"));
    let text = String::from_utf8(output.stdout).unwrap();
    for expected in ["accepted, with BROKEN invariants", "[acks.all-is-durable]", "the state after it", "record-fetch"]
    {
        assert!(text.contains(expected), "{expected} is missing in:\n{text}");
    }
    let page = std::fs::read_to_string(page).unwrap();
    assert!(page.contains("The model allows line") && page.contains(r#"<rect class="cause""#));
}
