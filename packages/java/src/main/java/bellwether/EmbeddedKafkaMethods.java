package bellwether;

import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toList;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * The methods of Spring's EmbeddedKafkaBroker, with the same signatures and exceptions. {@link EmbeddedKafkaProxy} finds
 * the public ones by name. They use the test's own kafka-clients, from version 2.0 on.
 */
final class EmbeddedKafkaMethods {
    private static final Duration ASSIGNMENT = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Broker broker;
    private final EmbeddedOptions options;
    /** Those of the annotation and of addTopics, but not those that clients have created. */
    private final Set<String> topics = ConcurrentHashMap.newKeySet();
    private volatile int adminSeconds;

    EmbeddedKafkaMethods(Broker broker, EmbeddedOptions options) {
        this.broker = broker;
        this.options = options;
        adminSeconds = options.annotation.adminTimeout();
        options.topics().forEach(topic -> topics.add(topic.split(":")[0]));
    }

    public String getBrokersAsString() {
        return broker.preferredAddress();
    }

    public int getPartitionsPerTopic() {
        return options.annotation.partitions();
    }

    public Set<String> getTopics() {
        return new HashSet<>(topics);
    }

    public void setAdminTimeout(int seconds) {
        adminSeconds = seconds;
    }

    public void destroy() {
        broker.stop();
    }

    public void addTopics(String... names) {
        throwFirst(addTopicsWithResults(names));
    }

    public void addTopics(NewTopic... added) {
        throwFirst(addTopicsWithResults(added));
    }

    public Map<String, Exception> addTopicsWithResults(String... names) {
        short replicas = (short) options.count();
        return create(Stream.of(names)
                .distinct()
                .map(name -> new NewTopic(name, getPartitionsPerTopic(), replicas))
                .collect(toList()));
    }

    public Map<String, Exception> addTopicsWithResults(NewTopic... added) {
        Set<String> known = getTopics();
        for (NewTopic topic : added) {
            if (!known.add(topic.name())) {
                throw new IllegalArgumentException("topic already exists: " + topic);
            }
            if (topic.replicationFactor() > options.count()) {
                throw new IllegalArgumentException(
                        "Embedded kafka does not support the requested replication factor: " + topic);
            }
        }
        return create(List.of(added));
    }

    public void doWithAdmin(java.util.function.Consumer<AdminClient> action) {
        doWithAdminFunction(admin -> {
            action.accept(admin);
            return null;
        });
    }

    public <T> T doWithAdminFunction(Function<AdminClient, T> action) {
        Map<String, Object> config = broker.clientSettings(null);
        config.put("bootstrap.servers", getBrokersAsString());
        try (AdminClient admin = AdminClient.create(config)) {
            return action.apply(admin);
        }
    }

    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer) {
        consumeFromAllEmbeddedTopics(consumer, false);
    }

    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, topics.toArray(String[]::new));
    }

    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, String topic) {
        consumeFromEmbeddedTopics(consumer, topic);
    }

    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, boolean seekToEnd, String topic) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, topic);
    }

    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, String... names) {
        consumeFromEmbeddedTopics(consumer, false, names);
    }

    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd, String... names) {
        List<String> unknown = Stream.of(names).filter(name -> !topics.contains(name)).collect(toList());
        if (!unknown.isEmpty()) {
            throw new IllegalStateException("topic(s):'" + unknown + "' are not in embedded topic list");
        }
        Collection<TopicPartition> partitions = join(consumer, List.of(names));
        if (seekToEnd) {
            consumer.seekToEnd(partitions);
            // A seek is lazy, and would also skip the records that the test writes next.
            partitions.forEach(consumer::position);
        } else {
            consumer.seekToBeginning(partitions);
        }
    }

    @Override
    public String toString() {
        return "EmbeddedKafkaBroker of Bellwether at " + getBrokersAsString();
    }

    /** Subscribes, and returns the first assignment. */
    private static Collection<TopicPartition> join(Consumer<?, ?> consumer, List<String> names) {
        var assignment = new CompletableFuture<Collection<TopicPartition>>();
        consumer.subscribe(names, new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                assignment.complete(partitions);
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
        });
        long deadline = System.nanoTime() + ASSIGNMENT.toNanos();
        while (!assignment.isDone()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("Failed to be assigned partitions from the embedded topics");
            }
            consumer.poll(POLL);
        }
        return assignment.join();
    }

    /** The result for a topic that was created is null. */
    private Map<String, Exception> create(List<NewTopic> added) {
        Map<String, Exception> results = new HashMap<>();
        doWithAdmin(admin -> admin.createTopics(added)
                .values()
                .forEach((name, result) -> results.put(name, failureOf(result))));
        results.keySet().stream().filter(name -> results.get(name) == null).forEach(topics::add);
        return results;
    }

    private Exception failureOf(Future<Void> result) {
        try {
            result.get(adminSeconds, SECONDS);
            return null;
        } catch (ExecutionException | TimeoutException e) {
            return e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return e;
        }
    }

    private static void throwFirst(Map<String, Exception> results) {
        results.values().stream().filter(Objects::nonNull).findFirst().ifPresent(failure -> {
            throw new KafkaException(failure);
        });
    }
}
