package bellwether.agent;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import kafka.server.BrokerServer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpointFile;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** A broker, from one start to the next. */
final class Broker {
    private static final List<Broker> RUNNING = new CopyOnWriteArrayList<>();

    final BrokerServer server;
    /**
     * Kafka applies a metadata update piece by piece: first the state of the brokers, then each partition, then the fetchers. The
     * metadata thread holds the write lock meanwhile, and each half of a fetch holds the read lock. A thread that completes a delayed
     * request must not wait for this lock, because the metadata thread may wait for that request.
     */
    final ReentrantReadWriteLock metadataLock = new ReentrantReadWriteLock();
    final Map<TopicPartition, LocalReplica> replicas = new ConcurrentHashMap<>();
    /** The logs that it has found at its start, until its first metadata update has been applied. */
    final Map<TopicIdPartition, Json> recovered = new ConcurrentHashMap<>();
    /** The checkpoint files that were read for the recovered logs. */
    final Map<OffsetCheckpointFile, Map<TopicPartition, Long>> highWatermarks = new ConcurrentHashMap<>();

    private volatile Node node;

    private Broker(BrokerServer server) {
        this.server = server;
    }

    static void start(BrokerServer server) {
        RUNNING.removeIf(broker -> broker.server == server);
        RUNNING.add(new Broker(server));
    }

    static void stop(Object sharedServer) {
        RUNNING.removeIf(broker -> broker.server.sharedServer() == sharedServer);
    }

    /** The broker with this ReplicaManager, LogManager or BrokerLifecycleManager. Null if it belongs to no broker, as in unit tests. */
    static Broker of(Object manager) {
        for (Broker broker : RUNNING) {
            BrokerServer server = broker.server;
            if (server.replicaManager() == manager || server.logManager() == manager || server.lifecycleManager() == manager) {
                return broker;
            }
        }
        return null;
    }

    /** The replica of a partition on the broker with this ReplicaManager, or null. */
    static LocalReplica replica(Object replicaManager, TopicPartition partition) {
        Broker broker = of(replicaManager);
        return broker == null ? null : broker.replicas.get(partition);
    }

    /** The replica with this log, or null. */
    static LocalReplica replica(UnifiedLog log) {
        for (Broker broker : RUNNING) {
            LocalReplica replica = broker.replicas.get(log.topicPartition());
            if (replica != null && replica.partition.log().contains(log)) {
                return replica;
            }
        }
        return null;
    }

    Node node() {
        if (node == null) {
            node = Node.of(server.clusterId(), server.config().nodeId());
        }
        return node;
    }
}
