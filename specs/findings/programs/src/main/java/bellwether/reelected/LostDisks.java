package bellwether.reelected;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.utils.Utils;

/** One broker loses its log, and is elected anyway. Brokers 1, 2 and 3 have the replicas, and broker 1 leads. */
final class LostDisks {
    private static final String TOPIC = "t";
    private static final int RECORDS = 100;

    private LostDisks() { }

    /** In the control, the failed directory is replaced by a formatted one. */
    static boolean failedDirectory(boolean control) throws Exception {
        try (var cluster = new Cluster(4, Map.of())) {
            Node follower = cluster.nodes.get(2);
            Path disk = follower.data().resolveSibling("second");
            follower.useDirectories(follower.data(), disk);
            createTopic(cluster);
            cluster.admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica(TOPIC, 0, 2), disk.toString())).all().get();
            Cluster.await("broker 2 has the log in its second directory", () -> Files.exists(disk.resolve(TOPIC + "-0")));
            write(cluster);
            cluster.stop(3);

            // A file takes the directory's place, so that every access fails.
            Utils.delete(disk.toFile());
            Files.createFile(disk);
            Cluster.await("that directory fails, and broker 2 leaves the ISR", () -> cluster.partition(TOPIC).isr().size() == 1);
            cluster.stop(2);
            cluster.stop(1);
            if (control) {
                Files.delete(disk);
                follower.useDirectories(follower.data(), disk);
            } else {
                follower.useDirectories(follower.data());
            }
            return losesRecords(cluster, 2, 1, 3);
        }
    }

    /** In the control, the broker's whole directory is replaced. */
    static boolean deletedLog(boolean control) throws Exception {
        try (var cluster = new Cluster(4, Map.of())) {
            createTopic(cluster);
            write(cluster);
            for (int id = 3; id > 0; id--) {
                cluster.stop(id);
            }
            Node follower = cluster.nodes.get(2);
            if (control) {
                replaceDisk(follower);
            } else {
                Utils.delete(follower.data().resolve(TOPIC + "-0").toFile());
            }
            return losesRecords(cluster, 2, 1, 3);
        }
    }

    /** In the control, the follower is not unregistered. */
    static boolean unregisteredBroker(boolean control) throws Exception {
        try (var cluster = new Cluster(4, Map.of())) {
            createTopic(cluster);
            write(cluster);
            cluster.stop(3);
            cluster.stop(2);
            if (!control) {
                cluster.admin.unregisterBroker(2).all().get();
            }
            cluster.stop(1);
            replaceDisk(cluster.nodes.get(1));
            return losesRecords(cluster, 1, 2, 3);
        }
    }

    private static void createTopic(Cluster cluster) throws Exception {
        for (int id = 0; id < cluster.nodes.size(); id++) {
            cluster.start(id);
        }
        cluster.create(TOPIC, Map.of("min.insync.replicas", "2"), 1, 2, 3);
        Cluster.await("broker 2 has created its log", () -> cluster.nodes.get(2).said("Created log for partition t-0").size() > 0);
    }

    private static void write(Cluster cluster) throws Exception {
        try (var producer = cluster.producer(Map.of("acks", "all"))) {
            for (int nth = 0; nth < RECORDS; nth++) {
                producer.send(new ProducerRecord<>(TOPIC, Integer.toString(nth))).get();
            }
        }
        System.out.println("  " + RECORDS + " records are acknowledged with acks=all");
    }

    private static void replaceDisk(Node node) throws Exception {
        Utils.delete(node.data().toFile());
        node.useDirectories(node.data());
    }

    /** Starts the brokers in this order, and returns whether records are missing once all are in sync. */
    private static boolean losesRecords(Cluster cluster, int... order) throws Exception {
        for (int id : order) {
            cluster.start(id);
            // The controller elects a broker only after the broker has reported the directory of its log.
            Cluster.within(10, () -> !cluster.partition(TOPIC).isr().isEmpty());
        }
        Cluster.await("all replicas are in sync", () -> cluster.partition(TOPIC).isr().size() == order.length);
        var partition = new TopicPartition(TOPIC, 0);
        long end = cluster.admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition).get().offset();
        System.out.println("  " + end + " of " + RECORDS + " records are left");
        return end < RECORDS;
    }
}
