import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** One producer or consumer of Apache Kafka's Java client that takes commands on standard input: see ../README.md. */
final class Application {
    public static void main(String[] args) throws IOException, InterruptedException {
        var settings = new HashMap<String, Object>();
        for (String pair : List.of(args).subList(2, args.length)) {
            String[] parts = pair.split("=", 2);
            settings.put(parts[0], parts[1]);
        }
        Client client = switch (args[0]) {
            case "producer" -> new Writer(args[1], settings);
            case "worker" -> new Worker(args[1], settings);
            default -> new Reader(args[1], settings);
        };
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            var words = List.of(line.split(" "));
            try {
                System.out.println(client.perform(words.get(0), words.subList(1, words.size())));
            } catch (KafkaException error) {
                System.out.println(name(error));
            }
        }
    }

    private static String name(Throwable error) {
        System.err.println(error);
        return error.getClass().getSimpleName();
    }

    private interface Client {
        String perform(String command, List<String> words) throws InterruptedException;
    }

    private static final class Writer implements Client {
        private final String topic;
        private final KafkaProducer<String, String> producer;

        Writer(String topic, Map<String, Object> settings) {
            this.topic = topic;
            if (settings.get("delivery.timeout.ms") instanceof String timeout) {
                // The library refuses a delivery timeout that is shorter than one request.
                settings.put("request.timeout.ms", Integer.parseInt(timeout) * 9 / 10);
            }
            producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
            if (settings.containsKey("transactional.id")) {
                producer.initTransactions();
            }
        }

        @Override
        public String perform(String command, List<String> words) throws InterruptedException {
            switch (command) {
                case "send" -> {
                    return send(words);
                }
                case "leader" -> {
                    return producer.partitionsFor(topic).get(0).leader().idString();
                }
                case "throttled" -> {
                    return throttled();
                }
                case "begin" -> producer.beginTransaction();
                case "commit" -> producer.commitTransaction();
                default -> throw new IllegalArgumentException(command);
            }
            return "ok";
        }

        private String send(List<String> values) throws InterruptedException {
            var futures = values.stream().map(value -> producer.send(new ProducerRecord<>(topic, value))).toList();
            producer.flush();
            var outcomes = new ArrayList<String>();
            for (var future : futures) {
                try {
                    outcomes.add(Long.toString(future.get().offset()));
                } catch (ExecutionException error) {
                    outcomes.add(name(error.getCause()));
                }
            }
            return String.join(" ", outcomes);
        }

        private String throttled() {
            return producer.metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("produce-throttle-time-max"))
                    .map(metric -> Long.toString(Math.round((Double) metric.metricValue())))
                    .findAny()
                    .orElseThrow();
        }
    }

    private static final class Worker implements Client {
        private final KafkaShareConsumer<String, String> consumer;

        Worker(String topic, Map<String, Object> settings) {
            consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of(topic));
        }

        @Override
        public String perform(String command, List<String> words) {
            switch (command) {
                case "read" -> {
                    var values = new ArrayList<String>();
                    while (!values.contains(words.get(0))) {
                        consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
                    }
                    return String.join(" ", values);
                }
                case "commit" -> consumer.commitSync().values().forEach(error -> error.ifPresent(thrown -> {
                    throw thrown;
                }));
                case "close" -> consumer.close();
                default -> throw new IllegalArgumentException(command);
            }
            return "ok";
        }
    }

    private static final class Reader implements Client {
        private final TopicPartition partition;
        private final KafkaConsumer<String, String> consumer;
        private long position;

        Reader(String topic, Map<String, Object> settings) {
            partition = new TopicPartition(topic, 0);
            settings.put("enable.auto.commit", false);
            settings.put("max.poll.records", 1);
            consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            if (settings.containsKey("group.id")) {
                consumer.subscribe(List.of(topic));
            } else {
                consumer.assign(List.of(partition));
            }
        }

        @Override
        public String perform(String command, List<String> words) {
            switch (command) {
                case "read" -> {
                    return read(words.get(0));
                }
                case "commit" -> consumer.commitSync(Map.of(partition, new OffsetAndMetadata(position)));
                case "close" -> consumer.close();
                default -> throw new IllegalArgumentException(command);
            }
            return "ok";
        }

        private String read(String last) {
            var values = new ArrayList<String>();
            while (!values.contains(last)) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    values.add(record.value());
                    position = record.offset() + 1;
                }
            }
            return String.join(" ", values);
        }
    }
}
