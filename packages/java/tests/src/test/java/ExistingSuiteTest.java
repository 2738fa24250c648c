import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Stands for an existing suite, to which the manual adds the base class. */
class ExistingSuiteTest extends WithKafka {
    @Test
    void aClientFindsTheBrokerInASystemProperty() throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", System.getProperty("kafka.bootstrap.servers"));
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "one")).get();
        }
        assertEquals(1, KAFKA.records("orders").size());
    }
}
