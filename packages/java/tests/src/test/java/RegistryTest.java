import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bellwether.BellwetherException;
import bellwether.Broker;
import bellwether.Decoded;
import bellwether.EmbeddedBellwether;
import bellwether.Fault;
import bellwether.KafkaRecord;
import bellwether.Sweep;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** The Schema Registry. A sweep that injects no fault fails. */
class RegistryTest {
    @Test
    void theRegistryTakesFaultsAndDecodesRecords() throws IOException {
        try (Broker kafka = Broker.builder().topics("orders").schemaRegistry().start()) {
            kafka.fault(Fault.registryError().subject("orders-value").code(503).times(1));
            assertEquals(503, register(kafka.schemaRegistryUrl()));
            assertEquals(200, register(kafka.clientProperties().getProperty("schema.registry.url")));
            int id = registeredId(kafka.schemaRegistryUrl());
            kafka.produce("orders", 0, framed(id, -128), framed(id, 14));
            KafkaRecord record = kafka.records("orders").get(0);
            Decoded value = record.decodedValue();
            assertEquals(List.of(id, "AVRO", "7"), List.of(value.schemaId(), value.schemaType(), value.text()));
            assertNotNull(record.decodedKey().error());
        }
    }

    @Test
    void theRegistryIsOffByDefault() {
        try (Broker kafka = Broker.start()) {
            assertThrows(BellwetherException.class, kafka::schemaRegistryUrl);
        }
    }

    @Sweep(nodes = 1, schemaRegistry = true)
    void aSweepReachesTheRegistry(Broker kafka) {
        assertTrue(register(kafka.schemaRegistryUrl()) == 200 || register(kafka.schemaRegistryUrl()) == 200);
    }

    @Nested
    @SpringJUnitConfig(Object.class)
    @EmbeddedBellwether(schemaRegistry = true)
    class WithSpring {
        @Value("${spring.kafka.properties.schema.registry.url}") String url;
        @Value("${spring.kafka.producer.properties.schema.registry.url}") String producerUrl;

        @Sweep(nodes = 1)
        void theContextHasTheUrl() {
            assertEquals(url, producerUrl);
            assertTrue(register(url) == 200 || register(url) == 200);
        }
    }

    private static byte[] framed(int id, int data) {
        return ByteBuffer.allocate(6).put((byte) 0).putInt(id).put((byte) data).array();
    }

    private static int registeredId(String url) throws IOException {
        try (var version = URI.create(url + "/subjects/orders-value/versions/1").toURL().openStream()) {
            return Integer.parseInt(new String(version.readAllBytes(), UTF_8).replaceAll(".*\"id\":(\\d+).*", "$1"));
        }
    }

    /** Returns the HTTP status, or 0 without a response. */
    private static int register(String url) {
        try {
            var request = (HttpURLConnection) URI.create(url + "/subjects/orders-value/versions").toURL().openConnection();
            request.setRequestProperty("Content-Type", "application/json");
            request.setDoOutput(true);
            request.getOutputStream().write("{\"schema\": \"\\\"int\\\"\"}".getBytes(UTF_8));
            return request.getResponseCode();
        } catch (IOException e) {
            return 0;
        }
    }
}
