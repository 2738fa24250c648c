//! Administrator requests: reassignments, elections, configurations.

use bellwether_env::task::Boxed;
use bellwether_trace::NodeId;
use bellwether_wire::messages::alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
use bellwether_wire::messages::delete_records_request::{DeleteRecordsPartition, DeleteRecordsTopic};
use bellwether_wire::messages::elect_leaders_request::TopicPartitions;
use bellwether_wire::messages::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
use bellwether_wire::messages::update_features_request::FeatureUpdateKey;
use bellwether_wire::messages::{
    AlterPartitionReassignmentsRequest, DeleteRecordsRequest, DeleteTopicsRequest, ElectLeadersRequest,
    IncrementalAlterConfigsRequest, UpdateFeaturesRequest,
};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes};

use super::{Client, ClientError, topic_name};

/// `ConfigResource.Type.TOPIC` and `.BROKER`.
pub(super) const TOPIC: i8 = 2;
pub(super) const BROKER: i8 = 4;
/// `ConfigResource.Type.GROUP`.
const GROUP: i8 = 32;
/// `FeatureUpdate.UpgradeType.UPGRADE` and `.SAFE_DOWNGRADE`.
const UPGRADE: i8 = 1;
const SAFE_DOWNGRADE: i8 = 2;

impl Client {
    /// Starts to reassign a partition to other replicas, the preferred leader first, or cancels the current
    /// reassignment. Does not wait for completion.
    pub async fn reassign(&self, topic: &str, partition: i32, replicas: Option<&[NodeId]>) -> Result<(), ClientError> {
        let replicas = replicas.map(|ids| ids.iter().map(|id| (*id).into()).collect());
        let wanted = ReassignablePartition::default().with_partition_index(partition).with_replicas(replicas);
        let wanted = ReassignableTopic::default().with_name(topic_name(topic)).with_partitions(vec![wanted]);
        let request = AlterPartitionReassignmentsRequest::default()
            .with_allow_replication_factor_change(true)
            .with_topics(vec![wanted])
            .with_timeout_ms(self.timeout_ms());
        let ResponseKind::AlterPartitionReassignments(response) = self.ask(request.into()).await? else {
            return Err(ClientError::Incomplete("AlterPartitionReassignments".into()));
        };
        let result = response.responses.first().and_then(|t| t.partitions.first());
        let code = if response.error_code == 0 { result.map(|p| p.error_code) } else { Some(response.error_code) };
        outcome("AlterPartitionReassignments", code)
    }

    /// Elects the preferred replica of a partition as leader; with `unclean`, any replica if the partition has no
    /// leader.
    pub async fn elect_leader(&self, topic: &str, partition: i32, unclean: bool) -> Result<(), ClientError> {
        let wanted = TopicPartitions::default().with_topic(topic_name(topic)).with_partitions(vec![partition]);
        let request = ElectLeadersRequest::default()
            .with_election_type(i8::from(unclean))
            .with_topic_partitions(Some(vec![wanted]))
            .with_timeout_ms(self.timeout_ms());
        let ResponseKind::ElectLeaders(response) = self.ask(request.into()).await? else {
            return Err(ClientError::Incomplete("ElectLeaders".into()));
        };
        let result = response.replica_election_results.first().and_then(|t| t.partition_result.first());
        let code = if response.error_code == 0 { result.map(|p| p.error_code) } else { Some(response.error_code) };
        outcome("ElectLeaders", code)
    }

    /// Deletes a topic.
    pub async fn delete_topic(&self, topic: &str) -> Result<(), ClientError> {
        let request =
            DeleteTopicsRequest::default().with_topic_names(vec![topic_name(topic)]).with_timeout_ms(self.timeout_ms());
        let tries = self.tries();
        let mut may_be_done = false;
        loop {
            let tried = match self.ask(request.clone().into()).await {
                Ok(ResponseKind::DeleteTopics(response)) => {
                    outcome("DeleteTopics", response.responses.first().map(|t| t.error_code))
                }
                Ok(_) => Err(ClientError::Incomplete("DeleteTopics".into())),
                Err(error) => Err(error),
            };
            if tried.as_ref().err().and_then(ClientError::broker_error) == Some(ResponseError::UnknownTopicOrPartition)
            {
                // An earlier attempt may have succeeded.
                return if may_be_done { Ok(()) } else { tried };
            }
            may_be_done = true;
            if let Some(outcome) = tries.last(tried).await {
                return outcome;
            }
        }
    }

    /// Deletes a partition's records below an offset on all live replicas. Returns the resulting low watermark.
    pub async fn delete_records(&self, topic: &str, partition: i32, offset: i64) -> Result<i64, ClientError> {
        let asked = DeleteRecordsPartition::default().with_partition_index(partition).with_offset(offset);
        let asked = DeleteRecordsTopic::default().with_name(topic_name(topic)).with_partitions(vec![asked]);
        let request = DeleteRecordsRequest::default().with_topics(vec![asked]).with_timeout_ms(self.timeout_ms());
        let leader = self.leader(topic, partition).await?;
        let response = leader.connection.call(request.into(), self.config().request_timeout).await?;
        let ResponseKind::DeleteRecords(response) = response else {
            return Err(ClientError::Incomplete("DeleteRecords".into()));
        };
        let result = response.topics.first().and_then(|t| t.partitions.first());
        outcome("DeleteRecords", result.map(|p| p.error_code))?;
        Ok(result.map_or(-1, |p| p.low_watermark))
    }

    /// Sets a topic configuration, or resets it to the default.
    pub async fn alter_config(&self, topic: &str, name: &str, value: Option<&str>) -> Result<(), ClientError> {
        self.alter_configs_of((TOPIC, topic), name, value).await
    }

    /// Sets a configuration for all brokers, or resets it to the value that each was started with.
    pub async fn alter_brokers_config(&self, name: &str, value: Option<&str>) -> Result<(), ClientError> {
        self.alter_configs_of((BROKER, ""), name, value).await
    }

    /// Sets a configuration of a group, or resets it to the default.
    pub async fn alter_group_config(&self, group: &str, name: &str, value: Option<&str>) -> Result<(), ClientError> {
        self.alter_configs_of((GROUP, group), name, value).await
    }

    async fn alter_configs_of(&self, of: (i8, &str), name: &str, value: Option<&str>) -> Result<(), ClientError> {
        let text = |s: &str| StrBytes::from_string(s.to_owned());
        let config = AlterableConfig::default()
            .with_name(text(name))
            .with_value(value.map(text))
            .with_config_operation(i8::from(value.is_none()));
        let resource = AlterConfigsResource::default()
            .with_resource_type(of.0)
            .with_resource_name(text(of.1))
            .with_configs(vec![config]);
        let request = IncrementalAlterConfigsRequest::default().with_resources(vec![resource]);
        let ResponseKind::IncrementalAlterConfigs(response) = self.ask(request.into()).await? else {
            return Err(ClientError::Incomplete("IncrementalAlterConfigs".into()));
        };
        outcome("IncrementalAlterConfigs", response.responses.first().map(|r| r.error_code))
    }

    /// Lowers the level of a feature, such as `transaction.version`.
    pub async fn downgrade_feature(&self, feature: &str, level: i16) -> Result<(), ClientError> {
        self.update_feature(feature, level, SAFE_DOWNGRADE).await
    }

    /// Raises the level of a feature, such as `kraft.version`.
    pub async fn upgrade_feature(&self, feature: &str, level: i16) -> Result<(), ClientError> {
        self.update_feature(feature, level, UPGRADE).await
    }

    async fn update_feature(&self, feature: &str, level: i16, upgrade_type: i8) -> Result<(), ClientError> {
        let update = FeatureUpdateKey::default()
            .with_feature(StrBytes::from_string(feature.to_owned()))
            .with_max_version_level(level)
            .with_upgrade_type(upgrade_type);
        let request =
            UpdateFeaturesRequest::default().with_feature_updates(vec![update]).with_timeout_ms(self.timeout_ms());
        let ResponseKind::UpdateFeatures(response) = self.ask(request.into()).await? else {
            return Err(ClientError::Incomplete("UpdateFeatures".into()));
        };
        outcome("UpdateFeatures", Some(response.error_code))
    }

    pub(super) fn timeout_ms(&self) -> i32 {
        i32::try_from(self.config().request_timeout.as_millis()).unwrap_or(i32::MAX)
    }

    /// Sends a request that any broker can handle, or forward to the controller (KIP-590). Returns the first response.
    pub(super) fn ask(&self, request: RequestKind) -> Boxed<'_, Result<ResponseKind, ClientError>> {
        Box::pin(async move {
            self.refresh(&[]).await?;
            let mut last = ClientError::Incomplete("Metadata without a broker".into());
            for address in self.addresses() {
                match self.call(&address, request.clone()).await {
                    Ok(response) => return Ok(response),
                    Err(error) => last = error,
                }
            }
            Err(last)
        })
    }
}

pub(super) fn outcome(what: &str, code: Option<i16>) -> Result<(), ClientError> {
    match code.map(ResponseError::try_from_code) {
        Some(None) => Ok(()),
        Some(Some(error)) => Err(ClientError::Broker { what: what.to_owned(), error }),
        None => Err(ClientError::Incomplete(what.to_owned())),
    }
}
