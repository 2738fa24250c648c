package bellwether.kafkatests;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import kafka.server.SharedServer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.KRaftMetadataCache;

/** The process of our broker that stands for one of Kafka's servers, or for both if the node has both roles. */
final class Node {
    private static final String JAAS_FILE = "java.security.auth.login.config";
    private static final int STOP_SECONDS = 20;
    private static final Object LAUNCHING = new Object();

    final SharedServer server;
    private final RunningTest test;
    private volatile NodeSettings settings;
    private volatile Process process;
    private volatile boolean isReady;
    private Connection connection;
    private KRaftMetadataCache metadata;

    private Node(SharedServer server, RunningTest test) {
        this.server = server;
        this.test = test;
    }

    static synchronized Node of(SharedServer server) {
        RunningTest test = RunningTest.get();
        return test.nodes.stream().filter(node -> node.server == server).findAny().orElseGet(() -> {
            Node node = new Node(server, test);
            test.nodes.add(node);
            return node;
        });
    }

    int id() {
        return server.brokerConfig().nodeId();
    }

    boolean isRunning() {
        return isReady;
    }

    NodeSettings settings() {
        return settings;
    }

    int port(String listener) {
        Integer port = settings == null ? null : settings.ports.get(listener.toUpperCase(Locale.ROOT));
        if (port == null) {
            throw new KafkaException("node " + id() + " does not listen at " + listener);
        }
        return port;
    }

    /** This node if it is a running broker, or else another one of its cluster. */
    Node anyBroker() {
        List<Node> brokers = test.nodes.stream()
                .filter(node -> node.isReady && node.settings.isBroker() && node.server.clusterId().equals(server.clusterId()))
                .toList();
        if (brokers.isEmpty()) {
            throw NeedsInternals.of("the controller's state while no broker runs");
        }
        return brokers.contains(this) ? this : brokers.get(0);
    }

    /** Returns when the node is ready. */
    synchronized void start() throws IOException {
        if (isReady) {
            return;
        }
        // The process may still run as a controller only.
        kill();
        launch();
        if (process.inputReader().lines().noneMatch(line -> line.startsWith("ready"))) {
            kill();
            throw new IllegalStateException("node " + id() + " did not start: " + lastWords());
        }
        settings.relays.forEach(Relay::start);
        isReady = true;
    }

    /**
     * Starts one process at a time: a process that is being started still holds the sockets that another node has just
     * taken over.
     */
    private void launch() throws IOException {
        synchronized (LAUNCHING) {
            settings = new NodeSettings(server);
            process = command(settings.properties).start();
        }
    }

    /** Kafka's tests can stop the broker of a node with both roles. Our process then starts again as a controller only. */
    void keepController() throws IOException {
        synchronized (LAUNCHING) {
            if (settings != null && settings.isController()) {
                process = command(settings.ofControllerAlone()).start();
            }
        }
    }

    private ProcessBuilder command(Properties properties) throws IOException {
        Path file = Files.createDirectories(test.folder).resolve(id() + ".properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            properties.store(out, null);
        }
        ProcessBuilder command = new ProcessBuilder(System.getProperty(Worker.BINARY), "broker", "--config", file.toString());
        command.redirectError(ProcessBuilder.Redirect.appendTo(log().toFile()));
        passOnJaasFile(command);
        return command;
    }

    private void passOnJaasFile(ProcessBuilder command) throws IOException {
        String named = System.getProperty(JAAS_FILE);
        if (named != null && Files.exists(Path.of(named))) {
            test.jaas = Files.readString(Path.of(named));
        }
        if (test.jaas != null) {
            Path copy = Files.writeString(test.folder.resolve(id() + ".jaas"), test.jaas);
            command.environment().put("KAFKA_OPTS", "-D" + JAAS_FILE + "=" + copy);
        }
    }

    /** Sends SIGTERM, and waits for the end. */
    void stop() throws InterruptedException {
        Process running = process;
        if (running != null && isReady && running.isAlive()) {
            isReady = false;
            running.toHandle().destroy();
            if (!running.waitFor(STOP_SECONDS, TimeUnit.SECONDS) || running.exitValue() != 0) {
                test.failAnyway(new AssertionError("node " + id() + " did not stop cleanly: " + lastWords()));
            }
        }
        kill();
    }

    /** Also ends a start that is waiting. */
    void kill() {
        Process running = process;
        if (running != null) {
            if (isReady && !running.isAlive()) {
                test.failAnyway(new AssertionError("node " + id() + " has ended by itself: " + lastWords()));
            }
            isReady = false;
            running.destroyForcibly().onExit().join();
        }
        if (settings != null) {
            settings.relays.forEach(relay -> Utils.closeQuietly(relay, "relay"));
        }
        disconnect();
    }

    /** Sends a request as a super user. */
    synchronized AbstractResponse ask(AbstractRequest request) {
        try {
            if (connection != null) {
                try {
                    return connection.ask(request);
                } catch (IOException closedWhileIdle) {
                    disconnect();
                }
            }
            connection = new Connection(settings.harnessPort);
            if (settings.harnessLogsIn) {
                connection.logIn(NodeSettings.USER);
            }
            return connection.ask(request);
        } catch (IOException e) {
            throw new UncheckedIOException("the harness cannot ask node " + id(), e);
        }
    }

    private synchronized void disconnect() {
        Utils.closeQuietly(connection, "connection");
        connection = null;
    }

    /** What the node knows of brokers and topics. After the node has stopped, this is its last response. */
    synchronized KRaftMetadataCache metadata() {
        if (isReady || metadata == null) {
            metadata = Views.metadata(this);
        }
        return metadata;
    }

    private Path log() {
        return test.folder.resolve(id() + ".log");
    }

    private String lastWords() {
        try {
            return Files.readAllLines(log()).stream().reduce("its log is empty", (earlier, later) -> later);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
