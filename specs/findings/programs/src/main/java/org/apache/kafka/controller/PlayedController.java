package org.apache.kafka.controller;

// Kafka's own controller without its quorum: what it decides is replayed at once. In Kafka's package, which hides these classes.

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.timeline.SnapshotRegistry;

/** ReplicationControlManager with the managers that it needs. */
public final class PlayedController {
    private final FeatureControlManager features;
    private final ConfigurationControlManager configs;
    private final ClusterControlManager cluster;
    private final ReplicationControlManager replication;
    private long offset = 0;

    /** A controller that has replayed these records. */
    public PlayedController(ApiMessage... records) {
        SnapshotRegistry registry = new SnapshotRegistry(new LogContext());
        features = new FeatureControlManager.Builder().setSnapshotRegistry(registry)
            .setQuorumFeatures(new QuorumFeatures(0, QuorumFeatures.defaultSupportedFeatureMap(false), List.of(0))).build();
        configs = new ConfigurationControlManager.Builder().setSnapshotRegistry(registry).setFeatureControl(features)
            .setKafkaConfigSchema(kafka.server.KafkaRaftServer.configSchema()).build();
        cluster = new ClusterControlManager.Builder().setSnapshotRegistry(registry).setFeatureControlManager(features)
            .setBrokerShutdownHandler((broker, clean, out) -> { }).build();
        replication = new ReplicationControlManager.Builder().setSnapshotRegistry(registry).setFeatureControl(features)
            .setConfigurationControl(configs).setClusterControl(cluster).build();
        cluster.activate();
        replay(List.of(records));
    }

    private List<ApiMessage> replay(List<ApiMessage> records) {
        for (ApiMessage message : records) {
            offset++;
            if (message instanceof FeatureLevelRecord record) {
                features.replay(record);
            } else if (message instanceof ConfigRecord record) {
                configs.replay(record);
            } else if (message instanceof RegisterBrokerRecord record) {
                cluster.replay(record, offset);
            } else if (message instanceof BrokerRegistrationChangeRecord record) {
                cluster.replay(record);
            } else if (message instanceof TopicRecord record) {
                replication.replay(record);
            } else if (message instanceof PartitionRecord record) {
                replication.replay(record);
            } else if (message instanceof PartitionChangeRecord record) {
                replication.replay(record);
            } else if (message instanceof ClearElrRecord record) {
                replication.replay(record);
            } else {
                throw new IllegalArgumentException(message.toString());
            }
        }
        return records;
    }

    /** Replays one more record. */
    public void replayed(ApiMessage record) {
        replay(List.of(record));
    }

    private List<ApiMessage> decide(List<ApiMessageAndVersion> records) {
        return replay(new ArrayList<>(records.stream().map(ApiMessageAndVersion::message).toList()));
    }

    /** Decides a request for another ISR; says how, and adds what it writes. */
    public Errors alter(AlterPartitionRequestData request, List<ApiMessage> written) {
        RequestHeaderData header = new RequestHeaderData()
            .setRequestApiKey(ApiKeys.ALTER_PARTITION.id).setRequestApiVersion(ApiKeys.ALTER_PARTITION.latestVersion());
        var result = replication.alterPartition(
            new ControllerRequestContext(header, KafkaPrincipal.ANONYMOUS, OptionalLong.empty()), request);
        written.addAll(decide(result.records()));
        return Errors.forCode(result.response().topics().get(0).partitions().get(0).errorCode());
    }

    /** Takes a heartbeat in, by which a broker asks to be fenced or unfenced. */
    public List<ApiMessage> heartbeat(int broker, long epoch, boolean wantFence) {
        BrokerHeartbeatRequestData beat = new BrokerHeartbeatRequestData().setBrokerId(broker).setBrokerEpoch(epoch)
            .setCurrentMetadataOffset(offset).setWantFence(wantFence);
        return decide(replication.processBrokerHeartbeat(beat, 0).records());
    }

    /** Elects preferred leaders, as the controller does every five minutes. */
    public List<ApiMessage> balance() {
        return decide(replication.maybeBalancePartitionLeaders().records());
    }

    public Errors reassign(String topic, Integer... replicas) {
        var partition = new AlterPartitionReassignmentsRequestData.ReassignablePartition().setReplicas(List.of(replicas));
        var result = replication.alterPartitionReassignments(new AlterPartitionReassignmentsRequestData().setTopics(
            List.of(new AlterPartitionReassignmentsRequestData.ReassignableTopic().setName(topic).setPartitions(List.of(partition)))));
        decide(result.records());
        return Errors.forCode(result.response().responses().get(0).partitions().get(0).errorCode());
    }

    public Errors configure(String topic, String key, String value) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var result = configs.incrementalAlterConfigs(Map.of(resource, Map.of(key, Map.entry(AlterConfigOp.OpType.SET, value))), false, true);
        decide(result.records());
        return result.response().get(resource).error();
    }

    public PartitionRegistration registration(org.apache.kafka.common.Uuid topic) {
        return replication.getPartition(topic, 0);
    }

    /** The partition as the controller has it. */
    public String partition(org.apache.kafka.common.Uuid topic) {
        var partition = replication.getPartition(topic, 0);
        return "leader " + partition.leader + ", leader epoch " + partition.leaderEpoch + ", ISR "
            + java.util.Arrays.stream(partition.isr).sorted().boxed().toList() + ", partition epoch " + partition.partitionEpoch;
    }
}
