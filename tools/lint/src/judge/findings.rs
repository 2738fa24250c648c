//! Collects findings, and merges those that one repair removes.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::guarantees::advice::{Anomaly, Log};
use bellwether_model::replication::Acks;

use crate::checks::{Check, Finding, Severity};
use crate::claim::Claim;
use crate::clients::SEVERAL;
use crate::found::Config;
use crate::lines::Lines;
use crate::place::{Place, printable};
use crate::settings::{Entry, Origin};

/// A setting that allows an anomaly.
pub(super) struct Problem<'a> {
    pub(super) check: Check,
    pub(super) severity: Severity,
    pub(super) claim: Claim,
    /// The cluster, topic or application.
    pub(super) subject: &'a str,
    pub(super) place: Place,
    /// What can happen, as a clause that starts a sentence.
    pub(super) consequence: &'static str,
    /// What the subject has, such as `acks=1 (the default of SmallRye)`.
    pub(super) cause: String,
    /// The same without any wording, such as `acks=1`. Empty if no setting is at fault.
    pub(super) setting: String,
    pub(super) fix: Option<String>,
}

/// A finding, and everything that it applies to.
struct Merged<'a> {
    first: Problem<'a>,
    /// Each subject with its setting.
    causes: BTreeSet<(&'a str, String)>,
}

pub(super) struct Findings<'a> {
    lines: &'a Lines,
    problems: BTreeMap<(Place, Check, Option<String>), Merged<'a>>,
    remarks: BTreeMap<(Place, Check, String), Option<String>>,
    allowed: BTreeSet<(Place, Check)>,
}

impl<'a> Findings<'a> {
    pub(super) fn new(lines: &'a Lines) -> Self {
        Findings { lines, problems: BTreeMap::new(), remarks: BTreeMap::new(), allowed: BTreeSet::new() }
    }

    /// Returns false if a comment accepts the problem.
    pub(super) fn add(&mut self, problem: Problem<'a>) -> bool {
        if self.is_allowed(problem.check, &problem.place) {
            return false;
        }
        let key = (problem.place.clone(), problem.check, problem.fix.clone());
        let (cause, severity) = ((problem.subject, problem.setting.clone()), problem.severity);
        let merged = self.problems.entry(key).or_insert(Merged { first: problem, causes: BTreeSet::new() });
        merged.first.severity = merged.first.severity.min(severity);
        merged.causes.insert(cause);
        true
    }

    /// Adds a finding that is not about an anomaly.
    pub(super) fn remark(&mut self, check: Check, place: &Place, message: String, fix: Option<String>) {
        if !self.is_allowed(check, place) {
            self.remarks.insert((place.clone(), check, message), fix);
        }
    }

    fn is_allowed(&mut self, check: Check, place: &Place) -> bool {
        let is_allowed = self.lines.allow(&check.id(), place);
        if is_allowed {
            self.allowed.insert((place.clone(), check));
        }
        if is_allowed && self.lines.has_comment_in_value(place) {
            let message = "Java reads a comment after a value as part of the value.".to_owned();
            let fix = "move the comment to the line above".to_owned();
            self.remarks.insert((place.clone(), Check::IgnoredSetting, message), Some(fix));
        }
        is_allowed
    }

    /// The findings in the order of a report, and how many were accepted.
    pub(super) fn finish(self) -> (Vec<Finding>, usize) {
        let problems = self.problems.into_values().map(|Merged { first, causes }| {
            let causes: Vec<_> = causes.into_iter().map(|(subject, setting)| (subject.to_owned(), setting)).collect();
            let has = match causes.chunk_by(|one, other| one.0 == other.0).count() - 1 {
                0 if first.subject.starts_with("the topics") => " have".to_owned(),
                0 => " has".to_owned(),
                1 => " and 1 other have".to_owned(),
                others => format!(" and {others} others have"),
            };
            let Problem { check, severity, place, fix, claim, consequence, subject, cause, .. } = first;
            let message = format!("{consequence}, because {}{has} {cause}.", printable(subject));
            Finding { check, severity, place, message, fix, claim: Some(claim), causes }
        });
        let remarks = self.remarks.into_iter().map(|((place, check, message), fix)| Finding {
            check,
            severity: check.severity(),
            place,
            message,
            fix,
            claim: check.example(),
            causes: Vec::new(),
        });
        let mut all: Vec<Finding> = problems.chain(remarks).collect();
        all.sort_by(|one, other| (one.severity, &one.place).cmp(&(other.severity, &other.place)));
        (all, self.allowed.len())
    }
}

pub(super) fn consequence(claim: &Claim) -> &'static str {
    let producer = &claim.setup.producer;
    match claim.anomaly {
        Anomaly::Lost(Log::Topic) if producer.acks == Acks::None => "A record can be lost without any error",
        Anomaly::Lost(Log::Topic) => "An acknowledged record can be lost",
        Anomaly::Lost(Log::Offsets) => "A committed offset can be lost",
        Anomaly::Lost(Log::Transactions) => "A transaction's state can be lost",
        Anomaly::Repeated => "A retry can write a record twice",
        Anomaly::Reordered => "A retry can reorder records",
        Anomaly::Missed => "A consumer group can miss a record",
        Anomaly::Twice if producer.transactional => "A record's output can appear twice",
        Anomaly::Twice => "A record can be processed twice",
    }
}

/// `KEY=VALUE` for the setting `name` in the words of a user's file. `entry` is the setting's present source.
pub(super) fn written(config: &Config, entry: Option<&Entry>, name: &str, value: &str) -> String {
    let (key, value) = config.spelling.spell(name, value);
    let key = entry.filter(|entry| entry.place().is_some()).map_or(key.as_str(), Entry::written_key);
    printable(&format!("{key}={value}"))
}

/// `KEY=VALUE`, wherever the value comes from and however a file spells the key.
pub(super) fn plain(entry: &Entry) -> String {
    format!("{}={}", entry.key, entry.word())
}

/// A setting with its present value. A default also names whose default it is.
pub(super) fn present(config: &Config, entry: &Entry) -> String {
    let setting = written(config, Some(entry), &entry.key, entry.value.trim());
    match &entry.origin {
        Origin::Line(..) => setting,
        origin if entry.value == SEVERAL => format!("{} above 1 ({origin})", entry.key),
        // Kafka's own name is shorter, and is the one to look up.
        origin => format!("{}={} ({origin})", entry.key, printable(&entry.value)),
    }
}
