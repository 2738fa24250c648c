package bellwether.reelected;

import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorExecutorImpl;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorTimer;
import org.apache.kafka.coordinator.common.runtime.KRaftCoordinatorMetadataImage;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.timeline.SnapshotRegistry;

/** Kafka's GroupCoordinatorShard with default settings, for one group and one topic. This class plays its log and its timers. */
final class Coordinator implements CoordinatorTimer<CoordinatorRecord> {
    static final String GROUP = "g";

    GroupCoordinatorShard shard;
    private final ManualTime time = new ManualTime();
    private final List<CoordinatorRecord> log = new ArrayList<>();
    private final Queue<CompletableFuture<Void>> uncommitted = new ArrayDeque<>();
    private final Map<String, Due> timers = new TreeMap<>();
    private final Metadata.Update topic;

    private record Due(long at, TimeoutOperation<CoordinatorRecord> operation) { }

    Coordinator(int partitions) {
        List<ApiMessage> records = new ArrayList<>(List.of(new TopicRecord().setName(Metadata.TOPIC).setTopicId(Metadata.TOPIC_ID)));
        IntStream.range(0, partitions).forEach(id -> records.add(new PartitionRecord().setTopicId(Metadata.TOPIC_ID).setPartitionId(id)));
        topic = Metadata.oneDelta(MetadataImage.EMPTY, 1, records.toArray(ApiMessage[]::new));
        failOver();
    }

    static RequestContext context(ApiKeys api, String client) {
        return new RequestContext(new RequestHeader(api, api.latestVersion(), client, 0), client, InetAddress.getLoopbackAddress(),
            KafkaPrincipal.ANONYMOUS, new ListenerName("PLAINTEXT"), SecurityProtocol.PLAINTEXT, ClientInformation.EMPTY, false);
    }

    /** A new coordinator loads the whole log. */
    void failOver() {
        var defaults = new AbstractConfig(AbstractKafkaConfig.CONFIG_DEF, Map.of("process.roles", "broker", "node.id", 0, "controller.listener.names", "C"), false);
        var config = new GroupCoordinatorConfig(defaults);
        // Only regular expressions need the executor.
        var executor = new CoordinatorExecutorImpl<CoordinatorRecord>(new LogContext(), null, null);
        timers.clear();
        shard = new GroupCoordinatorShard.Builder(config, new GroupConfigManager(config, new ShareGroupConfig(defaults)))
            .withAuthorizerPlugin(Optional.empty()).withTime(time).withTimer(this).withExecutor(executor)
            .withSnapshotRegistry(new SnapshotRegistry(new LogContext())).withCoordinatorMetrics(new GroupCoordinatorMetrics())
            .withTopicPartition(new TopicPartition("__consumer_offsets", 0)).build();
        replayFrom(0);
        shard.onLoaded(new KRaftCoordinatorMetadataImage(topic.image()));
    }

    /** Appends the records of an operation. The next {@link #write} commits them. */
    void append(CoordinatorResult<?, CoordinatorRecord> result) {
        log.addAll(result.records());
        if (result.replayRecords()) {
            replayFrom(log.size() - result.records().size());
        }
        Optional.ofNullable(result.appendFuture()).ifPresent(uncommitted::add);
    }

    <T> T write(CoordinatorResult<T, CoordinatorRecord> result) {
        append(result);
        while (!uncommitted.isEmpty()) {
            uncommitted.remove().complete(null);
        }
        return result.response();
    }

    void passSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            time.sleep(1_000);
            for (String key : List.copyOf(timers.keySet())) {
                if (isScheduled(key) && timers.get(key).at <= time.milliseconds()) {
                    write(timers.remove(key).operation.generateRecords());
                }
            }
        }
    }

    /** Returns whether the commit is accepted. */
    boolean commit(String member, int epoch, int partition, long offset) {
        var request = new OffsetCommitRequestData().setGroupId(GROUP).setMemberId(member).setGenerationIdOrMemberEpoch(epoch);
        request.topics().add(new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(Metadata.TOPIC).setTopicId(Metadata.TOPIC_ID)
            .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition().setPartitionIndex(partition).setCommittedOffset(offset))));
        Errors error;
        try {
            error = Errors.forCode(write(shard.commitOffset(context(ApiKeys.OFFSET_COMMIT, member), request)).topics().get(0).partitions().get(0).errorCode());
        } catch (ApiException e) {
            error = Errors.forException(e);
        }
        System.out.printf("  %.1s commits offset %d of partition %d, in epoch %d: %s%n", member, offset, partition, epoch, error);
        return error == Errors.NONE;
    }

    private void replayFrom(int start) {
        IntStream.range(start, log.size()).forEach(offset -> shard.replay(offset, -1, (short) -1, log.get(offset)));
    }

    @Override
    public void schedule(String key, long delay, TimeUnit unit, boolean retry, TimeoutOperation<CoordinatorRecord> operation) {
        timers.put(key, new Due(time.milliseconds() + unit.toMillis(delay), operation));
    }

    @Override
    public void schedule(String key, long delay, TimeUnit unit, boolean retry, long backoff, TimeoutOperation<CoordinatorRecord> operation) {
        schedule(key, delay, unit, retry, operation);
    }

    @Override
    public void scheduleIfAbsent(String key, long delay, TimeUnit unit, boolean retry, TimeoutOperation<CoordinatorRecord> operation) {
        timers.putIfAbsent(key, new Due(time.milliseconds() + unit.toMillis(delay), operation));
    }

    @Override
    public void cancel(String key) {
        timers.remove(key);
    }

    @Override
    public boolean isScheduled(String key) {
        return timers.containsKey(key);
    }
}
