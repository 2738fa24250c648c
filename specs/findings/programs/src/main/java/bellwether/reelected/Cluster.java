package bellwether.reelected;

import static bellwether.reelected.Trial.require;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/** Kafka's processes. Node 0 is the controller and a broker, and others reach it only through relays. */
final class Cluster implements AutoCloseable {
    final List<Node> nodes = new ArrayList<>();
    final Relay toController;
    final Relay toBroker;
    final Admin admin;
    private final List<Relay> toBrokers = new ArrayList<>();

    Cluster(int size, Map<String, String> settings) throws IOException {
        this(size, 1, settings);
    }

    /** Puts a relay in front of each of the first {@code relayed} brokers. */
    Cluster(int size, int relayed, Map<String, String> settings) throws IOException {
        int[] ports = Ports.reserve(size + 1);
        for (int id = 0; id < relayed; id++) {
            toBrokers.add(new Relay(ports[id]));
        }
        toBroker = toBrokers.get(0);
        toController = new Relay(ports[size]);
        Path root = Files.createTempDirectory("cluster");
        String clusterId = Uuid.randomUuid().toString();
        for (int id = 0; id < size; id++) {
            Properties all = new Properties();
            all.putAll(Map.of(
                "node.id", Integer.toString(id),
                "process.roles", id == 0 ? "broker,controller" : "broker",
                "listeners", "PLAINTEXT://127.0.0.1:" + ports[id] + (id == 0 ? ",CONTROLLER://127.0.0.1:" + ports[size] : ""),
                "advertised.listeners", "PLAINTEXT://127.0.0.1:" + (id < relayed ? toBrokers.get(id).port() : ports[id])
                    + (id == 0 ? ",CONTROLLER://127.0.0.1:" + toController.port() : ""),
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "0@127.0.0.1:" + toController.port(),
                "log.cleaner.dedupe.buffer.size", "2000000"));
            all.putAll(settings);
            Node node = new Node(root, "node" + id, clusterId, all, RealNodes.classPath());
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            nodes.add(node);
        }
        admin = Admin.create(client(Map.of()));
    }

    /** Starts a node, and waits until it answers requests. Before that, SIGTERM does not stop it cleanly. */
    void start(int id) throws Exception {
        nodes.get(id).start();
        await("broker " + id + " runs", () -> isUnfenced(id));
        admin.describeLogDirs(List.of(id)).allDescriptions().get();
    }

    void stop(int id) throws Exception {
        nodes.get(id).stop();
        await("broker " + id + " has stopped after SIGTERM", () -> !isUnfenced(id));
    }

    /** Holds every request between a broker and the other nodes. Clients with default client ids still reach all brokers. */
    void cutOff(int id) {
        require(toBrokers.size() == nodes.size(), "every broker has a relay");
        Predicate<String> isNode = clientId -> !clientId.matches("(producer|consumer|adminclient)-.*");
        // The first number in each of a node's client ids is its node id, as in "broker-2-fetcher-0".
        Predicate<String> isCutOff = isNode.and(clientId -> clientId.matches("\\D*" + id + "(\\D.*)?"));
        toController.delayedSenders = isCutOff;
        for (int to = 0; to < toBrokers.size(); to++) {
            toBrokers.get(to).delayedSenders = to == id ? isNode : isCutOff;
        }
    }

    /** Sends one request to a broker that has a relay, as a client. */
    AbstractResponse ask(int id, AbstractRequest request) throws IOException {
        var header = new RequestHeader(request.apiKey(), request.version(), "producer-raw", 0);
        byte[] bytes = Utils.toArray(request.serializeWithHeader(header));
        try (var socket = new Socket("127.0.0.1", toBrokers.get(id).port())) {
            socket.setSoTimeout(60_000);
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(bytes.length);
            out.write(bytes);
            return AbstractResponse.parseResponse(Relay.frame(new DataInputStream(socket.getInputStream())), header);
        }
    }

    /** Creates a topic with one partition. */
    void create(String topic, Map<String, String> settings, Integer... replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas))).configs(settings))).all().get();
        await("the topic " + topic + " exists", () -> admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get().contains(topic));
    }

    TopicPartitionInfo partition(String topic) throws Exception {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().get(0);
    }

    KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(client(settings), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(Map<String, Object> settings) {
        return new KafkaConsumer<>(client(settings), new StringDeserializer(), new StringDeserializer());
    }

    /** Waits for a step that the test needs, and prints it. */
    static void await(String step, Callable<Boolean> condition) throws Exception {
        require(within(120, condition), step);
        System.out.println("  " + step);
    }

    static boolean within(int seconds, Callable<Boolean> condition) throws Exception {
        for (long start = System.nanoTime(); System.nanoTime() - start < TimeUnit.SECONDS.toNanos(seconds); Thread.sleep(200)) {
            if (condition.call()) {
                return true;
            }
        }
        return false;
    }

    boolean isUnfenced(int id) throws Exception {
        return admin.describeCluster().nodes().get().stream().anyMatch(node -> node.id() == id);
    }

    private Map<String, Object> client(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", "127.0.0.1:" + toBroker.port());
        return all;
    }

    @Override
    public void close() throws IOException {
        admin.close(Duration.ZERO);
        nodes.forEach(Node::close);
        for (Relay relay : toBrokers) {
            relay.close();
        }
        toController.close();
    }
}
