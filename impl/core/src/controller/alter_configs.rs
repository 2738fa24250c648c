//! Configuration changes (IncrementalAlterConfigs, AlterConfigs) for topics and other resources.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Event, IntoMap as _, PartitionState, Rule, TopicPartition};
use bellwether_wire::ResponseError;

use super::change::{Changes, Target, push_state};
use super::configs::{TopicConfig, check_together, check_value};
use super::create::{TopicError, check_name, refuse};
use super::{Controller, Decision};
use crate::image::set_configs;
use crate::{ConfigResource, ConfigType, MetadataRecord, Topic};

const MIN_ISR: &str = "min.insync.replicas";

/// The maximum length of a configuration value.
const MAX_VALUE: usize = i16::MAX as usize;

/// A change of one configuration (`AlterConfigOp.OpType`).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ConfigChange {
    /// Sets this value.
    Set(String),
    /// Restores the broker's default.
    Delete,
    /// Adds these items to a list.
    Append(String),
    /// Removes these items from a list.
    Subtract(String),
}

/// The configurations that a resource other than a topic supports.
pub trait ConfigTable {
    /// The default of a list configuration; none for any other type.
    fn list(&self, name: &str) -> Option<String>;
    /// Validates the resulting configurations, and returns them as Kafka writes them.
    fn check(&self, all: BTreeMap<String, String>) -> Result<BTreeMap<String, String>, TopicError>;
}

/// The configurations after these changes, if the table accepts them.
///
/// INVALID_REQUEST for a configuration that is named twice; INVALID_CONFIG; the table's own errors.
pub fn changed_configs(
    set: &BTreeMap<String, String>,
    changes: &[(String, ConfigChange)],
    table: &dyn ConfigTable,
) -> Result<BTreeMap<String, String>, TopicError> {
    check_once(changes)?;
    let list = |name: &str| table.list(name);
    let next = altered(set, changes, list).or_else(|why| refuse(ResponseError::InvalidConfig, why))?;
    let mut all = set.clone();
    set_configs(&mut all, &next);
    table.check(all)
}

/// The table for resources that AlterConfigs cannot change, because they have requests of their own.
pub struct NoConfigs;

impl ConfigTable for NoConfigs {
    fn list(&self, _: &str) -> Option<String> {
        None
    }

    fn check(&self, all: BTreeMap<String, String>) -> Result<BTreeMap<String, String>, TopicError> {
        if all.is_empty() { Ok(all) } else { refuse(ResponseError::InvalidRequest, "It has no configurations") }
    }
}

impl Controller {
    /// IncrementalAlterConfigs for one topic: applies all changes or none.
    ///
    /// INVALID_REQUEST for a configuration that is named twice; INVALID_CONFIG; INVALID_TOPIC_EXCEPTION;
    /// UNKNOWN_TOPIC_OR_PARTITION.
    ///
    /// Event `configure` if min.insync.replicas or unclean.leader.election.enable changes. A new min.insync.replicas
    /// starts a new partition epoch in every partition of the topic, so that an ISR proposed under the old value is
    /// refused. The ELR is recomputed for the new value; Kafka 4.1 clears all ELRs of the topic
    /// (`ConfigurationControlManager.createClearElrRecordsAsNeeded`). [`Controller::elect_orphans`] then elects leaders
    /// for partitions that had none and may have one under the new configuration.
    pub fn alter_configs(
        &mut self,
        topic: &str,
        changes: &[(String, ConfigChange)],
        validate_only: bool,
    ) -> Decision<Result<(), TopicError>> {
        if let Err(refused) = check_once(changes) {
            return self.reply(Err(refused));
        }
        let known = self.image.topic_named(topic);
        let set = known.map(|t| t.configs.clone()).unwrap_or_default();
        let list = |name: &str| {
            let config = TopicConfig::named(name).filter(|c| c.kind.config_type() == ConfigType::List);
            config.map(|c| c.default.to_owned())
        };
        let next = altered(&set, changes, list).and_then(|next| {
            let check = |(name, value): (String, Option<String>)| {
                let value = value.map(|v| check_value(&name, &v)).transpose()?;
                Ok((name, value))
            };
            next.into_iter().map(check).collect::<Result<BTreeMap<_, _>, _>>()
        });
        match next {
            Ok(next) => self.configure(topic, next, validate_only),
            Err(message) => self.reply(refuse(ResponseError::InvalidConfig, message)),
        }
    }

    /// AlterConfigs for one topic: configurations that are not named are unset. Otherwise like
    /// [`Controller::alter_configs`].
    pub fn replace_configs(
        &mut self,
        topic: &str,
        configs: &[(String, String)],
        validate_only: bool,
    ) -> Decision<Result<(), TopicError>> {
        let changes = replacing(self.image.topic_named(topic).map(|t| &t.configs), configs);
        self.alter_configs(topic, &changes, validate_only)
    }

    /// IncrementalAlterConfigs for a resource other than a topic: applies all changes or none.
    ///
    /// INVALID_REQUEST for a configuration that is named twice; INVALID_CONFIG; the table's own errors.
    ///
    /// A cluster-wide change of min.insync.replicas or unclean.leader.election.enable affects each topic without its
    /// own value as if it were set on the topic. Each such topic gets a record, and then an event `configure` with the
    /// new partition epochs.
    pub fn alter_resource(
        &mut self,
        resource: &ConfigResource,
        changes: &[(String, ConfigChange)],
        table: &dyn ConfigTable,
        validate_only: bool,
    ) -> Decision<Result<(), TopicError>> {
        let set = self.image.configs(resource).cloned().unwrap_or_default();
        let next = changed_configs(&set, changes, table).and_then(|all| match resource {
            ConfigResource::Broker(_) => self.check_broker(all),
            ConfigResource::Brokers if self.image.elr() && changes.iter().any(unsets_min_isr) => {
                let message = "Cluster-level min.insync.replicas cannot be removed while ELR is enabled.";
                refuse(ResponseError::InvalidConfig, message)
            }
            _ => Ok(all),
        });
        let next = match next {
            Ok(next) => next,
            Err(refused) => return self.reply(Err(refused)),
        };
        let gone = set.keys().filter(|name| !next.contains_key(*name)).map(|name| (name.clone(), None));
        let new = next.iter().filter(|(name, value)| set.get(*name) != Some(value));
        let configs: BTreeMap<_, _> =
            new.map(|(name, value)| (name.clone(), Some(value.clone()))).chain(gone).into_map();
        if validate_only || configs.is_empty() {
            return self.reply(Ok(()));
        }
        let mut events = Vec::new();
        let mut records = self.one_per_offset(MetadataRecord::Configs { resource: resource.clone(), configs });
        if *resource == ConfigResource::Brokers {
            let (before, after) = (*self.image.defaults(), self.image.startup_defaults().with_cluster_configs(&next));
            for topic in self.image.topics() {
                let [was, is] = [before, after].map(|defaults| (topic.min_isr(&defaults), topic.unclean(&defaults)));
                if was != is {
                    records.push(MetadataRecord::TopicConfigs { id: topic.id, configs: BTreeMap::new() });
                    events.extend(self.reconfigured(topic, was, is, &mut records));
                }
            }
        }
        self.commit(records, |_| (events, Ok(())))
    }

    /// AlterConfigs for a resource other than a topic: configurations that are not named are unset.
    pub fn replace_resource(
        &mut self,
        resource: &ConfigResource,
        configs: &[(String, String)],
        table: &dyn ConfigTable,
        validate_only: bool,
    ) -> Decision<Result<(), TopicError>> {
        let mut changes = replacing(self.image.configs(resource), configs);
        if *resource == ConfigResource::Brokers && configs.iter().all(|(name, _)| name != MIN_ISR) {
            // With ELRs enabled, min.insync.replicas is always set.
            changes.retain(|(name, _)| name != MIN_ISR);
            changes.push((MIN_ISR.to_owned(), ConfigChange::Delete));
        }
        self.alter_resource(resource, &changes, table, validate_only)
    }

    /// The controller uses min.insync.replicas, so it must be the same for all brokers. Kafka enforces this while ELRs
    /// are enabled.
    fn check_broker(&self, all: BTreeMap<String, String>) -> Result<BTreeMap<String, String>, TopicError> {
        if !all.contains_key(MIN_ISR) {
            return Ok(all);
        }
        let when = if self.image.elr() { " while ELR is enabled" } else { "" };
        refuse(ResponseError::InvalidConfig, format!("Broker-level {MIN_ISR} cannot be altered{when}."))
    }

    fn configure(
        &mut self,
        topic: &str,
        next: BTreeMap<String, Option<String>>,
        validate_only: bool,
    ) -> Decision<Result<(), TopicError>> {
        if topic.is_empty() {
            return self.reply(refuse(ResponseError::InvalidRequest, "Default topic resources are not allowed."));
        }
        if let Err(refused) = check_name(topic) {
            return self.reply(Err(refused));
        }
        let Some(known) = self.image.topic_named(topic) else {
            let message = format!("The topic '{topic}' does not exist.");
            return self.reply(refuse(ResponseError::UnknownTopicOrPartition, message));
        };
        let mut next = next;
        next.retain(|name, value| known.configs.get(name) != value.as_ref());
        let mut after = Topic { partitions: BTreeMap::new(), ..known.clone() };
        set_configs(&mut after.configs, &next);
        if let Err(message) = check_together(&after.configs) {
            return self.reply(refuse(ResponseError::InvalidConfig, message));
        }
        if validate_only || next.is_empty() {
            return self.reply(Ok(()));
        }
        let [was, is] = [known, &after].map(|t| (t.min_isr(self.image.defaults()), t.unclean(self.image.defaults())));
        let mut records = self.one_per_offset(MetadataRecord::TopicConfigs { id: known.id, configs: next });
        let event = self.reconfigured(known, was, is, &mut records);
        self.commit(records, |_| (event.into_iter().collect(), Ok(())))
    }

    /// If a topic's min.insync.replicas or unclean.leader.election.enable changes, adds the resulting partition
    /// records, and returns the event. The topic's own record must be the last of `records`.
    fn reconfigured(
        &self,
        topic: &Topic,
        was: (i32, bool),
        (min_isr, unclean): (i32, bool),
        records: &mut Vec<MetadataRecord>,
    ) -> Option<Event> {
        if was == (min_isr, unclean) {
            return None;
        }
        let (more, changes) = if was.0 == min_isr { Changes::default() } else { self.under_min_isr(topic, min_isr) };
        records.extend(more);
        let metadata_offset = self.image.offset().saturating_add(i64::try_from(records.len()).unwrap_or(i64::MAX));
        Some(Event::Configure { topic: topic.id, min_isr, unclean, metadata_offset, changes })
    }

    /// A topic's partitions under a new min.insync.replicas.
    fn under_min_isr(&self, topic: &Topic, min_isr: i32) -> Changes {
        let mut changes = Changes::default();
        for (partition, state) in &topic.partitions {
            let (elr, last_known_leader) = if self.rules.on(Rule::ConfigKeepsElr) {
                (self.elr_below(state, &Target::of(state), min_isr, None), state.last_known_leader)
            } else {
                (Vec::new(), None)
            };
            let same = elr == state.elr && last_known_leader == state.last_known_leader;
            // A leader that still has a lower min.insync.replicas can commit records with an ISR that the controller
            // considers too small. The replicas in the ELR would lack those records. The new partition epoch makes the
            // controller refuse any ISR that was proposed under the old value.
            if !same || self.rules.on(Rule::ConfigNewPartitionEpoch) {
                let partition_epoch = state.partition_epoch.saturating_add(1);
                let tp = TopicPartition { topic: topic.id, partition: *partition };
                let next = PartitionState { elr, last_known_leader, partition_epoch, ..state.clone() };
                push_state(tp, next, &mut changes);
            }
        }
        changes
    }
}

fn unsets_min_isr((name, change): &(String, ConfigChange)) -> bool {
    name == MIN_ISR && *change == ConfigChange::Delete
}

fn check_once(changes: &[(String, ConfigChange)]) -> Result<(), TopicError> {
    let names: BTreeSet<_> = changes.iter().map(|(name, _)| name).collect();
    if names.len() != changes.len() {
        return refuse(ResponseError::InvalidRequest, "Error due to duplicate config keys");
    }
    Ok(())
}

/// The changes after which exactly these configurations are set.
fn replacing(set: Option<&BTreeMap<String, String>>, configs: &[(String, String)]) -> Vec<(String, ConfigChange)> {
    let named: BTreeSet<_> = configs.iter().map(|(name, _)| name).collect();
    let dropped = set.into_iter().flatten().filter(|(name, _)| !named.contains(name));
    let dropped = dropped.map(|(name, _)| (name.clone(), ConfigChange::Delete));
    dropped.chain(configs.iter().map(|(name, value)| (name.clone(), ConfigChange::Set(value.clone())))).collect()
}

/// The new value of each changed configuration, or `None` if the change unsets it. `set` has the current values, and
/// `list` returns the default of a list configuration. Fails if Kafka would refuse the change.
fn altered(
    set: &BTreeMap<String, String>,
    changes: &[(String, ConfigChange)],
    list: impl Fn(&str) -> Option<String>,
) -> Result<BTreeMap<String, Option<String>>, String> {
    let mut next = BTreeMap::new();
    for (name, change) in changes {
        let items = |kind: &str| -> Result<Vec<String>, String> {
            let default =
                list(name).ok_or_else(|| format!("Can't {kind} to key {name} because its type is not LIST."))?;
            let value = set.get(name).unwrap_or(&default);
            Ok(value.split(',').filter(|item| !item.is_empty()).map(str::to_owned).collect())
        };
        let value = match change {
            ConfigChange::Set(value) => Some(value.clone()),
            ConfigChange::Delete => None,
            ConfigChange::Append(more) => {
                let mut items = items("APPEND")?;
                for item in more.split(',') {
                    if !items.iter().any(|known| known == item) {
                        items.push(item.to_owned());
                    }
                }
                Some(items.join(","))
            }
            ConfigChange::Subtract(less) => {
                let mut items = items("SUBTRACT")?;
                items.retain(|item| !less.split(',').any(|gone| gone == item));
                Some(items.join(","))
            }
        };
        if value.as_ref().is_some_and(|v| v.len() > MAX_VALUE) {
            return Err(format!(
                "The configuration value cannot be added because it exceeds the maximum value size of {MAX_VALUE} bytes."
            ));
        }
        next.insert(name.clone(), value);
    }
    Ok(next)
}
