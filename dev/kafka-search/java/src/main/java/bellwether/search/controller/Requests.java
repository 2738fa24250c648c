package bellwether.search.controller;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.server.common.EligibleLeaderReplicasVersion;
import org.apache.kafka.server.common.MetadataVersion;

/** Builds Kafka's requests from the JSON of {@code kafka.rs}. A topic's name is its id. */
public final class Requests {
    public static final String CLUSTER = "search";

    private Requests() {}

    public static BrokerRegistrationRequestData register(JsonNode json) {
        int broker = json.get("broker").asInt();
        var request = new BrokerRegistrationRequestData().setClusterId(CLUSTER).setBrokerId(broker).setLogDirs(List.of(new Uuid(1, broker)))
                .setIncarnationId(new Uuid(0, json.get("incarnation").asLong())).setPreviousBrokerEpoch(json.get("previous_epoch").asLong());
        request.listeners().add(new BrokerRegistrationRequestData.Listener().setName("PLAINTEXT").setHost("localhost").setPort(9092));
        for (String feature : List.of(MetadataVersion.FEATURE_NAME, EligibleLeaderReplicasVersion.FEATURE_NAME)) {
            request.features().add(new BrokerRegistrationRequestData.Feature().setName(feature).setMaxSupportedVersion(Short.MAX_VALUE));
        }
        return request;
    }

    public static BrokerHeartbeatRequestData heartbeat(JsonNode json) {
        return new BrokerHeartbeatRequestData().setBrokerId(json.get("broker").asInt()).setBrokerEpoch(json.get("broker_epoch").asLong())
                .setCurrentMetadataOffset(json.get("metadata_offset").asLong()).setWantFence(json.get("want_fence").asBoolean())
                .setWantShutDown(json.get("want_shut_down").asBoolean());
    }

    public static CreateTopicsRequestData create(JsonNode json) {
        var topic = new CreateTopicsRequestData.CreatableTopic().setName(json.get("topic").asText()).setNumPartitions(-1).setReplicationFactor((short) -1);
        for (JsonNode replicas : json.get("replicas")) {
            var assignment = new CreateTopicsRequestData.CreatableReplicaAssignment().setPartitionIndex(topic.assignments().size());
            topic.assignments().add(assignment.setBrokerIds(brokers(replicas)));
        }
        for (JsonNode config : json.get("configs")) {
            topic.configs().add(new CreateTopicsRequestData.CreatableTopicConfig().setName(config.get(0).asText()).setValue(config.get(1).asText()));
        }
        var request = new CreateTopicsRequestData();
        request.topics().add(topic);
        return request;
    }

    public static AlterPartitionRequestData alterPartition(JsonNode json) {
        var partition = new AlterPartitionRequestData.PartitionData().setPartitionIndex(index(json))
                .setLeaderEpoch(json.get("leader_epoch").asInt()).setPartitionEpoch(json.get("partition_epoch").asInt());
        for (JsonNode member : json.get("isr")) {
            var state = new AlterPartitionRequestData.BrokerState().setBrokerId(member.get("broker").asInt());
            partition.newIsrWithEpochs().add(state.setBrokerEpoch(member.get("broker_epoch").asLong()));
        }
        var topic = new AlterPartitionRequestData.TopicData().setTopicId(Uuid.fromString(topic(json))).setPartitions(List.of(partition));
        return new AlterPartitionRequestData().setBrokerId(json.get("broker").asInt()).setBrokerEpoch(json.get("broker_epoch").asLong()).setTopics(List.of(topic));
    }

    public static ElectLeadersRequestData elect(JsonNode json) {
        var request = new ElectLeadersRequestData().setElectionType((json.get("unclean").asBoolean() ? ElectionType.UNCLEAN : ElectionType.PREFERRED).value);
        request.topicPartitions().add(new ElectLeadersRequestData.TopicPartitions().setTopic(topic(json)).setPartitions(List.of(index(json))));
        return request;
    }

    public static AlterPartitionReassignmentsRequestData reassign(JsonNode json) {
        var partition = new AlterPartitionReassignmentsRequestData.ReassignablePartition().setPartitionIndex(index(json)).setReplicas(brokers(json.get("target")));
        var topic = new AlterPartitionReassignmentsRequestData.ReassignableTopic().setName(topic(json)).setPartitions(List.of(partition));
        return new AlterPartitionReassignmentsRequestData().setTopics(List.of(topic)).setAllowReplicationFactorChange(!json.get("same_factor").asBoolean());
    }

    public static Map<ConfigResource, Map<String, Map.Entry<OpType, String>>> configure(JsonNode json) {
        String topic = json.get("topic").textValue();
        String value = json.get("value").textValue();
        var resource = topic == null ? new ConfigResource(ConfigResource.Type.BROKER, "") : new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return Map.of(resource, Map.of(json.get("key").asText(), value == null ? Map.entry(OpType.DELETE, "") : Map.entry(OpType.SET, value)));
    }

    private static String topic(JsonNode json) {
        return json.get("tp").asText().split(":")[0];
    }

    private static int index(JsonNode json) {
        return Integer.parseInt(json.get("tp").asText().split(":")[1]);
    }

    private static List<Integer> brokers(JsonNode list) {
        List<Integer> brokers = new ArrayList<>();
        list.forEach(broker -> brokers.add(broker.asInt()));
        return list.isNull() ? null : brokers;
    }
}
