//! `bellwether lint` from outside: its formats, its exit codes, and which files it looks at.

use std::io::Write as _;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::support::BELLWETHER;

const SAFE: &str = "node.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2\n";
const UNSAFE: &str = "node.id=1\ndefault.replication.factor=3\nmin.insync.replicas=1\n";
const UNRESOLVED: &str = "node.id=1\ndefault.replication.factor=3\nmin.insync.replicas=${ISR}\n";
const EMPTY: &str = "INCOMPLETE: found no cluster, topic or client";

/// Runs the command in a folder with these files. The file `-` is its input. Returns the exit code and the output.
fn lint<T: AsRef<[u8]>>(files: &[(&str, T)], options: &str) -> (i32, String) {
    let folder = tempfile::tempdir().unwrap();
    let (input, files): (Vec<_>, Vec<_>) = files.iter().partition(|(name, _)| *name == "-");
    for (name, text) in files {
        let path = folder.path().join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }
    let mut command = Command::new(BELLWETHER);
    command.current_dir(&folder).arg("lint").args(options.split_whitespace());
    let child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    input.iter().for_each(|(_, text)| child.stdin.as_ref().unwrap().write_all(text.as_ref()).unwrap());
    let output = child.wait_with_output().unwrap();
    (output.status.code().unwrap(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
}

#[track_caller]
fn as_json<T: AsRef<[u8]>>(files: &[(&str, T)], options: &str) -> (i32, Value) {
    let (code, text) = lint(files, options);
    (code, serde_json::from_str(&text).unwrap_or_else(|_| panic!("{text}")))
}

#[test]
fn a_problem_is_printed_as_a_compiler_would() {
    let (code, text) = lint(&[("config/server.properties", UNSAFE)], "");
    let expected = "\
error[min-insync-replicas]: An acknowledged record can be lost, because the cluster has min.insync.replicas=1.
 --> config/server.properties:3:1
  |
3 | min.insync.replicas=1
  | ^^^^^^^^^^^^^^^^^^^^^
  |
  = help: set min.insync.replicas=2";
    assert!(code == 1 && text.starts_with("Found 1 error in 1 cluster") && text.contains(expected), "{text}");
}

#[test]
fn a_repository_without_problems_gets_one_line() {
    let (code, text) = lint(&[("server.properties", SAFE), ("README.md", "acks=0")], "");
    assert_eq!((code, &*text), (0, "Found no problems in 1 cluster (1 of 2 files; Apache Kafka 4.4).\n"));
}

#[test]
fn the_first_line_says_what_was_not_checked() {
    let nothing = "Nothing was checked: no cluster, topic or client";
    for (name, text, start, end) in [
        ("compose.yaml", "services: {kafka: {image: apache/kafka}}", nothing, "Not checked: 1 cluster of one broker."),
        ("examples/server.properties", UNSAFE, EMPTY, "1 file of tests, examples or vendored code, with 1 finding."),
        ("producer.properties", "acks=${A}", "INCOMPLETE", "Not checked: 1 producer whose acks is not known."),
    ] {
        let (_, text) = lint(&[(name, text)], "");
        assert!(text.starts_with(start) && text.lines().next().unwrap().ends_with(end), "{text}");
        assert_eq!(
            text.contains("`bellwether: allow unread`") && text.contains("--write-baseline"),
            start == "INCOMPLETE"
        );
    }
}

#[test]
fn a_run_that_finds_no_cluster_topic_or_client_is_incomplete_in_every_format() {
    let (files, line) = ([("notes.md", "Hello")], format!("{EMPTY} in 1 file."));
    assert_eq!(lint(&files, ""), (3, format!("{line}\n")));
    assert_eq!(lint(&files, "--format github"), (3, format!("{line}\n::error title=bellwether lint::{line}\n")));
    let (code, json) = as_json(&files, "--format json");
    assert_eq!((code, &json["ok"], &json["summary"]), (3, &json!(false), &json!(line)));
    let (code, sarif) = as_json(&files, "--format sarif");
    let notification = json!({"level": "error", "message": {"text": line}});
    let invocations = json!([{"executionSuccessful": false, "toolExecutionNotifications": [notification]}]);
    assert_eq!((code, &sarif["runs"][0]["invocations"]), (3, &invocations));
}

#[test]
fn a_baseline_accepts_an_unread_client_but_not_a_run_that_finds_nothing() {
    let unread = [("Cargo.toml", "[dependencies]\nrdkafka = \"0.36\"")];
    assert_eq!(lint(&unread, "--write-baseline known.json").0, 0);
    assert_eq!(lint(&[("notes.md", "Hello")], "--write-baseline known.json").0, 3);
}

#[test]
fn a_broker_for_development_alone_passes_unless_a_guarantee_is_required() {
    let files = [("compose.yaml", "services: {kafka: {image: apache/kafka}}")];
    assert_eq!(lint(&files, "").0, 0);
    // There is no file in which a comment could accept this.
    let (code, text) = lint(&files, "--require no-loss");
    assert!(code == 3 && text.starts_with("INCOMPLETE") && !text.contains("allow unread"), "{text}");
}

#[test]
fn an_example_is_left_out_unless_its_path_is_given() {
    let files = [("examples/a/server.properties", UNSAFE)];
    let (code, json) = as_json(&files, "--format json");
    assert_eq!((code, &json["left_out"]), (3, &json!({"files": 1, "findings": 1, "unread": 0})));
    let options = ["examples", ". ./examples/a/", files[0].0, "--require no-loss"];
    assert_eq!(options.map(|options| lint(&files, options).0), [1, 1, 1, 3]);
}

#[test]
fn one_cause_is_one_finding_in_every_format_and_a_comment_accepts_one_place() {
    for (text, id, list) in [(UNSAFE, "min-insync-replicas", "findings"), (UNRESOLVED, "unread", "unread")] {
        let allowed = text.replace("min.", &format!("# bellwether: allow {id}\nmin."));
        let files = [("a/server.conf", &*allowed), ("b/server.conf", text), ("c/server.conf", text)];
        let (_, json) = as_json(&files, "--format json");
        let places = json!([{"file": "b/server.conf", "line": 3}, {"file": "c/server.conf", "line": 3}]);
        assert_eq!((&json[list][0]["places"], &json[list][0]["file"]), (&places, &places[0]["file"]));
        let (_, text) = lint(&files, "");
        assert!(text.matches("-->").count() == 1 && text.contains("= also at: c/server.conf:3"), "{text}");
        let (_, github) = lint(&files, "--format github");
        assert!(github.lines().count() == 2 && github.ends_with("Also at c/server.conf:3.\n"), "{github}");
        let (_, sarif) = as_json(&files, "--format sarif");
        let results = sarif["runs"][0]["results"].as_array().unwrap().iter().filter(|result| result["ruleId"] == id);
        assert!(results.map(|result| result["locations"].as_array().unwrap().len()).eq([2]), "{sarif}");
    }
}

#[test]
fn an_error_outranks_what_was_not_read_and_neither_is_a_pass() {
    let result = |files: &[(&str, &str)], options: &str| {
        let (code, json) = as_json(files, &format!("--format json {options}"));
        (code, json["ok"].as_bool().unwrap(), json["unread"].as_array().unwrap().len())
    };
    assert_eq!(result(&[("a/server.properties", UNRESOLVED)], ""), (3, false, 1));
    assert_eq!(result(&[("a/server.properties", UNRESOLVED), ("b/server.properties", UNSAFE)], ""), (1, false, 1));
    assert_eq!(result(&[("notes.md", "Hello")], "--require no-loss"), (3, false, 0));
    assert_eq!(result(&[("notes.md", "Hello")], "notes.md"), (3, false, 1));
    for options in ["missing", "--kafka-version 2.8", "--explain nothing"] {
        assert_eq!(lint(&[("server.properties", SAFE)], options).0, 2, "{options}");
    }
}

#[test]
fn json_sarif_and_github_have_the_same_finding() {
    let files = [("a b,c/server.properties", UNSAFE)];
    let (_, json) = as_json(&files, "--format json");
    let message = "An acknowledged record can be lost, because the cluster has min.insync.replicas=1.";
    let expected = json!({
        "id": "min-insync-replicas", "severity": "error", "file": files[0].0, "line": 3, "message": message,
        "fix": "set min.insync.replicas=2", "places": [{"file": files[0].0, "line": 3}],
    });
    assert_eq!((&json["command"], &json["findings"][0]), (&json!("lint"), &expected));

    let text = format!("{message} To repair it, set min.insync.replicas=2.");
    let (code, sarif) = as_json(&files, "--format sarif");
    let (results, rules) =
        (&sarif["runs"][0]["results"], sarif["runs"][0]["tool"]["driver"]["rules"].as_array().unwrap());
    let location = json!({"artifactLocation": {"uri": "a%20b%2Cc/server.properties"}, "region": {"startLine": 3}});
    let expected = json!({
        "ruleId": "min-insync-replicas", "level": "error", "message": {"text": text},
        "locations": [{"physicalLocation": location}],
    });
    assert_eq!((code, &results[0]), (1, &expected));
    assert!(results.as_array().unwrap().iter().all(|result| rules.iter().any(|rule| rule["id"] == result["ruleId"])));

    let (code, github) = lint(&files, "--format github");
    let expected =
        format!("::error file=a b%2Cc/server.properties,line=3,title=bellwether lint (min-insync-replicas)::{text}");
    assert_eq!((code, github.lines().skip(1).collect::<Vec<_>>()), (1, vec![&*expected]));
}

#[test]
fn ignored_files_are_skipped_unless_they_are_named() {
    let files = [
        (".gitignore", "build/\n"),
        (".bellwetherignore", "drafts/\n"),
        ("build/server.properties", UNSAFE),
        ("drafts/server.properties", UNSAFE),
        (".hidden/server.properties", SAFE),
    ];
    let (code, json) = as_json(&files, "--format json");
    assert_eq!((code, &json["read"]["files"]), (0, &json!([".hidden/server.properties"])));
    assert_eq!(lint(&files, "build/server.properties").0, 1);
}

#[test]
fn an_ignore_file_above_the_repository_hides_nothing() {
    for (git, code) in [("clone/.git/HEAD", 1), ("no-repository", 1), (".git/HEAD", 3)] {
        let files = [(".gitignore", "*.properties\n[z-a]\n"), (git, ""), ("clone/server.properties", UNSAFE)];
        assert_eq!(lint(&files, "clone").0, code, "{git}");
    }
}

#[test]
fn files_as_people_save_them_read_like_clean_ones() {
    let wide = |text: &str, bytes: fn(u16) -> [u8; 2]| {
        [0xfeff].into_iter().chain(text.encode_utf16()).flat_map(bytes).collect()
    };
    let clean = format!("# für alle\n{UNSAFE}");
    let expected = lint(&[("server.properties", &clean)], "");
    for bytes in [
        wide(&clean.replace('\n', "\r\n"), u16::to_le_bytes),
        wide(&clean, u16::to_be_bytes),
        format!("\u{feff}{}", clean.replace('\n', "\r")).into_bytes(),
        clean.chars().map(|latin1| latin1 as u8).collect::<Vec<u8>>(),
    ] {
        assert_eq!(lint(&[("server.properties", bytes)], ""), expected);
    }
}

#[test]
fn a_huge_deep_or_self_referring_file_is_refused() {
    for (name, text, why) in [
        ("server.properties", "#".repeat(4 << 20) + "\n" + UNSAFE, "at most 4 MiB"),
        ("a.yaml", format!("acks: 1\nb:\n{}", "- ".repeat(100_000)), "128 levels"),
        ("a.yaml", "kafka: &a\n  acks: *a\n".to_owned(), "refers to itself"),
    ] {
        let (code, output) = lint(&[(name, text)], "");
        assert!(code == 3 && output.contains(why) && output.len() < 1_000, "{output}");
    }
}

#[test]
fn a_line_is_shown_without_control_characters_and_never_with_a_password() {
    let (_, text) = lint(&[("server.properties", UNRESOLVED.replace("ISR", "\u{1b}[2J"))], "");
    assert!(text.contains("\\u{1b}[2J") && !text.contains('\u{1b}'), "{text}");
    let settings = r#"{"Kafka": {"BootstrapServers": "k:9092", "Acks": "Leader", "SaslPassword": "hunter2"}}"#;
    let (code, text) = lint(&[("appsettings.json", settings)], "");
    assert!(code == 1 && text.contains("appsettings.json:1") && !text.contains("hunter2"), "{text}");
}

#[test]
fn rendered_manifests_can_be_piped_in() {
    let topic = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: orders}\nspec:\n  replicas: 1\n";
    let (code, json) = as_json(&[("-", topic)], "- --format json");
    assert_eq!((code, &json["findings"][0]["file"], &json["findings"][0]["line"]), (1, &json!("-"), &json!(5)));
    let topic = json!({"apiVersion": "kafka.strimzi.io/v1", "kind": "KafkaTopic", "spec": {"replicas": 1}});
    assert_eq!(lint(&[("-", format!("{topic:#}"))], "-").0, 1);
}

#[test]
fn explain_gives_the_example_and_the_bounds_of_the_repair() {
    let files = [("producer.properties", "bootstrap.servers=k:9092\nacks=0\n")];
    let (code, typical) = lint(&files, "--explain acks");
    assert!(code == 0 && typical.contains("produce, acks=1") && typical.contains("After the repair"), "{typical}");
    let bound =
        "with 2 replicas, 1 record, acks=1, min.insync.replicas=2 and eligible leader replicas; at most 1 crash,";
    assert!(typical.contains(bound), "{typical}");
    let (_, own) = lint(&files, ". --explain acks");
    assert!(own.contains("producer.properties:2") && own.contains("produce, acks=0"), "{own}");
    assert!(lint(&files, "--explain client-loss").1.contains("(bellwether spec client."));
}

#[test]
fn the_manual_lists_every_id() {
    let page = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/lint.md")).unwrap();
    let (_, sarif) = as_json::<&str>(&[], "--format sarif");
    for rule in sarif["runs"][0]["tool"]["driver"]["rules"].as_array().unwrap() {
        let [id, level] = [&rule["id"], &rule["defaultConfiguration"]["level"]].map(|text| text.as_str().unwrap());
        assert!(id == "unread" || page.contains(&format!("| `{id}` | {level} |")), "{id}");
    }
}
