package bellwether.kafkatests;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import kafka.network.SocketServer;
import kafka.raft.KafkaRaftManager;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import kafka.server.KafkaApis;
import kafka.server.KafkaConfig;
import kafka.server.ReplicaManager;
import kafka.server.SharedServer;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCache;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.metadata.BrokerState;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.quota.QuotaFactory.QuotaManagers;
import scala.Option;

/** Turns Kafka's BrokerServer and ControllerServer into handles of our processes. None of Kafka's server code starts. */
public final class Servers {
    private static final String BROKER = "kafka.server.BrokerServer";
    private static final String CONTROLLER = "kafka.server.ControllerServer";
    private static final String SOCKETS = "kafka.network.SocketServer";
    private static final String REPLICAS = "kafka.server.ReplicaManager";
    private static final String RAFT_MANAGER = "kafka.raft.KafkaRaftManager";
    private static final String RAFT_CLIENT = "org.apache.kafka.raft.KafkaRaftClient";
    private static final String GROUP_CONFIG = "org.apache.kafka.coordinator.group.GroupCoordinatorConfig";

    /** Getters that have nothing to return. A test that calls one fails with {@link NeedsInternals}. */
    static final Map<String, List<String>> INTERNALS = Map.of(
            BROKER, List.of("brokerTopicStats", "clientMetricsManager", "clientToControllerChannelManager", "credentialProvider",
                    "dataPlaneRequestHandlerPool", "groupConfigManager", "kafkaScheduler", "lifecycleManager", "logDirFailureChannel",
                    "logManager", "metrics", "quotaManagers", "shareCoordinator",
                    "sharePartitionManager", "tokenManager", "transactionCoordinator", "brokerMetadataPublisher"),
            CONTROLLER, List.of("controllerApis", "credentialProvider", "metrics", "quotaManagers", "registrationsPublisher", "tokenCache"),
            SOCKETS, List.of("connectionQuotas"),
            REPLICAS, List.of(Patcher.OTHERS),
            RAFT_MANAGER, List.of(Patcher.OTHERS),
            RAFT_CLIENT, List.of(Patcher.OTHERS));

    private Servers() {
    }

    @Replaces(BROKER)
    public static void startup(BrokerServer broker) throws IOException {
        Node.of(broker.sharedServer()).start();
    }

    @Replaces(CONTROLLER)
    public static void startup(ControllerServer controller) throws IOException {
        Node node = Node.of(controller.sharedServer());
        node.start();
        controller.socketServerFirstBoundPortFuture().complete(node.settings().controllerPort());
    }

    /** Tests ask for a crash with a timeout of zero. */
    @Replaces(BROKER)
    public static void shutdown(BrokerServer broker, Duration timeout) throws InterruptedException, IOException {
        Node node = Node.of(broker.sharedServer());
        if (!node.isRunning() && node.settings() != null && node.settings().isController()) {
            return;
        }
        if (timeout.isZero()) {
            node.kill();
        } else {
            node.stop();
        }
        node.keepController();
    }

    @Replaces(CONTROLLER)
    public static void shutdown(ControllerServer controller) throws InterruptedException {
        Node.of(controller.sharedServer()).stop();
    }

    @Replaces(BROKER)
    public static void awaitShutdown(BrokerServer broker) {
        // Nothing to wait for: shutdown() has already waited.
    }

    @Replaces(CONTROLLER)
    public static void awaitShutdown(ControllerServer controller) {
        // Nothing to wait for: shutdown() has already waited.
    }

    @Replaces(BROKER)
    public static boolean isShutdown(BrokerServer broker) {
        return !Node.of(broker.sharedServer()).isRunning();
    }

    @Replaces(BROKER)
    public static BrokerState brokerState(BrokerServer broker) {
        return isShutdown(broker) ? BrokerState.NOT_RUNNING : BrokerState.RUNNING;
    }

    @Replaces(BROKER)
    public static SocketServer socketServer(BrokerServer broker) throws ReflectiveOperationException {
        return Views.hollow(SocketServer.class, Map.of("config", broker.sharedServer().brokerConfig()));
    }

    @Replaces(CONTROLLER)
    public static SocketServer socketServer(ControllerServer controller) throws ReflectiveOperationException {
        return Views.hollow(SocketServer.class, Map.of("config", controller.sharedServer().brokerConfig()));
    }

    @Replaces(SOCKETS)
    public static int boundPort(SocketServer sockets, ListenerName listener) {
        return owner(sockets.config()).port(listener.value());
    }

    private static Node owner(Object config) {
        var owners = RunningTest.get().nodes.stream().filter(node -> node.server.brokerConfig() == config);
        return owners.findAny().orElseThrow(() -> NeedsInternals.of("a part of a server that the test has made itself"));
    }

    @Replaces(BROKER)
    public static KRaftMetadataCache metadataCache(BrokerServer broker) {
        return Node.of(broker.sharedServer()).metadata();
    }

    @Replaces(CONTROLLER)
    public static KRaftMetadataCache metadataCache(ControllerServer controller) {
        return Views.currentMetadata(Node.of(controller.sharedServer()));
    }

    @Replaces(BROKER)
    public static Option<Plugin<Authorizer>> authorizerPlugin(BrokerServer broker) {
        return Views.authorizer(Node.of(broker.sharedServer()));
    }

    @Replaces(CONTROLLER)
    public static Option<Plugin<Authorizer>> authorizerPlugin(ControllerServer controller) {
        return Views.authorizer(Node.of(controller.sharedServer()));
    }

    @Replaces(BROKER)
    public static KafkaApis dataPlaneRequestProcessor(BrokerServer broker) throws ReflectiveOperationException {
        return Views.hollow(KafkaApis.class, Map.of(
                "authorizerPlugin", authorizerPlugin(broker), "metadataCache", metadataCache(broker), "brokerId", broker.config().nodeId()));
    }

    @Replaces("kafka.server.KafkaApis")
    public static QuotaManagers quotas(KafkaApis apis) {
        throw NeedsInternals.of("quotaManagers");
    }

    @Replaces(BROKER)
    public static DelegationTokenCache tokenCache(BrokerServer broker) {
        return Views.tokens(Node.of(broker.sharedServer()));
    }

    @Replaces(BROKER)
    public static ReplicaManager replicaManager(BrokerServer broker) throws ReflectiveOperationException {
        return Views.hollow(ReplicaManager.class, Map.of("config", broker.sharedServer().brokerConfig()));
    }

    @Replaces(REPLICAS)
    public static MetadataCache metadataCache(ReplicaManager replicas) throws ReflectiveOperationException {
        // The caller polls the same object, so it must show the current state.
        return Views.freshMetadata(owner(Views.field(replicas, "config")));
    }

    @Replaces("kafka.server.SharedServer")
    public static KafkaRaftManager<?> raftManager(SharedServer server) throws ReflectiveOperationException {
        return Views.hollow(KafkaRaftManager.class, Map.of());
    }

    @Replaces(RAFT_MANAGER)
    public static KafkaRaftClient<?> client(KafkaRaftManager<?> manager) throws ReflectiveOperationException {
        return Views.hollow(KafkaRaftClient.class, Map.of());
    }

    @Replaces(RAFT_CLIENT)
    public static LeaderAndEpoch leaderAndEpoch(KafkaRaftClient<?> client) {
        var quorum = Views.quorum(RunningTest.get().nodes.get(0));
        return new LeaderAndEpoch(OptionalInt.of(quorum.leaderId()), quorum.leaderEpoch());
    }

    @Replaces(BROKER)
    public static GroupCoordinator groupCoordinator(BrokerServer broker) {
        return Views.groupCoordinator(Node.of(broker.sharedServer()));
    }

    @Replaces(CONTROLLER)
    public static Controller controller(ControllerServer controller) {
        return Views.controller(Node.of(controller.sharedServer()));
    }

    /** Tests choose what to send and to expect by this setting and the next two, which have no effect on our broker. */
    @Replaces("kafka.server.KafkaConfig")
    public static Boolean unstableApiVersionsEnabled(KafkaConfig config) {
        return false;
    }

    @Replaces(GROUP_CONFIG)
    public static int consumerGroupAssignmentIntervalMs(GroupCoordinatorConfig config) {
        return 0;
    }

    @Replaces(GROUP_CONFIG)
    public static int shareGroupAssignmentIntervalMs(GroupCoordinatorConfig config) {
        return 0;
    }
}
