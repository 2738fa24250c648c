import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bellwether.BellwetherException;
import bellwether.Broker;
import bellwether.Fault;
import bellwether.Until;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;

class BrokerTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    /** Of 127.0.0.0/8, macOS has only the first address. Containers often lack IPv6. */
    private static final String OTHER_HOST = OS.MAC.isCurrentOs() ? "[::1]" : "127.0.0.2";
    private static final String OTHER_LISTENER = "PLAINTEXT://" + OTHER_HOST + ":0";

    @Test
    void aClientWritesAndReadsBehindTheProxy() throws Exception {
        try (Broker real = Broker.builder().topics("orders").verify().start();
                Broker kafka = Broker.builder().proxy(real.address()).start()) {
            kafka.fault(Fault.drop().api("Produce").after().times(1));
            Map<String, Object> config = Map.of(
                    "bootstrap.servers", kafka.address(), "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10);
            try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
                    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                assertEquals(0, producer.send(new ProducerRecord<>("orders", "one")).get().offset());
                consumer.assign(List.of(new TopicPartition("orders", 0)));
                assertEquals("one", consumer.poll(LONG).iterator().next().value());
            }
            assertEquals(1, kafka.faults().get(0).struck());
            assertTrue(real.verdict().events() > 0);
        }
    }

    @Test
    void threeNodesReplicateAndFailOver() {
        try (Broker kafka = Broker.builder().nodes(3).topics("orders").start()) {
            kafka.await(Until.inSync("orders").replicas(3), LONG);
            var kill = kafka.fault(Fault.kill().topic("orders"));
            kafka.await(Until.leader("orders"), LONG);
            kafka.clear(kill);
            kafka.await(Until.ready().node(kill.node().orElseThrow()), LONG);
        }
    }

    @Test
    void aWaitDoesNotBlockOtherThreads() {
        try (Broker kafka = Broker.start()) {
            var waiting = CompletableFuture.runAsync(() -> kafka.await(Until.topic("late"), LONG));
            assertEquals(504, fails("late", () -> kafka.await(Until.topic("late"), Duration.ofMillis(50))).status());
            kafka.topic("late", 2, 1, Map.of("retention.ms", "1000"));
            waiting.join();
        }
    }

    @Test
    void errorsHaveTheBrokersText() {
        Broker kafka = Broker.start();
        assertEquals(400, fails("topic", () -> kafka.fault(Fault.count().with("topik", "orders"))).status());
        kafka.stop();
        kafka.stop();
        fails("has stopped", kafka::clear);
    }

    @Test
    void stringsAndNumbersComeBackUnchanged() {
        try (Broker kafka = Broker.start()) {
            String echo = kafka.fault(Fault.count().clientId("\"é\\🐑").probability(0.25)).toString();
            assertTrue(echo.contains("\"\\u0022é\\u005c🐑\"") && echo.contains(":0.25"), echo);
        }
    }

    @Test
    void aFailedStartSaysWhy() {
        fails("num.partitions", Broker.builder().config("num.partitons", 2)::start);
        fails("BELLWETHER_BINARY", Broker.builder().binary(Path.of("./missing"))::start);
    }

    @Test
    void theUsersAddressesWin() {
        var builder = Broker.builder().nodes(2).config("listeners", OTHER_LISTENER);
        try (Broker kafka = builder.args("--control=" + OTHER_HOST + ":0", "--test-timeouts").start()) {
            String hosts = (kafka.address() + "," + kafka.control()).replaceAll(":\\d+(,|$)", " ");
            assertEquals((OTHER_HOST + " ").repeat(3), hosts);
        }
    }

    @Test
    void whatChecksNothingWarnsOnce() {
        var builder = Broker.builder().topics("orders").verify().config("listeners", OTHER_LISTENER);
        var warnings = new Warnings();
        try (warnings; Broker kafka = builder.args("--listen=127.0.0.1:0").start()) {
            kafka.await(Until.consumed("nobody", "orders"));
            kafka.clear(kafka.fault(Fault.drop().topic("cleared")));
            kafka.fault(Fault.drop().topic("judged"));
            kafka.verdict();
            kafka.fault(Fault.drop().topic("reset"));
            kafka.reset();
            kafka.fault(Fault.drop().topic("stopped"));
        }
        var words = List.of("--listen overrides", "'nobody'", "'cleared'", "'judged'", "'reset'", "'stopped'");
        assertLinesMatch(words.stream().map(word -> ".*" + word + ".*").toList(), warnings.seen);
    }

    @Test
    void theJvmsProxyIsIgnored() {
        ProxySelector usual = ProxySelector.getDefault();
        URI proxy = URI.create(System.getenv("HTTP_PROXY"));
        ProxySelector.setDefault(ProxySelector.of(new InetSocketAddress(proxy.getHost(), proxy.getPort())));
        try (Broker kafka = Broker.start()) {
            assertTrue(kafka.state().containsKey("topics"));
        } finally {
            ProxySelector.setDefault(usual);
        }
    }

    @Test
    void aBadVerdictFailsResetAndStop() {
        Broker kafka = Broker.builder().binary(Path.of(System.getenv("STAND_IN"))).verify().start();
        assertEquals("orders", kafka.verdict().notGuaranteed().get(0).topic());
        assertEquals(3, kafka.verdict().lost().get(0).records());
        assertThrows(AssertionError.class, kafka::reset);
        assertTrue(assertThrows(AssertionError.class, kafka::stop).getMessage().contains("\"é\" was lost"));
        assertFalse(kafka.running());
        assertTrue(kafka.log().contains("last line"));
        assertTrue(kafka.log().endsWith("stopped cleanly\n"));
    }

    @Test
    void aBinaryOfAnotherVersionIsRefused() {
        Path standIn = Path.of(System.getenv("STAND_IN"));
        fails("is version 0.1.0;", Broker.builder().binary(standIn).args("--version-field=version=0.1.0")::start);
        fails("is an older build;", Broker.builder().binary(standIn).args("--version-field=")::start);
    }

    @Test
    @DisabledIfEnvironmentVariable(named = "BELLWETHER_BINARY", matches = ".+")
    void theBinaryIsUnpackedIntoAPrivateFolder() throws Exception {
        Broker.start().stop();
        Path cache = Path.of(System.getenv("XDG_CACHE_HOME"), "bellwether");
        if (!OS.WINDOWS.isCurrentOs()) {
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(cache)));
        }
        assertEquals(1, cache.toFile().list().length);
    }

    private static BellwetherException fails(String text, Executable call) {
        BellwetherException error = assertThrows(BellwetherException.class, call);
        assertTrue(error.getMessage().contains(text), error.getMessage());
        return error;
    }
}
