package bellwether.search.shares;

import bellwether.search.Clock;
import bellwether.search.Reflect;
import bellwether.search.shares.Reply.Note;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kafka.server.share.SharePartition;
import kafka.server.share.SharePartitionCache;
import kafka.server.share.SharePartitionManager;
import org.apache.kafka.clients.consumer.internals.ShareAcquireMode;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.ShareGroupAutoOffsetResetStrategy;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfigProvider;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;
import org.apache.kafka.server.share.fetch.AcquisitionLockTimerTask;
import org.apache.kafka.server.share.fetch.DelayedShareFetchKey;
import org.apache.kafka.server.share.fetch.InFlightBatch;
import org.apache.kafka.server.share.fetch.InFlightState;
import org.apache.kafka.server.share.metrics.ShareGroupMetrics;
import org.apache.kafka.server.share.session.ShareSessionCache;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTaskEntry;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/** Kafka's {@link SharePartitionManager} on one broker, called as Kafka's request handlers call it. A member has one connection to it. */
final class Broker {
    private static final String GROUP = ShareDriver.GROUPS.get(0);
    private static final SharePartitionKey KEY = new SharePartitionKey(GROUP, ShareDriver.PARTITION);
    private static final List<TopicIdPartition> PARTITIONS = List.of(ShareDriver.PARTITION);
    private static final BrokerTopicStats STATISTICS = new BrokerTopicStats();
    private static final AbstractConfig DEFAULTS = new AbstractConfig(AbstractKafkaConfig.CONFIG_DEF, Map.of(
            "process.roles", "broker", "node.id", 1, "controller.listener.names", "CONTROLLER"));
    private static final GroupConfigManager NO_GROUP_CONFIGS = new GroupConfigManager(new GroupCoordinatorConfig(DEFAULTS), new ShareGroupConfig(DEFAULTS));
    private static final int LOCK_MS = 30_000;

    record Settings(int limit, int window, boolean latest, boolean readCommitted) {}

    /** The timers of a dropped {@link SharePartition} keep running, as they do in Kafka. */
    private record Lock(AcquisitionLockTimerTask timer, SharePartition owner, long first, long last) {}

    private final Reply reply;
    private final Replica replica;
    private final Calls calls;
    private final FetchParams fetchParameters;
    private final ShareSessionCache sessions = new ShareSessionCache(10);
    private final SharePartitionCache partitions = Reflect.create(SharePartitionCache.class);
    private final SharePartitionManager manager;
    private final List<Lock> locks = new ArrayList<>();
    /** The owner of the timers that this step starts. */
    private SharePartition acting;

    Broker(Clock clock, ShareGroupMetrics metrics, Settings settings, Reply reply) throws ReflectiveOperationException {
        this.reply = reply;
        replica = new Replica(reply);
        calls = new Calls(reply);
        var isolation = settings.readCommitted ? FetchIsolation.TXN_COMMITTED : FetchIsolation.HIGH_WATERMARK;
        fetchParameters = new FetchParams(-1, -1, 0, 1, Integer.MAX_VALUE, isolation, Optional.empty(), true);
        Timer timer = Reflect.proxy(Timer.class, (self, add, arguments) -> {
            var task = (AcquisitionLockTimerTask) arguments[0];
            // A task counts as cancelled until it has an entry.
            new TimerTaskEntry(task, task.expirationMs());
            return locks.add(new Lock(task, acting, Reflect.<Long>get(task, "firstOffset"), Reflect.<Long>get(task, "lastOffset")));
        });
        var configs = new ShareGroupConfigProvider(NO_GROUP_CONFIGS) {
            @Override
            public ShareGroupAutoOffsetResetStrategy autoOffsetReset(String group) {
                return settings.latest ? ShareGroupAutoOffsetResetStrategy.LATEST : ShareGroupAutoOffsetResetStrategy.EARLIEST;
            }
        };
        Consumer<DelayedShareFetchKey> wakeFetches = key -> {};
        Supplier<Boolean> hasDeadLetters = () -> false;
        var withTimer = Arrays.stream(SharePartitionManager.class.getDeclaredConstructors())
                .filter(constructor -> List.of(constructor.getParameterTypes()).contains(Timer.class)).findAny().orElseThrow();
        withTimer.setAccessible(true);
        manager = (SharePartitionManager) withTimer.newInstance(NoPurgatory.allocate(), replica, replica, wakeFetches, clock, sessions, partitions,
                LOCK_MS, timer, settings.limit, settings.window, 0L, calls, configs, metrics, STATISTICS, hasDeadLetters, null);
    }

    void call(String operation, IntBuffer in) {
        replica.update(in);
        acting = partitions.get(KEY);
        try {
            switch (operation) {
                case "open" -> enter(member(in), 0);
                case "fetch" -> fetch(member(in), in.get(), in);
                case "acknowledge" -> acknowledge(member(in), in.get(), in.get(), in);
                case "close" -> manager.releaseSession(GROUP, member(in));
                case "disconnect" -> sessions.connectionDisconnectListener().onDisconnect(member(in));
                case "expire" -> expire(in.get(), in.get() != 0);
                case "respond" -> calls.respond(in);
                case "resign" -> replica.resign();
                default -> throw new IllegalArgumentException(operation);
            }
        } catch (ApiException refusal) {
            reply.note(Note.ERROR, Errors.forException(refusal).code());
        } catch (RuntimeException exception) {
            reply.note(Note.ERROR, Errors.UNKNOWN_SERVER_ERROR.code()).thrown(exception);
        }
        SharePartition partition = partitions.get(KEY);
        if (partition != null && Reflect.get(partition, "partitionState").toString().equals("ACTIVE")) {
            report(partition);
        }
    }

    private static String member(IntBuffer in) {
        return Integer.toString(in.get());
    }

    private void enter(String member, int epoch) {
        manager.newContext(GROUP, PARTITIONS, List.of(), member, epoch, false, member);
    }

    private void fetch(String member, int epoch, IntBuffer in) {
        int records = in.get();
        var mode = in.get() != 0 ? ShareAcquireMode.RECORD_LIMIT : ShareAcquireMode.BATCH_OPTIMIZED;
        replica.outline(in);
        enter(member, epoch);
        var response = manager.fetchMessages(GROUP, member, fetchParameters, mode.id(), epoch, records, records, PARTITIONS);
        for (var partition : response.getNow(null).values()) {
            reply.note(Note.ERROR, partition.errorCode());
            if (partition.errorCode() == Errors.UNKNOWN_SERVER_ERROR.code()) {
                reply.thrown(partition.errorMessage());
            }
            partition.acquiredRecords().forEach(range -> reply.note(Note.ACQUIRED, range.firstOffset(), range.lastOffset(), range.deliveryCount()));
        }
    }

    private void acknowledge(String member, int epoch, int token, IntBuffer in) {
        List<ShareAcknowledgementBatch> batches = new ArrayList<>();
        while (in.hasRemaining()) {
            long first = in.get();
            List<Byte> types = Stream.generate(() -> (byte) in.get()).limit(in.get()).toList();
            batches.add(new ShareAcknowledgementBatch(first, first + types.size() - 1, Set.copyOf(types).size() == 1 ? types.subList(0, 1) : types));
        }
        manager.acknowledgeSessionUpdate(GROUP, member, epoch);
        manager.acknowledge(member, GROUP, Map.of(ShareDriver.PARTITION, batches))
                .thenAccept(response -> reply.note(Note.ACKNOWLEDGED, token, response.get(ShareDriver.PARTITION).errorCode()));
    }

    /** Runs the oldest timer for this offset, or else the oldest of all. */
    private void expire(long offset, boolean cancelled) {
        var timers = locks.stream().filter(lock -> lock.timer.isCancelled() == cancelled);
        timers.min(Comparator.comparing(lock -> offset < lock.first || offset > lock.last)).ifPresent(lock -> {
            locks.remove(lock);
            reply.note(Note.EXPIRED, number(lock.timer), lock.first, lock.last, lock.owner == acting ? 1 : 0);
            acting = lock.owner;
            lock.timer.run();
        });
    }

    /** A lock's number is the time at which it began. A timer that does not run has 0. */
    private static long number(AcquisitionLockTimerTask timer) {
        return timer == null || timer.isCancelled() ? 0 : timer.expirationMs() - LOCK_MS;
    }

    private void report(SharePartition partition) {
        Object gaps = Reflect.get(partition, "persisterReadResultGapWindow");
        boolean tracksGaps = gaps != null && Reflect.<Long>get(gaps, "endOffset").equals(Reflect.get(partition, "endOffset"));
        reply.note(Note.LEADER, Reflect.<Integer>get(partition, "leaderEpoch"), Reflect.<Integer>get(partition, "stateEpoch"),
                Reflect.<Long>get(partition, "startOffset"), tracksGaps ? Reflect.<Long>get(gaps, "gapStartOffset") : -1);
        for (InFlightBatch batch : Reflect.<Map<Long, InFlightBatch>>get(partition, "cachedState").values()) {
            for (long offset = batch.firstOffset(); offset <= batch.lastOffset(); offset++) {
                InFlightState state = batch.offsetState() == null ? Reflect.get(batch, "batchState") : batch.offsetState().get(offset);
                reply.note(Note.RECORD, offset, state.state().id(), state.deliveryCount(), state.hasOngoingStateTransition() ? 1 : 0,
                        number(state.acquisitionLockTimeoutTask()));
            }
        }
    }
}
