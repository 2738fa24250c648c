package bellwether;

import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.core.io.DefaultResourceLoader;

/** Turns the attributes of {@link EmbeddedBellwether} into a broker's options, with or without a Spring context. */
final class EmbeddedOptions {
    private static final String LISTENERS = "listeners";
    private static final Pattern ONE_PLAIN_LISTENER = Pattern.compile("PLAINTEXT://[^,]*:(\\d{1,5})");

    final EmbeddedBellwether annotation;
    private final UnaryOperator<String> placeholders;

    /** {@code placeholders} resolves those in a text. It may throw IllegalArgumentException for one that is unknown. */
    EmbeddedOptions(EmbeddedBellwether annotation, UnaryOperator<String> placeholders) {
        this.annotation = annotation;
        this.placeholders = placeholders;
    }

    int count() {
        if (annotation.count() != 1 && annotation.value() != 1 && annotation.count() != annotation.value()) {
            throw new IllegalArgumentException("value and count of @EmbeddedBellwether both set the number of nodes");
        }
        return annotation.count() == 1 ? annotation.value() : annotation.count();
    }

    /** Whether Spring would start a KRaft cluster. */
    boolean isKraft() {
        return annotation.kraft() || SpringKafka.defaultsToKraft();
    }

    /** Each as NAME[:PARTITIONS[:REPLICAS]]. */
    List<String> topics() {
        return Stream.of(annotation.topics()).map(placeholders).distinct().collect(toList());
    }

    Broker.Builder builder() {
        Broker.Builder builder = Broker.builder().nodes(count());
        // Spring puts a replica on each node. By default, the broker stops at three.
        String layout = ":" + annotation.partitions() + (count() > 3 ? ":" + count() : "");
        topics().forEach(topic -> builder.topics(topic.contains(":") ? topic : topic + layout));
        Properties configs = configs();
        int port = choosePort(configs);
        if (port != 0) {
            builder.args("--listen=localhost:" + port);
        }
        configs.forEach((name, value) -> builder.config((String) name, value));
        if (annotation.schemaRegistry()) {
            builder.schemaRegistry();
        }
        if (!annotation.seedFile().isEmpty()) {
            builder.seedFile(Path.of(placeholders.apply(annotation.seedFile())));
        }
        Stream.of(annotation.args()).map(placeholders).forEach(builder::args);
        String certificates = placeholders.apply(annotation.certificates());
        return builder.secured(annotation.tls(), certificates, placeholders.apply(annotation.sasl()), users());
    }

    /** The system properties in which Spring publishes the address. */
    Map<String, String> addressProperties(Broker broker) {
        Map<String, String> properties = new HashMap<>();
        Stream.of(
                        "spring.embedded.kafka.brokers",
                        annotation.bootstrapServersProperty(),
                        System.getProperty("spring.embedded.kafka.brokers.property", ""))
                .filter(name -> !name.isBlank())
                .forEach(name -> properties.put(name, broker.preferredAddress()));
        return properties;
    }

    private Properties configs() {
        Properties configs = new Properties();
        configs.put("num.partitions", annotation.partitions());
        String location = placeholders.apply(annotation.brokerPropertiesLocation());
        if (!location.isBlank()) {
            read(location).forEach((name, value) -> configs.put(name, resolveIfKnown((String) value)));
        }
        for (String line : annotation.brokerProperties()) {
            try {
                configs.load(new StringReader(resolveIfKnown(line)));
            } catch (IOException e) {
                throw new BellwetherException("cannot read the broker property " + line, e);
            }
        }
        // Spring's broker always starts empty. With a directory, ours would find the records of the last run.
        configs.remove("log.dir");
        configs.remove("log.dirs");
        // Spring's KRaft cluster gives its listeners these names, so a test that moves them need not declare them.
        if (configs.getProperty(LISTENERS, "").contains("EXTERNAL://") && isKraft()) {
            configs.putIfAbsent("listener.security.protocol.map", "EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT");
            configs.putIfAbsent("inter.broker.listener.name", "EXTERNAL");
            configs.putIfAbsent("controller.listener.names", "CONTROLLER");
        }
        return configs;
    }

    /**
     * The port of the first node, or 0 if the setting listeners or the broker chooses it.
     *
     * <p>Spring's KRaft cluster ignores fixed ports, so a suite may name the same port in several contexts that are open
     * at once. Where that port is taken, this removes it from the settings.
     */
    private int choosePort(Properties configs) {
        if (configs.containsKey(LISTENERS)) {
            Matcher listener = ONE_PLAIN_LISTENER.matcher(configs.getProperty(LISTENERS).strip());
            if (listener.matches() && givesUp(Integer.parseInt(listener.group(1)))) {
                configs.remove(LISTENERS);
                configs.remove("advertised.listeners");
            }
            return 0;
        }
        int[] ports = annotation.ports();
        if (IntStream.of(ports).allMatch(port -> port == 0)) {
            return 0;
        }
        if (!Arrays.equals(ports, IntStream.range(ports[0], ports[0] + count()).toArray())) {
            String problem = "@EmbeddedBellwether needs a port for each node, in a row, not " + Arrays.toString(ports);
            if (!isKraft()) {
                throw new IllegalArgumentException(problem);
            }
            Broker.warn(problem + ". It uses free ports, as Spring does with KRaft.");
            return 0;
        }
        return givesUp(ports[0]) ? 0 : ports[0];
    }

    private boolean givesUp(int port) {
        if (!isKraft()) {
            return false;
        }
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            return false;
        } catch (IOException e) {
            Broker.warn("Port " + port + " is taken. @EmbeddedBellwether uses a free port, as Spring does with KRaft.");
            return true;
        }
    }

    /** As in Spring, a broker property may keep a placeholder, which can refer to a config provider. */
    private String resolveIfKnown(String text) {
        try {
            return placeholders.apply(text);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    private String[] users() {
        try {
            return Stream.of(annotation.users()).map(placeholders).toArray(String[]::new);
        } catch (IllegalArgumentException e) {
            // Spring's message quotes the text, and so the password.
            throw new IllegalArgumentException("cannot resolve a placeholder in the users of @EmbeddedBellwether");
        }
    }

    private static Properties read(String location) {
        try (InputStream in = new DefaultResourceLoader().getResource(location).getInputStream()) {
            Properties properties = new Properties();
            properties.load(in);
            return properties;
        } catch (IOException e) {
            throw new BellwetherException("cannot read the broker properties in " + location, e);
        }
    }
}
