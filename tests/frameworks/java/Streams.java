import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/** Kafka Streams with exactly_once_v2: a topology without state, which replaces a thread that has failed. */
final class Streams {
    public static void main(String[] args) {
        var settings = Map.of(
                "bootstrap.servers", System.getenv("BELLWETHER_BOOTSTRAP"),
                "application.id", "billing",
                "processing.guarantee", "exactly_once_v2",
                "state.dir", System.getenv("BELLWETHER_DIR"),
                "heartbeat.interval.ms", 100);
        var topology = new StreamsBuilder();
        topology.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .to("invoices", Produced.with(Serdes.String(), Serdes.String()));
        var streams = new KafkaStreams(topology.build(), new StreamsConfig(settings));
        streams.setUncaughtExceptionHandler(failure -> StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
    }
}
