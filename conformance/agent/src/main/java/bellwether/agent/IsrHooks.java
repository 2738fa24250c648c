package bellwether.agent;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.server.common.TopicIdPartition;
import org.apache.kafka.server.partition.AlterPartitionItem;

/**
 * The events {@code propose-isr} and {@code learn-isr}.
 *
 * <p>A leader changes its own state and queues the request under one hold of the partition's lock. If the queue still has an earlier
 * request of the partition, Kafka undoes the change at once, so there is no event.
 */
final class IsrHooks {
    private static final String QUEUE = "unsentIsrUpdates";
    private static final ThreadLocal<LocalReplica> PROPOSER = new ThreadLocal<>();

    private IsrHooks() {}

    static void install() {
        Method.EXPAND_ISR.hook(IsrHooks::propose);
        Method.SHRINK_ISR.hook(IsrHooks::propose);
        Method.SUBMIT_ISR.hook(IsrHooks::propose);
        Method.START_ISR_QUEUE.hook(call -> Members.set(call.self, QUEUE, new Queue()));
        Method.ENQUEUE_ISR.hook(IsrHooks::enqueue);
    }

    private static void propose(Call call) {
        LocalReplica replica = LocalReplica.of(call.self);
        if (replica != null) {
            call.hold(replica.lock);
            call.set(PROPOSER, replica);
        }
    }

    private static void enqueue(Call call) {
        LocalReplica replica = PROPOSER.get();
        call.afterReturn(() -> {
            CompletableFuture<?> response = (CompletableFuture<?>) call.result;
            if (replica != null && !response.isDone()) {
                // Kafka's own callback depends on the new future, so it runs after this one.
                call.result = response.whenComplete((accepted, failure) -> PartitionLock.beforeUnlock(() -> learn(replica, failure)));
            }
        });
    }

    private static void learn(LocalReplica replica, Throwable failure) {
        if (replica.log() != null) {
            Json event = replica.event("learn-isr").put("error", Fields.error(failure == null ? Errors.NONE : Errors.forException(failure)));
            replica.write(event.put("isr", replica.isr()).put("partition_epoch", replica.partitionEpoch()));
        }
        // Queue.remove has taken this hold. Kafka's callback has its own.
        replica.lock.unlock();
    }

    /** Replaces Kafka's map of the requests that are not answered yet. */
    @SuppressWarnings("serial") // Nothing serializes it.
    private static final class Queue extends ConcurrentHashMap<TopicIdPartition, AlterPartitionItem> {
        private final Map<TopicIdPartition, LocalReplica> proposers = new HashMap<>();

        /** The event precedes the insertion, because another thread may send the request at once. */
        @Override
        public synchronized AlterPartitionItem putIfAbsent(TopicIdPartition partition, AlterPartitionItem item) {
            LocalReplica replica = PROPOSER.get();
            if (replica != null && !containsKey(partition)) {
                proposers.put(partition, replica);
                LeaderAndIsr proposal = item.leaderAndIsr();
                Json event = replica.event("propose-isr").put("leader_epoch", proposal.leaderEpoch()).put("partition_epoch", proposal.partitionEpoch());
                replica.write(event.put("isr", Fields.members(proposal.isrWithBrokerEpoch())));
            }
            return super.putIfAbsent(partition, item);
        }

        /** Takes the partition's lock, so that no proposal comes between the removal and {@code learn-isr}. */
        @Override
        public AlterPartitionItem remove(Object partition) {
            LocalReplica replica;
            synchronized (this) {
                replica = proposers.remove(partition);
            }
            if (replica != null) {
                replica.lock.lock();
            }
            synchronized (this) {
                return super.remove(partition);
            }
        }
    }
}
