import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bellwether.BellwetherException;
import bellwether.Broker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The seed file, records that match, and several listeners. */
class OptionsTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required "
            + "username=\"app\" password=\"secret\" user_app=\"secret\";";

    @Test
    void aSeedFileIsAppliedAgainAfterAReset(@TempDir Path directory) throws IOException {
        Path seed = directory.resolve("seed.yaml");
        Files.writeString(seed, "topics: [{name: orders, records: [{key: k, value: v}]}]");
        try (Broker kafka = Broker.builder().seedFile(seed).start()) {
            kafka.produce("orders", "more");
            kafka.reset();
            assertEquals(1, kafka.records("orders").size());
        }
    }

    @Test
    void recordsAreChosenByKeyAndByText() {
        try (Broker kafka = Broker.builder().topics("orders").start()) {
            kafka.produce("orders", 0, "a&b".getBytes(UTF_8), "not paid".getBytes(UTF_8));
            kafka.produce("orders", 0, "a&b c".getBytes(UTF_8), "is paid".getBytes(UTF_8));
            assertEquals(0, kafka.records("orders", 1, LONG, "a&b", null).get(0).offset());
            assertEquals(1, kafka.records("orders", 1, LONG, null, "is paid").get(0).offset());
            assertEquals(List.of(), kafka.records("orders", 0, LONG, "a&b", "is paid"));
        }
    }

    @Test
    void theClientSettingsNameTheListenerWithTheirProtocol() {
        try (Broker kafka = withListeners("IN:SASL_PLAINTEXT,OUT:PLAINTEXT")) {
            assertEquals(List.of("IN", "OUT"), List.copyOf(kafka.listeners().keySet()));
            assertEquals(kafka.listeners().get("OUT"), kafka.clientConfig().get("bootstrap.servers"));
        }
    }

    @Test
    void theClientSettingsFailIfNoListenerHasTheirProtocol() {
        try (Broker kafka = withListeners("IN:SASL_PLAINTEXT,OUT:SASL_PLAINTEXT")) {
            String message = assertThrows(BellwetherException.class, kafka::clientConfig).getMessage();
            assertTrue(message.contains("imply PLAINTEXT") && message.contains("OUT has SASL_PLAINTEXT"), message);
        }
    }

    private static Broker withListeners(String protocols) {
        return Broker.builder()
                .config("listeners", "IN://127.0.0.1:0,OUT://127.0.0.1:0")
                .config("listener.security.protocol.map", protocols + ",CONTROLLER:PLAINTEXT")
                .config("inter.broker.listener.name", "OUT")
                .config("sasl.enabled.mechanisms", "PLAIN")
                .config("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .config("listener.name.in.plain.sasl.jaas.config", LOGIN)
                .config("listener.name.out.plain.sasl.jaas.config", LOGIN)
                .start();
    }
}
