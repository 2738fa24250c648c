//! `lint --write-baseline` and `lint --baseline` from outside.

use std::process::Command;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::BELLWETHER;

const PRODUCER: &str = "my app/producer.properties";
const TOPICS: &str = "deploy/topics.yaml";

/// A folder with two errors and an unread setting, and a baseline that accepts them.
struct Project(TempDir);

impl Project {
    fn new() -> Project {
        let project = Project(tempfile::tempdir().unwrap());
        project.write(PRODUCER, "acks=1\n");
        project.write(TOPICS, topics(&[("a", "1"), ("b", "${B}")]));
        assert_eq!(project.lint("", "").0, 1);
        assert_eq!(project.lint("", "--write-baseline known.json").0, 0);
        project
    }

    fn write(&self, name: &str, text: impl AsRef<[u8]>) {
        let path = self.0.path().join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }

    fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.0.path().join(name)).unwrap()
    }

    fn lint(&self, folder: &str, options: &str) -> (i32, String) {
        let mut command = Command::new(BELLWETHER);
        command.current_dir(self.0.path().join(folder)).arg("lint").args(options.split_whitespace());
        let output = command.output().unwrap();
        (output.status.code().unwrap(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
    }

    /// The exit code, the accepted places and the stale entries.
    fn check(&self, paths: &str) -> Value {
        let (code, text) = self.lint("", &format!("{paths} --baseline known.json --format json"));
        let report: Value = serde_json::from_str(&text).unwrap_or_else(|_| panic!("{text}"));
        json!([code, report["baseline"]["accepted"], report["baseline"]["stale"]])
    }
}

fn topics(all: &[(&str, &str)]) -> String {
    let start = "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: ";
    all.iter().flat_map(|(name, replicas)| [start, name, "\nspec:\n  replicas: ", replicas, "\n"]).collect()
}

#[test]
fn a_baseline_survives_moved_lines_and_another_current_folder() {
    let project = Project::new();
    let before = project.read("known.json");
    let entry =
        r#"{"file": "my app/producer.properties", "id": "acks", "subject": "the producer", "setting": "acks=1"}"#;
    assert!(before.contains(entry), "{before}");
    project.write(PRODUCER, "# Metrics\r\nlinger.ms=5\r\nacks = 1\r\n");
    project.write(TOPICS, topics(&[("b", " ${B}"), ("safe", "3"), ("a", "1")]));
    assert_eq!(project.check(""), json!([0, 3, 0]));
    let (code, text) = project.lint("deploy", ".. --baseline ../known.json");
    assert!(code == 0 && text.starts_with("Found no new") && text.ends_with("accepts 3 places.\n"), "{text}");
    assert_eq!(project.lint("deploy", ".. --write-baseline ../known.json").0, 0);
    assert_eq!(project.read("known.json"), before);
}

#[test]
fn a_baseline_survives_another_cluster() {
    let (project, server) = (Project::new(), "node.id=1\ndefault.replication.factor=3\n");
    project.write("a/server.properties", server);
    project.lint("", "--write-baseline known.json");
    project.write("b/server.properties", format!("{server}min.insync.replicas=2\n"));
    assert_eq!(project.check(""), json!([0, 4, 0]));
}

#[test]
fn a_baseline_accepts_neither_a_new_finding_nor_another_value() {
    for (name, text, expected) in [
        (PRODUCER, "acks=0".to_owned(), [1, 2, 1]),
        ("other/producer.properties", "acks=1".to_owned(), [1, 3, 0]),
        (TOPICS, topics(&[("new", "1"), ("a", "1"), ("b", "${B}")]), [1, 3, 0]),
        (TOPICS, topics(&[("new", "1"), ("a", "3"), ("b", "${B}")]), [1, 2, 1]),
        (TOPICS, topics(&[("a", "1"), ("b", "${OTHER}")]), [3, 2, 1]),
        (TOPICS, topics(&[("a", "1"), ("b", "${B}"), ("new", "${B}")]), [3, 2, 0]),
    ] {
        let project = Project::new();
        project.write(name, &text);
        assert_eq!(project.check(""), json!(expected), "{text}");
    }
}

#[test]
fn an_entry_is_stale_only_if_its_file_was_searched_or_is_gone() {
    let project = Project::new();
    assert_eq!(project.check("deploy known.json"), json!([0, 2, 0]));
    std::fs::remove_file(project.0.path().join(PRODUCER)).unwrap();
    assert!(project.lint("", "deploy --baseline known.json").1.ends_with("2 places, and has 1 stale entry.\n"));
}

#[test]
fn a_baseline_does_not_accept_a_weaker_acks_of_an_unread_producer() {
    let project = Project(tempfile::tempdir().unwrap());
    let with_default = |acks| {
        let code =
            format!("import os, aiokafka\nacks = os.getenv('ACKS', {acks})\naiokafka.AIOKafkaProducer(acks=acks)");
        project.write("a.py", code);
    };
    project.write(".env", "ACKS=all");
    with_default(1);
    assert_eq!(project.lint("", "--write-baseline known.json").0, 0);
    assert_eq!(project.check("")[0], 0);
    with_default(0);
    assert_eq!(project.check("")[0], 3);
}

#[test]
fn a_baseline_of_version_1_accepts_what_it_did() {
    let project = Project(tempfile::tempdir().unwrap());
    project.write("a.py", "import os, aiokafka\naiokafka.AIOKafkaProducer(acks=os.getenv('ACKS', 1))");
    project.write(".env", "ACKS=all");
    project.lint("", "--write-baseline known.json");
    let written = project.read("known.json").replace(": 2,", ": 1,");
    let without_values = String::from_iter(written.lines().filter(|line| !line.contains("acks=1")));
    project.write("known.json", without_values.replace("},  ]", "}]"));
    assert_eq!(project.check("")[0], 0);
}

#[test]
fn a_baseline_does_not_depend_on_a_password() {
    let [one, other] = ["hunter2", "letmein"].map(|password| {
        let project = Project::new();
        let settings = json!({"Kafka": {"BootstrapServers": "k:9092", "Acks": "${A}", "SaslPassword": password}});
        project.write("appsettings.json", settings.to_string());
        project.lint("", "--write-baseline known.json");
        project.read("known.json")
    });
    assert!(one == other && one.contains("appsettings.json"), "{one}{other}");
}

#[test]
fn a_baseline_as_people_save_it_reads_like_a_clean_one() {
    let project = Project::new();
    let formatted = format!("\u{feff}{:#}", project.read("known.json").parse::<Value>().unwrap()).replace('\n', "\r\n");
    for bytes in [formatted.encode_utf16().flat_map(u16::to_le_bytes).collect(), formatted.into_bytes()] {
        project.write("known.json", bytes);
        assert_eq!(project.check(""), json!([0, 3, 0]));
    }
}

#[test]
fn a_missing_or_malformed_baseline_is_an_error_and_no_other_file_is_replaced() {
    let project = Project::new();
    let good = project.read("known.json");
    for (text, why) in [
        (String::new(), "not a file that --write-baseline wrote"),
        (good.replace(": 2,", ": 3,"), "version 1"),
        (good.replace("\"id\"", "\"di\""), "entry 1 has an invalid field 'di'"),
        (good.replace("[\n", "[\n<<<<<<< HEAD\n"), "line 4"),
    ] {
        project.write("known.json", text);
        let (code, text) = project.lint("", "--baseline known.json");
        assert!(code == 2 && text.contains("known.json") && text.contains(why), "{text}");
        assert_eq!(project.lint("", "--baseline known.json --write-baseline known.json").0, 0);
    }
    assert_eq!(project.lint("", "--baseline missing.json").0, 2);
    let before = project.read(TOPICS);
    for path in [TOPICS, "deploy", "missing/known.json", "-"] {
        assert_eq!(project.lint("", &format!("--write-baseline {path}")).0, 2, "{path}");
    }
    assert_eq!(project.read(TOPICS), before);
}
