//! The files that `validate` reads, and the names of their topics.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufRead as _, BufReader, Read as _};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, anyhow, bail, ensure};
use bellwether_java::text::decode;
use bellwether_oracle::reader::{BadRun, ReadError, RunEvents, Source, StoredRun, check_paths, open_runs};
use bellwether_trace::{Event, TopicId, TopicPartition};

/// The runs in these files and directories. A file that is no trace says nothing about a broker, so it is an error.
pub(super) fn runs(paths: &[PathBuf]) -> anyhow::Result<Vec<Result<StoredRun, BadRun>>> {
    let files = files(paths)?;
    check_paths(&files).map_err(without_cause)?;
    let mut sources = Vec::new();
    for path in files {
        let source = source(&path).with_context(|| format!("cannot read {}", path.display()))?;
        sources.push((path, source));
    }
    let runs = open_runs(sources).map_err(without_cause)?;
    if let Some(bad) = runs.iter().filter_map(|run| run.as_ref().err()).find(|bad| bad.fault.is_no_trace()) {
        bail!("cannot read {} as a trace. {}", bad.fault.file.display(), bad.fault.why);
    }
    Ok(runs)
}

/// The error's message already includes its cause, so the chain of causes must not be printed too.
pub(super) fn without_cause(error: ReadError) -> anyhow::Error {
    anyhow!("{error}")
}

/// A file is read in place, more than once. That is impossible for a pipe, and for a file that must be decoded because
/// it begins with a byte-order mark, so these are kept in memory.
fn source(path: &Path) -> std::io::Result<Source> {
    let mut file = BufReader::new(File::open(path)?);
    if file.get_ref().metadata()?.is_file() && file.fill_buf()?.starts_with(b"{") {
        return Ok(Source::Disk(path.to_owned()));
    }
    let mut bytes = Vec::new();
    file.read_to_end(&mut bytes)?;
    Ok(Source::Memory(decode(&bytes).as_bytes().into()))
}

/// The paths, with each directory replaced by the traces in it and below it.
fn files(paths: &[PathBuf]) -> anyhow::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for path in paths {
        if !path.is_dir() {
            files.push(path.clone());
            continue;
        }
        let before = files.len();
        collect(path, &mut files).with_context(|| format!("cannot read {}", path.display()))?;
        ensure!(files.len() > before, "{} has no file that ends in .ndjson", path.display());
        files[before..].sort();
    }
    Ok(files)
}

/// Links to directories are not followed, since they may form a cycle.
fn collect(directory: &Path, files: &mut Vec<PathBuf>) -> std::io::Result<()> {
    for entry in directory.read_dir()? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            collect(&entry.path(), files)?;
        } else if entry.path().extension().is_some_and(|ending| ending.eq_ignore_ascii_case("ndjson")) {
            files.push(entry.path());
        }
    }
    Ok(())
}

/// The names of a run's topics. Events identify a topic by its id.
#[derive(Default)]
pub(super) struct Topics(BTreeMap<TopicId, String>);

impl Topics {
    pub(super) fn of(run: &dyn RunEvents) -> Topics {
        let created = run.outline().filter_map(|(_, line)| match &line.event {
            Event::Create { tp, topic, .. } => Some((tp.topic, topic.clone())),
            _ => None,
        });
        Topics(created.chain([(TopicPartition::METADATA.topic, "__cluster_metadata".into())]).collect())
    }

    pub(super) fn name(&self, id: TopicId) -> Option<&str> {
        self.0.get(&id).map(String::as_str)
    }

    /// Replaces the topic ids in a text with the topics' names, in which control characters are escaped.
    pub(super) fn named(&self, text: &str) -> String {
        let ends_word = |c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_');
        let named = |piece: &str| {
            let word = piece.trim_end_matches(ends_word);
            match word.parse().ok().and_then(|id| self.name(id)) {
                Some(name) => name.escape_debug().chain(piece[word.len()..].chars()).collect(),
                None => piece.to_owned(),
            }
        };
        text.split_inclusive(ends_word).map(named).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn known_ids_become_names_that_stay_text() {
        let [orders, odd, unknown] = [5, 6, 7].map(TopicId);
        let topics = Topics([(orders, "orders".into()), (odd, "a\x1b[2J".into())].into());
        let text = format!("{orders}:0 of [{odd},{unknown}] → {orders}");
        assert_eq!(topics.named(&text), format!("orders:0 of [a\\u{{1b}}[2J,{unknown}] → orders"));
    }
}
