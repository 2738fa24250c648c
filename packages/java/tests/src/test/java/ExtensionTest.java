import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import bellwether.BellwetherExtension;
import bellwether.Broker;
import bellwether.Fault;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the nested classes, each with its tests in parallel, and checks the outcome. */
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
    void aBadVerdictFailsTheTest() {
        TestExecutionSummary summary = run(Broken.class);
        assertEquals(1, summary.getTestsFailedCount());
        assertTrue(summary.getFailures().get(0).getException().getMessage().contains("was lost"));
    }

    private static TestExecutionSummary run(Class<?> tests) {
        SEEN.clear();
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(tests))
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
