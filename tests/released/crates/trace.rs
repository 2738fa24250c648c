//! Released items of `bellwether_trace`. Written by `generate.py`.

use bellwether_trace::{Change, Election, ErrorCode, Event, GroupGeneration, GroupMember, GroupName, GroupOffset, Header, IsrMember, LoadedMember, LogEnd, NodeId, OffsetCommit, ParseError, PartitionState, Producer, ProducerBatch, QuorumEpoch, QuorumFetched, QuorumPrefix, QuorumWin, ReplicaKey, TopicId, TopicPartition, TxnChange, TxnError, TxnName, TxnOutcome, TxnPartition, TxnState};
use serde::{Serialize};
use serde::de::{DeserializeOwned};
use std::fmt::{Debug, Display};
use std::hash::{Hash};
use std::str::{FromStr};

const _: fn() = || {
    type This = bellwether_trace::AbortedTxn;
    literal!(This = This { producer: i64, first_offset: i64 });
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Change;
    literal!(This = This { tp: TopicPartition, state: PartitionState });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Election;
    literal!(This = This { epoch: i32, leader: Option<NodeId>, voted: Option<ReplicaKey> }, ..);
    implements!(This: Clone + Copy + Debug + Default + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::EpochStart;
    literal!(This = This { epoch: i32, start: i64 });
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = ErrorCode;
    exhaustive!(This = This: None | FencedLeaderEpoch | UnknownLeaderEpoch | NotLeaderOrFollower | OffsetOutOfRange | NotEnoughReplicas | NotEnoughReplicasAfterAppend | RequestTimedOut | NotController | StaleBrokerEpoch | InvalidRequest | InvalidUpdateVersion | IneligibleReplica | NewLeaderElected | UnknownTopicOrPartition | IllegalGeneration | UnknownMemberId | RebalanceInProgress | FencedInstanceId | FencedMemberEpoch | UnreleasedInstanceId | StaleMemberEpoch);
    units!(This: None, FencedLeaderEpoch, UnknownLeaderEpoch, NotLeaderOrFollower, OffsetOutOfRange, NotEnoughReplicas, NotEnoughReplicasAfterAppend, RequestTimedOut, NotController, StaleBrokerEpoch, InvalidRequest, InvalidUpdateVersion, IneligibleReplica, NewLeaderElected, UnknownTopicOrPartition, IllegalGeneration, UnknownMemberId, RebalanceInProgress, FencedInstanceId, FencedMemberEpoch, UnreleasedInstanceId, StaleMemberEpoch);
    let _: fn(This) -> i16 = This::code;
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Event;
    literal!(This = This::Start { logs: Vec<bellwether_trace::RecoveredLog>, clean: bool });
    literal!(This = This::End { events: u64 });
    literal!(This = This::Create { tp: TopicPartition, topic: String, min_isr: i32, unclean: bool, elr: bool, metadata_offset: i64, state: PartitionState });
    literal!(This = This::Register { broker: NodeId, broker_epoch: i64, clean: bool, metadata_offset: i64, changes: Vec<Change> });
    literal!(This = This::Fence { broker: NodeId, metadata_offset: i64, changes: Vec<Change> });
    literal!(This = This::Unfence { broker: NodeId, metadata_offset: i64, changes: Vec<Change> });
    literal!(This = This::ShutDown { broker: NodeId, metadata_offset: i64, changes: Vec<Change> });
    literal!(This = This::Reassign { target: Option<Vec<NodeId>>, metadata_offset: i64, change: Change });
    literal!(This = This::Configure { topic: TopicId, min_isr: i32, unclean: bool, metadata_offset: i64, changes: Vec<Change> });
    literal!(This = This::DeleteTopic { topic: TopicId, metadata_offset: i64 });
    literal!(This = This::Elect { unclean: bool, metadata_offset: i64, change: Change });
    literal!(This = This::AlterPartition { tp: TopicPartition, broker: NodeId, broker_epoch: i64, leader_epoch: i32, partition_epoch: i32, isr: Vec<IsrMember>, error: ErrorCode, elr: Vec<NodeId>, metadata_offset: Option<i64>, completed: Option<PartitionState> });
    literal!(This = This::Apply { tp: TopicPartition, metadata_offset: i64, state: PartitionState, log_end: i64, high_watermark: i64 });
    literal!(This = This::Produce { tp: TopicPartition, leader_epoch: i32, base_offset: i64, log_end: i64, acks: i16, producer: Option<ProducerBatch> });
    literal!(This = This::Reject { tp: TopicPartition, isr_size: i32 });
    literal!(This = This::Duplicate { tp: TopicPartition, end: i64, producer: ProducerBatch });
    literal!(This = This::OutOfOrder { tp: TopicPartition, producer: ProducerBatch });
    literal!(This = This::ForgetProducers { tp: TopicPartition, producers: Vec<i64> });
    literal!(This = This::Ack { tp: TopicPartition, end: i64, error: ErrorCode });
    literal!(This = This::HighWatermark { tp: TopicPartition, high_watermark: i64 });
    literal!(This = This::LogStart { tp: TopicPartition, log_start: i64 });
    literal!(This = This::Read { tp: TopicPartition, fetch_offset: i64, leader_epoch: i32, last_fetched_epoch: i32, end: i64, high_watermark: i64 });
    literal!(This = This::Fetch { tp: TopicPartition, leader: NodeId, leader_epoch: i32, fetch_offset: i64, last_fetched_epoch: i32, broker_epoch: i64 });
    literal!(This = This::Receive { tp: TopicPartition, follower: NodeId, leader_epoch: i32, fetch_offset: i64, last_fetched_epoch: i32, broker_epoch: i64, answer: bellwether_trace::FetchAnswer });
    literal!(This = This::Respond { tp: TopicPartition, follower: NodeId, fetch_offset: i64, end: i64, high_watermark: i64, error: ErrorCode });
    literal!(This = This::Fetched { tp: TopicPartition, leader: NodeId, request: Option<bellwether_trace::FetchRequest>, effect: bellwether_trace::FetchEffect, log_end: i64, high_watermark: i64 });
    literal!(This = This::ProposeIsr { tp: TopicPartition, leader_epoch: i32, partition_epoch: i32, isr: Vec<IsrMember> });
    literal!(This = This::LearnIsr { tp: TopicPartition, error: ErrorCode, isr: Vec<NodeId>, partition_epoch: i32 });
    let _: fn(bellwether_trace::GroupLoad) -> This = This::GroupLoad;
    literal!(This = This::GroupUnload { tp: TopicPartition });
    literal!(This = This::GroupRefused { tp: TopicPartition });
    let _: fn(GroupName) -> This = This::GroupNew;
    let _: fn(bellwether_trace::GroupHeartbeat) -> This = This::GroupHeartbeat;
    let _: fn(bellwether_trace::GroupJoin) -> This = This::GroupJoin;
    let _: fn(GroupName) -> This = This::GroupRebalance;
    let _: fn(GroupGeneration) -> This = This::GroupGeneration;
    let _: fn(bellwether_trace::GroupSync) -> This = This::GroupSync;
    let _: fn(bellwether_trace::GroupStable) -> This = This::GroupStable;
    let _: fn(bellwether_trace::GroupRemove) -> This = This::GroupRemove;
    let _: fn(bellwether_trace::GroupReply) -> This = This::GroupReply;
    let _: fn(bellwether_trace::GroupDelete) -> This = This::GroupDelete;
    let _: fn(bellwether_trace::GroupUpgrade) -> This = This::GroupUpgrade;
    let _: fn(GroupGeneration) -> This = This::GroupDowngrade;
    let _: fn(OffsetCommit) -> This = This::OffsetCommit;
    let _: fn(bellwether_trace::OffsetFetch) -> This = This::OffsetFetch;
    let _: fn(bellwether_trace::OffsetDelete) -> This = This::OffsetDelete;
    let _: fn(&This) -> &'static str = This::name;
    let _: fn(&This) -> Option<TopicPartition> = This::partition;
    let _: fn(&This) -> Option<TopicPartition> = This::coordinator;
    let _: fn(&This) -> Option<&str> = This::group;
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
    let _: fn(bellwether_trace::TxnLoad) -> This = This::TxnLoad;
    literal!(This = This::TxnUnload { tp: TopicPartition });
    literal!(This = This::TxnRefused { tp: TopicPartition });
    let _: fn(bellwether_trace::TxnInit) -> This = This::TxnInit;
    let _: fn(bellwether_trace::TxnAdd) -> This = This::TxnAdd;
    let _: fn(bellwether_trace::TxnVerify) -> This = This::TxnVerify;
    let _: fn(bellwether_trace::TxnEnd) -> This = This::TxnEnd;
    let _: fn(TxnChange) -> This = This::TxnTimeout;
    let _: fn(TxnChange) -> This = This::TxnComplete;
    let _: fn(TxnName) -> This = This::TxnExpire;
    let _: fn(TxnName) -> This = This::TxnStored;
    let _: fn(bellwether_trace::TxnAsk) -> This = This::TxnAsk;
    let _: fn(bellwether_trace::TxnAppend) -> This = This::TxnAppend;
    let _: fn(bellwether_trace::TxnMarker) -> This = This::TxnMarker;
    let _: fn(bellwether_trace::TxnForget) -> This = This::TxnForget;
    let _: fn(bellwether_trace::TxnRead) -> This = This::TxnRead;
    let _: fn(bellwether_trace::TxnOffsetCommit) -> This = This::TxnOffsetCommit;
    let _: fn(bellwether_trace::QuorumStart) -> This = This::QuorumStart;
    let _: fn(Election) -> This = This::QuorumStore;
    let _: fn(bellwether_trace::QuorumLearn) -> This = This::QuorumLearn;
    let _: fn(QuorumEpoch) -> This = This::QuorumProspect;
    let _: fn(QuorumEpoch) -> This = This::QuorumGiveUp;
    let _: fn(bellwether_trace::QuorumVote) -> This = This::QuorumVote;
    let _: fn(QuorumWin) -> This = This::QuorumStand;
    let _: fn(QuorumWin) -> This = This::QuorumLead;
    let _: fn(QuorumEpoch) -> This = This::QuorumResign;
    let _: fn(QuorumEpoch) -> This = This::QuorumRetire;
    let _: fn(bellwether_trace::QuorumAppend) -> This = This::QuorumAppend;
    let _: fn(QuorumPrefix) -> This = This::QuorumRefused;
    let _: fn(QuorumPrefix) -> This = This::QuorumFlush;
    let _: fn(bellwether_trace::QuorumFetch) -> This = This::QuorumFetch;
    let _: fn(QuorumPrefix) -> This = This::QuorumCommit;
    let _: fn(QuorumFetched) -> This = This::QuorumCopy;
    let _: fn(QuorumFetched) -> This = This::QuorumTruncate;
    let _: fn(QuorumFetched) -> This = This::QuorumInstall;
    let _: fn(QuorumPrefix) -> This = This::QuorumSnapshot;
    let _: fn(QuorumPrefix) -> This = This::QuorumActivate;
};
const _: fn() = || { let _: u32 = bellwether_trace::FORMAT; };
const _: fn() = || {
    type This = bellwether_trace::FetchAnswer;
    exhaustive!(This = This: Ok | Diverging | Error);
    units!(This: Ok);
    literal!(This = This::Diverging { epoch: i32, end: i64 });
    let _: fn(ErrorCode) -> This = This::Error;
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::FetchEffect;
    exhaustive!(This = This: Appended | Truncated | BegunAnew | Ignored);
    units!(This: Appended, Truncated, BegunAnew, Ignored);
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::FetchRequest;
    literal!(This = This { leader_epoch: i32, fetch_offset: i64, last_fetched_epoch: i32 });
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::GroupDelete;
    literal!(This = This { tp: TopicPartition, group: String, records: i64 });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = GroupGeneration;
    literal!(This = This { tp: TopicPartition, group: String, generation: i32, members: Vec<String>, topics: Vec<TopicId> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::GroupHeartbeat;
    literal!(This = This { tp: TopicPartition, group: String, member: String, instance: Option<String>, epoch: i32, owned: Option<Vec<TopicPartition>>, error: ErrorCode, unsubscribed: bool, about: bool, group_epoch: Option<i32>, target: Option<Vec<bellwether_trace::Target>>, state: Option<GroupMember> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::GroupJoin;
    literal!(This = This { tp: TopicPartition, group: String, member: String, instance: Option<String>, replaces: Option<String>, joining: bellwether_trace::Joining });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::GroupLoad;
    literal!(This = This { tp: TopicPartition, leader_epoch: i32, log_end: i64, groups: Vec<bellwether_trace::LoadedGroup> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = GroupMember;
    literal!(This = This { epoch: i32, previous: i32, status: bellwether_trace::Status, assigned: Vec<TopicPartition>, revoking: Vec<TopicPartition>, classic: bool }, ..);
    implements!(This: Clone + Debug + Default + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = GroupName;
    literal!(This = This { tp: TopicPartition, group: String });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = GroupOffset;
    literal!(This = This { partition: TopicPartition, offset: i64 });
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::GroupRemove;
    literal!(This = This { tp: TopicPartition, group: String, members: Vec<String>, group_epoch: Option<i32> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::GroupReply;
    literal!(This = This { tp: TopicPartition, end: i64 });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::GroupStable;
    literal!(This = This { tp: TopicPartition, group: String, generation: i32, end: i64 });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::GroupSync;
    literal!(This = This { tp: TopicPartition, group: String, member: String, instance: Option<String>, generation: i32, error: ErrorCode });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::GroupUpgrade;
    literal!(This = This { tp: TopicPartition, group: String, epoch: i32, members: Vec<LoadedMember> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Header;
    literal!(This = This { format: u32, run: String, nodes: Vec<NodeId>, rules_off: Vec<bellwether_trace::Rule> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::Invariant;
    units!(This: LogMatching, LeaderCompleteness, StrongIsr, LeaderCandidateCompleteness, ElrDisjoint, WeakIsr, ConsistentRead, QuorumSuperset, MetadataMatching, CommittedSurvives, LastLeaderKnown, ElrOnlyBelow, HighWatermarkInLog, LeaderInIsr, IsrAssigned, OneLeaderPerEpoch, NoFencedInIsr, AckedAllIsDurable, AckedAllIsReplicated, ConsumerOneHistory, CommittedIsReplicated, Convergence, AckedOneIsLost, LastReplicaStanding, UncleanLoses, AckedAllHappens, ProducerNoDuplicate, ProducerInOrder, ProducerJudgedByLog, ProducerDuplicates, ProducerReorders, ConsumerIsTold, TruncationHappens, OneOwner, AssignedOnce, PartitionEpochValid, StableGroupValid, EpochCommitted, MemberEpochForward, OffsetsByOwner, OffsetsForward, OffsetsDurable, AtLeastOnce, AtMostOnce, GroupsConvergence, RebalanceEnds, ZombieRefused, ProcessedTwice, RecordSkipped);
    let _: &[This] = This::ALL;
    let _: fn(This) -> &'static str = This::id;
    let _: fn(This) -> &'static str = This::statement;
    let _: fn(This) -> &'static str = This::source;
    let _: fn(This) -> bellwether_trace::Kind = This::kind;
    let _: fn(This) -> &'static str = This::model;
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + FromStr<Err = String> + Sync);
    units!(This: LogMatching, LeaderCompleteness, StrongIsr, LeaderCandidateCompleteness, ElrDisjoint, WeakIsr, ConsistentRead, QuorumSuperset, MetadataMatching, CommittedSurvives, LastLeaderKnown, ElrOnlyBelow, HighWatermarkInLog, LeaderInIsr, IsrAssigned, OneLeaderPerEpoch, NoFencedInIsr, AckedAllIsDurable, AckedAllIsReplicated, ConsumerOneHistory, CommittedIsReplicated, Convergence, AckedOneIsLost, LastReplicaStanding, UncleanLoses, AckedAllHappens, ProducerNoDuplicate, ProducerInOrder, ProducerJudgedByLog, ProducerDuplicates, ProducerReorders, ConsumerIsTold, TruncationHappens, OneOwner, AssignedOnce, PartitionEpochValid, StableGroupValid, EpochCommitted, MemberEpochForward, OffsetsByOwner, OffsetsForward, OffsetsDurable, AtLeastOnce, AtMostOnce, GroupsConvergence, RebalanceEnds, ZombieRefused, ProcessedTwice, RecordSkipped, TxnAllOrNothing, TxnOutcomeKept, TxnOpenIsKnown, TxnZombieFenced, TxnExactlyOnce, TxnNoDirtyRead, TxnEpochForward, TxnConvergence, TxnZombieExists, TxnLateTears, QuorumElectionSafety, QuorumNoDoubleVote, QuorumLogMatching, QuorumLeaderCompleteness, QuorumCommittedStays, QuorumHighWatermarkKept, QuorumCommittedDurable, QuorumOneWriter, QuorumCompleteState, QuorumLeaderUndisturbed, QuorumConvergence, QuorumTwoControllers, QuorumDecisionLost, QuorumDecisionSurvives, QuorumSnapshotInstalled, QuorumNewVoterLeads, QuorumStaticLoses);
};
const _: fn() = || {
    type This = IsrMember;
    literal!(This = This { broker: NodeId, broker_epoch: i64 });
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::Joining;
    exhaustive!(This = This: Waits | Stored | Back);
    units!(This: Waits, Stored, Back);
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { type This = bellwether_trace::Judge; exhaustive!(This = This: Model | ModelAlone | Test); units!(This: Model, ModelAlone, Test); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_trace::Kind;
    exhaustive!(This = This: Always | Sometimes | Convergence);
    units!(This: Always, Sometimes, Convergence);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_trace::Line; literal!(This = This { n: NodeId, s: u64, l: u64, event: Event }); implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_trace::LoadedGroup;
    literal!(This = This { group: String, consumer: bool, epoch: i32, members: Vec<LoadedMember>, offsets: Vec<GroupOffset> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = LoadedMember;
    literal!(This = This { member: String, instance: Option<String>, state: Option<GroupMember> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::LoadedTxn;
    literal!(This = This { id: String, state: TxnState, resumes: bool });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = LogEnd;
    literal!(This = This { epoch: i32, offset: i64 }, ..);
    implements!(This: Clone + Copy + Debug + Default + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::MarkerOutcome;
    exhaustive!(This = This: Appends | Refuses);
    literal!(This = This::Appends { epoch: i16, timestamp: i64 });
    let _: fn(TxnError) -> This = This::Refuses;
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { same!(NodeId, i32); };
const _: fn() = || {
    type This = OffsetCommit;
    literal!(This = This { tp: TopicPartition, group: String, member: String, instance: Option<String>, epoch: i32, error: ErrorCode, offsets: Vec<GroupOffset> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::OffsetDelete;
    literal!(This = This { tp: TopicPartition, group: String, partitions: Vec<TopicPartition> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::OffsetFetch;
    literal!(This = This { tp: TopicPartition, group: String, end: i64, offsets: Vec<GroupOffset> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = ParseError;
    exhaustive!(This = This: Malformed | Format);
    let _: fn(serde_json::Error) -> This = This::Malformed;
    let _: fn(u32) -> This = This::Format;
    implements!(This: Debug + Display + std::error::Error + From<serde_json::Error> + Send + Sync);
};
const _: fn() = || {
    type This = PartitionState;
    literal!(This = This { leader: Option<NodeId>, leader_epoch: i32, isr: Vec<NodeId>, partition_epoch: i32, elr: Vec<NodeId>, last_known_leader: Option<NodeId>, replicas: Vec<NodeId>, adding: Vec<NodeId>, removing: Vec<NodeId> }, ..);
    implements!(This: Clone + Debug + Default + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Producer;
    literal!(This = This { id: i64, epoch: i16 }, ..);
    implements!(This: Clone + Copy + Debug + Default + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = ProducerBatch;
    literal!(This = This { id: i64, epoch: i16, base_sequence: i32, last_sequence: i32 }, ..);
    implements!(This: Clone + Copy + Debug + Default + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::QuorumAppend;
    literal!(This = This { log: LogEnd, voters: Option<Vec<ReplicaKey>> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = QuorumEpoch;
    literal!(This = This { epoch: i32 });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::QuorumFetch;
    literal!(This = This { replica: ReplicaKey, epoch: i32, log: LogEnd });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = QuorumFetched;
    literal!(This = This { epoch: i32, log: LogEnd, high_watermark: i64 });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::QuorumLearn;
    literal!(This = This { epoch: i32, leader: Option<NodeId> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = QuorumPrefix;
    literal!(This = This { log: LogEnd });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::QuorumRole;
    exhaustive!(This = This: Unattached | Prospective | Candidate | Leader | Follower | Resigned);
    units!(This: Unattached, Prospective, Candidate, Leader, Follower, Resigned);
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::QuorumStart;
    literal!(This = This { replica: ReplicaKey, election: Election, role: bellwether_trace::QuorumRole, log: LogEnd, high_watermark: i64, voters: Vec<ReplicaKey>, changes: Vec<bellwether_trace::QuorumVoters> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::QuorumVote;
    literal!(This = This { candidate: ReplicaKey, voter: ReplicaKey, epoch: i32, log: LogEnd, pre_vote: bool });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::QuorumVoters;
    literal!(This = This { end: i64, voters: Vec<ReplicaKey> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = QuorumWin;
    literal!(This = This { epoch: i32, votes: Vec<NodeId> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::RecoveredLog;
    literal!(This = This { tp: TopicPartition, log_start: i64, log_end: i64, high_watermark: i64, epochs: Vec<bellwether_trace::EpochStart> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = ReplicaKey;
    literal!(This = This { id: NodeId, directory: u128 }, ..);
    implements!(This: Clone + Copy + Debug + Default + DeserializeOwned + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::Rule;
    units!(This: FetchLeaderEpoch, FetchBrokerEpoch, TruncateByEpoch, TruncateCommonEpoch, TruncateSameLeader, FetchDivergingNoUpdate, FetchResponseEpoch, FetchResponseOffset, FetchResponseLastEpoch, FetchRecordsEpoch, LeaderForgetsFollowers, HighWatermarkReplicated, LogStartBelowHighWatermark, HighWatermarkMaximalIsr, HighWatermarkMinIsr, IsrExpandHighWatermark, IsrExpandEpochStart, IsrExpandUnfenced, IsrExpandBrokerEpoch, AlterPartitionEpoch, AlterPartitionLeaderEpoch, AlterPartitionBrokerEpoch, AlterPartitionUnfenced, ElectionInSync, ElectionNewEpoch, RegistrationLeavesIsr, FencingLeavesIsr, RegistrationCatchUp, RegistrationCleanProof, ElrFromIsr, ElrBelowMinIsr, ElrUncleanLeaves, ElectionElrWhenIsrEmpty, ElectionLastKnownLeader, ShutdownLeavesIsr, ReassignmentInSync, ReassignmentNewEpoch, ElrAssigned, ConfigNewPartitionEpoch, ConfigKeepsElr, AckHighWatermark, AckMinIsr, ProduceLeader, ReadHighWatermark, ReadLeaderEpoch, ReadFollowerInStep, ConsumerValidatePosition, ConsumerCommonEpoch, IdempotenceWindow, IdempotenceSequence, IdempotenceLastFive, IdempotenceFollowerState, IdempotenceTruncation, CoordinatorReplyCommitted, CoordinatorLoadFirst, MemberEpoch, MemberPreviousOwned, MemberReconciledOwned, MemberNewGroupEpoch, MemberRemovedFrees, MemberInstanceUnreleased, MemberInstanceFenced, AssignmentRevokeFirst, AssignmentReleaseFirst, AssignmentOldEpoch, AssignmentPartitionEpoch, OffsetsCommitEpoch, OffsetsCommitGeneration, OffsetsCommitMember, OffsetsCommitCompleting, OffsetsFetchCommitted, OffsetsExpireEmpty, GroupNewGeneration, GroupSyncGeneration, GroupHeartbeatGeneration, GroupStableSameGeneration, GroupJoinDropsAbsent, GroupStaticJoinRebalances);
    let _: &[This] = This::ALL;
    let _: fn(This) -> &'static str = This::id;
    let _: fn(This) -> &'static str = This::statement;
    let _: fn(This) -> &'static str = This::source;
    let _: fn(This) -> bellwether_trace::Judge = This::judge;
    let _: fn(This) -> &'static str = This::model;
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + FromStr<Err = String> + Sync);
    units!(This: FetchLeaderEpoch, FetchBrokerEpoch, TruncateByEpoch, TruncateCommonEpoch, TruncateSameLeader, FetchDivergingNoUpdate, FetchResponseEpoch, FetchResponseOffset, FetchResponseLastEpoch, FetchRecordsEpoch, LeaderForgetsFollowers, HighWatermarkReplicated, LogStartBelowHighWatermark, HighWatermarkMaximalIsr, HighWatermarkMinIsr, IsrExpandHighWatermark, IsrExpandEpochStart, IsrExpandUnfenced, IsrExpandBrokerEpoch, AlterPartitionEpoch, AlterPartitionLeaderEpoch, AlterPartitionBrokerEpoch, AlterPartitionUnfenced, AlterPartitionRefusedEpoch, ElectionInSync, ElectionNewEpoch, RegistrationLeavesIsr, FencingLeavesIsr, RegistrationCatchUp, HeartbeatBrokerEpoch, RegistrationCleanProof, ElrFromIsr, ElrBelowMinIsr, ElrUncleanLeaves, ElectionElrWhenIsrEmpty, ElectionLastKnownLeader, ShutdownLeavesIsr, ReassignmentInSync, ReassignmentNewEpoch, ElrAssigned, ConfigNewPartitionEpoch, ConfigKeepsElr, AckHighWatermark, AckMinIsr, ProduceLeader, ReadHighWatermark, ReadLeaderEpoch, ReadFollowerInStep, ConsumerValidatePosition, ConsumerCommonEpoch, IdempotenceWindow, IdempotenceSequence, IdempotenceLastFive, IdempotenceFollowerState, IdempotenceTruncation, CoordinatorReplyCommitted, CoordinatorLoadFirst, MemberEpoch, MemberPreviousOwned, MemberReconciledOwned, MemberNewGroupEpoch, MemberRemovedFrees, MemberInstanceUnreleased, MemberInstanceFenced, AssignmentRevokeFirst, AssignmentReleaseFirst, AssignmentOldEpoch, AssignmentPartitionEpoch, OffsetsCommitEpoch, OffsetsCommitGeneration, OffsetsCommitMember, OffsetsCommitCompleting, OffsetsFetchCommitted, OffsetsExpireEmpty, GroupNewGeneration, GroupSyncGeneration, GroupHeartbeatGeneration, GroupStableSameGeneration, GroupJoinDropsAbsent, GroupStaticJoinRebalances, TxnInitWaits, TxnInitAborts, TxnInitEpoch, TxnFenceEpoch, TxnTimeoutEpoch, TxnAddEpoch, TxnAddWaits, TxnEndEpoch, TxnNewEpoch, TxnEndRetry, TxnOneOutcome, TxnDecisionCommitted, TxnCompleteMarked, TxnCompleteOnce, TxnResumeMarkers, TxnLoadFirst, TxnVerifyFirst, TxnVerifyGuard, TxnVerifyOnce, TxnOpenSameEpoch, TxnRecordEpoch, TxnMarkerEpoch, TxnMarkerNewer, TxnMarkerAgain, TxnMarkerCoordinator, TxnMarkerRaises, TxnExpireSilent, TxnOffsetsCommitted, TxnReadStable, TxnReadOneBound, TxnReadAbortedList, QuorumPreVote, QuorumOneVote, QuorumVoteUpToDate, QuorumVoteDurable, QuorumVoteKept, QuorumVoteRound, QuorumMajorityElects, QuorumNeverLeadAgain, QuorumDiskIdentity, QuorumResignWithoutMajority, QuorumLeaderAnswers, QuorumFetchEpoch, QuorumResponseEpoch, QuorumDivergence, QuorumKeepCommitted, QuorumFlushBeforeFetch, QuorumFlushBeforeSend, QuorumObserverFlushes, QuorumMajorityCommits, QuorumOwnEpochFirst, QuorumCountVotersOnly, QuorumOneChange, QuorumChangeAfterOwnEpoch, QuorumRemovedStands, QuorumSnapshotCommitted, QuorumActiveAfterReplay);
};
const _: fn() = || {
    type This = bellwether_trace::Status;
    exhaustive!(This = This: Stable | Unrevoked | Unreleased);
    units!(This: Stable, Unrevoked, Unreleased);
    implements!(This: Clone + Copy + Debug + Default + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::Target;
    literal!(This = This { member: String, partitions: Vec<TopicPartition> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = TopicId;
    literal!(This = This { 0: u128 });
    implements!(This: Clone + Copy + Debug + Default + DeserializeOwned + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + FromStr<Err = String> + Sync);
};
const _: fn() = || {
    type This = TopicPartition;
    literal!(This = This { topic: TopicId, partition: i32 }, ..);
    implements!(This: Clone + Copy + Debug + Default + DeserializeOwned + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + FromStr<Err = String> + Sync);
    let _: This = This::METADATA;
};
const _: fn() = || {
    type This = bellwether_trace::TxnAdd;
    literal!(This = This { tp: TopicPartition, id: String, producer: Producer, partitions: Vec<TxnPartition>, outcome: TxnOutcome });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::TxnAppend;
    literal!(This = This { tp: TopicPartition, producer: Producer, guard: Option<u64>, unverified: bool });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::TxnAsk;
    literal!(This = This { tp: TopicPartition, producer: Producer, guard: u64, older: bool });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = TxnChange;
    literal!(This = This { tp: TopicPartition, id: String, state: TxnState });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::TxnEnd;
    literal!(This = This { tp: TopicPartition, id: String, producer: Producer, commit: bool, older: bool, outcome: TxnOutcome });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = TxnError;
    units!(This: InvalidProducerIdMapping, ProducerFenced, InvalidProducerEpoch, InvalidTxnState, TransactionCoordinatorFenced);
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::TxnForget;
    literal!(This = This { tp: TopicPartition, since: i64 });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::TxnInit;
    literal!(This = This { tp: TopicPartition, id: String, producer: Option<Producer>, outcome: TxnOutcome });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::TxnLoad;
    literal!(This = This { tp: TopicPartition, leader_epoch: i32, log_end: i64, transactions: Vec<bellwether_trace::LoadedTxn> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::TxnMarker;
    literal!(This = This { tp: TopicPartition, producer: Producer, coordinator_epoch: i32, commit: bool, raised: bool, forced: bool, outcome: bellwether_trace::MarkerOutcome });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = TxnName;
    literal!(This = This { tp: TopicPartition, id: String });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::TxnOffsetCommit;
    literal!(This = This { producer: i64, commit: OffsetCommit });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = TxnOutcome;
    exhaustive!(This = This: Stores | Repeats | Refuses);
    units!(This: Repeats);
    let _: fn(TxnState) -> This = This::Stores;
    let _: fn(TxnError) -> This = This::Refuses;
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = TxnPartition;
    literal!(This = This { topic: String, partition: i32 });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::TxnPhase;
    exhaustive!(This = This: Empty | Ongoing | PrepareCommit | PrepareAbort | CompleteCommit | CompleteAbort);
    units!(This: Empty, Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort);
    implements!(This: Clone + Copy + Debug + Default + DeserializeOwned + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::TxnRead;
    literal!(This = This { tp: TopicPartition, last_stable: i64, aborted: Vec<bellwether_trace::AbortedTxn>, compacted: bool });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = TxnState;
    literal!(This = This { producer: Producer, phase: bellwether_trace::TxnPhase, partitions: Vec<TxnPartition>, next_id: Option<i64> }, ..);
    implements!(This: Clone + Debug + Default + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_trace::TxnVerify;
    literal!(This = This { tp: TopicPartition, id: String, producer: Producer, partitions: Vec<TxnPartition> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { let _: fn(&str) -> Result<Header, ParseError> = bellwether_trace::parse_header; };
const _: fn() = || { let _: fn(&str) -> Result<bellwether_trace::Line, ParseError> = bellwether_trace::parse_line; };
const _: fn() = || { let _: fn(&mut Vec<u8>, &Header) = bellwether_trace::write_header; };
const _: fn() = || { let _: fn(&mut Vec<u8>, NodeId, u64, u64, &Event) = bellwether_trace::write_line; };
