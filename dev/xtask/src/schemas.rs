//! `cargo xtask schemas`: generates code from the message definitions in Kafka's own jars: the tables and types of message
//! bodies, the functions for the records of a group coordinator, and the records of the metadata log.
//!
//! The jars come from Maven Central. `--check` only compares the code with them.

mod bodies;
mod definition;
mod metadata;
mod records;
mod tables;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::Value;

/// A release, and those of its artifacts whose definitions we use.
type Release = (&'static str, &'static [&'static str]);

/// The release whose requests and responses we know.
const NEWEST: Release = ("4.4.0", &["kafka-clients"]);
/// The release whose records we store, and whose messages `kafka-protocol` has.
const STORED: Release = ("4.1.2", &["kafka-clients", "kafka-group-coordinator", "kafka-metadata"]);
/// The APIs of the newest release that `kafka-protocol` has no key for.
const WITHOUT_KEY: [&str; 2] = ["StreamsGroup", "UnregisterController"];
/// Fields that Kafka has renamed: the message, the name, and the former name, which our types keep.
const RENAMED: [(&str, &str, &str); 1] = [("TxnOffsetCommitRequest", "GenerationIdOrMemberEpoch", "GenerationId")];
/// The folders of an artifact that hold definitions.
const FOLDERS: [&str; 2] = ["common/message", "common/metadata"];
/// The folders of the tables and of the types, which have no other files.
const TABLES: &str = "impl/wire/src/schema/tables";
const BODIES: &str = "impl/wire/src/messages";
/// The functions for the records of a group coordinator, and for the consumer protocol inside them.
const RECORDS: &str = "impl/wire/src/coordinator/records.rs";
const CONSUMER_PROTOCOL: &str = "impl/wire/src/coordinator/consumer_protocol.rs";
/// The records of the metadata log.
const METADATA: &str = "impl/wire/src/metadata/records.rs";

fn run(command: &mut Command) -> Result<(), String> {
    let program = command.get_program().to_string_lossy().into_owned();
    match command.status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("{program}: {status}")),
        Err(why) => Err(format!("{program}: {why}")),
    }
}

/// Kafka's definitions, by the names of their messages.
fn definitions(root: &Path, (version, artifacts): Release) -> Result<BTreeMap<String, Value>, String> {
    let folder = root.join("target/schemas").join(version);
    for artifact in artifacts {
        let jar = format!("{artifact}-{version}.jar");
        if !folder.join(&jar).exists() {
            let what = format!("-Dartifact=org.apache.kafka:{artifact}:{version}");
            let output = format!("-DoutputDirectory={}", folder.display());
            let maven = ["-q", "-B", "dependency:copy", &what, &output];
            run(Command::new("mvn").args(maven)).map_err(|why| {
                format!("{jar} could not be downloaded from Maven Central, which is needed only once: {why}")
            })?;
        }
        run(Command::new("jar").args(["xf", &jar]).args(FOLDERS).current_dir(&folder)).map_err(|why| {
            format!("{} cannot be read: {why}. Delete it to download it again", folder.join(&jar).display())
        })?;
    }
    let failed = |e: std::io::Error| format!("{}: {e}", folder.display());
    let mut definitions = BTreeMap::new();
    let [messages, metadata] = FOLDERS.map(|inner| std::fs::read_dir(folder.join(inner)).map_err(failed));
    for file in messages?.chain(metadata.into_iter().flatten()) {
        let path = file.map_err(failed)?.path();
        if path.extension().is_none_or(|extension| extension != "json") {
            continue;
        }
        let text = std::fs::read_to_string(&path).map_err(failed)?;
        let mut definition = definition::parse(&text).map_err(|why| format!("{}: {why}", path.display()))?;
        let name = definition["name"].as_str().unwrap_or_default().to_owned();
        for field in definition.get_mut("fields").and_then(Value::as_array_mut).into_iter().flatten() {
            if let Some((.., former)) = RENAMED.iter().find(|(of, now, _)| *of == name && field["name"] == *now) {
                field["name"] = (*former).into();
            }
        }
        if !WITHOUT_KEY.iter().any(|api| name.starts_with(api)) {
            definitions.insert(name, definition);
        }
    }
    Ok(definitions)
}

/// Formats the text like `cargo fmt`.
fn formatted(root: &Path, text: &str) -> Result<String, String> {
    let failed = |e: std::io::Error| format!("rustfmt: {e}");
    let mut rustfmt = Command::new("rustfmt")
        .args(["--edition", "2024", "--config-path"])
        .arg(root)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .map_err(failed)?;
    let mut input = rustfmt.stdin.take().ok_or("rustfmt: no input")?;
    std::io::Write::write_all(&mut input, text.as_bytes()).map_err(failed)?;
    drop(input);
    let output = rustfmt.wait_with_output().map_err(failed)?;
    if !output.status.success() {
        return Err(format!("rustfmt: {}", output.status));
    }
    String::from_utf8(output.stdout).map_err(|e| e.to_string())
}

/// Generates all code again, or with `check` only reports which files differ.
pub fn schemas(root: &Path, check: bool) -> Result<bool, String> {
    let (newest, stored) = (definitions(root, NEWEST)?, definitions(root, STORED)?);
    let (tables, bodies) = (root.join(TABLES), root.join(BODIES));
    let mut files = BTreeMap::from([
        (root.join(RECORDS), records::records(&stored)?),
        (root.join(CONSUMER_PROTOCOL), records::consumer_protocol(&stored)?),
        (root.join(METADATA), metadata::records(&stored)?),
    ]);
    files.extend(tables::tables(&newest)?.into_iter().map(|(name, text)| (tables.join(name), text)));
    files.extend(bodies::bodies(&newest, &stored)?.into_iter().map(|(name, text)| (bodies.join(name), text)));
    let there = [&tables, &bodies].into_iter().flat_map(std::fs::read_dir).flatten();
    let there = there.filter_map(|file| Some(file.ok()?.path()));
    let stale: BTreeSet<_> = there.filter(|path| !files.contains_key(path)).collect();

    let mut differ = Vec::new();
    for (path, text) in files {
        let text = formatted(root, &text).map_err(|why| format!("{}: {why}", path.display()))?;
        if std::fs::read_to_string(&path).is_ok_and(|there| there == text) {
            continue;
        }
        if !check {
            let written =
                path.parent().map_or(Ok(()), std::fs::create_dir_all).and_then(|()| std::fs::write(&path, text));
            written.map_err(|e| format!("{}: {e}", path.display()))?;
        }
        differ.push(path);
    }
    for path in stale {
        if !check {
            std::fs::remove_file(&path).map_err(|e| format!("{}: {e}", path.display()))?;
        }
        differ.push(path);
    }
    let what = if check { "differs from Kafka" } else { "written" };
    differ.iter().for_each(|path| println!("{}: {what}", path.display()));
    Ok(!check || differ.is_empty())
}
