//! `cargo xtask schemas`: generates code from the message definitions in Kafka's own jars: the tables of message bodies,
//! the functions for the records of a group coordinator, and the records of the metadata log.
//!
//! The jars come from Maven Central. `--check` only compares the code with them.

mod definition;
mod metadata;
mod records;
mod tables;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::Value;

/// The release whose messages we generate code for.
const KAFKA: &str = "4.1.2";
/// The artifacts that have definitions, and the folders that hold them.
const ARTIFACTS: [&str; 3] = ["kafka-clients", "kafka-group-coordinator", "kafka-metadata"];
const FOLDERS: [&str; 2] = ["common/message", "common/metadata"];
/// The folder of the tables, which has no other files.
const TABLES: &str = "impl/wire/src/schema/tables";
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
fn definitions(root: &Path) -> Result<BTreeMap<String, Value>, String> {
    let folder = root.join("target/schemas").join(KAFKA);
    for artifact in ARTIFACTS {
        let jar = format!("{artifact}-{KAFKA}.jar");
        if !folder.join(&jar).exists() {
            let what = format!("-Dartifact=org.apache.kafka:{artifact}:{KAFKA}");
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
    for file in messages?.chain(metadata?) {
        let path = file.map_err(failed)?.path();
        if path.extension().is_none_or(|extension| extension != "json") {
            continue;
        }
        let text = std::fs::read_to_string(&path).map_err(failed)?;
        let definition = definition::parse(&text).map_err(|why| format!("{}: {why}", path.display()))?;
        let name = definition["name"].as_str().unwrap_or_default().to_owned();
        definitions.insert(name, definition);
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
    let definitions = definitions(root)?;
    let tables = root.join(TABLES);
    let mut files = BTreeMap::from([
        (root.join(RECORDS), records::records(&definitions)?),
        (root.join(CONSUMER_PROTOCOL), records::consumer_protocol(&definitions)?),
        (root.join(METADATA), metadata::records(&definitions)?),
    ]);
    files.extend(tables::tables(&definitions)?.into_iter().map(|(name, text)| (tables.join(name), text)));
    let there = std::fs::read_dir(&tables).into_iter().flatten().filter_map(|file| Some(file.ok()?.path()));
    let stale: BTreeSet<_> = there.filter(|path| !files.contains_key(path)).collect();

    let mut differ = Vec::new();
    for (path, text) in files {
        let text = formatted(root, &text).map_err(|why| format!("{}: {why}", path.display()))?;
        if std::fs::read_to_string(&path).is_ok_and(|there| there == text) {
            continue;
        }
        if !check {
            let written = std::fs::create_dir_all(&tables).and_then(|()| std::fs::write(&path, text));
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
