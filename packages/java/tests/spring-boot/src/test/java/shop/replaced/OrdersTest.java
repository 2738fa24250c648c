package shop.replaced;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import bellwether.EmbeddedBellwether;
import shop.Shop;

@SpringBootTest
@EmbeddedBellwether(topics = "orders", partitions = 3)
class OrdersTest {
    @Test
    void theShopReceivesAnOrder(@Autowired KafkaTemplate<String, String> template, @Autowired Shop shop) throws Exception {
        template.send("orders", "one");
        assertEquals("one", shop.nextOrder());
        assertEquals(3, template.partitionsFor("orders").size());
    }
}
