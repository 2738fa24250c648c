//! A file that accepts the findings and unread lines which a repository had when the file was written.
//!
//! An entry has neither a line number nor a message, because both change while the problem stays. It names the subject
//! and the setting at fault. Where there is no such setting, it has a checksum of the line, whose text may be secret.
//! An unread producer has a further entry for each weak acks that it may have, because that is set on another line.

use std::collections::{BTreeMap, HashMap};
use std::io::{ErrorKind, Read as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context as _, anyhow, bail, ensure};
use bellwether_java::text;
use serde_json::Value;

use super::{Report, UNREAD};
use crate::checks::{Check, Finding};
use crate::lines::{Lines, mentions_secret};
use crate::place::{Place, printable};
use crate::repository::{BASELINE_KEY, STDIN, is_baseline, normalised};

/// Version 1 has no entries for the weak acks of unread producers, and so accepts any.
const VERSION: u64 = 2;
const MAX_BYTES: u64 = 256 << 20;
const FIELDS: [&str; 5] = ["file", "id", "subject", "setting", "checksum"];

/// The values of [`FIELDS`]. Those that do not apply are empty.
type Key = [String; 5];

/// The findings and unread lines that a project has accepted.
pub struct Baseline {
    /// The canonical folder of the file. The paths of its entries start there.
    folder: PathBuf,
    /// How many places each entry accepts.
    counts: BTreeMap<Key, u64>,
    version: u64,
}

/// What a baseline did to a report.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Baselined {
    /// The places of findings and unread lines that it accepts.
    pub accepted: usize,
    /// The entries that accept more than is there.
    pub stale: usize,
}

impl Baseline {
    /// Reads a file that `--write-baseline` wrote.
    pub fn read(path: &Path) -> anyhow::Result<Baseline> {
        let read = || {
            let (version, counts) = parse(&bytes_of(path)?)?;
            anyhow::Ok(Baseline { counts, version, folder: folder_of(path)? })
        };
        read().with_context(|| format!("cannot read the baseline {}", printable(&path.to_string_lossy())))
    }

    /// Writes a baseline that accepts everything in a report. It replaces only a baseline or an empty file.
    pub fn write(path: &Path, report: &Report) -> anyhow::Result<Baseline> {
        let write = || {
            ensure!(path != Path::new(STDIN), "give the name of a file");
            match path.metadata() {
                Ok(old) if old.is_file() && (old.len() == 0 || is_baseline(&text::decode(&bytes_of(path)?))) => {}
                Ok(_) => bail!("it exists, and is not a baseline"),
                Err(error) if error.kind() == ErrorKind::NotFound => {}
                Err(error) => bail!(error),
            }
            let folder = folder_of(path)?;
            let baseline = Baseline { counts: counted(&keys(report, &folder, VERSION)), version: VERSION, folder };
            std::fs::write(path, baseline.text())?;
            Ok(baseline)
        };
        write().with_context(|| format!("cannot write the baseline {}", printable(&path.to_string_lossy())))
    }

    /// Removes what the baseline accepts from the report about `paths`.
    pub fn apply(&self, report: &mut Report, paths: &[PathBuf]) {
        let keys = keys(report, &self.folder, self.version);
        let present = counted(&keys);
        // If an entry has more places than before, nothing shows which one is new. So none is accepted.
        let is_known = |key: &Key| present.get(key) <= self.counts.get(key);
        let mut stays = keys.iter().map(|keys| keys.is_empty() || !keys.iter().all(is_known));
        report.findings.retain(|_| stays.next().unwrap_or(true));
        report.unread.retain(|_| stays.next().unwrap_or(true));
        let searched: Vec<PathBuf> = paths.iter().filter_map(|path| path.canonicalize().ok()).collect();
        let is_elsewhere = |file: &str| match file {
            STDIN => !paths.iter().any(|path| path == Path::new(STDIN)),
            _ => {
                let file = normalised(&self.folder.join(file));
                file.exists() && !searched.iter().any(|path| file.starts_with(path))
            }
        };
        let stale = self.counts.iter().filter(|(key, count)| present.get(*key) < Some(count) && !is_elsewhere(&key[0]));
        let accepted = keys.len() - report.findings.len() - report.unread.len();
        report.baseline = Some(Baselined { accepted, stale: stale.count() });
    }

    /// JSON with one entry on each line, so that a diff is easy to review.
    fn text(&self) -> String {
        let line = |(key, count): (&Key, &u64)| {
            let fields = FIELDS.iter().zip(key).filter(|(_, value)| !value.is_empty());
            let fields = fields.map(|(name, value)| format!("\"{name}\": {}", Value::from(&**value)));
            let all: Vec<String> = fields.chain((*count > 1).then(|| format!("\"count\": {count}"))).collect();
            format!("\n    {{{}}}", all.join(", "))
        };
        let lines: Vec<String> = self.counts.iter().map(line).collect();
        format!("{{\n  \"{BASELINE_KEY}\": {VERSION},\n  \"entries\": [{}\n  ]\n}}\n", lines.join(","))
    }
}

fn bytes_of(path: &Path) -> anyhow::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    std::fs::File::open(path)?.take(MAX_BYTES + 1).read_to_end(&mut bytes)?;
    ensure!(bytes.len() as u64 <= MAX_BYTES, "it has more than {} MiB", MAX_BYTES >> 20);
    Ok(bytes)
}

/// The version of the format, and the entries.
fn parse(bytes: &[u8]) -> anyhow::Result<(u64, BTreeMap<Key, u64>)> {
    let text = text::decode(bytes);
    text::check_file(&text).map_err(|(line, why)| anyhow!("line {line}: {why}"))?;
    ensure!(is_baseline(&text), "it is not a file that --write-baseline wrote");
    let all: Value = serde_json::from_str(&text)?;
    let version = all[BASELINE_KEY].as_u64().filter(|version| (1..=VERSION).contains(version));
    let version = version.with_context(|| format!("its format is not version 1 or {VERSION}"))?;
    let mut counts = BTreeMap::new();
    for (nth, entry) in (1..).zip(all["entries"].as_array().context("it has no list of entries")?) {
        let (mut key, mut count) = (Key::default(), 1);
        for (name, value) in entry.as_object().into_iter().flatten() {
            match (FIELDS.iter().position(|field| field == name), value.as_str(), value.as_u64()) {
                (Some(field), Some(text), _) => key[field] = text.to_owned(),
                (None, _, Some(number @ 1..)) if name == "count" => count = number,
                _ => bail!("entry {nth} has an invalid field '{}'", printable(name)),
            }
        }
        ensure!(!key[0].is_empty() && !key[1].is_empty(), "entry {nth} needs a file and an id");
        counts.insert(key, count);
    }
    Ok((version, counts))
}

fn counted(keys: &[Vec<Key>]) -> BTreeMap<Key, u64> {
    let mut counts = BTreeMap::new();
    keys.iter().flatten().for_each(|key| *counts.entry(key.clone()).or_default() += 1);
    counts
}

/// The entries that each finding needs, and then those that each unread line needs.
fn keys(report: &Report, folder: &Path, version: u64) -> Vec<Vec<Key>> {
    let mut keys = Keys { lines: &report.lines, folder, files: HashMap::new(), described: HashMap::new() };
    let mut all: Vec<_> = report.findings.iter().map(|finding| keys.of_finding(finding)).collect();
    for unread in &report.unread {
        let line = keys.of_line(UNREAD.to_owned(), &unread.place);
        let [file, id, _, _, checksum] = &line;
        let weak = report.weak_acks.get(&unread.place).filter(|_| version > 1).into_iter().flatten();
        let of_value = |value| [file.clone(), id.clone(), String::new(), format!("acks={value}"), checksum.clone()];
        all.push(weak.map(of_value).chain([line.clone()]).collect());
    }
    all
}

/// Makes keys. It looks at each file and line once, however many findings stand there.
struct Keys<'a> {
    lines: &'a Lines,
    folder: &'a Path,
    files: HashMap<Arc<str>, String>,
    described: HashMap<Place, (String, String)>,
}

impl Keys<'_> {
    fn of_finding(&mut self, Finding { check, place, causes, .. }: &Finding) -> Vec<Key> {
        // This note is about Kafka, and stands in an arbitrary file.
        if *check == Check::KafkaDefects {
            return Vec::new();
        }
        if causes.is_empty() {
            return vec![self.of_line(check.id(), place)];
        }
        let file = self.file(place);
        let key = |(subject, setting): &(String, String)| {
            [file.clone(), check.id(), without_path(subject, place), setting.clone(), String::new()]
        };
        causes.iter().map(key).collect()
    }

    fn of_line(&mut self, id: String, place: &Place) -> Key {
        let describe =
            || self.lines.get(place).map(|line| (key_of(line).to_owned(), checksum(line))).unwrap_or_default();
        let (setting, checksum) = self.described.entry(place.clone()).or_insert_with(describe).clone();
        [self.file(place), id, String::new(), setting, checksum]
    }

    fn file(&mut self, place: &Place) -> String {
        let from_folder = || relative(Path::new(&*place.file), self.folder).unwrap_or_else(|| place.file.to_string());
        self.files.entry(place.file.clone()).or_insert_with(from_folder).clone()
    }
}

/// The name of a subject may hold a path. That depends on the current folder, and a cluster's name has it only
/// while the repository has other clusters.
fn without_path(subject: &str, place: &Place) -> String {
    let folder = place.file.rfind('/').map_or("", |at| &place.file[..=at]);
    // The finding's own folder goes first, because it may have spaces.
    let subject = subject.replace(&format!(" {folder}"), " ");
    let words: Vec<&str> = subject.split(' ').filter_map(|word| word.rsplit('/').next()).collect();
    match &words[..] {
        ["the", "cluster", "of", ..] => "the cluster".to_owned(),
        [rest @ .., "in" | "of", name] if **name == place.file[folder.len()..] => rest.join(" "),
        all => all.join(" "),
    }
}

/// The key that a line starts with. Empty if there is none.
fn key_of(line: &str) -> &str {
    let (key, _) = line.split_once([':', '=']).unwrap_or_default();
    let key = key.trim_matches([' ', '\t', '-', '"', '\'']);
    if key.chars().all(|c| c.is_ascii_alphanumeric() || "._-%".contains(c)) { key } else { "" }
}

/// FNV-1a of a line's words. A secret does not count, so that the checksum cannot confirm a guess.
fn checksum(line: &str) -> String {
    let words = line.split([' ', '\t', ',', '"', '\'', ':', '=']).filter(|word| !word.is_empty());
    let mut follows_secret = false;
    let public = words.filter(|word| {
        let is_secret = mentions_secret(word);
        // In a URL, the password ends at `@`.
        !std::mem::replace(&mut follows_secret, is_secret) && !is_secret && !word.trim_matches('@').contains('@')
    });
    let bytes = public.flat_map(|word| word.bytes().chain([b' ']));
    format!("{:08x}", bytes.fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193)))
}

fn folder_of(file: &Path) -> std::io::Result<PathBuf> {
    Path::new(".").join(file.parent().unwrap_or(file)).canonicalize()
}

/// The way from a canonical folder to a file. `None` if it is not a file on disk.
fn relative(file: &Path, folder: &Path) -> Option<String> {
    let name = file.file_name().filter(|_| file != Path::new(STDIN))?;
    let file = folder_of(file).ok()?.join(name);
    let shared = file.components().zip(folder.components()).take_while(|(one, other)| one == other).count();
    let up = folder.components().skip(shared).map(|_| "..".into());
    let parts: Vec<_> = up.chain(file.iter().skip(shared).map(|part| part.to_string_lossy())).collect();
    Some(if parts.is_empty() { ".".to_owned() } else { parts.join("/") })
}
