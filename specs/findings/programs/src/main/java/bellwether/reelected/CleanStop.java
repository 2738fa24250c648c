package bellwether.reelected;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** A broker that is stopped again before it has registered stops being an eligible leader replica. */
final class CleanStop {
    private CleanStop() { }

    /** The control has no second stop. */
    static boolean harms(boolean control) throws Exception {
        try (var cluster = new Cluster(3, Map.of())) {
            for (int id = 0; id < 3; id++) {
                cluster.start(id);
            }
            cluster.create("t", Map.of("min.insync.replicas", "2"), 1, 2);
            cluster.stop(2);
            cluster.stop(1);
            Cluster.await("both replicas are eligible", () -> cluster.partition("t").elr().size() == 2);
            if (!control) {
                Node follower = cluster.nodes.get(2);
                Path proof = follower.data().resolve(".kafka_cleanshutdown");
                cluster.toController.delayed = ApiKeys.BROKER_REGISTRATION;
                follower.start();
                Cluster.await("broker 2 starts, and its registration is delayed", cluster.toController::holdsRequest);
                // A repaired broker may keep the file, so the test goes on in either case.
                Cluster.within(30, () -> !Files.exists(proof));
                cluster.stop(2);
                System.out.println("  its proof of a clean stop: " + (Files.exists(proof) ? Files.readString(proof) : "none"));
                cluster.toController.delayed = null;
            }
            cluster.start(2);
            boolean isElected = Cluster.within(10, () -> !cluster.partition("t").isr().isEmpty());
            System.out.println("  broker 2 is " + (isElected ? "elected" : "not elected: " + cluster.partition("t")));
            return !isElected;
        }
    }
}
