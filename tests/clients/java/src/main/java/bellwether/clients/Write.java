// The mode `write`: a producer that writes the batches on standard input (see README.md in tests/clients).
package bellwether.clients;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;

final class Write {
    private final Contract contract;
    private final KafkaProducer<String, String> producer;

    private Write(Contract contract, KafkaProducer<String, String> producer) {
        this.contract = contract;
        this.producer = producer;
    }

    static void run(Contract contract) throws IOException, InterruptedException {
        Map<String, Object> settings = Client.patient(contract);
        contract.copy("transactional-id", settings, "transactional.id");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            if (contract.has("transactional-id")) {
                retry(producer::initTransactions);
            }
            contract.ready();
            Write write = new Write(contract, producer);
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                write.follow(List.of(line.split(" ")));
                contract.flush();
            }
        }
    }

    private void follow(List<String> words) throws InterruptedException {
        String command = words.get(0);
        int size = Integer.parseInt(words.get(1));
        List<Integer> numbers = words.subList(2, words.size()).stream().map(Integer::valueOf).toList();
        if (command.equals("send")) {
            report(send(numbers, size));
            return;
        }
        producer.beginTransaction();
        Exception reason = new KafkaException("aborted");
        try {
            Map<Integer, Future<RecordMetadata>> results = send(numbers, size);
            if (command.equals("commit")) {
                retry(producer::commitTransaction);
                report(results);
                return;
            }
        } catch (KafkaException error) {
            System.err.println("commit: " + error);
            reason = error;
        }
        // After a fatal error this fails too, and ends the program.
        retry(producer::abortTransaction);
        for (int number : numbers) {
            contract.failed(number, reason);
        }
    }

    /** Sends the records, and waits for their results. */
    private Map<Integer, Future<RecordMetadata>> send(List<Integer> numbers, int size) {
        Map<Integer, Future<RecordMetadata>> results = new LinkedHashMap<>();
        for (int number : numbers) {
            String value = String.format("%0" + size + "d", number);
            results.put(number, producer.send(new ProducerRecord<>(contract.text("topic"), "key-" + number, value)));
        }
        producer.flush();
        return results;
    }

    private void report(Map<Integer, Future<RecordMetadata>> results) throws InterruptedException {
        for (Map.Entry<Integer, Future<RecordMetadata>> result : results.entrySet()) {
            try {
                RecordMetadata stored = result.getValue().get();
                contract.acknowledged(result.getKey(), stored.partition(), stored.offset());
            } catch (ExecutionException error) {
                contract.failed(result.getKey(), error);
            }
        }
    }

    /** After a timeout, the library allows only the same call again. */
    private static void retry(Runnable call) {
        while (true) {
            try {
                call.run();
                return;
            } catch (TimeoutException error) {
                System.err.println("retry: " + error);
            }
        }
    }
}
