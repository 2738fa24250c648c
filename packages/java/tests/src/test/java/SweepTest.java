import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bellwether.BellwetherExtension;
import bellwether.Broker;
import bellwether.Fault;
import bellwether.Problem;
import bellwether.Sweep;
import bellwether.Until;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sweeps, records without a client, and what a failed test shows. */
class SweepTest {
    @Sweep(topics = {"orders", "stamps"}, exactlyOnce = "stamps", ignore = "stamp")
    void anIdempotentProducerWritesAtMostOnce(Broker kafka) {
        kafka.produce("stamps", "{\"stamp\": \"" + UUID.randomUUID() + "\"}");
        assertTrue(copies(kafka, true) <= 1);
    }

    @Test
    void aSweepFailsOnceWithItsReport() {
        var failures = ExtensionTest.run(Swept.class).getFailures();
        assertEquals(List.of("result"), failures.stream().map(one -> one.getTestIdentifier().getDisplayName()).toList());
        String report = failures.get(0).getException().getMessage();
        assertTrue(report.contains("its response was lost") && report.contains("too many"), report);
    }

    @Test
    void aSweepThatOnlyWritesInputFails() {
        var summary = ExtensionTest.run(OnlyInput.class);
        assertEquals(List.of(1L, 1L), List.of(summary.getTestsSucceededCount(), summary.getTestsFailedCount()));
    }

    @Test
    void aSweepWhoseRunsAreSkippedFails() {
        var failures = ExtensionTest.run(Skipped.class).getFailures();
        assertEquals(1, failures.size());
        assertTrue(failures.get(0).getException().getMessage().contains("JUnit skipped this run"));
    }

    @Test
    void aFailedTestShowsTheTimeLine() {
        Throwable failure = ExtensionTest.run(Failing.class).getFailures().get(0).getException();
        assertTrue(failure.getMessage().startsWith("appended-twice 0 1 k"), failure.toString());
        assertTrue(failure.getSuppressed()[0].getMessage().contains("Produce orders-0@0: it took effect"));
    }

    @Test
    void recordsAreWrittenAndReadWithoutAClient() throws Exception {
        try (Broker kafka = Broker.start()) {
            var known = kafka.awaitAsync(Until.topic("orders"), Duration.ofMinutes(1));
            assertFalse(known.isDone());
            kafka.topic("orders", 2);
            known.get();
            kafka.produce("orders", "é");
            kafka.produce("orders", 1, new byte[] {-1, 0}, null);
            kafka.produce("orders", 1, null, null, List.of(Map.entry("type", new byte[] {-1})));
            var records = kafka.records("orders", 3, Duration.ofMinutes(1));
            assertEquals("é", records.get(0).text());
            assertArrayEquals(new byte[] {-1, 0}, records.get(1).key());
            assertNull(records.get(1).value());
            assertEquals("type", records.get(2).headers().get(0).getKey());
            assertArrayEquals(new byte[] {-1}, records.get(2).headers().get(0).getValue());
            assertEquals(List.of(), kafka.requests());
        }
    }

    /** Writes one record, and returns how often the topic has it. */
    private static int copies(Broker kafka, boolean idempotent) {
        Map<String, Object> config = Map.of("bootstrap.servers", kafka.address(), "enable.idempotence", idempotent,
                "retry.backoff.ms", 1, "reconnect.backoff.ms", 1);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "k", "one"));
        }
        return kafka.records("orders").size();
    }

    @ExtendWith(BellwetherExtension.class)
    static class Swept {
        @Sweep(topics = "orders")
        void writesAtMostOnce(Broker kafka) {
            assertTrue(copies(kafka, false) <= 1, "too many");
        }
    }

    static class OnlyInput {
        @Sweep(topics = "orders", inputs = "orders")
        void writes(Broker kafka) {
            copies(kafka, false);
        }
    }

    static class Skipped {
        @RegisterExtension
        static ExecutionCondition filter = context -> context.getUniqueId().contains("invocation")
                ? ConditionEvaluationResult.disabled("a run")
                : ConditionEvaluationResult.enabled("no run");

        @Sweep(topics = "orders")
        void writes(Broker kafka) {
            copies(kafka, true);
        }
    }

    static class Failing {
        @RegisterExtension
        static BellwetherExtension bellwether = new BellwetherExtension(Broker.builder().topics("orders").verify());

        @Test
        void fails(Broker kafka) {
            kafka.fault(Fault.drop().api("Produce").after().times(1));
            copies(kafka, false);
            Problem found = kafka.verdict().application().get(0);
            assertEquals(found.why(), kafka.application().get(0).why());
            throw new AssertionError(found.kind() + " " + found.partition() + " " + found.offset() + " " + found.key());
        }
    }
}
