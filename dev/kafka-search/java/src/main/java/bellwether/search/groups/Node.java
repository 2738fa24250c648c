package bellwether.search.groups;

import bellwether.search.Clock;
import bellwether.search.Reflect;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEvent;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEventProcessor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntimeMetrics;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.share.persister.NoOpStatePersister;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import org.apache.kafka.server.util.timer.TimerTaskEntry;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.VerificationGuard;

/** Kafka's group coordinator on one broker: its service, its runtime and one shard. Events and timers wait until they are run. */
final class Node {
    static final TopicPartition PARTITION = new TopicPartition("__consumer_offsets", 0);
    private static final Object LOG_CONTEXT = Reflect.create(Reflect.type("common.utils.internals.LogContext", "common.utils.LogContext"), "");
    private static final GroupCoordinatorMetrics METRICS = new GroupCoordinatorMetrics();
    /** The runtime allocates a buffer of this size. */
    private static final LogConfig LOG_CONFIG = new LogConfig(Map.of("max.message.bytes", 16_384));
    private static final long BACKGROUND_MS = 100;

    final GroupCoordinatorService service;
    final CoordinatorRuntime<GroupCoordinatorShard, CoordinatorRecord> runtime;
    final Deque<CoordinatorEvent> events = new ArrayDeque<>();
    PartitionWriter.Listener listener;
    private final Clock clock;
    private final List<Due> timers = new ArrayList<>();
    private final CompletableFuture<CoordinatorLoader.LoadSummary> loaded = new CompletableFuture<>();
    private CoordinatorPlayback<CoordinatorRecord> playback;

    private record Due(long at, Runnable task) {}

    record Settings(GroupCoordinatorConfig config, GroupConfigManager groups) {
        /** Parses pairs of the form {@code name=value}, with spaces between them. */
        static Settings of(String text) {
            var pairs = Arrays.stream(text.split(" ")).map(pair -> pair.split("="));
            var config = GroupCoordinatorConfig.fromProps(pairs.collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
            var shares = new ShareGroupConfig(new AbstractConfig(AbstractKafkaConfig.CONFIG_DEF,
                    Map.of("process.roles", "broker", "node.id", 1, "controller.listener.names", "C"), false));
            return new Settings(config, Reflect.create(GroupConfigManager.class, config, shares, Map.of()));
        }
    }

    /** The broker becomes the partition's leader. {@code append} gets each {@code MemoryRecords}, and returns the log end. */
    @SuppressWarnings("unchecked")
    Node(Settings settings, Clock clock, Topics topics, ToLongFunction<Object> append) {
        this.clock = clock;
        Timer timer = Reflect.proxy(Timer.class, (self, add, arguments) -> after(((TimerTask) arguments[0]).delayMs, arguments[0]));
        CoordinatorLoader<CoordinatorRecord> loader = Reflect.proxy(CoordinatorLoader.class, (self, load, arguments) -> {
            playback = (CoordinatorPlayback<CoordinatorRecord>) arguments[1];
            return loaded;
        });
        var builder = new CoordinatorRuntime.Builder<GroupCoordinatorShard, CoordinatorRecord>()
                .withTime(clock).withTimer(timer).withLoader(loader).withSerializer(Log.SERDE).withCoordinatorMetrics(METRICS)
                .withCoordinatorRuntimeMetrics(Reflect.proxy(CoordinatorRuntimeMetrics.class, (self, method, arguments) -> null))
                .withExecutorService(Reflect.proxy(ExecutorService.class, (self, submit, arguments) -> after(BACKGROUND_MS, arguments[0])))
                .withEventProcessor(Reflect.proxy(CoordinatorEventProcessor.class, (self, method, arguments) -> {
                    var event = (CoordinatorEvent) arguments[0];
                    return method.getName().equals("enqueueFirst") ? events.offerFirst(event) : events.offerLast(event);
                }))
                .withPartitionWriter(Reflect.proxy(PartitionWriter.class, (self, method, arguments) -> switch (method.getName()) {
                    case "registerListener" -> listener = (PartitionWriter.Listener) arguments[1];
                    case "deregisterListener" -> listener = null;
                    case "config" -> LOG_CONFIG;
                    case "append" -> append.applyAsLong(arguments[2]);
                    case "maybeStartTransactionVerification" -> CompletableFuture.completedFuture(VerificationGuard.SENTINEL);
                    default -> throw new AbstractMethodError(method.getName());
                }))
                .withCoordinatorShardBuilderSupplier(() -> new GroupCoordinatorShard.Builder(settings.config, settings.groups).withAuthorizerPlugin(Optional.empty()));
        Duration timeout = Duration.ofMillis(settings.config.offsetCommitTimeoutMs());
        Reflect.call(builder, Reflect.has(builder, "withWriteTimeout", 1) ? "withWriteTimeout" : "withDefaultWriteTimeOut", timeout);
        if (Reflect.has(builder, "withCachedBufferMaxBytesSupplier", 1)) {
            Reflect.call(builder, "withCachedBufferMaxBytesSupplier", (Supplier<Integer>) LOG_CONFIG::maxMessageSize);
        }
        runtime = builder.withAppendLingerMs(settings.config.appendLingerMs()).build();
        service = Reflect.create(GroupCoordinatorService.class,
                LOG_CONTEXT, settings.config, runtime, METRICS, settings.groups, new NoOpStatePersister(), timer, Optional.empty(), clock);
        service.startup(() -> 1);
        topics.show(this);
        service.onElection(PARTITION.partition(), 0);
        events.remove().run();
    }

    /** Replays these records of the log, and begins to serve. Throws what Kafka throws. */
    void load(Log log, int[] offsets, long highWatermark) {
        log.replay(playback, offsets, highWatermark);
        loaded.complete(null);
        events.remove().run();
        if (listener == null) {
            throw new IllegalStateException("the coordinator has failed after its last record");
        }
    }

    GroupCoordinatorShard shard() {
        return Reflect.get(playback, "coordinator");
    }

    /** Moves the clock to the first timer that is due by then, and runs it. Returns false if there is none. */
    boolean runTimer(long until) {
        timers.removeIf(due -> due.task instanceof TimerTask task && task.isCancelled());
        Due first = timers.isEmpty() ? null : Collections.min(timers, Comparator.comparingLong(Due::at));
        if (first == null || first.at > until) {
            return false;
        }
        timers.remove(first);
        clock.set(Math.max(first.at, clock.milliseconds()));
        first.task.run();
        return true;
    }

    /** Runs the shard's timer with this key before its time, if it is set. */
    void runTimer(String key) {
        TimerTask task = Reflect.<Map<String, TimerTask>>get(shard(), "timer", "tasks").get(key);
        if (timers.removeIf(due -> due.task == task)) {
            task.run();
        }
    }

    private Object after(long delay, Object task) {
        if (task instanceof TimerTask timed) {
            // Without an entry, a task counts as cancelled.
            new TimerTaskEntry(timed, delay);
        }
        timers.add(new Due(clock.milliseconds() + delay, (Runnable) task));
        return null;
    }
}
