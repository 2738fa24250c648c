import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** No commit on revocation: the consumer commits every fourth order, so a rebalance repeats the uncommitted ones. */
final class Revocation {
    public static void main(String[] args) throws InterruptedException {
        // A heartbeat reports a rebalance. The first heartbeat must come after the first order and before the fourth.
        var settings = Shop.settings(Map.of("group.id", "billing", "auto.offset.reset", "earliest",
                "enable.auto.commit", false, "max.poll.records", 1, "heartbeat.interval.ms", 500, "fetch.max.wait.ms", 20));
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("orders"), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                if (Shop.isRepaired(args)) {
                    commit(consumer);
                }
            }

            @Override
            public void onPartitionsLost(Collection<TopicPartition> partitions) {
                append("partitions-lost", partitions.toString());
            }
        });
        while (true) {
            for (var order : consumer.poll(Duration.ofMillis(100))) {
                append("charges", order.value());
                Thread.sleep(250);
                if (order.offset() % 4 == 3) {
                    commit(consumer);
                }
            }
        }
    }

    private static void commit(KafkaConsumer<String, String> consumer) {
        try {
            consumer.commitSync();
        } catch (CommitFailedException | RebalanceInProgressException failure) {
            System.err.println("the commit failed: " + failure);
        }
    }

    private static void append(String file, String line) {
        try {
            Files.writeString(Shop.FOLDER.resolve(file), line + "\n", CREATE, APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
