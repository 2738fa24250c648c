package bellwether.kafkatests;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs a class of tests on Apache Kafka's own servers, in an isolated JVM with our agent. The arguments are the {@code -javaagent} flag
 * and the class. It prints how many tests passed, and exits with 1 unless all did.
 */
public final class Traced {
    private Traced() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = System.getProperty("java.class.path");
        var command = Pool.isolated(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx3G", arguments[0], "-cp", classPath, Tests.class.getName(), arguments[1]);
        System.exit(new ProcessBuilder(command).inheritIO().start().waitFor());
    }

    /** The isolated JVM. */
    public static final class Tests {
        private static final int STACK_LINES = 5;

        private Tests() {}

        public static void main(String[] arguments) {
            PrintWriter results = new PrintWriter(System.out, true);
            System.setOut(System.err);
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            LauncherFactory.create().execute(Worker.request(DiscoverySelectors.selectClass(arguments[0])), listener);
            TestExecutionSummary summary = listener.getSummary();
            summary.printFailuresTo(new PrintWriter(System.err, true), STACK_LINES);
            results.println(summary.getTestsSucceededCount() + " of " + summary.getTestsStartedCount() + " tests passed");
            Runtime.getRuntime().halt(summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0 ? 0 : 1);
        }
    }
}
