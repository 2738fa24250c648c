//! Judges how clusters and topics replicate their records.

use bellwether_model::guarantees::advice::{self, Anomaly, Change, Log, Setup, availability};
use bellwether_model::replication::Acks;

use super::findings::{Problem, consequence, plain, present, written};
use super::values::is_certain;
use super::{Judge, is_problem};
use crate::checks::{Check, SAFE};
use crate::claim::Claim;
use crate::clients::Client;
use crate::found::{Cluster, Config, Found, Topic};
use crate::place::{Place, printable};
use crate::server::{self, MIN_ISR, REPLICATION_FACTOR, UNCLEAN};
use crate::settings::{Entry, Notes};
use crate::version::Version;

/// The cluster that topics and applications are judged against.
pub(super) struct Home<'a> {
    /// `None` for the safe cluster that stands in for one that the files do not describe.
    cluster: Option<&'a Cluster>,
    pub(super) setup: Setup,
    pub(super) version: Version,
    /// Where a finding about its version stands.
    version_place: Place,
    notes: Notes,
}

/// The first version in which a reassignment completes although a replica that stays is down (KAFKA-19975).
const COMPLETES_EARLY: Version = Version(4, 3);

/// A setting, with the name and the configuration of the cluster or topic that has it.
type Source<'a, 'e> = (&'a String, &'a Config, &'e Entry);

impl<'a> Home<'a> {
    fn source(&self, name: &str) -> Option<Source<'a, '_>> {
        self.cluster.zip(self.notes.source(name)).map(|(cluster, entry)| (&cluster.name, &cluster.config, entry))
    }
}

fn own_source<'a, 'e>(topic: Option<(&'a Topic, &'e Notes)>, name: &str) -> Option<Source<'a, 'e>> {
    topic.and_then(|(topic, notes)| Some((&topic.name, &topic.config, notes.source(name)?)))
}

/// A replication factor that cannot be read may be above 1, so such a topic must name the broker.
pub(super) fn fits_one_broker(topic: &Topic) -> bool {
    let replicas = topic.config.entries.iter().rfind(|entry| entry.is(REPLICATION_FACTOR));
    replicas.is_none_or(|entry| entry.word().parse::<i64>().map_or(topic.cluster.is_some(), |replicas| replicas <= 1))
}

impl<'a> Judge<'a> {
    /// Judges a cluster's defaults for new topics, and its internal topics. `None` if it is not judged.
    pub(super) fn cluster(&mut self, cluster: &'a Cluster) -> Option<Home<'a>> {
        let (config, name) = (&cluster.config, printable(&cluster.name));
        let (version, version_place) = cluster.version(self.options.version);
        let version_place = version_place.unwrap_or(&config.place).clone();
        let notes = Notes::default();
        let mut home = Home { cluster: Some(cluster), setup: SAFE, version, version_place, notes };
        if cluster.is_single() {
            let message =
                format!("Replication is not checked for {name}: with one broker, it is taken for development.");
            self.findings.remark(Check::SingleBroker, &config.place, message, None);
            return None;
        }
        self.versions.insert(version);
        if !version.is_covered() {
            let nearest = version.clamp(Version::OLDEST, Version::NEWEST);
            let message = format!("Kafka {version} is not modelled, so {name} is judged like {nearest}.");
            self.findings.remark(Check::NotModelled, &home.version_place, message, None);
        }
        if let Some(place) = cluster.zookeeper.as_ref().filter(|_| server::zookeeper(&config.entries).is_none()) {
            let message = format!("ZooKeeper is not modelled, so {name} is judged as if it used KRaft.");
            self.findings.remark(Check::NotModelled, place, message, None);
        }
        let (server, notes) = self.interpret(config, |entries, notes| server::server(entries, version, notes))?;
        let server::Server { topic, offsets, transactions, elr, kip_890 } = server;
        self.require_all(Anomaly::Lost(Log::Topic), &cluster.name, config);
        (home.setup, home.notes) = (Setup { topic, offsets, transactions, elr, kip_890, ..SAFE }, notes);
        for log in [Log::Topic, Log::Offsets, Log::Transactions] {
            self.log(log, home.setup, &home, None);
        }
        self.default_retention(&cluster.name, config, offsets.replicas);
        self.short_retention(&cluster.name, config);
        self.ephemeral_storage(cluster);
        Some(home)
    }

    /// The safe cluster for topics and applications whose own is unknown. `None` if there are none of either.
    pub(super) fn unknown_cluster(&self, found: &Found) -> Option<Home<'a>> {
        let version = self.options.version.unwrap_or(Version::NEWEST);
        let setup = Setup { elr: version.elr_level() > 0, kip_890: version.transaction_level() > 1, ..SAFE };
        let version_place = Place::of_file(&found.configs().nth(found.clusters.len())?.place.file);
        Some(Home { cluster: None, setup, version, version_place, notes: Notes::default() })
    }

    pub(super) fn topic(&mut self, topic: &'a Topic, home: &Home<'a>) {
        self.versions.insert(home.version);
        let (log, mut setup) = (server::log_of(topic.name.trim_start_matches("topic ")), home.setup);
        let read = |entries, notes: &mut Notes| server::topic(home.setup.log(log), entries, notes);
        let Some((own, notes)) = self.interpret(&topic.config, read) else { return };
        self.require_all(Anomaly::Lost(log), &topic.name, &topic.config);
        (setup.topic, setup.offsets, setup.transactions) = (own, own, own);
        self.log(log, setup, home, Some((topic, &notes)));
        self.topic_retention(&topic.name, &topic.config, home.cluster.map(|cluster| &cluster.config), own.replicas);
        match log {
            Log::Topic => self.short_retention(&topic.name, &topic.config),
            Log::Offsets => self.offsets_cleanup(topic),
            Log::Transactions => {}
        }
    }

    /// Reports each setting that must change so that a log loses nothing.
    fn log(&mut self, log: Log, setup: Setup, home: &Home<'a>, topic: Option<(&'a Topic, &Notes)>) {
        let Some(config) = topic.map(|(topic, _)| &topic.config).or(home.cluster.map(|cluster| &cluster.config)) else {
            return;
        };
        let claim = Claim { client: Client::Java, setup, anomaly: Anomaly::Lost(log) };
        let mut changes = self.ask(&claim, &config.place).remedy.clone().unwrap_or_default();
        // The model proposes three replicas, which a cluster of two brokers cannot hold.
        if home.cluster.is_some_and(|cluster| cluster.brokers == Some(2)) {
            let two = |change: &Change| {
                if let Change::Replicas(log, _) = *change { Change::Replicas(log, 2) } else { *change }
            };
            let fewer: Vec<Change> = changes.iter().map(two).collect();
            if !is_problem(&self.ask(&Claim { setup: setup.changed(&fewer), ..claim }, &config.place)) {
                changes = fewer;
            }
        }
        if changes.is_empty() {
            self.two_replicas(log, setup, home, topic);
        }
        let repaired = setup.changed(&changes).log(log);
        for change in changes {
            let own_name = match change {
                Change::Replicas(..) => REPLICATION_FACTOR,
                Change::MinIsr(..) => MIN_ISR,
                Change::CleanElections(_) => UNCLEAN,
                _ => {
                    self.feature(claim, change, home);
                    continue;
                }
            };
            let Some((name, value)) = server::setting(change) else { continue };
            let own = own_source(topic, own_name);
            let Some((subject, config, entry)) = own.or_else(|| home.source(name)) else { continue };
            if !is_certain(config, Some(entry)) {
                continue;
            }
            let check = Check::of(claim.anomaly, change);
            self.findings.add(Problem {
                check,
                severity: self.severity(check, claim.anomaly),
                claim,
                subject,
                place: entry.place().unwrap_or(&config.place).clone(),
                consequence: consequence(&claim),
                cause: present(config, entry),
                setting: plain(entry),
                fix: Some(fix(config, entry, &value, own.is_some().then_some(repaired))),
            });
        }
    }

    /// Warns of a log that `findings/removed-replica.md` can destroy while only one broker is down. This rests on the
    /// runs on Kafka, because a search of the model does not reach the loss in the time that `lint` has.
    fn two_replicas(&mut self, log: Log, setup: Setup, home: &Home<'a>, topic: Option<(&'a Topic, &Notes)>) {
        // A replica can move only if there is a third broker. Of a cluster that is elsewhere, too little is known.
        let can_move = home.cluster.is_some_and(|cluster| cluster.brokers != Some(2));
        if setup.log(log).replicas != 2 || !setup.elr || !can_move || home.version < COMPLETES_EARLY {
            return;
        }
        let inherited = || home.source(server::setting(Change::Replicas(log, 3))?.0);
        let Some((subject, config, entry)) = own_source(topic, REPLICATION_FACTOR).or_else(inherited) else { return };
        let place = entry.place().unwrap_or(&config.place);
        if is_certain(config, Some(entry)) && self.warned_of.insert((place.clone(), entry.key.clone())) {
            let message = format!(
                "A whole partition can be lost if it is reassigned while one broker is down, because {} has {}.",
                printable(subject),
                present(config, entry)
            );
            self.findings.remark(Check::RemovedReplica, place, message, Some(fix(config, entry, "3", None)));
        }
    }

    /// Reports that a cluster's feature level is too low.
    pub(super) fn feature(&mut self, claim: Claim, change: Change, home: &Home<'a>) {
        let Some((name, level)) = server::setting(change) else { return };
        let entry = home.notes.source(name);
        let lacks = if change == Change::Elr { "no eligible leader replicas" } else { "a transaction.version below 2" };
        let version = home.version;
        let command = format!("kafka-features.sh upgrade --feature {name}={level}");
        let check = Check::of(claim.anomaly, change);
        self.findings.add(Problem {
            check,
            severity: self.severity(check, claim.anomaly),
            claim,
            subject: home.cluster.map_or("the cluster", |cluster| &cluster.name),
            place: entry.and_then(Entry::place).unwrap_or(&home.version_place).clone(),
            consequence: consequence(&claim),
            cause: match entry.and_then(Entry::place) {
                Some(_) => lacks.to_owned(),
                None => format!("{lacks} (the default of Apache Kafka {version})"),
            },
            setting: name.to_owned(),
            fix: Some(match version < Version(4, 0) {
                true => format!("upgrade to Kafka 4.1 or later, and run `{command}`"),
                false => format!("run `{command}`"),
            }),
        });
    }
}

/// `repaired` is the topic after all repairs, if the setting is the topic's own.
fn fix(config: &Config, entry: &Entry, value: &str, repaired: Option<advice::Topic>) -> String {
    let setting = written(config, Some(entry), &entry.key, value);
    match repaired {
        Some(topic) if entry.key == MIN_ISR && availability(topic, Acks::All, true).writes == 0 => {
            format!("set {setting}, and add a replica so that writes continue while one broker is down")
        }
        _ => format!("set {setting}"),
    }
}
