//! Configurations of single groups (`GroupConfig`). The broker's configurations provide the defaults.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_core::ConfigKind::{self, *};
use bellwether_core::{ConfigTable, TopicError};
use bellwether_wire::ResponseError;

use super::Config;
use super::share::Reset;

/// A group configuration.
pub(crate) struct GroupSetting {
    pub(crate) name: &'static str,
    pub(crate) kind: ConfigKind,
    /// The corresponding broker configuration for all groups, if any.
    pub(crate) synonym: Option<&'static str>,
    /// The value if neither is set.
    pub(crate) default: &'static str,
    /// The broker configurations with the minimum and the maximum.
    bounds: [Option<&'static str>; 2],
    pub(crate) documentation: &'static str,
}

const fn setting(
    name: &'static str,
    synonym: &'static str,
    default: &'static str,
    bounds: [Option<&'static str>; 2],
    documentation: &'static str,
) -> GroupSetting {
    GroupSetting { name, kind: Int(0, i32::MAX), synonym: Some(synonym), default, bounds, documentation }
}

/// A group configuration that is validated and stored, but has no effect.
const fn ignored(
    name: &'static str,
    synonym: &'static str,
    kind: ConfigKind,
    default: &'static str,
    bounds: [Option<&'static str>; 2],
) -> GroupSetting {
    GroupSetting { kind, ..setting(name, synonym, default, bounds, "") }
}

pub(super) const DEAD_LETTERS: &str = "errors.deadletterqueue.topic.name";

/// All group configurations, with Kafka's defaults. Those of streams groups have no effect.
pub(crate) const GROUP_CONFIGS: &[GroupSetting] = &[
    ignored(
        "consumer.assignment.interval.ms",
        "group.consumer.assignment.interval.ms",
        Int(0, i32::MAX),
        "1000",
        [Some("group.consumer.min.assignment.interval.ms"), Some("group.consumer.max.assignment.interval.ms")],
    ),
    ignored("consumer.assignor.offload.enable", "group.consumer.assignor.offload.enable", Bool, "true", [None, None]),
    setting(
        "consumer.heartbeat.interval.ms",
        "group.consumer.heartbeat.interval.ms",
        "5000",
        [Some("group.consumer.min.heartbeat.interval.ms"), Some("group.consumer.max.heartbeat.interval.ms")],
        "How often members of the group send heartbeats (KIP-848), in milliseconds.",
    ),
    setting(
        "consumer.session.timeout.ms",
        "group.consumer.session.timeout.ms",
        "45000",
        [Some("group.consumer.min.session.timeout.ms"), Some("group.consumer.max.session.timeout.ms")],
        "How long a member of the group may be silent before it is removed, in milliseconds.",
    ),
    GroupSetting {
        name: "errors.deadletterqueue.copy.record.enable",
        kind: Bool,
        synonym: None,
        default: "false",
        bounds: [None, None],
        documentation: "Whether a share group's dead letters have the key and the value of their record.",
    },
    GroupSetting {
        name: DEAD_LETTERS,
        kind: Text,
        synonym: None,
        default: "",
        bounds: [None, None],
        documentation: "The topic in which a share group reports rejected records, and those at the delivery limit.",
    },
    ignored(
        "share.assignment.interval.ms",
        "group.share.assignment.interval.ms",
        Int(0, i32::MAX),
        "1000",
        [Some("group.share.min.assignment.interval.ms"), Some("group.share.max.assignment.interval.ms")],
    ),
    ignored("share.assignor.offload.enable", "group.share.assignor.offload.enable", Bool, "true", [None, None]),
    GroupSetting {
        name: "share.auto.offset.reset",
        kind: Text,
        synonym: None,
        default: "latest",
        bounds: [None, None],
        documentation: "Where a share group starts to read.",
    },
    setting(
        "share.delivery.count.limit",
        "group.share.delivery.count.limit",
        "5",
        [Some("group.share.min.delivery.count.limit"), Some("group.share.max.delivery.count.limit")],
        "How often a share group delivers a record before it archives it.",
    ),
    setting(
        "share.heartbeat.interval.ms",
        "group.share.heartbeat.interval.ms",
        "5000",
        [Some("group.share.min.heartbeat.interval.ms"), Some("group.share.max.heartbeat.interval.ms")],
        "How often members of a share group send heartbeats, in milliseconds.",
    ),
    GroupSetting {
        name: "share.isolation.level",
        kind: OneOf(&["read_committed", "read_uncommitted"]),
        synonym: None,
        default: "read_uncommitted",
        bounds: [None, None],
        documentation: "Whether a share group reads records of open and aborted transactions.",
    },
    setting(
        "share.partition.max.record.locks",
        "group.share.partition.max.record.locks",
        "2000",
        [Some("group.share.min.partition.max.record.locks"), Some("group.share.max.partition.max.record.locks")],
        "How many records of a partition a share group has in flight.",
    ),
    setting(
        "share.record.lock.duration.ms",
        "group.share.record.lock.duration.ms",
        "30000",
        [Some("group.share.min.record.lock.duration.ms"), Some("group.share.max.record.lock.duration.ms")],
        "How long a record is locked for the member of a share group that fetched it, in milliseconds.",
    ),
    GroupSetting {
        name: "share.renew.acknowledge.enable",
        kind: Bool,
        synonym: None,
        default: "true",
        bounds: [None, None],
        documentation: "Whether members of a share group may renew their locks.",
    },
    setting(
        "share.session.timeout.ms",
        "group.share.session.timeout.ms",
        "45000",
        [Some("group.share.min.session.timeout.ms"), Some("group.share.max.session.timeout.ms")],
        "How long a member of a share group may be silent before it is removed, in milliseconds.",
    ),
    ignored(
        "streams.acceptable.recovery.lag",
        "group.streams.acceptable.recovery.lag",
        Long(0, i64::MAX),
        "10000",
        [None, None],
    ),
    ignored(
        "streams.assignment.interval.ms",
        "group.streams.assignment.interval.ms",
        Int(0, i32::MAX),
        "1000",
        [Some("group.streams.min.assignment.interval.ms"), Some("group.streams.max.assignment.interval.ms")],
    ),
    ignored("streams.assignor.name", "group.streams.assignors", OneOf(&["sticky"]), "sticky", [None, None]),
    ignored("streams.assignor.offload.enable", "group.streams.assignor.offload.enable", Bool, "true", [None, None]),
    setting(
        "streams.heartbeat.interval.ms",
        "group.streams.heartbeat.interval.ms",
        "5000",
        [Some("group.streams.min.heartbeat.interval.ms"), Some("group.streams.max.heartbeat.interval.ms")],
        "How often members of a streams group send heartbeats, in milliseconds.",
    ),
    ignored(
        "streams.initial.rebalance.delay.ms",
        "group.streams.initial.rebalance.delay.ms",
        Int(0, i32::MAX),
        "3000",
        [None, None],
    ),
    setting(
        "streams.num.standby.replicas",
        "group.streams.num.standby.replicas",
        "0",
        [None, Some("group.streams.max.standby.replicas")],
        "How many standby replicas each task of a streams group has.",
    ),
    ignored(
        "streams.num.warmup.replicas",
        "group.streams.num.warmup.replicas",
        Int(0, i32::MAX),
        "2",
        [None, Some("group.streams.max.warmup.replicas")],
    ),
    ignored("streams.rack.aware.assignment.tags", "group.streams.rack.aware.assignment.tags", List, "", [None, None]),
    setting(
        "streams.session.timeout.ms",
        "group.streams.session.timeout.ms",
        "45000",
        [Some("group.streams.min.session.timeout.ms"), Some("group.streams.max.session.timeout.ms")],
        "How long a member of a streams group may be silent before it is removed, in milliseconds.",
    ),
    ignored(
        "streams.task.offset.interval.ms",
        "group.streams.task.offset.interval.ms",
        Int(0, i32::MAX),
        "60000",
        [Some("group.streams.min.task.offset.interval.ms"), None],
    ),
];

impl GroupSetting {
    pub(super) fn named(name: &str) -> Option<&'static GroupSetting> {
        GROUP_CONFIGS.iter().find(|setting| setting.name == name)
    }

    /// The effective value for a group with these configurations of its own.
    pub(crate) fn value(&self, config: &Config, own: &BTreeMap<String, String>) -> String {
        let broker = || self.synonym.map_or(self.default, |synonym| config.text(synonym)).to_owned();
        own.get(self.name).cloned().unwrap_or_else(broker)
    }
}

/// Validates group configurations against the broker's configuration (`GroupConfig.validate`).
pub(crate) struct GroupTable<'a>(pub(crate) &'a Config);

impl ConfigTable for GroupTable<'_> {
    fn list(&self, name: &str) -> Option<String> {
        GroupSetting::named(name).filter(|setting| setting.kind == List).map(|setting| setting.default.to_owned())
    }

    fn check(&self, all: BTreeMap<String, String>) -> Result<BTreeMap<String, String>, TopicError> {
        let refused = |message: String| TopicError { error: ResponseError::InvalidConfig, message };
        let mut checked = BTreeMap::new();
        for (name, value) in all {
            let Some(setting) = GroupSetting::named(&name) else {
                return Err(refused(format!("Unknown group config name: {name}")));
            };
            let value = setting.kind.take(&name, &value).map_err(refused)?;
            if name == "share.auto.offset.reset" && Reset::named(&value).is_none() {
                return Err(refused(format!(
                    "{name} must be earliest, latest, or by_duration: with a time such as PT1H"
                )));
            }
            if name == DEAD_LETTERS && value.starts_with("__") {
                return Err(refused(format!("{name} must not begin with __")));
            }
            if setting.kind == List && BTreeSet::from_iter(value.split(',')).len() < value.split(',').count() {
                return Err(refused(format!("{name} must not have an item twice")));
            }
            let number = value.parse::<i64>().unwrap_or(0);
            let [least, most] = setting.bounds;
            if let Some(least) = least.filter(|least| number < self.0.number(least)) {
                return Err(refused(format!("{name} must be greater than or equals to {least}")));
            }
            if let Some(most) = most.filter(|most| number > self.0.number(most)) {
                return Err(refused(format!("{name} must be less than or equals to {most}")));
            }
            checked.insert(name, value);
        }
        for kind in ["consumer", "share", "streams"] {
            let [session, heartbeat] = ["session.timeout.ms", "heartbeat.interval.ms"].map(|n| format!("{kind}.{n}"));
            let value = |name: &str| {
                let value = GroupSetting::named(name).map(|setting| setting.value(self.0, &checked));
                value.and_then(|v| v.parse::<i64>().ok()).unwrap_or(0)
            };
            let concerned = checked.contains_key(&session) || checked.contains_key(&heartbeat);
            if concerned && value(&session) <= value(&heartbeat) {
                return Err(refused(format!("{session} must be greater than {heartbeat}")));
            }
        }
        Ok(checked)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::table::BrokerConfig;

    #[test]
    fn defaults_match_the_broker_configurations() {
        assert!(GROUP_CONFIGS.is_sorted_by_key(|setting| setting.name));
        for setting in GROUP_CONFIGS {
            if let Some(synonym) = setting.synonym {
                assert_eq!(BrokerConfig::named(synonym).expect(synonym).default, Some(setting.default), "{synonym}");
            }
            assert!(setting.bounds.into_iter().flatten().all(|bound| BrokerConfig::named(bound).is_some()));
        }
    }

    #[test]
    fn values_must_be_within_the_brokers_bounds() {
        let mut config = Config::default();
        config.set("group.consumer.min.session.timeout.ms", "6000").expect("a configuration");
        let check = |set: &[(&str, &str)]| {
            let set = set.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
            GroupTable(&config).check(set).map_err(|refused| refused.message)
        };
        let (session, heartbeat) = ("consumer.session.timeout.ms", "consumer.heartbeat.interval.ms");
        assert_eq!(check(&[(session, " 6000 ")]), Ok([(session.to_owned(), "6000".to_owned())].into()));
        for (set, why) in [
            (&[("session", "1")][..], "Unknown group config name: session"),
            (
                &[(session, "5999")],
                "consumer.session.timeout.ms must be greater than or equals to group.consumer.min.session.timeout.ms",
            ),
            (
                &[(session, "60001")],
                "consumer.session.timeout.ms must be less than or equals to group.consumer.max.session.timeout.ms",
            ),
            (
                &[(session, "6000"), (heartbeat, "6000")],
                "consumer.session.timeout.ms must be greater than consumer.heartbeat.interval.ms",
            ),
            (
                &[("streams.num.standby.replicas", "3")],
                "streams.num.standby.replicas must be less than or equals to group.streams.max.standby.replicas",
            ),
        ] {
            assert_eq!(check(set), Err(why.to_owned()));
        }
        assert!(check(&[(session, "long")]).is_err_and(|why| why.starts_with("Invalid value long for configuration")));
    }
}
