//! Features: what the nodes of a cluster agree on (KIP-584), and the levels that this version supports.

use crate::MetadataImage;

/// A feature, with the levels that this version supports.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Feature {
    /// Kafka's name for it.
    pub name: &'static str,
    /// The lowest and the highest level.
    pub levels: (i16, i16),
    /// The level of a new cluster.
    initial: i16,
    /// Whether UpdateFeatures can change it.
    pub(crate) changeable: bool,
}

const fn fixed(name: &'static str, levels: (i16, i16)) -> Feature {
    Feature { name, levels, initial: levels.1, changeable: false }
}

/// `eligible.leader.replicas.version` is a configuration here, and has no level of its own.
pub(crate) const ELR: &str = "eligible.leader.replicas.version";
/// The level that allows groups of the consumer protocol (KIP-848).
const GROUP: &str = "group.version";
/// Level 1 adds tagged fields to the coordinators' records, and level 2 lets clients use KIP-890's protocol.
pub(crate) const TRANSACTION: Feature =
    Feature { name: "transaction.version", levels: (0, 2), initial: 2, changeable: true };

/// All features of Kafka 4.1. A feature of level 0 is off: there are no share groups and no dynamic quorum, so clients
/// may not use them. The highest `metadata.version` is that of Kafka 4.1 (`MetadataVersion.IBP_4_1_IV1`); our metadata
/// log has its own format, and clients do not use the number.
pub const FEATURES: &[Feature] = &[
    fixed(ELR, (0, 1)),
    Feature { name: GROUP, levels: (0, 1), initial: 1, changeable: true },
    fixed("kraft.version", (0, 0)),
    fixed("metadata.version", (7, 27)),
    fixed("share.version", (0, 0)),
    TRANSACTION,
];

impl Feature {
    pub(crate) fn named(name: &str) -> Option<&'static Feature> {
        FEATURES.iter().find(|feature| feature.name == name)
    }
}

impl MetadataImage {
    /// The level of a feature in this cluster, 0 if it is off.
    pub fn level_of(&self, feature: &Feature) -> i16 {
        match feature.name {
            ELR => i16::from(self.elr()),
            name => self.feature_levels().get(name).copied().unwrap_or(feature.initial),
        }
    }

    /// Whether groups may use the consumer protocol (KIP-848).
    pub fn has_consumer_protocol(&self) -> bool {
        Feature::named(GROUP).is_some_and(|feature| self.level_of(feature) > 0)
    }
}
