//! Formats configurations as entries of a DescribeConfigs response.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use bellwether_core::{ConfigKind, ConfigType, TOPIC_CONFIGS, TopicConfig};
use bellwether_wire::StrBytes;
use bellwether_wire::messages::describe_configs_response::{DescribeConfigsResourceResult, DescribeConfigsSynonym};

use super::described::{DEFAULT_CONFIG, DYNAMIC_DEFAULT_BROKER_CONFIG, Described, documentation_of};
use super::dynamic::is_dynamic;
use super::group::GroupSetting;
use super::{Config, of_listener};

/// `ConfigSource` values other than those of broker configurations.
const DYNAMIC_TOPIC_CONFIG: i8 = 1;
const GROUP_CONFIG: i8 = 8;

/// Describes the topics of one request. Most of their values are the defaults, which are described once.
pub(crate) struct TopicEntries<'a> {
    config: &'a Config,
    described: &'a [Described],
    /// In the order of [`TOPIC_CONFIGS`].
    defaults: OnceCell<Vec<DescribeConfigsResourceResult>>,
}

impl<'a> TopicEntries<'a> {
    /// `config` is in effect on the broker, and `described` has the sources of its values.
    pub(crate) fn new(config: &'a Config, described: &'a [Described]) -> TopicEntries<'a> {
        TopicEntries { config, described, defaults: OnceCell::new() }
    }

    /// All configurations of a topic, with its own values in `own`.
    pub(crate) fn of(&self, own: &BTreeMap<String, String>) -> Vec<DescribeConfigsResourceResult> {
        let describe = |topic, own| topic_entry(self.config, topic, own, self.described);
        let none = BTreeMap::new();
        let mut entries =
            self.defaults.get_or_init(|| TOPIC_CONFIGS.iter().map(|t| describe(t, &none)).collect()).clone();
        for topic in own.keys().filter_map(|name| TopicConfig::named(name)) {
            match entries.iter_mut().find(|entry| entry.name.as_str() == topic.name) {
                Some(entry) => *entry = describe(topic, own),
                // An internal configuration is listed only if it is set.
                None => entries.push(describe(topic, own)),
            }
        }
        entries
    }
}

/// A topic configuration: the topic's own value, or the broker's, or the default.
fn topic_entry(
    config: &Config,
    topic: &TopicConfig,
    own: &BTreeMap<String, String>,
    broker: &[Described],
) -> DescribeConfigsResourceResult {
    let mut synonyms = Vec::new();
    let value = config.topic_value(own, topic.name);
    if own.contains_key(topic.name) {
        synonyms.push(synonym(topic.name, Some(&value), DYNAMIC_TOPIC_CONFIG));
    }
    let names: Vec<_> = topic.synonyms.iter().map(|(name, _)| *name).collect();
    synonyms.extend(broker_synonyms(&names, names.first().copied().unwrap_or_default(), broker));
    entry(topic.name, Some(value), Some(topic.kind), synonyms, &documentation_of(topic.name, topic.documentation))
}

/// A group configuration: the group's own value, or the broker's for all groups, or the default. `None` for one that is
/// internal to Kafka and is set nowhere.
pub(crate) fn group_entry(
    config: &Config,
    setting: &GroupSetting,
    own: &BTreeMap<String, String>,
    broker: &[Described],
) -> Option<DescribeConfigsResourceResult> {
    let value = setting.value(config, own);
    let mut synonyms = Vec::from_iter(own.get(setting.name).map(|own| synonym(setting.name, Some(own), GROUP_CONFIG)));
    match setting.synonym {
        Some(name) if broker.iter().any(|described| described.name == name) => {
            synonyms.extend(broker_synonyms(&[name], name, broker))
        }
        Some(_) if synonyms.is_empty() => return None,
        name => synonyms.push(synonym(name.unwrap_or(setting.name), Some(setting.default), DEFAULT_CONFIG)),
    }
    let documentation = documentation_of(setting.name, setting.documentation);
    Some(entry(setting.name, Some(value), Some(setting.kind), synonyms, &documentation))
}

/// A broker configuration.
pub(crate) fn broker_entry(
    config: &Described,
    value: Option<String>,
    all: &[Described],
) -> DescribeConfigsResourceResult {
    let family = TOPIC_CONFIGS.iter().find(|topic| topic.synonyms.iter().any(|(name, _)| *name == config.name));
    let names: Vec<_> = match family {
        Some(topic) => topic.synonyms.iter().map(|(name, _)| *name).collect(),
        None => [&*config.name].into_iter().chain(of_listener(&config.name).map(|base| base.name)).collect(),
    };
    let synonyms = broker_synonyms(&names, &config.name, all);
    entry(&config.name, value, config.kind, synonyms, &config.documentation()).with_read_only(!is_dynamic(&config.name))
}

/// A broker configuration, with the value set for all brokers.
pub(crate) fn shared_entry(config: &Described, all: &[Described]) -> DescribeConfigsResourceResult {
    let mut shared = broker_entry(config, None, all);
    shared.synonyms.retain(|synonym| synonym.source == DYNAMIC_DEFAULT_BROKER_CONFIG);
    shared.config_source = DYNAMIC_DEFAULT_BROKER_CONFIG;
    shared.value = shared.synonyms.first().and_then(|synonym| synonym.value.clone());
    shared
}

/// The synonyms of a configuration in order of precedence: sorted by source, then by name. Synonyms before the first
/// entry for the requested name are dropped (`ConfigHelper.configSynonyms`).
fn broker_synonyms(names: &[&str], asked: &str, all: &[Described]) -> Vec<DescribeConfigsSynonym> {
    let described = names.iter().filter_map(|name| all.iter().find(|d| d.name == *name));
    let shown = |d: &Described, (source, value): &(i8, Option<String>)| {
        synonym(&d.name, value.as_deref().filter(|_| !d.is_sensitive()), *source)
    };
    let mut synonyms: Vec<_> = described.flat_map(|d| d.sources.iter().map(move |source| shown(d, source))).collect();
    synonyms.sort_by_key(|synonym| synonym.source);
    let first = synonyms.iter().position(|s| s.name.as_str() == asked).unwrap_or(synonyms.len());
    synonyms.drain(..first);
    synonyms
}

pub(crate) fn synonym(name: &str, value: Option<&str>, source: i8) -> DescribeConfigsSynonym {
    let mut synonym = DescribeConfigsSynonym::default();
    synonym.name = StrBytes::from(name.to_owned());
    synonym.value = value.map(|v| StrBytes::from(v.to_owned()));
    synonym.source = source;
    synonym
}

pub(crate) fn entry(
    name: &str,
    value: Option<String>,
    kind: Option<ConfigKind>,
    synonyms: Vec<DescribeConfigsSynonym>,
    documentation: &str,
) -> DescribeConfigsResourceResult {
    let mut entry = DescribeConfigsResourceResult::default();
    entry.name = StrBytes::from(name.to_owned());
    entry.config_source = synonyms.first().map_or(DEFAULT_CONFIG, |first| first.source);
    entry.synonyms = synonyms;
    let config_type = kind.map(|kind| kind.config_type());
    entry.config_type = config_type.map_or(0, ConfigType::id);
    entry.is_sensitive = config_type.is_none_or(|of| of == ConfigType::Password);
    entry.value = value.filter(|_| !entry.is_sensitive).map(StrBytes::from);
    entry.documentation = Some(StrBytes::from(documentation.to_owned()));
    entry
}
