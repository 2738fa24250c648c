package bellwether;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * A Kafka cluster in a child process, which fails when you tell it to. Threads may share it. Calls that fail throw
 * {@link BellwetherException}. Warnings, such as about a fault that was never applied, go to the {@link System.Logger}
 * "bellwether".
 */
public final class Broker implements AutoCloseable {
    private final Child child;
    private final Security security;
    /** A reset of a proxy leaves the groups alone. */
    private final boolean isProxy;
    private final Set<String> warnedFaults = ConcurrentHashMap.newKeySet();
    private volatile boolean hasFaults;
    private volatile boolean verify;

    private Broker(Child child, Security security, boolean isProxy, boolean verify) {
        this.child = child;
        this.security = security;
        security.deleteOnExit();
        this.isProxy = isProxy;
        this.verify = verify;
        for (String warning : child.warnings) {
            warn(warning);
        }
    }

    /** Starts one node on free ports, and returns when clients can connect. */
    public static Broker start() {
        return builder().start();
    }

    /** Begins a broker with options. */
    public static Builder builder() {
        return new Builder();
    }

    /** The value for bootstrap.servers. */
    public String address() {
        return child.address;
    }

    /** The value for bootstrap.servers of each listener, by its name. It is empty unless there are several. */
    public Map<String, String> listeners() {
        Map<String, String> addresses = new LinkedHashMap<>();
        child.listeners.forEach(listener -> addresses.put(listener.name, listener.address));
        return addresses;
    }

    /**
     * A new map with the settings of kafka-clients for the addresses, TLS and the login of the first user. Of several
     * listeners, it names the first that has the protocol of these settings.
     */
    public Map<String, Object> clientConfig() {
        return clientConfig(null);
    }

    /** Like {@link #clientConfig()}, for the user with this name. */
    public Map<String, Object> clientConfig(String user) {
        if (!child.listeners.isEmpty() && security.addressAmong(child.listeners).isEmpty()) {
            throw new BellwetherException("the options tls and sasl imply " + security.protocol()
                    + ", but no listener has that protocol: " + child.listeners, null);
        }
        Map<String, Object> config = clientSettings(user);
        config.put("bootstrap.servers", preferredAddress());
        return config;
    }

    /** {@link #clientConfig()} as properties. */
    public Properties clientProperties() {
        return clientProperties(null);
    }

    /** {@link #clientConfig(String)} as properties. */
    public Properties clientProperties(String user) {
        Properties properties = new Properties();
        properties.putAll(clientConfig(user));
        return properties;
    }

    /** With TLS, the directory of ca.pem, and of client-store.pem for a client's key store. */
    public Optional<Path> certificates() {
        return Optional.ofNullable(security.certificates);
    }

    /** The control address, HOST:PORT, for a browser or {@code bellwether fault}. */
    public String control() {
        return child.control;
    }

    /** The value for schema.registry.url. Needs {@link Builder#schemaRegistry}. */
    public String schemaRegistryUrl() {
        if (!hasSchemaRegistry()) {
            throw new BellwetherException("the broker has no Schema Registry: start it with schemaRegistry", null);
        }
        return child.schemaRegistryUrl;
    }

    /** The id of the child process. */
    public long pid() {
        return child.process.pid();
    }

    /** Whether the child process is running. Faults never end it. */
    public boolean running() {
        return child.process.isAlive();
    }

    /** Injects a fault, and returns when it is in effect. */
    public Injected fault(Fault fault) {
        hasFaults = true;
        return new Injected(call("POST", "/faults", fault.fields, 0));
    }

    /** Lists the faults, with how often each has been applied. */
    public List<Injected> faults() {
        return Json.list(call("GET", "/faults", null, 0).get("faults"), Injected::new);
    }

    /** Ends a fault: its node starts, resumes or reconnects. */
    public void clear(Injected fault) {
        showWarnings(call("DELETE", "/faults/" + fault.id(), null, 0));
    }

    /** Ends all faults. */
    public void clear() {
        showWarnings(call("DELETE", "/faults", null, 0));
    }

    /** Waits up to 10 seconds for a condition. */
    public void await(Until until) {
        showWarnings(call("POST", "/wait", until.fields, 0));
    }

    /** Waits for a condition. */
    public void await(Until until, Duration timeout) {
        showWarnings(call("POST", "/wait", until.with("timeout_ms", timeout.toMillis()).fields, timeout.toMillis()));
    }

    /** Waits for a condition in a thread of its own. */
    public CompletableFuture<Void> awaitAsync(Until until, Duration timeout) {
        return CompletableFuture.runAsync(() -> await(until, timeout), wait -> {
            Thread thread = new Thread(wait, "bellwether-wait");
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Writes each value to partition 0, and returns when all are acknowledged. It bypasses request faults. */
    public void produce(String topic, String... values) {
        List<Object> records = new ArrayList<>();
        for (String value : values) {
            records.add(Collections.singletonMap("value", value));
        }
        call("POST", "/records", Map.of("topic", topic, "records", records), 0);
    }

    /** Writes one record. All but the topic may be null. Without a partition, it goes to that of its key. */
    public void produce(String topic, Integer partition, byte[] key, byte[] value) {
        produce(topic, partition, key, value, List.of());
    }

    /** Writes one record with headers, such as {@code List.of(Map.entry("type", bytes))}. */
    public void produce(
            String topic, Integer partition, byte[] key, byte[] value, List<Map.Entry<String, byte[]>> headers) {
        Map<String, Object> record = new LinkedHashMap<>();
        if (!headers.isEmpty()) {
            record.put("headers", headers.stream().map(KafkaRecord::sentHeader).collect(Collectors.toList()));
        }
        record.put("partition", partition);
        record.put("key", KafkaRecord.sent(key));
        record.put("value", KafkaRecord.sent(value));
        call("POST", "/records", Map.of("topic", topic, "records", List.of(record)), 0);
    }

    /** The committed records of a topic, by partition and offset. */
    public List<KafkaRecord> records(String topic) {
        return records(topic, 0, Duration.ofSeconds(10));
    }

    /** The committed records of a topic, by partition and offset, once there are at least this many. */
    public List<KafkaRecord> records(String topic, int count, Duration timeout) {
        return records(topic, count, timeout, null, null);
    }

    /** Counts and returns only records with exactly this key, whose value contains this text. Either may be null. */
    public List<KafkaRecord> records(String topic, int count, Duration timeout, String key, String contains) {
        String query = "topic=" + URLEncoder.encode(topic, UTF_8) + "&count=" + count + "&timeout_ms=" + timeout.toMillis()
                + (key == null ? "" : "&key=" + URLEncoder.encode(key, UTF_8))
                + (contains == null ? "" : "&contains=" + URLEncoder.encode(contains, UTF_8));
        return Json.list(call("GET", "/records?all=true&" + query, null, timeout.toMillis()).get("records"), KafkaRecord::new);
    }

    /** The latest requests of clients, and older ones that a fault was applied to. */
    public List<Map<?, ?>> requests() {
        return Json.list(call("GET", "/requests", null, 0).get("requests"), request -> request);
    }

    /** What has happened: faults, the requests that they were applied to, rebalances and commits. */
    public List<String> timeline() {
        List<?> lines = (List<?>) call("GET", "/timeline", null, 0).get("timeline");
        return lines.stream().map(String.class::cast).collect(Collectors.toUnmodifiableList());
    }

    /** Explains a failed test: the likely cause, then topics, groups, what was refused, and the end of the time line. */
    public String report() {
        return report(0);
    }

    /** Like {@link #report()}, for what clients have done since this time. */
    public String report(Instant since) {
        return report(since.toEpochMilli());
    }

    /** What has gone wrong for the clients. Needs {@link Builder#verify} or {@link Builder#proxy}. */
    public List<Problem> application() {
        return Problem.listedIn(call("GET", "/application", null, 0));
    }

    /** The minimal ACLs that each principal has needed since the start or the last reset. */
    public List<Acl> acls() {
        return Json.list(showWarnings(call("GET", "/acls", null, 0)).get("acls"), Acl::new);
    }

    /** Creates a topic with a replica on each node, up to three, and returns when it is usable. */
    public void topic(String name, int partitions) {
        call("POST", "/topics", Map.of("name", name, "partitions", partitions), 0);
    }

    /** Creates a topic, and returns when it is usable. */
    public void topic(String name, int partitions, int replicas, Map<String, String> configs) {
        var topic = Map.of("name", name, "partitions", partitions, "replicas", replicas, "configs", configs);
        call("POST", "/topics", topic, 0);
    }

    /** Describes the nodes, topics and groups, as maps and lists. */
    public Map<String, Object> state() {
        return call("GET", "/state", null, 0);
    }

    /** Judges the time since the start or the last reset. Needs {@link Builder#verify}. */
    public Verdict verdict() {
        return new Verdict(showWarnings(call("GET", "/verdict", null, 0)));
    }

    /** The last 64 KiB of the broker's log. */
    public String log() {
        return child.log();
    }

    /**
     * Clears all faults and empties the cluster, then creates the topics of the builder and these. If consumers are
     * still in their groups, waits up to 10 seconds until they have joined again.
     */
    public void reset(String... topics) {
        try {
            check();
        } finally {
            Rejoin rejoin = new Rejoin(isProxy ? Map.of() : state());
            showWarnings(call("POST", "/reset", Map.of("topics", List.of(topics)), 0));
            rejoin.await(this);
        }
    }

    /** Ends the child process. Further stops do nothing. */
    public synchronized void stop() {
        try {
            warnOfUnappliedFaults();
            check();
        } finally {
            verify = false;
            child.stop();
            security.close();
        }
    }

    /** The same as {@link #stop}. */
    @Override
    public void close() {
        stop();
    }

    boolean hasSchemaRegistry() {
        return child.schemaRegistryUrl != null;
    }

    /** {@link #clientConfig(String)} without bootstrap.servers. */
    Map<String, Object> clientSettings(String user) {
        Map<String, Object> config = security.clientConfig(user);
        if (hasSchemaRegistry()) {
            config.put("schema.registry.url", schemaRegistryUrl());
        }
        return config;
    }

    /** The address in {@link #clientConfig()}, or {@link #address} if the test has secured every listener itself. */
    String preferredAddress() {
        return security.addressAmong(child.listeners).orElse(address());
    }

    String report(long sinceMs) {
        var response = call("GET", sinceMs == 0 ? "/timeline" : "/timeline?since_ms=" + sinceMs, null, 0);
        List<?> lines = (List<?>) response.getOrDefault("report", List.of());
        return lines.stream().map(String.class::cast).collect(Collectors.joining("\n"));
    }

    /** An interrupt does not end this wait, so neither does a test's timeout. */
    void awaitExit() {
        child.process.onExit().join();
    }

    private void warnOfUnappliedFaults() {
        try {
            if (hasFaults) {
                showWarnings(call("GET", "/warnings", null, 0));
            }
        } catch (BellwetherException e) {
            // If the broker has ended, there are no faults to warn about.
        }
    }

    /** Returns the response. Each fault gets one warning, even if later responses word it differently. */
    private Map<String, Object> showWarnings(Map<String, Object> response) {
        for (Object item : (List<?>) response.getOrDefault("warnings", List.of())) {
            String warning = (String) item;
            if (!warning.startsWith("Fault ") || warnedFaults.add(warning.split(" ")[1])) {
                warn(warning);
            }
        }
        return response;
    }

    static void warn(String warning) {
        System.getLogger("bellwether").log(System.Logger.Level.WARNING, warning);
    }

    void check() {
        if (verify) {
            Verdict verdict = new Verdict(call("GET", "/verdict", null, 0));
            if (!verdict.ok()) {
                throw new AssertionError(verdict);
            }
        }
    }

    Map<String, Object> call(String method, String path, Object body, long waitMs) {
        // If the broker has ended, another process may have its port by now.
        if (!running()) {
            throw new BellwetherException("the broker has stopped\n" + log(), null);
        }
        try {
            return Control.call(method, "http://" + control() + path, child.token, body, waitMs);
        } catch (IOException e) {
            throw new BellwetherException("the broker did not respond to " + method + " " + path + "\n" + log(), e);
        }
    }

    /** The options of a broker. */
    public static final class Builder {
        private final List<String> args = new ArrayList<>();
        private final Map<String, String> users = new LinkedHashMap<>();
        private List<String> subcommand = List.of("broker");
        private int nodes = 1;
        private boolean verify;
        private boolean schemaRegistry;
        private boolean tls;
        private Path certificates;
        private String sasl = "";
        private Path binary;

        private Builder() {}

        /** Sets the size of the cluster. Several nodes replicate their topics and fail over quickly. */
        public Builder nodes(int nodes) {
            this.nodes = nodes;
            return this;
        }

        /** Adds topics that exist at the start and after each reset, each as NAME[:PARTITIONS[:REPLICAS]]. */
        public Builder topics(String... topics) {
            for (String topic : topics) {
                args.add("--topic=" + topic);
            }
            return this;
        }

        /** Sets a file of topics, schemas, records and offsets that exist at the start and after each reset. */
        public Builder seedFile(Path file) {
            return args("--seed-file=" + file);
        }

        /** Sets a broker configuration, by Kafka's name. */
        public Builder config(String name, Object value) {
            return args("-c" + name + "=" + value);
        }

        /** Checks the broker's guarantees. A reset or a stop then throws AssertionError if the verdict is bad. */
        public Builder verify() {
            verify = true;
            return this;
        }

        /** Also serves a Schema Registry, at {@link Broker#schemaRegistryUrl}. */
        public Builder schemaRegistry() {
            schemaRegistry = true;
            return this;
        }

        /** Serves TLS, with certificates in a temporary directory. */
        public Builder tls() {
            tls = true;
            return this;
        }

        /** Serves TLS, with the certificates in this directory. They are created if necessary, and stay. */
        public Builder tls(Path directory) {
            certificates = directory.toAbsolutePath();
            return tls();
        }

        /** Demands a login with this mechanism: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER. */
        public Builder sasl(String mechanism) {
            sasl = Objects.requireNonNull(mechanism, "mechanism");
            return this;
        }

        /** Adds a user. The first is the one in {@link Broker#clientConfig()}. */
        public Builder user(String name, String password) {
            if (name.contains(":")) {
                throw new IllegalArgumentException("a user's name cannot contain a colon");
            }
            users.put(name, Objects.requireNonNull(password, "password"));
            return this;
        }

        /** Applies the attributes that the annotations have in common. Their defaults change nothing. */
        Builder secured(boolean tls, String certificates, String sasl, String... users) {
            for (String user : users) {
                String[] parts = user.split(":", 2);
                if (parts.length < 2) {
                    throw new IllegalArgumentException("each of users must be NAME:PASSWORD");
                }
                user(parts[0], parts[1]);
            }
            this.tls |= tls;
            this.sasl = sasl.isEmpty() ? this.sasl : sasl;
            return certificates.isEmpty() ? this : tls(Path.of(certificates));
        }

        /** Starts a proxy in front of the Kafka at this address, instead of a broker. */
        public Builder proxy(String bootstrap) {
            subcommand = List.of("proxy", "--bootstrap=" + bootstrap);
            return this;
        }

        /** Adds command-line arguments. */
        public Builder args(String... args) {
            this.args.addAll(List.of(args));
            return this;
        }

        /** Sets the program to run, instead of BELLWETHER_BINARY or the one in the jar. */
        public Builder binary(Path binary) {
            this.binary = binary;
            return this;
        }

        /** Starts a broker on free ports, and returns when clients can connect. */
        public Broker start() {
            List<String> command = new ArrayList<>();
            command.add(binary == null ? Binary.find() : binary.toString());
            command.addAll(subcommand);
            command.add("--embedded");
            if (nodes != 1) {
                command.addAll(List.of("--nodes=" + nodes, "--test-cluster"));
            }
            if (verify) {
                command.add("--verify");
            }
            if (schemaRegistry) {
                command.add("--schema-registry=127.0.0.1:0");
            }
            command.addAll(args);
            boolean isProxy = subcommand.contains("proxy");
            Security security = new Security(tls, certificates, sasl, users);
            command.addAll(security.arguments(isProxy));
            try {
                return new Broker(new Child(command), security, isProxy, verify);
            } catch (RuntimeException e) {
                security.close();
                throw e;
            }
        }
    }
}
