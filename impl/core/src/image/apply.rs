//! How each record changes the image.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_trace::{IntoMap as _, NodeId, PartitionState, TopicId, TopicPartition};

use super::{
    Broker, MetadataChanges, MetadataImage, ReplayError, Topic, lower_name, metric_name, only_reordered, set_configs,
};
use crate::features::ELR;
use crate::{BrokerStatus, ConfigResource, Feature, MetadataRecord};

impl MetadataImage {
    /// Applies a whole batch of records at consecutive offsets from `first_offset`. After an error the image contains
    /// the records before the invalid one.
    pub fn apply_batch(
        &mut self,
        first_offset: i64,
        records: &[MetadataRecord],
    ) -> Result<MetadataChanges, ReplayError> {
        let mut touched = MetadataChanges::default();
        for (offset, record) in (first_offset..).zip(records) {
            self.check_next(offset)?;
            self.apply_one(offset, record, &mut touched)?;
        }
        Ok(self.end_batch(touched))
    }

    /// Applies one record.
    pub fn apply(&mut self, offset: i64, record: &MetadataRecord) -> Result<MetadataChanges, ReplayError> {
        self.apply_batch(offset, std::slice::from_ref(record))
    }

    /// Passes over records that change nothing, up to this end of the log.
    pub(crate) fn skip_to(&mut self, log_end: i64) {
        self.offset = self.offset.max(log_end.saturating_sub(1));
    }

    pub(super) fn check_next(&self, offset: i64) -> Result<(), ReplayError> {
        if offset <= self.offset { Err(ReplayError::Offset { at: self.offset, got: offset }) } else { Ok(()) }
    }

    /// Adds the partitions of the brokers that a batch has changed to the affected ones.
    pub(super) fn end_batch(&mut self, mut touched: MetadataChanges) -> MetadataChanges {
        if !touched.brokers.is_empty() {
            self.cache_statuses();
            let concerned = self.partitions().filter(|(_, p)| p.replicas.iter().any(|r| touched.brokers.contains(r)));
            touched.partitions.extend(concerned.map(|(tp, _)| tp));
        }
        touched
    }

    pub(super) fn cache_statuses(&mut self) {
        let status = |b: &Broker| BrokerStatus {
            broker_epoch: b.broker_epoch,
            fenced: b.fenced,
            shutting_down: b.shutting_down.is_some(),
        };
        // To partitions, an unregistered broker looks like a fenced one.
        let gone = |epoch: &i64| BrokerStatus { broker_epoch: *epoch, fenced: true, shutting_down: false };
        let unregistered = self.unregistered.iter().map(|(id, epoch)| (*id, gone(epoch)));
        let registered = self.brokers.iter().map(|(id, b)| (*id, status(b)));
        self.statuses = Arc::new(unregistered.chain(registered).into_map());
    }

    pub(super) fn apply_one(
        &mut self,
        offset: i64,
        record: &MetadataRecord,
        touched: &mut MetadataChanges,
    ) -> Result<(), ReplayError> {
        match record {
            MetadataRecord::Cluster { id } => self.cluster_id.clone_from(id),
            MetadataRecord::RegisterBroker { broker, incarnation, listeners, rack } => {
                self.unregistered.remove(broker);
                self.brokers.insert(*broker, Broker::registered(offset, *incarnation, listeners, rack));
                touched.brokers.insert(*broker);
            }
            MetadataRecord::UnregisterBroker { broker } => {
                let gone = self.brokers.remove(broker).ok_or(ReplayError::UnknownBroker(*broker))?;
                self.unregistered.insert(*broker, gone.broker_epoch);
                self.cache_statuses();
            }
            MetadataRecord::Feature { name, level } if name == ELR && !self.cluster_id.is_empty() => {
                self.is_elr_switched = true;
                (self.startup_defaults.elr, self.defaults.elr) = (*level > 0, *level > 0);
                touched.resources.insert(ConfigResource::Brokers);
            }
            // An ELR feature record that comes before the cluster's id is only for Kafka's tools: the node's
            // configuration decides whether ELRs are on. The levels of other features are stored only if they differ
            // from the levels of a new cluster.
            MetadataRecord::Feature { name, level } if name == ELR || *level == Feature::initial_level(name) => {
                self.features.remove(name);
            }
            MetadataRecord::Feature { name, level } => {
                self.features.insert(name.clone(), *level);
            }
            MetadataRecord::FenceBroker { broker } => self.registered(*broker, touched)?.fenced = true,
            MetadataRecord::UnfenceBroker { broker } => self.registered(*broker, touched)?.fenced = false,
            MetadataRecord::ControlledShutdown { broker } => {
                self.registered(*broker, touched)?.shutting_down = Some(offset);
            }
            MetadataRecord::Topic { name, id, configs } => {
                if self.names.contains_key(name) || self.topics.contains_key(id) || self.deleted.contains(id) {
                    return Err(ReplayError::DuplicateTopic(name.clone()));
                }
                self.names.insert(name.clone(), *id);
                self.metric_names.insert(metric_name(name), name);
                self.lower_names.insert(lower_name(name), name);
                let topic =
                    Topic { name: name.clone(), id: *id, configs: configs.clone(), partitions: BTreeMap::new() };
                self.topics.insert(*id, topic);
            }
            MetadataRecord::RemoveTopic { id } => {
                let removed = self.topics.remove(id).ok_or(ReplayError::UnknownTopic(*id))?;
                self.names.remove(&removed.name);
                self.metric_names.remove(metric_name(&removed.name), &removed.name);
                self.lower_names.remove(lower_name(&removed.name), &removed.name);
                self.deleted.insert(*id);
                self.added.retain(|(tp, _), _| tp.topic != *id);
                let tp = |partition: &i32| TopicPartition { topic: *id, partition: *partition };
                touched.partitions.extend(removed.partitions.keys().map(tp));
            }
            MetadataRecord::TopicConfigs { id, configs } => {
                if !self.configure(*id, configs, touched)? {
                    // The change affects no partition, so `last_partition_offset` stays.
                    self.offset = offset;
                    return Ok(());
                }
            }
            MetadataRecord::Partition { topic, partition, state } => {
                let registered = self.topics.get_mut(topic).ok_or(ReplayError::UnknownTopic(*topic))?;
                let before = registered.partitions.insert(*partition, state.clone());
                let tp = TopicPartition { topic: *topic, partition: *partition };
                if let Some(before) = &before {
                    if only_reordered(state, before) {
                        // A new order of the replicas does not affect the partition.
                        self.offset = offset;
                        return Ok(());
                    }
                    self.update_added(tp, before, state);
                }
                touched.partitions.insert(tp);
            }
            MetadataRecord::Configs { resource, configs } => {
                let set = self.configs.entry(resource.clone()).or_default();
                set_configs(set, configs);
                if *resource == ConfigResource::Brokers {
                    self.defaults = self.startup_defaults.with_cluster_configs(set);
                }
                if set.is_empty() {
                    self.configs.remove(resource);
                }
                if let ConfigResource::User(user) = resource {
                    configs
                        .keys()
                        .for_each(|mechanism| drop(self.scram_keys.remove(&(user.clone(), mechanism.clone()))));
                }
                touched.resources.insert(resource.clone());
            }
            MetadataRecord::Credential { user, mechanism, keys } => {
                let resource = ConfigResource::User(user.clone());
                self.configs
                    .entry(resource.clone())
                    .or_default()
                    .insert(mechanism.clone(), keys.iterations.to_string());
                self.scram_keys.insert((user.clone(), mechanism.clone()), keys.clone());
                touched.resources.insert(resource);
            }
            MetadataRecord::Acl { id, acl } => Arc::make_mut(&mut self.acls).insert(*id, acl),
            MetadataRecord::RemoveAcl { id } => Arc::make_mut(&mut self.acls).remove(*id),
            MetadataRecord::Token { token } => drop(self.tokens.insert(token.id.clone(), token.clone())),
            MetadataRecord::RemoveToken { id } => drop(self.tokens.remove(id)),
            MetadataRecord::ProducerIds { next } => self.next_producer_id = *next,
        }
        let concerns_none = matches!(
            record,
            MetadataRecord::Cluster { .. }
                | MetadataRecord::UnregisterBroker { .. }
                | MetadataRecord::Feature { .. }
                | MetadataRecord::Configs { .. }
                | MetadataRecord::ProducerIds { .. }
                | MetadataRecord::Credential { .. }
                | MetadataRecord::Acl { .. }
                | MetadataRecord::RemoveAcl { .. }
                | MetadataRecord::Token { .. }
                | MetadataRecord::RemoveToken { .. }
        );
        if !concerns_none {
            self.last_partition_offset = offset;
        }
        self.offset = offset;
        Ok(())
    }

    /// Notes the replicas that a change adds, and forgets those that it removes or takes into the ISR.
    fn update_added(&mut self, tp: TopicPartition, before: &PartitionState, state: &PartitionState) {
        for node in state.replicas.iter().filter(|node| !before.replicas.contains(node)) {
            self.added.insert((tp, *node), state.partition_epoch);
        }
        let removed = before.replicas.iter().filter(|node| !state.replicas.contains(node));
        for node in removed.chain(&state.isr) {
            self.added.remove(&(tp, *node));
        }
    }

    pub(super) fn registered(
        &mut self,
        broker: NodeId,
        touched: &mut MetadataChanges,
    ) -> Result<&mut Broker, ReplayError> {
        touched.brokers.insert(broker);
        self.brokers.get_mut(&broker).ok_or(ReplayError::UnknownBroker(broker))
    }

    /// Changes a topic's configuration. Returns whether that affects its partitions.
    fn configure(
        &mut self,
        id: TopicId,
        configs: &BTreeMap<String, Option<String>>,
        touched: &mut MetadataChanges,
    ) -> Result<bool, ReplayError> {
        let topic = self.topics.get_mut(&id).ok_or(ReplayError::UnknownTopic(id))?;
        let effective = |topic: &Topic| (topic.min_isr(&self.defaults), topic.unclean(&self.defaults));
        let before = effective(topic);
        set_configs(&mut topic.configs, configs);
        touched.topics.insert(id);
        if effective(topic) == before && !configs.is_empty() {
            return Ok(false);
        }
        touched.partitions.extend(topic.partitions.keys().map(|i| TopicPartition { topic: id, partition: *i }));
        Ok(true)
    }
}
