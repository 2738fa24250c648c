package bellwether.agent;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** The trace file of one node, from its start to its stop. Kafka's tests run several nodes and clusters in one JVM. */
final class Node {
    private static final int FORMAT = 2;
    private static final long POLL_NANOS = 200_000_000;
    private static final Map<String, Node> RUNNING = new ConcurrentHashMap<>();

    private static Options options;
    private static Clock clock;

    final int id;
    private final String run;
    private Path path;
    /** Not a channel, which an interrupt would close. Not buffered, so that a killed process loses nothing. */
    private FileOutputStream file;
    private long events;

    private Node(String run, int id) {
        this.run = run;
        this.id = id;
    }

    static void writeTo(Options chosen) {
        options = chosen;
        try {
            clock = new Clock(Files.createDirectories(options.directory()).resolve("clock"));
        } catch (IOException cause) {
            throw new Agent.Refusal("cannot write to " + options.directory() + ": " + cause);
        }
        Path end = options.directory().resolve("end");
        if (Files.exists(end)) {
            throw new Agent.Refusal("the run in " + options.directory() + " has ended; choose another directory");
        }
        Thread watcher = new Thread(() -> haltWhenCreated(end), "bellwether-agent");
        watcher.setDaemon(true);
        watcher.start();
    }

    /** The last nodes of a cluster cannot shut down without a quorum, and the trace of a killed node is incomplete until it restarts. */
    private static void haltWhenCreated(Path end) {
        while (!Files.exists(end)) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        haltAfter(List.copyOf(RUNNING.values()));
    }

    /** Keeps the lock of each node, so that no event follows its {@code end}. */
    private static void haltAfter(List<Node> nodes) {
        if (nodes.isEmpty()) {
            Runtime.getRuntime().halt(0);
        }
        synchronized (nodes.get(0)) {
            nodes.get(0).stop();
            haltAfter(nodes.subList(1, nodes.size()));
        }
    }

    static Node start(String cluster, int id) {
        Node node = new Node(options.run() == null ? cluster.replaceAll("[^A-Za-z0-9._-]", "_") : options.run(), id);
        RUNNING.put(cluster + "/" + id, node);
        return node;
    }

    /** Null for parts of Kafka that run without a node, as in unit tests. */
    static Node of(String cluster, int id) {
        return RUNNING.get(cluster + "/" + id);
    }

    synchronized void write(Json event) {
        long time = clock.next();
        String line = new Json().put("n", id).put("s", events).put("l", time).putAll(event) + "\n";
        if (events++ == 0) {
            path = options.directory().resolve("node" + id + "-" + time + ".ndjson");
            line = new Json().put("format", FORMAT).put("run", run).put("nodes", List.of(id)) + "\n" + line;
        }
        try {
            if (file == null) {
                file = new FileOutputStream(path.toFile(), true);
            }
            file.write(line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException cause) {
            throw Agent.fail(cause);
        }
    }

    synchronized void stop() {
        RUNNING.values().remove(this);
        if (events == 0) {
            return;
        }
        write(Json.event("end").put("events", events));
        try {
            file.close();
            file = null;
        } catch (IOException cause) {
            throw Agent.fail(cause);
        }
    }
}
