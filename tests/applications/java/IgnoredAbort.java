import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/** A failed transaction is logged and closed, and the job ends as if its records had been written. */
final class IgnoredAbort {
    public static void main(String[] args) {
        boolean isWritten = write();
        while (!isWritten && Shop.isRepaired(args)) {
            isWritten = write();
        }
    }

    private static boolean write() {
        try (var producer = Shop.newProducer(Map.of("transactional.id", "billing"))) {
            producer.initTransactions();
            producer.beginTransaction();
            Shop.ORDERS.forEach(order -> producer.send(new ProducerRecord<>("invoices", order)));
            producer.commitTransaction();
            return true;
        } catch (KafkaException failure) {
            System.err.println("the transaction failed: " + failure);
            return false;
        }
    }
}
