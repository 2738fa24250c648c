package org.apache.kafka.raft;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.raft.internals.BlockingMessageQueue;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.util.KafkaScheduler;

/**
 * Several KafkaRaftClients with real logs and default settings, in one thread and without sockets.
 * This class is in Kafka's package, which hides the constructor that takes a queue and a seed.
 */
public final class PlayedQuorum implements AutoCloseable {
    private static final ListenerName LISTENER = new ListenerName("CONTROLLER");
    private static final String CLUSTER = new Uuid(1, 1).toString();
    private static final int TICK_MS = 10;
    private static final int FETCH_WAIT_MS = 500;
    private static final AbstractConfig DEFAULTS = new AbstractConfig(AbstractKafkaConfig.CONFIG_DEF,
        Map.of("process.roles", "controller", "node.id", 0, "controller.listener.names", LISTENER.value()), false);

    /** No message reaches or leaves these nodes. */
    public final Set<Integer> isolated = new HashSet<>();
    /** These nodes lose every response that has records. */
    public final Set<Integer> lagging = new HashSet<>();
    private final Map<Integer, KafkaRaftClient<ApiMessageAndVersion>> running = new TreeMap<>();
    private final Queue<Deadline> deadlines = new PriorityQueue<>(Comparator.comparingLong(Deadline::at));
    private final Random random = new Random(1);
    private final Path root = Files.createTempDirectory("quorum");
    private final Time time;
    private final int voters;

    private record Deadline(long at, CompletableFuture<?> future) { }

    /** The nodes are numbered from 0, with the voters first. */
    public PlayedQuorum(Time time, int voters, int observers) throws Exception {
        this.time = time;
        this.voters = voters;
        var initial = new DynamicVoters(IntStream.range(0, voters)
            .mapToObj(id -> new DynamicVoter(directoryId(id), id, address(id).getHostString(), address(id).getPort())).toList());
        for (int id = 0; id < voters + observers; id++) {
            if (id < voters) {
                String directory = root.resolve("node" + id).toString();
                new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream())).setNodeId(id).setClusterId(CLUSTER)
                    .addDirectory(directory).setMetadataLogDirectory(directory).setControllerListenerName(LISTENER.value())
                    .setHasDynamicQuorum(true).setInitialControllers(initial).run();
            }
            start(id);
        }
    }

    public void start(int id) throws IOException {
        TopicPartition partition = Topic.CLUSTER_METADATA_TOPIC_PARTITION;
        File directory = Files.createDirectories(root.resolve("node" + id).resolve(partition.toString())).toFile();
        var log = KafkaRaftLog.createLog(partition, Uuid.METADATA_TOPIC_ID, directory, time, new KafkaScheduler(1), new MetadataLogConfig(DEFAULTS), id);
        var client = new KafkaRaftClient<>(OptionalInt.of(id), directoryId(id), MetadataRecordSerde.INSTANCE, new Channel(id),
            new Inbox(new BlockingMessageQueue()), log, MemoryPool.NONE, time, this::failAfter, FETCH_WAIT_MS, true, CLUSTER,
            IntStream.range(0, voters).mapToObj(PlayedQuorum::address).toList(), endpoints(id),
            Feature.KRAFT_VERSION.supportedVersionRange(), new LogContext("node " + id + ": "), random, new QuorumConfig(DEFAULTS));
        client.initialize(Map.of(), new FileQuorumStateStore(new File(directory, "quorum-state")), new Metrics(time), ignored -> { });
        running.put(id, client);
    }

    /** The node stops without telling the others. Its files stay. */
    public void stop(int id) {
        running.remove(id).close();
    }

    public void addVoter(int leader, int id) {
        handle(leader, RaftUtil.addVoterRequest(CLUSTER, 30_000, ReplicaKey.of(id, directoryId(id)), endpoints(id), true));
    }

    public void removeVoter(int leader, int id) {
        handle(leader, RaftUtil.removeVoterRequest(CLUSTER, ReplicaKey.of(id, directoryId(id))));
    }

    /** Whether the log of a node has this voter. */
    public boolean hasVoter(int node, int voter) {
        return running.get(node).voterNode(voter, LISTENER).isPresent();
    }

    public long logEnd(int id) {
        return running.get(id).logEndOffset();
    }

    /** A node that leads, and is not isolated. */
    public Optional<Integer> leader() {
        return running.keySet().stream().filter(id -> isConnected(id) && running.get(id).quorum().isLeader()).findFirst();
    }

    /** Runs all nodes until the condition holds, or the time has passed. */
    public boolean runUntil(long ms, BooleanSupplier condition) {
        for (long left = ms; left > 0 && !condition.getAsBoolean(); left -= TICK_MS) {
            time.sleep(TICK_MS);
            while (!deadlines.isEmpty() && deadlines.peek().at <= time.milliseconds()) {
                deadlines.remove().future.completeExceptionally(Errors.REQUEST_TIMED_OUT.exception());
            }
            running.values().forEach(KafkaRaftClient::poll);
        }
        return condition.getAsBoolean();
    }

    public void run(long ms) {
        runUntil(ms, () -> false);
    }

    public void print(String step) {
        System.out.println("  " + step);
        running.forEach((id, node) -> System.out.printf("    node %d: %s, epoch %d, log end %d%s%n",
            id, hasVoter(id, id) ? "voter" : "observer", node.quorum().epoch(), logEnd(id), node.quorum().isLeader() ? ", leads" : ""));
    }

    @Override
    public void close() {
        running.values().forEach(KafkaRaftClient::close);
    }

    private boolean isConnected(int id) {
        return running.containsKey(id) && !isolated.contains(id);
    }

    private CompletionStage<ApiMessage> handle(int id, ApiMessage request) {
        if (request instanceof ApiVersionsRequestData) {
            // A controller answers this one outside of its Raft client.
            var versions = new ApiVersionsResponseData();
            versions.supportedFeatures().add(new ApiVersionsResponseData.SupportedFeatureKey().setName("kraft.version").setMaxVersion((short) 1));
            return CompletableFuture.completedFuture(versions);
        }
        var inbound = new RaftRequest.Inbound(LISTENER, 0, request.highestSupportedVersion(), request, time.milliseconds());
        return running.get(id).handle(inbound).thenApply(RaftResponse::data);
    }

    private <T> CompletableFuture<T> failAfter(long ms) {
        var future = new CompletableFuture<T>();
        deadlines.add(new Deadline(time.milliseconds() + ms, future));
        return future;
    }

    private static Uuid directoryId(int id) {
        return new Uuid(2, id);
    }

    /** Only a name: the channel finds the node by the port. */
    private static InetSocketAddress address(int id) {
        return InetSocketAddress.createUnresolved("127.0.0.1", id + 1);
    }

    private static Endpoints endpoints(int id) {
        return Endpoints.fromInetSocketAddresses(Map.of(LISTENER, address(id)));
    }

    /** Reports a lost message as a lost connection. */
    private final class Channel implements NetworkChannel {
        private final int from;
        private int correlationId;

        Channel(int from) {
            this.from = from;
        }

        @Override
        public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
            int to = request.destination().port() - 1;
            ApiMessage lost = RaftUtil.errorResponse(ApiKeys.forId(request.data().apiKey()), Errors.BROKER_NOT_AVAILABLE);
            var response = reaches(to) ? handle(to, request.data()) : CompletableFuture.completedFuture(lost);
            return response.thenApply(data -> reaches(to) && arrives(data) ? data : lost)
                .thenApply(data -> new RaftResponse.Inbound(request.correlationId(), data, request.destination()));
        }

        private boolean reaches(int to) {
            return isConnected(from) && isConnected(to);
        }

        private boolean arrives(ApiMessage response) {
            if (response instanceof FetchResponseData fetched && !fetched.responses().isEmpty()) {
                var partition = fetched.responses().get(0).partitions().get(0);
                if (partition.records() instanceof FileRecords file && file.sizeInBytes() > 0) {
                    ByteBuffer copy = ByteBuffer.allocate(file.sizeInBytes());
                    file.batches().forEach(batch -> batch.writeTo(copy));
                    partition.setRecords(MemoryRecords.readableRecords(copy.flip()));
                    return !lagging.contains(from);
                }
            }
            return true;
        }

        @Override
        public int newCorrelationId() {
            return correlationId++;
        }

        @Override
        public ListenerName listenerName() {
            return LISTENER;
        }

        @Override
        public void close() { }
    }

    /** A queue that never waits. */
    private record Inbox(RaftMessageQueue queue) implements RaftMessageQueue {
        @Override
        public Optional<QueueEntry> poll(long timeoutMs) {
            return queue.poll(0);
        }

        @Override
        public CompletionStage<RaftMessage> add(RaftMessage message) {
            return queue.add(message);
        }

        @Override
        public boolean isEmpty() {
            return queue.isEmpty();
        }

        @Override
        public void wakeup() { }
    }
}
