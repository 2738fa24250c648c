//! `bellwether lint`: reads the files, judges what they describe, and collects the findings.

mod baseline;
mod groups;
#[cfg(test)]
mod tests;

use std::collections::{BTreeSet, HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

pub use self::baseline::{Baseline, Baselined};
pub use self::groups::Group;
use crate::checks::{Finding, Severity};
use crate::clients::ACKS;
use crate::found::{Cluster, Config, Found};
pub use crate::judge::Options;
use crate::judge::{self, Judged};
use crate::lines::Lines;
use crate::place::{Place, Unread};
use crate::readers;
use crate::repository::{Repository, is_for_production};
use crate::version::Version;

/// The id with which a comment accepts that a line cannot be read.
pub const UNREAD: &str = "unread";

/// How much was read.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Read {
    /// All files, whatever they hold.
    pub files_seen: usize,
    /// The files that have Kafka's settings.
    pub files: BTreeSet<Arc<str>>,
    /// The clusters, including single brokers.
    pub clusters: usize,
    /// How many of the clusters have one broker, and so were not judged.
    pub single_brokers: usize,
    /// The topics that the files declare.
    pub topics: usize,
    /// How many of the topics are on such a broker.
    pub single_broker_topics: usize,
    /// The producers whose acks is known.
    pub producers: usize,
    /// The other producers.
    pub unread_producers: usize,
    /// The consumers in files of settings and in code.
    pub consumers: usize,
    /// The versions of Apache Kafka that the findings are for.
    pub versions: BTreeSet<Version>,
}

/// How much is left out, because it belongs to tests, examples or vendored code.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct LeftOut {
    /// Files of any kind.
    pub files: usize,
    /// The errors and warnings in them. Their source code is not read.
    pub findings: usize,
    /// The unread lines in them.
    pub unread: usize,
}

/// The result of linting some files and folders.
pub struct Report {
    /// One for each place. Errors come first, and each severity is in order of files and lines.
    pub findings: Vec<Finding>,
    /// What may matter but could not be read, in order of files and lines.
    pub unread: Vec<Unread>,
    /// How much was read.
    pub read: Read,
    /// Whether the files show no cluster, topic or client, not even an unread one. No baseline accepts that.
    pub is_empty: bool,
    /// How much belongs to tests, examples or vendored code.
    pub left_out: LeftOut,
    /// How many findings and unread lines a comment accepts.
    pub allowed: usize,
    /// What a baseline has accepted, if one was applied.
    pub baseline: Option<Baselined>,
    /// The text of the files, for quoting the lines of findings.
    pub lines: Lines,
    /// For an unread producer, the values below `all` that its acks may have.
    weak_acks: HashMap<Place, Vec<String>>,
}

impl Report {
    /// A finding with several places counts once.
    pub fn count(&self, severity: Severity) -> usize {
        self.grouped_findings().iter().filter(|group| group.first.severity == severity).count()
    }

    /// Whether something that was asked for was not checked.
    pub fn is_incomplete(&self) -> bool {
        self.is_empty || !self.unread.is_empty()
    }
}

/// Lints these files and folders. Fails only if a path does not exist.
pub fn lint(paths: &[PathBuf], options: &Options) -> anyhow::Result<Report> {
    let mut repository = Repository::of(paths)?;
    let left_out = repository.split_off_left_out();
    let mut report = examine(&mut repository, paths, options);
    report.left_out = count_left_out(left_out, &report, options);
    Ok(report)
}

fn examine(repository: &mut Repository, paths: &[PathBuf], options: &Options) -> Report {
    let mut found = readers::read(repository);
    let lines = Lines::of(repository);
    let judged = judge::judge(&found, options, &lines);
    let read = count(&found, &judged, repository.paths.len());
    found.unread.append(&mut repository.unread);
    let reported: BTreeSet<_> = found.unread.iter().map(|unread| unread.place.file.clone()).collect();
    for named in repository.named.iter().filter(|named| !reported.contains(&named.file)) {
        if !read.files.contains(&named.file) {
            found.unread(named, "No cluster, topic or client was recognised in this file.");
        }
    }
    let mut unread: Vec<Unread> = found.unread.into_iter().chain(judged.unread).collect();
    let subjects = read.clusters + read.topics + read.producers + read.unread_producers + read.consumers;
    let is_empty = subjects == 0 && unread.is_empty();
    // Whatever is judged adds its version.
    if !options.required.is_empty() && read.versions.is_empty() && unread.is_empty() && !is_empty {
        let place = Place::of_file(&paths.first().map(|path| path.to_string_lossy()).unwrap_or_default());
        let why = "No cluster, topic or client was judged, so --require cannot be checked.".to_owned();
        unread.push(Unread { place, why });
    }
    unread.sort();
    unread.dedup();
    let allowed = judged.allowed + unread.extract_if(.., |unread| lines.allow(UNREAD, &unread.place)).count();
    let (findings, left_out) = (with_notes_for_development(judged.findings, repository), LeftOut::default());
    Report { findings, unread, read, is_empty, left_out, allowed, baseline: None, lines, weak_acks: found.weak_acks }
}

/// Makes notes of the findings in files for development and in samples, unless a profile for production uses the file.
fn with_notes_for_development(mut findings: Vec<Finding>, repository: &Repository) -> Vec<Finding> {
    for finding in findings.iter_mut().filter(|finding| finding.severity != Severity::Note) {
        let mut profiles = finding.causes.iter().filter_map(|(subject, _)| subject.split_once(" with profile"));
        let is_used_in_production = profiles.any(|(_, names)| names.split([' ', ',']).any(is_for_production));
        if !is_used_in_production && repository.is_for_development(Path::new(&*finding.place.file)) {
            finding.severity = Severity::Note;
            finding.message += " By its path, the file is for development, or a sample.";
        }
    }
    findings.sort_by(|one, other| (one.severity, &one.place).cmp(&(other.severity, &other.place)));
    findings
}

/// Lints the files that are left out by themselves, so that they cannot affect the others.
fn count_left_out(mut repository: Repository, kept: &Report, options: &Options) -> LeftOut {
    if repository.paths.is_empty() {
        return LeftOut::default();
    }
    let mut report = examine(&mut repository, &[], options);
    // Each side may have loaded files of the other that it depends on.
    let paths = repository.paths.iter().filter(|path| !kept.read.files.contains(&*path.to_string_lossy()));
    let files: HashSet<&Path> = paths.map(PathBuf::as_path).collect();
    report.findings.retain(|finding| files.contains(Path::new(&*finding.place.file)));
    report.unread.retain(|unread| files.contains(Path::new(&*unread.place.file)));
    let findings = report.count(Severity::Error) + report.count(Severity::Warning);
    LeftOut { files: files.len(), findings, unread: report.grouped_unread().len() }
}

fn count(found: &Found, judged: &Judged, files_seen: usize) -> Read {
    let places =
        found.configs().map(|config| &config.place).chain(found.claimed()).cloned().chain(found.understood_lines());
    let clusters: HashSet<_> = found.clusters.iter().map(Cluster::identity).collect();
    let larger: HashSet<_> = found.clusters.iter().filter(|one| !one.is_single()).map(Cluster::identity).collect();
    let is_fragment = |config: &Config| {
        config.is_partial && config.entries.iter().all(|entry| !entry.resembles(ACKS) || entry.place().is_none())
    };
    let producers = found.applications.iter().flat_map(|application| &application.producer);
    let producers = producers.filter(|config| !(found.has_producers_in_code && is_fragment(config))).count();
    Read {
        files_seen,
        files: places.map(|place| place.file).collect(),
        clusters: clusters.len(),
        single_brokers: clusters.len() - larger.len(),
        topics: found.topics.len(),
        single_broker_topics: judged.single_broker_topics,
        producers: judged.producers,
        unread_producers: producers.saturating_sub(judged.producers) + found.unread_producers.len(),
        consumers: found.applications.iter().filter(|application| application.consumer.is_some()).count(),
        versions: judged.versions.clone(),
    }
}
