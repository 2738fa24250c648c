import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/** Kafka Streams with its default, at_least_once, where each order must have exactly one invoice. */
final class Streams {
    public static void main(String[] args) {
        var settings = Shop.settings(Map.of(
                "application.id", "billing",
                "processing.guarantee", Shop.isRepaired(args) ? "exactly_once_v2" : "at_least_once",
                "state.dir", Shop.FOLDER.toString(),
                "commit.interval.ms", 50,
                "poll.ms", 10,
                "heartbeat.interval.ms", 50,
                "fetch.max.wait.ms", 20));
        var topology = new StreamsBuilder();
        topology.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .to("invoices", Produced.with(Serdes.String(), Serdes.String()));
        var streams = new KafkaStreams(topology.build(), new StreamsConfig(settings));
        streams.setUncaughtExceptionHandler(failure -> StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
    }
}
