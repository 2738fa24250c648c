// Kafka Streams as a processor: a word count with exactly_once_v2 (see README.md in tests/clients).
package bellwether.clients;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Materialized;

public final class WordCount {
    private WordCount() {}

    public static void main(String[] args) throws Exception {
        Contract contract = new Contract(args);
        contract.versions("kafka-streams " + Client.version() + ", Java " + Runtime.version().feature());
        try (KafkaStreams streams = new KafkaStreams(topology(contract), config(contract))) {
            streams.setStateListener((state, before) -> {
                if (state == KafkaStreams.State.ERROR) {
                    System.exit(1);
                }
            });
            streams.start();
            Client.untilTold().await();
        }
        contract.done();
    }

    /** Grouping by word needs a repartition topic. The counts are in a RocksDB store, which has a changelog topic. */
    private static Topology topology(Contract contract) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(contract.text("topic"))
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word)
                .count(Materialized.as("counts"))
                .toStream()
                .mapValues((word, count) -> word + " " + count)
                .peek((word, line) -> contract.opened())
                .to(contract.text("output"));
        return builder.build();
    }

    private static StreamsConfig config(Contract contract) {
        Map<String, Object> settings = Client.patient(contract);
        settings.put("application.id", contract.text("group"));
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("replication.factor", 3);
        // Streams derives its transactional id from a process id that it keeps in this directory.
        settings.put("state.dir", contract.text("state"));
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        // Without a cache, every count is written, not only the last of each transaction.
        settings.put("statestore.cache.max.bytes", 0);
        // Output reaches the brokers long before its commit, so that a kill leaves records to abort.
        settings.put("linger.ms", 0);
        settings.put("commit.interval.ms", 1000);
        settings.put("transaction.timeout.ms", contract.number("timeout"));
        settings.put("session.timeout.ms", contract.number("session"));
        settings.put("heartbeat.interval.ms", contract.number("session") / 10);
        settings.put("fetch.max.wait.ms", 50);
        return new StreamsConfig(settings);
    }
}
