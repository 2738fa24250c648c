package bellwether.agent;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import kafka.server.BrokerServer;
import kafka.server.KafkaConfig;
import kafka.server.SharedServer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.server.ProcessRole;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** The events {@code start}, {@code launch}, {@code recover} and {@code end}. */
final class LifecycleHooks {
    private LifecycleHooks() {}

    static void install() {
        Method.NODE_START.hook(call -> startNode((SharedServer) call.self));
        Method.NODE_STOP.hook(call -> call.after(() -> stopNode((SharedServer) call.self)));
        Method.BROKER_STARTUP.hook(call -> Broker.start((BrokerServer) call.self));
        Method.LIFECYCLE_START.hook(LifecycleHooks::launch);
        Method.LOAD_LOG.hook(LifecycleHooks::loadLog);
        Method.LOAD_LOGS.hook(call -> call.afterReturn(() -> recovered(Broker.of(call.self))));
    }

    private static void startNode(SharedServer server) {
        Node node = Node.start(server.clusterId(), server.nodeId());
        if (!((KafkaConfig) Members.get(server, "sharedServerConfig")).processRoles().contains(ProcessRole.BrokerRole)) {
            node.write(Json.event("start").put("logs", List.of()));
        }
    }

    private static void stopNode(SharedServer server) {
        Broker.stop(server);
        Node node = Node.of(server.clusterId(), server.nodeId());
        if (node != null) {
            node.stop();
        }
    }

    private static void launch(Call call) {
        Broker broker = Broker.of(call.self);
        if (broker != null) {
            broker.node().write(Json.event("launch").put("previous_broker_epoch", ((OptionalLong) call.arguments[5]).orElse(-1)));
        }
    }

    /** Looks at a log when Kafka asks whether it is a stray. Setting a log aside clears its epochs, so afterwards is too late. */
    private static void loadLog(Call call) {
        @SuppressWarnings("unchecked")
        Function<UnifiedLog, Boolean> isStray = (Function<UnifiedLog, Boolean>) call.arguments[7];
        call.arguments[7] = (Function<UnifiedLog, Boolean>) log -> {
            try {
                found(Broker.of(call.self), log);
            } catch (RuntimeException cause) {
                throw Agent.fail(cause);
            }
            return isStray.apply(log);
        };
    }

    private static void found(Broker broker, UnifiedLog log) {
        if (broker == null || log.topicId().isEmpty() || log.isFuture()) {
            return;
        }
        var checkpoints = broker.server.replicaManager().highWatermarkCheckpoints().apply(log.dir().getAbsoluteFile().getParent());
        long checkpoint = broker.highWatermarks.computeIfAbsent(checkpoints, file -> file.read()).getOrDefault(log.topicPartition(), 0L);
        var epochs = log.leaderEpochCache().epochEntries().stream().map(entry -> new Json().put("epoch", entry.epoch()).put("start", entry.startOffset()));
        Json found = new Json()
                .put("tp", Fields.partition(log.topicId().get(), log.topicPartition().partition()))
                .put("log_start", log.logStartOffset())
                .put("log_end", log.logEndOffset())
                // The partition takes this value only later. Its first `apply` shows whether it has.
                .put("high_watermark", Math.min(Math.max(checkpoint, log.logStartOffset()), log.logEndOffset()))
                .put("epochs", epochs.toList());
        broker.recovered.put(new TopicIdPartition(log.topicId().get(), log.topicPartition()), found);
    }

    private static void recovered(Broker broker) {
        if (broker != null) {
            broker.highWatermarks.clear();
            broker.node().write(Json.event("recover").put("logs", broker.recovered.values()));
        }
    }
}
