//! Runs the classes behind Kafka's scripts.

use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

pub const STORAGE: &str = "kafka.tools.StorageTool";
pub const DUMP_LOG: &str = "org.apache.kafka.tools.DumpLogSegments";
pub const QUORUM: &str = "org.apache.kafka.tools.MetadataQuorumCommand";
pub const FEATURES: &str = "org.apache.kafka.tools.FeatureCommand";
pub const CLUSTER: &str = "org.apache.kafka.tools.ClusterTool";
pub const TOPICS: &str = "org.apache.kafka.tools.TopicCommand";
pub const ACLS: &str = "org.apache.kafka.tools.AclCommand";
pub const CONFIGS: &str = "org.apache.kafka.tools.ConfigCommand";
pub const TOKENS: &str = "org.apache.kafka.tools.DelegationTokenCommand";
pub const SHELL: &str = "org.apache.kafka.shell.MetadataShell";
pub const SHARE_GROUPS: &str = "org.apache.kafka.tools.consumer.group.ShareGroupCommand";
pub const SHARE_CONSUMER: &str = "org.apache.kafka.tools.consumer.ConsoleShareConsumer";
pub const PRODUCER: &str = "org.apache.kafka.tools.VerifiableProducer";

pub static CLASS_PATH: LazyLock<String> = LazyLock::new(class_path);

fn class_path() -> String {
    let pom = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/kafka_tools/pom.xml");
    let out = Path::new(env!("CARGO_TARGET_TMPDIR")).join("kafka-tools.classpath");
    let mut maven = Command::new("mvn");
    maven.args(["-q", "-B", "-f"]).arg(pom).arg("dependency:build-classpath");
    maven.arg(format!("-Dmdep.outputFile={}", out.display()));
    assert!(maven.status().expect("Maven").success(), "Maven cannot get Kafka's tools");
    std::fs::read_to_string(out).unwrap()
}

/// Runs a tool in a directory. Returns what it prints, with single spaces between words: as an error if it fails.
pub fn run(dir: &Path, class: &str, arguments: &str) -> Result<String, String> {
    let mut java = Command::new("java");
    let without_logger =
        std::env::split_paths(&*CLASS_PATH).filter(|jar| !jar.to_string_lossy().contains("slf4j-impl"));
    java.args(["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp"]);
    java.arg(std::env::join_paths(without_logger).unwrap()).arg(class);
    let output = java.args(arguments.split_whitespace()).current_dir(dir).stdin(Stdio::null()).output().expect("java");
    let text = [output.stdout, output.stderr].concat();
    let text = String::from_utf8_lossy(&text);
    // The tools have no logger here, and complain about that.
    let lines = text.lines().filter(|line| !line.starts_with("SLF4J"));
    let text: String = lines.map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ") + "\n").collect();
    println!("$ {class} {arguments}\n{text}");
    if output.status.success() { Ok(text) } else { Err(text) }
}
