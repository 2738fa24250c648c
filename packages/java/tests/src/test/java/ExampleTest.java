import bellwether.BellwetherExtension;
import bellwether.Broker;
import bellwether.Fault;
import bellwether.Until;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ExampleTest {
    @RegisterExtension
    static BellwetherExtension bellwether = new BellwetherExtension(Broker.builder().topics("orders"));

    @Test
    void theProducerRetries(Broker kafka) throws Exception {
        var fault = kafka.fault(Fault.error("NOT_ENOUGH_REPLICAS").api("Produce").times(2));
        Map<String, Object> config = Map.of("bootstrap.servers", kafka.address());
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "one")).get();
        }
        kafka.await(Until.struck(fault, 2));
    }
}
