package bellwether.search.transactions;

import bellwether.search.Clock;
import bellwether.search.Fields;
import bellwether.search.Reflect;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import kafka.coordinator.transaction.TransactionCoordinator;
import kafka.coordinator.transaction.TransactionMarkerChannelManager;
import kafka.coordinator.transaction.TransactionStateManager;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersResponse;
import org.apache.kafka.coordinator.transaction.ProducerIdManager;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.common.TransactionVersion;
import org.apache.kafka.server.util.RequestAndCompletionHandler;
import org.apache.kafka.server.util.Scheduler;
import scala.Option;
import scala.runtime.BoxedUnit;

/** Kafka's transaction coordinator, with its state manager and its sender of markers. {@code kafka.rs} has the other side of the messages. */
final class Broker {
    static final List<TopicPartition> PARTITIONS = List.of(new TopicPartition("t", 0), new TopicPartition("u", 0));
    private static final List<String> IDS = List.of("a", "b");
    private static final Metrics METRICS = new Metrics();
    /** The sender of markers reads a few settings. Nothing connects or listens. */
    private static final KafkaConfig CONFIG = new KafkaConfig(
            Map.of("process.roles", "broker", "node.id", "1", "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "100@127.0.0.1:1"), false);

    private final StateLog log = StateLog.writingTo(this::write);
    private final TransactionStateManager states;
    private final TransactionMarkerChannelManager sender;
    private final TransactionCoordinator coordinator;
    private final List<Runnable> timers = new ArrayList<>();
    private final Queue<Runnable> loads = new ArrayDeque<>();
    private final Queue<Consumer<Errors>> waitingWrites = new ArrayDeque<>();
    private final List<RequestAndCompletionHandler> markerRequests = new ArrayList<>();
    private Object features = Release.features((short) 0);

    // These belong to the current call.
    private final List<byte[]> outputs = new ArrayList<>();
    private long unusedId;
    private boolean refusesWrite;

    Broker(Clock clock) throws IOException, ReflectiveOperationException {
        Scheduler scheduler = Reflect.proxy(Scheduler.class, (self, method, arguments) -> {
            if (method.getName().equals("schedule")) {
                ((long) arguments[3] < 0 ? loads : timers).add((Runnable) arguments[1]);
            }
            return method.isDefault() ? InvocationHandler.invokeDefault(self, method, arguments) : null;
        });
        // Each partition has a leader of its own, so a request has the markers of one partition.
        MetadataCache metadata = Reflect.proxy(MetadataCache.class, (self, method, arguments) -> switch (method.getName()) {
            case "features" -> features;
            case "getPartitionLeaderEndpoint" -> Optional.of(new Node(PARTITIONS.indexOf(new TopicPartition((String) arguments[0], 0)), "leader", 1));
            default -> throw new LinkageError("the driver lacks " + method);
        });
        states = new TransactionStateManager(1, scheduler, log.manager(), metadata, Release.config(), clock, METRICS);
        sender = new TransactionMarkerChannelManager(CONFIG, metadata, null, states, clock) {
            @Override
            public void start() {}

            @Override
            public void wakeup() {}
        };
        ProducerIdManager ids = Reflect.proxy(ProducerIdManager.class, (self, method, arguments) -> unusedId++);
        coordinator = new TransactionCoordinator(Release.config(), scheduler, () -> ids, states, sender, clock, Release.logContext());
        coordinator.startup(() -> 1, true);
    }

    /** Takes one step. The reply has what Kafka has thrown, its state, and its outputs. */
    void call(ByteBuffer message, DataOutputStream reply) throws IOException, ReflectiveOperationException {
        outputs.clear();
        unusedId = message.getLong();
        refusesWrite = message.get() != 0;
        String thrown = "";
        try {
            step(message);
            sender.generateRequests().forEach(this::send);
        } catch (RuntimeException failure) {
            StackTraceElement at = failure.getStackTrace()[0];
            thrown = failure.getClass().getSimpleName() + " in " + at.getMethodName().replaceAll("\\$anonfun\\$|lambda\\$|\\$\\d+", "") + "\n" + failure;
        }
        Fields.write(reply, thrown);
        describe(reply);
        for (byte[] output : outputs) {
            reply.write(output);
        }
    }

    private void step(ByteBuffer message) throws ReflectiveOperationException {
        switch (message.get()) {
            case 'V' -> features = Release.features(message.getShort());
            case 'E' -> coordinator.onElection(0, message.getInt());
            case 'R' -> coordinator.onResignation(0, Option.apply(message.getInt()));
            case 'L' -> {
                log.fill(message);
                loads.remove().run();
            }
            case 'T' -> timers.forEach(Runnable::run);
            case 'W' -> waitingWrites.remove().accept(Errors.forCode(message.getShort()));
            case 'M' -> marked(message);
            case 'Q' -> request(message);
            default -> throw new LinkageError("unknown step");
        }
    }

    private void request(ByteBuffer message) throws ReflectiveOperationException {
        long token = message.getLong();
        String id = IDS.get(message.get());
        long producer = message.getLong();
        short epoch = message.getShort();
        var version = message.get() != 0 ? TransactionVersion.TV_0 : TransactionVersion.TV_2;
        byte api = message.get();
        int argument = message.getInt();
        var local = RequestLocal.noCaching();
        switch (api) {
            case 'I' -> coordinator.handleInitProducerId(id, argument, false, false, Release.producer(producer, epoch),
                    result -> respond(token, result.error().code(), result.producerId(), result.producerEpoch()), local);
            case 'A' -> coordinator.handleAddPartitionsToTransaction(id, producer, epoch, Release.set(PARTITIONS.get(argument)),
                    error -> respond(token, error.code(), -1, -1), version, local);
            case 'V' -> coordinator.handleVerifyPartitionsInTransaction(id, producer, epoch, Release.set(PARTITIONS.get(argument)),
                    result -> respond(token, result.topicResults().iterator().next().resultsByPartition().iterator().next().partitionErrorCode(), -1, -1));
            case 'E' -> coordinator.handleEndTransaction(id, producer, epoch, TransactionResult.forId(argument != 0), version,
                    (error, nextId, nextEpoch) -> respond(token, error.code(), (long) nextId, (short) nextEpoch), local);
            default -> throw new LinkageError("unknown request");
        }
    }

    /** Completes a WriteTxnMarkers with an error code for each producer. Without any, the connection was lost. */
    private void marked(ByteBuffer message) {
        var request = markerRequests.get(message.getInt());
        Map<Long, Map<TopicPartition, Errors>> errors = new HashMap<>();
        while (message.hasRemaining()) {
            errors.put(message.getLong(), Map.of(PARTITIONS.get(request.destination.id()), Errors.forCode(message.getShort())));
        }
        var header = new RequestHeader(ApiKeys.WRITE_TXN_MARKERS, ApiKeys.WRITE_TXN_MARKERS.latestVersion(), "", 0);
        var body = errors.isEmpty() ? null : new WriteTxnMarkersResponse(errors);
        request.handler.onComplete(new ClientResponse(header, null, "", 0, 0, body == null, null, null, body));
    }

    private ByteBuffer output(char kind, int size) {
        var output = ByteBuffer.allocate(1 + size).put((byte) kind);
        outputs.add(output.array());
        return output;
    }

    private BoxedUnit respond(long token, short error, long producer, int epoch) {
        output('R', 20).putLong(token).putShort(error).putLong(producer).putShort((short) epoch);
        return BoxedUnit.UNIT;
    }

    private void write(ByteBuffer batch, short lastEpoch, Consumer<Errors> done) {
        output(refusesWrite ? 'F' : 'W', 6 + batch.remaining()).putInt(batch.remaining()).put(batch).putShort(lastEpoch);
        if (refusesWrite) {
            refusesWrite = false;
            done.accept(Errors.NOT_ENOUGH_REPLICAS);
        } else {
            waitingWrites.add(done);
        }
    }

    private void send(RequestAndCompletionHandler request) {
        for (var marker : ((WriteTxnMarkersRequest) request.request.build()).markers()) {
            short version = Reflect.has(marker, "transactionVersion", 0) ? Reflect.<Number>call(marker, "transactionVersion").shortValue() : -1;
            output('M', 22).putInt(markerRequests.size()).put((byte) request.destination.id()).putLong(marker.producerId()).putShort(marker.producerEpoch())
                    .putInt(marker.coordinatorEpoch()).put((byte) (marker.transactionResult().id ? 1 : 0)).putShort(version);
        }
        markerRequests.add(request);
    }

    /** Writes the coordinator epoch of the cache, or -1, and the state of each transactional id in it. */
    private void describe(DataOutputStream reply) throws IOException {
        var cache = states.transactionMetadataCache().get(0);
        reply.writeInt(cache.isEmpty() ? -1 : cache.get().coordinatorEpoch());
        for (String id : IDS) {
            var txn = cache.isEmpty() ? null : cache.get().metadataPerTransactionalId().get(id);
            reply.writeBoolean(txn != null);
            if (txn != null) {
                reply.writeLong(txn.producerId());
                reply.writeShort(txn.producerEpoch());
                reply.writeByte(txn.state().id());
                reply.writeByte(PARTITIONS.stream().filter(one -> txn.topicPartitions().contains(one)).mapToInt(one -> 1 << PARTITIONS.indexOf(one)).sum());
                reply.writeLong(txn.prevProducerId());
                reply.writeLong(Reflect.<Long>get(txn, "nextProducerId"));
                reply.writeShort(txn.lastProducerEpoch());
                reply.writeInt(txn.txnTimeoutMs());
                reply.writeLong(txn.txnStartTimestamp());
                reply.writeLong(txn.txnLastUpdateTimestamp());
                reply.writeShort(txn.clientTransactionVersion().featureLevel());
                reply.writeBoolean(txn.pendingTransitionInProgress());
            }
        }
    }
}
