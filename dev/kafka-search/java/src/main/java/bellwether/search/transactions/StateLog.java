package bellwether.search.transactions;

import bellwether.search.Fields;
import bellwether.search.Reflect;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;
import java.util.function.Consumer;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Function1;
import scala.Option;
import scala.collection.Map;

/** Stands in for the partition of {@code __transaction_state}, whose records the search keeps. */
final class StateLog extends UnifiedLog {
    private static Class<?> managerClass;

    private TreeMap<Long, ByteBuffer> batches;
    private long end;
    private Writer writer;

    interface Writer {
        /** Gets a batch that the coordinator writes, the {@code lastProducerEpoch} of its change, and the callback for its result. */
        void write(ByteBuffer batch, short lastEpoch, Consumer<Errors> done);
    }

    /** Never runs, because Kafka's constructor needs files. */
    private StateLog() throws IOException {
        super(0, null, null, 0, null, null, null, false, null);
    }

    static StateLog writingTo(Writer writer) throws ReflectiveOperationException {
        StateLog log = allocate(StateLog.class);
        log.writer = writer;
        return log;
    }

    private static <T> T allocate(Class<?> type) throws ReflectiveOperationException {
        var unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        unsafe.setAccessible(true);
        return Reflect.call(unsafe.get(null), "allocateInstance", type);
    }

    /** Sets what the next load reads: the log end offset, and then batches up to the end of the message. */
    void fill(ByteBuffer message) {
        batches = new TreeMap<>();
        end = message.getLong();
        while (message.hasRemaining()) {
            ByteBuffer batch = Fields.bytes(message);
            batches.put(batch.getLong(0), batch);
        }
    }

    @Override
    public FetchDataInfo read(long offset, int maxBytes, FetchIsolation isolation, boolean atLeastOne) {
        var next = batches.ceilingEntry(offset);
        return new FetchDataInfo(new LogOffsetMetadata(offset), Release.records(next == null ? ByteBuffer.allocate(0) : next.getValue()));
    }

    /**
     * A replica manager with only this log. A subclass in Java would have to call a constructor whose parameters change with each release,
     * so {@link Manager} gets its superclass in its class file.
     */
    ReplicaManager manager() throws IOException, ReflectiveOperationException {
        if (managerClass == null) {
            try (var file = StateLog.class.getResourceAsStream("StateLog$Manager.class")) {
                String bytes = new String(file.readAllBytes(), StandardCharsets.ISO_8859_1).replace(constant(Superclass.class), constant(ReplicaManager.class));
                managerClass = MethodHandles.lookup().defineClass(bytes.getBytes(StandardCharsets.ISO_8859_1));
            }
        }
        ReplicaManager manager = allocate(managerClass);
        managerClass.getDeclaredField("log").set(manager, this);
        return manager;
    }

    /** The name of a class in a class file, after its length. */
    private static String constant(Class<?> type) {
        return "\0" + (char) type.getName().length() + type.getName().replace('.', '/');
    }

    /** The record lacks this field, but the callback of its write holds the whole change. That of tombstones holds none. */
    private static short lastEpoch(Object callback) {
        return Reflect.fields(callback).values().stream().filter(field -> field.getType().getSimpleName().equals("TxnTransitMetadata"))
                .map(field -> Reflect.<Short>get(callback, field.getName(), "lastProducerEpoch")).findFirst().orElse((short) -1);
    }

    static class Superclass {}

    /** Overrides the methods of {@link ReplicaManager} that the coordinator calls. */
    static final class Manager extends Superclass {
        StateLog log;

        public Option<UnifiedLog> getLog(TopicPartition partition) {
            return Option.apply(log);
        }

        public Option<Long> getLogEndOffset(TopicPartition partition) {
            return Option.apply(log.end);
        }

        public Option<LogConfig> getLogConfig(TopicPartition partition) {
            return Option.apply(Leader.CONFIG);
        }

        public TopicIdPartition topicIdPartition(TopicPartition partition) {
            return new TopicIdPartition(Uuid.ONE_UUID, partition);
        }

        public void appendRecords(long timeout, short acks, boolean internal, AppendOrigin origin, Map<?, ?> records, Function1<Object, ?> done,
                Function1<?, ?> statistics, RequestLocal local, Map<?, ?> guards) {
            var only = records.iterator().next();
            log.writer.write(Reflect.call(only._2(), "buffer"), lastEpoch(done), error -> done.apply(Release.map(only._1(), new PartitionResponse(error))));
        }

        public void appendRecords(long timeout, short acks, boolean internal, AppendOrigin origin, Map<?, ?> records, Function1<Object, ?> done,
                Function1<?, ?> statistics, RequestLocal local, Map<?, ?> guards, short transactionVersion) {
            appendRecords(timeout, acks, internal, origin, records, done, statistics, local, guards);
        }
    }
}
