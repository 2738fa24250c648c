import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bellwether.BellwetherException;
import bellwether.Broker;
import bellwether.EmbeddedBellwether;
import bellwether.Fault;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

class SecurityTest {
    @Test
    void aClientLogsInOverTls() throws Exception {
        var builder = Broker.builder().topics("orders").tls().sasl("PLAIN").user("app", "se\"cr\\et;\n1").user("other", "2");
        Path certificates;
        try (Broker kafka = builder.start()) {
            certificates = kafka.certificates().orElseThrow();
            write(kafka.clientConfig());
            assertTrue(kafka.acls().stream().anyMatch(acl -> acl.principal().equals("User:app") && acl.name().equals("orders")));
            kafka.fault(Fault.withdrawPermission().user("app").topic("orders").operation("Write"));
            assertInstanceOf(TopicAuthorizationException.class, refusal(kafka.clientConfig()));
            kafka.fault(Fault.expireCredential().user("other"));
            assertInstanceOf(SaslAuthenticationException.class, refusal(kafka.clientConfig("other")));
            assertThrows(BellwetherException.class, () -> kafka.clientConfig("nobody"));
        }
        assertFalse(Files.exists(certificates));
    }

    /** Windows passes all arguments as one line, in which these characters are special. */
    @Test
    void quotesAndBackslashesReachTheBroker() throws Exception {
        var passwords = List.of("a\"b", "a\\\"b c", "\"a b\"", "a b\\", "a\\\\", "%PATH% ^&<");
        var builder = Broker.builder().topics("orders").sasl("PLAIN");
        passwords.forEach(password -> builder.user("user" + passwords.indexOf(password), password));
        try (Broker kafka = builder.start()) {
            for (int i = 0; i < passwords.size(); i++) {
                write(kafka.clientConfig("user" + i));
            }
            assertEquals(passwords.size(), kafka.records("orders").size());
        }
    }

    @Test
    void theUsersCertificatesStay(@TempDir Path own) throws Exception {
        try (Broker kafka = Broker.builder().topics("orders").tls(own).start()) {
            write(kafka.clientConfig());
        }
        assertTrue(Files.exists(own.resolve("ca.pem")));
    }

    @Test
    void aProxyWithALoginGetsAToken(@TempDir Path folder) throws Exception {
        Path login = Files.writeString(
                folder.resolve("login.properties"),
                "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=app\nsasl.password=secret\n");
        try (Broker real = Broker.builder().sasl("PLAIN").user("app", "secret").start();
                Broker kafka = Broker.builder().proxy(real.address()).args("--command-config=" + login).start()) {
            assertEquals(List.of(), kafka.faults());
            var stranger = URI.create("http://" + kafka.control() + "/state").toURL().openConnection(Proxy.NO_PROXY);
            assertEquals(401, ((HttpURLConnection) stranger).getResponseCode());
        }
    }

    @Test
    void callsCarryTheControlToken() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), WithToken.class.getName());
        command.redirectErrorStream(true).environment().put("BELLWETHER_CONTROL_TOKEN", " secret\n");
        assertEquals("[] 401", new String(command.start().getInputStream().readAllBytes(), UTF_8).lines().reduce("", (a, b) -> b));
    }

    @Nested
    @DirtiesContext
    @SpringJUnitConfig(Object.class)
    @EmbeddedBellwether(topics = "orders", tls = true, sasl = "SCRAM-SHA-256", users = "app:${password:se:cret}")
    class WithSpring {
        @Test
        void theEnvironmentHasTheSettings(@Autowired Broker kafka, @Autowired Environment environment) throws Exception {
            write(kafka.clientConfig());
            assertEquals("SASL_SSL", environment.getProperty("spring.kafka.security.protocol"));
            String login = environment.getRequiredProperty("spring.kafka.properties.sasl.jaas.config");
            assertTrue(login.endsWith("username=\"app\" password=\"se:cret\";"), login);
        }
    }

    private static void write(Map<String, Object> config) throws InterruptedException, ExecutionException {
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "one")).get();
        }
    }

    private static Throwable refusal(Map<String, Object> config) {
        config.put("enable.idempotence", false);
        return assertThrows(ExecutionException.class, () -> write(config)).getCause();
    }

    /** A JVM cannot change its own environment. Prints the answer to a call, and the status of one without the token. */
    static final class WithToken {
        public static void main(String[] args) throws IOException {
            try (Broker kafka = Broker.start()) {
                var stranger = URI.create("http://" + kafka.control() + "/faults").toURL().openConnection(Proxy.NO_PROXY);
                System.out.println(kafka.faults() + " " + ((HttpURLConnection) stranger).getResponseCode());
            }
        }
    }
}
