import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/** Starts the image with Testcontainers for Java, writes a record, and prints what it reads back. */
public final class WriteAndRead {
    private WriteAndRead() {}

    public static void main(String[] args) throws Exception {
        var image = DockerImageName.parse(args[0]);
        if (args[1].equals("KafkaContainer")) {
            try (var kafka = new KafkaContainer(image.asCompatibleSubstituteFor("apache/kafka"))) {
                kafka.start();
                writeAndRead(kafka.getBootstrapServers());
            }
        } else {
            try (var kafka = new ConfluentKafkaContainer(image.asCompatibleSubstituteFor("confluentinc/cp-kafka"))) {
                kafka.start();
                writeAndRead(kafka.getBootstrapServers());
            }
        }
    }

    private static void writeAndRead(String bootstrap) throws Exception {
        Map<String, Object> writing = Map.of("bootstrap.servers", bootstrap);
        try (var producer = new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("greetings", "hello")).get();
        }
        Map<String, Object> reading =
            Map.of("bootstrap.servers", bootstrap, "group.id", "readers", "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("greetings"));
            consumer.poll(Duration.ofMinutes(1)).forEach(record -> System.out.println("read " + record.value()));
        }
    }
}
