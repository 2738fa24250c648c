package bellwether.reelected;

import static bellwether.reelected.Trial.require;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.requests.InitializeShareGroupStateRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateResponse;

/** Deposed coordinators confirm a commit, and return a share group's old state. In the controls, they are not cut off. */
final class OutdatedResponses {
    private static final int FIRST = 2;
    private static final int SUCCESSOR = 1;
    private static final String ID = "application";
    private static final String TOPIC = "orders";

    private OutdatedResponses() { }

    /** Returns whether a transaction can be aborted after its commit was confirmed. */
    static boolean ofTransactions(boolean control) throws Exception {
        try (var cluster = newCluster()) {
            prepare(cluster, "__transaction_state");
            var init = new InitProducerIdRequest.Builder(new InitProducerIdRequestData().setTransactionalId(ID).setTransactionTimeoutMs(600_000));
            var producer = ((InitProducerIdResponse) untilAccepted(cluster, FIRST, init.build())).data();
            var add = AddPartitionsToTxnRequest.Builder.forClient(ID, producer.producerId(), producer.producerEpoch(), List.of(new TopicPartition(TOPIC, 0)));
            var end = new EndTxnRequestData().setTransactionalId(ID).setProducerId(producer.producerId()).setProducerEpoch(producer.producerEpoch());
            var commit = new EndTxnRequest.Builder(end.duplicate().setCommitted(true), false).build();
            untilAccepted(cluster, FIRST, add.build());
            untilAccepted(cluster, FIRST, commit);
            // A retry succeeds once the transaction is complete.
            untilAccepted(cluster, FIRST, commit);
            int current = depose(cluster, control);
            untilAccepted(cluster, current, add.build());
            boolean isConfirmed = isAccepted(cluster.ask(FIRST, commit));
            boolean isAborted = isAccepted(cluster.ask(current, new EndTxnRequest.Builder(end, false).build()));
            System.out.println("  the second commit is confirmed: " + isConfirmed + "; its transaction can still be aborted: " + isAborted);
            return isConfirmed && isAborted;
        }
    }

    /** Returns whether a read of a share group's state misses a reset that was confirmed before. */
    static boolean ofShareGroups(boolean control) throws Exception {
        try (var cluster = newCluster()) {
            prepare(cluster, "__share_group_state");
            Uuid topic = cluster.admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).topicId();
            var partitions = new ReadShareGroupStateRequestData.ReadStateData().setTopicId(topic)
                .setPartitions(List.of(new ReadShareGroupStateRequestData.PartitionData()));
            var read = new ReadShareGroupStateRequest.Builder(new ReadShareGroupStateRequestData().setGroupId(ID).setTopics(List.of(partitions))).build();
            untilAccepted(cluster, FIRST, reset(topic, 1, 8));
            untilAccepted(cluster, FIRST, read);
            untilAccepted(cluster, depose(cluster, control), reset(topic, 2, 4));
            var response = (ReadShareGroupStateResponse) cluster.ask(FIRST, read);
            long start = response.data().results().get(0).partitions().get(0).startOffset();
            System.out.println("  after a reset from 8 to 4, a read returns the start offset " + start);
            return isAccepted(response) && start == 8;
        }
    }

    private static AbstractRequest reset(Uuid topic, int stateEpoch, long start) {
        var partition = new InitializeShareGroupStateRequestData.PartitionData().setStateEpoch(stateEpoch).setStartOffset(start);
        var partitions = new InitializeShareGroupStateRequestData.InitializeStateData().setTopicId(topic).setPartitions(List.of(partition));
        return new InitializeShareGroupStateRequest.Builder(new InitializeShareGroupStateRequestData().setGroupId(ID).setTopics(List.of(partitions))).build();
    }

    private static Cluster newCluster() throws IOException {
        return new Cluster(3, 3, Map.of("min.insync.replicas", "2",
            "transaction.state.log.num.partitions", "1", "share.coordinator.state.topic.num.partitions", "1"));
    }

    private static void prepare(Cluster cluster, String internalTopic) throws Exception {
        for (int id = 0; id < 3; id++) {
            cluster.start(id);
        }
        cluster.create(TOPIC, Map.of(), 0, SUCCESSOR);
        cluster.create(internalTopic, Map.of(), FIRST, SUCCESSOR, 0);
    }

    /** Returns the broker that is going to be the coordinator. */
    private static int depose(Cluster cluster, boolean control) {
        if (control) {
            return FIRST;
        }
        cluster.cutOff(FIRST);
        System.out.println("  broker " + FIRST + " is cut off from the other nodes");
        return SUCCESSOR;
    }

    private static AbstractResponse untilAccepted(Cluster cluster, int broker, AbstractRequest request) throws Exception {
        var last = new AbstractResponse[1];
        Cluster.await("broker " + broker + " accepts " + request.apiKey().name, () -> {
            last[0] = cluster.ask(broker, request);
            return isAccepted(last[0]);
        });
        return last[0];
    }

    private static boolean isAccepted(AbstractResponse response) {
        require(!response.errorCounts().isEmpty(), "the response has a result");
        return response.errorCounts().keySet().equals(Set.of(Errors.NONE));
    }
}
