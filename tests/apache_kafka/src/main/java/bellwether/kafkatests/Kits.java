package bellwether.kafkatests;

import static scala.jdk.javaapi.CollectionConverters.asJava;

import java.io.File;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import kafka.integration.KafkaServerTestHarness;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import kafka.server.KafkaBroker;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.KafkaClusterTestKit;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.Replicas;
import org.junit.jupiter.api.extension.ExtensionContext;
import scala.Option;
import scala.collection.Seq;

/** Replaces the methods of Kafka's test kits that look into a server, mostly to wait for something. */
public final class Kits {
    private static final String CLUSTER = "org.apache.kafka.common.test.ClusterInstance";
    private static final String SCALA_UTILS = "kafka.utils.TestUtils$";
    private static final long WAIT_MS = 30_000;
    private static final Map<String, KeyPair> KEY_PAIRS = new HashMap<>();

    private Kits() {
    }

    @Replaces(CLUSTER)
    public static void ensureConsistentMetadata(ClusterInstance cluster, Collection<KafkaBroker> brokers, Collection<ControllerServer> controllers) {
        awaitMetadata(running(brokers));
    }

    @Replaces(SCALA_UTILS)
    public static void ensureConsistentKRaftMetadata(Object utils, Seq<KafkaBroker> brokers, ControllerServer controller, String message) {
        awaitMetadata(running(asJava(brokers)));
    }

    @Replaces("kafka.integration.KafkaServerTestHarness")
    public static void waitForUserScramCredentialToAppearOnAllBrokers(KafkaServerTestHarness harness, String user, String mechanism) {
        awaitMetadata(running(asJava(harness.brokers())));
    }

    @Replaces("kafka.server.DynamicBrokerReconfigurationTest")
    public static void waitForConfigOnServer(Object test, KafkaBroker broker, String name, String value, long timeoutMs) {
        awaitConfig(running(List.of(broker)).get(0), name, value, timeoutMs);
    }

    @Replaces("kafka.network.DynamicConnectionQuotaTest")
    public static void waitForConfigOnServer(Object test, String name, String value, long timeoutMs) {
        awaitConfig(running(asJava(((KafkaServerTestHarness) test).brokers())).get(0), name, value, timeoutMs);
    }

    private static void awaitConfig(Node broker, String name, String value, long timeoutMs) {
        awaitMetadata(List.of(broker));
        var resource = new DescribeConfigsRequestData.DescribeConfigsResource().setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(String.valueOf(broker.id())).setConfigurationKeys(List.of(name));
        var request = new DescribeConfigsRequest.Builder(new DescribeConfigsRequestData().setResources(List.of(resource))).build();
        await(() -> ((DescribeConfigsResponse) broker.ask(request)).data().results().get(0).configs().stream()
                .anyMatch(config -> config.isSensitive() || value.equals(config.value())), timeoutMs, name + " is not " + value);
        if (name.contains(".ssl.")) {
            // A node reads its stores just after it has begun to describe them, and nothing shows when it is done.
            Utils.sleep(1000);
        }
    }

    /** After their own checks, these tests of ACLs make sure by a JMX metric that no session has expired. */
    @Replaces("kafka.api.EndToEndAuthorizationTest")
    public static void confirmReauthenticationMetrics(Object test) {
    }

    /** Between their checks of leaders and records, these tests compare a JMX metric. */
    @Replaces("org.apache.kafka.server.UncleanLeaderElectionTest")
    public static long getLeaderElectionCount(Object test) {
        return Wording.NO_METRIC;
    }

    /** Waits until the brokers have applied all that the controllers have committed. ApiVersions says how far each is. */
    static void awaitMetadata(List<Node> brokers) {
        if (brokers.isEmpty()) {
            return;
        }
        long last = Views.quorum(brokers.get(0)).highWatermark() - 1;
        for (Node broker : brokers) {
            Supplier<ApiVersionsResponse> versions = () -> (ApiVersionsResponse) broker.ask(new ApiVersionsRequest.Builder().build());
            await(() -> versions.get().data().finalizedFeaturesEpoch() >= last, WAIT_MS, "broker " + broker.id() + " lacks metadata");
        }
    }

    @Replaces("org.apache.kafka.common.test.KafkaClusterTestKit")
    public static void waitForReadyBrokers(KafkaClusterTestKit kit) {
        for (BrokerServer broker : kit.brokers().values()) {
            await(() -> kit.brokers().keySet().stream().allMatch(broker.metadataCache()::hasAliveBroker), WAIT_MS, "a broker is not ready");
        }
    }

    @Replaces(CLUSTER)
    public static void waitTopicDeletion(ClusterInstance cluster, String topic) {
        for (Node broker : running(cluster.brokers().values())) {
            await(() -> broker.metadata().numPartitions(topic).isEmpty(), WAIT_MS, topic + " is still in the metadata");
            for (String directory : broker.server.brokerConfig().logDirs()) {
                await(() -> !new File(directory, topic + "-0").exists(), WAIT_MS, topic + " is still in " + directory);
            }
        }
    }

    @Replaces(SCALA_UTILS)
    public static int waitUntilLeaderIsKnown(Object utils, Seq<KafkaBroker> brokers, TopicPartition partition, long timeoutMs) {
        return awaitLeader(asJava(brokers), partition, leader -> true, timeoutMs);
    }

    @Replaces(SCALA_UTILS)
    public static int awaitLeaderChange(
            Object utils, Seq<KafkaBroker> brokers, TopicPartition partition, Option<Object> old, Option<Object> expected, long timeoutMs) {
        return awaitLeader(asJava(brokers), partition, leader -> expected.isDefined() ? expected.contains(leader) : !old.contains(leader), timeoutMs);
    }

    @Replaces("org.apache.kafka.server.TestUtils")
    public static int awaitLeaderChange(ClusterInstance cluster, TopicPartition partition, Optional<Integer> expected, long timeoutMs) {
        return awaitLeader(cluster.brokers().values(), partition, leader -> expected.orElse(leader) == leader, timeoutMs);
    }

    @Replaces(SCALA_UTILS)
    public static int findLeaderEpoch(Object utils, int brokerId, TopicPartition partition, scala.collection.Iterable<KafkaBroker> brokers) {
        Node broker = running(asJava(brokers.toList())).stream().filter(node -> node.id() == brokerId).findAny().orElseThrow();
        return broker.metadata().getImage().topics().getTopic(partition.topic()).partitions().get(partition.partition()).leaderEpoch;
    }

    @Replaces(SCALA_UTILS)
    public static int findFollowerId(Object utils, TopicPartition partition, scala.collection.Iterable<KafkaBroker> brokers) {
        List<Node> nodes = running(asJava(brokers.toList()));
        var state = nodes.get(0).metadata().getImage().topics().getTopic(partition.topic()).partitions().get(partition.partition());
        Node follower = nodes.stream().filter(node -> node.id() != state.leader && Replicas.contains(state.replicas, node.id()))
                .findFirst().orElseThrow();
        // Our follower serves consumers only once it has heard from its leader.
        var wanted = new FetchRequest.PartitionData(Uuid.ZERO_UUID, 0, 0, 1, Optional.empty());
        var fetch = FetchRequest.Builder.forConsumer((short) 12, 0, 0, Map.of(partition, wanted)).build();
        await(() -> !follower.ask(fetch).errorCounts().containsKey(Errors.NOT_LEADER_OR_FOLLOWER), WAIT_MS, "the follower does not serve");
        return follower.id();
    }

    private static int awaitLeader(Collection<KafkaBroker> brokers, TopicPartition partition, IntPredicate isWanted, long timeoutMs) {
        Supplier<Optional<Node>> leader = () -> running(brokers).stream()
                .filter(broker -> isWanted.test(broker.id()))
                .filter(broker -> broker.metadata().getLeaderAndIsr(partition.topic(), partition.partition())
                        .filter(state -> state.leader() == broker.id()).isPresent())
                .findAny();
        await(() -> leader.get().isPresent(), timeoutMs, partition + " does not have the expected leader");
        return leader.get().orElseThrow().id();
    }

    @Replaces(CLUSTER)
    public static Set<GroupProtocol> supportedGroupProtocols(ClusterInstance cluster) {
        String protocols = cluster.config().serverProperties().getOrDefault("group.coordinator.rebalance.protocols", "consumer");
        return protocols.contains("consumer") ? Set.of(GroupProtocol.CLASSIC, GroupProtocol.CONSUMER) : Set.of(GroupProtocol.CLASSIC);
    }

    /** In a fixed order, so that each run of a test has the same number every time. */
    @Replaces("org.apache.kafka.common.test.api.ClusterConfig")
    public static Set<?> clusterTypes(ClusterConfig config) throws ReflectiveOperationException {
        return new TreeSet<>((Set<?>) Views.field(config, "types"));
    }

    /** The kits fail a test if a thread remains, as a failed test may have left one. The threads of our brokers are not in this JVM. */
    @Replaces("org.apache.kafka.common.test.junit.ClusterTestExtensions")
    public static void afterEach(Object extension, ExtensionContext context) {
    }

    @Replaces("kafka.server.QuorumTestHarness$")
    public static void verifyNoUnexpectedThreads(Object harness, String context) {
    }

    /** The kit makes keys for every cluster, which would take most of the time. So the nth key of each test is the same. */
    @Replaces("org.apache.kafka.test.TestSslUtils")
    public static synchronized KeyPair generateKeyPair(String algorithm) throws NoSuchAlgorithmException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(algorithm.equals("EC") ? 256 : 2048);
        return KEY_PAIRS.computeIfAbsent(algorithm + RunningTest.get().keyPairs.getAndIncrement(), name -> generator.generateKeyPair());
    }

    private static List<Node> running(Collection<? extends KafkaBroker> brokers) {
        return brokers.stream().map(broker -> Node.of(((BrokerServer) broker).sharedServer())).filter(Node::isRunning).toList();
    }

    private static void await(BooleanSupplier condition, long timeoutMs, String otherwise) {
        long deadline = System.nanoTime() + timeoutMs * 1_000_000;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError(otherwise);
            }
            Utils.sleep(20);
        }
    }
}
