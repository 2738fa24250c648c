import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bellwether.BellwetherExtension;
import bellwether.Broker;
import bellwether.EmbeddedBellwether;
import bellwether.Fault;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Runs the nested classes in turn, each with its tests in parallel, and checks the outcome. */
class ExtensionTest {
    private static final Set<Broker> SEEN = ConcurrentHashMap.newKeySet();

    @Test
    void aClassSharesOneBrokerThatIsReset() {
        assertEquals(3, run(Shared.class).getTestsSucceededCount());
        assertEquals(1, SEEN.size());
    }

    @Test
    void anInstanceFieldGivesEachTestItsOwn() {
        assertEquals(3, run(Fresh.class).getTestsSucceededCount());
        assertEquals(3, SEEN.size());
    }

    @Test
    void subclassesShareTheBrokerOfTheirBaseClassUntilTheEnd() {
        assertEquals(6, run(First.class, Second.class).getTestsSucceededCount());
        assertEquals(1, SEEN.size());
    }

    @Test
    void aClassWithItsOwnFieldStopsItsBroker() {
        assertEquals(4, run(Own.class, Later.class).getTestsSucceededCount());
    }

    @Test
    void aSpringContextOwnsItsBroker() {
        TestExecutionSummary summary = run(Cached.class, Dirty.class);
        assertEquals(List.of(), summary.getFailures().stream().map(failure -> failure.getException()).toList());
        assertEquals(2, summary.getTestsSucceededCount());
        assertEquals(1, SEEN.size());
    }

    @Test
    void aBadVerdictFailsTheTest() {
        TestExecutionSummary summary = run(Broken.class);
        assertEquals(1, summary.getTestsFailedCount());
        assertTrue(summary.getFailures().get(0).getException().getMessage().contains("was lost"));
    }

    static TestExecutionSummary run(Class<?>... classes) {
        SEEN.clear();
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
                .configurationParameter("junit.jupiter.execution.parallel.mode.classes.default", "same_thread")
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent");
        LauncherFactory.create().execute(request.build(), listener);
        assertTrue(SEEN.stream().noneMatch(Broker::running));
        return listener.getSummary();
    }

    abstract static class Untidy {
        @RepeatedTest(3)
        void leavesATopicAndAFault(Broker kafka) {
            SEEN.add(kafka);
            assertEquals(List.of(), kafka.faults());
            assertEquals(List.of(), kafka.state().get("topics"));
            kafka.topic("orders", 1);
            kafka.fault(Fault.pause());
        }
    }

    @ExtendWith(BellwetherExtension.class)
    static class Shared extends Untidy {}

    static class Fresh extends Untidy {
        @RegisterExtension
        BellwetherExtension bellwether = new BellwetherExtension();
    }

    abstract static class Base extends Untidy {
        @RegisterExtension
        static BellwetherExtension bellwether = new BellwetherExtension();
    }

    static class First extends Base {}

    static class Second extends Base {}

    static class Own extends Untidy {
        @RegisterExtension
        static BellwetherExtension bellwether = new BellwetherExtension();
    }

    static class Later {
        @Test
        void findsItStopped() {
            assertEquals(List.of(false), SEEN.stream().map(Broker::running).toList());
        }
    }

    @SpringJUnitConfig(Object.class)
    @TestPropertySource(properties = {"topic=orders", "spring.kafka.bootstrap-servers=overridden"})
    @EmbeddedBellwether(
            topics = {"${topic}", "prices:3"},
            brokerProperties = "node.id: 7",
            bootstrapServersProperty = "shop.kafka")
    static class Cached {
        @Test
        void hasTheBrokerAndItsAddress(@Autowired Broker kafka, @Autowired Environment environment) {
            SEEN.add(kafka);
            for (String name : List.of("spring.kafka.bootstrap-servers", "spring.embedded.kafka.brokers", "shop.kafka")) {
                assertEquals(kafka.address(), environment.getProperty(name));
            }
            assertEquals(List.of(7L), column(kafka, "brokers", "id").toList());
            assertEquals(List.of("orders", "prices"), column(kafka, "topics", "name").toList());
            assertEquals(List.of(2, 3), column(kafka, "topics", "partitions").map(of -> ((List<?>) of).size()).toList());
        }

        private static Stream<Object> column(Broker kafka, String table, String field) {
            return ((List<?>) kafka.state().get(table)).stream().map(row -> ((Map<?, ?>) row).get(field));
        }
    }

    @DirtiesContext
    static class Dirty extends Cached {}

    static class Broken {
        @RegisterExtension
        static BellwetherExtension bellwether =
                new BellwetherExtension(Broker.builder().binary(Path.of(System.getenv("STAND_IN"))).verify());

        @Test
        void passesByItself(Broker kafka) {
            SEEN.add(kafka);
        }
    }
}
