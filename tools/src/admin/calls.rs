//! The requests that the tools send: their responses, their versions, and their names in Kafka's messages.

use std::ops::RangeInclusive;
use std::time::Duration;

use bellwether_client::{Client, ClientError};
use bellwether_wire::messages::*;
use bellwether_wire::{RequestKind, ResponseKind, StrBytes};

use crate::failure::Exception;

pub trait Call: Clone + Into<RequestKind> {
    type Response;
    const NAME: &str;
    const VERSIONS: RangeInclusive<i16>;

    fn response(kind: ResponseKind) -> Option<Self::Response>;

    /// Sends it once. The broker may hold it for `wait` before the request timeout begins.
    async fn send(self, client: &Client, address: &str, wait: Duration) -> Result<Self::Response, Exception> {
        let response = client.call_in(address, Self::VERSIONS, self.into(), wait).await?;
        Ok(Self::response(response).ok_or_else(|| ClientError::Incomplete(Self::NAME.into()))?)
    }
}

macro_rules! calls {
    ($($api:ident $request:ident $response:ident $versions:expr, $name:literal;)*) => {$(
        impl Call for $request {
            type Response = $response;
            const NAME: &str = $name;
            const VERSIONS: RangeInclusive<i16> = $versions;

            fn response(kind: ResponseKind) -> Option<$response> {
                if let ResponseKind::$api(response) = kind { Some(response) } else { None }
            }
        }
    )*};
}

// Where the versions end before the latest, later ones have topic ids for names, or lists for single items.
calls! {
    Produce ProduceRequest ProduceResponse 3..=12, "produce";
    Fetch FetchRequest FetchResponse 4..=12, "fetch";
    InitProducerId InitProducerIdRequest InitProducerIdResponse 0..=4, "initProducerId";
    ListOffsets ListOffsetsRequest ListOffsetsResponse 2..=7, "listOffsets";
    Metadata MetadataRequest MetadataResponse 4..=12, "listTopics";
    DescribeCluster DescribeClusterRequest DescribeClusterResponse 0..=2, "listNodes";
    UnregisterBroker UnregisterBrokerRequest UnregisterBrokerResponse 0..=0, "unregisterBroker";
    CreateTopics CreateTopicsRequest CreateTopicsResponse 2..=7, "createTopics";
    DeleteTopics DeleteTopicsRequest DeleteTopicsResponse 1..=5, "deleteTopics";
    CreatePartitions CreatePartitionsRequest CreatePartitionsResponse 0..=3, "createPartitions";
    DescribeTopicPartitions DescribeTopicPartitionsRequest DescribeTopicPartitionsResponse 0..=0,
        "describeTopicPartitions";
    ListPartitionReassignments ListPartitionReassignmentsRequest ListPartitionReassignmentsResponse 0..=0,
        "listPartitionReassignments";
    DescribeConfigs DescribeConfigsRequest DescribeConfigsResponse 1..=4, "describeConfigs";
    IncrementalAlterConfigs IncrementalAlterConfigsRequest IncrementalAlterConfigsResponse 0..=1,
        "incrementalAlterConfigs";
    ListConfigResources ListConfigResourcesRequest ListConfigResourcesResponse 1..=1, "listConfigResources";
    DescribeClientQuotas DescribeClientQuotasRequest DescribeClientQuotasResponse 0..=1, "describeClientQuotas";
    AlterClientQuotas AlterClientQuotasRequest AlterClientQuotasResponse 0..=1, "alterClientQuotas";
    DescribeUserScramCredentials DescribeUserScramCredentialsRequest DescribeUserScramCredentialsResponse 0..=0,
        "describeUserScramCredentials";
    AlterUserScramCredentials AlterUserScramCredentialsRequest AlterUserScramCredentialsResponse 0..=0,
        "alterUserScramCredentials";
    DescribeAcls DescribeAclsRequest DescribeAclsResponse 1..=3, "describeAcls";
    CreateAcls CreateAclsRequest CreateAclsResponse 1..=3, "createAcls";
    DeleteAcls DeleteAclsRequest DeleteAclsResponse 1..=3, "deleteAcls";
    FindCoordinator FindCoordinatorRequest FindCoordinatorResponse 0..=3, "findCoordinator";
    ListGroups ListGroupsRequest ListGroupsResponse 0..=5, "listGroups";
    DescribeGroups DescribeGroupsRequest DescribeGroupsResponse 0..=6, "describeConsumerGroups";
    ConsumerGroupDescribe ConsumerGroupDescribeRequest ConsumerGroupDescribeResponse 0..=1, "describeConsumerGroups";
    DeleteGroups DeleteGroupsRequest DeleteGroupsResponse 0..=2, "deleteConsumerGroups";
    OffsetFetch OffsetFetchRequest OffsetFetchResponse 2..=7, "offsetFetch";
    OffsetCommit OffsetCommitRequest OffsetCommitResponse 2..=9, "offsetCommit";
    OffsetDelete OffsetDeleteRequest OffsetDeleteResponse 0..=0, "offsetDelete";
}

pub fn text(text: &str) -> StrBytes {
    StrBytes::from_string(text.to_owned())
}

pub fn topic_name(name: &str) -> TopicName {
    TopicName(text(name))
}

pub fn group_id(group: &str) -> GroupId {
    GroupId(text(group))
}
