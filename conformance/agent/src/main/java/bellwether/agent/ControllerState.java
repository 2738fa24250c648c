package bellwether.agent;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;

/** Reads what a controller has in its memory. Only the controller's own thread may use it. */
record ControllerState(QuorumController controller) {
    /** A topic's settings, with the cluster's defaults filled in. */
    record Settings(int minIsr, boolean unclean) {
        Json fields() {
            return new Json().put("min_isr", minIsr).put("unclean", unclean);
        }
    }

    /** Null if it has never registered. */
    BrokerRegistration broker(int id) {
        return (BrokerRegistration) ((Map<?, ?>) Members.get(Members.get(controller, "clusterControl"), "brokerRegistrations")).get(id);
    }

    boolean hasElr() {
        return (Boolean) Members.call(Members.get(controller, "featureControl"), "isElrFeatureEnabled");
    }

    boolean hasTopic(Uuid topic) {
        return ofReplication("topics").containsKey(topic);
    }

    Uuid topicId(String name) {
        return (Uuid) ofReplication("topicsByName").get(name);
    }

    String topicName(Uuid topic) {
        return (String) Members.get(ofReplication("topics").get(topic), "name");
    }

    PartitionRegistration partition(Uuid topic, int partition) {
        return (PartitionRegistration) partitionsOf(topic).get(partition);
    }

    Map<Integer, PartitionRegistration> partitions(Uuid topic) {
        Map<Integer, PartitionRegistration> partitions = new HashMap<>();
        partitionsOf(topic).forEach((index, partition) -> partitions.put((Integer) index, (PartitionRegistration) partition));
        return partitions;
    }

    Settings settings(Uuid topic) {
        Object configs = Members.get(controller, "configurationControl");
        ConfigEntry minIsr = (ConfigEntry) Members.call(configs, "getTopicConfig", topicName(topic), TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
        return new Settings(Integer.parseInt(minIsr.value().strip()), (Boolean) Members.call(configs, "uncleanLeaderElectionEnabledForTopic", topicName(topic)));
    }

    Iterable<Uuid> topics() {
        return ofReplication("topics").keySet().stream().map(Uuid.class::cast).toList();
    }

    private Map<?, ?> partitionsOf(Uuid topic) {
        return (Map<?, ?>) Members.get(ofReplication("topics").get(topic), "parts");
    }

    private Map<?, ?> ofReplication(String field) {
        return (Map<?, ?>) Members.get(Members.get(controller, "replicationControl"), field);
    }
}
