package bellwether.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kafka.cluster.Partition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.partition.PartitionState;

/** The smallest repair of each page in {@code specs/findings/}, as one of the {@link Experiments}. */
final class Repairs {
    /** The metadata that this thread's {@code makeLeader} applies. */
    private static final ThreadLocal<PartitionRegistration> METADATA = new ThreadLocal<>();

    private Repairs() {}

    static void addTo(Map<String, Runnable> changes) {
        // `makeLeader` passes true instead of `isNewLeader`.
        changes.put("repair-reelected-leader", () -> Method.RESET_FOLLOWER.hook(call -> call.arguments[2] = true));
        changes.put("repair-split-fetch", () -> Method.RECORD_OFFSET.hook(Repairs::checkEpochAgain));
        changes.put("repair-request-twice", () -> Method.ALTER_PARTITION.hook(call -> call.afterReturn(() -> bumpEpochOfRefused(call))));
        changes.put("repair-raised-min-isr", () -> Method.CLEAR_ELRS.hook(call -> call.afterReturn(() -> bumpEpochsOfConfigured(call))));
        changes.put("repair-removed-replica", () -> Method.POPULATE_ELR.hook(call -> call.afterReturn(() -> keepOnlyReplicasEligible(call.self))));
        changes.put("repair-fetch-without-epoch", () -> Method.BUILD_FETCH.hook(Repairs::fetchNothingWithoutEpoch));
        changes.put("repair-clean-stop", () -> Method.LOAD_LOGS.hook(Repairs::waitForRegistration));
        changes.put("repair-dropped-proposal", () -> {
            Method.MAKE_LEADER.hook(call -> call.set(METADATA, (PartitionRegistration) call.arguments[0]));
            Method.SET_ISR.hook(Repairs::keepProposal);
        });
    }

    private static void checkEpochAgain(Call call) {
        int epoch = LeaderFetchHooks.currentReplica().partition.getLeaderEpoch();
        if (LeaderFetchHooks.current().currentLeaderEpoch.orElse(epoch) != epoch) {
            call.refuse(new FencedLeaderEpochException("A new leader epoch has begun since the fetch was checked"));
        }
    }

    private static void bumpEpochOfRefused(Call call) {
        List<Object> records = new ArrayList<>((List<?>) Members.get(call.result, "records"));
        for (var topic : ((AlterPartitionResponseData) Members.get(call.result, "response")).topics()) {
            for (var partition : topic.partitions()) {
                if (partition.errorCode() == Errors.INELIGIBLE_REPLICA.code()) {
                    records.add(newPartitionEpoch(topic.topicId(), partition.partitionIndex()));
                }
            }
        }
        Members.set(call.result, "records", records);
    }

    private static void bumpEpochsOfConfigured(Call call) {
        ControllerState state = ControllerHooks.current();
        List<Object> records = new ArrayList<>((List<?>) call.result);
        for (Object record : (List<?>) call.result) {
            String name = ((ClearElrRecord) ((ApiMessageAndVersion) record).message()).topicName();
            for (Uuid topic : state.topics()) {
                if (name.isEmpty() || name.equals(state.topicName(topic))) {
                    state.partitions(topic).keySet().forEach(partition -> records.add(newPartitionEpoch(topic, partition)));
                }
            }
        }
        call.result = records;
    }

    /** Any PartitionChangeRecord starts a new partition epoch, even one without changes. */
    private static ApiMessageAndVersion newPartitionEpoch(Uuid topic, int partition) {
        return new ApiMessageAndVersion(new PartitionChangeRecord().setTopicId(topic).setPartitionId(partition), (short) 0);
    }

    private static void keepOnlyReplicasEligible(Object builder) {
        List<?> replicas = (List<?>) Members.get(builder, "targetReplicas");
        Members.set(builder, "targetElr", ((List<?>) Members.get(builder, "targetElr")).stream().filter(replicas::contains).toList());
    }

    /** Without partitions there is no request, and the fetcher backs off. */
    private static void fetchNothingWithoutEpoch(Call call) {
        if (Broker.of(Members.get(call.self, "replicaManager")).server.lifecycleManager().brokerEpoch() < 0) {
            call.arguments[0] = Map.of();
        }
    }

    private static void waitForRegistration(Call call) {
        var lifecycle = Broker.of(call.self).server.lifecycleManager();
        Experiments.waitWhile(() -> lifecycle.brokerEpoch() < 0);
    }

    private static void keepProposal(Call call) {
        Partition partition = (Partition) call.self;
        PartitionState before = partition.partitionState();
        if (METADATA.get() != null && METADATA.get().partitionEpoch == partition.getPartitionEpoch() && before.isInflight()) {
            call.afterReturn(() -> Members.set(partition, "partitionState", before));
        }
    }
}
