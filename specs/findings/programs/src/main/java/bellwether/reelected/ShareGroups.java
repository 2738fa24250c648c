package bellwether.reelected;

// Findings about share groups, each with a control, on one real broker and Kafka's own clients.

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** Each run has a topic with one partition, and a share group of the same name. */
public final class ShareGroups {
    /** How long a member polls for a record before it counts as not delivered. This is longer than a lock lasts. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Map<String, String> EARLIEST = Map.of("share.auto.offset.reset", "earliest");
    private static final List<String> FINDINGS = List.of("abort", "reset", "crash", "gap", "deleted", "within");
    /** The default of share.partition.max.record.locks. */
    private static final int WINDOW = 2_000;

    private final Node node;
    private final String bootstrap;
    private final Admin admin;

    private ShareGroups(Node node, String bootstrap) {
        this.node = node;
        this.bootstrap = bootstrap;
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    /** Tries the findings that the arguments name, or all of them, and prints a verdict for each. {@link Trial} has the exit codes. */
    public static void main(String[] args) {
        Trial.exitAfter(() -> confirms(args.length == 0 ? FINDINGS : List.of(args)));
    }

    private static boolean confirms(List<String> findings) throws Exception {
        if (!FINDINGS.containsAll(findings)) {
            throw new IllegalArgumentException("expected some of " + FINDINGS + ", but got " + findings);
        }
        boolean confirmed = true;
        Path root = Files.createTempDirectory("share-groups");
        int[] ports = Ports.reserve(2);
        System.out.println("Apache Kafka " + AppInfoParser.getVersion() + ", one node");
        try (Node node = new Node(root, "node", Uuid.randomUuid().toString(), settings(ports), RealNodes.classPath())) {
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            node.start();
            node.waitFor("Kafka Server started");
            ShareGroups runs = new ShareGroups(node, "127.0.0.1:" + ports[0]);
            if (findings.contains("abort")) {
                confirmed &= verdict(runs.afterAbort(1_000, 0), runs.afterAbort(3_000, 0), "a large aborted transaction stops the partition");
            }
            if (findings.contains("reset")) {
                confirmed &= verdict(runs.afterReset(true), runs.afterReset(false), "a reset has no effect while a connection stays open");
            }
            if (findings.contains("crash")) {
                confirmed &= verdict(runs.afterCrash(true), runs.afterCrash(false), "a crash before the first write skips a delivered record");
            }
            if (findings.contains("gap")) {
                confirmed &= verdict(runs.afterGap(1_000, false), runs.afterGap(3_000, false), "a full window after a gap stops the partition");
            }
            if (findings.contains("deleted")) {
                confirmed &= verdict(runs.afterGap(1, false), runs.afterGap(1, true), "a deleted gap stops the partition");
            }
            if (findings.contains("within")) {
                confirmed &= verdict(runs.afterAbort(10, 0), runs.afterAbort(10, 5), "a start within an aborted batch holds up the next record");
            }
        } catch (Exception e) {
            throw new IllegalStateException(e + "; logs and data are in " + root, e);
        }
        try (var files = Files.walk(root)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        }
        return confirmed;
    }

    private static boolean verdict(boolean deliveredInControl, boolean delivered, String claim) {
        if (!deliveredInControl) {
            throw new IllegalStateException("the control failed: " + claim);
        }
        System.out.println((delivered ? "refuted: " : "confirmed: ") + claim);
        return !delivered;
    }

    /** Whether a member with read_committed gets the record that follows an aborted transaction of this size. */
    private boolean afterAbort(int aborted, int start) throws Exception {
        String name = create("aborted-" + aborted + "-" + start,
            Map.of("share.auto.offset.reset", "earliest", "share.isolation.level", "read_committed"));
        try (var producer = producer(Map.of("bootstrap.servers", bootstrap, "transactional.id", name, "linger.ms", 1_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int nth = 0; nth < aborted; nth++) {
                producer.send(new ProducerRecord<>(name, "x".repeat(100)));
            }
            producer.flush();
            producer.abortTransaction();
        }
        produce(name, "after");
        if (start > 0) {
            require(reset(name, start), "the reset");
        }
        try (var member = member(name, "implicit")) {
            List<String> got = pollFor(member, "after");
            System.out.println(aborted + " aborted records, then \"after\"" + (start > 0 ? "; a reset to " + start : "") + ": a member gets " + got);
            return got.contains("after");
        }
    }

    /** Whether a new member gets an accepted record again after a reset to offset 0. */
    private boolean afterReset(boolean closes) throws Exception {
        String name = create(closes ? "reset-closed" : "reset-open", EARLIEST);
        produce(name, "first");
        var former = member(name, "implicit");
        require(pollFor(former, "first").contains("first"), "the first delivery");
        require(former.commitSync().values().stream().allMatch(error -> error.isEmpty()), "the accept");
        if (closes) {
            former.close();
        } else {
            former.unsubscribe();
        }
        Node.until("the group is empty, and reset", () -> reset(name, 0));
        try (var member = member(name, "implicit")) {
            List<String> got = pollFor(member, "first");
            System.out.println("a member accepts \"first\" and " + (closes ? "closes" : "unsubscribes")
                + "; the group is reset to 0: a new member gets " + got);
            return got.contains("first");
        } finally {
            former.close();
        }
    }

    private boolean reset(String name, long to) {
        try {
            admin.alterShareGroupOffsets(name, Map.of(new TopicPartition(name, 0), to)).all().get();
            return true;
        } catch (ExecutionException | InterruptedException e) {
            if (e.getCause() instanceof GroupNotEmptyException) {
                return false;
            }
            throw new IllegalStateException(e);
        }
    }

    /** Whether a record that was delivered and never acknowledged is delivered again after the broker was killed. */
    private boolean afterCrash(boolean acceptsFirst) throws Exception {
        String name = create(acceptsFirst ? "latest-written" : "latest-unwritten", Map.of());
        var former = member(name, "explicit");
        String held = receiveOne(former, name, "early", acceptsFirst);
        if (acceptsFirst) {
            require(former.commitSync().values().stream().allMatch(error -> error.isEmpty()), "the accept");
            held = receiveOne(former, name, "held", false);
        }
        restart(former);
        try (var member = member(name, "implicit")) {
            // The second record shows that the member is served.
            List<String> got = pollFor(member, held);
            produce(name, "later");
            got.addAll(pollFor(member, "later"));
            require(got.contains("later"), "a delivery after the restart");
            System.out.println((acceptsFirst ? "after one accept, " : "without any accept, ") + "a member holds \"" + held
                + "\"; the broker is killed and restarts: a new member gets " + got);
            return got.contains(held);
        }
    }

    /** One member holds the first record, another accepts later ones, and the broker is killed. Whether a new record is delivered. */
    private boolean afterGap(int following, boolean deletes) throws Exception {
        String name = create("gap-" + following + (deletes ? "-deleted" : ""), EARLIEST);
        produce(name, "held");
        var slow = member(name, "explicit");
        require(pollFor(slow, "held").contains("held"), "the first delivery");
        int accepted;
        try (var producer = producer(Map.of("bootstrap.servers", bootstrap)); var quick = member(name, "implicit")) {
            for (int nth = 1; nth <= following; nth++) {
                producer.send(new ProducerRecord<>(name, Integer.toString(nth)));
            }
            producer.flush();
            List<String> got = pollFor(quick, Integer.toString(Math.min(following, WINDOW)));
            accepted = got.size();
            require(accepted >= Math.min(following, WINDOW) && !got.contains("held"), "the delivery of only the later records");
            require(quick.commitSync().values().stream().allMatch(error -> error.isEmpty()), "the accept");
        }
        restart(slow);
        produce(name, "later");
        if (deletes) {
            admin.deleteRecords(Map.of(new TopicPartition(name, 0), RecordsToDelete.beforeOffset(1))).all().get();
        }
        try (var member = member(name, "implicit")) {
            List<String> got = pollFor(member, "later");
            System.out.println("a member holds \"held\", and another accepts the next " + accepted + "; the broker is killed and restarts"
                + (deletes ? "; \"held\" is deleted" : "") + ": a new member gets " + got);
            return got.contains("later");
        }
    }

    /** Kills the broker before this member can release its records, and starts it again. */
    private void restart(KafkaShareConsumer<String, String> former) throws Exception {
        int starts = node.said("Kafka Server started").size();
        node.signal("KILL");
        former.close(Duration.ZERO);
        node.start();
        Node.until("the node has started again", () -> started() > starts);
    }

    private int started() {
        try {
            return node.said("Kafka Server started").size();
        } catch (java.io.IOException e) {
            return 0;
        }
    }

    /** A group that starts at the latest offset misses what is produced too early, so this produces until it gets one. */
    private String receiveOne(KafkaShareConsumer<String, String> member, String name, String prefix, boolean accepts)
        throws Exception {
        for (int nth = 0; nth < 30; nth++) {
            produce(name, prefix + nth);
            var records = member.poll(Duration.ofSeconds(2));
            if (accepts) {
                records.forEach(member::acknowledge);
            }
            if (!records.isEmpty()) {
                return records.iterator().next().value();
            }
        }
        throw new IllegalStateException("no record was delivered");
    }

    private static List<String> pollFor(KafkaShareConsumer<String, String> member, String wanted) {
        List<String> got = new ArrayList<>();
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!got.contains(wanted) && System.nanoTime() < end) {
            member.poll(POLL).forEach(record -> got.add(record.value()));
        }
        return got;
    }

    private static void require(boolean happened, String what) {
        if (!happened) {
            throw new IllegalStateException(what + " did not happen");
        }
    }

    private String create(String name, Map<String, String> group) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        List<AlterConfigOp> changes = group.entrySet().stream()
            .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET)).toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), changes)).all().get();
        return name;
    }

    private void produce(String topic, String value) throws Exception {
        try (var producer = producer(Map.of("bootstrap.servers", bootstrap))) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private KafkaShareConsumer<String, String> member(String name, String mode) {
        var member = new KafkaShareConsumer<>(
            Map.<String, Object>of("bootstrap.servers", bootstrap, "group.id", name, "share.acknowledgement.mode", mode),
            new StringDeserializer(), new StringDeserializer());
        member.subscribe(List.of(name));
        return member;
    }

    /** Kafka's defaults, except that the internal topics fit on one node. */
    private static Properties settings(int[] ports) {
        Properties all = new Properties();
        all.putAll(Map.of(
            "node.id", "0",
            "process.roles", "broker,controller",
            "controller.quorum.voters", "0@127.0.0.1:" + ports[1],
            "controller.listener.names", "CONTROLLER",
            "listeners", "PLAINTEXT://127.0.0.1:" + ports[0] + ",CONTROLLER://127.0.0.1:" + ports[1]));
        for (String topic : List.of("offsets.topic", "transaction.state.log", "share.coordinator.state.topic")) {
            all.put(topic + ".replication.factor", "1");
            all.put(topic + ".num.partitions", "1");
        }
        all.putAll(Map.of("transaction.state.log.min.isr", "1", "share.coordinator.state.topic.min.isr", "1"));
        return all;
    }
}
