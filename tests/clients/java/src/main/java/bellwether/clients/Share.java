// Apache Kafka's Java client as a member of a share group, following README.md.
package bellwether.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

final class Share {
    private Share() {}

    static void run(Contract contract) throws InterruptedException {
        CountDownLatch told = Client.untilTold();
        Map<String, Object> settings = Client.patient(contract);
        settings.put("group.id", contract.text("group"));
        settings.put("share.acknowledgement.mode", "explicit");
        settings.put("fetch.max.wait.ms", 50);
        StringDeserializer text = new StringDeserializer();
        try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(settings, text, text)) {
            consumer.subscribe(List.of(contract.text("topic")));
            while (told.getCount() > 0) {
                contract.polls();
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
                if (!records.isEmpty()) {
                    process(contract, consumer, records);
                }
            }
        }
    }

    private static void process(
            Contract contract, KafkaShareConsumer<String, String> consumer, ConsumerRecords<String, String> records)
            throws InterruptedException {
        List<ConsumerRecord<String, String>> accepted = new ArrayList<>();
        for (ConsumerRecord<String, String> record : records) {
            contract.delivered(record.partition(), record.offset(), record.value());
            if (record.offset() % 10 == 0 && record.deliveryCount().orElseThrow() == 1) {
                consumer.acknowledge(record, AcknowledgeType.RELEASE);
            } else {
                consumer.acknowledge(record, AcknowledgeType.ACCEPT);
                accepted.add(record);
            }
        }
        contract.opened();
        Thread.sleep(50);
        consumer.commitSync(Duration.ofSeconds(5)).forEach((partition, error) -> {
            if (error.isPresent()) {
                System.err.println("accept: " + error.get());
                return;
            }
            accepted.stream()
                    .filter(record -> record.partition() == partition.partition())
                    .forEach(record -> contract.accepted(record.partition(), record.offset()));
        });
    }
}
