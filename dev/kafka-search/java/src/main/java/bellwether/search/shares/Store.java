package bellwether.search.shares;

import bellwether.search.Clock;
import bellwether.search.Reflect;
import bellwether.search.shares.Reply.Note;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataImage;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.KRaftCoordinatorMetadataImage;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordSerde;
import org.apache.kafka.coordinator.share.ShareCoordinatorShard;
import org.apache.kafka.coordinator.share.ShareGroupOffset;
import org.apache.kafka.coordinator.share.metrics.ShareCoordinatorMetrics;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.persister.PersisterStateBatch;
import org.apache.kafka.timeline.SnapshotRegistry;

/** Kafka's {@link ShareCoordinatorShard} and its log. An append is committed at once, or refused. */
final class Store {
    private static final Uuid TOPIC = ShareDriver.PARTITION.topicId();
    private static final ShareCoordinatorRecordSerde SERDE = new ShareCoordinatorRecordSerde();
    private static final ShareCoordinatorMetrics METRICS = new ShareCoordinatorMetrics();
    /** By the number of updates for each snapshot. */
    private static final Map<Integer, ShareCoordinatorConfig> CONFIGS = new HashMap<>();
    private static final CoordinatorMetadataImage IMAGE = image();

    private record Entry(byte[] key, byte[] value) {}

    private final Clock clock;
    private final Reply reply;
    private final ShareCoordinatorConfig config;
    private final List<Entry> log = new ArrayList<>();
    private int logStart;
    private SnapshotRegistry snapshots;
    private ShareCoordinatorShard shard;

    Store(Clock clock, int updatesPerSnapshot, Reply reply) {
        this.clock = clock;
        this.reply = reply;
        config = CONFIGS.computeIfAbsent(updatesPerSnapshot, updates -> new ShareCoordinatorConfig(new AbstractConfig(
                ShareCoordinatorConfig.CONFIG_DEF,
                Map.of("share.coordinator.snapshot.update.records.per.snapshot", updates, "share.coordinator.cold.partition.snapshot.interval.ms", 10))));
        load(0);
    }

    private static CoordinatorMetadataImage image() {
        MetadataDelta delta = Reflect.create(MetadataDelta.class, MetadataImage.EMPTY);
        delta.replay(new TopicRecord().setName(ShareDriver.PARTITION.topic()).setTopicId(TOPIC));
        delta.replay(new PartitionRecord().setTopicId(TOPIC).setPartitionId(0));
        return new KRaftCoordinatorMetadataImage(delta.apply(MetadataProvenance.EMPTY));
    }

    void call(String operation, IntBuffer in) {
        try {
            switch (operation) {
                case "load" -> load(Math.max(0, logStart - in.get()));
                case "snapshot" -> append(shard.snapshotColdPartitions(), false);
                case "prune" -> shard.lastRedundantOffset().response().ifPresent(offset -> logStart = Math.max(logStart, offset.intValue()));
                default -> reply.note(Note.ERROR, request(operation, ShareDriver.GROUPS.get(in.get()), in.get() != 0, in));
            }
        } catch (RuntimeException exception) {
            reply.thrown(exception);
        }
        for (int group = 0; group < ShareDriver.GROUPS.size(); group++) {
            report(group);
        }
    }

    private short request(String operation, String group, boolean refused, IntBuffer in) {
        switch (operation) {
            case "initialize" -> {
                var partition = new InitializeShareGroupStateRequestData.PartitionData().setStateEpoch(in.get()).setStartOffset(in.get());
                var topic = new InitializeShareGroupStateRequestData.InitializeStateData().setTopicId(TOPIC).setPartitions(List.of(partition));
                var request = new InitializeShareGroupStateRequestData().setGroupId(group).setTopics(List.of(topic));
                return append(shard.initializeState(request), refused).results().get(0).partitions().get(0).errorCode();
            }
            case "read" -> {
                var partition = new ReadShareGroupStateRequestData.PartitionData().setLeaderEpoch(in.get());
                var topic = new ReadShareGroupStateRequestData.ReadStateData().setTopicId(TOPIC).setPartitions(List.of(partition));
                var request = new ReadShareGroupStateRequestData().setGroupId(group).setTopics(List.of(topic));
                var found = append(shard.readStateAndMaybeUpdateLeaderEpoch(request), refused).results().get(0).partitions().get(0);
                reply.note(Note.FOUND, partition.leaderEpoch(), found.stateEpoch(), found.startOffset(), -1)
                        .with(found.stateBatches().stream().map(PersisterStateBatch::from).toList());
                return found.errorCode();
            }
            case "write" -> {
                var partition = new WriteShareGroupStateRequestData.PartitionData()
                        .setLeaderEpoch(in.get()).setStateEpoch(in.get()).setStartOffset(in.get()).setDeliveryCompleteCount(in.get());
                ShareDriver.batches(in).forEach(batch -> partition.stateBatches().add(new WriteShareGroupStateRequestData.StateBatch()
                        .setFirstOffset(batch.firstOffset()).setLastOffset(batch.lastOffset())
                        .setDeliveryState(batch.deliveryState()).setDeliveryCount(batch.deliveryCount())));
                var topic = new WriteShareGroupStateRequestData.WriteStateData().setTopicId(TOPIC).setPartitions(List.of(partition));
                var request = new WriteShareGroupStateRequestData().setGroupId(group).setTopics(List.of(topic));
                return append(shard.writeState(request), refused).results().get(0).partitions().get(0).errorCode();
            }
            case "delete" -> {
                var partition = new DeleteShareGroupStateRequestData.PartitionData();
                var topic = new DeleteShareGroupStateRequestData.DeleteStateData().setTopicId(TOPIC).setPartitions(List.of(partition));
                var request = new DeleteShareGroupStateRequestData().setGroupId(group).setTopics(List.of(topic));
                return append(shard.deleteState(request), refused).results().get(0).partitions().get(0).errorCode();
            }
            default -> throw new IllegalArgumentException(operation);
        }
    }

    /** As in Kafka's runtime, records change the state first, and a refused append reverts it. */
    private <T> T append(CoordinatorResult<T, CoordinatorRecord> result, boolean refused) {
        int end = log.size();
        snapshots.idempotentCreateSnapshot(end);
        for (CoordinatorRecord record : result.records()) {
            shard.replay(log.size(), -1, (short) -1, record);
            log.add(new Entry(SERDE.serializeKey(record), SERDE.serializeValue(record)));
            reply.note(Note.APPENDED);
        }
        if (refused) {
            snapshots.revertToSnapshot(end);
            log.subList(end, log.size()).clear();
        }
        snapshots.deleteSnapshotsUpTo(log.size());
        return result.response();
    }

    private void load(int from) {
        snapshots = new SnapshotRegistry(new LogContext());
        shard = new ShareCoordinatorShard.Builder(config).withSnapshotRegistry(snapshots).withTime(clock).withCoordinatorMetrics(METRICS)
                .withTopicPartition(new TopicPartition("__share_group_state", 0)).build();
        for (int offset = from; offset < log.size(); offset++) {
            Entry entry = log.get(offset);
            ByteBuffer value = entry.value == null ? null : ByteBuffer.wrap(entry.value);
            shard.replay(offset, -1, (short) -1, SERDE.deserialize(ByteBuffer.wrap(entry.key), value));
        }
        shard.onLoaded(IMAGE);
    }

    /** The two epochs are those with which the coordinator fences requests. */
    private void report(int group) {
        var key = SharePartitionKey.getInstance(ShareDriver.GROUPS.get(group), TOPIC, 0);
        ShareGroupOffset state = Reflect.<Map<SharePartitionKey, ShareGroupOffset>>get(shard, "shareStateMap").get(key);
        if (state != null) {
            Map<SharePartitionKey, Integer> leaderEpochs = Reflect.get(shard, "leaderEpochMap");
            Map<SharePartitionKey, Integer> stateEpochs = Reflect.get(shard, "stateEpochMap");
            reply.note(Note.STORED, group, leaderEpochs.getOrDefault(key, -1), stateEpochs.getOrDefault(key, -1), state.startOffset(),
                    state.deliveryCompleteCount()).with(state.stateBatches());
        }
    }
}
