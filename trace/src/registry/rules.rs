//! Every rule, with its id, how a violation of it is detected, and its source.

use super::{Judge, registry};

registry! {
    /// A guard of the protocol. Disabling it creates a mutant.
    Rule, "rule" {
        /// A leader refuses a fetch whose leader epoch is not its own.
        FetchLeaderEpoch = "fetch.leader-epoch", Judge::Model, "KIP-320, Partition.scala";
        /// Once a leader knows that a broker has restarted and registered again, it refuses fetches that carry an
        /// earlier broker epoch.
        FetchBrokerEpoch = "fetch.broker-epoch", Judge::Model, "KIP-903, KAFKA-15221";
        /// A follower truncates where the leader says that their logs diverge, never at its own high watermark.
        TruncateByEpoch = "truncate.by-epoch", Judge::Model, "KIP-101, KAFKA-1211";
        /// The leader reports a divergence as an epoch and its end offset. The follower looks that epoch up in its own
        /// log before it truncates.
        TruncateCommonEpoch = "truncate.common-epoch", Judge::Model, "KIP-279, KAFKA-6361";
        /// A follower's log is compared with the leader's in every leader epoch, even if the leader stays the same.
        TruncateSameLeader = "truncate.same-leader", Judge::Model, "KAFKA-7164, Partition.makeFollower";
        /// A fetch from a follower whose log has diverged does not count as progress of that follower.
        FetchDivergingNoUpdate = "fetch.diverging-no-update", Judge::Model, "KAFKA-13141";
        /// A follower drops a fetch response unless it comes from the follower's current leader, and the fetch was sent
        /// in the current leader epoch.
        FetchResponseEpoch = "fetch.response-epoch", Judge::Model, "KAFKA-18991, KIP-320";
        /// A follower drops a fetch response unless the follower's log still ends at the fetch offset.
        FetchResponseOffset = "fetch.response-offset", Judge::Model, "KAFKA-18991";
        /// A follower drops a response if the last epoch in its log has changed since it sent the fetch.
        FetchResponseLastEpoch = "fetch.response-last-epoch", Judge::Model, "KAFKA-18991, AbstractFetcherThread.scala";
        /// A follower drops records from a later leader epoch than the one in which it sent the fetch.
        FetchRecordsEpoch = "fetch.records-epoch", Judge::Model, "KAFKA-18723, UnifiedLog.java";
        /// In each new leader epoch, the leader forgets where its followers' logs ended, even if it was the leader
        /// before.
        LeaderForgetsFollowers = "leader.forgets-followers", Judge::Model, "KIP-320, Partition.makeLeader";
        /// A leader checks a fetch's leader epoch and records the follower's offset in one step.
        FetchOneStep = "fetch.one-step", Judge::KafkaModel, "Partition.fetchRecords";
        /// A broker fetches only once it knows its broker epoch.
        FetchKnownBrokerEpoch = "fetch.known-broker-epoch", Judge::KafkaModel, "KIP-903, RemoteLeaderEndPoint.scala";
        /// The leader moves its high watermark only past records that every member of the ISR has.
        HighWatermarkReplicated = "high-watermark.replicated", Judge::Model, "Partition.maybeIncrementLeaderHW";
        /// The start of a log never passes its high watermark.
        LogStartBelowHighWatermark = "log-start.below-high-watermark", Judge::Model, "KAFKA-5634, UnifiedLog.maybeIncrementLogStartOffset";
        /// While a change of the ISR is pending, the leader commits a record only when all members of both the old and
        /// the proposed ISR have it.
        HighWatermarkMaximalIsr = "high-watermark.maximal-isr", Judge::Model, "KIP-497";
        /// The high watermark does not move while the ISR that the controller has confirmed is smaller than
        /// min.insync.replicas.
        HighWatermarkMinIsr = "high-watermark.min-isr", Judge::Model, "KIP-966, KAFKA-15583";
        /// A follower may join the ISR only if its log reaches the leader's high watermark.
        IsrExpandHighWatermark = "isr.expand-high-watermark", Judge::Model, "Partition.isFollowerInSync";
        /// A follower may join the ISR only if its log reaches the start of the leader's epoch.
        IsrExpandEpochStart = "isr.expand-epoch-start", Judge::Model, "KAFKA-7128";
        /// A leader does not propose a fenced broker for the ISR, nor one in controlled shutdown.
        IsrExpandUnfenced = "isr.expand-unfenced", Judge::Model, "KIP-841, KAFKA-13916";
        /// A leader proposes a follower for the ISR only if the broker epoch in the follower's last fetch matches that
        /// follower's broker epoch in the leader's metadata.
        IsrExpandBrokerEpoch = "isr.expand-broker-epoch", Judge::Model, "KIP-903";
        /// The controller refuses an AlterPartition that is based on any partition epoch but the current one.
        AlterPartitionEpoch = "alter-partition.partition-epoch", Judge::Model, "KIP-497";
        /// The controller returns FENCED_LEADER_EPOCH if the leader epoch in an AlterPartition is older than the
        /// current one.
        AlterPartitionLeaderEpoch = "alter-partition.leader-epoch", Judge::Model, "KIP-497";
        /// The controller returns INELIGIBLE_REPLICA if a proposed ISR lists a member with an outdated broker epoch.
        AlterPartitionBrokerEpoch = "alter-partition.broker-epoch", Judge::Model, "KIP-903";
        /// The controller returns INELIGIBLE_REPLICA if a member of a proposed ISR is fenced or in controlled shutdown.
        AlterPartitionUnfenced = "alter-partition.unfenced", Judge::Model, "KIP-841";
        /// When the controller returns INELIGIBLE_REPLICA for a proposed ISR, it starts a new partition epoch, so that
        /// any other copy of the request is refused as outdated.
        AlterPartitionRefusedEpoch = "alter-partition.refused-epoch", Judge::Model, "KIP-497, Partition.handleAlterPartitionError";
        /// A leader keeps its pending ISR proposal when the metadata log delivers a partition epoch that the leader
        /// already knows.
        IsrKeepsProposal = "isr.keeps-proposal", Judge::Model, "KIP-497, Partition.makeLeader";
        /// Unless an unclean election is enabled or requested, only a member of the ISR or the ELR, or the last known
        /// leader, becomes leader.
        ElectionInSync = "election.in-sync", Judge::Model, "PartitionChangeBuilder.java";
        /// Every election starts a new leader epoch, even one that leaves a partition without a leader.
        ElectionNewEpoch = "election.new-epoch", Judge::Model, "PartitionRegistration.java";
        /// A broker that registers again leaves every ISR. Without eligible leader replicas, it stays in an ISR of
        /// which it is the last member.
        RegistrationLeavesIsr = "registration.leaves-isr", Judge::Model, "KIP-903, KIP-966";
        /// A fenced broker leaves every ISR and leads nothing. Without eligible leader replicas, it stays in an ISR of
        /// which it is the last member.
        FencingLeavesIsr = "fencing.leaves-isr", Judge::Model, "KIP-841";
        /// A restarted broker does not become a leader or follower because of metadata from before its new
        /// registration.
        RegistrationCatchUp = "registration.catch-up", Judge::Model, "KIP-631, BrokerLifecycleManager";
        /// The controller returns STALE_BROKER_EPOCH for a heartbeat that was sent before the broker's current
        /// registration.
        HeartbeatBrokerEpoch = "heartbeat.broker-epoch", Judge::Model, "KIP-631, ClusterControlManager.java";
        /// A broker counts as cleanly stopped only if it registers with the broker epoch of its previous process.
        RegistrationCleanProof = "registration.clean-proof", Judge::Model, "KIP-966, ClusterControlManager.java";
        /// If a broker stops cleanly before it has registered, it keeps the marker of its previous clean stop.
        RegistrationKeepsProof = "registration.keeps-proof", Judge::Model, "KIP-966, LogManager.shutdown";
        /// A stop counts as clean only if the broker's next start finds every log that the broker had, unchanged.
        RegistrationAllLogs = "registration.all-logs", Judge::Model, "KIP-966, KIP-858";
        /// A broker that an operator has unregistered can still prove that it stopped cleanly.
        RegistrationAfterUnregister = "registration.after-unregister", Judge::Model, "KIP-966, ClusterControlManager.java";
        /// A replica can enter the ELR only at the moment when it leaves the ISR.
        ElrFromIsr = "elr.from-isr", Judge::Model, "KIP-966, PartitionChangeBuilder.java";
        /// The ELR is empty while the ISR has at least min.insync.replicas members.
        ElrBelowMinIsr = "elr.below-min-isr", Judge::Model, "KIP-966, PartitionChangeBuilder.java";
        /// When a broker registers after an unclean stop, the controller excludes it from every ELR.
        ElrUncleanLeaves = "elr.unclean-leaves", Judge::Model, "KIP-966, KAFKA-18106";
        /// A member of the ELR is elected only when the ISR is empty.
        ElectionElrWhenIsrEmpty = "election.elr-when-isr-empty", Judge::Model, "KIP-966, PartitionChangeBuilder.java";
        /// When ISR and ELR are both empty, only the last known leader is elected, and only while it is unfenced.
        ElectionLastKnownLeader = "election.last-known-leader", Judge::Model, "KIP-966, KAFKA-19522";
        /// A broker in controlled shutdown leaves every ISR and leads nothing. Without eligible leader replicas, it
        /// stays in an ISR of which it is the last member.
        ShutdownLeavesIsr = "shutdown.leaves-isr", Judge::Model, "KIP-841, BrokerHeartbeatManager.java";
        /// A reassignment that lowers the replication factor removes replicas only when every replica that stays is in
        /// the ISR.
        ReassignmentInSync = "reassignment.in-sync", Judge::Model, "KIP-455, PartitionReassignmentReplicas.java";
        /// Whenever a replica is removed, a new leader epoch starts, even if the leader stays the same.
        ReassignmentNewEpoch = "reassignment.new-epoch", Judge::Model, "KIP-455, PartitionChangeBuilder.java";
        /// A reassignment that replaces another also replaces both of its lists: the replicas to add, and those to
        /// remove.
        ReassignmentNewLists = "reassignment.new-lists", Judge::KafkaModel, "KIP-455, ReplicationControlManager.java";
        /// Only replicas of the partition are in the ELR.
        ElrAssigned = "elr.assigned", Judge::Model, "KIP-966, KIP-455";
        /// A change of min.insync.replicas starts a new partition epoch, so that the controller accepts no ISR that the
        /// leader proposed under the old value.
        ConfigNewPartitionEpoch = "config.new-partition-epoch", Judge::Model, "KIP-966, ConfigurationControlManager.java";
        /// A replica applies a new min.insync.replicas in one step with the partition changes of the same metadata
        /// batch.
        ConfigWithMetadata = "config.with-metadata", Judge::KafkaModel, "BrokerMetadataPublisher.scala";
        /// A change of min.insync.replicas leaves the ELR unchanged if the ISR has fewer members than the new value.
        ConfigKeepsElr = "config.keeps-elr", Judge::Model, "KIP-966, ConfigurationControlManager.java";
        /// A write with acks=all is acknowledged only when the high watermark has passed it.
        AckHighWatermark = "acks.all-high-watermark", Judge::Model, "Partition.checkEnoughReplicasReachOffset";
        /// While the ISR is smaller than min.insync.replicas, a write with acks=all is refused with
        /// NOT_ENOUGH_REPLICAS, and nothing is appended.
        AckMinIsr = "acks.min-isr", Judge::Model, "Partition.appendRecordsToLeader";
        /// Only the leader of a partition accepts records.
        ProduceLeader = "produce.leader", Judge::Model, "Partition.appendRecordsToLeader";
        /// A replica serves consumers only the records below its high watermark.
        ReadHighWatermark = "read.high-watermark", Judge::Model, "KIP-392, Partition.fetchRecords";
        /// A replica refuses a consumer's fetch whose leader epoch is not its own.
        ReadLeaderEpoch = "read.leader-epoch", Judge::Model, "KIP-320, KIP-392";
        /// A follower serves consumers only after a successful fetch from its leader in the current leader epoch.
        ReadFollowerInStep = "read.follower-in-step", Judge::Model, "KIP-392, KAFKA-14704";
        /// In each new leader epoch, a consumer continues only after the leader has found the consumer's position in
        /// its log. Otherwise the consumer is told of the truncation.
        ConsumerValidatePosition = "consumer.validate-position", Judge::Model, "KIP-320";
        /// A consumer's position is valid only if the leader's log has the epoch of the last record that the consumer
        /// has read.
        ConsumerCommonEpoch = "consumer.common-epoch", Judge::Model, "KIP-320, KIP-595";
        /// The leader does not append a retried batch if it matches one of the last five batches from the same
        /// producer.
        IdempotenceWindow = "idempotence.window", Judge::Model, "KIP-98, ProducerStateEntry.java";
        /// If the leader knows a producer, it appends a batch only if the sequence number continues that producer's
        /// previous batch.
        IdempotenceSequence = "idempotence.sequence", Judge::Model, "KIP-98, ProducerAppendInfo.java";
        /// A log that has never held a record refuses an idempotent producer's later batches until that producer has
        /// retried its first.
        IdempotenceFirstSequence = "idempotence.first-sequence", Judge::Model, "KAFKA-15591, ProducerAppendInfo.java";
        /// A leader remembers as many batches of a producer as the producer may have in flight: five.
        IdempotenceLastFive = "idempotence.last-five", Judge::Model, "KAFKA-5494, ProducerStateEntry.java";
        /// A follower tracks producers from the batches it copies, so that it recognises duplicates when it becomes
        /// leader.
        IdempotenceFollowerState = "idempotence.follower-state", Judge::Model, "KIP-98, ProducerStateManager.java";
        /// Truncating a log also removes the truncated batches from its producer state.
        IdempotenceTruncation = "idempotence.truncation", Judge::Model, "KIP-98, UnifiedLog.truncateTo";
        /// The coordinator responds to a request only when its log is committed up to and including that request's
        /// records.
        CoordinatorReplyCommitted = "coordinator.reply-committed", Judge::Model, "CoordinatorRuntime.java";
        /// A coordinator serves no request before it has read its partition of the offsets topic.
        CoordinatorLoadFirst = "coordinator.load-first", Judge::Model, "CoordinatorRuntime.java, CoordinatorLoaderImpl.scala";
        /// With KIP-848, a heartbeat is refused unless it has the member's current epoch, its previous epoch, or 0.
        MemberEpoch = "member.epoch", Judge::Model, "KIP-848, GroupMetadataManager.java";
        /// A heartbeat with the previous epoch is accepted only if every partition that it reports still belongs to the
        /// member.
        MemberPreviousOwned = "member.previous-owned", Judge::Model, "KIP-848, GroupMetadataManager.java";
        /// A client's heartbeat reports which partitions it owns only after the client has fully applied its last
        /// assignment.
        MemberReconciledOwned = "member.reconciled-owned", Judge::ModelAlone, "KIP-848, ConsumerHeartbeatRequestManager.java";
        /// When members join or leave, a new group epoch begins, and with it a new target assignment.
        MemberNewGroupEpoch = "member.new-group-epoch", Judge::Model, "KIP-848, GroupMetadataManager.java";
        /// When a member is removed, its partitions become free.
        MemberRemovedFrees = "member.removed-frees", Judge::ModelAlone, "KIP-848, ConsumerGroup.java";
        /// With KIP-848, a new client can take over a static member's instance id only after that member has left.
        MemberInstanceUnreleased = "member.instance-unreleased", Judge::Model, "KIP-848, GroupMetadataManager.java";
        /// A client whose instance id has passed to another member is refused with FENCED_INSTANCE_ID, and stops for
        /// good.
        MemberInstanceFenced = "member.instance-fenced", Judge::Model, "KIP-345, KIP-848";
        /// A partition that is taken from a member becomes free only when the member reports that it has revoked it.
        AssignmentRevokeFirst = "assignment.revoke-first", Judge::Model, "KIP-848, CurrentAssignmentBuilder.java";
        /// A partition is not assigned while another member owns it or has yet to revoke it.
        AssignmentReleaseFirst = "assignment.release-first", Judge::Model, "KIP-848, CurrentAssignmentBuilder.java";
        /// A client that takes over a static member's instance id cannot commit offsets with an epoch from before the
        /// takeover.
        MemberStaticReturn = "member.static-return", Judge::Model, "KIP-1251, GroupMetadataManager.java";
        /// A member that must revoke partitions stays in its epoch until it has done so.
        AssignmentOldEpoch = "assignment.old-epoch", Judge::Model, "KIP-848, KAFKA-19974";
        /// If a member reports that it has revoked partitions, and must at once revoke more, its member epoch rises by
        /// one.
        AssignmentNextEpoch = "assignment.next-epoch", Judge::Model, "CurrentAssignmentBuilder.java";
        /// If a new target assignment lets a member keep a partition that it was told to revoke, the coordinator still
        /// records the member as its owner.
        AssignmentPartitionEpoch = "assignment.partition-epoch", Judge::ModelAlone, "KAFKA-16147";
        /// A member of a KIP-848 group can commit with its current member epoch. It can use an earlier epoch only if it
        /// has owned every partition of the commit since then.
        OffsetsCommitEpoch = "offsets.commit-epoch", Judge::Model, "KIP-848, ConsumerGroup.java";
        /// A member of a classic group can commit only under the current generation.
        OffsetsCommitGeneration = "offsets.commit-generation", Judge::Model, "ClassicGroup.java";
        /// If a group has members, only they can commit.
        OffsetsCommitMember = "offsets.commit-member", Judge::Model, "ClassicGroup.java, ConsumerGroup.java";
        /// No member of a classic group can commit while a new generation is waiting for the leader's assignment.
        OffsetsCommitCompleting = "offsets.commit-completing", Judge::Model, "ClassicGroup.java";
        /// OffsetFetch returns an offset only once its commit record is below the high watermark of the offsets topic.
        OffsetsFetchCommitted = "offsets.fetch-committed", Judge::Model, "OffsetMetadataManager.java";
        /// While members of the group are subscribed to a topic, its offsets do not expire, however old they are.
        OffsetsExpireEmpty = "offsets.expire-empty", Judge::Model, "KIP-211, KAFKA-8069";
        /// When all members have joined, a new generation begins.
        GroupNewGeneration = "group.new-generation", Judge::Model, "ClassicGroup.java";
        /// A SyncGroup from any generation but the current one is refused with ILLEGAL_GENERATION, even the leader's.
        GroupSyncGeneration = "group.sync-generation", Judge::Model, "GroupMetadataManager.java";
        /// A heartbeat from any generation but the current one is refused with ILLEGAL_GENERATION.
        GroupHeartbeatGeneration = "group.heartbeat-generation", Judge::Model, "GroupMetadataManager.java";
        /// The coordinator replicates the leader's assignment before applying it. It then applies the assignment only
        /// if the group is still in the same generation, and still waiting for an assignment.
        GroupStableSameGeneration = "group.stable-same-generation", Judge::Model, "GroupMetadataManager.java";
        /// After a failover, the new coordinator gives members their stored assignment only once the log that it has
        /// loaded is committed.
        GroupSyncCommitted = "group.sync-committed", Judge::Model, "GroupMetadataManager.java, CoordinatorLoaderImpl.scala";
        /// The coordinator stores only the first assignment that it gets for a generation.
        GroupOneAssignment = "group.one-assignment", Judge::Model, "GroupMetadataManager.java";
        /// The coordinator stores the number of a generation before it tells any member, and no later coordinator uses
        /// that number again.
        GroupStoreGeneration = "group.store-generation", Judge::Model, "GroupMetadataManager.java";
        /// Dynamic members that have not joined when the rebalance times out are removed.
        GroupJoinDropsAbsent = "group.join-drops-absent", Judge::Model, "KIP-62, GroupMetadataManager.java";
        /// A static member that rejoins with a new member id, while the group waits for the leader's assignment, starts
        /// another rebalance.
        GroupStaticJoinRebalances = "group.static-join-rebalances", Judge::Model, "KAFKA-9801, KIP-345";
        /// A JoinGroup starts a rebalance if its topics or its owned partitions differ from those in the member's
        /// previous JoinGroup.
        GroupChangedJoin = "group.changed-join", Judge::Model, "KIP-429, GroupMetadataManager.java";
        /// In a classic group, a static member that restarts with different topics, or in the middle of a revocation,
        /// starts a rebalance.
        GroupChangedReturn = "group.changed-return", Judge::Model, "KAFKA-12759";
        /// If a member has missed a generation, its JoinGroup may claim to own only partitions that its previous
        /// JoinGroup also listed.
        GroupMissedGeneration = "group.missed-generation", Judge::Model, "KIP-345, KIP-429";
        /// In a cooperative rebalance, the leader does not assign a partition to a member while another member's
        /// JoinGroup lists that partition as owned.
        AssignmentWithholdOwned = "assignment.withhold-owned", Judge::ModelAlone, "KIP-429";
        /// A cooperative client joins again after it has revoked partitions.
        MemberRejoinRevoked = "member.rejoin-revoked", Judge::ModelAlone, "KIP-429";
        /// A cooperative client that is told UNKNOWN_MEMBER_ID or ILLEGAL_GENERATION gives up all its partitions before
        /// it joins again.
        MemberLostPartitions = "member.lost-partitions", Judge::ModelAlone, "KIP-429";
        /// With KIP-848, a change of one member's subscription starts a new group epoch, even if the group as a whole
        /// still subscribes to the same topics.
        MemberSubscriptionEpoch = "member.subscription-epoch", Judge::Model, "KIP-848";
        /// A KIP-848 member that unsubscribes from a topic during a revocation must revoke that topic's partitions too.
        AssignmentRevokeUnsubscribed = "assignment.revoke-unsubscribed", Judge::Model, "CurrentAssignmentBuilder.java";
        /// A KIP-848 client repeats its subscription in its heartbeats.
        MemberRepeatSubscription = "member.repeat-subscription", Judge::ModelAlone, "KIP-848";
        /// While the markers of a transaction are being written, InitProducerId returns CONCURRENT_TRANSACTIONS.
        TxnInitWaits = "txn.init-waits", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// If a transaction is open, InitProducerId aborts it first.
        TxnInitAborts = "txn.init-aborts", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// Each producer that is initialised gets a new epoch.
        TxnInitEpoch = "txn.init-epoch", Judge::Model, "KIP-98, TransactionMetadata.scala";
        /// When a new producer's InitProducerId aborts an open transaction, the ABORT markers have a higher epoch than
        /// the transaction.
        TxnFenceEpoch = "txn.fence-epoch", Judge::Model, "KAFKA-5231, TransactionMetadata.scala";
        /// A transaction that times out gets ABORT markers with a new epoch.
        TxnTimeoutEpoch = "txn.timeout-epoch", Judge::Model, "KAFKA-6119, TransactionCoordinator.scala";
        /// The coordinator adds a partition to a transaction only if the request has the current producer epoch.
        TxnAddEpoch = "txn.add-epoch", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// While the markers of a transaction are being written, no partition is added (CONCURRENT_TRANSACTIONS).
        TxnAddWaits = "txn.add-waits", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// EndTxn must have the current epoch. With KIP-890, a retry may have the previous epoch.
        TxnEndEpoch = "txn.end-epoch", Judge::Model, "KAFKA-9600, TransactionCoordinator.scala";
        /// With KIP-890, the end of each transaction raises the epoch, and the producer gets the new epoch in the
        /// response.
        TxnNewEpoch = "txn.new-epoch", Judge::Model, "KIP-890, KAFKA-17754";
        /// With KIP-890, a retry of EndTxn gets the same response as the first request. The coordinator recognises a
        /// retry because it has the previous epoch and asks for the same outcome.
        TxnEndRetry = "txn.end-retry", Judge::Model, "KIP-890, TransactionCoordinator.scala";
        /// Once the coordinator has decided to commit or abort, it refuses a request for the opposite.
        TxnOneOutcome = "txn.one-outcome", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// The coordinator responds to EndTxn and writes markers only after its decision is replicated.
        TxnDecisionCommitted = "txn.decision-committed", Judge::Model, "KIP-98, TransactionStateManager.scala";
        /// A transaction is complete only when all its partitions have their marker.
        TxnCompleteMarked = "txn.complete-marked", Judge::Model, "KIP-98, TransactionMarkerChannelManager.scala";
        /// The coordinator records a transaction as complete only once, so that a repeat cannot end the producer's next
        /// transaction.
        TxnCompleteOnce = "txn.complete-once", Judge::Model, "KAFKA-10080";
        /// A new coordinator writes the markers of a decided transaction again, to all its partitions.
        TxnResumeMarkers = "txn.resume-markers", Judge::Model, "KIP-98, TransactionStateManager.scala";
        /// A new coordinator returns COORDINATOR_LOAD_IN_PROGRESS until it has loaded its log.
        TxnLoadFirst = "txn.load-first", Judge::Model, "KIP-98, TransactionStateManager.scala";
        /// Before a leader appends a transaction's first record, it verifies with the coordinator that the partition is
        /// in the transaction.
        TxnVerifyFirst = "txn.verify-first", Judge::Model, "KIP-890, KAFKA-14402";
        /// If a producer's marker reaches a partition between the verification of a record and its append, the
        /// verification is cancelled.
        TxnVerifyGuard = "txn.verify-guard", Judge::Model, "KIP-890, KAFKA-14884";
        /// A verification is valid only for the produce request for which the leader started it.
        TxnVerifyOnce = "txn.verify-once", Judge::Model, "KIP-890, KAFKA-14884";
        /// A record joins the transaction that is open in a partition only if both have the same epoch.
        TxnOpenSameEpoch = "txn.open-same-epoch", Judge::Model, "KAFKA-18575, UnifiedLog.java";
        /// A partition refuses a record whose producer epoch is older than the latest that it has seen.
        TxnRecordEpoch = "txn.record-epoch", Judge::Model, "KIP-98, ProducerAppendInfo.java";
        /// A partition refuses a marker whose producer epoch is older than the latest that it has seen.
        TxnMarkerEpoch = "txn.marker-epoch", Judge::Model, "KIP-98, ProducerAppendInfo.java";
        /// With KIP-890, a marker ends a transaction only if the marker's epoch is higher than the transaction's.
        TxnMarkerNewer = "txn.marker-newer", Judge::Model, "KAFKA-19446";
        /// If no transaction is open, a partition accepts a repeated marker with the current epoch.
        TxnMarkerAgain = "txn.marker-again", Judge::Model, "KAFKA-19999";
        /// A partition refuses a marker whose coordinator epoch is older than the latest that it has seen
        /// (TRANSACTION_COORDINATOR_FENCED).
        TxnMarkerCoordinator = "txn.marker-coordinator", Judge::Model, "KIP-98, ProducerAppendInfo.java";
        /// A partition adopts the producer epoch of each marker that it accepts.
        TxnMarkerRaises = "txn.marker-raises", Judge::Model, "KIP-98, ProducerAppendInfo.java";
        /// A partition forgets a producer only after the producer has been idle for longer than any message can be
        /// delayed.
        TxnExpireSilent = "txn.expire-silent", Judge::Model, "KAFKA-9144";
        /// Offsets that are committed in a transaction take effect with its COMMIT marker.
        TxnOffsetsCommitted = "txn.offsets-committed", Judge::Model, "KIP-98, OffsetMetadataManager.java";
        /// With read_committed, a consumer gets nothing at or above the last stable offset.
        TxnReadStable = "txn.read-stable", Judge::Model, "KIP-98, UnifiedLog.java";
        /// A fetch determines the last stable offset once, and returns nothing above it.
        TxnReadOneBound = "txn.read-one-bound", Judge::Model, "KAFKA-9807";
        /// The list of aborted transactions in a response is computed at the same moment as the response's records.
        TxnReadAbortedList = "txn.read-aborted-list", Judge::Model, "KAFKA-5376";
        /// A producer that asks InitProducerId to bump its epoch must present the current epoch or the previous one.
        TxnBumpEpoch = "txn.bump-epoch", Judge::Model, "KIP-360, TransactionMetadata.java";
        /// If a producer asks for a bump with its previous epoch, the coordinator treats the request as a retry. It
        /// returns the current epoch, without raising it again.
        TxnBumpRetry = "txn.bump-retry", Judge::Model, "KIP-360, TransactionMetadata.java";
        /// The coordinator stores a producer's previous epoch in its log.
        TxnBumpStored = "txn.bump-stored", Judge::Model, "KAFKA-20357";
        /// When a producer id has run out of epochs, InitProducerId returns a new producer id with epoch 0.
        TxnInitNewId = "txn.init-new-id", Judge::Model, "KIP-360, TransactionCoordinator.scala";
        /// With KIP-890, EndTxn returns a new producer id when the old id has run out of epochs.
        TxnEndNewId = "txn.end-new-id", Judge::Model, "KIP-890, KAFKA-18660";
        /// AddPartitionsToTxn with a new producer id gets CONCURRENT_TRANSACTIONS until the old id's last transaction
        /// is complete.
        TxnNewIdWaits = "txn.new-id-waits", Judge::Model, "KAFKA-18660";
        /// When a producer id is replaced, the coordinator stores both the old and the new id in its log.
        TxnIdsStored = "txn.ids-stored", Judge::Model, "KAFKA-20310";
        /// No producer may use the largest epoch, which is reserved for markers, or obtain it by repeating an EndTxn.
        TxnLastEpoch = "txn.last-epoch", Judge::Model, "KAFKA-20090";
        /// When the coordinator aborts a transaction because of an InitProducerId or a timeout, it raises the producer
        /// epoch by one, not by two.
        TxnFenceOnce = "txn.fence-once", Judge::Model, "KAFKA-19367";
        /// A voter raises the epoch to stand for election only with the pre-votes of a majority.
        QuorumPreVote = "quorum.pre-vote", Judge::Model, "KIP-996";
        /// A node votes for at most one candidate in an epoch. Once it knows that epoch's leader, it grants no vote in
        /// the epoch.
        QuorumOneVote = "quorum.one-vote", Judge::Model, "KIP-595";
        /// A node votes only for a candidate whose log is at least as recent as its own.
        QuorumVoteUpToDate = "quorum.vote-up-to-date", Judge::Model, "KIP-595";
        /// A node writes its vote to disk before it sends the vote. A single write stores both the vote and the epoch.
        QuorumVoteDurable = "quorum.vote-durable", Judge::Model, "KIP-595";
        /// A leader that restarts does not vote again in the epoch that it led.
        QuorumVoteKept = "quorum.vote-kept", Judge::Model, "KAFKA-10661";
        /// A vote counts only in the epoch for which it was requested, and a pre-vote never counts as a vote.
        QuorumVoteRound = "quorum.vote-round", Judge::Model, "KIP-595, KIP-996";
        /// A candidate leads only with the votes of a majority of the voters.
        QuorumMajorityElects = "quorum.majority-elects", Judge::Model, "KIP-595";
        /// A leader that restarts does not lead the same epoch again.
        QuorumNeverLeadAgain = "quorum.never-lead-again", Judge::Model, "KAFKA-10527";
        /// A voter is identified by its node id and its directory id. If it returns with another disk, its votes and
        /// fetches do not count.
        QuorumDiskIdentity = "quorum.disk-identity", Judge::Model, "KAFKA-12181, KIP-853";
        /// A leader resigns when no majority of the voters fetches from it.
        QuorumResignWithoutMajority = "quorum.resign-without-majority", Judge::Model, "KAFKA-15489";
        /// A leader that has resigned or restarted refuses fetches.
        QuorumLeaderAnswers = "quorum.leader-answers", Judge::Model, "KafkaRaftClient.validateLeaderOnlyRequest";
        /// A leader refuses a fetch whose epoch differs from its own.
        QuorumFetchEpoch = "quorum.fetch-epoch", Judge::Model, "KIP-595";
        /// A follower ignores a response whose epoch is older than its own.
        QuorumResponseEpoch = "quorum.response-epoch", Judge::Model, "KafkaRaftClient.maybeHandleCommonResponse";
        /// If a replica's log has diverged, the leader responds with the point of divergence, and does not count the
        /// fetch towards a commit.
        QuorumDivergence = "quorum.divergence", Judge::Model, "KIP-595";
        /// A follower never truncates below its high watermark. Nor does it install a snapshot that ends below it.
        QuorumKeepCommitted = "quorum.keep-committed", Judge::Model, "KAFKA-12460";
        /// A voter flushes its log before it fetches, since the fetch offset counts towards a commit.
        QuorumFlushBeforeFetch = "quorum.flush-before-fetch", Judge::Model, "KAFKA-10533";
        /// A leader flushes a record before it sends the record to followers, and before it counts its own copy towards
        /// a commit.
        QuorumFlushBeforeSend = "quorum.flush-before-send", Judge::Model, "KAFKA-10533";
        /// An observer that may become a voter flushes its log before it fetches.
        QuorumObserverFlushes = "quorum.observer-flushes", Judge::Model, "KAFKA-17332";
        /// A record is committed only when a majority of the voters has it.
        QuorumMajorityCommits = "quorum.majority-commits", Judge::Model, "KIP-595";
        /// A leader commits nothing until a majority of the voters has a record from that leader's epoch.
        QuorumOwnEpochFirst = "quorum.own-epoch-first", Judge::Model, "KAFKA-12619";
        /// A leader that has removed itself from the voters does not count towards a majority.
        QuorumCountVotersOnly = "quorum.count-voters-only", Judge::Model, "KAFKA-16530, KAFKA-16531";
        /// A leader changes the set of voters only when the previous change is committed.
        QuorumOneChange = "quorum.one-change", Judge::Model, "KIP-853";
        /// A leader changes the voters only after it has committed a record of its own epoch.
        QuorumChangeAfterOwnEpoch = "quorum.change-after-own-epoch", Judge::Model, "KIP-853";
        /// A removed voter may stand for election until it knows that its removal is committed. Its own vote does not
        /// count towards the majority that it needs.
        QuorumRemovedStands = "quorum.removed-stands", Judge::Model, "Raft's single-server changes";
        /// An observer stops refusing pre-votes when its leader has not responded within the fetch timeout.
        QuorumObserverTimesOut = "quorum.observer-times-out", Judge::Model, "KIP-996, FollowerState.java";
        /// An observer stands for election if it has refused a pre-vote only because its own log is more recent.
        QuorumObserverStands = "quorum.observer-stands", Judge::Model, "KIP-853, QuorumState.java";
        /// A snapshot holds only committed records.
        QuorumSnapshotCommitted = "quorum.snapshot-committed", Judge::Model, "KIP-630";
        /// A leader makes decisions only after it has replayed its log up to a committed record of its own epoch.
        QuorumActiveAfterReplay = "quorum.active-after-replay", Judge::Model, "KAFKA-15345, KAFKA-17333";
        /// An ACL that denies an operation overrides every ACL that allows it, even if the allowing ACL is more
        /// specific.
        AccessDenyWins = "access.deny-wins", Judge::Test, "KIP-11, StandardAuthorizerData.java";
        /// Allowing Read, Write, Delete or Alter also allows Describe, and allowing AlterConfigs allows
        /// DescribeConfigs. Denying one of these operations does not deny any other.
        AccessImplied = "access.implied-operations", Judge::Test, "KIP-11, StandardAuthorizerData.java";
        /// An ACL's resource name is matched as a prefix only if the ACL's pattern type is PREFIXED.
        AccessPrefix = "access.prefix", Judge::Test, "KIP-290";
        /// allow.everyone.if.no.acl.found applies only to a resource that has no ACL for anybody.
        AccessDefault = "access.default", Judge::Test, "KIP-801, StandardAuthorizerData.java";
        /// Once a connection's SASL session has expired, the broker closes the connection at its next request, unless
        /// that request begins a re-authentication.
        AccessSessionExpiry = "access.session-expiry", Judge::Test, "KIP-368";
        /// A fetch acquires only records that are Available.
        ShareAcquireAvailable = "share.acquire-available", Judge::Model, "KIP-932, SharePartition.java";
        /// After a member releases a record, no member can acquire it until the leader has finished writing the release
        /// to the share coordinator.
        ShareAcquireWaits = "share.acquire-waits", Judge::Model, "SharePartition.java";
        /// A released record is delivered again, even if a fetch skipped it while its release was being written.
        ShareFetchReleased = "share.fetch-released", Judge::Model, "KAFKA-19463";
        /// A fetch acquires a new batch only while the number of records in flight, counted from the start offset, is
        /// below the limit.
        ShareWindow = "share.window", Judge::Model, "KAFKA-19555";
        /// A fetch acquires nothing below the start offset, even in a batch that ends above it.
        ShareStartClipped = "share.start-clipped", Judge::Model, "KAFKA-19954";
        /// When a leader loads the stored state, records that have no state there become Available.
        ShareGapAvailable = "share.gap-available", Judge::Model, "KAFKA-18494";
        /// The state that a leader loads can have gaps: ranges of records for which nothing was stored. A fetch that
        /// acquires the records in a gap stops at the end of the gap.
        ShareGapClipped = "share.gap-clipped", Judge::Model, "KAFKA-19632";
        /// With read_committed, a fetch stops at the last stable offset.
        ShareReadStable = "share.read-stable", Judge::Model, "KIP-932";
        /// With read_committed, a fetch archives aborted records instead of delivering them.
        ShareArchivesAborted = "share.archives-aborted", Judge::Model, "KIP-932, SharePartition.java";
        /// Only the member that holds a record's lock can acknowledge it.
        ShareHolderAcknowledges = "share.holder-acknowledges", Judge::Model, "KIP-932, SharePartition.java";
        /// Each request in a share session must have the session's next epoch, which acts as a sequence number. The
        /// leader refuses any other request.
        ShareSessionEpoch = "share.session-epoch", Judge::Model, "KIP-932, SharePartitionManager.java";
        /// An acknowledgement is confirmed only when the share coordinator has stored it.
        ShareAnswerStored = "share.answer-stored", Judge::Model, "KIP-932, SharePartition.java";
        /// If a member acknowledges a record that the leader's start offset has already passed, the leader confirms
        /// only once the share coordinator has stored that start offset.
        SharePassedStored = "share.passed-stored", Judge::Model, "SharePartition.acknowledge";
        /// The leader undoes an acknowledgement if the write to the share coordinator fails.
        ShareUndoFailed = "share.undo-failed", Judge::Model, "InFlightState.java";
        /// If an acknowledgement's write fails and the record's lock has expired meanwhile, the record is released.
        ShareUndoExpired = "share.undo-expired", Judge::Model, "KAFKA-19476";
        /// A lock's timer does nothing once it is cancelled.
        ShareCancelledTimer = "share.cancelled-timer", Judge::Model, "KAFKA-19476";
        /// A record that is released at the delivery limit is archived.
        ShareDeliveryLimit = "share.delivery-limit", Judge::Model, "KIP-932";
        /// The end of a share session releases its records without lowering their delivery counts.
        ShareCloseKeepsCount = "share.close-keeps-count", Judge::Model, "KAFKA-19972";
        /// The start offset does not pass a record while that record's new state is still being written to the share
        /// coordinator.
        ShareStartWaits = "share.start-waits", Judge::Model, "KAFKA-19436";
        /// Finishing a record below the start offset does not move the start offset back.
        ShareStartAdvances = "share.start-advances", Judge::Model, "KAFKA-19859";
        /// When a leader archives a record without a write to the share coordinator, it still advances its start
        /// offset.
        ShareArchiveAdvances = "share.archive-advances", Judge::Model, "SharePartition.archiveRecords";
        /// If the log start offset passes the group's start offset, the group's start offset moves up to it.
        ShareFollowsLogStart = "share.follows-log-start", Judge::Model, "KIP-932, SharePartition.java";
        /// If a group has no start offset yet, the leader chooses one, and stores it with the share coordinator before
        /// it delivers a record.
        ShareStartStored = "share.start-stored", Judge::Model, "SharePartition.maybeInitialize";
        /// The share coordinator refuses a read or write whose leader epoch is older than the latest that it has seen
        /// for the partition.
        ShareLeaderEpoch = "share.leader-epoch", Judge::Model, "KIP-932, ShareCoordinatorShard.java";
        /// When a leader reads the state, the share coordinator stores that leader's epoch.
        ShareReadStoresEpoch = "share.read-stores-epoch", Judge::Model, "KAFKA-17796";
        /// A write never lowers the stored start offset.
        ShareStoredStart = "share.stored-start", Judge::Model, "ShareCoordinatorShard.java";
        /// The share coordinator never replaces a record's final state (Acknowledged or Archived) with Available, even
        /// if the write has a higher delivery count.
        ShareFinalStays = "share.final-stays", Judge::Model, "PersisterStateBatchCombiner.java";
        /// The share coordinator refuses a write whose state epoch is older than the stored state epoch, which each
        /// reset raises.
        ShareStateEpoch = "share.state-epoch", Judge::Model, "KIP-932, ShareCoordinatorShard.java";
        /// The start offset can be reset only while the group has no members.
        ShareResetEmpty = "share.reset-empty", Judge::Model, "KIP-932, GroupMetadataManager.java";
        /// A reset starts a new state epoch.
        ShareResetNewEpoch = "share.reset-new-epoch", Judge::Model, "KAFKA-20910";
        /// When a member opens a share session, the leader discards its copy of the group's state if it loaded that
        /// copy before the latest reset.
        ShareSessionReloads = "share.session-reloads", Judge::Model, "SharePartitionManager.java";
        /// A second InitializeShareGroupState in the same state epoch changes nothing.
        ShareInitializeOnce = "share.initialize-once", Judge::Model, "ShareCoordinatorShard.java";
        /// If a topic gains a partition while the group is reading the topic, the group reads the new partition from
        /// offset 0, whatever share.auto.offset.reset says.
        ShareAddedFromStart = "share.added-from-start", Judge::Model, "KAFKA-20742";

        /// The cleaner works only below the last stable offset.
        CompactionBelowStable = "compaction.below-stable", Judge::Model, "LogCleanerManager.java";
        /// A tombstone stays until every replica has cleaned its log past it.
        CompactionKeepTombstones = "compaction.keep-tombstones", Judge::Model, "KIP-534";
        /// An ABORT marker stays until every replica has cleaned its log past it.
        CompactionKeepAborts = "compaction.keep-aborts", Judge::Model, "KIP-534";
        /// A COMMIT marker stays until every replica has cleaned past the newer records that replace the transaction's
        /// records.
        CompactionKeepCommits = "compaction.keep-commits", Judge::Model, "KIP-534";
        /// A replica that has copied records from an already cleaned log does not report its cleaner's progress until
        /// it has cleaned at least as far as that log was cleaned.
        CompactionCompleteReport = "compaction.complete-report", Judge::Model, "KIP-534";
        /// Once the log start offset has advanced, the cleaner keeps each producer's earliest remaining marker if that
        /// marker is a COMMIT. A partition with only one replica is exempt.
        CompactionKeepFirstCommit = "compaction.keep-first-commit", Judge::Model, "KIP-71";
        /// A follower learns from its leader how far every replica has cleaned.
        CompactionFollowersLearn = "compaction.followers-learn", Judge::Model, "KIP-534";
        /// If a partition is reassigned away from a broker and later back to it, the broker deletes its old log, even
        /// if it never saw the first reassignment.
        CompactionDiscardOldLog = "compaction.discard-old-log", Judge::Model, "KIP-455";
        /// If a TxnOffsetCommit names a member, the group checks that member and its epoch or generation.
        EosCommitFenced = "eos.commit-fenced", Judge::Model, "KIP-447, OffsetMetadataManager.java";
        /// OffsetFetch with require_stable returns no offset for a partition while a transaction has a pending offset
        /// for that partition.
        EosFetchStable = "eos.fetch-stable", Judge::Model, "KIP-447, OffsetMetadataManager.java";
        /// An ABORT marker removes the pending offsets of its transaction.
        EosAbortReleases = "eos.abort-releases", Judge::Model, "KIP-447, OffsetMetadataManager.java";
        /// A group coordinator responds to OffsetFetch only after confirming that it had no successor when it read the
        /// offsets.
        OffsetsFetchCurrent = "offsets.fetch-current", Judge::Model, "KIP-447, GroupCoordinatorService.java";
        /// A new transaction coordinator acts on the records that it has loaded only once they are committed.
        TxnLoadCommitted = "txn.load-committed", Judge::Model, "TransactionStateManager.scala";
        /// If a transaction coordinator accepts or finally refuses a producer's request without storing anything, it
        /// responds only after confirming that it had no successor when it decided.
        TxnReplyCurrent = "txn.reply-current", Judge::Model, "KIP-98, TransactionCoordinator.scala";
        /// A transaction coordinator responds to a verification only after confirming that it had no successor when it
        /// looked up the transaction.
        TxnVerifyCurrent = "txn.verify-current", Judge::Model, "KIP-890";
        /// A share coordinator responds to a leader's read only after committing a record for it, even if the leader
        /// epoch is unchanged.
        ShareReadCurrent = "share.read-current", Judge::Model, "KIP-932, ShareCoordinatorShard.java";
    }
    judge: Judge
}
