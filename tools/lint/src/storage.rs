//! Reads the settings that decide where records are stored and for how long: racks, flushing and retention.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::guarantees::advice::Log;

use crate::found::Cluster;
use crate::server::{CLEANUP, log_of};
use crate::settings::Entry;

const RACK: &str = "broker.rack";
pub(crate) const FLUSH: &str = "flush.messages";
const LOG_FLUSH: &str = "log.flush.interval.messages";
pub(crate) const RETENTION_MS: &str = "retention.ms";
pub(crate) const RETENTION_BYTES: &str = "retention.bytes";

/// Kafka's default retention: seven days.
const DEFAULT_RETENTION_MS: i64 = 7 * 86_400_000;
/// The settings for the time of retention, each with its unit in ms. The first one that is set applies.
const RETENTION_TIMES: [(&str, i64); 4] =
    [(RETENTION_MS, 1), ("log.retention.ms", 1), ("log.retention.minutes", 60_000), ("log.retention.hours", 3_600_000)];
const RETENTION_SIZES: [&str; 2] = [RETENTION_BYTES, "log.retention.bytes"];

pub(crate) const UNREAD_RECORDS: &str = "a consumer that falls behind misses the records that retention deletes";

/// A way to lose records that no number of replicas prevents.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Hazard {
    /// Why records are lost, as a sentence.
    pub cause: String,
    /// The change that removes the cause.
    pub fix: &'static str,
}

impl Hazard {
    /// `place` says where the storage is declared.
    pub(crate) fn ephemeral_storage(place: impl std::fmt::Display) -> Hazard {
        let cause =
            format!("The storage is ephemeral ({place}), so all replicas go if their pods are replaced together.");
        Hazard { cause, fix: "persistent volumes" }
    }

    fn offsets_are_deleted() -> Hazard {
        let cause = format!("With {CLEANUP}=delete, retention removes the last commit of a quiet partition.");
        Hazard { cause, fix: "cleanup.policy=compact for __consumer_offsets" }
    }
}

/// What the files, the options or a running cluster say about storage.
#[derive(Default)]
pub(crate) struct Storage {
    /// The number of racks.
    pub(crate) racks: Option<u32>,
    /// For each topic of a running cluster, the most replicas that a partition has in one rack.
    pub(crate) largest_shares: BTreeMap<String, u32>,
    /// Whether a topic flushes each record, unless its own settings say otherwise.
    pub(crate) flushes_by_default: bool,
    /// The topics whose own settings say whether they flush each record.
    pub(crate) flushing: BTreeMap<String, bool>,
    /// What threatens all topics.
    pub(crate) ephemeral: Option<Hazard>,
    /// What threatens `__consumer_offsets`.
    pub(crate) of_offsets: Option<Hazard>,
}

impl Storage {
    pub(crate) fn add_topic(&mut self, name: &str, entries: &[Entry]) {
        self.flushing.extend(flushes(entries).map(|flushes| (name.to_owned(), flushes)));
        if log_of(name) == Log::Offsets && deleting_policy(entries).is_some() {
            self.of_offsets = Some(Hazard::offsets_are_deleted());
        }
    }

    pub(crate) fn hazard(&self, log: Log) -> Option<&Hazard> {
        self.ephemeral.as_ref().or(self.of_offsets.as_ref().filter(|_| log == Log::Offsets))
    }

    /// Whether each of these topics flushes each record. Without names, whether a new topic does.
    pub(crate) fn all_flush(&self, topics: &[String]) -> bool {
        let flushes = |name| self.flushing.get(name).copied().unwrap_or(self.flushes_by_default);
        if topics.is_empty() { self.flushes_by_default } else { topics.iter().all(flushes) }
    }

    /// The worst spread over racks among these topics, which have this many replicas.
    pub(crate) fn racks_of(&self, topics: &[String], replicas: u32) -> Option<Racks> {
        let striped = Racks::striped(self.racks?, replicas);
        let share = |name| self.largest_shares.get(name).copied().unwrap_or(striped.largest_share);
        Some(Racks { largest_share: topics.iter().map(share).max().unwrap_or(striped.largest_share), ..striped })
    }
}

/// How a topic's replicas are spread over racks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Racks {
    /// The number of racks in the cluster.
    pub count: u32,
    /// The most replicas that one partition has in one rack.
    pub largest_share: u32,
}

impl Racks {
    /// Kafka's placement, if each rack has enough brokers (`StripedReplicaPlacer`).
    pub(crate) fn striped(count: u32, replicas: u32) -> Racks {
        Racks { count, largest_share: replicas.div_ceil(count) }
    }
}

fn last<'a>(entries: &'a [Entry], name: &str) -> Option<&'a Entry> {
    entries.iter().rfind(|entry| entry.key == name)
}

fn number(entry: &Entry) -> Option<i64> {
    entry.word().parse().ok()
}

/// The line with a broker's rack.
pub(crate) fn rack_of(broker: &Cluster) -> Option<&Entry> {
    last(&broker.config.entries, RACK)
}

/// The number of racks of a cluster, if the files describe several brokers and name the rack of each.
pub(crate) fn count_racks(brokers: &[&Cluster]) -> Option<u32> {
    let name = |broker: &&Cluster| rack_of(broker).filter(|rack| rack.value.is_known()).map(Entry::word);
    let racks: BTreeSet<String> = brokers.iter().map(name).collect::<Option<_>>()?;
    u32::try_from(racks.len()).ok().filter(|_| brokers.len() > 1)
}

/// Whether the settings of a broker or a topic flush each record. `None` if they do not say.
pub(crate) fn flushes(entries: &[Entry]) -> Option<bool> {
    last(entries, FLUSH).or_else(|| last(entries, LOG_FLUSH)).map(|entry| number(entry) == Some(1))
}

/// The setting of a broker or a topic that deletes records sooner than Kafka's defaults do.
pub(crate) fn short_retention(entries: &[Entry]) -> Option<&Entry> {
    let time = RETENTION_TIMES.iter().find_map(|(name, unit)| Some((last(entries, name)?, *unit)));
    let is_short = |(entry, unit): &(&Entry, i64)| {
        number(entry).is_some_and(|count| (0..DEFAULT_RETENTION_MS).contains(&count.saturating_mul(*unit)))
    };
    let size = RETENTION_SIZES.iter().find_map(|name| last(entries, name));
    time.filter(is_short).map(|(entry, _)| entry).or(size.filter(|entry| number(entry).is_some_and(|bytes| bytes >= 0)))
}

/// The cleanup policy of a topic, if it lets retention delete records.
pub(crate) fn deleting_policy(entries: &[Entry]) -> Option<&Entry> {
    last(entries, CLEANUP).filter(|policy| policy.word().contains("delete"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::place::Place;

    fn shortening_key(settings: &[(&str, &str)]) -> Option<String> {
        let place = Place::of_file("server.properties");
        let entries = Vec::from_iter(settings.iter().map(|(key, value)| Entry::at(&place, key, value)));
        short_retention(&entries).map(|entry| entry.key.clone())
    }

    #[test]
    fn kafkas_default_retention_and_unlimited_retention_are_not_short() {
        assert_eq!(shortening_key(&[("log.retention.hours", "168"), ("log.retention.bytes", "-1")]), None);
        assert_eq!(shortening_key(&[("retention.ms", "-1")]), None);
    }

    #[test]
    fn the_smallest_unit_decides_the_time_of_retention() {
        assert_eq!(shortening_key(&[("log.retention.ms", "-1"), ("log.retention.hours", "1")]), None);
        let minutes = shortening_key(&[("log.retention.minutes", "1"), ("log.retention.hours", "168")]);
        assert_eq!(minutes.as_deref(), Some("log.retention.minutes"));
    }

    #[test]
    fn any_limit_on_the_size_shortens_retention() {
        assert_eq!(shortening_key(&[("retention.bytes", "1000000000")]).as_deref(), Some("retention.bytes"));
    }
}
