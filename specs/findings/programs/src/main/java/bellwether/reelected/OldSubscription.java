package bellwether.reelected;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;

/** A late heartbeat brings back an earlier subscription of Kafka's own consumer. */
final class OldSubscription {
    /** The late heartbeat must arrive within the assignment interval. Its default of a second is too short for a busy machine. */
    private static final Map<String, String> SETTINGS =
        Map.of("group.consumer.assignment.interval.ms", "10000", "offsets.topic.replication.factor", "1", "offsets.topic.num.partitions", "1");

    private OldSubscription() { }

    /** In the control, the delayed heartbeat never arrives. */
    static boolean harms(boolean control) throws Exception {
        try (var cluster = new Cluster(1, SETTINGS)) {
            cluster.start(0);
            cluster.create("old", Map.of(), 0);
            cluster.create("new", Map.of(), 0);
            try (var consumer = cluster.consumer(Map.of("group.id", "g", "group.protocol", "consumer", "request.timeout.ms", 5_000))) {
                cluster.toBroker.delayed = ApiKeys.CONSUMER_GROUP_HEARTBEAT;
                consumer.subscribe(List.of("old"));
                Cluster.await("a consumer subscribes to old, and its heartbeat is delayed", () -> !has(consumer, "old") && cluster.toBroker.holdsRequest());
                consumer.subscribe(List.of("new"));
                cluster.toBroker.delayed = null;
                Cluster.await("it subscribes to new, and gets that topic", () -> has(consumer, "new"));
                if (!control) {
                    cluster.toBroker.release();
                    System.out.println("  the delayed heartbeat arrives");
                }
                boolean staysWrong = Cluster.within(25, () -> !has(consumer, "new")) && !Cluster.within(30, () -> has(consumer, "new"));
                System.out.println("  its subscription is " + consumer.subscription() + ", and its assignment " + consumer.assignment());
                return staysWrong;
            }
        }
    }

    private static boolean has(KafkaConsumer<String, String> consumer, String topic) {
        consumer.poll(Duration.ofMillis(20));
        return consumer.assignment().contains(new TopicPartition(topic, 0));
    }
}
