import static org.junit.jupiter.api.Assertions.assertEquals;

import bellwether.Broker;
import bellwether.Until;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** A consumer that outlives a test, as the listeners of a cached Spring context do. */
class ListenerTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final List<String> received = new CopyOnWriteArrayList<>();
    private final AtomicBoolean listening = new AtomicBoolean(true);

    @Test
    void receivesEachRecordOnceAcrossAReset() throws Exception {
        try (Broker kafka = Broker.builder().topics("orders").start()) {
            var listener = CompletableFuture.runAsync(() -> listen(kafka.address()));
            try {
                // With two records, the listener's position is beyond the end of the new log, and it starts over.
                send(kafka, "one", "two");
                kafka.reset();
                send(kafka, "three");
            } finally {
                listening.set(false);
                listener.join();
            }
        }
        assertEquals(List.of("one", "two", "three"), received);
    }

    private static void send(Broker kafka, String... values) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", kafka.address());
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>("orders", value)).get();
            }
        }
        kafka.await(Until.consumed("listeners", "orders"), LONG);
    }

    private void listen(String address) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers", address,
                "group.id", "listeners",
                "auto.offset.reset", "earliest",
                "enable.auto.commit", false,
                "fetch.max.wait.ms", 10);
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (listening.get()) {
                var records = consumer.poll(Duration.ofMillis(50));
                records.forEach(record -> received.add(record.value()));
                try {
                    if (!records.isEmpty()) {
                        consumer.commitSync();
                    }
                } catch (KafkaException e) {
                    // Like a listener container, it goes on polling.
                }
            }
        }
    }
}
