//! Every rule, with its id, how a violation of it is detected, and its source.

use super::{Judge, registry};

registry! {
    /// A guard of the protocol. Disabling it creates a mutant.
    Rule, "rule" {
        /// A leader refuses a fetch whose leader epoch is not its own.
        FetchLeaderEpoch = "fetch.leader-epoch", Judge::Model, "KIP-320, Partition.scala";
        /// A leader refuses a fetch of an earlier incarnation of a broker.
        FetchBrokerEpoch = "fetch.broker-epoch", Judge::Model, "KIP-903, KAFKA-15221";
        /// A leader responds to a follower whose last epoch is missing, or ends before the fetch offset, in the leader's log with the point of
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
        /// A leader's proposal stays pending when it applies metadata of a partition epoch that it knows already.
        IsrKeepsProposal = "isr.keeps-proposal", Judge::Model, "KIP-497, Partition.makeLeader";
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
        /// A broker that stops cleanly before it has registered keeps the proof of its previous clean stop.
        RegistrationKeepsProof = "registration.keeps-proof", Judge::Model, "KIP-966, LogManager.shutdown";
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
        /// A produce with acks=all is acknowledged when the high watermark has passed it.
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
        /// The coordinator responds to a request only when the records written for it are committed.
        CoordinatorReplyCommitted = "coordinator.reply-committed", Judge::Model, "CoordinatorRuntime.java";
        /// A coordinator serves no request before it has loaded its partition of the offsets topic.
        CoordinatorLoadFirst = "coordinator.load-first", Judge::Model, "CoordinatorRuntime.java, CoordinatorLoaderImpl.scala";
        /// A heartbeat is refused if its member epoch is neither the member's current one nor the previous one.
        MemberEpoch = "member.epoch", Judge::Model, "KIP-848, GroupMetadataManager.java";
        /// A heartbeat with the previous epoch is accepted only if its sender has no partitions beyond those that the
        /// member holds.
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
        /// A static member that returns cannot commit with an epoch from before another client had its partitions.
        MemberStaticReturn = "member.static-return", Judge::Model, "KIP-1251, GroupMetadataManager.java";
        /// A member that must revoke partitions stays in its epoch until it has done so.
        AssignmentOldEpoch = "assignment.old-epoch", Judge::Model, "KIP-848, KAFKA-19974";
        /// A member that has revoked partitions leaves its epoch, even if it must revoke more.
        AssignmentNextEpoch = "assignment.next-epoch", Judge::Model, "CurrentAssignmentBuilder.java";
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
        /// The coordinator stores only the first assignment that it gets for a generation.
        GroupOneAssignment = "group.one-assignment", Judge::Model, "GroupMetadataManager.java";
        /// After a change of coordinator, an assignment that names a client outside the group is refused.
        GroupSyncMembers = "group.sync-members", Judge::Model, "GroupMetadataManager.java";
        /// Dynamic members that have not joined when the rebalance times out are removed.
        GroupJoinDropsAbsent = "group.join-drops-absent", Judge::Model, "KIP-62, GroupMetadataManager.java";
        /// A static member that rejoins before the leader has sent the assignment triggers another rebalance.
        GroupStaticJoinRebalances = "group.static-join-rebalances", Judge::Model, "KAFKA-9801, KIP-345";
        /// A JoinGroup with other topics or other owned partitions than the member's last one starts a rebalance.
        GroupChangedJoin = "group.changed-join", Judge::Model, "KIP-429, GroupMetadataManager.java";
        /// A static member that returns with other topics, or in the middle of a revocation, starts a rebalance.
        GroupChangedReturn = "group.changed-return", Judge::Model, "KAFKA-12759";
        /// A static member that has missed a generation cannot join with partitions that its leader did not know of.
        GroupMissedGeneration = "group.missed-generation", Judge::Model, "KIP-345, KIP-429";
        /// A leader from before a failover is removed if its assignment does not fit the members' subscriptions.
        GroupSyncFits = "group.sync-fits", Judge::Model, "KIP-429, GroupMetadataManager.java";
        /// A static member from before a failover is removed if it misses the new coordinator's first rebalance.
        GroupFailoverDropsAbsent = "group.failover-drops-absent", Judge::Model, "KIP-345, GroupMetadataManager.java";
        /// A cooperative leader assigns no partition that another member still owns.
        AssignmentWithholdOwned = "assignment.withhold-owned", Judge::ModelAlone, "KIP-429";
        /// A cooperative client joins again after it has revoked partitions.
        MemberRejoinRevoked = "member.rejoin-revoked", Judge::ModelAlone, "KIP-429";
        /// A cooperative client gives up all its partitions when its member id or its generation is refused.
        MemberLostPartitions = "member.lost-partitions", Judge::ModelAlone, "KIP-429";
        /// A change of a member's subscription starts a new group epoch.
        MemberSubscriptionEpoch = "member.subscription-epoch", Judge::Model, "KIP-848";
        /// A member that unsubscribes from a topic during a revocation must revoke that topic's partitions too.
        AssignmentRevokeUnsubscribed = "assignment.revoke-unsubscribed", Judge::Model, "CurrentAssignmentBuilder.java";
        /// A client repeats its subscription in its heartbeats.
        MemberRepeatSubscription = "member.repeat-subscription", Judge::ModelAlone, "KIP-848";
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
        /// A repeated EndTxn with the previous epoch and the same outcome gets the same response as the first request.
        TxnEndRetry = "txn.end-retry", Judge::Model, "KIP-890, TransactionCoordinator.scala";
        /// An outcome that is decided never changes.
        TxnOneOutcome = "txn.one-outcome", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// The coordinator responds and writes markers only after its decision is replicated.
        TxnDecisionCommitted = "txn.decision-committed", Judge::Model, "KIP-98, TransactionStateManager.scala";
        /// A transaction is complete only when all its partitions have their marker.
        TxnCompleteMarked = "txn.complete-marked", Judge::Model, "KIP-98, TransactionMarkerChannelManager.scala";
        /// The completion of a transaction is written once, and never applies to the next one.
        TxnCompleteOnce = "txn.complete-once", Judge::Model, "KAFKA-10080";
        /// A new coordinator writes the markers of a decided transaction again.
        TxnResumeMarkers = "txn.resume-markers", Judge::Model, "KIP-98, TransactionStateManager.scala";
        /// A new coordinator serves requests only after it has loaded its log.
        TxnLoadFirst = "txn.load-first", Judge::Model, "KIP-98, TransactionStateManager.scala";
        /// Before the first record of a transaction in a partition, the leader verifies it with the coordinator.
        TxnVerifyFirst = "txn.verify-first", Judge::Model, "KIP-890, KAFKA-14402";
        /// A marker that arrives after a verification makes that verification invalid.
        TxnVerifyGuard = "txn.verify-guard", Judge::Model, "KIP-890, KAFKA-14884";
        /// A verification is valid only for the produce request for which the leader started it.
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
        /// A producer may bump only the current epoch, or the one that the coordinator has kept as the previous epoch.
        TxnBumpEpoch = "txn.bump-epoch", Judge::Model, "KIP-360, TransactionMetadata.java";
        /// A bump of the previous epoch gets the current one.
        TxnBumpRetry = "txn.bump-retry", Judge::Model, "KIP-360, TransactionMetadata.java";
        /// The previous epoch is stored in the coordinator's log.
        TxnBumpStored = "txn.bump-stored", Judge::Model, "KAFKA-20357";
        /// InitProducerId gives out a new producer id when the epochs of the old one are used up.
        TxnInitNewId = "txn.init-new-id", Judge::Model, "KIP-360, TransactionCoordinator.scala";
        /// An EndTxn that raises the last epoch gives the producer a new id.
        TxnEndNewId = "txn.end-new-id", Judge::Model, "KIP-890, KAFKA-18660";
        /// A producer that adds a partition with its new id waits until the previous transaction is complete.
        TxnNewIdWaits = "txn.new-id-waits", Judge::Model, "KAFKA-18660";
        /// The previous and the next producer id are stored in the coordinator's log.
        TxnIdsStored = "txn.ids-stored", Judge::Model, "KAFKA-20310";
        /// No producer may use the largest epoch, or get it by repeating an EndTxn.
        TxnLastEpoch = "txn.last-epoch", Judge::Model, "KAFKA-20090";
        /// An abort for InitProducerId or for a timeout raises the epoch only once.
        TxnFenceOnce = "txn.fence-once", Judge::Model, "KAFKA-19367";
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
        /// A vote counts only in the epoch for which it was requested, and a pre-vote never counts as a vote.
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
        /// A follower drops a response of an earlier epoch.
        QuorumResponseEpoch = "quorum.response-epoch", Judge::Model, "KafkaRaftClient.maybeHandleCommonResponse";
        /// A leader responds to a replica whose log is not a prefix of its own with the point of divergence, and does not count it.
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
        /// An observer grants pre-votes again once its leader has not responded within the fetch timeout.
        QuorumObserverTimesOut = "quorum.observer-times-out", Judge::Model, "KIP-996, FollowerState.java";
        /// An observer that refuses a pre-vote only because its own log is more recent stands for election.
        QuorumObserverStands = "quorum.observer-stands", Judge::Model, "KIP-853, QuorumState.java";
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
        /// A fetch acquires only records that are Available.
        ShareAcquireAvailable = "share.acquire-available", Judge::Model, "KIP-932, SharePartition.java";
        /// A released record is not acquired until the write of its release has completed.
        ShareAcquireWaits = "share.acquire-waits", Judge::Model, "SharePartition.java";
        /// A released record is fetched again, even if a fetch passed it while its release was being written.
        ShareFetchReleased = "share.fetch-released", Judge::Model, "KAFKA-19463";
        /// A fetch acquires a new batch only while the window from the start offset has room.
        ShareWindow = "share.window", Judge::Model, "KAFKA-19555";
        /// A fetch acquires nothing below the start offset, even in a batch that ends above it.
        ShareStartClipped = "share.start-clipped", Judge::Model, "KAFKA-19954";
        /// After a load, offsets without a stored state are Available.
        ShareGapAvailable = "share.gap-available", Judge::Model, "KAFKA-18494";
        /// A fetch that acquires such a gap stops at the next offset with a state, even within a batch.
        ShareGapClipped = "share.gap-clipped", Judge::Model, "KAFKA-19632";
        /// With read_committed, a fetch stops at the last stable offset.
        ShareReadStable = "share.read-stable", Judge::Model, "KIP-932";
        /// With read_committed, a fetch archives aborted records instead of delivering them.
        ShareArchivesAborted = "share.archives-aborted", Judge::Model, "KIP-932, SharePartition.java";
        /// Only the member that holds a record's lock can acknowledge it.
        ShareHolderAcknowledges = "share.holder-acknowledges", Judge::Model, "KIP-932, SharePartition.java";
        /// A leader refuses a request whose share session epoch is not the next one.
        ShareSessionEpoch = "share.session-epoch", Judge::Model, "KIP-932, SharePartitionManager.java";
        /// An acknowledgement is confirmed only when the share coordinator has stored it.
        ShareAnswerStored = "share.answer-stored", Judge::Model, "KIP-932, SharePartition.java";
        /// An acknowledgement below the start offset is confirmed only when that start offset is stored.
        SharePassedStored = "share.passed-stored", Judge::Model, "SharePartition.acknowledge";
        /// If its write fails, an acknowledgement is undone.
        ShareUndoFailed = "share.undo-failed", Judge::Model, "InFlightState.java";
        /// If the lock expired during a write that fails, the record is released.
        ShareUndoExpired = "share.undo-expired", Judge::Model, "KAFKA-19476";
        /// A lock's timer does nothing once it is cancelled.
        ShareCancelledTimer = "share.cancelled-timer", Judge::Model, "KAFKA-19476";
        /// A record that is released at the delivery limit is archived.
        ShareDeliveryLimit = "share.delivery-limit", Judge::Model, "KIP-932";
        /// The end of a share session releases its records without lowering their delivery counts.
        ShareCloseKeepsCount = "share.close-keeps-count", Judge::Model, "KAFKA-19972";
        /// The start offset does not pass a record whose write is unanswered.
        ShareStartWaits = "share.start-waits", Judge::Model, "KAFKA-19436";
        /// A record that is finished below the start offset does not move it back.
        ShareStartAdvances = "share.start-advances", Judge::Model, "KAFKA-19859";
        /// A leader that archives a record without a write also moves its start offset.
        ShareArchiveAdvances = "share.archive-advances", Judge::Model, "SharePartition.archiveRecords";
        /// The start offset follows the start of the log.
        ShareFollowsLogStart = "share.follows-log-start", Judge::Model, "KIP-932, SharePartition.java";
        /// A leader that chooses the first start offset stores it before it delivers a record.
        ShareStartStored = "share.start-stored", Judge::Model, "SharePartition.maybeInitialize";
        /// The share coordinator refuses reads and writes of an older leader epoch.
        ShareLeaderEpoch = "share.leader-epoch", Judge::Model, "KIP-932, ShareCoordinatorShard.java";
        /// A read stores its leader epoch.
        ShareReadStoresEpoch = "share.read-stores-epoch", Judge::Model, "KAFKA-17796";
        /// A write never lowers the stored start offset.
        ShareStoredStart = "share.stored-start", Judge::Model, "ShareCoordinatorShard.java";
        /// A write never replaces a final state with Available, whatever their delivery counts.
        ShareFinalStays = "share.final-stays", Judge::Model, "PersisterStateBatchCombiner.java";
        /// The share coordinator refuses a write of an older state epoch.
        ShareStateEpoch = "share.state-epoch", Judge::Model, "KIP-932, ShareCoordinatorShard.java";
        /// A reset of the start offset needs a group without members.
        ShareResetEmpty = "share.reset-empty", Judge::Model, "KIP-932, GroupMetadataManager.java";
        /// A reset starts a new state epoch.
        ShareResetNewEpoch = "share.reset-new-epoch", Judge::Model, "KAFKA-20910";
        /// When a member opens a share session, the leader drops a state that it loaded in an older state epoch.
        ShareSessionReloads = "share.session-reloads", Judge::Model, "SharePartitionManager.java";
        /// A second initialisation in the same state epoch changes nothing.
        ShareInitializeOnce = "share.initialize-once", Judge::Model, "ShareCoordinatorShard.java";
        /// A partition that is added to a topic which the group already reads starts at offset 0.
        ShareAddedFromStart = "share.added-from-start", Judge::Model, "KAFKA-20742";

        /// The cleaner works only below the last stable offset.
        CompactionBelowStable = "compaction.below-stable", Judge::Model, "LogCleanerManager.java";
        /// A tombstone stays until every replica has cleaned its log past it.
        CompactionKeepTombstones = "compaction.keep-tombstones", Judge::Model, "KIP-534";
        /// An ABORT marker stays until every replica has cleaned its log past it.
        CompactionKeepAborts = "compaction.keep-aborts", Judge::Model, "KIP-534";
        /// A COMMIT marker stays until every replica has cleaned past the records that replaced its transaction's.
        CompactionKeepCommits = "compaction.keep-commits", Judge::Model, "KIP-534";
        /// A replica reports a cleaning only if no log that it has copied from was cleaned further.
        CompactionCompleteReport = "compaction.complete-report", Judge::Model, "KIP-534";
        /// Once the log start has moved, a producer's first marker in the log stays if it is a COMMIT.
        CompactionKeepFirstCommit = "compaction.keep-first-commit", Judge::Model, "KIP-71";
        /// A follower learns from its leader how far every replica has cleaned.
        CompactionFollowersLearn = "compaction.followers-learn", Judge::Model, "KIP-534";
        /// A replica that was removed and added again deletes its old log, even if it has missed its removal.
        CompactionDiscardOldLog = "compaction.discard-old-log", Judge::Model, "KIP-455";
        /// A group checks the member and the epoch or generation of a TxnOffsetCommit that names them.
        EosCommitFenced = "eos.commit-fenced", Judge::Model, "KIP-447, OffsetMetadataManager.java";
        /// OffsetFetch with require_stable returns no offset of a partition while a transaction has one pending.
        EosFetchStable = "eos.fetch-stable", Judge::Model, "KIP-447, OffsetMetadataManager.java";
        /// An ABORT marker removes the pending offsets of its transaction.
        EosAbortReleases = "eos.abort-releases", Judge::Model, "KIP-447, OffsetMetadataManager.java";
    }
    judge: Judge
}
