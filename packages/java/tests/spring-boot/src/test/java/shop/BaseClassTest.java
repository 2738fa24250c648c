package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bellwether.BellwetherExtension;
import bellwether.Broker;
import bellwether.Until;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Two classes share a cached context, whose listener lives through the reset after each test. */
@SpringBootTest
abstract class BaseClassTest {
    @RegisterExtension
    static BellwetherExtension bellwether = new BellwetherExtension(Broker.builder().topics("orders"));

    @DynamicPropertySource
    static void kafka(DynamicPropertyRegistry properties) {
        properties.add("spring.kafka.bootstrap-servers", () -> bellwether.broker().address());
    }

    @Autowired KafkaTemplate<String, String> template;
    @Autowired Shop shop;

    @RepeatedTest(2)
    void eachOrderArrivesOnce(Broker kafka, TestInfo test) throws Exception {
        for (String word : new String[] {"one", "two"}) {
            String order = getClass().getSimpleName() + ", " + test.getDisplayName() + ": " + word;
            template.send("orders", order).get();
            assertEquals(order, shop.nextOrder());
            kafka.await(Until.consumed("shop", "orders"), Duration.ofMinutes(1));
        }
    }
}

class FirstTest extends BaseClassTest {}

class SecondTest extends BaseClassTest {}
