//! The registry of rules and invariants. Each permanent id is defined here and nowhere else.
//!
//! A **rule** is a guard of the protocol; disabling it creates a mutant. An **invariant** is a property that the rules
//! ensure. `specs/` explains each one, with the same id.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};

/// How a broken rule is detected.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Judge {
    /// By the model: a mutant without the rule breaks an invariant.
    Model,
    /// Like `Model`, but only the model has the rule: the broker has no guard for it.
    ModelAlone,
    /// By tests of the broker: the model does not cover what the rule is about.
    Test,
}

/// How an invariant is checked over all reachable states.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// True in every state, in the configurations named by its spec.
    Always,
    /// Reached in some state: proves that something can happen.
    Sometimes,
    /// Reachable from every state once faults stop.
    Convergence,
}

macro_rules! registry {
    ($(#[$meta:meta])* $name:ident, $what:literal { $($(#[doc = $doc:literal])* $variant:ident = $id:literal, $extra:expr, $source:literal;)* } $extra_fn:ident: $extra_ty:ty) => {
        $(#[$meta])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum $name { $($(#[doc = $doc])* $variant,)* }

        impl $name {
            /// All entries, in the order of the registry.
            pub const ALL: &[$name] = &[$($name::$variant,)*];

            /// The permanent id.
            pub fn id(self) -> &'static str {
                match self { $($name::$variant => $id,)* }
            }

            /// The statement, in one sentence.
            pub fn statement(self) -> &'static str {
                match self { $($name::$variant => concat!($($doc,)*).trim_ascii(),)* }
            }

            /// Its source: a KIP, a JIRA issue or a Kafka source file.
            pub fn source(self) -> &'static str {
                match self { $($name::$variant => $source,)* }
            }

            #[allow(missing_docs, reason = "named by its type")]
            pub fn $extra_fn(self) -> $extra_ty {
                match self { $($name::$variant => $extra,)* }
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.id())
            }
        }

        impl FromStr for $name {
            type Err = String;

            fn from_str(s: &str) -> Result<Self, String> {
                Self::ALL.iter().copied().find(|r| r.id() == s).ok_or_else(|| {
                    let all: Vec<_> = Self::ALL.iter().map(|r| r.id()).collect();
                    format!("no {} '{s}'; there are {}", $what, all.join(", "))
                })
            }
        }

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
                s.serialize_str(self.id())
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
                String::deserialize(d)?.parse().map_err(D::Error::custom)
            }
        }
    };
}

registry! {
    /// A guard of the protocol. Disabling it creates a mutant.
    Rule, "rule" {
        /// A leader refuses a fetch whose leader epoch is not its own.
        FetchLeaderEpoch = "fetch.leader-epoch", Judge::Model, "KIP-320, Partition.scala";
        /// A leader refuses a fetch of an earlier incarnation of a broker.
        FetchBrokerEpoch = "fetch.broker-epoch", Judge::Model, "KIP-903, KAFKA-15221";
        /// A leader answers a follower whose last epoch is missing, or ends before the fetch offset, in the leader's log with the point of
        /// divergence, and the follower truncates by epoch, never by high watermark.
        TruncateByEpoch = "truncate.by-epoch", Judge::Model, "KIP-101, KAFKA-1211";
        /// The point of divergence is an epoch and its end, and the follower looks that epoch up in its own log before
        /// it truncates.
        TruncateCommonEpoch = "truncate.common-epoch", Judge::Model, "KIP-279, KAFKA-6361";
        /// A follower's log is compared with the leader's in every leader epoch, even if the leader stays.
        TruncateSameLeader = "truncate.same-leader", Judge::Model, "KAFKA-7164, Partition.makeFollower";
        /// A fetch that diverges does not change the leader's record of the follower's log end.
        FetchDivergingNoUpdate = "fetch.diverging-no-update", Judge::Model, "KAFKA-13141";
        /// A follower drops a response to a request of another leader epoch.
        FetchResponseEpoch = "fetch.response-epoch", Judge::Model, "KAFKA-18991, KIP-320";
        /// A follower drops a response to a request for an offset other than its log end.
        FetchResponseOffset = "fetch.response-offset", Judge::Model, "KAFKA-18991";
        /// A follower drops a response to a request whose last fetched epoch differs from that of its log now.
        FetchResponseLastEpoch = "fetch.response-last-epoch", Judge::Model, "KAFKA-18991, AbstractFetcherThread.scala";
        /// A follower drops records of a later leader epoch than the one in its request.
        FetchRecordsEpoch = "fetch.records-epoch", Judge::Model, "KAFKA-18723, UnifiedLog.java";
        /// In a new leader epoch, the leader forgets the followers' previous log ends, even if the leader stays the
        /// same.
        LeaderForgetsFollowers = "leader.forgets-followers", Judge::Model, "KIP-320, Partition.makeLeader";
        /// The high watermark is at most the log end of every replica that counts.
        HighWatermarkReplicated = "high-watermark.replicated", Judge::Model, "Partition.maybeIncrementLeaderHW";
        /// The start of a log never passes its high watermark.
        LogStartBelowHighWatermark = "log-start.below-high-watermark", Judge::Model, "KAFKA-5634, UnifiedLog.maybeIncrementLogStartOffset";
        /// Until the outcome of a proposed ISR is known, the replicas of both the old and the new ISR count.
        HighWatermarkMaximalIsr = "high-watermark.maximal-isr", Judge::Model, "KIP-497";
        /// The high watermark stands still while the committed ISR is smaller than min.insync.replicas.
        HighWatermarkMinIsr = "high-watermark.min-isr", Judge::Model, "KIP-966, KAFKA-15583";
        /// A follower may join the ISR only if its log reaches the leader's high watermark.
        IsrExpandHighWatermark = "isr.expand-high-watermark", Judge::Model, "Partition.isFollowerInSync";
        /// A follower may join the ISR only if its log reaches the start of the leader's epoch.
        IsrExpandEpochStart = "isr.expand-epoch-start", Judge::Model, "KAFKA-7128";
        /// A leader does not propose a broker for the ISR that is fenced or in controlled shutdown.
        IsrExpandUnfenced = "isr.expand-unfenced", Judge::Model, "KIP-841, KAFKA-13916";
        /// A leader proposes a follower for the ISR only if its last fetch came from the registered incarnation.
        IsrExpandBrokerEpoch = "isr.expand-broker-epoch", Judge::Model, "KIP-903";
        /// The controller refuses an AlterPartition based on a partition epoch other than the current one.
        AlterPartitionEpoch = "alter-partition.partition-epoch", Judge::Model, "KIP-497";
        /// The controller refuses an AlterPartition with an older leader epoch.
        AlterPartitionLeaderEpoch = "alter-partition.leader-epoch", Judge::Model, "KIP-497";
        /// The controller refuses an ISR with a member of an earlier incarnation.
        AlterPartitionBrokerEpoch = "alter-partition.broker-epoch", Judge::Model, "KIP-903";
        /// The controller refuses an ISR with a member that is fenced or in controlled shutdown.
        AlterPartitionUnfenced = "alter-partition.unfenced", Judge::Model, "KIP-841";
        /// An ISR that is refused because of one of its members starts a new partition epoch, so that no other copy of
        /// the request is accepted later.
        AlterPartitionRefusedEpoch = "alter-partition.refused-epoch", Judge::Model, "KIP-497, Partition.handleAlterPartitionError";
        /// Without unclean.leader.election.enable, only a member of the ISR or the ELR, or the last known leader,
        /// becomes leader.
        ElectionInSync = "election.in-sync", Judge::Model, "PartitionChangeBuilder.java";
        /// Every election starts a new leader epoch.
        ElectionNewEpoch = "election.new-epoch", Judge::Model, "PartitionRegistration.java";
        /// A broker that registers again leaves every ISR; without eligible leader replicas, it stays where it is the
        /// last member.
        RegistrationLeavesIsr = "registration.leaves-isr", Judge::Model, "KIP-903, KIP-966";
        /// A fenced broker leaves every ISR and leads nothing; without eligible leader replicas, it stays where it is
        /// the last member.
        FencingLeavesIsr = "fencing.leaves-isr", Judge::Model, "KIP-841";
        /// A restarted broker takes no role from metadata older than its own registration.
        RegistrationCatchUp = "registration.catch-up", Judge::Model, "KIP-631, BrokerLifecycleManager";
        /// The controller refuses a heartbeat from a broker process that ended before the broker's current
        /// registration.
        HeartbeatBrokerEpoch = "heartbeat.broker-epoch", Judge::Model, "KIP-631, ClusterControlManager.java";
        /// Only a broker that sends its previous broker epoch counts as cleanly stopped.
        RegistrationCleanProof = "registration.clean-proof", Judge::Model, "KIP-966, ClusterControlManager.java";
        /// Only a replica that leaves the ISR enters the ELR.
        ElrFromIsr = "elr.from-isr", Judge::Model, "KIP-966, PartitionChangeBuilder.java";
        /// The ELR is empty while the ISR has min.insync.replicas members.
        ElrBelowMinIsr = "elr.below-min-isr", Judge::Model, "KIP-966, PartitionChangeBuilder.java";
        /// A broker that registers after an unclean stop is in no ELR.
        ElrUncleanLeaves = "elr.unclean-leaves", Judge::Model, "KIP-966, KAFKA-18106";
        /// A member of the ELR is elected only when the ISR is empty.
        ElectionElrWhenIsrEmpty = "election.elr-when-isr-empty", Judge::Model, "KIP-966, PartitionChangeBuilder.java";
        /// When ISR and ELR are both empty, only the last known leader is elected, and only while it is unfenced.
        ElectionLastKnownLeader = "election.last-known-leader", Judge::Model, "KIP-966, KAFKA-19522";
        /// A broker in controlled shutdown leaves every ISR and leads nothing; without eligible leader replicas, it
        /// stays where it is the last member.
        ShutdownLeavesIsr = "shutdown.leaves-isr", Judge::Model, "KIP-841, BrokerHeartbeatManager.java";
        /// A reassignment removes replicas only when every replica that stays is in the ISR.
        ReassignmentInSync = "reassignment.in-sync", Judge::Model, "KIP-455, PartitionReassignmentReplicas.java";
        /// Whenever a replica is removed, a new leader epoch starts, even if the leader stays.
        ReassignmentNewEpoch = "reassignment.new-epoch", Judge::Model, "KIP-455, PartitionChangeBuilder.java";
        /// Only replicas of the partition are in the ELR.
        ElrAssigned = "elr.assigned", Judge::Model, "KIP-966, KIP-455";
        /// A change of min.insync.replicas starts a new partition epoch, so that no ISR proposed under the old value is
        /// accepted.
        ConfigNewPartitionEpoch = "config.new-partition-epoch", Judge::Model, "KIP-966, ConfigurationControlManager.java";
        /// A change of min.insync.replicas does not change the ELR while the ISR is below the new value.
        ConfigKeepsElr = "config.keeps-elr", Judge::Model, "KIP-966, ConfigurationControlManager.java";
        /// A produce with acks=all is answered when the high watermark has passed it.
        AckHighWatermark = "acks.all-high-watermark", Judge::Model, "Partition.checkEnoughReplicasReachOffset";
        /// A produce with acks=all is refused while the ISR is smaller than min.insync.replicas.
        AckMinIsr = "acks.min-isr", Judge::Model, "Partition.appendRecordsToLeader";
        /// Only the leader of a partition accepts records.
        ProduceLeader = "produce.leader", Judge::Model, "Partition.appendRecordsToLeader";
        /// A consumer sees nothing above the high watermark.
        ReadHighWatermark = "read.high-watermark", Judge::Model, "KIP-392, Partition.fetchRecords";
        /// A replica refuses a consumer's fetch whose leader epoch is not its own.
        ReadLeaderEpoch = "read.leader-epoch", Judge::Model, "KIP-320, KIP-392";
        /// A follower serves consumers only after it has accepted a fetch response, with or without records, in the
        /// current leader epoch.
        ReadFollowerInStep = "read.follower-in-step", Judge::Model, "KIP-392, KAFKA-14704";
        /// A consumer that learns of a new leader epoch continues only when the leader has found the consumer's
        /// position in its log.
        ConsumerValidatePosition = "consumer.validate-position", Judge::Model, "KIP-320";
        /// A log contains a consumer's position only if it has the epoch of the last record that the consumer has read.
        ConsumerCommonEpoch = "consumer.common-epoch", Judge::Model, "KIP-320, KIP-595";
        /// A batch that is among the last five of its producer is not appended again.
        IdempotenceWindow = "idempotence.window", Judge::Model, "KIP-98, ProducerStateEntry.java";
        /// A batch is appended only if its sequence follows the last one of its producer.
        IdempotenceSequence = "idempotence.sequence", Judge::Model, "KIP-98, ProducerAppendInfo.java";
        /// A log that has never held a record accepts only a batch with sequence number 0 from an idempotent producer.
        IdempotenceFirstSequence = "idempotence.first-sequence", Judge::Model, "KAFKA-15591, ProducerAppendInfo.java";
        /// A leader remembers as many batches of a producer as may be in flight: five.
        IdempotenceLastFive = "idempotence.last-five", Judge::Model, "KAFKA-5494, ProducerStateEntry.java";
        /// A follower tracks producers from the batches it copies, so that it recognises duplicates when it becomes
        /// leader.
        IdempotenceFollowerState = "idempotence.follower-state", Judge::Model, "KIP-98, ProducerStateManager.java";
        /// Truncating a log also removes the truncated batches from its producer state.
        IdempotenceTruncation = "idempotence.truncation", Judge::Model, "KIP-98, UnifiedLog.truncateTo";
        /// The coordinator answers a request only when the records written for it are committed.
        CoordinatorReplyCommitted = "coordinator.reply-committed", Judge::Model, "CoordinatorRuntime.java";
        /// A coordinator answers no request before it has loaded its partition of the offsets topic.
        CoordinatorLoadFirst = "coordinator.load-first", Judge::Model, "CoordinatorRuntime.java, CoordinatorLoaderImpl.scala";
        /// A heartbeat is refused if its member epoch is neither the member's current one nor the previous one.
        MemberEpoch = "member.epoch", Judge::Model, "KIP-848, GroupMetadataManager.java";
        /// A heartbeat with the previous epoch is accepted only if its sender has no partitions beyond its current
        /// assignment.
        MemberPreviousOwned = "member.previous-owned", Judge::Model, "KIP-848, GroupMetadataManager.java";
        /// A member reports its partitions only when it has completed its last assignment.
        MemberReconciledOwned = "member.reconciled-owned", Judge::ModelAlone, "KIP-848, ConsumerHeartbeatRequestManager.java";
        /// When members join or leave, a new group epoch begins, so that there is a new target assignment.
        MemberNewGroupEpoch = "member.new-group-epoch", Judge::Model, "KIP-848, GroupMetadataManager.java";
        /// When a member is removed, its partitions become free.
        MemberRemovedFrees = "member.removed-frees", Judge::ModelAlone, "KIP-848, ConsumerGroup.java";
        /// A static member is replaced only after it has left.
        MemberInstanceUnreleased = "member.instance-unreleased", Judge::Model, "KIP-848, GroupMetadataManager.java";
        /// A request with an instance id that now belongs to another member is refused.
        MemberInstanceFenced = "member.instance-fenced", Judge::Model, "KIP-345, KIP-848";
        /// A partition becomes free only when its member has confirmed that it no longer has it.
        AssignmentRevokeFirst = "assignment.revoke-first", Judge::Model, "KIP-848, CurrentAssignmentBuilder.java";
        /// A partition that another member still has is not assigned.
        AssignmentReleaseFirst = "assignment.release-first", Judge::Model, "KIP-848, CurrentAssignmentBuilder.java";
        /// A member that must revoke partitions stays in its epoch until it has done so.
        AssignmentOldEpoch = "assignment.old-epoch", Judge::Model, "KIP-848, KAFKA-19974";
        /// A partition that a member had to revoke, but keeps after all, still belongs to it.
        AssignmentPartitionEpoch = "assignment.partition-epoch", Judge::ModelAlone, "KAFKA-16147";
        /// A member of a KIP-848 group can commit only with its current member epoch.
        OffsetsCommitEpoch = "offsets.commit-epoch", Judge::Model, "KIP-848, ConsumerGroup.java";
        /// A member of a classic group can commit only with its current generation.
        OffsetsCommitGeneration = "offsets.commit-generation", Judge::Model, "ClassicGroup.java";
        /// If a group has members, only they can commit.
        OffsetsCommitMember = "offsets.commit-member", Judge::Model, "ClassicGroup.java, ConsumerGroup.java";
        /// No member can commit between the start of a generation and its assignment.
        OffsetsCommitCompleting = "offsets.commit-completing", Judge::Model, "ClassicGroup.java";
        /// OffsetFetch returns only offsets that are committed in the log.
        OffsetsFetchCommitted = "offsets.fetch-committed", Judge::Model, "OffsetMetadataManager.java";
        /// Offsets of a topic do not expire while members of the group are subscribed to it.
        OffsetsExpireEmpty = "offsets.expire-empty", Judge::Model, "KIP-211, KAFKA-8069";
        /// When all members have joined, a new generation begins.
        GroupNewGeneration = "group.new-generation", Judge::Model, "ClassicGroup.java";
        /// A SyncGroup with a generation other than the current one is refused, even from the leader.
        GroupSyncGeneration = "group.sync-generation", Judge::Model, "GroupMetadataManager.java";
        /// A heartbeat with a generation other than the current one is refused.
        GroupHeartbeatGeneration = "group.heartbeat-generation", Judge::Model, "GroupMetadataManager.java";
        /// A committed assignment takes effect only if the group is still waiting for it, in the same generation.
        GroupStableSameGeneration = "group.stable-same-generation", Judge::Model, "GroupMetadataManager.java";
        /// A new coordinator hands out an assignment from its log only when that log is committed.
        GroupSyncCommitted = "group.sync-committed", Judge::Model, "GroupMetadataManager.java, CoordinatorLoaderImpl.scala";
        /// Dynamic members that have not joined when the rebalance times out are removed.
        GroupJoinDropsAbsent = "group.join-drops-absent", Judge::Model, "KIP-62, GroupMetadataManager.java";
        /// A static member that rejoins before the leader has sent the assignment triggers another rebalance.
        GroupStaticJoinRebalances = "group.static-join-rebalances", Judge::Model, "KAFKA-9801, KIP-345";
        /// InitProducerId waits until a decided transaction is complete.
        TxnInitWaits = "txn.init-waits", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// InitProducerId aborts a transaction that is still open before it gives out an epoch.
        TxnInitAborts = "txn.init-aborts", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// Each producer that is initialised gets a new epoch.
        TxnInitEpoch = "txn.init-epoch", Judge::Model, "KIP-98, TransactionMetadata.scala";
        /// A transaction that is aborted for a new producer gets markers with a new epoch.
        TxnFenceEpoch = "txn.fence-epoch", Judge::Model, "KAFKA-5231, TransactionMetadata.scala";
        /// A transaction that is aborted because it took too long gets markers with a new epoch.
        TxnTimeoutEpoch = "txn.timeout-epoch", Judge::Model, "KAFKA-6119, TransactionCoordinator.scala";
        /// A partition is added to a transaction only in the current epoch.
        TxnAddEpoch = "txn.add-epoch", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// No partition is added while the markers of a decided transaction are being written.
        TxnAddWaits = "txn.add-waits", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// A producer ends a transaction only with exactly the current epoch, or the previous one if it repeats its
        /// request.
        TxnEndEpoch = "txn.end-epoch", Judge::Model, "KAFKA-9600, TransactionCoordinator.scala";
        /// Each transaction has its own epoch: its end raises it.
        TxnNewEpoch = "txn.new-epoch", Judge::Model, "KIP-890, KAFKA-17754";
        /// A repeated EndTxn with the previous epoch and the same outcome gets the answer of the first one.
        TxnEndRetry = "txn.end-retry", Judge::Model, "KIP-890, TransactionCoordinator.scala";
        /// An outcome that is decided never changes.
        TxnOneOutcome = "txn.one-outcome", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// The coordinator answers and writes markers only after its decision is replicated.
        TxnDecisionCommitted = "txn.decision-committed", Judge::Model, "KIP-98, TransactionStateManager.scala";
        /// A transaction is complete only when all its partitions have their marker.
        TxnCompleteMarked = "txn.complete-marked", Judge::Model, "KIP-98, TransactionMarkerChannelManager.scala";
        /// The completion of a transaction is written once, and never applies to the next one.
        TxnCompleteOnce = "txn.complete-once", Judge::Model, "KAFKA-10080";
        /// A new coordinator writes the markers of a decided transaction again.
        TxnResumeMarkers = "txn.resume-markers", Judge::Model, "KIP-98, TransactionStateManager.scala";
        /// A new coordinator answers only after it has loaded its log.
        TxnLoadFirst = "txn.load-first", Judge::Model, "KIP-98, TransactionStateManager.scala";
        /// Before the first record of a transaction in a partition, the leader asks the coordinator.
        TxnVerifyFirst = "txn.verify-first", Judge::Model, "KIP-890, KAFKA-14402";
        /// A marker that comes after the coordinator's answer makes the answer invalid.
        TxnVerifyGuard = "txn.verify-guard", Judge::Model, "KIP-890, KAFKA-14884";
        /// An answer of the coordinator is valid only for the request for which the leader asked.
        TxnVerifyOnce = "txn.verify-once", Judge::Model, "KIP-890, KAFKA-14884";
        /// A transaction that is open in a partition counts only for records of its own epoch.
        TxnOpenSameEpoch = "txn.open-same-epoch", Judge::Model, "KAFKA-18575, UnifiedLog.java";
        /// A partition refuses records of an epoch below the one it knows.
        TxnRecordEpoch = "txn.record-epoch", Judge::Model, "KIP-98, ProducerAppendInfo.java";
        /// A partition refuses markers of an epoch below the one it knows.
        TxnMarkerEpoch = "txn.marker-epoch", Judge::Model, "KIP-98, ProducerAppendInfo.java";
        /// A marker ends only a transaction of an epoch below its own.
        TxnMarkerNewer = "txn.marker-newer", Judge::Model, "KAFKA-19446";
        /// A marker that is written again is accepted if no transaction is open.
        TxnMarkerAgain = "txn.marker-again", Judge::Model, "KAFKA-19999";
        /// A partition refuses markers of a coordinator older than the last one.
        TxnMarkerCoordinator = "txn.marker-coordinator", Judge::Model, "KIP-98, ProducerAppendInfo.java";
        /// The epoch of a marker becomes the partition's epoch.
        TxnMarkerRaises = "txn.marker-raises", Judge::Model, "KIP-98, ProducerAppendInfo.java";
        /// A partition forgets a producer only after it was silent for longer than any message takes.
        TxnExpireSilent = "txn.expire-silent", Judge::Model, "KAFKA-9144";
        /// Offsets committed in a transaction take effect with its COMMIT marker.
        TxnOffsetsCommitted = "txn.offsets-committed", Judge::Model, "KIP-98, OffsetMetadataManager.java";
        /// With read_committed, consumers get nothing above the last stable offset.
        TxnReadStable = "txn.read-stable", Judge::Model, "KIP-98, UnifiedLog.java";
        /// A fetch determines the last stable offset once.
        TxnReadOneBound = "txn.read-one-bound", Judge::Model, "KAFKA-9807";
        /// The list of aborted transactions belongs to the same moment as the records.
        TxnReadAbortedList = "txn.read-aborted-list", Judge::Model, "KAFKA-5376";
        /// A voter raises the epoch to stand for election only with the pre-votes of a majority.
        QuorumPreVote = "quorum.pre-vote", Judge::Model, "KIP-996";
        /// A node votes for one candidate in an epoch, and for none once it knows the leader.
        QuorumOneVote = "quorum.one-vote", Judge::Model, "KIP-595";
        /// A node votes only for a candidate whose log is at least as recent as its own.
        QuorumVoteUpToDate = "quorum.vote-up-to-date", Judge::Model, "KIP-595";
        /// A vote is on disk, in one write with its epoch, before it is sent.
        QuorumVoteDurable = "quorum.vote-durable", Judge::Model, "KIP-595";
        /// A leader that restarts does not vote again in the epoch that it led.
        QuorumVoteKept = "quorum.vote-kept", Judge::Model, "KAFKA-10661";
        /// An answer counts only in the epoch that it was asked for, and a pre-vote never counts as a vote.
        QuorumVoteRound = "quorum.vote-round", Judge::Model, "KIP-595, KIP-996";
        /// A candidate leads only with the votes of a majority of the voters.
        QuorumMajorityElects = "quorum.majority-elects", Judge::Model, "KIP-595";
        /// A leader that restarts does not lead the same epoch again.
        QuorumNeverLeadAgain = "quorum.never-lead-again", Judge::Model, "KAFKA-10527";
        /// A voter is a node with one directory: with another disk, its votes and fetches do not count.
        QuorumDiskIdentity = "quorum.disk-identity", Judge::Model, "KAFKA-12181, KIP-853";
        /// A leader resigns when no majority of the voters fetches from it.
        QuorumResignWithoutMajority = "quorum.resign-without-majority", Judge::Model, "KAFKA-15489";
        /// A leader that has resigned or restarted refuses fetches.
        QuorumLeaderAnswers = "quorum.leader-answers", Judge::Model, "KafkaRaftClient.validateLeaderOnlyRequest";
        /// A leader refuses a fetch of another epoch.
        QuorumFetchEpoch = "quorum.fetch-epoch", Judge::Model, "KIP-595";
        /// A follower drops an answer of an earlier epoch.
        QuorumResponseEpoch = "quorum.response-epoch", Judge::Model, "KafkaRaftClient.maybeHandleCommonResponse";
        /// A leader answers a replica whose log is no prefix of its own with the point of divergence, and does not count it.
        QuorumDivergence = "quorum.divergence", Judge::Model, "KIP-595";
        /// A follower never truncates below its high watermark.
        QuorumKeepCommitted = "quorum.keep-committed", Judge::Model, "KAFKA-12460";
        /// A voter flushes its log before it fetches, since the fetch offset counts towards a commit.
        QuorumFlushBeforeFetch = "quorum.flush-before-fetch", Judge::Model, "KAFKA-10533";
        /// A leader counts and sends only records that it has flushed.
        QuorumFlushBeforeSend = "quorum.flush-before-send", Judge::Model, "KAFKA-10533";
        /// An observer that may become a voter flushes its log before it fetches.
        QuorumObserverFlushes = "quorum.observer-flushes", Judge::Model, "KAFKA-17332";
        /// A record is committed only when a majority of the voters has it.
        QuorumMajorityCommits = "quorum.majority-commits", Judge::Model, "KIP-595";
        /// A leader commits nothing before a majority has a record of its own epoch.
        QuorumOwnEpochFirst = "quorum.own-epoch-first", Judge::Model, "KAFKA-12619";
        /// A leader that has removed itself from the voters does not count towards a majority.
        QuorumCountVotersOnly = "quorum.count-voters-only", Judge::Model, "KAFKA-16530, KAFKA-16531";
        /// The voters change only when their previous change is committed.
        QuorumOneChange = "quorum.one-change", Judge::Model, "KIP-853";
        /// A leader changes the voters only after it has committed a record of its own epoch.
        QuorumChangeAfterOwnEpoch = "quorum.change-after-own-epoch", Judge::Model, "KIP-853";
        /// A removed voter may stand for election, without counting itself, until it knows that its removal is committed.
        QuorumRemovedStands = "quorum.removed-stands", Judge::Model, "Raft's single-server changes";
        /// A snapshot holds only committed records.
        QuorumSnapshotCommitted = "quorum.snapshot-committed", Judge::Model, "KIP-630";
        /// A leader makes decisions only after it has replayed its log up to a committed record of its own epoch.
        QuorumActiveAfterReplay = "quorum.active-after-replay", Judge::Model, "KAFKA-15345, KAFKA-17333";
        /// An ACL that denies an operation overrides every ACL that allows it.
        AccessDenyWins = "access.deny-wins", Judge::Test, "KIP-11, StandardAuthorizerData.java";
        /// Allowing an operation allows those that it implies, and denying it denies no other.
        AccessImplied = "access.implied-operations", Judge::Test, "KIP-11, StandardAuthorizerData.java";
        /// Only a prefixed ACL covers names that are longer than its own.
        AccessPrefix = "access.prefix", Judge::Test, "KIP-290";
        /// allow.everyone.if.no.acl.found applies only to a resource that has no ACL for anybody.
        AccessDefault = "access.default", Judge::Test, "KIP-801, StandardAuthorizerData.java";
        /// A connection whose session has expired is closed, unless its next request begins a new login.
        AccessSessionExpiry = "access.session-expiry", Judge::Test, "KIP-368";
    }
    judge: Judge
}

registry! {
    /// The properties that the rules ensure.
    Invariant, "invariant" {
        /// Two logs that have a record of the same epoch at the same offset are equal up to that offset.
        LogMatching = "replication.log-matching", Kind::Always, "KIP-101";
        /// The leader of the latest leader epoch has every record that a consumer read or that acks=all acknowledged.
        LeaderCompleteness = "replication.leader-completeness", Kind::Always, "KIP-966, Vanlightly/kafka-tlaplus";
        /// Every member of the controller's ISR has every record that a consumer read or that acks=all acknowledged.
        StrongIsr = "replication.strong-isr", Kind::Always, "hachikuji/kafka-specification StrongIsr";
        /// Every running member of the ISR or the ELR has every record that a consumer read or that acks=all
        /// acknowledged.
        LeaderCandidateCompleteness = "replication.leader-candidate-completeness", Kind::Always, "KIP-966, Vanlightly/kafka-tlaplus";
        /// No replica is in both the ISR and the ELR.
        ElrDisjoint = "replication.elr-disjoint", Kind::Always, "KIP-966, Vanlightly/kafka-tlaplus";
        /// Every replica that a leader of the latest epoch counts as in sync has the records below that leader's high
        /// watermark.
        WeakIsr = "replication.weak-isr", Kind::Always, "hachikuji/kafka-specification WeakIsr";
        /// What a leader serves below its high watermark never differs from what a consumer has read there.
        ConsistentRead = "replication.consistent-read", Kind::Always, "KIP-101, KIP-320";
        /// The ISR that a leader of the latest epoch counts on includes the controller's, and the ELR while it may
        /// commit.
        QuorumSuperset = "replication.quorum-superset", Kind::Always, "KIP-497, Vanlightly/kafka-tlaplus";
        /// A broker's ISR and partition epoch match a decision of the controller.
        MetadataMatching = "replication.metadata-matching", Kind::Always, "Vanlightly/kafka-tlaplus MetadataLogMatching";
        /// At least one log has every record that a consumer read or that acks=all acknowledged.
        CommittedSurvives = "replication.committed-survives", Kind::Always, "Vanlightly/kafka-tlaplus NoCommittedRecordLostGlobally";
        /// While ISR and ELR are both empty, the controller knows the last leader.
        LastLeaderKnown = "replication.last-leader-known", Kind::Always, "KIP-966, Vanlightly/kafka-tlaplus MinIsrRecoveryQuorum";
        /// The ELR is empty unless the ISR is smaller than min.insync.replicas.
        ElrOnlyBelow = "replication.elr-only-below", Kind::Always, "KIP-966, Vanlightly/kafka-tlaplus ValidControllerIsrAndElr";
        /// The high watermark is at most the log end offset.
        HighWatermarkInLog = "replication.high-watermark-in-log", Kind::Always, "UnifiedLog.scala";
        /// The leader is in the ISR.
        LeaderInIsr = "replication.leader-in-isr", Kind::Always, "PartitionRegistration.java";
        /// Every member of the ISR and of the ELR is a replica of the partition.
        IsrAssigned = "replication.isr-assigned", Kind::Always, "KIP-455, PartitionRegistration.java";
        /// No two brokers lead in the same leader epoch.
        OneLeaderPerEpoch = "replication.one-leader-per-epoch", Kind::Always, "KIP-101";
        /// A broker that is fenced or in controlled shutdown leads nothing and is in no ISR of more than one member.
        NoFencedInIsr = "replication.no-fenced-in-isr", Kind::Always, "KIP-841";
        /// A record acknowledged with acks=all is in the log of every leader of a later epoch.
        AckedAllIsDurable = "acks.all-is-durable", Kind::Always, "KIP-966, ProducerConfig acks";
        /// With acks=all, a record is acknowledged only if at least min.insync.replicas logs have it.
        AckedAllIsReplicated = "acks.all-is-replicated", Kind::Always, "TopicConfig min.insync.replicas";
        /// While a broker leads in the leader epoch in which a consumer has validated its position, the records that
        /// the consumer has read since it was last told of a truncation are a prefix of that broker's log.
        ConsumerOneHistory = "consumer.one-history", Kind::Always, "KIP-320";
        /// A record is served to consumers only if at least min.insync.replicas logs have it.
        CommittedIsReplicated = "replication.committed-is-replicated", Kind::Always, "KIP-966, KAFKA-15583";
        /// Once faults stop, there is a leader, all replicas are in sync with it, and every write is answered.
        Convergence = "replication.convergence", Kind::Convergence, "Vanlightly/kafka-tlaplus liveness";
        /// A record acknowledged with acks=1 is lost with its leader.
        AckedOneIsLost = "acks.one-is-lost", Kind::Sometimes, "ProducerConfig acks";
        /// A record acknowledged with acks=all is lost because the last replica standing loses its unflushed suffix.
        LastReplicaStanding = "acks.last-replica-standing", Kind::Sometimes, "KIP-966";
        /// A record acknowledged with acks=all is lost in an unclean election.
        UncleanLoses = "election.unclean-loses", Kind::Sometimes, "KIP-106, unclean.leader.election.enable";
        /// A record sent with acks=all is acknowledged.
        AckedAllHappens = "acks.all-happens", Kind::Sometimes, "ProducerConfig acks";
        /// No record of an idempotent producer is in a log twice.
        ProducerNoDuplicate = "producer.no-duplicate", Kind::Always, "KIP-98";
        /// The records of an idempotent producer are in every log in the order in which they were sent.
        ProducerInOrder = "producer.in-order", Kind::Always, "KIP-98";
        /// A leader reports a batch of an idempotent producer as a duplicate only if its log has it, and as out of
        /// order only if its log does not.
        ProducerJudgedByLog = "producer.judged-by-log", Kind::Always, "KIP-98, KAFKA-5494";
        /// A log that begins with a record of an idempotent producer has skipped none of that producer's records.
        ProducerKeepsFirst = "producer.keeps-first", Kind::Always, "KIP-98, KAFKA-15591";
        /// A record that a producer without idempotence resends is in the log twice.
        ProducerDuplicates = "producer.duplicates", Kind::Sometimes, "KIP-98";
        /// A record of a producer without idempotence comes after one that was sent later.
        ProducerReorders = "producer.reorders", Kind::Sometimes, "KIP-98, ProducerConfig max.in.flight.requests.per.connection";
        /// A consumer is told that records it has read are gone.
        ConsumerIsTold = "consumer.is-told", Kind::Sometimes, "KIP-320";
        /// A follower truncates records that its new leader does not have.
        TruncationHappens = "replication.truncation-happens", Kind::Sometimes, "KIP-101";
        /// No two members with the current epoch or generation read the same partition.
        OneOwner = "assignment.one-owner", Kind::Always, "KIP-848, Vanlightly/kafka-tlaplus NoDoubleClientAssignment";
        /// The coordinator assigns no partition to two members, including partitions that are still to be revoked.
        AssignedOnce = "assignment.assigned-once", Kind::Always, "KIP-848, ConsumerGroup.java";
        /// A partition has the epoch of its member, and none if it has no member.
        PartitionEpochValid = "assignment.partition-epoch-valid", Kind::Always, "KAFKA-16147, Vanlightly/kafka-tlaplus ValidPartitionEpoch";
        /// A stable member has its target assignment; the members of a stable group have all partitions.
        StableGroupValid = "group.stable-valid", Kind::Always, "KIP-848, KAFKA-9801";
        /// No client has an epoch or generation that is not in the committed log, and no member is ahead of its group.
        EpochCommitted = "member.epoch-committed", Kind::Always, "CoordinatorRuntime.java, KIP-848";
        /// A member is never given a smaller epoch than it had.
        MemberEpochForward = "member.epoch-forward", Kind::Always, "KIP-848";
        /// A commit is accepted only from the member to which the partition is assigned.
        OffsetsByOwner = "offsets.by-owner", Kind::Always, "KIP-848, ClassicGroup.java";
        /// A committed offset never goes back, unless the member that committed it does so in the same epoch.
        OffsetsForward = "offsets.forward", Kind::Always, "KIP-848, ClassicGroup.java";
        /// An offset that was acknowledged or returned is in the committed log, unless its owner moved it back or the
        /// group was empty for too long.
        OffsetsDurable = "offsets.durable", Kind::Always, "CoordinatorRuntime.java, KIP-211";
        /// If clients commit after processing, every record below a committed offset was processed.
        AtLeastOnce = "offsets.at-least-once", Kind::Always, "KafkaConsumer.java";
        /// If clients commit before processing, no record is processed twice, unless a commit arrived late or offsets
        /// have expired.
        AtMostOnce = "offsets.at-most-once", Kind::Always, "KafkaConsumer.java";
        /// Once faults stop, every client that wants to join is a member, and every partition is read by one of them.
        GroupsConvergence = "groups.convergence", Kind::Convergence, "KIP-848, Vanlightly/kafka-tlaplus liveness";
        /// Two members share the partitions, and the rebalance is complete.
        RebalanceEnds = "group.rebalance-ends", Kind::Sometimes, "KIP-848";
        /// A client that was removed or left behind continues to read, and its commits are refused.
        ZombieRefused = "offsets.zombie-refused", Kind::Sometimes, "KIP-848, ClassicGroup.java";
        /// A record is processed twice, although its first reader commits only after processing.
        ProcessedTwice = "offsets.processed-twice", Kind::Sometimes, "KafkaConsumer.java";
        /// A record is never processed, because its reader committed it and then stopped.
        RecordSkipped = "offsets.record-skipped", Kind::Sometimes, "KafkaConsumer.java";
        /// The records of a transaction are committed in all its partitions or in none.
        TxnAllOrNothing = "txn.all-or-nothing", Kind::Always, "KIP-98";
        /// No record has another fate than its producer was told.
        TxnOutcomeKept = "txn.outcome-kept", Kind::Always, "KIP-98";
        /// Every transaction that is open in a partition is known to the coordinator, or its marker is on the way.
        TxnOpenIsKnown = "txn.open-is-known", Kind::Always, "KIP-890, KAFKA-14402";
        /// Once a new producer has its epoch, nothing of an earlier one is written or committed.
        TxnZombieFenced = "txn.zombie-fenced", Kind::Always, "KIP-98, KIP-447";
        /// Every input below the committed offset has exactly one committed output.
        TxnExactlyOnce = "txn.exactly-once", Kind::Always, "KIP-98, KIP-129";
        /// With read_committed, consumers get only committed records.
        TxnNoDirtyRead = "txn.no-dirty-read", Kind::Always, "KIP-98, KAFKA-9807";
        /// The producer epoch of a partition never goes back.
        TxnEpochForward = "txn.epoch-forward", Kind::Always, "KIP-98, KAFKA-9144";
        /// Once faults stop, every transaction is decided, and every input is processed.
        TxnConvergence = "txn.convergence", Kind::Convergence, "KIP-98, KIP-890";
        /// A producer continues although a newer one has taken its place.
        TxnZombieExists = "txn.zombie-exists", Kind::Sometimes, "KIP-98, KIP-447";
        /// Before KIP-890, a late message tears the next transaction of the same producer.
        TxnLateTears = "txn.late-tears", Kind::Sometimes, "KAFKA-17754";
        /// An epoch has at most one leader.
        QuorumElectionSafety = "quorum.election-safety", Kind::Always, "Raft, KIP-595";
        /// No replica gives its vote to two candidates in one epoch, even across restarts.
        QuorumNoDoubleVote = "quorum.no-double-vote", Kind::Always, "Raft, KIP-595";
        /// An epoch and an offset name one record of the metadata log, with the same records before it.
        QuorumLogMatching = "quorum.log-matching", Kind::Always, "Raft, KIP-595";
        /// A leader has every record that was committed in its epoch or an earlier one.
        QuorumLeaderCompleteness = "quorum.leader-completeness", Kind::Always, "Raft, KIP-595";
        /// Below its high watermark and in its snapshot, every node has exactly the records that were first committed there.
        QuorumCommittedStays = "quorum.committed-stays", Kind::Always, "Raft, KIP-595, KIP-630";
        /// A running node's log never ends below its high watermark, even if the quorum has lost committed records.
        QuorumHighWatermarkKept = "quorum.high-watermark-kept", Kind::Always, "KAFKA-12460";
        /// The committed records are flushed on a majority of the voters that committed the last one, counting lost disks.
        QuorumCommittedDurable = "quorum.committed-durable", Kind::Always, "KIP-595, KIP-853";
        /// Once a controller is active, no further decision of an earlier controller is committed.
        QuorumOneWriter = "quorum.one-writer", Kind::Always, "KIP-631";
        /// An active controller has replayed every decision of earlier epochs in its log.
        QuorumCompleteState = "quorum.complete-state", Kind::Always, "KIP-631";
        /// No node stands against a leader while a majority follows it, unless one of them has granted a pre-vote.
        QuorumLeaderUndisturbed = "quorum.leader-undisturbed", Kind::Always, "KIP-996";
        /// Once faults stop, a majority that can talk has an active controller, and all of its log is committed.
        QuorumConvergence = "quorum.convergence", Kind::Convergence, "KIP-595, KIP-996";
        /// Two controllers are active at the same time, in different epochs.
        QuorumTwoControllers = "quorum.two-controllers", Kind::Sometimes, "KIP-595";
        /// A controller's decision is in a log, but another record is committed in its place.
        QuorumDecisionLost = "quorum.decision-lost", Kind::Sometimes, "KIP-595";
        /// A controller's decision is committed, and a later controller is active.
        QuorumDecisionSurvives = "quorum.decision-survives", Kind::Sometimes, "KIP-595";
        /// A follower replaces its log with its leader's snapshot.
        QuorumSnapshotInstalled = "quorum.snapshot-installed", Kind::Sometimes, "KIP-630";
        /// A replica that started as an observer is the leader.
        QuorumNewVoterLeads = "quorum.new-voter-leads", Kind::Sometimes, "KIP-853";
        /// A static voter returns with an empty disk, and a leader without committed records is elected.
        QuorumStaticLoses = "quorum.static-loses", Kind::Sometimes, "KIP-853";
    }
    kind: Kind
}

/// The model that an id belongs to, according to its first word.
fn model_of(id: &str) -> &'static str {
    match id.split('.').next().unwrap_or(id) {
        "group" | "groups" | "member" | "assignment" | "offsets" | "coordinator" => "groups",
        "txn" => "transactions",
        "quorum" => "quorum",
        "access" => "access",
        _ => "replication",
    }
}

impl Rule {
    /// The name of the model that has the rule, as in `bellwether check`. The rules of `access` have only tests.
    pub fn model(self) -> &'static str {
        model_of(self.id())
    }
}

impl Invariant {
    /// The name of the model that has the invariant, as in `bellwether check`.
    pub fn model(self) -> &'static str {
        model_of(self.id())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_unique_and_parse() {
        let mut seen = std::collections::BTreeSet::new();
        for rule in Rule::ALL {
            assert!(seen.insert(rule.id()), "{rule} twice");
            assert_eq!(rule.id().parse(), Ok(*rule));
            assert!(rule.statement().ends_with('.'), "{rule}");
        }
        for invariant in Invariant::ALL {
            assert!(seen.insert(invariant.id()), "{invariant} twice");
            assert_eq!(invariant.id().parse(), Ok(*invariant));
        }
        assert!("fetch.nonsense".parse::<Rule>().is_err());
    }
}
