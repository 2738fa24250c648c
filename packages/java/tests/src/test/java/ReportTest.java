import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import bellwether.BellwetherExtension;
import bellwether.Broker;
import bellwether.EmbeddedBellwether;
import bellwether.ReportOnFailure;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Runs nested classes that fail, and checks what their failures show. */
class ReportTest {
    @Test
    void theExtensionAddsTheReport() {
        assertNamesTheTypo(reportOf(WithExtension.class));
    }

    @Test
    void aSpringTestGetsTheReportOfItsOwnTimeBeforeItsContextCloses() {
        String report = reportOf(WithContext.class);
        assertNamesTheTypo(report);
        assertFalse(report.contains("pricse"), report);
    }

    @Test
    void theAnnotationAddsTheReportWithoutAContext() {
        assertNamesTheTypo(reportOf(WithoutContext.class));
    }

    @Test
    void aBaseClassGetsTheReportOfEachTestsOwnTime() {
        String report = reportOf(WithBaseClass.class);
        assertNamesTheTypo(report);
        assertFalse(report.contains("pricse"), report);
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aVariableKeepsTheBrokerAfterAFailureButNotAfterASkip() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "ReportTest$Kept").redirectErrorStream(true);
        command.environment().putAll(Map.of("BELLWETHER_KEEP", "1", "CLASSPATH", System.getProperty("java.class.path")));
        Process tests = command.start();
        try {
            var output = tests.inputReader().lines();
            String line = output.filter(it -> it.startsWith("BELLWETHER_KEEP")).findFirst().orElseThrow();
            URI page = URI.create(line.replaceAll(".* (http\\S+) .*", "$1"));
            assertFalse(tests.waitFor(300, TimeUnit.MILLISECONDS));
            try (var state = page.resolve("/state").toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                assertTrue(new String(state.readAllBytes(), UTF_8).contains("of-the-failed-test"));
            }
        } finally {
            tests.destroy();
        }
    }

    private static String reportOf(Class<?> tests) {
        Throwable failure = ExtensionTest.run(tests).getFailures().get(0).getException();
        assertEquals("no order", failure.getMessage());
        assertEquals(1, failure.getSuppressed().length);
        return failure.getSuppressed()[0].getMessage();
    }

    private static void assertNamesTheTypo(String report) {
        assertTrue(report.startsWith("Kafka report:\n") && report.contains("odrers"), report);
    }

    private static void askFor(Broker kafka, String topic) {
        Map<String, Object> config = Map.of("bootstrap.servers", kafka.address(), "allow.auto.create.topics", false);
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            assertEquals(List.of(), consumer.partitionsFor(topic));
        }
    }

    private static void failWithATypo(Broker kafka) {
        askFor(kafka, "odrers");
        fail("no order");
    }

    static class WithExtension {
        @RegisterExtension
        static BellwetherExtension bellwether = new BellwetherExtension(Broker.builder().topics("orders"));

        @Test
        void fails(Broker kafka) {
            failWithATypo(kafka);
        }
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedBellwether(topics = {"orders", "prices"})
    @DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
    static class WithContext {
        @BeforeAll
        static void makeAnEarlierMistake(@Autowired Broker kafka) {
            askFor(kafka, "pricse");
        }

        @Test
        void fails(@Autowired Broker kafka) {
            failWithATypo(kafka);
        }
    }

    @EmbeddedBellwether(topics = "orders")
    static class WithoutContext {
        @Test
        void fails(Broker kafka) {
            failWithATypo(kafka);
        }
    }

    @ReportOnFailure
    abstract static class Base {
        static final Broker KAFKA = Broker.builder().topics("orders", "prices").start();
    }

    static class WithBaseClass extends Base {
        @BeforeAll
        static void makeAnEarlierMistake() {
            askFor(KAFKA, "pricse");
        }

        @Test
        void fails() {
            failWithATypo(KAFKA);
        }

        @AfterAll
        static void stop() {
            KAFKA.stop();
        }
    }

    @EmbeddedBellwether
    static class Skips {
        @Test
        void skips() {
            abort();
        }
    }

    static class Kept {
        @RegisterExtension
        static BellwetherExtension bellwether = new BellwetherExtension();

        public static void main(String[] args) {
            ExtensionTest.run(Skips.class);
            ExtensionTest.run(Kept.class);
        }

        @Test
        void fails(Broker kafka) {
            kafka.topic("of-the-failed-test", 1);
            fail("no order");
        }
    }
}
