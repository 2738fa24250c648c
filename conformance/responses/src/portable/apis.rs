//! The APIs that may be sent to someone else's cluster: which broker receives each, and which request fields hold the
//! names of topics, groups or transactional ids.

/// What a name stands for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Named {
    Topic,
    Group,
    TransactionalId,
}

/// The receiver of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Receiver {
    Any,
    Controller,
    Leader,
    Coordinator(Named),
}

#[derive(Debug)]
pub(super) struct Api {
    pub name: &'static str,
    pub receiver: Receiver,
    /// Whether the request changes anything in the cluster.
    pub writes: bool,
    /// The paths of the names in a request.
    pub names: &'static [(&'static str, Named)],
}

use Named::{Group, Topic, TransactionalId};
use Receiver::{Any, Controller, Leader};
const OF_GROUPS: Receiver = Receiver::Coordinator(Group);
const OF_TRANSACTIONS: Receiver = Receiver::Coordinator(TransactionalId);
const TOPICS: (&str, Named) = ("topics.name", Topic);
const GROUP: (&str, Named) = ("groupId", Group);
const ID: (&str, Named) = ("transactionalId", TransactionalId);

const fn reads(name: &'static str, receiver: Receiver, names: &'static [(&'static str, Named)]) -> Api {
    Api { name, receiver, writes: false, names }
}

const fn writes(name: &'static str, receiver: Receiver, names: &'static [(&'static str, Named)]) -> Api {
    Api { name, receiver, writes: true, names }
}

const APIS: &[Api] = &[
    reads("Metadata", Any, &[TOPICS]),
    writes("CreateTopics", Controller, &[TOPICS]),
    writes("CreatePartitions", Controller, &[TOPICS]),
    writes("DeleteTopics", Controller, &[TOPICS, ("topicNames", Topic)]),
    writes("Produce", Leader, &[ID, ("topicData.name", Topic)]),
    reads("Fetch", Leader, &[("topics.topic", Topic), ("forgottenTopicsData.topic", Topic)]),
    reads("ListOffsets", Leader, &[TOPICS]),
    reads("OffsetForLeaderEpoch", Leader, &[("topics.topic", Topic)]),
    reads("DescribeProducers", Leader, &[TOPICS]),
    writes("DeleteRecords", Leader, &[TOPICS]),
    // A lookup changes nothing, so it does not matter that a key may be a transactional id.
    reads("FindCoordinator", Any, &[("key", Topic), ("coordinatorKeys", Topic)]),
    writes("JoinGroup", OF_GROUPS, &[GROUP]),
    writes("SyncGroup", OF_GROUPS, &[GROUP]),
    reads("Heartbeat", OF_GROUPS, &[GROUP]),
    writes("LeaveGroup", OF_GROUPS, &[GROUP]),
    writes("ConsumerGroupHeartbeat", OF_GROUPS, &[GROUP, ("subscribedTopicNames", Topic)]),
    writes("OffsetCommit", OF_GROUPS, &[GROUP, TOPICS]),
    reads("OffsetFetch", OF_GROUPS, &[GROUP, TOPICS, ("groups.groupId", Group), ("groups.topics.name", Topic)]),
    writes("OffsetDelete", OF_GROUPS, &[GROUP, TOPICS]),
    reads("DescribeGroups", OF_GROUPS, &[("groups", Group)]),
    reads("ConsumerGroupDescribe", OF_GROUPS, &[("groupIds", Group)]),
    reads("ListGroups", OF_GROUPS, &[]),
    writes("DeleteGroups", OF_GROUPS, &[("groupsNames", Group)]),
    writes("TxnOffsetCommit", OF_GROUPS, &[ID, GROUP, TOPICS]),
    writes("InitProducerId", OF_TRANSACTIONS, &[ID]),
    writes(
        "AddPartitionsToTxn",
        OF_TRANSACTIONS,
        &[("v3AndBelowTransactionalId", TransactionalId), ("v3AndBelowTopics.name", Topic)],
    ),
    writes("AddOffsetsToTxn", OF_TRANSACTIONS, &[ID, GROUP]),
    writes("EndTxn", OF_TRANSACTIONS, &[ID]),
    reads("DescribeTransactions", OF_TRANSACTIONS, &[("transactionalIds", TransactionalId)]),
    reads("ListTransactions", OF_TRANSACTIONS, &[]),
];

impl Api {
    pub(super) fn of(name: &str) -> Option<&'static Api> {
        APIS.iter().find(|api| api.name == name)
    }

    /// The last version that a client may send. Later ones of AddPartitionsToTxn are for brokers.
    pub(super) fn last_version(&self) -> i16 {
        if self.name == "AddPartitionsToTxn" { 3 } else { i16::MAX }
    }
}
