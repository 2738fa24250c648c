package bellwether.agent;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import kafka.cluster.Partition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The events {@code apply} and {@code apply-config}.
 *
 * <p>A replica that is or was the leader has its {@code apply} when its role changes. A follower has it when its old fetcher is gone,
 * because that fetcher goes on in the old leader epoch.
 */
final class MetadataHooks {
    private static final ThreadLocal<Update> UPDATE = new ThreadLocal<>();

    private MetadataHooks() {}

    static void install() {
        Method.PUBLISH.hook(MetadataHooks::publish);
        Method.NEW_PARTITION.hook(call -> during(update -> update.add((Partition) call.self)));
        Method.MAKE_LEADER.hook(call -> changeRole(call, true));
        Method.MAKE_FOLLOWER.hook(call -> changeRole(call, false));
        Method.DELETE_PARTITION.hook(call -> changeRole(call, false));
        Method.ADD_FETCHERS.hook(call -> during(update -> update.startFetching((scala.collection.Map<?, ?>) call.arguments[0])));
        Method.PUBLISH_CONFIGS.hook(call -> during(Update::finish));
        Method.UPDATE_LOG_CONFIG.hook(MetadataHooks::configure);
    }

    private static void during(Consumer<Update> action) {
        Update update = UPDATE.get();
        if (update != null) {
            action.accept(update);
        }
    }

    private static void publish(Call call) {
        Broker broker = Broker.of(Members.get(call.self, "replicaManager"));
        MetadataDelta delta = (MetadataDelta) call.arguments[0];
        boolean concernsAll = delta.clusterDelta() != null || delta.configsDelta() != null;
        if (broker != null && (concernsAll || delta.topicsDelta() != null)) {
            Update update = new Update(broker, (MetadataImage) call.arguments[1], concernsAll);
            call.set(UPDATE, update);
            call.after(update::finish);
        }
    }

    private static void changeRole(Call call, boolean leads) {
        LocalReplica replica = LocalReplica.of(call.self);
        Update update = UPDATE.get();
        if (replica == null || update == null) {
            return;
        }
        update.due.add(replica);
        if (leads || replica.partition.isLeader()) {
            PartitionLock.beforeUnlock(() -> update.write(replica));
        }
    }

    private static void configure(Call call) {
        LocalReplica replica = Broker.replica((UnifiedLog) call.self);
        if (replica != null) {
            call.hold(replica.lock);
            call.after(replica::writeConfig);
        }
    }

    /** One update of a broker's metadata. It holds the broker's metadata lock until it is finished. */
    private static final class Update {
        private final Broker broker;
        private final MetadataImage image;
        /** The replicas that have no event for it yet. */
        private final Set<LocalReplica> due = new HashSet<>();
        private boolean finished;

        Update(Broker broker, MetadataImage image, boolean concernsAll) {
            this.broker = broker;
            this.image = image;
            broker.metadataLock.writeLock().lock();
            if (concernsAll) {
                due.addAll(broker.replicas.values());
            }
        }

        void add(Partition partition) {
            broker.replicas.put(partition.topicPartition(), new LocalReplica(broker, partition));
        }

        void startFetching(scala.collection.Map<?, ?> partitions) {
            for (Object partition : CollectionConverters.asJava(partitions).keySet()) {
                write(broker.replicas.get((TopicPartition) partition));
            }
        }

        void write(LocalReplica replica) {
            if (!due.remove(replica)) {
                return;
            }
            replica.lock.lock();
            PartitionRegistration metadata = metadata(replica.topic, replica.partition.partitionId());
            // A deleted topic has no metadata. An offline replica that is still assigned applies none.
            if (metadata != null && (replica.log() != null || !isReplica(metadata))) {
                replica.writeApply(image.offset(), metadata);
                replica.writeConfig();
            }
            if (replica.log() == null) {
                broker.replicas.remove(replica.partition.topicPartition(), replica);
            }
            replica.lock.unlock();
        }

        void finish() {
            if (finished) {
                return;
            }
            finished = true;
            Set.copyOf(due).forEach(this::write);
            for (var log : broker.recovered.keySet()) {
                PartitionRegistration metadata = metadata(log.topicId(), log.partition());
                // Kafka has set this log aside while it recovered it.
                if (metadata != null && !isReplica(metadata)) {
                    broker.node().write(LocalReplica.removal(Fields.partition(log.topicId(), log.partition()), image.offset(), metadata));
                }
            }
            broker.recovered.clear();
            broker.metadataLock.writeLock().unlock();
        }

        private PartitionRegistration metadata(Uuid topic, int partition) {
            return image.topics().getPartition(topic, partition);
        }

        private boolean isReplica(PartitionRegistration metadata) {
            return Fields.ascending(metadata.replicas).contains(broker.node().id);
        }
    }
}
