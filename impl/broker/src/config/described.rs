//! Configurations with their sources and documentation, for DescribeConfigs.

use std::borrow::Cow;
use std::collections::BTreeSet;

use bellwether_core::ConfigKind::{Class, List, NonEmpty, Password, Text};
use bellwether_core::{ConfigKind, ConfigType};

use super::consequences::consequence;
use super::documentation;
use super::dynamic::{Dynamic, RATES};
use super::providers::has_reference;
use super::table::{BROKER_CONFIGS, BrokerConfig};
use super::{Config, TOPIC_CONFIGS, has_effect, of_listener, topic_config_of};

/// The source of a value (`DescribeConfigsResponse.ConfigSource`). A broker's sources are in order of precedence.
pub(crate) const DYNAMIC_BROKER_CONFIG: i8 = 2;
pub(crate) const DYNAMIC_DEFAULT_BROKER_CONFIG: i8 = 3;
pub(crate) const STATIC_BROKER_CONFIG: i8 = 4;
pub(crate) const DEFAULT_CONFIG: i8 = 5;

/// Configurations that always count as set, since even Kafka's sample configuration sets them.
const ALWAYS_GIVEN: &[&str] = &["broker.id", "listeners", "node.id", "process.roles"];

/// A configuration of this broker.
pub(crate) struct Described {
    pub(crate) name: Cow<'static, str>,
    /// `None` if the name is not Kafka's.
    pub(crate) kind: Option<ConfigKind>,
    /// The sources that provide a value, by the constants above, with their values.
    pub(crate) sources: Vec<(i8, Option<String>)>,
}

impl Described {
    /// The effective value. A reference to a config provider shows its value in `config`, unless that is free text:
    /// a client could then read any file of the broker. deviation[broker.dynamic-references]
    pub(crate) fn value(&self, config: &Config) -> Option<String> {
        let written = self.sources.first()?.1.as_ref()?;
        if has_reference(written)
            && let Some(kind) = self.kind.filter(|kind| !matches!(kind, Text | NonEmpty | List | Class | Password))
        {
            let value = config.others.get(&*self.name).cloned().or_else(|| config.value(&self.name));
            return kind.take(&self.name, &value?).ok();
        }
        Some(written.clone())
    }

    /// The description of this configuration, for DescribeConfigs.
    pub(crate) fn documentation(&self) -> String {
        let name = &*self.name;
        let words = documentation::words(of_listener(name).map_or(name, |base| base.name));
        let words = words.or_else(|| topic_config_of(name).map(|config| config.documentation));
        documentation_of(name, words.unwrap_or_default())
    }

    /// Whether this is a password, or may be one (`KafkaConfig.maybeSensitive`).
    pub(crate) fn is_sensitive(&self) -> bool {
        self.kind.is_none_or(|kind| kind.config_type() == ConfigType::Password)
    }
}

/// The documentation of a broker, topic or group configuration: `words` if the configuration has an effect, and
/// otherwise what happens instead.
pub(crate) fn documentation_of(name: &str, words: &str) -> String {
    const IGNORED: &str = "Accepted for compatibility with Kafka; has no effect on this broker";
    if has_effect(name) {
        return words.to_owned();
    }
    consequence(name).map_or_else(|| format!("{IGNORED}."), |instead| format!("{IGNORED}: {instead}."))
}

impl Config {
    /// All configurations that Kafka documents, and any others that are set. `self` has the static values, and
    /// `dynamic` has the values set at run time.
    pub(crate) fn described(&self, dynamic: &Dynamic) -> Vec<Described> {
        let mut names: BTreeSet<&str> = BROKER_CONFIGS.iter().map(|row| row.name).collect();
        names.extend(self.given.keys());
        names.extend(
            [&self.others, &dynamic.own, &dynamic.all].into_iter().flat_map(|set| set.keys().map(String::as_str)),
        );
        names.into_iter().map(|name| self.describe(name, dynamic)).collect()
    }

    /// Like [`Config::described`], but only the configurations that are defaults for topics.
    pub(crate) fn described_for_topics(&self, dynamic: &Dynamic) -> Vec<Described> {
        let names = TOPIC_CONFIGS.iter().flat_map(|topic| topic.synonyms).map(|(name, _)| *name);
        let is_described = |name: &&str| {
            BROKER_CONFIGS.binary_search_by(|row| row.name.cmp(name)).is_ok()
                || self.given.contains_key(name)
                || [&self.others, &dynamic.own, &dynamic.all].iter().any(|set| set.contains_key(*name))
        };
        names.filter(is_described).map(|name| self.describe(name, dynamic)).collect()
    }

    fn describe(&self, name: &str, dynamic: &Dynamic) -> Described {
        let row = BrokerConfig::named(name);
        let mut sources = Vec::new();
        for (source, set) in [(DYNAMIC_BROKER_CONFIG, &dynamic.own), (DYNAMIC_DEFAULT_BROKER_CONFIG, &dynamic.all)] {
            sources.extend(set.get(name).map(|value| (source, Some(value.clone()))));
        }
        let started = match name {
            // The directory appears only under the name that was used.
            "log.dir" => self.given.get(name).cloned(),
            _ if ALWAYS_GIVEN.contains(&name) => self.value(name),
            _ => self.set_value(name),
        };
        let started = started.or_else(|| self.others.get(name).cloned());
        sources.extend(started.map(|value| (STATIC_BROKER_CONFIG, Some(value))));
        let default = match name {
            // Report Kafka's default if the directory is set as `log.dirs`. If neither name is set, there is no
            // default.
            "log.dir" if self.log_dir.is_some() => Some(concat!("/tmp", "/kafka-logs")),
            _ if RATES.contains(&name) => None,
            _ => row.and_then(|row| row.default),
        };
        sources.extend(default.map(|default| (DEFAULT_CONFIG, Some(default.to_owned()))));
        Described {
            name: row.map_or_else(|| Cow::Owned(name.to_owned()), |row| Cow::Borrowed(row.name)),
            kind: row.or_else(|| of_listener(name)).map(|row| row.kind),
            sources,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_configuration_has_documentation() {
        let described = Config::default().described(&Dynamic::default());
        let mute: Vec<_> = described.iter().filter(|d| d.documentation().is_empty()).map(|d| &d.name).collect();
        assert!(mute.is_empty(), "{mute:?}");
    }
}
