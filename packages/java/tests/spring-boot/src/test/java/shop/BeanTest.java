package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import bellwether.BellwetherException;
import bellwether.Broker;
import bellwether.EmbeddedBellwether;
import bellwether.Until;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.kafka.test.condition.EmbeddedKafkaCondition;
import org.springframework.kafka.test.utils.KafkaTestUtils;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.test.util.ReflectionTestUtils;

/** The bean EmbeddedKafkaBroker. */
class BeanTest {
    @Nested
    @SpringJUnitConfig(Object.class)
    @EmbeddedBellwether(topics = "${topic:orders}", partitions = 3)
    class WithAContext {
        @Autowired EmbeddedKafkaBroker embedded;
        @Autowired Broker kafka;

        @Test
        void itHasSpringsNameAndTheBrokersAddress(@Autowired ApplicationContext context) {
            assertSame(embedded, context.getBean(EmbeddedKafkaBroker.BEAN_NAME));
            assertEquals(kafka.address(), KafkaTestUtils.producerProps(embedded).get("bootstrap.servers"));
            assertEquals(kafka.address(), System.getProperty(EmbeddedKafkaBroker.SPRING_EMBEDDED_KAFKA_BROKERS));
        }

        @Test
        void aConsumerStartsAtTheBeginning() {
            kafka.produce("orders", "earlier");
            try (var consumer = consumer("beginning")) {
                embedded.consumeFromAnEmbeddedTopic(consumer, "orders");
                assertEquals("earlier", KafkaTestUtils.getSingleRecord(consumer, "orders").value());
            }
        }

        @Test
        void aConsumerCanStartAtTheEndOfAnAddedTopic() {
            embedded.addTopics("prices");
            kafka.produce("prices", "earlier");
            try (var consumer = consumer("end")) {
                embedded.consumeFromAnEmbeddedTopic(consumer, true, "prices");
                kafka.produce("prices", "later");
                assertEquals("later", KafkaTestUtils.getSingleRecord(consumer, "prices").value());
                assertEquals(3, consumer.assignment().size());
            }
        }

        @Test
        void mistakesGetSpringsExceptions() {
            assertThrows(KafkaException.class, () -> embedded.addTopics("orders"));
            assertThrows(IllegalArgumentException.class, () -> embedded.addTopics(new NewTopic("orders", 1, (short) 1)));
            assertThrows(IllegalArgumentException.class, () -> embedded.addTopics(new NewTopic("big", 1, (short) 2)));
            assertThrows(IllegalStateException.class, () -> embedded.consumeFromAnEmbeddedTopic(null, "unknown"));
        }

        private Consumer<String, String> consumer(String group) {
            String address = embedded.getBrokersAsString();
            Map<String, Object> config = Map.of("bootstrap.servers", address, "group.id", group, "fetch.max.wait.ms", 10);
            return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        }
    }

    @Nested
    @EmbeddedBellwether(topics = "orders", kraft = true)
    class WithoutAContext {
        @Test
        void aParameterAndTheConditionHaveIt(EmbeddedKafkaBroker embedded) {
            assertSame(embedded, EmbeddedKafkaCondition.getBroker());
            assertEquals(2, embedded.getPartitionsPerTopic());
        }

        @Test
        void eachAddedTopicHasAResult(EmbeddedKafkaBroker embedded) {
            Map<String, Exception> results = embedded.addTopicsWithResults("orders", "prices");
            assertInstanceOf(TopicExistsException.class, results.get("orders").getCause());
            assertNull(results.get("prices"));
            assertEquals(Set.of("orders", "prices"), embedded.getTopics());
        }

        @Test
        void thereIsNoClusterInThisJvm(EmbeddedKafkaKraftBroker embedded) {
            assertThrows(UnsupportedOperationException.class, embedded::getCluster);
        }
    }

    /** By reflection, because Spring Boot 4 has no such bean. */
    @Nested
    @EmbeddedBellwether
    class InPlaceOfZooKeeper {
        @Test
        void aKafkaServerStopsAndStartsItsNode(EmbeddedKafkaBroker embedded, Broker kafka) {
            assumeFalse(embedded instanceof EmbeddedKafkaKraftBroker);
            Object server = ReflectionTestUtils.invokeMethod(embedded, "getKafkaServer", 0);
            ReflectionTestUtils.invokeMethod(server, "shutdown");
            assertThrows(BellwetherException.class, () -> kafka.await(Until.ready().node(1), Duration.ofMillis(50)));
            ReflectionTestUtils.invokeMethod(server, "startup");
            kafka.await(Until.ready().node(1));
        }
    }
}
