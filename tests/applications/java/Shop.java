import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** What the Java applications share: clients that start and retry quickly. */
final class Shop {
    static final List<String> ORDERS = List.of("order-1", "order-2", "order-3", "order-4");
    static final Path FOLDER = Path.of(System.getenv("BELLWETHER_DIR"));

    private Shop() {}

    static boolean isRepaired(String[] args) {
        return List.of(args).contains("--repaired");
    }

    static Map<String, Object> settings(Map<String, ?> own) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "bootstrap.servers", System.getenv("BELLWETHER_BOOTSTRAP"),
                "client.id", "billing",
                "retry.backoff.ms", 10,
                "reconnect.backoff.ms", 10,
                "linger.ms", 0,
                "metric.reporters", "",
                "enable.metrics.push", false));
        settings.putAll(own);
        return settings;
    }

    static KafkaProducer<String, String> newProducer(Map<String, ?> own) {
        return new KafkaProducer<>(settings(own), new StringSerializer(), new StringSerializer());
    }

    /** Writes an invoice, and returns whether it was acknowledged. */
    static boolean send(KafkaProducer<String, String> producer, String order) throws InterruptedException {
        try {
            producer.send(new ProducerRecord<>("invoices", order)).get();
            return true;
        } catch (ExecutionException failure) {
            System.err.println("no invoice for " + order + ": " + failure.getCause());
            return false;
        }
    }
}
