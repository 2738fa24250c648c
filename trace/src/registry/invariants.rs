//! Every invariant, with its id, its kind and its source.

use super::{Kind, registry};

registry! {
    /// The properties that the rules ensure.
    Invariant, "invariant" {
        /// If two logs have a record of the same epoch at the same offset, they are identical up to there.
        LogMatching = "replication.log-matching", Kind::Always, "KIP-101";
        /// The leader of the latest leader epoch has every record that a consumer has read or that was acknowledged
        /// with acks=all.
        LeaderCompleteness = "replication.leader-completeness", Kind::Always, "KIP-966, Vanlightly/kafka-tlaplus";
        /// Every member of the controller's ISR has every record that a consumer has read or that was acknowledged with
        /// acks=all. A broker that has lost records or restarted is exempt until it registers again.
        StrongIsr = "replication.strong-isr", Kind::Always, "hachikuji/kafka-specification StrongIsr";
        /// Every running member of the ISR or the ELR has every record that a consumer has read or that was
        /// acknowledged with acks=all. A broker that has restarted is exempt until it registers again.
        LeaderCandidateCompleteness = "replication.leader-candidate-completeness", Kind::Always, "KIP-966, Vanlightly/kafka-tlaplus";
        /// No replica is in both the ISR and the ELR.
        ElrDisjoint = "replication.elr-disjoint", Kind::Always, "KIP-966, Vanlightly/kafka-tlaplus";
        /// Every member of the ISR, as the current leader knows it, has all records below that leader's high watermark.
        /// A broker that has lost records or restarted is exempt until the leader learns of the restart.
        WeakIsr = "replication.weak-isr", Kind::Always, "hachikuji/kafka-specification WeakIsr";
        /// Once a consumer has read a record, no leader has a different record at that offset below its high watermark.
        ConsistentRead = "replication.consistent-read", Kind::Always, "KIP-101, KIP-320";
        /// Before the current leader commits a record, it waits for every replica that the controller has in the ISR or
        /// among the eligible leader replicas.
        QuorumSuperset = "replication.quorum-superset", Kind::Always, "KIP-497, Vanlightly/kafka-tlaplus";
        /// The ISR that a broker has for a partition epoch is the ISR that the controller decided in that epoch.
        MetadataMatching = "replication.metadata-matching", Kind::Always, "Vanlightly/kafka-tlaplus MetadataLogMatching";
        /// At least one log has every record that a consumer has read or that was acknowledged with acks=all.
        CommittedSurvives = "replication.committed-survives", Kind::Always, "Vanlightly/kafka-tlaplus NoCommittedRecordLostGlobally";
        /// While ISR and ELR are both empty, the controller knows the last leader.
        LastLeaderKnown = "replication.last-leader-known", Kind::Always, "KIP-966, Vanlightly/kafka-tlaplus MinIsrRecoveryQuorum";
        /// The ELR is empty unless the ISR is smaller than min.insync.replicas.
        ElrOnlyBelow = "replication.elr-only-below", Kind::Always, "KIP-966, Vanlightly/kafka-tlaplus ValidControllerIsrAndElr";
        /// The high watermark is at most the log end offset.
        HighWatermarkInLog = "replication.high-watermark-in-log", Kind::Always, "UnifiedLog.scala";
        /// If a partition has a leader, the leader is in the ISR.
        LeaderInIsr = "replication.leader-in-isr", Kind::Always, "PartitionRegistration.java";
        /// Every member of the ISR and of the ELR is a replica of the partition.
        IsrAssigned = "replication.isr-assigned", Kind::Always, "KIP-455, PartitionRegistration.java";
        /// No two brokers lead in the same leader epoch.
        OneLeaderPerEpoch = "replication.one-leader-per-epoch", Kind::Always, "KIP-101";
        /// A broker that is fenced or in controlled shutdown leads no partition. It can be in an ISR only as the sole
        /// member.
        NoFencedInIsr = "replication.no-fenced-in-isr", Kind::Always, "KIP-841";
        /// A record acknowledged with acks=all is in the log of every leader of a later epoch.
        AckedAllIsDurable = "acks.all-is-durable", Kind::Always, "KIP-966, ProducerConfig acks";
        /// Every record that was acknowledged with acks=all is in at least min.insync.replicas logs.
        AckedAllIsReplicated = "acks.all-is-replicated", Kind::Always, "TopicConfig min.insync.replicas";
        /// Once a consumer has validated its position with a leader, that leader's log has every record that the
        /// consumer has read, except for records whose truncation was reported to the consumer.
        ConsumerOneHistory = "consumer.one-history", Kind::Always, "KIP-320";
        /// A consumer that resumes from a committed offset skips no record that the leader's log has.
        ConsumerSkipsNothing = "consumer.skips-nothing", Kind::Always, "KIP-320";
        /// Every record that a consumer has been shown is in at least min.insync.replicas logs.
        CommittedIsReplicated = "replication.committed-is-replicated", Kind::Always, "KIP-966, KAFKA-15583";
        /// Once faults stop, there is a leader, every replica is in sync with it, and every write gets a response.
        Convergence = "replication.convergence", Kind::Convergence, "Vanlightly/kafka-tlaplus liveness";
        /// A record that was acknowledged with acks=1 can be lost when the leader changes.
        AckedOneIsLost = "acks.one-is-lost", Kind::Sometimes, "ProducerConfig acks";
        /// A record that was acknowledged with acks=all can be lost if the last in-sync replica loses its unflushed
        /// records.
        LastReplicaStanding = "acks.last-replica-standing", Kind::Sometimes, "KIP-966";
        /// A record that was acknowledged with acks=all can be lost in an unclean election.
        UncleanLoses = "election.unclean-loses", Kind::Sometimes, "KIP-106, unclean.leader.election.enable";
        /// A record that is sent with acks=all can be acknowledged.
        AckedAllHappens = "acks.all-happens", Kind::Sometimes, "ProducerConfig acks";
        /// No record of an idempotent producer is in a log twice.
        ProducerNoDuplicate = "producer.no-duplicate", Kind::Always, "KIP-98";
        /// Every log has the records of an idempotent producer in the order in which they were sent.
        ProducerInOrder = "producer.in-order", Kind::Always, "KIP-98";
        /// A leader reports an idempotent producer's batch as a duplicate only if the batch is in the leader's log. It
        /// reports a batch as out of order only if the batch is not in that log.
        ProducerJudgedByLog = "producer.judged-by-log", Kind::Always, "KIP-98, KAFKA-5494";
        /// If the first record in a log is from an idempotent producer, it is the first record that this producer sent.
        ProducerKeepsFirst = "producer.keeps-first", Kind::Always, "KIP-98, KAFKA-15591";
        /// Without idempotence, a retry can put a record into the log twice.
        ProducerDuplicates = "producer.duplicates", Kind::Sometimes, "KIP-98";
        /// Without idempotence, a record can be appended after one that was sent later.
        ProducerReorders = "producer.reorders", Kind::Sometimes, "KIP-98, ProducerConfig max.in.flight.requests.per.connection";
        /// A consumer can be told that records which it has read are gone.
        ConsumerIsTold = "consumer.is-told", Kind::Sometimes, "KIP-320";
        /// An election can force a follower to truncate records that the new leader lacks.
        TruncationHappens = "replication.truncation-happens", Kind::Sometimes, "KIP-101";
        /// No two members whose epoch or generation is current read the same partition.
        OneOwner = "assignment.one-owner", Kind::Always, "KIP-848, Vanlightly/kafka-tlaplus NoDoubleClientAssignment";
        /// The coordinator never assigns a partition to two members at once. A partition counts as a member's until
        /// that member has revoked it.
        AssignedOnce = "assignment.assigned-once", Kind::Always, "KIP-848, ConsumerGroup.java";
        /// For each partition, the coordinator records the member epoch of its owner, or no epoch if it has no owner.
        PartitionEpochValid = "assignment.partition-epoch-valid", Kind::Always, "KAFKA-16147, Vanlightly/kafka-tlaplus ValidPartitionEpoch";
        /// With KIP-848, a member that has finished rebalancing has exactly its target assignment. In a stable classic
        /// group, every subscribed partition is assigned or is being revoked.
        StableGroupValid = "group.stable-valid", Kind::Always, "KIP-848, KAFKA-9801";
        /// A client gets partitions only in an epoch or generation that is committed in the coordinator's log. With
        /// KIP-848, a member epoch is at most the target assignment's epoch, which is at most the group epoch.
        EpochCommitted = "member.epoch-committed", Kind::Always, "CoordinatorRuntime.java, KIP-848";
        /// A member is never given a smaller epoch than it had.
        MemberEpochForward = "member.epoch-forward", Kind::Always, "KIP-848";
        /// A commit is accepted only from the member that is assigned the partition, or that has yet to revoke it.
        OffsetsByOwner = "offsets.by-owner", Kind::Always, "KIP-848, ClassicGroup.java";
        /// Unless it commits a lower offset on purpose, a member moves a committed offset back only if it committed
        /// that offset itself, and still owns the partition. Otherwise an offset goes back only when an operator resets
        /// it or it expires.
        OffsetsForward = "offsets.forward", Kind::Always, "KIP-848, ClassicGroup.java";
        /// An offset that the coordinator has acknowledged, or returned in OffsetFetch, is never lost, unless the
        /// partition's owner moves it back, or it expires while no member subscribes to its topic.
        OffsetsDurable = "offsets.durable", Kind::Always, "CoordinatorRuntime.java, KIP-211";
        /// If clients commit after processing, every record below a committed offset was processed.
        AtLeastOnce = "offsets.at-least-once", Kind::Always, "KafkaConsumer.java";
        /// If clients commit before processing, no record is processed twice.
        AtMostOnce = "offsets.at-most-once", Kind::Always, "KafkaConsumer.java";
        /// Once faults stop, every client that wants to join the group eventually becomes a member, and every partition
        /// of the members' topics is read by a subscriber.
        GroupsConvergence = "groups.convergence", Kind::Convergence, "KIP-848, Vanlightly/kafka-tlaplus liveness";
        /// A rebalance can finish with two members sharing the partitions.
        RebalanceEnds = "group.rebalance-ends", Kind::Sometimes, "KIP-848";
        /// A client that has lost its partitions can keep reading them, while its commits are refused.
        ZombieRefused = "offsets.zombie-refused", Kind::Sometimes, "KIP-848, ClassicGroup.java";
        /// If clients commit after processing, a record can be processed twice.
        ProcessedTwice = "offsets.processed-twice", Kind::Sometimes, "KafkaConsumer.java";
        /// If clients commit before processing, a record can be skipped.
        RecordSkipped = "offsets.record-skipped", Kind::Sometimes, "KafkaConsumer.java";
        /// In a KIP-848 group or a stable classic group, a member is assigned partitions only of topics that it
        /// subscribes to, according to the coordinator's copy of its subscription.
        AssignedSubscribed = "assignment.subscribed", Kind::Always, "KIP-848";
        /// A cooperative client can keep reading one of its partitions while it hands a second partition over to
        /// another member.
        KeepsReading = "group.keeps-reading", Kind::Sometimes, "KIP-429";
        /// The records of a transaction are committed in all its partitions or in none.
        TxnAllOrNothing = "txn.all-or-nothing", Kind::Always, "KIP-98";
        /// If a producer is told that its transaction has committed, none of its records is aborted. If it is told of
        /// an abort, none is committed.
        TxnOutcomeKept = "txn.outcome-kept", Kind::Always, "KIP-98";
        /// Every transaction that is open in a partition is known to the coordinator, or its marker is on the way.
        TxnOpenIsKnown = "txn.open-is-known", Kind::Always, "KIP-890, KAFKA-14402";
        /// Once a new producer has its epoch, no earlier producer with the same transactional id writes or commits
        /// anything.
        TxnZombieFenced = "txn.zombie-fenced", Kind::Always, "KIP-98, KIP-447";
        /// When an application turns input records into output records, no input has two committed outputs. Each input
        /// below the committed offset has an output that is committed, or still waits for its marker.
        TxnExactlyOnce = "txn.exactly-once", Kind::Always, "KIP-98, KIP-129";
        /// With read_committed, consumers get only committed records.
        TxnNoDirtyRead = "txn.no-dirty-read", Kind::Always, "KIP-98, KAFKA-9807";
        /// The epoch that a partition knows for a producer never goes back.
        TxnEpochForward = "txn.epoch-forward", Kind::Always, "KIP-98, KAFKA-9144";
        /// A producer is fenced only after the coordinator has aborted its transaction, or has handled an
        /// InitProducerId that the producer was not waiting for. Such a request comes from another producer, or is a
        /// delayed request of its own.
        TxnNoFalseFencing = "txn.no-false-fencing", Kind::Always, "KIP-360, KIP-890";
        /// Once faults stop, every transaction is decided and all its markers are written. An application that turns
        /// input records into output records then processes all its input.
        TxnConvergence = "txn.convergence", Kind::Convergence, "KIP-98, KIP-890";
        /// A producer can keep running after a newer producer has taken its place.
        TxnZombieExists = "txn.zombie-exists", Kind::Sometimes, "KIP-98, KIP-447";
        /// Before KIP-890, a late message can split a producer's next transaction, so that some records are committed
        /// and others aborted.
        TxnLateTears = "txn.late-tears", Kind::Sometimes, "KAFKA-17754";
        /// An epoch has at most one leader.
        QuorumElectionSafety = "quorum.election-safety", Kind::Always, "Raft, KIP-595";
        /// No replica gives its vote to two candidates in one epoch, even across restarts.
        QuorumNoDoubleVote = "quorum.no-double-vote", Kind::Always, "Raft, KIP-595";
        /// Two metadata logs that have a record of the same epoch at the same offset are identical up to there.
        QuorumLogMatching = "quorum.log-matching", Kind::Always, "Raft, KIP-595";
        /// A leader has every record that was committed in its epoch or an earlier one.
        QuorumLeaderCompleteness = "quorum.leader-completeness", Kind::Always, "Raft, KIP-595";
        /// Committed metadata never changes. Every record below a node's high watermark, or in its snapshot, is the
        /// record that was originally committed at that offset.
        QuorumCommittedStays = "quorum.committed-stays", Kind::Always, "Raft, KIP-595, KIP-630";
        /// A running node never truncates its log below its high watermark, even if lost disks have cost the other
        /// nodes committed records.
        QuorumHighWatermarkKept = "quorum.high-watermark-kept", Kind::Always, "KAFKA-12460";
        /// A majority of the voters has flushed every committed record.
        QuorumCommittedDurable = "quorum.committed-durable", Kind::Always, "KIP-595, KIP-853";
        /// Once a controller is active, no further decision of an earlier controller is committed.
        QuorumOneWriter = "quorum.one-writer", Kind::Always, "KIP-631";
        /// An active controller has replayed every decision in its log that an earlier controller made.
        QuorumCompleteState = "quorum.complete-state", Kind::Always, "KIP-631";
        /// While a majority of the voters follows a leader, a node can start an election only with a pre-vote from one
        /// of those voters.
        QuorumLeaderUndisturbed = "quorum.leader-undisturbed", Kind::Always, "KIP-996";
        /// Once faults stop, a majority of voters that can reach each other eventually has an active controller, and
        /// that controller's whole log is committed.
        QuorumConvergence = "quorum.convergence", Kind::Convergence, "KIP-595, KIP-996";
        /// Two controllers can be active at the same time, in different epochs.
        QuorumTwoControllers = "quorum.two-controllers", Kind::Sometimes, "KIP-595";
        /// A decision that a controller has appended can be replaced by another record before it is committed.
        QuorumDecisionLost = "quorum.decision-lost", Kind::Sometimes, "KIP-595";
        /// A new controller can take over after its predecessor has committed a decision.
        QuorumDecisionSurvives = "quorum.decision-survives", Kind::Sometimes, "KIP-595";
        /// A follower can replace its log with its leader's snapshot.
        QuorumSnapshotInstalled = "quorum.snapshot-installed", Kind::Sometimes, "KIP-630";
        /// A node that started as an observer can become the leader.
        QuorumNewVoterLeads = "quorum.new-voter-leads", Kind::Sometimes, "KIP-853";
        /// If a static voter returns with an empty disk, a leader that lacks committed records can be elected.
        QuorumStaticLoses = "quorum.static-loses", Kind::Sometimes, "KIP-853";
        /// A leader locks a record for at most one member at a time.
        ShareOneHolder = "share.one-holder", Kind::Always, "KIP-932";
        /// Once a member is told that its accept or reject of a record has succeeded, the current leader never delivers
        /// that record again, unless the start offset is reset.
        ShareConfirmedFinal = "share.confirmed-final", Kind::Always, "KIP-932";
        /// The start offset passes only records that are finished or deleted. A record is finished if its accept or
        /// reject is stored, it has reached the delivery limit, or its transaction is aborted.
        ShareNothingSkipped = "share.nothing-skipped", Kind::Always, "KIP-932";
        /// The stored start offset moves back only in a reset. A leader's start offset moves back only when the leader
        /// reloads the stored state.
        ShareStartForward = "share.start-forward", Kind::Always, "KIP-932";
        /// Every Acquired record has a lock, with a running timer that makes the lock expire.
        ShareLockHasTimer = "share.lock-has-timer", Kind::Always, "KIP-932";
        /// A leader delivers a record no more often than the delivery limit allows. It also respects the limit on
        /// records in flight (the window), except to deliver the rest of a batch.
        ShareWithinLimits = "share.within-limits", Kind::Always, "KIP-932";
        /// With read_committed, members get no record of an open or aborted transaction.
        ShareNoDirtyRead = "share.no-dirty-read", Kind::Always, "KIP-932";
        /// Once faults stop, the group eventually finishes every record that is not deleted from the log first.
        ShareConvergence = "share.convergence", Kind::Convergence, "KIP-932";
        /// A group can reach a state in which every record is accepted or rejected, and the leader has confirmed each
        /// of those acknowledgements.
        ShareAllConfirmed = "share.all-confirmed", Kind::Sometimes, "KIP-932";
        /// A record can be archived because it has reached the delivery limit.
        ShareLimitReached = "share.limit-reached", Kind::Sometimes, "KIP-932";
        /// A former leader can deliver a record whose accept or reject was confirmed.
        ShareFormerLeaderRepeats = "share.former-leader-repeats", Kind::Sometimes, "KIP-932";
        /// A consumer that reads a compacted log to its end has no value for a key whose last write is a tombstone.
        CompactionStaysDeleted = "compaction.stays-deleted", Kind::Always, "KIP-534";
        /// With read_committed, a consumer of a compacted log gets no record of an aborted transaction.
        CompactionStaysAborted = "compaction.stays-aborted", Kind::Always, "KIP-98";
        /// A consumer of a compacted log is never told to drop a record of a committed transaction.
        CompactionStaysCommitted = "compaction.stays-committed", Kind::Always, "KIP-98";
        /// With read_committed, a consumer of a compacted log never waits for a transaction whose marker has been
        /// written and replicated.
        CompactionNoHanging = "compaction.no-hanging", Kind::Always, "KIP-98";
        /// A consumer that reads a compacted log to its end has the last committed value of each key, unless that value
        /// is below the log start.
        CompactionKeepsLatest = "compaction.keeps-latest", Kind::Always, "KIP-58";
        /// Once faults stop, every replica removes its tombstones, and the markers that it does not need.
        CompactionConvergence = "compaction.convergence", Kind::Convergence, "KIP-534";
        /// A marker, or a tombstone that is its key's last write, can be removed from every replica.
        CompactionRemoves = "compaction.removes", Kind::Sometimes, "KIP-534";
        /// No input record has two committed outputs. Each input below the group's committed offset has an output that
        /// is committed, or lacks only its COMMIT marker.
        EosOneOutput = "eos.one-output", Kind::Always, "KIP-447";
        /// Once faults stop, every transaction ends, and a group with members processes all its inputs.
        EosConvergence = "eos.convergence", Kind::Convergence, "KIP-447";
        /// A zombie can write a second output for an input, which consumers without read_committed will see. The group
        /// refuses the zombie's offsets, so the zombie must abort.
        EosZombieRefused = "eos.zombie-refused", Kind::Sometimes, "KIP-447";
        /// An offset in a former owner's unfinished transaction can keep the partition's new owner waiting.
        EosOwnerWaits = "eos.owner-waits", Kind::Sometimes, "KIP-447";
        /// OffsetFetch never returns an offset that is older than a commit that was confirmed before the request was
        /// sent.
        OffsetsNoStaleRead = "offsets.no-stale-read", Kind::Always, "KIP-447";
    }
    kind: Kind
}
