//! Checks across configurations: values that Kafka accepts one by one, but not together (`KafkaConfig.validateValues`,
//! `GroupCoordinatorConfig`, `ShareGroupConfig`).

use std::collections::BTreeSet;

use super::keys::Key;
use super::table::BrokerConfig;
use super::{Config, ConfigError};

/// Pairs of configurations whose first must not be less than the second.
const NOT_BELOW: &[(&str, &str)] = &[
    ("group.share.max.record.lock.duration.ms", "group.share.record.lock.duration.ms"),
    ("group.share.max.share.sessions", "group.share.max.size"),
    ("group.share.record.lock.duration.ms", "group.share.min.record.lock.duration.ms"),
    ("group.streams.max.standby.replicas", "group.streams.num.standby.replicas"),
    ("replica.lag.time.max.ms", "replica.fetch.wait.max.ms"),
    ("replica.socket.timeout.ms", "replica.fetch.wait.max.ms"),
];

impl Config {
    /// Rejects inconsistent values. A broker must know a controller.
    pub fn check(&self) -> Result<(), ConfigError> {
        self.check_initial_controllers()?;
        self.check_controllers()?;
        self.check_values()?;
        self.check_release()?;
        let cluster = self.text(super::CLUSTER_ID);
        if cluster.len() > 255 || cluster.contains(|c: char| c.is_control() || c == '\\') {
            return self.refuse(super::CLUSTER_ID, "at most 255 bytes, without backslashes and control characters");
        }
        self.listeners().map(|_| ())
    }

    fn check_controllers(&self) -> Result<(), ConfigError> {
        let voters = "controller.quorum.voters";
        let ids: BTreeSet<_> = self.voters.iter().map(|voter| voter.id).collect();
        if ids.is_empty() && !self.controller && self.bootstrap_servers.is_empty() {
            self.refuse(voters, "a node without the role controller needs this or controller.quorum.bootstrap.servers")
        } else if !ids.is_empty() && self.controller != ids.contains(&self.node_id) {
            self.refuse(voters, "the nodes listed here, and no others, must have the role controller")
        } else if ids.len() < self.voters.len() || ids.first().is_some_and(|id| *id < 0) {
            self.refuse(voters, "each voter needs an id of its own, 0 or more")
        } else if ids.len() > 1 && self.voters.iter().any(|voter| voter.address.port == 0) {
            self.refuse(voters, "the other voters cannot connect to port 0")
        } else {
            Ok(())
        }
    }

    /// Validates single values and pairs.
    pub(super) fn check_values(&self) -> Result<(), ConfigError> {
        for (name, unit) in
            [("log.retention.ms", "ms"), ("log.retention.minutes", "minutes"), ("log.retention.hours", "hours")]
        {
            // The first one that is set wins.
            match self.given.get(name).map(String::as_str) {
                Some("0") => {
                    return self.refuse(name, &format!("0 {unit} would keep no records; use -1 to keep them forever"));
                }
                Some(_) => break,
                None => {}
            }
        }
        for (name, least) in [("log.roll.ms", 1), ("log.roll.jitter.ms", 0), ("log.cleaner.threads", 1)] {
            if self.given.contains_key(name) && self.number(name) < least {
                return self.refuse(name, &format!("the value must be at least {least}"));
            }
        }
        let cleaner = ["log.cleaner.dedupe.buffer.size", "log.cleaner.threads"];
        if self.any_given(&cleaner) && self.number(cleaner[0]) / self.number(cleaner[1]).max(1) <= 1 << 20 {
            return self.refuse(cleaner[0], "each cleaner thread needs more than 1 MiB");
        }
        NOT_BELOW.iter().try_for_each(|(more, less)| self.check_order(more, less, 0))?;
        for kind in ["consumer", "share", "streams"] {
            let [heartbeat, session] = ["heartbeat.interval.ms", "session.timeout.ms"].map(|what| {
                let [value, least, most] = ["", "min.", "max."].map(|bound| format!("group.{kind}.{bound}{what}"));
                self.check_order(&value, &least, 0).and_then(|()| self.check_order(&most, &value, 0)).map(|()| value)
            });
            self.check_order(&session?, &heartbeat?, 1)?;
        }
        if self.heartbeat_ms >= self.session_timeout_ms {
            return self.refuse("broker.heartbeat.interval.ms", "it must be less than broker.session.timeout.ms");
        }
        self.check_connections()?;
        if !self.text("group.coordinator.rebalance.protocols").split(',').any(|protocol| protocol == "classic") {
            return self.refuse("group.coordinator.rebalance.protocols", "the classic protocol cannot be disabled");
        }
        if self.text("group.share.assignors").split(',').filter(|assignor| !assignor.is_empty()).count() != 1 {
            return self.refuse("group.share.assignors", "exactly one assignor is required");
        }
        Ok(())
    }

    fn check_connections(&self) -> Result<(), ConfigError> {
        if self.connections_max_idle_ms >= 0 {
            self.check_order("connections.max.idle.ms", "connection.failed.authentication.delay.ms", 1)?;
        }
        if self.queued_max_request_bytes > 0 {
            self.check_order("queued.max.request.bytes", "socket.request.max.bytes", 0)?;
        }
        let per_ip = "max.connections.per.ip";
        if self.given.contains_key(per_ip)
            && self.max_connections_per_ip == 0
            && self.max_connections_per_ip_overrides.is_empty()
        {
            return self.refuse(per_ip, "with 0, no client can connect unless max.connections.per.ip.overrides is set");
        }
        Ok(())
    }

    /// Checks that `more` exceeds `less` by at least `by`. Only configurations set by name are checked: code that sets
    /// the fields directly is trusted.
    fn check_order(&self, more: &str, less: &str, by: i64) -> Result<(), ConfigError> {
        let number = |name: &str| self.value(name).and_then(|value| value.parse::<i64>().ok());
        match (number(more), number(less)) {
            (Some(high), Some(low)) if self.any_given(&[more, less]) && high < low.saturating_add(by) => {
                let relation = if by > 0 { "must be greater than" } else { "must not be less than" };
                // Names the configuration that was set, since that is the one to change.
                let named = if self.given.contains_key(more) { more } else { less };
                self.refuse(named, &format!("{more} ({high}) {relation} {less} ({low})"))
            }
            _ => Ok(()),
        }
    }

    fn any_given(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.given.contains_key(name))
    }

    /// The value of a configuration, from whatever source.
    pub(crate) fn value(&self, name: &str) -> Option<String> {
        match Key::named(name) {
            Some(field) => (field.get)(self),
            None => self.given.get(name).cloned().or_else(|| Some(BrokerConfig::named(name)?.default?.to_owned())),
        }
    }

    pub(super) fn refuse<T>(&self, name: &str, why: &str) -> Result<T, ConfigError> {
        let origin = self.origins.get(name).map(|origin| format!("{origin}: ")).unwrap_or_default();
        Err(ConfigError(format!("{origin}{name}: {why}")))
    }
}
