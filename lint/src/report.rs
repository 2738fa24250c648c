//! `bellwether lint`: reads the files, judges what they describe, and collects the findings.

use std::cell::OnceCell;
use std::collections::{BTreeSet, HashMap, HashSet};
use std::path::PathBuf;
use std::sync::Arc;

use crate::answers::{Claim, Guarantee};
use crate::checks::{Check, Severity};
pub use crate::found::Unread;
use crate::found::{Cluster, Found};
use crate::repository::Repository;
use crate::source::{Document, Format, Place};
use crate::version::Version;
use crate::{allow, judge, readers};

/// The id with which a comment accepts that a line cannot be read.
pub const UNREAD: &str = "unread";

#[derive(Default)]
pub struct Options {
    /// The version of a cluster whose files name none.
    pub version: Option<Version>,
    /// The guarantees whose warnings become errors.
    pub required: Vec<Guarantee>,
}

#[derive(Clone, Debug)]
pub struct Finding {
    pub check: Check,
    pub severity: Severity,
    /// The line that the repair changes, or where it adds one.
    pub place: Place,
    /// One sentence.
    pub message: String,
    pub fix: Option<String>,
    /// What the models were asked.
    pub claim: Option<Claim>,
}

/// How much was read.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Read {
    /// All files, whatever they hold.
    pub files_seen: usize,
    /// The files that have Kafka's settings.
    pub files: BTreeSet<Arc<str>>,
    pub clusters: usize,
    pub topics: usize,
    pub producers: usize,
    pub consumers: usize,
    /// The versions of Apache Kafka that the findings are for.
    pub versions: BTreeSet<Version>,
}

pub struct Report {
    /// Errors first, and each severity in order of files and lines.
    pub findings: Vec<Finding>,
    pub unread: Vec<Unread>,
    pub read: Read,
    /// How many findings and unread lines a comment accepts.
    pub allowed: usize,
    pub lines: Lines,
}

impl Report {
    pub fn count(&self, severity: Severity) -> usize {
        self.findings.iter().filter(|finding| finding.severity == severity).count()
    }
}

/// The lines of the files that were read.
pub struct Lines(HashMap<Arc<str>, FileLines>);

struct FileLines {
    document: Arc<Document>,
    /// Where each line starts, and what comments accept. Most files have no finding, and so need neither.
    starts: OnceCell<Vec<usize>>,
    accepted: OnceCell<HashSet<(usize, String)>>,
}

impl Lines {
    fn of(repository: &Repository) -> Lines {
        let lines =
            |(name, document)| (name, FileLines { document, starts: OnceCell::new(), accepted: OnceCell::new() });
        Lines(repository.files().into_iter().map(lines).collect())
    }

    pub fn get(&self, place: &Place) -> Option<&str> {
        let (file, line) = (self.0.get(&place.file)?, place.line?);
        let text = &file.document.text;
        let starts =
            file.starts.get_or_init(|| [0].into_iter().chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect());
        text.get(*starts.get(line.checked_sub(1)?)?..starts.get(line).map_or(text.len(), |next| next - 1))
    }

    /// Whether a comment accepts findings with this id here. For a whole file, the comment is on its first line.
    pub(crate) fn allow(&self, id: &str, place: &Place) -> bool {
        let accepted =
            self.0.get(&place.file).map(|file| file.accepted.get_or_init(|| allow::accepted(&file.document.text)));
        accepted.is_some_and(|accepted| accepted.contains(&(place.line.unwrap_or(1), id.to_owned())))
    }

    /// Whether such a comment follows a value in a properties file.
    pub(crate) fn has_comment_in_value(&self, place: &Place) -> bool {
        let is_properties = self.0.get(&place.file).is_some_and(|file| file.document.format == Format::Properties);
        is_properties && self.get(place).is_some_and(|line| allow::without_comment(line) != line)
    }
}

/// Lints these files and folders. Fails only if a path does not exist.
pub fn lint(paths: &[PathBuf], options: &Options) -> anyhow::Result<Report> {
    let mut repository = Repository::of(paths)?;
    let mut found = readers::read(&mut repository);
    let (lines, mut read) = (Lines::of(&repository), count(&found, repository.seen));
    found.unread.append(&mut repository.unread);
    let reported: BTreeSet<_> = found.unread.iter().map(|unread| unread.place.file.clone()).collect();
    for named in repository.named.iter().filter(|named| !reported.contains(&named.file)) {
        if !read.files.contains(&named.file) {
            found.unread(named, "No cluster, topic or client was recognised in this file.");
        }
    }
    let judged = judge::judge(&found, options, &lines);
    // Whatever is judged adds its version.
    if !options.required.is_empty() && judged.versions.is_empty() && found.unread.is_empty() && judged.unread.is_empty()
    {
        let place = Place::of_file(&paths.first().map(|path| path.to_string_lossy()).unwrap_or_default());
        found.unread(&place, "No cluster, topic or client was judged, so --require cannot be checked.");
    }
    let mut unread: Vec<Unread> = found.unread.into_iter().chain(judged.unread).collect();
    unread.sort();
    unread.dedup();
    let accepted = unread.extract_if(.., |unread| lines.allow(UNREAD, &unread.place)).count();
    read.versions = judged.versions;
    Ok(Report { findings: judged.findings, unread, read, allowed: judged.allowed + accepted, lines })
}

fn count(found: &Found, files_seen: usize) -> Read {
    let places =
        found.configs().map(|config| &config.place).chain(found.claimed()).cloned().chain(found.understood_lines());
    let clusters: BTreeSet<_> = found.clusters.iter().map(Cluster::identity).collect();
    Read {
        files_seen,
        files: places.map(|place| place.file).collect(),
        clusters: clusters.len(),
        topics: found.topics.len(),
        producers: found.applications.iter().filter(|application| application.producer.is_some()).count(),
        consumers: found.applications.iter().filter(|application| application.consumer.is_some()).count(),
        versions: BTreeSet::new(),
    }
}
