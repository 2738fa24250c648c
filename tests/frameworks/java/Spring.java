import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.messaging.handler.annotation.SendTo;

/** Spring for Apache Kafka, without Spring Boot: a listener whose result is forwarded to another topic. */
@Configuration(proxyBeanMethods = false)
@EnableKafka
class Spring {
    private static final String BOOTSTRAP = System.getenv("BELLWETHER_BOOTSTRAP");

    public static void main(String[] args) {
        var billing = List.of(args).contains("--repaired") ? WaitingBilling.class : Billing.class;
        new AnnotationConfigApplicationContext(Spring.class, billing).registerShutdownHook();
    }

    @Bean
    KafkaTemplate<String, String> template() {
        Map<String, Object> settings = Map.of("bootstrap.servers", BOOTSTRAP);
        return new KafkaTemplate<>(
                new DefaultKafkaProducerFactory<>(settings, new StringSerializer(), new StringSerializer()));
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
            KafkaTemplate<String, String> template) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", BOOTSTRAP, "auto.offset.reset", "earliest", "heartbeat.interval.ms", 100);
        var containers = new ConcurrentKafkaListenerContainerFactory<String, String>();
        containers.setConsumerFactory(
                new DefaultKafkaConsumerFactory<>(settings, new StringDeserializer(), new StringDeserializer()));
        containers.setReplyTemplate(template);
        return containers;
    }
}

class Billing {
    @KafkaListener(groupId = "billing", topics = "orders")
    @SendTo("invoices")
    String invoice(String order) {
        return order;
    }
}

/** Returns only once Kafka has the invoice. If the write fails, the container delivers the order again. */
record WaitingBilling(KafkaTemplate<String, String> template) {
    @KafkaListener(groupId = "billing", topics = "orders")
    void invoice(String order) {
        template.send("invoices", order).join();
    }
}
