import bellwether.Broker;
import bellwether.ReportOnFailure;

@ReportOnFailure
abstract class WithKafka {
    static final Broker KAFKA = Broker.builder().topics("orders").start();

    static {
        System.setProperty("kafka.bootstrap.servers", KAFKA.address());
    }
}
