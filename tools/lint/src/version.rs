//! Versions of Apache Kafka, and the feature levels with which each creates a cluster.

use std::fmt;
use std::str::FromStr;

/// A release of Apache Kafka, without its patch number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Version(pub(crate) u32, pub(crate) u32);

impl Version {
    /// The oldest version that the answers are for.
    pub const OLDEST: Version = Version(3, 0);
    /// The version that was modelled, and that is assumed if no file names one.
    pub const NEWEST: Version = Version(4, 4);
    /// The last version that can run with ZooKeeper.
    pub(crate) const LAST_WITH_ZOOKEEPER: Version = Version(3, 9);

    /// The version at the start of a text such as `3.9.1`, `4.1.x.kraft`, `3.7-IV4` or `3.6.2-debian-12-r3`.
    pub(crate) fn at_start_of(text: &str) -> Option<Version> {
        let (major, rest) = text.trim().trim_start_matches('v').split_once('.')?;
        let minor = rest.split(|c: char| !c.is_ascii_digit()).next()?;
        Some(Version(major.parse().ok()?, minor.parse().ok()?))
    }

    /// The default of `eligible.leader.replicas.version` (KIP-966).
    pub(crate) fn elr_level(self) -> u32 {
        u32::from(self >= Version(4, 1))
    }

    /// The default of `transaction.version` (KIP-890).
    pub(crate) fn transaction_level(self) -> u32 {
        if self >= Version(4, 0) { 2 } else { 0 }
    }

    pub(crate) fn is_covered(self) -> bool {
        (Version::OLDEST..=Version::NEWEST).contains(&self)
    }
}

impl FromStr for Version {
    type Err = String;

    fn from_str(text: &str) -> Result<Version, String> {
        let is_release = |version: &Version| version.is_covered() && version.1 <= 9;
        let expected = || format!("expected a version from {} to {}, such as 3.9", Version::OLDEST, Version::NEWEST);
        Version::at_start_of(text).filter(is_release).ok_or_else(expected)
    }
}

impl fmt::Display for Version {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}.{}", self.0, self.1)
    }
}
