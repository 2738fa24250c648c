package bellwether;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.Set;

/** Shows the broker's report for a failed test, whichever framework ran the test. */
final class FailureReport {
    /** What JUnit 5, JUnit 4 and TestNG throw to skip a test. By name, because each may be missing. */
    private static final Set<String> SKIPS = Set.of(
            "org.opentest4j.TestAbortedException",
            "org.junit.internal.AssumptionViolatedException",
            "org.testng.SkipException");

    private FailureReport() {}

    /** Whether the user wants to look at the broker after a failure. */
    static boolean keepsBroker() {
        return !Set.of("", "0").contains(System.getenv().getOrDefault("BELLWETHER_KEEP", ""));
    }

    /**
     * Adds the report to the failure, whose stack trace goes to the console and into JUnit's XML. With BELLWETHER_KEEP,
     * it then waits until the broker ends.
     *
     * @param sinceMs the start of the test, or 0 if the broker has served no other test
     */
    static void add(Throwable failure, Broker broker, long sinceMs) {
        if (isSkip(failure)) {
            return;
        }
        String report;
        try {
            report = broker.report(sinceMs);
        } catch (BellwetherException e) {
            // If the broker has ended, there is no report to show.
            return;
        }
        if (!report.isEmpty()) {
            var note = new BellwetherException("Kafka report:\n" + report, 0);
            note.setStackTrace(new StackTraceElement[0]);
            failure.addSuppressed(note);
        }
        if (keepsBroker()) {
            print(failure + "\n" + report + "\nBELLWETHER_KEEP: the broker stays at http://" + broker.control()
                    + "/ until you press Ctrl-C.");
            broker.awaitExit();
        } else if (!report.isEmpty() && System.getProperty("org.gradle.test.worker") != null) {
            // Gradle's console leaves out suppressed exceptions.
            print("Kafka report for " + failure + "\n" + report);
        }
    }

    /** Bypasses System.err, which a runner may hide, or hold back until the test has ended. */
    private static void print(String text) {
        new PrintStream(new FileOutputStream(FileDescriptor.err), true).println(text);
    }

    private static boolean isSkip(Throwable thrown) {
        for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass()) {
            if (SKIPS.contains(type.getName())) {
                return true;
            }
        }
        return false;
    }
}
