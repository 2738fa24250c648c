package bellwether.agent;

import java.util.List;
import java.util.concurrent.locks.Lock;
import kafka.cluster.Partition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** A broker's replica of a partition. Methods that write events need its {@link #lock}. */
final class LocalReplica {
    private static final String LOCK = "leaderIsrUpdateLock";

    final Broker broker;
    final Partition partition;
    final Uuid topic;
    final Lock lock;
    private final String name;

    /** The metadata of the last {@code apply}, or null before the first one. */
    private PartitionRegistration applied;
    private int minIsr;
    private long logStart;

    LocalReplica(Broker broker, Partition partition) {
        this.broker = broker;
        this.partition = partition;
        topic = partition.topicId().get();
        name = Fields.partition(topic, partition.partitionId());
        PartitionLock exclusive = new PartitionLock(this);
        Members.set(partition, LOCK, exclusive);
        lock = exclusive.writeLock();
    }

    /** Null for a partition that belongs to no broker, as in unit tests. */
    static LocalReplica of(Object partition) {
        return Members.get(partition, LOCK) instanceof PartitionLock lock ? lock.replica : null;
    }

    Json event(String kind) {
        return Json.event(kind).put("tp", name);
    }

    void write(Json event) {
        broker.node().write(event);
    }

    /** Null once the replica is deleted or offline. */
    UnifiedLog log() {
        return partition.log().isDefined() ? partition.log().get() : null;
    }

    boolean hasApplied() {
        return applied != null;
    }

    /** The committed ISR. A follower keeps none, so it is that of its metadata. */
    List<Integer> isr() {
        return partition.isLeader() ? Fields.ascending(partition.partitionState().isr()) : Fields.ascending(applied.isr);
    }

    int partitionEpoch() {
        return partition.isLeader() ? partition.getPartitionEpoch() : applied.partitionEpoch;
    }

    /** Writes {@code apply}. Its fields come from the partition if it has them, and otherwise from the metadata. */
    void writeApply(long offset, PartitionRegistration metadata) {
        UnifiedLog log = log();
        if (applied == null && log != null) {
            logStart = log.logStartOffset();
        }
        applied = metadata;
        if (log == null) {
            write(removal(name, offset, metadata));
            return;
        }
        int leader = (Integer) partition.leaderReplicaIdOpt().get();
        Json state = Fields.state(leader, partition.getLeaderEpoch(), isr(), partition.getPartitionEpoch(), metadata);
        write(event("apply").put("metadata_offset", offset).putAll(state).put("log_end", log.logEndOffset()).put("high_watermark", log.highWatermark()));
    }

    /** The {@code apply} of a broker that has given up its log. */
    static Json removal(String partition, long offset, PartitionRegistration metadata) {
        Json event = Json.event("apply").put("tp", partition).put("metadata_offset", offset);
        return event.putAll(Fields.state(metadata)).put("log_end", 0).put("high_watermark", 0);
    }

    /** Writes {@code apply-config} if the log's min.insync.replicas is not the last one written. */
    void writeConfig() {
        UnifiedLog log = log();
        if (log != null && applied != null && log.config().minInSyncReplicas != minIsr) {
            minIsr = log.config().minInSyncReplicas;
            write(event("apply-config").put("min_isr", minIsr));
        }
    }

    /** Writes {@code log-start} if it has risen, unless a truncation or a reset has moved it. */
    void writeLogStart(boolean wasMoved) {
        UnifiedLog log = log();
        if (log != null && log.logStartOffset() > logStart && !wasMoved) {
            write(event("log-start").put("log_start", log.logStartOffset()));
        }
        logStart = log == null ? 0 : log.logStartOffset();
    }
}
