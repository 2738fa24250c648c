//! Brokers' requests to the controller: registration, heartbeats, producer ids, and changes of their partitions.

use bellwether_core::{AlterPartition, Decisions, Endpoint, Heartbeat, Registration};
use bellwether_trace::{ErrorCode, IntoMap as _, IsrMember, TopicId, TopicPartition};
use bellwether_wire::ResponseError;
use bellwether_wire::messages::{
    self, AllocateProducerIdsRequest, AllocateProducerIdsResponse, AlterPartitionRequest, AlterPartitionResponse,
    BrokerHeartbeatRequest, BrokerHeartbeatResponse, BrokerRegistrationRequest, BrokerRegistrationResponse,
};

use super::ControllerNode;
use crate::metadata::LOST_DIRECTORY;

impl ControllerNode {
    /// BrokerRegistration.
    pub(super) fn register(
        &self,
        decisions: &mut Decisions<'_>,
        request: &BrokerRegistrationRequest,
    ) -> BrokerRegistrationResponse {
        let mut response = BrokerRegistrationResponse::default();
        response.broker_epoch = -1;
        if request.listeners.is_empty() {
            response.error_code = ResponseError::InvalidRequest.code();
            return response;
        }
        let endpoint = |l: &messages::broker_registration_request::Listener| {
            (
                l.name.to_string(),
                Endpoint { host: l.host.to_string(), port: l.port, security_protocol: l.security_protocol },
            )
        };
        let registration = Registration {
            cluster: request.cluster_id.to_string(),
            broker: request.broker_id.0,
            incarnation: request.incarnation_id.as_u128(),
            listeners: request.listeners.iter().map(endpoint).into_map(),
            rack: request.rack.as_ref().map(ToString::to_string),
            previous_broker_epoch: request.previous_broker_epoch,
        };
        match decisions.decide(|c, now| c.register(now, registration)).and_then(|r| r) {
            Ok(epoch) => response.broker_epoch = epoch,
            Err(error) => response.error_code = error.code(),
        }
        if response.error_code == 0 && request.broker_id.0 != self.node && self.is_only_copy_in_memory() {
            tracing::warn!(
                "broker {} has joined a controller that is in memory: if this process is restarted, all topics are \
                 lost; set log.dirs to keep them",
                request.broker_id.0
            );
        }
        response
    }

    /// Whether the metadata is lost when this process ends. A process with several nodes has several voters.
    fn is_only_copy_in_memory(&self) -> bool {
        self.runtime.config.voters.len() <= 1 && self.store.has_metadata_in_memory()
    }

    /// BrokerHeartbeat.
    pub(super) fn heartbeat(
        &self,
        decisions: &mut Decisions<'_>,
        request: &BrokerHeartbeatRequest,
    ) -> BrokerHeartbeatResponse {
        let heartbeat = Heartbeat {
            broker: request.broker_id.0,
            broker_epoch: request.broker_epoch,
            metadata_offset: request.current_metadata_offset,
            want_shut_down: request.want_shut_down,
        };
        let mut response = BrokerHeartbeatResponse::default();
        match decisions.decide(|c, now| c.heartbeat(now, heartbeat)).and_then(|r| r) {
            Ok(reply) => {
                response.is_caught_up = reply.is_caught_up;
                response.is_fenced = reply.is_fenced;
                response.should_shut_down = reply.should_shut_down;
            }
            Err(error) => response.error_code = error.code(),
        }
        response
    }

    /// AllocateProducerIds.
    pub(super) fn allocate_producer_ids(
        &self,
        decisions: &mut Decisions<'_>,
        request: &AllocateProducerIdsRequest,
    ) -> AllocateProducerIdsResponse {
        let mut response = AllocateProducerIdsResponse::default();
        let (broker, epoch) = (request.broker_id.0, request.broker_epoch);
        match decisions.decide(|c, _| c.allocate_producer_ids(broker, epoch)).and_then(|r| r) {
            Ok(block) => {
                response.producer_id_start = block.first.into();
                response.producer_id_len = block.len;
            }
            Err(error) => response.error_code = error.code(),
        }
        response
    }

    /// AssignReplicasToDirs. Only the lost directory matters: a partition assigned to it has failed.
    pub(super) fn assign_replicas_to_dirs(
        &self,
        decisions: &mut Decisions<'_>,
        request: &messages::AssignReplicasToDirsRequest,
    ) -> messages::AssignReplicasToDirsResponse {
        use messages::assign_replicas_to_dirs_response::{DirectoryData, PartitionData, TopicData};
        let mut response = messages::AssignReplicasToDirsResponse::default();
        let (broker, epoch) = (request.broker_id.0, request.broker_epoch);
        if decisions.image().broker(broker).is_none_or(|known| known.broker_epoch != epoch) {
            return response.with_error_code(ResponseError::StaleBrokerEpoch.code());
        }
        for directory in &request.directories {
            let mut results = DirectoryData::default();
            results.id = directory.id;
            for topic in &directory.topics {
                let mut reply = TopicData::default();
                reply.topic_id = topic.topic_id;
                let id = TopicId(topic.topic_id.as_u128());
                for partition in &topic.partitions {
                    let mut outcome = PartitionData::default();
                    outcome.partition_index = partition.partition_index;
                    let tp = TopicPartition { topic: id, partition: partition.partition_index };
                    let failed = match directory.id.as_u128() == LOST_DIRECTORY {
                        true => decisions.decide(|c, _| c.log_failed(broker, epoch, tp)).and_then(|r| r).err(),
                        false => Some(ResponseError::UnsupportedVersion),
                    };
                    match failed {
                        Some(error @ ResponseError::NotController) => response.error_code = error.code(),
                        error => outcome.error_code = error.map_or(0, |e| e.code()),
                    }
                    reply.partitions.push(outcome);
                }
                results.topics.push(reply);
            }
            response.directories.push(results);
        }
        response
    }

    /// AlterPartition, one partition at a time.
    pub(super) fn alter_partition(
        &self,
        decisions: &mut Decisions<'_>,
        request: &AlterPartitionRequest,
    ) -> AlterPartitionResponse {
        use messages::alter_partition_response::{PartitionData, TopicData};
        let mut response = AlterPartitionResponse::default();
        for topic in &request.topics {
            let mut reply = TopicData::default();
            reply.topic_id = topic.topic_id;
            for partition in &topic.partitions {
                let member = |m: &messages::alter_partition_request::BrokerState| IsrMember {
                    broker: m.broker_id.0,
                    broker_epoch: m.broker_epoch,
                };
                let mut isr: Vec<_> = partition.new_isr_with_epochs.iter().map(member).collect();
                isr.extend(partition.new_isr.iter().map(|id| IsrMember { broker: id.0, broker_epoch: -1 }));
                let tp =
                    TopicPartition { topic: TopicId(topic.topic_id.as_u128()), partition: partition.partition_index };
                let alter = AlterPartition {
                    broker: request.broker_id.0,
                    broker_epoch: request.broker_epoch,
                    tp,
                    leader_epoch: partition.leader_epoch,
                    partition_epoch: partition.partition_epoch,
                    isr,
                };
                let mut data = PartitionData::default();
                data.partition_index = partition.partition_index;
                match decisions.decide(|c, _| c.alter_partition(alter)) {
                    Ok(Ok(accepted)) => {
                        data.leader_id = request.broker_id;
                        data.leader_epoch = accepted.leader_epoch;
                        data.partition_epoch = accepted.partition_epoch;
                        data.isr = accepted.isr.into_iter().map(Into::into).collect();
                    }
                    // Kafka reports this error for the whole request.
                    Ok(Err(ErrorCode::StaleBrokerEpoch)) => {
                        response.error_code = ErrorCode::StaleBrokerEpoch.code();
                    }
                    Ok(Err(_)) if decisions.image().topic(tp.topic).is_none() => {
                        data.error_code = ResponseError::UnknownTopicId.code();
                    }
                    Ok(Err(error)) => data.error_code = error.code(),
                    Err(error) => response.error_code = error.code(),
                }
                reply.partitions.push(data);
            }
            response.topics.push(reply);
        }
        if response.error_code != 0 {
            response.topics.clear();
        }
        response
    }
}
