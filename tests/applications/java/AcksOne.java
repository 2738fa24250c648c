import java.util.Map;

/** acks=1: the leader acknowledges a record that no follower has yet, and dies with it. */
final class AcksOne {
    public static void main(String[] args) throws InterruptedException {
        try (var producer = Shop.newProducer(Map.of("acks", Shop.isRepaired(args) ? "all" : "1"))) {
            for (String order : Shop.ORDERS) {
                while (!Shop.send(producer, order)) {
                    Thread.sleep(10);
                }
            }
        }
    }
}
