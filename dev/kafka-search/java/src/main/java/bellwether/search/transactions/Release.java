package bellwether.search.transactions;

import bellwether.search.Reflect;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kafka.coordinator.transaction.TransactionCoordinator;
import kafka.server.ReplicaManager;
import org.apache.kafka.server.common.FinalizedFeatures;
import org.apache.kafka.server.common.MetadataVersion;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** Makes the values whose types differ between Kafka's releases. The compiler infers each type from the jars. */
@SuppressWarnings("unchecked")
final class Release {
    private static final Method READABLE = method(Reflect.type("common.record.internal.MemoryRecords", "common.record.MemoryRecords"), "readableRecords");
    private static final Class<?> PRODUCER = Reflect.type("common.utils.internals.ProducerIdAndEpoch", "common.utils.ProducerIdAndEpoch");
    private static final Object LOG_CONTEXT = Reflect.create(Reflect.type("common.utils.internals.LogContext", "common.utils.LogContext"), "");
    private static final boolean JAVA_SETS = method(TransactionCoordinator.class, "handleAddPartitionsToTransaction").getParameterTypes()[3] == Set.class;
    private static final boolean JAVA_MAPS = method(ReplicaManager.class, "appendRecords").getGenericParameterTypes()[5].getTypeName().contains("java.util.Map");

    private Release() {}

    private static Method method(Class<?> type, String name) {
        return Arrays.stream(type.getMethods()).filter(method -> method.getName().equals(name)).findFirst().orElseThrow();
    }

    static <T> T records(ByteBuffer batches) {
        try {
            return (T) READABLE.invoke(null, batches);
        } catch (ReflectiveOperationException cause) {
            throw new LinkageError("cannot make records", cause);
        }
    }

    static <T> T set(Object element) {
        return (T) (JAVA_SETS ? Set.of(element) : CollectionConverters.asScala(Set.of(element)).toSet());
    }

    static Object map(Object key, Object value) {
        return JAVA_MAPS ? Map.of(key, value) : CollectionConverters.asScala(Map.of(key, value));
    }

    static <T> Option<T> producer(long id, short epoch) throws ReflectiveOperationException {
        return Option.apply(id < 0 ? null : (T) PRODUCER.getConstructor(long.class, short.class).newInstance(id, epoch));
    }

    static <T> T logContext() {
        return (T) LOG_CONTEXT;
    }

    /** Kafka's defaults, for a topic with one partition. */
    static <T> T config() throws ReflectiveOperationException {
        Class<?> type = TransactionCoordinator.class.getConstructors()[0].getParameterTypes()[0];
        var constructor = Arrays.stream(type.getConstructors()).filter(one -> one.getParameterCount() > 0).findFirst().orElseThrow();
        return (T) constructor.newInstance(604_800_000, 900_000, 1, (short) 3, 100 << 20, 5 << 20, 2, 10_000, 3_600_000, false, 30_000);
    }

    static Object features(short transactionVersion) throws ReflectiveOperationException {
        var constructor = FinalizedFeatures.class.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        var latest = MetadataVersion.latestProduction();
        Object version = constructor.getParameterTypes()[0] == Optional.class ? Optional.of(latest) : latest;
        return constructor.newInstance(version, Map.of("transaction.version", transactionVersion), 0L);
    }
}
