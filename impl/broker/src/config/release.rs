//! bellwether.kafka.version: a node that offers only the APIs, versions and features of one release of Kafka.

use bellwether_core::{FEATURES, Feature, MetadataImage};
use bellwether_wire::VersionRange;
use bellwether_wire::messages::ApiKey;
use bellwether_wire::metadata::{FeatureLevelRecord, KafkaRecord};
use bytes::Bytes;

use super::{Config, ConfigError};

pub(super) const SETTING: &str = "bellwether.kafka.version";

const ELR: &str = "eligible.leader.replicas.version";
pub(crate) const METADATA_VERSION: &str = "metadata.version";
pub(crate) const SHARE_VERSION: &str = "share.version";

/// A release of Apache Kafka.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Release {
    V3_9,
    V4_0,
    V4_1,
    V4_2,
    V4_3,
    V4_4,
}

use Release::*;

const NAMES: [(&str, Release); 6] =
    [("3.9", V3_9), ("4.0", V4_0), ("4.1", V4_1), ("4.2", V4_2), ("4.3", V4_3), ("4.4", V4_4)];

/// Our versions that are newer than Kafka 3.9, each with the release that added it.
const ADDED_VERSIONS: &[(ApiKey, i16, Release)] = &[
    (ApiKey::Produce, 12, V4_0),
    (ApiKey::Produce, 13, V4_1),
    (ApiKey::Fetch, 18, V4_1),
    (ApiKey::ListOffsets, 10, V4_0),
    (ApiKey::Metadata, 13, V4_0),
    (ApiKey::DescribeGroups, 6, V4_0),
    (ApiKey::EndTxn, 5, V4_0),
    (ApiKey::TxnOffsetCommit, 5, V4_0),
    (ApiKey::AlterPartitionReassignments, 1, V4_1),
    (ApiKey::UpdateFeatures, 2, V4_0),
    (ApiKey::DescribeCluster, 2, V4_0),
    (ApiKey::ListTransactions, 2, V4_1),
    (ApiKey::ConsumerGroupHeartbeat, 1, V4_0),
    (ApiKey::ConsumerGroupDescribe, 1, V4_0),
    (ApiKey::ListConfigResources, 1, V4_1),
    (ApiKey::ListOffsets, 11, V4_2),
    (ApiKey::OffsetCommit, 10, V4_2),
    (ApiKey::OffsetFetch, 10, V4_2),
    (ApiKey::WriteTxnMarkers, 2, V4_2),
    (ApiKey::AddRaftVoter, 1, V4_2),
    (ApiKey::DescribeLogDirs, 5, V4_3),
    (ApiKey::BrokerHeartbeat, 2, V4_3),
    (ApiKey::ApiVersions, 5, V4_4),
    (ApiKey::TxnOffsetCommit, 6, V4_4),
    (ApiKey::DeleteGroups, 3, V4_4),
    (ApiKey::ShareGroupHeartbeat, 1, V4_1),
    (ApiKey::ShareGroupDescribe, 1, V4_1),
    (ApiKey::ShareFetch, 1, V4_1),
    (ApiKey::ShareFetch, 2, V4_2),
    (ApiKey::ShareAcknowledge, 1, V4_1),
    (ApiKey::ShareAcknowledge, 2, V4_2),
    (ApiKey::InitializeShareGroupState, 0, V4_1),
    (ApiKey::ReadShareGroupState, 0, V4_1),
    (ApiKey::WriteShareGroupState, 0, V4_1),
    (ApiKey::WriteShareGroupState, 1, V4_2),
    (ApiKey::DeleteShareGroupState, 0, V4_1),
    (ApiKey::ReadShareGroupStateSummary, 0, V4_1),
    (ApiKey::ReadShareGroupStateSummary, 1, V4_2),
    (ApiKey::DescribeShareGroupOffsets, 0, V4_1),
    (ApiKey::DescribeShareGroupOffsets, 1, V4_2),
    (ApiKey::AlterShareGroupOffsets, 0, V4_1),
    (ApiKey::DeleteShareGroupOffsets, 0, V4_1),
];

/// The same for features.
const ADDED_FEATURES: &[(&str, Release)] =
    &[(ELR, V4_0), ("group.version", V4_0), (SHARE_VERSION, V4_1), ("transaction.version", V4_0)];

impl Release {
    /// Reads `3.9` or `3.9.1`. The number of the patch release is ignored.
    fn named(text: &str) -> Option<Release> {
        let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        let is_patch = |rest: &str| rest.is_empty() || rest.strip_prefix('.').is_some_and(is_number);
        NAMES.iter().find(|(name, _)| text.strip_prefix(name).is_some_and(is_patch)).map(|(_, release)| *release)
    }

    /// The first version of this API that is too new for the release.
    fn first_missing(self, key: ApiKey) -> Option<i16> {
        if NAMES.last().is_some_and(|(_, newest)| self == *newest) {
            return None;
        }
        let missing = ADDED_VERSIONS.iter().filter(|(api, _, since)| *api == key && *since > self);
        missing.map(|(_, version, _)| *version).min()
    }

    /// Whether one of our versions is too new for the release.
    pub(crate) fn lacks_version(self, key: ApiKey, version: i16) -> bool {
        self.first_missing(key).is_some_and(|first| version >= first)
    }

    /// The versions among ours that the release has, if any.
    pub(crate) fn versions(self, ours: &VersionRange) -> Option<VersionRange> {
        let max = self.first_missing(ours.key).map_or(ours.max, |first| first - 1);
        (max >= ours.min).then_some(VersionRange { max, ..*ours })
    }

    /// Whether one of our features is too new for the release.
    pub(crate) fn lacks_feature(self, name: &str) -> bool {
        ADDED_FEATURES.iter().any(|(feature, since)| *feature == name && *since > self)
    }

    /// Whether group.share.enable turns share groups on, whatever `share.version` is.
    pub(crate) fn has_share_switch(self) -> bool {
        matches!(self, V4_1 | V4_2)
    }

    /// Whether a listener that checks signed tokens must be configured with their issuer and audience.
    pub(crate) fn demands_token_claims(self) -> bool {
        self >= V4_4
    }

    /// The highest level of a feature that both we and the release support. For `metadata.version` it is the release's
    /// own level, because tools derive a cluster's version from it. deviation[broker.bootstrap-features]
    pub(crate) fn highest_level(self, feature: &Feature) -> i16 {
        match (feature.name, self) {
            (METADATA_VERSION, V3_9) => 21,
            (METADATA_VERSION, V4_0) => 25,
            (METADATA_VERSION, V4_1) => 27,
            (METADATA_VERSION, V4_2) => 29,
            (METADATA_VERSION, V4_3) => 30,
            (METADATA_VERSION, V4_4) => 33,
            _ if self.lacks_feature(feature.name) => 0,
            (SHARE_VERSION, V4_1 | V4_2 | V4_3) => 1,
            _ => feature.levels.1,
        }
    }

    /// The level of a feature as reported to clients.
    pub(crate) fn level(self, feature: &Feature, image: &MetadataImage) -> i16 {
        let highest = self.highest_level(feature);
        if feature.name == METADATA_VERSION { highest } else { image.level_of(feature).min(highest) }
    }

    /// The records that switch off in a new cluster what the release lacks, or has only as a preview.
    pub(crate) fn initial_records(self) -> impl Iterator<Item = Bytes> {
        FEATURES.iter().filter_map(move |feature| {
            let feature_level = match (feature.name, self) {
                (SHARE_VERSION, V4_1) => 0,
                (SHARE_VERSION, V4_2 | V4_3) => 1,
                (name, _) => self.lacks_feature(name).then_some(0)?,
            };
            KafkaRecord::FeatureLevel(FeatureLevelRecord { name: feature.name.into(), feature_level }).encode().ok()
        })
    }
}

/// Checks a value of the setting, and applies the release's default for eligible leader replicas.
pub(super) fn set(config: &mut Config, value: &str) -> Result<(), String> {
    let names = || NAMES.map(|(name, _)| name).join(", ");
    let release = Release::named(value).ok_or_else(|| format!("'{value}' is not one of {}", names()))?;
    if !config.given.contains_key(ELR) {
        config.elr = release >= V4_1;
    }
    Ok(())
}

impl Config {
    /// The release whose APIs and features are offered. The newest one hides nothing.
    pub(crate) fn release(&self) -> Release {
        self.given.get(SETTING).and_then(|text| Release::named(text)).unwrap_or(V4_4)
    }

    pub(super) fn check_release(&self) -> Result<(), ConfigError> {
        if self.elr && self.release().lacks_feature(ELR) {
            return self.refuse(ELR, &format!("this needs Kafka 4.0, but {SETTING} is older"));
        }
        Ok(())
    }
}
