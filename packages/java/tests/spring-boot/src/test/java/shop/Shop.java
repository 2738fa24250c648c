package shop;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;

/** The application under test. */
@SpringBootApplication
public class Shop {
    private final BlockingQueue<String> orders = new LinkedBlockingQueue<>();

    @KafkaListener(topics = "orders", groupId = "shop")
    void receive(String order) {
        orders.add(order);
    }

    public String nextOrder() throws InterruptedException {
        return orders.poll(1, TimeUnit.MINUTES);
    }
}
