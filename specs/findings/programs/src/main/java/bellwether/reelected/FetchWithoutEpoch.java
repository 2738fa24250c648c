package bellwether.reelected;

import static bellwether.reelected.Trial.require;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;

/** A request to add a follower that has no broker epoch yet is accepted after the follower has lost its log. */
final class FetchWithoutEpoch {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    /** Long enough for a broker to start on a busy machine. */
    private static final int SESSION_SECONDS = 40;

    private FetchWithoutEpoch() { }

    /** In the control, the follower's first stop is clean, so it can register at once. */
    static boolean harms(boolean control) throws Exception {
        try (var cluster = new Cluster(3, Map.of("broker.session.timeout.ms", SESSION_SECONDS + "000", "auto.leader.rebalance.enable", "false"))) {
            for (int id = 0; id < 3; id++) {
                cluster.start(id);
            }
            cluster.create("t", Map.of("min.insync.replicas", "2"), 0, 1);
            try (var producer = cluster.producer(Map.of("acks", "all"))) {
                producer.send(new ProducerRecord<>("t", "r")).get();
            }
            Node follower = cluster.nodes.get(2);
            if (control) {
                cluster.stop(2);
            } else {
                follower.signal("KILL");
            }
            // The relay holds the registration only to show when it is sent.
            cluster.toController.delayed = ApiKeys.BROKER_REGISTRATION;
            follower.start();
            require(Cluster.within(SESSION_SECONDS - 10, cluster.toController::holdsRequest), "broker 2 starts well within a session timeout");
            cluster.toController.delayed = ApiKeys.ALTER_PARTITION;
            cluster.toController.release();
            Cluster.await("r is acknowledged; broker 2 has restarted, and asks to register", () -> !cluster.toController.holdsRequest());
            cluster.admin.alterPartitionReassignments(Map.of(PARTITION, Optional.of(new NewPartitionReassignment(List.of(2, 0, 1))))).all().get();
            Cluster.await("it becomes a replica and copies r; the request to add it to the ISR is delayed", cluster.toController::holdsRequest);

            follower.signal("KILL");
            Files.write(follower.data().resolve("t-0/00000000000000000000.log"), new byte[0]);
            Cluster.await("it crashes, loses r, and is fenced", () -> !cluster.isUnfenced(2));
            cluster.toBroker.delayed = ApiKeys.FETCH;
            cluster.start(2);
            cluster.toController.delayed = null;
            cluster.toController.release();
            boolean joins = Cluster.within(10, () -> cluster.partition("t").isr().size() == 3);
            System.out.println("  its fetches are delayed; the request arrives, and it " + (joins ? "joins" : "does not join") + " the ISR");
            if (joins) {
                cluster.admin.electLeaders(ElectionType.PREFERRED, Set.of(PARTITION)).all().get();
                Cluster.await("it is elected, and the others truncate r", () -> cluster.nodes.get(0).logBytes() + cluster.nodes.get(1).logBytes() == 0);
            }
            return joins;
        }
    }
}
