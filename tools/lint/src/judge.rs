//! Asks the model of Apache Kafka about each cluster, topic and application, and turns its repairs into findings.
//!
//! Each of them is judged by itself, with safe settings for everything else. The model names the fewest changes that
//! rule out an anomaly. A finding stands at the line that such a change would edit.

mod applications;
mod compaction;
mod development;
mod findings;
pub(crate) mod membership;
mod replication;
mod storage;
#[cfg(test)]
mod tests;
mod values;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::rc::Rc;

use bellwether_model::guarantees::advice::{Advisor, Anomaly, Answer, Log, Possibility, Topic};
use bellwether_model::kafka::Protocol;

use self::development::Development;
use self::findings::Findings;
use self::membership::Membership;
use crate::checks::{Check, Finding, Severity};
use crate::claim::{Claim, Guarantee};
use crate::found::Found;
use crate::lines::Lines;
use crate::place::{Place, Unread};
use crate::version::Version;

/// What the user asks for.
#[derive(Default)]
pub struct Options {
    /// The version of a cluster whose files name none.
    pub version: Option<Version>,
    /// The guarantees whose warnings become errors.
    pub required: Vec<Guarantee>,
}

pub(crate) struct Judged {
    pub(crate) findings: Vec<Finding>,
    pub(crate) unread: Vec<Unread>,
    pub(crate) allowed: usize,
    pub(crate) versions: BTreeSet<Version>,
    /// How many producers have a known acks.
    pub(crate) producers: usize,
    /// How many topics were not judged, because they are on a single broker.
    pub(crate) single_broker_topics: usize,
}

struct Judge<'a> {
    options: &'a Options,
    advisor: Advisor<'static>,
    /// The answers so far. The key is the `Debug` form of the claim, whose parts lack `Hash`.
    answers: HashMap<String, Rc<Answer>>,
    /// What the model of compaction says, for topics with several replicas and with one.
    may_resurrect: HashMap<bool, bool>,
    /// The settings that have got a warning. One line gets one, however many topics inherit it.
    warned_of: BTreeSet<(Place, String)>,
    findings: Findings<'a>,
    unread: Vec<Unread>,
    versions: BTreeSet<Version>,
    /// Whether the one note about Kafka's own defects has been given.
    has_noted_defects: bool,
}

pub(crate) fn judge(found: &Found, options: &Options, lines: &Lines) -> Judged {
    let mut judge = Judge {
        options,
        advisor: Advisor::with_all_records(),
        answers: HashMap::new(),
        may_resurrect: HashMap::new(),
        warned_of: BTreeSet::new(),
        findings: Findings::new(lines),
        unread: Vec::new(),
        versions: BTreeSet::new(),
        has_noted_defects: false,
    };
    for (place, message) in &found.ignored {
        judge.findings.remark(Check::IgnoredSetting, place, message.clone(), None);
    }
    let clusters: Vec<_> = found.clusters.iter().map(|cluster| judge.cluster(cluster)).collect();
    let mut brokers_by_cluster = BTreeMap::new();
    for (broker, home) in found.clusters.iter().zip(&clusters).filter_map(|(one, home)| Some((one, home.as_ref()?))) {
        brokers_by_cluster.entry(broker.identity()).or_insert((home.setup, Vec::new())).1.push(broker);
    }
    brokers_by_cluster.values().for_each(|(setup, brokers)| judge.racks(brokers, setup.topic, setup.elr));
    let membership = Membership::of(&found.clusters);
    let unknown = judge.unknown_cluster(found);
    let named = |reference: Option<&str>, place| reference.map_or(&[][..], |name| membership.named(name, place));
    let homes = |named: &[usize]| {
        let positions = if named.is_empty() { membership.only() } else { named };
        let homes: Vec<_> = positions.iter().filter_map(|nth| clusters[*nth].as_ref()).collect();
        if homes.is_empty() { unknown.iter().collect() } else { homes }
    };
    let mut development = Development::of(&found.clusters, lines);
    let (mut producers, mut single_broker_topics) = (0, 0);
    for topic in &found.topics {
        let named = named(topic.cluster.as_deref(), &topic.config.place);
        if replication::fits_one_broker(topic) && development.holds(topic, named) {
            single_broker_topics += 1;
            continue;
        }
        for home in homes(named) {
            judge.topic(topic, home);
        }
    }
    for application in &found.applications {
        let Some(config) = application.producer.as_ref().or(application.consumer.as_ref()) else { continue };
        let mut is_known = false;
        for home in homes(named(application.cluster.as_deref(), &config.place)) {
            is_known |= judge.application(application, home);
        }
        producers += usize::from(is_known);
    }
    let (findings, allowed) = judge.findings.finish();
    Judged { findings, unread: judge.unread, allowed, versions: judge.versions, producers, single_broker_topics }
}

impl Judge<'_> {
    /// The answer for Apache Kafka. `place` is where the claim's subject is described.
    fn ask(&mut self, claim: &Claim, place: &Place) -> Rc<Answer> {
        // Larger numbers give the same answers.
        let mut same = *claim;
        for topic in [&mut same.setup.topic, &mut same.setup.offsets, &mut same.setup.transactions] {
            *topic = Topic { replicas: topic.replicas.min(3), min_isr: topic.min_isr.min(3), ..*topic };
        }
        let producer = &mut same.setup.producer;
        producer.in_flight = producer.in_flight.min(6);
        let answer = || Rc::new(same.answer(&mut self.advisor, Protocol::Kafka44));
        let answer = self.answers.entry(format!("{same:?}")).or_insert_with(answer).clone();
        if answer.possibility == Possibility::Undecided {
            self.unread.push(Unread { place: place.clone(), why: "The models could not decide.".to_owned() });
        }
        let defect = answer.on_kafka.or(answer.finding.filter(|_| answer.remedy.is_none()));
        if let Some(defect) = defect.filter(|_| !self.has_noted_defects && claim.anomaly == Anomaly::Lost(Log::Topic)) {
            self.has_noted_defects = true;
            let message = format!(
                "Even with safe settings, Apache Kafka {} can lose an acknowledged record: {}.",
                Version::NEWEST,
                defect.cause
            );
            self.findings.remark(Check::KafkaDefects, &Place::of_file(&place.file), message, None);
        }
        answer
    }

    fn is_required(&self, anomaly: Anomaly) -> bool {
        self.options.required.iter().any(|guarantee| guarantee.forbids(anomaly))
    }

    fn severity(&self, check: Check, anomaly: Anomaly) -> Severity {
        if self.is_required(anomaly) { Severity::Error } else { check.severity() }
    }
}

/// Whether settings allow the anomaly. If only a defect of Kafka does, and no setting helps, they do not count as such.
fn is_problem(answer: &Answer) -> bool {
    answer.possibility == Possibility::May && (answer.remedy.is_some() || answer.finding.is_none())
}
