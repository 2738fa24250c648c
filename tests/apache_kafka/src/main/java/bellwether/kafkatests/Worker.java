package bellwether.kafkatests;

import bellwether.kafkatests.Result.Outcome;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.utils.Utils;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * A JVM that runs tests, one at a time: they change system properties and stdout. For each test method on stdin, it prints
 * the {@link Result} of each run, and then an empty line.
 */
public final class Worker implements TestExecutionListener {
    static final String BINARY = "bellwether.binary";
    /** Generous for a busy machine. Some tests have a timeout of their own. */
    private static final String TIMEOUT = "400s";

    private final PrintStream results = System.out;
    private final Path logs;
    private Suite.Method method;
    private long began;

    private Worker(Path logs) {
        this.logs = logs;
    }

    public static void main(String[] arguments) throws IOException {
        Worker worker = new Worker(Path.of(arguments[0]));
        BufferedReader methods = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.setOut(System.err);
        Launcher launcher = LauncherFactory.create();
        methods.lines().forEach(line -> worker.run(launcher, Suite.Method.parse(line)));
        Runtime.getRuntime().halt(0);
    }

    private void run(Launcher launcher, Suite.Method next) {
        method = next;
        RunningTest.begin(logs.resolve(method.name()));
        launcher.execute(request(DiscoverySelectors.selectUniqueId(method.id())), this);
        results.println();
    }

    static LauncherDiscoveryRequest request(DiscoverySelector tests) {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(tests)
                .configurationParameter("junit.jupiter.execution.timeout.default", TIMEOUT)
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                // The Scala harness reads its parameters from this name, as Kafka's build sets it.
                .configurationParameter("junit.jupiter.params.displayname.default", "{displayName}.{argumentsWithNames}")
                .build();
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        began = System.nanoTime();
        RunningTest.begin(logs.resolve(name(test)));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        RunningTest running = RunningTest.get();
        Throwable unnoticed = running.end();
        Throwable failure = unnoticed != null ? unnoticed : result.getThrowable().orElse(null);
        RunningTest.begin(logs.resolve(method.name()));
        try {
            if (failure != null) {
                StringWriter trace = new StringWriter();
                result.getThrowable().orElse(failure).printStackTrace(new PrintWriter(trace));
                Files.writeString(Files.createDirectories(running.folder).resolve("failure.txt"), test.getDisplayName() + "\n" + trace);
                report(test, Outcome.FAILED, describe(failure));
            } else if (!running.overlooked.isEmpty()) {
                report(test, Outcome.WORDING, running.overlooked.get(0));
            } else if (running.nodes.stream().anyMatch(node -> node.settings() != null)) {
                // A test that has started no node says nothing about our broker.
                report(test, Outcome.PASSED, "");
                Utils.delete(running.folder.toFile());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void report(TestIdentifier test, Outcome outcome, String detail) {
        results.println(new Result(name(test), outcome, (System.nanoTime() - began) / 1_000_000, detail).line());
    }

    private String name(TestIdentifier test) {
        UniqueId.Segment last = test.getUniqueIdObject().getLastSegment();
        return method.name() + (last.getType().endsWith("invocation") ? "[" + last.getValue().substring(1) + "]" : "");
    }

    /** The line of the test, and the failure with its causes. */
    private String describe(Throwable failure) {
        StringBuilder text = new StringBuilder();
        Arrays.stream(failure.getStackTrace()).filter(frame -> frame.getClassName().matches(".*Test(\\$.*)?")).findFirst()
                .ifPresent(frame -> text.append(frame.getFileName()).append(':').append(frame.getLineNumber()).append(": "));
        Set<Throwable> seen = new HashSet<>();
        for (Throwable cause = failure; cause != null && seen.add(cause); cause = cause.getCause()) {
            text.append(cause == failure ? "" : ", caused by ").append(cause.getClass().getSimpleName()).append(": ").append(cause.getMessage());
        }
        return text.toString();
    }
}
