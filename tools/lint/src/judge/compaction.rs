//! Judges how long the replicas of a compacted topic keep tombstones and transaction markers.

use bellwether_model::check::{self, Request};
use bellwether_model::kafka::Protocol;

use super::Judge;
use super::findings::{present, written};
use crate::checks::Check;
use crate::found::Config;
use crate::place::{Unread, printable};
use crate::server::{self, CLEANUP, DELETE_RETENTION, LOG_CLEANUP, LOG_DELETE_RETENTION};
use crate::settings::Entry;

/// Kafka's default for delete.retention.ms: one day. No value is safe, so only a shorter one is reported.
const DEFAULT_MS: u64 = 86_400_000;

/// A setting, and the configuration that it stands in.
type Setting<'a> = (&'a Config, &'a Entry);

fn setting<'a>(config: Option<&'a Config>, name: &str) -> Option<Setting<'a>> {
    Some((config?, config?.entries.iter().rfind(|entry| entry.key == name)?))
}

/// Whether the model of Apache Kafka can bring a deleted key back, with one replica or with several.
fn may_resurrect(is_replicated: bool) -> bool {
    let bound = [("brokers", 1 + u8::from(is_replicated)), ("tombstones", 1), ("shrinks", 1), ("elections", 1)];
    let request = Request {
        models: vec!["compaction".to_owned()],
        protocol: Protocol::Kafka44,
        bound: bound.map(|(key, value)| (key.to_owned(), value.to_string())).into(),
        threads: 1,
        ..Request::default()
    };
    !check::run(&request, None).is_ok_and(|report| report.ok)
}

impl Judge<'_> {
    /// Judges a cluster's default. It applies at least to `__consumer_offsets`, which is always compacted.
    pub(super) fn default_retention(&mut self, name: &str, cluster: &Config, replicas: u32) {
        let subject = format!("the compacted topics of {}, such as __consumer_offsets, have", printable(name));
        self.retention(&subject, setting(Some(cluster), LOG_DELETE_RETENTION), replicas);
    }

    /// Judges a topic. `cluster` has the defaults of its brokers, if the files describe them.
    pub(super) fn topic_retention(&mut self, name: &str, topic: &Config, cluster: Option<&Config>, replicas: u32) {
        let inherited = |name| setting(cluster.filter(|_| !topic.is_partial), name);
        let policy = setting(Some(topic), CLEANUP).or_else(|| inherited(LOG_CLEANUP));
        let is_internal = server::internal_name(server::log_of(name.trim_start_matches("topic "))).is_some();
        // A placeholder may stand for `compact`.
        let is_compacted = policy.is_some_and(|(_, entry)| !["delete", "[delete]", ""].contains(&&*entry.word()));
        if !is_compacted && !is_internal {
            return;
        }
        let retention = setting(Some(topic), DELETE_RETENTION).or_else(|| inherited(LOG_DELETE_RETENTION));
        match policy.filter(|(_, entry)| !is_internal && !server::is_compacted(&entry.word())) {
            None => self.retention(&format!("{} has", printable(name)), retention, replicas),
            Some(policy) if retention.is_some_and(|(_, entry)| !is_long(entry)) && replicas > 1 => {
                self.unresolved(policy)
            }
            Some(_) => {}
        }
    }

    fn retention(&mut self, subject: &str, retention: Option<Setting<'_>>, replicas: u32) {
        let Some((config, entry)) = retention.filter(|(_, entry)| !is_long(entry)) else { return };
        let place = entry.place().unwrap_or(&config.place);
        let is_replicated = replicas > 1;
        if !*self.may_resurrect.entry(is_replicated).or_insert_with(|| may_resurrect(is_replicated)) {
            return;
        }
        if entry.word().parse::<u64>().is_err() {
            return self.unresolved((config, entry));
        }
        if self.warned_of.insert((place.clone(), entry.key.clone())) {
            let message = format!(
                "A deleted key or an aborted record can come back after a replica was away, because {subject} {}.",
                present(config, entry)
            );
            let setting = written(config, Some(entry), &entry.key, &DEFAULT_MS.to_string());
            let fix = format!("set {setting}, or more if a broker can be down for longer than a day");
            self.findings.remark(Check::DeleteRetention, place, message, Some(fix));
        }
    }

    fn unresolved(&mut self, (config, entry): Setting<'_>) {
        let (key, value) = (printable(entry.written_key()), printable(entry.value.trim()));
        let why = format!("{key} is '{value}', which cannot be resolved from the files.");
        self.unread.push(Unread { place: entry.place().unwrap_or(&config.place).clone(), why });
    }
}

fn is_long(retention: &Entry) -> bool {
    retention.word().parse::<u64>().is_ok_and(|ms| ms >= DEFAULT_MS)
}
