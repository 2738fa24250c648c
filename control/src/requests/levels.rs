//! Where in a response Kafka reports each error. Clients look for an error only there.
//!
//! The rows follow Kafka 4.1's handlers: `KafkaApis`, `ControllerApis`, and the classes named below.

use bellwether_wire::ApiKey::{self, *};
use bellwether_wire::ResponseError::{self, *};
use bellwether_wire::tree::{Exchange, ResponseTree};

/// What an error fails, and where it is reported.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Level {
    /// The whole request, as in `getErrorResponse`. The code goes at the top level, or into every result if the
    /// response has no top-level code. A few APIs have both.
    Request,
    /// Each chosen partition. In a request without partitions, each chosen topic, group, key or resource.
    Part,
    /// Each chosen partition. The others of its transaction get OPERATION_NOT_ATTEMPTED.
    PartOfTransaction,
    /// Every partition of each chosen transaction.
    Transaction,
    /// Each chosen group, which then has no results.
    Group,
    /// Each chosen topic, which then lists no partitions.
    Topic,
    /// Each partition that the response describes for a chosen topic.
    Described,
    /// Each member that the request names.
    Member,
    /// Each user that the request names.
    User,
    /// Each log directory.
    Directory,
}

/// Stands for every error that no earlier row of the API has.
const OTHERS: &[ResponseError] = &[];

/// An API, the first version that the row is for, errors, and their level. The first row that fits applies.
const LEVELS: &[(ApiKey, i16, &[ResponseError], Level)] = &[
    (Produce, 0, &[TransactionalIdAuthorizationFailed, InvalidRequiredAcks], Level::Request),
    // `FetchManager.newContext`
    (Fetch, 7, &[FetchSessionIdNotFound, InvalidFetchSessionEpoch, FetchSessionTopicIdError], Level::Request),
    (Fetch, 0, OTHERS, Level::Part),
    // `KRaftMetadataCache`; KIP-1102
    (Metadata, 13, &[RebootstrapRequired], Level::Request),
    (Metadata, 0, &[LeaderNotAvailable, ListenerNotFound, ReplicaNotAvailable], Level::Described),
    (Metadata, 0, OTHERS, Level::Topic),
    (DescribeTopicPartitions, 0, OTHERS, Level::Topic),
    // `OffsetMetadataManager`
    (OffsetCommit, 0, NOT_COMMITTED, Level::Part),
    (OffsetCommit, 0, OTHERS, Level::Request),
    (TxnOffsetCommit, 0, NOT_COMMITTED, Level::Part),
    (TxnOffsetCommit, 0, OTHERS, Level::Request),
    (OffsetFetch, 0, NO_TOPIC, Level::Part),
    (OffsetFetch, 0, &[UnstableOffsetCommit], Level::Part),
    (OffsetFetch, 8, OTHERS, Level::Group),
    (OffsetFetch, 0, OTHERS, Level::Request),
    (OffsetDelete, 0, NO_TOPIC, Level::Part),
    (OffsetDelete, 0, &[GroupSubscribedToTopic], Level::Part),
    // `GroupMetadataManager.classicGroupLeave`
    (LeaveGroup, 3, &[UnknownMemberId, FencedInstanceId], Level::Member),
    (ConsumerGroupDescribe, 0, &[UnsupportedVersion], Level::Request),
    (AddPartitionsToTxn, 4, &[ClusterAuthorizationFailed], Level::Request),
    (AddPartitionsToTxn, 0, NO_TOPIC, Level::PartOfTransaction),
    (AddPartitionsToTxn, 0, OTHERS, Level::Transaction),
    (WriteTxnMarkers, 0, &[ClusterAuthorizationFailed], Level::Request),
    // `ReplicationControlManager`
    (CreateTopics, 0, NO_CONTROLLER, Level::Request),
    (CreatePartitions, 0, NO_CONTROLLER, Level::Request),
    (DeleteTopics, 0, NO_CONTROLLER, Level::Request),
    (DeleteTopics, 0, &[TopicDeletionDisabled], Level::Request),
    (ElectLeaders, 0, &[UnknownTopicOrPartition, ElectionNotNeeded], Level::Part),
    (ElectLeaders, 0, &[PreferredLeaderNotAvailable, EligibleLeadersNotAvailable], Level::Part),
    (ElectLeaders, 0, OTHERS, Level::Request),
    (AlterPartitionReassignments, 0, &[UnknownTopicOrPartition, NoReassignmentInProgress], Level::Part),
    (AlterPartitionReassignments, 0, &[InvalidReplicaAssignment, InvalidReplicationFactor], Level::Part),
    // `KafkaRaftClient`
    (DescribeQuorum, 0, &[UnknownTopicOrPartition, NotLeaderOrFollower], Level::Part),
    // `ReplicaManager`
    (AlterReplicaLogDirs, 0, &[ClusterAuthorizationFailed], Level::Request),
    (DescribeLogDirs, 0, &[ClusterAuthorizationFailed], Level::Request),
    (DescribeLogDirs, 0, OTHERS, Level::Directory),
    // `ScramImage`
    (DescribeUserScramCredentials, 0, &[ResourceNotFound, DuplicateResource], Level::User),
    // `SharePartitionManager`, `GroupMetadataManager`
    (ShareFetch, 0, NO_SHARE_SESSION, Level::Request),
    (ShareFetch, 0, OTHERS, Level::Part),
    (ShareAcknowledge, 0, NO_SHARE_SESSION, Level::Request),
    (ShareAcknowledge, 0, OTHERS, Level::Part),
    (DescribeShareGroupOffsets, 0, NO_TOPIC, Level::Part),
    (DescribeShareGroupOffsets, 0, OTHERS, Level::Group),
    (AlterShareGroupOffsets, 0, NO_TOPIC, Level::Part),
    (DeleteShareGroupOffsets, 0, NO_TOPIC, Level::Part),
];

const NO_TOPIC: &[ResponseError] = &[TopicAuthorizationFailed, UnknownTopicOrPartition, UnknownTopicId];
const NOT_COMMITTED: &[ResponseError] =
    &[TopicAuthorizationFailed, UnknownTopicOrPartition, UnknownTopicId, OffsetMetadataTooLarge];
const NO_CONTROLLER: &[ResponseError] = &[NotController, RequestTimedOut];
const NO_SHARE_SESSION: &[ResponseError] = &[
    GroupAuthorizationFailed,
    UnsupportedVersion,
    ShareSessionNotFound,
    InvalidShareSessionEpoch,
    ShareSessionLimitReached,
];

impl Level {
    /// Without a row, an error goes to the outermost place that the response has for one.
    pub(super) fn of(exchange: Exchange, code: i16) -> Level {
        let has_code = |errors: &[ResponseError]| errors.is_empty() || errors.iter().any(|error| error.code() == code);
        let mut rows = LEVELS.iter();
        match rows
            .find(|(api, since, errors, _)| *api == exchange.api && *since <= exchange.version && has_code(errors))
        {
            Some((.., level)) => *level,
            None if ResponseTree::blank(exchange).body.int("error_code").is_some() => Level::Request,
            None if exchange.has_errors_by_part() => Level::Part,
            None => Level::Request,
        }
    }
}
