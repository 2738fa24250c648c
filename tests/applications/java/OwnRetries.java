import java.util.Map;

/** Retries by hand instead of by the producer: a send that has failed may have been written all the same. */
final class OwnRetries {
    public static void main(String[] args) throws InterruptedException {
        // retries=0 also turns idempotence off.
        try (var producer = Shop.newProducer(Shop.isRepaired(args) ? Map.of() : Map.of("retries", 0))) {
            for (String order : Shop.ORDERS) {
                while (!Shop.send(producer, order)) {
                    Thread.sleep(10);
                }
            }
        }
    }
}
