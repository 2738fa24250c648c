// Apache Kafka's Java client as a processor (see README.md in tests/clients).
package bellwether.clients;

import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

final class Transform {
    private static final int ABORT_EVERY = 10;
    private static final int HOLD_MS = 50;

    private Transform() {}

    static void run(Contract contract) throws InterruptedException {
        CountDownLatch told = Client.untilTold();
        try (var producer = producer(contract); var consumer = consumer(contract)) {
            producer.initTransactions();
            consumer.subscribe(Collections.singleton(contract.text("topic")));
            int transactions = 0;
            while (told.getCount() > 0) {
                ConsumerRecords<String, String> inputs = consumer.poll(Duration.ofMillis(100));
                if (inputs.isEmpty()) {
                    continue;
                }
                transactions++;
                if (!transact(contract, producer, inputs, consumer.groupMetadata(), transactions % ABORT_EVERY != 0)) {
                    for (TopicPartition partition : inputs.partitions()) {
                        consumer.seek(partition, inputs.records(partition).get(0).offset());
                    }
                }
            }
        }
    }

    /** Processes the inputs in one transaction, and returns whether it was committed. */
    private static boolean transact(Contract contract, KafkaProducer<String, String> producer,
            ConsumerRecords<String, String> inputs, ConsumerGroupMetadata membership, boolean commit)
            throws InterruptedException {
        producer.beginTransaction();
        try {
            for (ConsumerRecord<String, String> input : inputs) {
                int partition = (int) (input.offset() % contract.number("partitions"));
                String value = input.value().toUpperCase(Locale.ROOT);
                producer.send(new ProducerRecord<>(contract.text("output"), partition, null, value));
            }
            producer.flush();
            producer.sendOffsetsToTransaction(inputs.nextOffsets(), membership);
            contract.opened();
            Thread.sleep(HOLD_MS);
            if (commit) {
                producer.commitTransaction();
                return true;
            }
        } catch (KafkaException e) {
            System.err.println("commit: " + e);
        }
        // After a fatal error this fails too, and ends the program.
        producer.abortTransaction();
        return false;
    }

    private static KafkaProducer<String, String> producer(Contract contract) {
        Map<String, Object> settings = Client.patient(contract);
        settings.put("transactional.id", contract.text("transactional-id"));
        settings.put("transaction.timeout.ms", contract.number("timeout"));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(Contract contract) {
        Map<String, Object> settings = Client.patient(contract);
        settings.put("group.id", contract.text("group"));
        // Kafka Streams tests the same library with the classic protocol.
        settings.put("group.protocol", "consumer");
        settings.put("enable.auto.commit", false);
        settings.put("auto.offset.reset", "earliest");
        settings.put("isolation.level", "read_committed");
        settings.put("fetch.max.wait.ms", 50);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }
}
