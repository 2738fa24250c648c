//! Every invariant, with its id, its kind and its source.

use super::{Kind, registry};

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
        /// Once faults stop, there is a leader, all replicas are in sync with it, and every write gets a response.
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
        /// A member is assigned only partitions of the topics that it subscribes to.
        AssignedSubscribed = "assignment.subscribed", Kind::Always, "KIP-848";
        /// A cooperative client keeps reading one partition while another moves to its next owner.
        KeepsReading = "group.keeps-reading", Kind::Sometimes, "KIP-429";
        /// The records of a transaction are committed in all its partitions or in none.
        TxnAllOrNothing = "txn.all-or-nothing", Kind::Always, "KIP-98";
        /// Every record has the outcome that its producer was told.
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
        /// A producer is fenced only after another InitProducerId, or after the coordinator aborted its transaction.
        TxnNoFalseFencing = "txn.no-false-fencing", Kind::Always, "KIP-360, KIP-890";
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
        /// No node starts an election against a leader while a majority follows it, unless one of them has granted a pre-vote.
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
        /// A leader has locked a record for at most one member.
        ShareOneHolder = "share.one-holder", Kind::Always, "KIP-932";
        /// The current leader never delivers a record whose accept or reject was confirmed since the last reset.
        ShareConfirmedFinal = "share.confirmed-final", Kind::Always, "KIP-932";
        /// The start offset passes only records that are finished or deleted.
        ShareNothingSkipped = "share.nothing-skipped", Kind::Always, "KIP-932";
        /// The start offset never falls, except by a reset.
        ShareStartForward = "share.start-forward", Kind::Always, "KIP-932";
        /// Every Acquired record has a lock whose timer runs.
        ShareLockHasTimer = "share.lock-has-timer", Kind::Always, "KIP-932";
        /// A leader delivers a record no more often than the limit allows, and exceeds its window only to finish a batch.
        ShareWithinLimits = "share.within-limits", Kind::Always, "KIP-932";
        /// With read_committed, members get no record of an open or aborted transaction.
        ShareNoDirtyRead = "share.no-dirty-read", Kind::Always, "KIP-932";
        /// Once faults stop, every record is finished or deleted.
        ShareConvergence = "share.convergence", Kind::Convergence, "KIP-932";
        /// The accept or reject of every record is confirmed.
        ShareAllConfirmed = "share.all-confirmed", Kind::Sometimes, "KIP-932";
        /// A record is archived because it has reached the delivery limit.
        ShareLimitReached = "share.limit-reached", Kind::Sometimes, "KIP-932";
        /// A former leader delivers a record whose accept or reject was confirmed.
        ShareFormerLeaderRepeats = "share.former-leader-repeats", Kind::Sometimes, "KIP-932";
        /// A consumer that reads a compacted log to its end has no value for a key whose last write is a tombstone.
        CompactionStaysDeleted = "compaction.stays-deleted", Kind::Always, "KIP-534";
        /// With read_committed, a consumer of a compacted log gets no record of an aborted transaction.
        CompactionStaysAborted = "compaction.stays-aborted", Kind::Always, "KIP-98";
        /// A consumer of a compacted log is never told to drop a record of a committed transaction.
        CompactionStaysCommitted = "compaction.stays-committed", Kind::Always, "KIP-98";
        /// With read_committed, a consumer of a compacted log never waits for a transaction whose marker is committed.
        CompactionNoHanging = "compaction.no-hanging", Kind::Always, "KIP-98";
        /// A consumer that reads a compacted log to its end has the last committed value of each key.
        CompactionKeepsLatest = "compaction.keeps-latest", Kind::Always, "KIP-58";
        /// Once faults stop, every replica removes its tombstones, and the markers that it does not need.
        CompactionConvergence = "compaction.convergence", Kind::Convergence, "KIP-534";
        /// Every replica has removed a marker, or the tombstone that is the last write of a key.
        CompactionRemoves = "compaction.removes", Kind::Sometimes, "KIP-534";
        /// No input of a group has two committed outputs, and each input below the committed offset gets one.
        EosOneOutput = "eos.one-output", Kind::Always, "KIP-447";
        /// Once faults stop, every transaction ends, and a group with members processes all its inputs.
        EosConvergence = "eos.convergence", Kind::Convergence, "KIP-447";
        /// A process has written a second output for an input, and must abort because the group has fenced it.
        EosZombieRefused = "eos.zombie-refused", Kind::Sometimes, "KIP-447";
        /// The new owner of a partition waits for the pending offset of a former owner.
        EosOwnerWaits = "eos.owner-waits", Kind::Sometimes, "KIP-447";
    }
    kind: Kind
}
