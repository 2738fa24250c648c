package bellwether.agent;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;

/**
 * Makes Apache Kafka write Bellwether's traces of replication. The agent reports what Kafka does; {@code bellwether validate} judges it.
 *
 * <p>{@link Method} lists the methods of Kafka that get hooks. The classes named {@code …Hooks} turn their calls into events. Three
 * things make a trace a possible order of what happened:
 *
 * <ul>
 *   <li>All processes take their Lamport times from one {@link Clock}.
 *   <li>A replica's step and its event happen under one {@link PartitionLock}.
 *   <li>No fetch is checked or recorded while a broker has applied only a part of a metadata update ({@link Broker#metadataLock}).
 * </ul>
 */
public final class Agent {
    /** The hooks depend on private methods, and on the order in which Kafka takes its locks. */
    private static final List<String> KNOWN_VERSIONS = List.of("4.4.0");

    private static final int REFUSED = 2;
    private static final int FAILED = 70;

    private Agent() {}

    public static void premain(String arguments, Instrumentation instrumentation) {
        try {
            Options options = Options.parse(arguments);
            String version = kafkaVersion();
            if (!KNOWN_VERSIONS.contains(version)) {
                throw new Refusal("this is Apache Kafka " + version + ", and the agent knows only " + String.join(", ", KNOWN_VERSIONS));
            }
            Node.writeTo(options);
            // Loading a class with hooks may load classes of Kafka, so the patches must be ready first.
            List<Method> methods = Arrays.stream(Method.values()).filter(method -> options.experiments() || method.traced).toList();
            instrumentation.addTransformer(new Patcher(methods));
            LifecycleHooks.install();
            MetadataHooks.install();
            ProduceHooks.install();
            LeaderFetchHooks.install();
            FollowerHooks.install();
            IsrHooks.install();
            ControllerHooks.install();
            Experiments.install(options);
        } catch (Refusal | IOException refusal) {
            System.err.println("bellwether agent: " + refusal.getMessage());
            System.exit(REFUSED);
        }
    }

    private static String kafkaVersion() throws IOException {
        try (InputStream file = ClassLoader.getSystemResourceAsStream("kafka/kafka-version.properties")) {
            if (file == null) {
                throw new Refusal("Apache Kafka is not on the class path");
            }
            Properties properties = new Properties();
            properties.load(file);
            return properties.getProperty("version", "of an unknown version").strip();
        }
    }

    /** Ends the process, because a trace with a missing event could hide a wrong step. */
    static Error fail(Throwable cause) {
        System.err.println("bellwether agent: cannot write an event, so the process ends");
        cause.printStackTrace();
        Runtime.getRuntime().halt(FAILED);
        return new AssertionError(cause);
    }

    /** A reason not to start. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refusal(String why) {
            super(why);
        }
    }
}
