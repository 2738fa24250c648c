import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bellwether.Broker;
import bellwether.EmbeddedBellwether;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The attributes of Spring's annotation, without a context and without spring-kafka-test. */
@EmbeddedBellwether(
        brokerPropertiesLocation = "classpath:broker.properties",
        brokerProperties = {"node.id=8", "port=9092", "log.dir=target/embedded-log"},
        bootstrapServersProperty = "shop.brokers")
class EmbeddedTest {
    /** Below the ports that systems hand out themselves. */
    private static final int PORT = 29_417;

    private final Broker kafka;

    EmbeddedTest(Broker kafka) {
        this.kafka = kafka;
    }

    @Test
    void theAddressIsInSystemProperties() {
        assertEquals(kafka.address(), System.getProperty("spring.embedded.kafka.brokers"));
        assertEquals(kafka.address(), System.getProperty("shop.brokers"));
    }

    @Test
    void thePropertiesOverrideTheFileAndTheFileOverridesThePartitions() throws Exception {
        try (Admin admin = Admin.create(kafka.clientConfig())) {
            var defaults = new NewTopic("orders", Optional.empty(), Optional.empty());
            assertEquals(4, admin.createTopics(List.of(defaults)).numPartitions("orders").get());
            assertEquals(8, admin.describeCluster().controller().get().id());
        }
    }

    @Test
    void theLogStaysInMemory() {
        assertFalse(Files.exists(Path.of("target/embedded-log")));
    }

    @Nested
    class WithoutTheAnnotation {
        @Test
        void sharesTheBroker(Broker inner) {
            assertSame(kafka, inner);
        }
    }

    @Nested
    @EmbeddedBellwether(value = 2, ports = {PORT, PORT + 1})
    class WithPorts {
        @Test
        void eachNodeHasItsPort(Broker inner) {
            assertEquals("localhost:" + PORT + ",localhost:" + (PORT + 1), inner.address());
        }

        @Nested
        @EmbeddedBellwether(kraft = true, brokerProperties = "listeners=PLAINTEXT://localhost:" + PORT)
        class WithKraftAndTheSamePort {
            @Test
            void getsAFreePort(Broker inner) {
                assertTrue(inner.running());
                assertNotEquals("localhost:" + PORT, inner.address());
            }
        }
    }

    @Nested
    @EmbeddedBellwether(
            kraft = true,
            brokerProperties = "listeners=EXTERNAL://localhost:" + PORT + ",CONTROLLER://localhost:0")
    class WithTheListenersOfSpringsKraftCluster {
        @Test
        void clientsGetTheExternalOne(Broker inner) {
            assertEquals("localhost:" + PORT, inner.address());
        }
    }
}
