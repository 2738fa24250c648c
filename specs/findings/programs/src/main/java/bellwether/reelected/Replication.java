package bellwether.reelected;

import static bellwether.reelected.Trial.require;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.controller.PlayedController;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.EligibleLeaderReplicasVersion;

/** Findings about the ISR and the ELR, on Kafka's controller and its leader. Each begins with {@link Metadata#beginning}. */
final class Replication {
    private static final long LAG_MS = 30_001;

    private final PlayedController controller = new PlayedController(Metadata.beginning());

    private Replication() {
        controller.replayed(new FeatureLevelRecord().setName(EligibleLeaderReplicasVersion.FEATURE_NAME).setFeatureLevel((short) 1));
    }

    /** In the control, the leader reads its first ISR change before it asks for the second. */
    static boolean droppedProposal(boolean control) throws Exception {
        var run = new Replication();
        try (Broker leader = leaderThatDropsTwo()) {
            ApiMessage[] shrink = run.answer(leader);
            require(shrink.length == 1, "the ISR shrinks");
            if (control) {
                leader.learn(shrink);
            }
            leader.produce("r");
            leader.fetch(2, 0, 1, 0);
            run.print("r is appended; 2 reaches the high watermark below it, and 0 asks to add 2", leader);
            if (!control) {
                leader.learn(shrink);
                run.print("0 reads its earlier change in the metadata log", leader);
            }
            leader.fetch(1, 0, 2, 0);
            run.answer(leader);
            run.controller.balance();
            run.print("1 fetches r; the controller gets the request, and elects the preferred leader", leader);
            return leader.produced().startsWith("ack") && run.partition().leader == 2;
        }
    }

    /** In the control, min.insync.replicas stays 2. */
    static boolean raisedMinIsr(boolean control) throws Exception {
        var run = new Replication();
        try (Broker leader = leaderThatDropsTwo()) {
            if (!control) {
                require(run.controller.configure(Metadata.TOPIC, "min.insync.replicas", "3") == Errors.NONE, "the setting is accepted");
                run.print("min.insync.replicas becomes 3, which 0 does not read");
            }
            run.answer(leader);
            run.print("0 has asked to drop 2, which lacks the record", leader);
            run.fence(1);
            run.fence(0);
            return leader.produced().startsWith("ack") && run.partition().leader == 2;
        }
    }

    /** In the control, broker 1 stays in the ISR until the first move is complete. */
    static boolean removedReplica(boolean control) {
        var run = new Replication();
        run.reassign(0, 1);
        if (!control) {
            run.fence(1);
        }
        run.reassign(2, 1);
        run.catchUp(2);
        boolean hasDeletedLog = !Replicas.contains(run.partition().replicas, 0);
        if (control) {
            require(hasDeletedLog, "the move completes");
            run.fence(1);
        }
        run.reassign(2, 1, 0);
        run.fence(2);
        return hasDeletedLog && run.partition().leader == 0;
    }

    /** The control has no second reassignment. */
    static boolean stuckReassignment(boolean control) {
        var run = new Replication();
        run.reassign(0, 1);
        run.reassign(0, 2);
        if (!control) {
            run.reassign(0, 1);
        }
        if (Replicas.contains(run.partition().replicas, 2)) {
            run.catchUp(2);
        }
        return run.partition().replicas.length > 2;
    }

    /** Broker 0, with a record that only broker 1 has fetched, and a request for the ISR {0, 1} on its way. */
    private static Broker leaderThatDropsTwo() throws IOException {
        Broker leader = new Broker(Files.createTempDirectory("leader"));
        leader.learn(Metadata.beginning());
        leader.produce("first");
        leader.fetch(1, 0, 1, 0);
        leader.lag(LAG_MS);
        return leader;
    }

    /** The controller answers the leader's request. Returns the records, which the leader has not read yet. */
    private ApiMessage[] answer(Broker leader) {
        List<ApiMessage> written = new ArrayList<>();
        Errors error = controller.alter(RequestTwice.request(leader.proposal().orElseThrow().asked()), written);
        if (error == Errors.NONE) {
            leader.accept();
        } else {
            leader.refuse(error);
        }
        return written.toArray(ApiMessage[]::new);
    }

    private void catchUp(int follower) {
        var before = partition();
        var isr = Arrays.stream(Replicas.copyWith(before.isr, follower))
            .mapToObj(id -> new AlterPartitionRequestData.BrokerState().setBrokerId(id).setBrokerEpoch(Metadata.BROKER_EPOCH + id)).toList();
        var asked = new LeaderAndIsr(before.leader, before.leaderEpoch, before.leaderRecoveryState, isr, before.partitionEpoch);
        controller.alter(RequestTwice.request(asked), new ArrayList<>());
        require(partition().partitionEpoch > before.partitionEpoch, "the new ISR is accepted");
        print(follower + " catches up");
    }

    private void reassign(Integer... replicas) {
        require(controller.reassign(Metadata.TOPIC, replicas) == Errors.NONE, "the reassignment is accepted");
        print("reassign to " + List.of(replicas));
    }

    private void fence(int broker) {
        require(!controller.heartbeat(broker, Metadata.BROKER_EPOCH + broker, true).isEmpty(), "the broker is fenced");
        print(broker + " is fenced");
    }

    private PartitionRegistration partition() {
        return controller.registration(Metadata.TOPIC_ID);
    }

    private void print(String step) {
        var now = partition();
        System.out.printf("  %s%n    controller: %s, ELR %s, replicas %s, adding %s, removing %s%n", step, controller.partition(Metadata.TOPIC_ID),
            Arrays.toString(now.elr), Arrays.toString(now.replicas), Arrays.toString(now.addingReplicas), Arrays.toString(now.removingReplicas));
    }

    private void print(String step, Broker leader) {
        print(step);
        System.out.println("    0: " + leader.state());
    }
}
