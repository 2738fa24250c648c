package bellwether;

import java.lang.reflect.Field;
import java.util.Optional;

/**
 * The spring-kafka-test on the class path, if there is one. Its types differ between versions, so they are found by
 * name: EmbeddedKafkaBroker is a class up to 3.0. From 3.1 on it is an interface, with one implementation for KRaft and,
 * before 4.0, one for ZooKeeper.
 */
final class SpringKafka {
    private static final String PACKAGE = "org.springframework.kafka.test.";

    /** The names of EmbeddedKafkaBroker and of its implementations start with this. */
    static final String BROKER_PREFIX = PACKAGE + "EmbeddedKafka";
    static final String BEAN_NAME = "embeddedKafka";

    private SpringKafka() {}

    static boolean isPresent() {
        return find("EmbeddedKafkaBroker").isPresent();
    }

    /** Whether EmbeddedKafka starts a KRaft cluster unless it is told otherwise. */
    static boolean defaultsToKraft() {
        Optional<Class<?>> annotation = find("context.EmbeddedKafka");
        try {
            return annotation.isPresent() && (Boolean) annotation.get().getMethod("kraft").getDefaultValue();
        } catch (NoSuchMethodException e) {
            // This version has only ZooKeeper, or only KRaft.
            return brokerType().isInterface();
        }
    }

    /** The class of Spring's own bean, which a test may ask for. Without Apache Kafka's jars, just its interface. */
    static Class<?> beanType(boolean kraft) {
        String name = kraft ? "EmbeddedKafkaKraftBroker" : "EmbeddedKafkaZKBroker";
        try {
            Class<?> type = find(name).orElseGet(SpringKafka::brokerType);
            // These fail if the class needs another that is missing.
            Class.forName(type.getName(), true, type.getClassLoader()).getDeclaredMethods();
            type.getDeclaredFields();
            return type;
        } catch (ClassNotFoundException | LinkageError e) {
            return brokerType();
        }
    }

    /** Sets what EmbeddedKafkaCondition.getBroker() returns in this thread, and returns the previous value. */
    static Object swapBrokerOfCondition(Object bean) {
        Optional<Class<?>> condition = find("condition.EmbeddedKafkaCondition");
        if (condition.isEmpty()) {
            return null;
        }
        try {
            Field field = condition.get().getDeclaredField("BROKERS");
            field.setAccessible(true);
            @SuppressWarnings("unchecked")
            var brokers = (ThreadLocal<Object>) field.get(null);
            Object previous = brokers.get();
            brokers.set(bean);
            return previous;
        } catch (ReflectiveOperationException e) {
            Broker.warn("EmbeddedKafkaCondition.getBroker() returns null with this version of spring-kafka-test: " + e);
            return null;
        }
    }

    private static Class<?> brokerType() {
        return find("EmbeddedKafkaBroker").orElseThrow();
    }

    private static Optional<Class<?>> find(String name) {
        try {
            return Optional.of(Class.forName(PACKAGE + name, false, SpringKafka.class.getClassLoader()));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }
}
