package bellwether.agent;

import java.util.Map;
import java.util.Optional;
import kafka.server.AbstractFetcherThread;
import kafka.server.RemoteLeaderEndPoint;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.server.ReplicaFetch;
import org.apache.kafka.server.ResultWithPartitions;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** The events {@code fetch} and {@code fetched}. A response that the follower ignores has no event, like one that is lost. */
final class FollowerHooks {
    /** The partitions of the request whose response this thread is processing. */
    private static final ThreadLocal<Map<?, ?>> REQUEST = new ThreadLocal<>();

    private FollowerHooks() {}

    static void install() {
        Method.BUILD_FETCH.hook(call -> call.afterReturn(() -> send((RemoteLeaderEndPoint) call.self, (ResultWithPartitions<?>) call.result)));
        Method.SEND_FETCH.hook(call -> call.set(REQUEST, (Map<?, ?>) call.arguments[0]));
        Method.APPEND_AS_FOLLOWER.hook(call -> process(call, "appended"));
        Method.TRUNCATE.hook(call -> process(call, "truncated"));
        Method.RESET_LOG.hook(call -> process(call, "begun-anew"));
    }

    private static void send(RemoteLeaderEndPoint leader, ResultWithPartitions<?> built) {
        if (!(((Optional<?>) built.result()).orElse(null) instanceof ReplicaFetch fetch)) {
            return;
        }
        Object replicaManager = Members.get(leader, "replicaManager");
        Object brokerEpoch = Members.get(fetch.fetchRequest(), "replicaEpoch");
        // These are all partitions of the fetch session. The leader fills in those that the request leaves out.
        fetch.partitionData().forEach((partition, request) -> {
            LocalReplica replica = Broker.replica(replicaManager, partition);
            if (replica != null) {
                replica.lock.lock();
                replica.write(replica.event("fetch").put("leader", leader.brokerEndPoint().id()).putAll(Fields.request(request)).put("broker_epoch", brokerEpoch));
                replica.lock.unlock();
            }
        });
    }

    private static void process(Call call, String effect) {
        TopicPartition partition = (TopicPartition) call.arguments[0];
        LocalReplica replica = Broker.replica(Members.get(call.self, "replicaMgr"), partition);
        UnifiedLog log = replica == null ? null : replica.log();
        if (log == null) {
            return;
        }
        call.hold(replica.lock);
        long before = log.logEndOffset();
        FetchRequest.PartitionData request = REQUEST.get() == null ? null : (FetchRequest.PartitionData) REQUEST.get().get(partition);
        call.after(() -> {
            // A follower without epochs truncates to its high watermark before its first fetch. That changes nothing in an empty log.
            if (log.logEndOffset() == before && (request == null || call.thrown != null)) {
                return;
            }
            Json event = replica.event("fetched").put("leader", ((AbstractFetcherThread) call.self).leader().brokerEndPoint().id());
            event.put("request", request == null ? null : Fields.request(request)).put("effect", effect);
            replica.write(event.put("log_end", log.logEndOffset()).put("high_watermark", log.highWatermark()));
            replica.writeLogStart(!effect.equals("appended"));
        });
    }
}
