// TLS and SASL for the Java client, and its attempt to write one record.
package bellwether.clients;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.serialization.StringSerializer;

final class Login {
    private Login() {}

    static void configure(Contract contract, Map<String, Object> settings) {
        if (!contract.has("ca")) {
            return;
        }
        settings.put("security.protocol", contract.has("mechanism") ? "SASL_SSL" : "SSL");
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", contract.text("ca"));
        if (contract.has("certificate")) {
            settings.put("ssl.keystore.type", "PEM");
            settings.put("ssl.keystore.location", contract.text("certificate"));
        }
        if (!contract.has("mechanism")) {
            return;
        }
        String mechanism = contract.text("mechanism");
        String module = switch (mechanism) {
            case "PLAIN" -> "plain.PlainLoginModule";
            case "OAUTHBEARER" -> "oauthbearer.OAuthBearerLoginModule";
            default -> "scram.ScramLoginModule";
        };
        settings.put("sasl.mechanism", mechanism);
        settings.put("sasl.jaas.config", "org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\";"
                .formatted(module, contract.text("user"), contract.text("password")));
        if (mechanism.equals("OAUTHBEARER")) {
            settings.put("sasl.login.callback.handler.class", GivenToken.class);
        }
    }

    static void attempt(Contract contract) throws InterruptedException {
        StringSerializer text = new StringSerializer();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Client.patient(contract), text, text)) {
            producer.send(new ProducerRecord<>(contract.text("topic"), "attempt")).get();
        } catch (ExecutionException failed) {
            Throwable error = failed.getCause();
            StringBuilder message = new StringBuilder(String.valueOf(error.getMessage()));
            for (Throwable cause = error.getCause(); cause != null; cause = cause.getCause()) {
                message.append("; ").append(cause);
            }
            contract.refused(error.getClass().getSimpleName(), message.toString());
        }
    }

    /** Logs in with the token in the JAAS option `password`. */
    public static final class GivenToken implements AuthenticateCallbackHandler {
        private static final long DAY_MS = 86_400_000;
        private OAuthBearerToken token;

        private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
                implements OAuthBearerToken {}

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
            Map<String, ?> options = entries.get(0).getOptions();
            long now = System.currentTimeMillis();
            token = new Token((String) options.get("password"), Set.of(), now + DAY_MS, (String) options.get("username"), now);
        }

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            for (Callback callback : callbacks) {
                if (!(callback instanceof OAuthBearerTokenCallback wanted)) {
                    throw new UnsupportedCallbackException(callback);
                }
                wanted.token(token);
            }
        }

        @Override
        public void close() {}
    }
}
