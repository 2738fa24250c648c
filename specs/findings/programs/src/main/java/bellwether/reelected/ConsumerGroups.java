package bellwether.reelected;

import static bellwether.reelected.Trial.require;

import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;

/** Findings about groups of KIP-848. In each, a late commit of A replaces that of a later owner. */
final class ConsumerGroups {
    private static final int PARTITIONS = 6;

    private ConsumerGroups() { }

    /** In the control, C does not join. */
    static boolean secondRevocation(boolean control) {
        var coordinator = new Coordinator(PARTITIONS);
        var a = new Member(coordinator, "A", null);
        var b = new Member(coordinator, "B", null);
        heartbeats(a);
        int oldEpoch = a.epoch;
        heartbeats(b, a);
        if (!control) {
            heartbeats(new Member(coordinator, "C", null));
        }
        heartbeats(a, b);
        int partition = b.commit(10);
        return coordinator.commit(a.id, oldEpoch, partition, 5);
    }

    /** In the control, A does not leave. */
    static boolean staticReturn(boolean control) {
        var coordinator = new Coordinator(PARTITIONS);
        var a = new Member(coordinator, "A", "instance");
        var d = new Member(coordinator, "D", null);
        heartbeats(a);
        int oldEpoch = a.epoch;
        heartbeats(d, a, a, d);
        int partition = d.commit(10);
        d.leave();
        heartbeats(a, a);
        if (!control) {
            a.leave();
            heartbeats(a);
        }
        require(a.owned.contains(partition), "A has the partition again");
        return coordinator.commit(a.id, oldEpoch, partition, 5);
    }

    private static void heartbeats(Member... members) {
        List.of(members).forEach(Member::heartbeat);
    }

    /** It takes each assignment at once, and reports it in its next heartbeat. */
    private static final class Member {
        private final Coordinator coordinator;
        private final String id;
        private final String instance;
        private int epoch;
        private List<Integer> owned = List.of();

        Member(Coordinator coordinator, String id, String instance) {
            this.coordinator = coordinator;
            this.id = id;
            this.instance = instance;
        }

        void heartbeat() {
            // Kafka computes at most one assignment a second.
            coordinator.passSeconds(2);
            var reported = new ConsumerGroupHeartbeatRequestData.TopicPartitions().setTopicId(Metadata.TOPIC_ID).setPartitions(owned);
            var request = new ConsumerGroupHeartbeatRequestData().setGroupId(Coordinator.GROUP).setMemberId(id).setInstanceId(instance)
                .setMemberEpoch(epoch).setRebalanceTimeoutMs(300_000).setSubscribedTopicNames(List.of(Metadata.TOPIC))
                .setTopicPartitions(owned.isEmpty() ? List.of() : List.of(reported));
            var response = coordinator.write(coordinator.shard.consumerGroupHeartbeat(Coordinator.context(ApiKeys.CONSUMER_GROUP_HEARTBEAT, id), request));
            epoch = response.memberEpoch();
            if (response.assignment() != null) {
                owned = response.assignment().topicPartitions().stream().flatMap(topic -> topic.partitions().stream()).sorted().toList();
            }
            System.out.println("  " + id + (epoch < 0 ? " leaves" : " has " + owned + " in epoch " + epoch));
        }

        void leave() {
            epoch = instance == null ? ConsumerGroupHeartbeatRequest.LEAVE_GROUP_MEMBER_EPOCH : ConsumerGroupHeartbeatRequest.LEAVE_GROUP_STATIC_MEMBER_EPOCH;
            owned = List.of();
            heartbeat();
            epoch = 0;
        }

        /** Commits an offset of its first partition, and returns that partition. */
        int commit(long offset) {
            require(!owned.isEmpty() && coordinator.commit(id, epoch, owned.get(0), offset), id + " has a partition, and can commit");
            return owned.get(0);
        }
    }
}
