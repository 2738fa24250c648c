// The whole test with Java's client and its default settings: `WholeTest BOOTSTRAP TIMES SYSTEM classic|consumer|share`.
// Prints the microseconds of each run on a line.

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** One test. Its topic and its group have the same name. */
record WholeTest(String bootstrap, String system, String protocol, String name) {
    private static final List<String> VALUES = IntStream.range(0, 10).mapToObj(String::valueOf).toList();

    public static void main(String[] args) throws ExecutionException, InterruptedException {
        for (int nth = 0; nth < Integer.parseInt(args[1]); nth++) {
            WholeTest test = new WholeTest(args[0], args[2], args[3], "test-" + nth);
            long began = System.nanoTime();
            test.create();
            test.write();
            test.read();
            System.out.println((System.nanoTime() - began) / 1000);
        }
    }

    private Map<String, Object> settings() {
        return new HashMap<>(Map.of("bootstrap.servers", bootstrap));
    }

    private void create() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(settings())) {
            try {
                admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
            } catch (ExecutionException failure) {
                // kfake creates the topic, but the client cannot read its response.
                if (!(system.equals("kfake") && failure.getCause() instanceof NullPointerException)) {
                    throw failure;
                }
            }
            if (protocol.equals("share")) {
                // Where a share group starts is a setting of the group, not of its members.
                var group = new ConfigResource(ConfigResource.Type.GROUP, name);
                var earliest = new ConfigEntry("share.auto.offset.reset", "earliest");
                var changes = List.of(new AlterConfigOp(earliest, AlterConfigOp.OpType.SET));
                admin.incrementalAlterConfigs(Map.of(group, changes)).all().get();
            }
        }
    }

    private void write() throws ExecutionException, InterruptedException {
        try (var producer = new KafkaProducer<>(settings(), new StringSerializer(), new StringSerializer())) {
            for (String value : VALUES) {
                producer.send(new ProducerRecord<>(name, value)).get();
            }
        }
    }

    private void read() {
        Map<String, Object> settings = settings();
        settings.put("group.id", name);
        if (protocol.equals("share")) {
            try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of(name));
                expectValues(consumer::poll);
            }
            return;
        }
        settings.put("auto.offset.reset", "earliest");
        settings.put("group.protocol", protocol);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));
            expectValues(consumer::poll);
        }
    }

    private static void expectValues(Function<Duration, ConsumerRecords<String, String>> poll) {
        List<String> found = new ArrayList<>();
        while (found.size() < VALUES.size()) {
            poll.apply(Duration.ofMillis(100)).forEach(record -> found.add(record.value()));
        }
        if (!found.equals(VALUES)) {
            throw new IllegalStateException("expected " + VALUES + ", found " + found);
        }
    }
}
