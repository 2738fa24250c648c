package org.apache.kafka.controller;

import bellwether.search.Clock;
import bellwether.search.controller.Requests;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.timeline.SnapshotRegistry;

/** The managers of one controller, without its thread and its quorum. This class is in Kafka's package, which hides their methods. */
public final class Managers {
    /** A decision that is not replayed yet. The response has the error code, and then the fields that {@code kafka.rs} lists. */
    public record Decision(List<ApiMessageAndVersion> records, List<? extends Number> response) {}

    private static final long SESSION_MS = ClusterControlManager.DEFAULT_SESSION_TIMEOUT_NS / 1_000_000;
    private static final QuorumFeatures SUPPORTED = new QuorumFeatures(0, QuorumFeatures.defaultSupportedFeatureMap(false), List.of(0));
    private static final ControllerRequestContext CONTEXT = new ControllerRequestContext(
            new RequestHeaderData().setRequestApiVersion(ApiKeys.ALTER_PARTITION.latestVersion()), KafkaPrincipal.ANONYMOUS, OptionalLong.empty());

    private final Clock clock = new Clock();
    private final SnapshotRegistry registry = new SnapshotRegistry(new LogContext());
    private final FeatureControlManager features = new FeatureControlManager.Builder().setSnapshotRegistry(registry).setQuorumFeatures(SUPPORTED).build();
    private final ConfigurationControlManager configs = new ConfigurationControlManager.Builder().setSnapshotRegistry(registry)
            .setFeatureControl(features).setKafkaConfigSchema(KafkaRaftServer.configSchema()).build();
    private final ClusterControlManager cluster = new ClusterControlManager.Builder().setSnapshotRegistry(registry).setTime(clock)
            .setClusterId(Requests.CLUSTER).setFeatureControlManager(features).setBrokerShutdownHandler(this::afterShutdown).build();
    private final ReplicationControlManager replication = new ReplicationControlManager.Builder().setSnapshotRegistry(registry)
            .setFeatureControl(features).setConfigurationControl(configs).setClusterControl(cluster).build();
    /** Whether the current registration has proven a clean shutdown. */
    private boolean clean;
    /** The broker that the current heartbeat leaves in controlled shutdown, or null. */
    private Integer stopping;

    public List<Object> all() {
        return List.of(features, configs, cluster, replication);
    }

    public void activate() {
        cluster.activate();
    }

    /** Decides one of the requests of {@code kafka.rs}, while the log ends at this offset. */
    public Decision decide(JsonNode request, long end) {
        clean = false;
        stopping = null;
        return switch (request.get("name").asText()) {
            case "register" -> of(cluster.registerBroker(Requests.register(request), end, features.finalizedFeatures(Long.MAX_VALUE), true),
                    reply -> List.of(0, bit(clean), reply.epoch()));
            case "heartbeat" -> heartbeat(Requests.heartbeat(request));
            case "silence" -> silence(request.get("broker").asInt());
            case "fence" -> fence();
            case "balance" -> of(replication.maybeBalancePartitionLeaders(), more -> List.of(0));
            case "elect-unclean" -> of(replication.maybeElectUncleanLeaders(), more -> List.of(0));
            case "create" -> of(replication.createTopics(CONTEXT, Requests.create(request), Set.of(), true),
                    reply -> List.of(reply.topics().iterator().next().errorCode()));
            case "alter-partition" -> of(replication.alterPartition(CONTEXT, Requests.alterPartition(request)), reply -> {
                var only = reply.topics().get(0).partitions().get(0);
                var accepted = Stream.concat(Stream.of(0, only.leaderEpoch(), only.partitionEpoch()), only.isr().stream().sorted());
                return only.errorCode() == 0 ? accepted.toList() : List.of(only.errorCode());
            });
            case "elect" -> of(replication.electLeaders(Requests.elect(request)),
                    reply -> List.of(reply.replicaElectionResults().get(0).partitionResult().get(0).errorCode()));
            case "reassign" -> of(replication.alterPartitionReassignments(Requests.reassign(request)),
                    reply -> List.of(reply.responses().get(0).partitions().get(0).errorCode()));
            case "configure" -> of(configs.incrementalAlterConfigs(Requests.configure(request), false, true),
                    reply -> List.of(reply.values().iterator().next().error().code()));
            default -> throw new AssertionError(request);
        };
    }

    /** Applies the records of the last decision, from this offset on. */
    public void write(List<ApiMessageAndVersion> records, long offset) {
        registry.idempotentCreateSnapshot(offset);
        registry.deleteSnapshotsUpTo(offset);
        for (int i = 0; i < records.size(); i++) {
            replay(records.get(i).message(), offset + i);
        }
        if (stopping != null) {
            cluster.heartbeatManager().maybeUpdateControlledShutdownOffset(stopping, offset + records.size() - 1);
        }
    }

    /** Loses the leadership, and with it the last write, which began at this offset. */
    public void resign(long offset) {
        registry.revertToSnapshot(offset);
        cluster.deactivate();
    }

    public void replay(ApiMessage record, long offset) {
        switch (MetadataRecordType.fromId(record.apiKey())) {
            case FEATURE_LEVEL_RECORD -> features.replay((FeatureLevelRecord) record);
            case CONFIG_RECORD -> configs.replay((ConfigRecord) record);
            case REGISTER_BROKER_RECORD -> cluster.replay((RegisterBrokerRecord) record, offset);
            case BROKER_REGISTRATION_CHANGE_RECORD -> cluster.replay((BrokerRegistrationChangeRecord) record);
            case TOPIC_RECORD -> replication.replay((TopicRecord) record);
            case PARTITION_RECORD -> replication.replay((PartitionRecord) record);
            case PARTITION_CHANGE_RECORD -> replication.replay((PartitionChangeRecord) record);
            case CLEAR_ELR_RECORD -> replication.replay((ClearElrRecord) record);
            default -> throw new AssertionError(record);
        }
    }

    private Decision heartbeat(BrokerHeartbeatRequestData request) {
        cluster.trackBrokerHeartbeat(request.brokerId(), request.brokerEpoch());
        var result = replication.processBrokerHeartbeat(request, cluster.registerBrokerRecordOffset(request.brokerId()).orElseThrow());
        stopping = result.response().inControlledShutdown() ? request.brokerId() : null;
        return of(result, reply -> List.of(0, bit(reply.isCaughtUp()), bit(reply.isFenced()), bit(reply.shouldShutDown())));
    }

    /** A session timeout passes, in which all other sessions are renewed. */
    private Decision silence(int broker) {
        var sessions = cluster.heartbeatManager();
        var others = cluster.brokerRegistrations().values().stream().filter(each -> each.id() != broker && sessions.hasValidSession(each.id(), each.epoch())).toList();
        clock.set(clock.milliseconds() + SESSION_MS + 1);
        others.forEach(each -> cluster.trackBrokerHeartbeat(each.id(), each.epoch()));
        return new Decision(List.of(), List.of(0));
    }

    /** Fences one broker. The expired sessions of earlier processes come without records. */
    private Decision fence() {
        var result = replication.maybeFenceOneStaleBroker();
        return result.response() && result.records().isEmpty() ? fence() : of(result, more -> List.of(0));
    }

    private void afterShutdown(int broker, boolean proven, List<ApiMessageAndVersion> records) {
        clean = proven;
        replication.handleBrokerShutdown(broker, proven, records);
    }

    private static <T> Decision of(ControllerResult<T> result, Function<T, List<? extends Number>> response) {
        return new Decision(result.records(), response.apply(result.response()));
    }

    private static int bit(boolean flag) {
        return flag ? 1 : 0;
    }
}
