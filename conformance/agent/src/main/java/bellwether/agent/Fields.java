package bellwether.agent;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.metadata.PartitionRegistration;

/** Kafka's values in the form that traces have. */
final class Fields {
    private Fields() {}

    static String partition(Uuid topic, int partition) {
        return topic + ":" + partition;
    }

    static Json state(PartitionRegistration partition) {
        return state(partition.leader, partition.leaderEpoch, ascending(partition.isr), partition.partitionEpoch, partition);
    }

    static Json state(int leader, int leaderEpoch, List<Integer> isr, int partitionEpoch, PartitionRegistration rest) {
        return leadership(leader, leaderEpoch, isr, partitionEpoch)
                .put("elr", ascending(rest.elr))
                .put("last_known_leader", rest.lastKnownElr.length == 0 ? null : node(rest.lastKnownElr[0]))
                .put("replicas", Arrays.stream(rest.replicas).boxed().toList())
                .put("adding", ascending(rest.addingReplicas))
                .put("removing", ascending(rest.removingReplicas));
    }

    /** The state of a new partition. Its event uses the name {@code elr} for whether the feature is on. */
    static Json created(PartitionRegistration partition) {
        Json state = leadership(partition.leader, partition.leaderEpoch, ascending(partition.isr), partition.partitionEpoch);
        return state.put("replicas", Arrays.stream(partition.replicas).boxed().toList());
    }

    private static Json leadership(int leader, int leaderEpoch, List<Integer> isr, int partitionEpoch) {
        return new Json().put("leader", node(leader)).put("leader_epoch", leaderEpoch).put("isr", isr).put("partition_epoch", partitionEpoch);
    }

    static Json request(FetchRequest.PartitionData fetch) {
        return new Json()
                .put("leader_epoch", fetch.currentLeaderEpoch.orElse(-1))
                .put("fetch_offset", fetch.fetchOffset)
                .put("last_fetched_epoch", fetch.lastFetchedEpoch.orElse(-1));
    }

    static List<Json> members(List<BrokerState> isr) {
        var ascending = isr.stream().sorted(Comparator.comparingInt(BrokerState::brokerId));
        return ascending.map(member -> new Json().put("broker", member.brokerId()).put("broker_epoch", member.brokerEpoch())).toList();
    }

    /** Traces have one name for an unknown topic. */
    static String error(Errors error) {
        return (error == Errors.UNKNOWN_TOPIC_ID ? Errors.UNKNOWN_TOPIC_OR_PARTITION : error).name();
    }

    static List<Integer> ascending(int[] nodes) {
        return Arrays.stream(nodes).sorted().boxed().toList();
    }

    static List<Integer> ascending(Collection<Integer> nodes) {
        return nodes.stream().sorted().toList();
    }

    private static Integer node(int id) {
        return id < 0 ? null : id;
    }
}
