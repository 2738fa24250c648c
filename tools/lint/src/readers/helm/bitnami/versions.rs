//! The versions of Bitnami's chart at which its values change.

use super::{BROKER, CONTROLLER, NAMED_SETTINGS, in_any_role};
use crate::place::Place;
use crate::source::Node;
use crate::version::Version;

/// The major and minor version of the chart.
pub(super) type Release = (u32, u32);

pub(super) const KRAFT_BY_DEFAULT: Release = (22, 0);
const LAST_WITHOUT_ROLES: Release = (23, u32::MAX);
pub(super) const WITH_ROLES: Release = (24, 0);
pub(super) const LAST_WITH_ZOOKEEPER: Release = (31, u32::MAX);
pub(super) const WITHOUT_ZOOKEEPER: Release = (32, 0);
pub(super) const NEWEST: Release = (u32::MAX, u32::MAX);

/// The first minor version of the chart with each version of Kafka (`appVersion` in `Chart.yaml`).
#[rustfmt::skip]
const KAFKA_VERSIONS: [(Release, Version); 16] = [
    ((4, 0), Version(2, 3)), ((7, 1), Version(2, 4)), ((10, 3), Version(2, 5)), ((11, 8), Version(2, 6)),
    ((12, 5), Version(2, 7)), ((12, 18), Version(2, 8)), ((15, 0), Version(3, 1)), ((17, 0), Version(3, 2)),
    ((19, 0), Version(3, 3)), ((21, 0), Version(3, 4)), ((23, 0), Version(3, 5)), ((26, 0), Version(3, 6)),
    ((27, 0), Version(3, 7)), ((30, 0), Version(3, 8)), ((31, 0), Version(3, 9)), ((32, 0), Version(4, 0)),
];

/// A version of the chart, and the line that names it.
#[derive(Clone)]
pub(in crate::readers::helm) struct ChartVersion {
    pub(super) release: Release,
    pub(super) place: Place,
}

impl ChartVersion {
    /// From a version, or from a range within one major version such as `26.x.x` or `^31.1`.
    pub(in crate::readers::helm) fn of(node: &Node) -> Option<ChartVersion> {
        let text = node.text()?;
        let mut numbers = text.trim_start_matches(['~', '^', '=', 'v', ' ']).split('.').map(|part| part.parse().ok());
        let (major, minor) = (numbers.next()??, numbers.next().flatten().filter(|_| !text.starts_with('^')));
        // A small number is that of a copy that was numbered anew.
        (major > 4).then(|| ChartVersion { release: (major, minor.unwrap_or(u32::MAX)), place: node.place.clone() })
    }

    /// `None` for a major version that is newer than those that were checked.
    pub(super) fn kafka(&self) -> Option<Version> {
        let (_, version) = KAFKA_VERSIONS.iter().rfind(|(first, _)| *first <= self.release)?;
        (self.release.0 <= WITHOUT_ZOOKEEPER.0).then_some(*version)
    }
}

/// The newest chart that has the keys that these values use.
pub(super) fn newest_for(values: &Node) -> Release {
    let has = |paths: &[&str]| paths.iter().any(|path| values.at(path).is_some());
    let has_section = |key| in_any_role(values, key).next().is_some();
    let has_roles =
        has(&[CONTROLLER, BROKER, "listeners.client", "listeners.interbroker", "listeners.controller", "sasl"]);
    let is_old = has(&["replicaCount", "auth.clientProtocol", "allowPlaintextListener", "autoCreateTopicsEnable"])
        || has(&NAMED_SETTINGS.map(|(key, _)| key));
    let has_properties = in_any_role(values, "config").filter_map(Node::text).any(|text| text.contains('='));
    if has_section("overrideConfiguration") {
        NEWEST
    } else if has_section("extraConfig") || has_section("extraConfigYaml") {
        LAST_WITH_ZOOKEEPER
    } else if is_old && !has_roles {
        LAST_WITHOUT_ROLES
    } else if has(&["kraft", "zookeeper", "externalZookeeper"]) || has_properties {
        LAST_WITH_ZOOKEEPER
    } else {
        NEWEST
    }
}
