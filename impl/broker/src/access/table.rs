//! The permissions that each API needs (`KafkaApis`, `ControllerApis`). An API without a row is denied.

use bellwether_core::Operation::{self, *};
use bellwether_core::ResourceKind::{self, *};
use bellwether_wire::ApiKey;

/// One step of a request's authorization. The steps of a row apply in order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Check {
    /// Without this permission, a request that names such a resource fails as a whole.
    Whole(Operation, ResourceKind),
    /// Without this permission, each part that names such a resource fails.
    Each(Operation, ResourceKind),
    /// Each part whose key is not a topic, group or transaction needs this permission on the cluster.
    OtherKeys(Operation),
    /// With this permission on the cluster, the rest of the row does not apply.
    Unless(Operation),
    /// Without this permission, the response leaves out such resources.
    Listed(Operation, ResourceKind),
    /// The handler checks each resource itself, because the request does not name the resource, or must not be parsed
    /// twice.
    Within(Operation, ResourceKind),
    /// Each topic needs Delete. The response reveals whether a topic exists only if the client has Describe.
    TopicDeletion,
    /// Without a transactional id: IdempotentWrite on the cluster, or Write on any topic (KIP-679).
    Idempotence,
}

use Check::*;

pub(super) fn row(api: ApiKey, version: i16, on_controller: bool) -> Option<&'static [Check]> {
    use ApiKey as A;
    Some(match api {
        A::Fetch if on_controller => &[Whole(ClusterAction, Cluster)],
        A::DescribeCluster if on_controller => &[Whole(Alter, Cluster)],

        A::Produce => &[Within(Write, TransactionalId), Within(Write, Topic)],
        A::Fetch => &[Within(Read, Topic), Within(ClusterAction, Cluster)],
        A::Metadata | A::DescribeTopicPartitions => &[Within(Describe, Topic)],
        A::ListOffsets => &[Each(Describe, Topic)],
        A::OffsetForLeaderEpoch => &[Unless(ClusterAction), Each(Describe, Topic)],
        A::CreateTopics => &[Unless(Create), Each(Create, Topic)],
        A::DeleteTopics => &[Unless(Delete), TopicDeletion],
        A::DeleteRecords => &[Each(Delete, Topic)],
        A::CreatePartitions => &[Each(Alter, Topic)],
        A::DescribeProducers => &[Each(Read, Topic)],

        A::FindCoordinator => &[Each(Describe, Group), Each(Describe, TransactionalId), OtherKeys(ClusterAction)],
        A::JoinGroup | A::SyncGroup | A::Heartbeat | A::LeaveGroup => &[Whole(Read, Group)],
        A::ConsumerGroupHeartbeat => &[Whole(Read, Group), Each(Describe, Topic)],
        A::OffsetCommit => &[Whole(Read, Group), Each(Read, Topic)],
        A::OffsetFetch if version < 8 => &[Whole(Describe, Group), Each(Describe, Topic), Listed(Describe, Topic)],
        A::OffsetFetch => &[Each(Describe, Group), Each(Describe, Topic), Listed(Describe, Topic)],
        A::OffsetDelete => &[Whole(Delete, Group), Each(Read, Topic)],
        A::DescribeGroups => &[Each(Describe, Group)],
        A::ConsumerGroupDescribe => &[Each(Describe, Group), Listed(Describe, Topic)],
        A::DeleteGroups => &[Each(Delete, Group)],
        A::ListGroups => &[Unless(Describe), Listed(Describe, Group)],

        A::ShareGroupHeartbeat => &[Whole(Read, Group), Each(Describe, Topic)],
        A::ShareGroupDescribe => &[Each(Describe, Group), Listed(Describe, Topic)],
        A::ShareFetch | A::ShareAcknowledge => &[Within(Read, Group), Within(Read, Topic)],
        A::DescribeShareGroupOffsets => &[Within(Describe, Group), Within(Describe, Topic)],
        A::AlterShareGroupOffsets => &[Whole(Read, Group), Within(Read, Topic)],
        A::DeleteShareGroupOffsets => &[Whole(Delete, Group), Within(Read, Topic)],

        A::InitProducerId => &[Whole(Write, TransactionalId), Idempotence],
        A::AddPartitionsToTxn if version < 4 => &[Whole(Write, TransactionalId), Within(Write, Topic)],
        A::AddOffsetsToTxn => &[Whole(Write, TransactionalId), Whole(Read, Group)],
        A::EndTxn => &[Whole(Write, TransactionalId)],
        A::TxnOffsetCommit => &[Whole(Write, TransactionalId), Whole(Read, Group), Each(Read, Topic)],
        A::DescribeTransactions => &[Each(Describe, TransactionalId), Listed(Describe, Topic)],
        A::ListTransactions => &[Listed(Describe, TransactionalId)],
        A::WriteTxnMarkers => &[Unless(Alter), Whole(ClusterAction, Cluster)],

        A::DescribeConfigs => &[Each(DescribeConfigs, Topic), Each(DescribeConfigs, Group), OtherKeys(DescribeConfigs)],
        A::AlterConfigs | A::IncrementalAlterConfigs => {
            &[Each(AlterConfigs, Topic), Each(AlterConfigs, Group), OtherKeys(AlterConfigs)]
        }
        A::DescribeClientQuotas | A::ListConfigResources => &[Whole(DescribeConfigs, Cluster)],
        A::AlterClientQuotas => &[Whole(AlterConfigs, Cluster)],
        A::DescribeAcls
        | A::DescribeLogDirs
        | A::DescribeQuorum
        | A::DescribeUserScramCredentials
        | A::ListPartitionReassignments => &[Whole(Describe, Cluster)],
        A::CreateAcls
        | A::DeleteAcls
        | A::ElectLeaders
        | A::UpdateFeatures
        | A::AlterPartitionReassignments
        | A::AlterReplicaLogDirs
        | A::AlterUserScramCredentials
        | A::AddRaftVoter
        | A::RemoveRaftVoter
        | A::UnregisterBroker => &[Whole(Alter, Cluster)],
        A::AddPartitionsToTxn
        | A::InitializeShareGroupState
        | A::ReadShareGroupState
        | A::WriteShareGroupState
        | A::DeleteShareGroupState
        | A::ReadShareGroupStateSummary
        | A::Vote
        | A::BeginQuorumEpoch
        | A::EndQuorumEpoch
        | A::FetchSnapshot
        | A::UpdateRaftVoter
        | A::AlterPartition
        | A::BrokerRegistration
        | A::BrokerHeartbeat
        | A::AllocateProducerIds
        | A::AssignReplicasToDirs => &[Whole(ClusterAction, Cluster)],

        A::CreateDelegationToken => &[Within(CreateTokens, User)],
        // The permissions of these APIs depend on who owns the token.
        A::RenewDelegationToken | A::ExpireDelegationToken | A::DescribeDelegationToken => &[],
        A::ApiVersions
        | A::SaslHandshake
        | A::SaslAuthenticate
        | A::DescribeCluster
        | A::GetTelemetrySubscriptions
        | A::PushTelemetry => &[],
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use bellwether_wire::tree::{Role, can_name};
    use bellwether_wire::{INTERNAL, SUPPORTED};

    use super::*;

    #[test]
    fn every_api_has_a_row_whose_resources_its_requests_can_name() {
        for range in SUPPORTED.iter().chain(INTERNAL) {
            for version in range.min..=range.max {
                for check in row(range.key, version, false).unwrap_or_else(|| panic!("{:?} has no row", range.key)) {
                    let role = match check {
                        Whole(_, Topic) | Each(_, Topic) => Role::Topic,
                        Whole(_, Group) | Each(_, Group) => Role::Group,
                        Whole(_, TransactionalId) | Each(_, TransactionalId) => Role::TransactionalId,
                        _ => continue,
                    };
                    assert!(can_name(range.key, role), "{:?} never names what {check:?} is about", range.key);
                }
            }
        }
        assert_eq!(row(ApiKey::Envelope, 0, false), None);
    }
}
