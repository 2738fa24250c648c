package bellwether;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What a broker demands of its clients. It owns the temporary directory of the certificates, if there is one. */
final class Security {
    private static final String MODULES = "org.apache.kafka.common.security.";

    /** Null without TLS. */
    final Path certificates;
    private final boolean isTemporary;
    /** Empty without SASL. */
    private final String sasl;
    private final Map<String, String> users;

    Security(boolean tls, Path directory, String sasl, Map<String, String> users) {
        this.isTemporary = tls && directory == null;
        this.sasl = sasl;
        this.users = new LinkedHashMap<>(users);
        try {
            certificates = isTemporary ? Files.createTempDirectory("bellwether-") : directory;
        } catch (IOException e) {
            throw new BellwetherException("cannot create a directory for the certificates", e);
        }
    }

    List<String> arguments(boolean isProxy) {
        List<String> args = new ArrayList<>();
        if (certificates != null) {
            args.add("--test-certificates=" + certificates);
        }
        // A proxy passes logins on to its cluster.
        if (!isProxy) {
            if (!sasl.isEmpty()) {
                args.add("--sasl=" + sasl);
            }
            users.forEach((name, password) -> args.add("--user=" + name + ":" + password));
        }
        return args;
    }

    /** The clients' security.protocol. */
    String protocol() {
        return (sasl.isEmpty() ? "" : "SASL_") + (certificates == null ? "PLAINTEXT" : "SSL");
    }

    /** The address of the first listener that has the clients' protocol. */
    Optional<String> addressAmong(List<Listener> listeners) {
        return listeners.stream().filter(it -> it.protocol.equals(protocol())).map(it -> it.address).findFirst();
    }

    /** The settings of kafka-clients, but for the address. A null user stands for the first. */
    Map<String, Object> clientConfig(String user) {
        Map<String, Object> config = new LinkedHashMap<>();
        if (certificates != null || !sasl.isEmpty()) {
            config.put("security.protocol", protocol());
        }
        if (certificates != null) {
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.location", certificates.resolve("ca.pem").toString());
        }
        if (!sasl.isEmpty()) {
            String mechanism = sasl.split(",")[0].toUpperCase(Locale.ROOT);
            config.put("sasl.mechanism", mechanism);
            config.put("sasl.jaas.config", MODULES + login(mechanism, user) + ";");
        }
        return config;
    }

    /** For a broker that is never stopped. Call it once the files exist. */
    void deleteOnExit() {
        temporaryFiles().forEach(File::deleteOnExit);
    }

    void close() {
        List<File> files = temporaryFiles();
        for (int i = files.size() - 1; i >= 0; i--) {
            files.get(i).delete();
        }
    }

    /** The temporary directory, and then its files. */
    private List<File> temporaryFiles() {
        File[] inside = isTemporary ? certificates.toFile().listFiles() : null;
        List<File> files = new ArrayList<>();
        if (inside != null) {
            files.add(certificates.toFile());
            files.addAll(List.of(inside));
        }
        return files;
    }

    private String login(String mechanism, String user) {
        String name = user == null ? users.keySet().stream().findFirst().orElse("client") : user;
        // An unsigned token can name anybody.
        if (mechanism.equals("OAUTHBEARER")) {
            return "oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=" + quoted(name);
        }
        if (!users.containsKey(name)) {
            throw new BellwetherException("the options have no user" + (user == null ? "" : " '" + user + "'"), null);
        }
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return module + " required username=" + quoted(name) + " password=" + quoted(users.get(name));
    }

    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r") + '"';
    }
}
