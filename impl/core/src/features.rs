//! Features: what the nodes of a cluster agree on (KIP-584), and the levels that this version supports.

use crate::{MetadataImage, MetadataRecord};

/// A feature, with the levels that this version supports.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Feature {
    /// Kafka's name for it.
    pub name: &'static str,
    /// The lowest and the highest level.
    pub levels: (i16, i16),
    /// The level of a new cluster.
    pub(crate) initial: i16,
    /// Whether UpdateFeatures can change it with a record.
    pub(crate) changeable: bool,
}

const fn fixed(name: &'static str, levels: (i16, i16)) -> Feature {
    Feature { name, levels, initial: levels.1, changeable: false }
}

/// Its level comes from the configuration, until UpdateFeatures changes it.
pub(crate) const ELR: &str = "eligible.leader.replicas.version";
/// Level 1 is a quorum whose voters can change (KIP-853). The quorum's control records hold the level.
pub(crate) const KRAFT: &str = "kraft.version";
/// The version of the metadata records. The controller writes those of the highest level
/// (`MetadataVersion.IBP_4_1_IV1`).
pub(crate) const METADATA: Feature = fixed("metadata.version", (7, 27));
/// The level that allows groups of the consumer protocol (KIP-848).
const GROUP: &str = "group.version";
/// Level 1 allows share groups (KIP-932), and level 2 their dead-letter topics (KIP-1191).
const SHARE: Feature = Feature { name: "share.version", levels: (0, 2), initial: 2, changeable: true };
/// Level 1 adds tagged fields to the coordinators' records, and level 2 lets clients use KIP-890's protocol.
pub(crate) const TRANSACTION: Feature =
    Feature { name: "transaction.version", levels: (0, 2), initial: 2, changeable: true };

/// All supported features. A feature of level 0 is off.
pub const FEATURES: &[Feature] = &[
    fixed(ELR, (0, 1)),
    Feature { name: GROUP, levels: (0, 1), initial: 1, changeable: true },
    Feature { name: KRAFT, levels: (0, 1), initial: 0, changeable: false },
    METADATA,
    SHARE,
    TRANSACTION,
];

impl Feature {
    pub(crate) fn named(name: &str) -> Option<&'static Feature> {
        FEATURES.iter().find(|feature| feature.name == name)
    }

    /// The level in a new cluster, 0 for an unknown feature.
    pub(crate) fn initial_level(name: &str) -> i16 {
        Feature::named(name).map_or(0, |feature| feature.initial)
    }
}

impl MetadataImage {
    /// The level of a feature in this cluster, 0 if it is off.
    pub fn level_of(&self, feature: &Feature) -> i16 {
        match feature.name {
            ELR => i16::from(self.elr()),
            KRAFT => self.kraft_version(),
            name => self.feature_levels().get(name).copied().unwrap_or(feature.initial),
        }
    }

    /// The records that state the level of every feature. `metadata.version` is first, as Kafka requires.
    pub(crate) fn feature_records(&self) -> Vec<MetadataRecord> {
        let others = FEATURES.iter().filter(|feature| feature.initial > 0 && **feature != METADATA);
        let on_by_default = [&METADATA].into_iter().chain(others).map(|feature| (feature.name, self.level_of(feature)));
        let changed = self.feature_levels().iter().map(|(name, level)| (name.as_str(), *level));
        let all = on_by_default.chain(changed.filter(|(name, _)| Feature::initial_level(name) == 0));
        all.map(|(name, level)| MetadataRecord::Feature { name: name.to_owned(), level }).collect()
    }

    /// Whether groups may use the consumer protocol (KIP-848).
    pub fn has_consumer_protocol(&self) -> bool {
        Feature::named(GROUP).is_some_and(|feature| self.level_of(feature) > 0)
    }

    /// The level of `share.version`.
    pub fn share_version(&self) -> i16 {
        self.level_of(&SHARE)
    }
}
