package bellwether.reelected;

import static bellwether.reelected.Trial.require;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;

/** A replica is away while the cleaner removes a tombstone and two markers, and then leads. Each has a topic of its own. */
final class Compaction {
    private static final List<String> TOPICS = List.of("tombstone", "abort", "commit");
    /** It has no replica that is away, so it shows the cleaner's progress on a repaired Kafka too. */
    private static final String WITNESS = "witness";
    /** A marker takes more cleanings than a tombstone, because its records must go first. */
    private static final int ROUNDS = 4;
    private static final Map<String, String> SETTINGS = Map.of(
        "log.cleanup.policy", "compact", "log.roll.ms", "200", "log.cleaner.delete.retention.ms", "500",
        "log.cleaner.min.cleanable.ratio", "0.0001", "log.cleaner.backoff.ms", "200",
        "transaction.state.log.replication.factor", "1", "transaction.state.log.min.isr", "1", "transaction.state.log.num.partitions", "1");

    private Compaction() { }

    /** In the control, delete.retention.ms is a day. */
    static boolean harms(boolean control) throws Exception {
        try (var cluster = new Cluster(2, SETTINGS);
             var plain = cluster.producer(Map.of());
             var aborting = cluster.producer(Map.of("transactional.id", "aborting"));
             var committing = cluster.producer(Map.of("transactional.id", "committing"))) {
            // The transaction coordinator must be on the broker that stays.
            cluster.start(0);
            aborting.initTransactions();
            committing.initTransactions();
            cluster.start(1);
            cluster.create(WITNESS, Map.of(), 0);
            for (String topic : TOPICS) {
                cluster.create(topic, control ? Map.of("delete.retention.ms", "86400000") : Map.of(), 1, 0);
            }
            send(plain, "tombstone", "deleted", "value");
            aborting.beginTransaction();
            send(aborting, "abort", "aborted", "value");
            committing.beginTransaction();
            send(committing, "commit", "replaced", "value");

            cluster.stop(1);
            send(plain, "tombstone", "deleted", null);
            aborting.abortTransaction();
            committing.commitTransaction();
            send(plain, "commit", "replaced", "later value");
            awaitCleaner(cluster, plain);

            cluster.start(1);
            aborting.beginTransaction();
            send(aborting, "abort", "committed", "value");
            aborting.commitTransaction();
            Cluster.await("the next transaction has committed", () -> keys(cluster, "abort").contains("committed"));
            boolean differs = false;
            for (String topic : TOPICS) {
                differs |= differsAfterElection(cluster, plain, topic);
            }
            return differs;
        }
    }

    private static void awaitCleaner(Cluster cluster, KafkaProducer<String, String> producer) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            send(producer, WITNESS, "deleted", null);
            Cluster.await("the cleaner has removed a later tombstone", () -> {
                // Only a new record ends a segment.
                for (String topic : TOPICS) {
                    send(producer, topic, "filler", "value");
                }
                send(producer, WITNESS, "filler", "value");
                return !read(cluster, WITNESS).containsKey("deleted");
            });
        }
    }

    private static boolean differsAfterElection(Cluster cluster, KafkaProducer<String, String> producer, String topic) throws Exception {
        Cluster.await(topic + ": broker 1 is in the ISR", () -> cluster.partition(topic).isr().size() == 2);
        Set<String> before = keys(cluster, topic);
        cluster.admin.electLeaders(ElectionType.PREFERRED, Set.of(new TopicPartition(topic, 0))).all().get();
        Cluster.await(topic + ": broker 1 leads", () -> cluster.partition(topic).leader().id() == 1);
        // Once this is acknowledged, the new leader's high watermark is at its log end.
        send(producer, topic, "filler", "value");
        Set<String> after = keys(cluster, topic);
        System.out.println("  " + topic + ": read_committed got the keys " + before + " from broker 0, and gets " + after);
        return !after.equals(before);
    }

    private static Set<String> keys(Cluster cluster, String topic) throws Exception {
        Map<String, String> values = read(cluster, topic);
        values.values().removeIf(Objects::isNull);
        return values.keySet();
    }

    /** The last value of each key, up to the last stable offset. */
    private static Map<String, String> read(Cluster cluster, String topic) throws Exception {
        var partition = new TopicPartition(topic, 0);
        Map<String, String> values = new TreeMap<>();
        try (var consumer = cluster.consumer(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest", "fetch.max.wait.ms", 50))) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            require(Cluster.within(60, () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.put(record.key(), record.value()));
                return consumer.position(partition) >= end;
            }), "a consumer reaches the end of " + topic);
        }
        return values;
    }

    private static void send(KafkaProducer<String, String> producer, String topic, String key, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, key, value)).get();
    }
}
