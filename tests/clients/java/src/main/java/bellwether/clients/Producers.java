// The mode `producers`: producers that follow commands on standard input (see README.md in tests/clients).
package bellwether.clients;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

final class Producers {
    private Producers() {}

    static void run(Contract contract) throws IOException {
        contract.flush();
        Map<String, Scripted> producers = new HashMap<>();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            List<String> words = List.of(line.split(" "));
            List<String> rest = words.subList(2, words.size());
            Scripted scripted = producers.computeIfAbsent(words.get(1), name -> new Scripted(contract, name));
            switch (words.get(0)) {
                case "open" -> scripted.thread.execute(() -> scripted.open(rest));
                case "send" -> scripted.thread.execute(() -> scripted.send(rest));
                default -> producers.remove(words.get(1)).close();
            }
        }
        producers.values().forEach(Scripted::close);
    }

    /** One producer. It has a thread of its own, because a send can block. */
    private static final class Scripted {
        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private final Contract contract;
        private final String name;
        private KafkaProducer<String, String> producer;

        Scripted(Contract contract, String name) {
            this.contract = contract;
            this.name = name;
        }

        void open(List<String> words) {
            Map<String, Object> settings = new HashMap<>(Map.of(
                    "bootstrap.servers", words.get(0),
                    "request.timeout.ms", words.get(1),
                    // A batch that a later one has overtaken is retried for this long.
                    "delivery.timeout.ms", 12_000,
                    "linger.ms", 0,
                    "retry.backoff.ms", 20,
                    "retry.backoff.max.ms", 20,
                    "reconnect.backoff.ms", 10,
                    "reconnect.backoff.max.ms", 200,
                    "metric.reporters", "",
                    "enable.metrics.push", false));
            for (String pair : words.subList(2, words.size())) {
                settings.put(pair.split("=")[0], pair.split("=")[1]);
            }
            try {
                producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                contract.about("opened", name);
            } catch (KafkaException error) {
                contract.about("rejected", name, error.toString());
            }
        }

        void send(List<String> records) {
            for (String record : records) {
                String[] parts = record.split(":");
                Integer number = Integer.valueOf(parts[0]);
                Callback settled = (metadata, error) ->
                        contract.about("settled", name, number, error == null ? null : error.toString());
                try {
                    producer.send(new ProducerRecord<>(name, Integer.valueOf(parts[1]), null, parts[0]), settled);
                } catch (KafkaException error) {
                    settled.onCompletion(null, error);
                }
            }
            contract.about("queued", name);
        }

        void close() {
            thread.execute(() -> {
                if (producer != null) {
                    producer.close(Duration.ZERO);
                }
            });
            thread.shutdown();
        }
    }
}
