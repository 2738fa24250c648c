package bellwether.kafkatests;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import kafka.server.SharedServer;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.properties.MetaProperties;
import org.apache.kafka.metadata.properties.PropertiesUtils;

/** The server.properties of one node: the test's own settings, with real ports and what the harness needs. */
final class NodeSettings {
    /** The super user as which the harness reads a node's state, and its listener. */
    static final String USER = "harness";
    private static final String LISTENER = "HARNESS";
    private static final String BUILDER = "principal.builder.class";

    /** Each JVM has a network of its own, so these ports are free. They lie below those that Linux hands out. */
    private static final AtomicInteger PORTS_USED = new AtomicInteger();

    final Properties properties = new Properties();
    /** The ports that tests connect to, by listener. */
    final Map<String, Integer> ports = new HashMap<>();
    final List<Relay> relays = new ArrayList<>();
    /** Where the harness connects. */
    int harnessPort;
    boolean harnessLogsIn;

    private final SharedServer server;
    private final KafkaConfig config;
    private final Map<String, String> protocols = new TreeMap<>();
    private final List<String> listeners = new ArrayList<>();
    private final List<String> advertised = new ArrayList<>();

    NodeSettings(SharedServer server) throws IOException {
        this.server = server;
        config = server.brokerConfig();
        config.originals().forEach((key, value) -> {
            if (value != null) {
                properties.put(key, text(value));
            }
        });
        config.effectiveListenerSecurityProtocolMap().forEach((name, protocol) -> protocols.put(name.value(), protocol.name));
        for (String listener : properties.getProperty("listeners").split(",")) {
            addListener(listener.trim());
        }
        addHarness();
        properties.keySet().removeIf(key -> key.toString().endsWith(BUILDER));
        properties.put("listeners", String.join(",", listeners));
        properties.remove("advertised.listeners");
        if (isBroker()) {
            properties.put("advertised.listeners", String.join(",", advertised));
        }
        properties.put("listener.security.protocol.map", join(protocols, ":"));
        nameVoters();
        useOneLogDirectory();
        storeDirectoryId();
    }

    boolean isBroker() {
        return properties.getProperty("process.roles").contains("broker");
    }

    boolean isController() {
        return properties.getProperty("process.roles").contains("controller");
    }

    Properties ofControllerAlone() {
        Properties alone = new Properties();
        alone.putAll(properties);
        alone.put("process.roles", "controller");
        alone.put("listeners", listeners.stream()
                .filter(listener -> config.controllerListenerNames().contains(listener.split(":")[0])).collect(Collectors.joining(",")));
        alone.remove("advertised.listeners");
        return alone;
    }

    int controllerPort() {
        return ports.get(config.controllerListenerNames().get(0));
    }

    private void addListener(String listener) throws IOException {
        String name = listener.substring(0, listener.indexOf(':')).toUpperCase(Locale.ROOT);
        int wanted = Integer.parseInt(listener.substring(listener.lastIndexOf(':') + 1));
        // A test kit may have bound a port for this listener, and told the other nodes. Our process takes it over.
        var address = new InetSocketAddress("localhost", wanted == 0 ? freePort() : wanted);
        try (var bound = server.socketFactory().openServerSocket(name, address, -1, -1)) {
            ports.put(name, bound.socket().getLocalPort());
        }
        int port = ports.get(name);
        boolean isController = config.controllerListenerNames().contains(name);
        if (!isController) {
            advertised.add(advertisedElsewhere(name).orElse(name + "://localhost:" + port));
        }
        KafkaPrincipalBuilder builder = principalBuilder(name);
        if (builder != null && isController) {
            // Only nodes connect here, and the tests' builders give them a super user's name.
            addSuperUser("ANONYMOUS");
        } else if (builder != null) {
            if (!protocols.get(name).equals("PLAINTEXT")) {
                throw NeedsInternals.of("a principal builder behind TLS or SASL");
            }
            port = freePort();
            relays.add(new Relay(name, builder, ports.get(name), port));
            acceptAnyUser(name);
        } else if (!isController && protocols.get(name).equals("PLAINTEXT")) {
            harnessPort = port;
        }
        listeners.add(name + "://localhost:" + port);
    }

    /** The test's own advertised listener of this name, unless it is on this host. */
    private Optional<String> advertisedElsewhere(String name) {
        Stream<String> all = Stream.of(properties.getProperty("advertised.listeners", "").split(","));
        return all.filter(listener -> listener.startsWith(name + ":") && !listener.matches(".*//(localhost|127.0.0.1|):.*")).findAny();
    }

    /** The test's own builder for a listener, or null. */
    private KafkaPrincipalBuilder principalBuilder(String listener) {
        String name = properties.getProperty(prefix(listener) + BUILDER, properties.getProperty(BUILDER));
        if (name == null || name.equals(DefaultKafkaPrincipalBuilder.class.getName())) {
            return null;
        }
        try {
            return Utils.newInstance(name, KafkaPrincipalBuilder.class);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Adds a listener for the harness, unless it can use one of the test's. Some tests count the listeners. */
    private void addHarness() {
        boolean hasAcls = addSuperUser(USER);
        harnessLogsIn = isBroker() && (hasAcls || harnessPort == 0);
        if (harnessLogsIn) {
            harnessPort = freePort();
            acceptAnyUser(LISTENER);
            listeners.add(LISTENER + "://localhost:" + harnessPort);
            advertised.add(LISTENER + "://localhost:" + harnessPort);
        }
        // A relay expects clients that do not log in, and tests of signed tokens give the nodes no credential.
        boolean checksTokens = properties.keySet().stream().anyMatch(key -> key.toString().endsWith("jwks.endpoint.url"));
        if ((!relays.isEmpty() || checksTokens) && harnessLogsIn) {
            properties.remove("security.inter.broker.protocol");
            properties.put("inter.broker.listener.name", LISTENER);
            properties.put("sasl.mechanism.inter.broker.protocol", "OAUTHBEARER");
        }
    }

    /** False if the node has no authorizer. */
    private boolean addSuperUser(String user) {
        boolean hasAcls = !properties.getProperty("authorizer.class.name", "").isEmpty();
        if (hasAcls) {
            properties.merge("super.users", "User:" + user, (others, own) -> others + ";" + own);
        }
        return hasAcls;
    }

    private void acceptAnyUser(String listener) {
        protocols.put(listener, "SASL_PLAINTEXT");
        properties.put(prefix(listener) + "sasl.enabled.mechanisms", "OAUTHBEARER");
        properties.put(prefix(listener) + "oauthbearer.sasl.jaas.config",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=\""
                        + USER + "\";");
    }

    /** The Scala harness configures port 0 for its controller, and passes on the real one in a future. */
    private void nameVoters() {
        if (properties.getProperty("controller.quorum.voters", "").endsWith(":0")) {
            Map<Integer, Integer> voters = new TreeMap<>();
            if (isBroker()) {
                server.controllerQuorumVotersFuture().join().forEach((id, address) -> voters.put(id, address.getPort()));
            } else {
                voters.put(config.nodeId(), controllerPort());
            }
            properties.put("controller.quorum.voters", join(voters, "@localhost:"));
        }
    }

    /** Our nodes have one log directory. Many tests configure several, but few depend on that. */
    private void useOneLogDirectory() {
        List<String> directories = config.logDirs();
        if (directories.size() > 1) {
            properties.put("log.dirs", directories.contains(config.metadataLogDir()) ? config.metadataLogDir() : directories.get(0));
        }
    }

    /** A test kit hands Kafka's controller a directory id in memory, and may have formatted the directory with another. */
    private void storeDirectoryId() throws IOException {
        MetaProperties own = server.metaPropsEnsemble().logDirProps().get(config.metadataLogDir());
        if (own != null && config.getBoolean("controller.quorum.auto.join.enable")) {
            PropertiesUtils.writePropertiesFile(own.toProperties(), Path.of(config.metadataLogDir(), "meta.properties").toString(), false);
        }
    }

    private static int freePort() {
        return 10_000 + PORTS_USED.getAndIncrement() % 20_000;
    }

    private static String prefix(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    }

    private static String join(Map<?, ?> entries, String between) {
        return entries.entrySet().stream().map(entry -> entry.getKey() + between + entry.getValue()).collect(Collectors.joining(","));
    }

    private static String text(Object value) {
        if (value instanceof Password password) {
            return password.value();
        } else if (value instanceof Class<?> type) {
            return type.getName();
        } else if (value instanceof Collection<?> items) {
            return items.stream().map(NodeSettings::text).collect(Collectors.joining(","));
        }
        return value.toString();
    }
}
