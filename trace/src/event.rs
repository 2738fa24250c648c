//! The trace events. Each is one atomic action of the models, recorded where it happens.
//!
//! A field exists only if the oracle constrains it. Offsets count records from 0; an "end" is the offset after the last
//! record. `metadata_offset` is an offset in the metadata log: that of the last record of the batch.

mod about;
mod error;
mod partition;

use serde::{Deserialize, Serialize};

pub use self::error::ErrorCode;
pub use self::partition::{Change, EpochStart, IsrMember, PartitionState, RecoveredLog};
use crate::compaction::{Clean, CleanOffset, DiscardLog};
use crate::coordinator::HeldResponse;
use crate::group::{
    GroupAssign, GroupDelete, GroupGeneration, GroupHeartbeat, GroupJoin, GroupJoined, GroupLoad, GroupName,
    GroupOwners, GroupRemove, GroupReply, GroupStable, GroupSubscribe, GroupSync, GroupUpgrade, OffsetCommit,
    OffsetDelete, OffsetFetch, StableFetch,
};
use crate::kafka::{Activate, ApplyConfig, BumpEpoch, CheckFetch, Launch, RecordFetch, Recover};
use crate::quorum::{
    Election, QuorumAppend, QuorumEpoch, QuorumFetch, QuorumFetched, QuorumLearn, QuorumPrefix, QuorumStart,
    QuorumVote, QuorumWin,
};
use crate::share::{ShareGroup, ShareLoad, ShareSession, ShareStep, ShareStore};
use crate::transaction::{
    TxnAdd, TxnAppend, TxnAsk, TxnChange, TxnEnd, TxnForget, TxnInit, TxnLoad, TxnMarker, TxnName, TxnOffsetCommit,
    TxnRead, TxnVerify,
};
use crate::{FetchEffect, FetchRequest, FetchResult, NodeId, ProducerBatch, TopicId, TopicPartition};

fn is_false(flag: &bool) -> bool {
    !flag
}

fn is_zero(offset: &i64) -> bool {
    *offset == 0
}

fn unknown() -> i32 {
    -1
}

fn is_unknown(epoch: &i32) -> bool {
    *epoch == unknown()
}

/// One atomic step of the protocol. Its tag in the trace is the variant's name in kebab case.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(tag = "e", rename_all = "kebab-case")]
pub enum Event {
    /// A node starts. It has lost its memory, and recovered these logs. A crash is only visible as the next start.
    Start {
        /// The partitions found on disk; empty for a controller.
        logs: Vec<RecoveredLog>,
        /// Whether it found a clean shutdown marker with its last broker epoch: then nothing was lost (KIP-966).
        #[serde(default, skip_serializing_if = "is_false")]
        clean: bool,
    },
    /// A clean stop: the last event of a process.
    End {
        /// Number of earlier events in this file.
        events: u64,
    },

    /// The controller creates a partition. All unfenced replicas are in its ISR.
    Create {
        /// The partition.
        tp: TopicPartition,
        /// The topic's name, for readers.
        topic: String,
        /// min.insync.replicas.
        min_isr: i32,
        /// unclean.leader.election.enable.
        unclean: bool,
        /// Whether the partition has eligible leader replicas (`eligible.leader.replicas.version` 1, KIP-966).
        #[serde(default, skip_serializing_if = "is_false")]
        elr: bool,
        /// Its offset in the metadata log.
        metadata_offset: i64,
        /// The partition's initial state, including its assignment.
        #[serde(flatten)]
        state: PartitionState,
    },
    /// The controller registers a new incarnation of a broker, fenced, and removes it from every ISR; without eligible
    /// leader replicas it remains where it is the only member. After an unclean stop it is also removed from every ELR.
    Register {
        /// The broker.
        broker: NodeId,
        /// Its new broker epoch: the offset of its registration record, which is one of this step's records.
        broker_epoch: i64,
        /// The broker has proved a clean stop by sending its previous broker epoch.
        #[serde(default, skip_serializing_if = "is_false")]
        clean: bool,
        /// The offset of the last record of this step.
        metadata_offset: i64,
        /// The partitions that changed.
        changes: Vec<Change>,
    },
    /// The controller fences a broker whose session has expired, and removes it from ISRs and leadership.
    Fence {
        /// The broker.
        broker: NodeId,
        /// The offset of the last record of this step.
        metadata_offset: i64,
        /// The partitions that changed.
        changes: Vec<Change>,
    },
    /// The controller removes a broker's registration for an operator. A `fence` comes first, unless it was fenced.
    Unregister {
        /// The broker.
        broker: NodeId,
        /// The offset of this step's record.
        metadata_offset: i64,
    },
    /// The controller unfences a broker that has caught up with its own registration.
    Unfence {
        /// The broker.
        broker: NodeId,
        /// The offset of the last record of this step.
        metadata_offset: i64,
        /// The partitions that changed: those without a leader, for which this broker is elected.
        changes: Vec<Change>,
    },
    /// The controller starts the controlled shutdown of a broker: it leaves every ISR and leads nothing, but follows
    /// until it is fenced (`BrokerRegistrationChangeRecord` with InControlledShutdown).
    ShutDown {
        /// The broker.
        broker: NodeId,
        /// The offset of the last record of this step.
        metadata_offset: i64,
        /// The partitions that changed.
        changes: Vec<Change>,
    },
    /// The controller reassigns a partition to other replicas (AlterPartitionReassignments), or cancels a reassignment.
    Reassign {
        /// The new replicas; null cancels the current reassignment.
        target: Option<Vec<NodeId>>,
        /// The offset of the last record of this step.
        metadata_offset: i64,
        /// The partition after the step. The reassignment is already complete if all new replicas are in the ISR.
        change: Change,
    },
    /// The controller changes a topic's configuration (IncrementalAlterConfigs).
    Configure {
        /// The topic.
        topic: TopicId,
        /// The new min.insync.replicas.
        min_isr: i32,
        /// The new unclean.leader.election.enable.
        unclean: bool,
        /// The offset of the last record of this step.
        metadata_offset: i64,
        /// The partitions that changed: all of the topic if min.insync.replicas changed.
        changes: Vec<Change>,
    },
    /// The controller switches eligible leader replicas on or off (UpdateFeatures).
    SwitchElr {
        /// Whether they are on.
        elr: bool,
        /// Its offset in the metadata log.
        metadata_offset: i64,
    },
    /// The controller deletes a topic. Later events of its partitions are not checked.
    DeleteTopic {
        /// The topic.
        topic: TopicId,
        /// Its offset in the metadata log.
        metadata_offset: i64,
    },
    /// The controller elects another leader for a partition, on request.
    Elect {
        /// Whether the request allows a leader outside ISR and ELR if the partition has none (ElectLeaders UNCLEAN).
        #[serde(default, skip_serializing_if = "is_false")]
        unclean: bool,
        /// The offset of the last record of this step.
        metadata_offset: i64,
        /// The partition, with its new leader.
        change: Change,
    },
    /// The controller decides a leader's AlterPartition request.
    AlterPartition {
        /// The partition.
        tp: TopicPartition,
        /// The sender.
        broker: NodeId,
        /// The broker epoch in the request.
        broker_epoch: i64,
        /// The leader epoch in the request.
        leader_epoch: i32,
        /// The partition epoch in the request.
        partition_epoch: i32,
        /// The ISR in the request, ascending.
        isr: Vec<IsrMember>,
        /// NONE, or the reason for rejection.
        error: ErrorCode,
        /// The ELR after the change, ascending; empty if the request is rejected.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        elr: Vec<NodeId>,
        /// Its offset in the metadata log, if accepted.
        metadata_offset: Option<i64>,
        /// The partition's new state, if this completed a reassignment. The error is NEW_LEADER_ELECTED if that removed
        /// the sender.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        completed: Option<PartitionState>,
    },

    /// A replica applies the metadata log up to an offset, in one step, as Kafka merges a batch of records into one
    /// delta.
    Apply {
        /// The partition.
        tp: TopicPartition,
        /// The last applied offset.
        metadata_offset: i64,
        /// The partition's state at that offset. A replica never goes back to a lower partition epoch.
        #[serde(flatten)]
        state: PartitionState,
        /// The replica's log end offset; for a new leader, the start of its epoch.
        log_end: i64,
        /// The replica's high watermark.
        high_watermark: i64,
    },
    /// A leader appends a producer's records.
    Produce {
        /// The partition.
        tp: TopicPartition,
        /// The leader's epoch.
        leader_epoch: i32,
        /// The offset of the first record.
        base_offset: i64,
        /// The log end offset after it.
        log_end: i64,
        /// 0, 1 or -1 (all). With -1, an `Ack` with this `log_end` follows.
        acks: i16,
        /// The batch's identity, if the producer is idempotent.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        producer: Option<ProducerBatch>,
    },
    /// A leader rejects a produce with acks=all, because the ISR is smaller than min.insync.replicas.
    Reject {
        /// The partition.
        tp: TopicPartition,
        /// The size of the ISR.
        isr_size: i32,
    },
    /// A leader already has this batch of an idempotent producer. With acks=all, another `Ack` with this `end` follows.
    Duplicate {
        /// The partition.
        tp: TopicPartition,
        /// The batch's end offset in the log.
        end: i64,
        /// The batch.
        producer: ProducerBatch,
    },
    /// A leader rejects a batch of an idempotent producer that neither follows the last one nor is one of the last five
    /// (OUT_OF_ORDER_SEQUENCE_NUMBER).
    OutOfOrder {
        /// The partition.
        tp: TopicPartition,
        /// The batch.
        producer: ProducerBatch,
    },
    /// A replica forgets idempotent producers that have written nothing for producer.id.expiration.ms, or whose batches
    /// predate the last reset of its log. Their next batches may start at any sequence number.
    ForgetProducers {
        /// The partition.
        tp: TopicPartition,
        /// Their ids, ascending.
        producers: Vec<i64>,
    },
    /// A leader responds to a produce request that was waiting for acks=all.
    Ack {
        /// The partition.
        tp: TopicPartition,
        /// The end offset of the batch.
        end: i64,
        /// NONE, NOT_ENOUGH_REPLICAS_AFTER_APPEND or REQUEST_TIMED_OUT.
        error: ErrorCode,
    },
    /// A leader raises its high watermark.
    HighWatermark {
        /// The partition.
        tp: TopicPartition,
        /// The new high watermark.
        high_watermark: i64,
    },
    /// A replica's log start advances, and records below it are or will be deleted. On a leader the cause is retention
    /// or DeleteRecords; a follower takes over its leader's log start, or applies its own retention.
    LogStart {
        /// The partition.
        tp: TopicPartition,
        /// The new log start, higher than the previous one and at most the replica's high watermark.
        log_start: i64,
    },
    /// A replica responds to a consumer's fetch with records.
    Read {
        /// The partition.
        tp: TopicPartition,
        /// The consumer's position.
        #[serde(default, skip_serializing_if = "is_zero")]
        fetch_offset: i64,
        /// The leader epoch sent by the consumer, or -1.
        #[serde(default = "unknown", skip_serializing_if = "is_unknown")]
        leader_epoch: i32,
        /// The epoch of the last record it has read, as sent, or -1.
        #[serde(default = "unknown", skip_serializing_if = "is_unknown")]
        last_fetched_epoch: i32,
        /// The end offset of the records sent: at most the high watermark.
        end: i64,
        /// The replica's high watermark.
        high_watermark: i64,
    },

    /// A follower sends a fetch. This abandons any earlier fetch to the same leader that has no response yet.
    Fetch {
        /// The partition.
        tp: TopicPartition,
        /// The destination.
        leader: NodeId,
        /// The follower's leader epoch.
        leader_epoch: i32,
        /// Its log end offset.
        fetch_offset: i64,
        /// The latest epoch in its epoch cache, -1 if empty.
        last_fetched_epoch: i32,
        /// Its broker epoch.
        broker_epoch: i64,
    },
    /// A leader receives a fetch.
    Receive {
        /// The partition.
        tp: TopicPartition,
        /// The sender.
        follower: NodeId,
        /// As sent.
        leader_epoch: i32,
        /// As sent.
        fetch_offset: i64,
        /// As sent.
        last_fetched_epoch: i32,
        /// As sent.
        broker_epoch: i64,
        /// The result of the validation. Anything but `Ok` is sent as the response immediately.
        answer: FetchResult,
    },
    /// A leader responds to a valid fetch, immediately or after waiting. It checks its leadership again, and reads its
    /// log at this point.
    Respond {
        /// The partition.
        tp: TopicPartition,
        /// The destination.
        follower: NodeId,
        /// The requested offset.
        fetch_offset: i64,
        /// The end offset of the records sent; the fetch offset if there are none.
        end: i64,
        /// The leader's high watermark, or -1 with an error.
        high_watermark: i64,
        /// NONE, or NOT_LEADER_OR_FOLLOWER or FENCED_LEADER_EPOCH if the leadership named in the request has ended.
        error: ErrorCode,
    },
    /// A follower receives a response.
    Fetched {
        /// The partition.
        tp: TopicPartition,
        /// The sender.
        leader: NodeId,
        /// The request that it responds to, if the follower would now send a different one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        request: Option<FetchRequest>,
        /// What the follower did.
        effect: FetchEffect,
        /// Its log end offset afterwards.
        log_end: i64,
        /// Its high watermark afterwards.
        high_watermark: i64,
    },

    /// A leader asks the controller for a different ISR. Until it learns the outcome, the replicas of both the old and
    /// the new ISR count for the high watermark.
    ProposeIsr {
        /// The partition.
        tp: TopicPartition,
        /// The leader's epoch.
        leader_epoch: i32,
        /// The partition epoch on which the change is based.
        partition_epoch: i32,
        /// The proposed ISR, ascending.
        isr: Vec<IsrMember>,
    },
    /// A leader learns the outcome of its AlterPartition request.
    LearnIsr {
        /// The partition.
        tp: TopicPartition,
        /// The outcome.
        error: ErrorCode,
        /// The leader's committed ISR afterwards, ascending.
        isr: Vec<NodeId>,
        /// Its partition epoch afterwards.
        partition_epoch: i32,
    },

    /// A group coordinator has loaded its partition, and serves requests from now on.
    GroupLoad(GroupLoad),
    /// A group coordinator has unloaded its partition, and stops serving requests.
    GroupUnload {
        /// The partition of the offsets topic.
        tp: TopicPartition,
    },
    /// Appending the records of the previous step failed, so that step has no effect and its request is rejected.
    GroupRefused {
        /// The partition of the offsets topic.
        tp: TopicPartition,
    },
    /// An empty classic group is created, replacing an empty KIP-848 group with the same name.
    GroupNew(GroupName),
    /// A heartbeat that changes something or is rejected.
    GroupHeartbeat(GroupHeartbeat),
    /// An accepted JoinGroup.
    GroupJoin(GroupJoin),
    /// The members of a classic group must rejoin.
    GroupRebalance(GroupName),
    /// A generation begins with the members that have joined.
    GroupGeneration(GroupGeneration),
    /// The leader's SyncGroup, or a rejected one.
    GroupSync(GroupSync),
    /// The leader's assignment is committed, and sent to the members.
    GroupStable(GroupStable),
    /// Members are removed.
    GroupRemove(GroupRemove),
    /// The records stored for a request are committed, and the coordinator sends the response.
    GroupReply(GroupReply),
    /// A group is deleted, with its offsets.
    GroupDelete(GroupDelete),
    /// A classic group is converted to KIP-848.
    GroupUpgrade(GroupUpgrade),
    /// The last KIP-848 member has left. The group is converted to a classic one, whose next rebalance begins at once.
    GroupDowngrade(GroupGeneration),
    /// An OffsetCommit is accepted or rejected.
    OffsetCommit(OffsetCommit),
    /// A coordinator responds to an OffsetFetch.
    OffsetFetch(OffsetFetch),
    /// Offsets are deleted.
    OffsetDelete(OffsetDelete),

    /// A transaction coordinator has loaded its partition, and serves requests from now on.
    TxnLoad(TxnLoad),
    /// A transaction coordinator has given up its partition.
    TxnUnload {
        /// Its partition of `__transaction_state`.
        tp: TopicPartition,
    },
    /// A transaction coordinator failed to append the record of its previous step, so that step has no effect.
    TxnRefused {
        /// Its partition of `__transaction_state`.
        tp: TopicPartition,
    },
    /// A producer asks for an epoch.
    TxnInit(TxnInit),
    /// Partitions are added to a transaction.
    TxnAdd(TxnAdd),
    /// A coordinator confirms that partitions are in a transaction.
    TxnVerify(TxnVerify),
    /// A producer commits or aborts.
    TxnEnd(TxnEnd),
    /// A coordinator aborts a transaction that has been open for too long.
    TxnTimeout(TxnChange),
    /// All partitions of a transaction have their marker.
    TxnComplete(TxnChange),
    /// A coordinator deletes a transactional id that is not in use.
    TxnExpire(TxnName),
    /// The last change of a transactional id is committed: it takes effect, its request gets a response, and the
    /// markers of a decision are sent.
    TxnStored(TxnName),
    /// A leader asks the coordinator to verify a transaction before it appends the transaction's first record.
    TxnAsk(TxnAsk),
    /// A leader accepts a batch of a transaction.
    TxnAppend(TxnAppend),
    /// A leader accepts or refuses a marker.
    TxnMarker(TxnMarker),
    /// A replica forgets transactional producers.
    TxnForget(TxnForget),
    /// The preceding `read` was for a consumer with `read_committed`.
    TxnRead(TxnRead),
    /// A group coordinator handles offsets of a transaction.
    TxnOffsetCommit(TxnOffsetCommit),

    /// A controller has recovered its election state, its snapshot and the metadata log.
    QuorumStart(QuorumStart),
    /// A node's election state is on disk. The node has not yet sent any message that depends on this state.
    QuorumStore(Election),
    /// A node learns of a later epoch, or of a leader.
    QuorumLearn(QuorumLearn),
    /// A voter that is neither leader nor resigned starts a round of pre-votes.
    QuorumProspect(QuorumEpoch),
    /// A prospective voter follows the leader of its epoch again, or is unattached if it knows none.
    QuorumGiveUp(QuorumEpoch),
    /// A node grants a vote or a pre-vote.
    QuorumVote(QuorumVote),
    /// A prospective voter becomes a candidate in the next epoch, and votes for itself.
    QuorumStand(QuorumWin),
    /// A candidate becomes the leader. Its first batch follows.
    QuorumLead(QuorumWin),
    /// A leader stops leading.
    QuorumResign(QuorumEpoch),
    /// A resigned leader becomes unattached in the next epoch.
    QuorumRetire(QuorumEpoch),
    /// A leader appends a batch.
    QuorumAppend(QuorumAppend),
    /// A node failed to write batches of its last `quorum-append` or `quorum-copy`, so its log ends at this point.
    QuorumRefused(QuorumPrefix),
    /// A node's log is on disk up to here.
    QuorumFlush(QuorumPrefix),
    /// A leader records how much of the log a replica has.
    QuorumFetch(QuorumFetch),
    /// A leader raises its high watermark to here.
    QuorumCommit(QuorumPrefix),
    /// A follower appends its leader's records, raises its high watermark, or both.
    QuorumCopy(QuorumFetched),
    /// A follower cuts off records that its leader does not have.
    QuorumTruncate(QuorumFetched),
    /// A follower replaces its log with its leader's snapshot, which is flushed with this step.
    QuorumInstall(QuorumFetched),
    /// A node takes a snapshot up to here.
    QuorumSnapshot(QuorumPrefix),
    /// A leader starts making decisions, having replayed its log up to here.
    QuorumActivate(QuorumPrefix),

    /// A member opens a share session, which replaces its previous session.
    ShareOpen(ShareSession),
    /// A share session ends.
    ShareClose(ShareSession),
    /// A leader has loaded a share group's state.
    ShareLoad(ShareLoad),
    /// A leader drops a share group's state.
    ShareUnload {
        /// The partition.
        tp: TopicPartition,
        /// The group.
        group: String,
    },
    /// A leader changes a share group's state.
    ShareStep(ShareStep),
    /// A share coordinator has read its log, and serves requests from now on.
    ShareCoordinate {
        /// Its partition of `__share_group_state`.
        tp: TopicPartition,
    },
    /// A share coordinator handles a request that it must store.
    ShareStore(ShareStore),
    /// A share coordinator failed to append the record of its previous step, so that step has no effect.
    ShareRefused {
        /// Its partition of `__share_group_state`.
        tp: TopicPartition,
    },
    /// A share coordinator's log may start at this offset: each state has a committed snapshot at or after it.
    SharePrune {
        /// Its partition of `__share_group_state`.
        tp: TopicPartition,
        /// The offset.
        below: i64,
    },
    /// A group coordinator changes a share group.
    ShareGroup(ShareGroup),
    /// After a heartbeat, a group coordinator asks for the states of a topic's partitions to be initialised.
    ShareInitialize {
        /// The group.
        group: String,
        /// The topic.
        topic: TopicId,
        /// The partitions for which the group has had a state initialised before.
        initialized: Vec<i32>,
        /// The partitions to initialise, each with its start offset, or -1 if the leader is to choose one.
        starts: Vec<(i32, i64)>,
    },

    /// A broker of Apache Kafka starts. It registers before it recovers its logs.
    Launch(Launch),
    /// A broker of Apache Kafka has recovered its logs.
    Recover(Recover),
    /// A controller of Apache Kafka becomes the active one.
    Activate(Activate),
    /// A controller of Apache Kafka starts a new partition epoch for a change that the model ignores.
    BumpEpoch(BumpEpoch),
    /// A replica of Apache Kafka starts to use a value of min.insync.replicas.
    ApplyConfig(ApplyConfig),
    /// A leader of Apache Kafka checks a follower's fetch, and reads its log.
    CheckFetch(CheckFetch),
    /// A leader of Apache Kafka records the offset of a fetch that it has checked.
    RecordFetch(RecordFetch),

    /// A replica's cleaner begins a run.
    Clean(Clean),
    /// The run is complete: the log is clean below this offset.
    Cleaned(CleanOffset),
    /// A replica raises the offset that it reports to its leader as clean.
    CleanReport(CleanOffset),
    /// A leader raises the removal bound, or a follower learns it: every assigned replica has reported this offset.
    CleanBound(CleanOffset),
    /// A group coordinator is about to store this assignment of a classic group.
    GroupAssign(GroupAssign),
    /// A group coordinator has found these assignments of classic groups in its log.
    GroupOwners(GroupOwners),
    /// A broker that is being added to a partition deletes a log from before its removal.
    DiscardLog(DiscardLog),
    /// A group coordinator looks up offsets for a consumer that waits for pending ones.
    StableFetch(StableFetch),
    /// A member of a group names other topics, or other owned partitions.
    GroupSubscribe(GroupSubscribe),
    /// A coordinator holds back the response of its next step, until it has confirmed that it has no successor.
    CoordinatorHold(HeldResponse),
    /// A coordinator has confirmed that, and sends a response that it has held back.
    CoordinatorRelease(HeldResponse),
    /// The request behind a replica's last `read` has asked for `read_committed`, whichever way it was served.
    TxnIsolation {
        /// The partition.
        tp: TopicPartition,
    },
    /// A broker begins to serve a share group, or the group's isolation level changes.
    ShareConfigure {
        /// The group.
        group: String,
        /// Whether `share.isolation.level` is `read_committed`.
        read_committed: bool,
    },
    /// A group coordinator tells the members of a classic group their new generation.
    GroupJoined(GroupJoined),
}
