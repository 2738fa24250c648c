package bellwether.agent;

import java.util.function.Consumer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.controller.QuorumController;

/**
 * The active controller's events. It writes them when it has applied its records to its own state, before it lets the quorum replicate
 * them. Whether they were ever committed shows in the next {@code activate}.
 */
final class ControllerHooks {
    private static final ThreadLocal<Decision> DECISION = new ThreadLocal<>();

    private ControllerHooks() {}

    static void install() {
        Method.CLAIM.hook(call -> activate((QuorumController) call.self, (Integer) call.arguments[0]));
        Method.WRITE_EVENT.hook(ControllerHooks::decide);
        Method.AFTER_SHUTDOWN.hook(call -> during(decision -> decision.cleanShutdown = (Boolean) call.arguments[1]));
        Method.ELECT.hook(call -> during(decision -> decision.uncleanElection = call.arguments[2] == ElectionType.UNCLEAN));
        Method.REASSIGN.hook(call -> during(decision -> decision.reassigns((AlterPartitionReassignmentsRequestData) call.arguments[0])));
        Method.ALTER_PARTITION.hook(call -> during(
                decision -> call.after(() -> decision.altered((AlterPartitionRequestData) call.arguments[1], call.result, call.thrown))));
        Method.REPLAY.hook(call -> during(decision -> decision.replays((ApiMessage) call.arguments[0], (Long) call.arguments[2])));
        Method.RELEASE_BATCH.hook(call -> during(Decision::write));
    }

    /** The state of the controller whose thread this is. */
    static ControllerState current() {
        return DECISION.get().state;
    }

    private static void during(Consumer<Decision> action) {
        Decision decision = DECISION.get();
        if (decision != null) {
            action.accept(decision);
        }
    }

    private static void activate(QuorumController controller, int epoch) {
        Node node = Node.of(controller.clusterId(), controller.nodeId());
        if (node != null) {
            Object offsets = Members.get(controller, "offsetControl");
            Json committed = new Json().put("epoch", Members.get(offsets, "lastCommittedEpoch"));
            committed.put("offset", (Long) Members.get(offsets, "lastCommittedOffset") + 1);
            node.write(Json.event("activate").put("epoch", epoch).put("committed", committed));
        }
    }

    private static void decide(Call call) {
        QuorumController controller = (QuorumController) Members.get(call.self, "this$0");
        Node node = Node.of(controller.clusterId(), controller.nodeId());
        if (node != null) {
            call.set(DECISION, new Decision(node, new ControllerState(controller)));
        }
    }
}
