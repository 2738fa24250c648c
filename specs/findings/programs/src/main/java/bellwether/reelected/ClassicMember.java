package bellwether.reelected;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/** A consumer of the classic protocol, with Kafka's CooperativeStickyAssignor. It reacts to errors, so a repair may refuse its requests. */
final class ClassicMember {
    static final int PARTITIONS = 2;
    static final int REBALANCE_SECONDS = 10;
    private static final CooperativeStickyAssignor ASSIGNOR = new CooperativeStickyAssignor();

    enum State { MUST_JOIN, MUST_SYNC, WAITING, STABLE }

    State state = State.MUST_JOIN;
    List<String> topics = List.of(Metadata.TOPIC);
    List<TopicPartition> owned = List.of();
    /** Every partition that it has given up at some time. */
    final Set<TopicPartition> revoked = new HashSet<>();
    /** Its SyncGroup request for the generation that it joined last. */
    SyncGroupRequestData sync;
    private final Coordinator coordinator;
    private final String name;
    private final String instance;
    private String id = "";
    private int generation = -1;

    ClassicMember(Coordinator coordinator, String name, boolean isStatic) {
        this.coordinator = coordinator;
        this.name = name;
        instance = isStatic ? name : null;
    }

    /** Sends the request that the protocol calls for. */
    void step() {
        switch (state) {
            case MUST_JOIN -> join();
            case MUST_SYNC -> sync();
            case STABLE -> heartbeat();
            case WAITING -> { }
        }
    }

    JoinGroupRequestData joinRequest() {
        var request = new JoinGroupRequestData().setGroupId(Coordinator.GROUP).setMemberId(id).setGroupInstanceId(instance)
            .setProtocolType(ConsumerProtocol.PROTOCOL_TYPE).setSessionTimeoutMs(45_000).setRebalanceTimeoutMs(REBALANCE_SECONDS * 1_000);
        var subscription = ConsumerProtocol.serializeSubscription(new Subscription(topics, null, owned, generation, Optional.empty()));
        request.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName(ASSIGNOR.name()).setMetadata(Utils.toArray(subscription)));
        return request;
    }

    void join() {
        var response = new CompletableFuture<JoinGroupResponseData>();
        state = State.WAITING;
        coordinator.write(coordinator.shard.classicGroupJoin(Coordinator.context(ApiKeys.JOIN_GROUP, name), joinRequest(), response, false));
        response.thenAccept(this::joined);
    }

    void heartbeat() {
        var request = new HeartbeatRequestData().setGroupId(Coordinator.GROUP).setMemberId(id).setGroupInstanceId(instance).setGenerationId(generation);
        try {
            succeeded(coordinator.write(coordinator.shard.classicGroupHeartbeat(Coordinator.context(ApiKeys.HEARTBEAT, name), request)).errorCode());
        } catch (ApiException e) {
            succeeded(Errors.forException(e).code());
        }
    }

    void leave() {
        var request = new LeaveGroupRequestData().setGroupId(Coordinator.GROUP).setMembers(List.of(new LeaveGroupRequestData.MemberIdentity().setMemberId(id)));
        coordinator.write(coordinator.shard.classicGroupLeave(Coordinator.context(ApiKeys.LEAVE_GROUP, name), request));
        System.out.println("  " + name + " leaves");
    }

    boolean commit(TopicPartition partition, long offset) {
        return coordinator.commit(id, generation, partition.partition(), offset);
    }

    private void joined(JoinGroupResponseData response) {
        if (response.errorCode() == Errors.MEMBER_ID_REQUIRED.code()) {
            id = response.memberId();
            join();
        } else if (succeeded(response.errorCode())) {
            id = response.memberId();
            generation = response.generationId();
            sync = new SyncGroupRequestData().setGroupId(Coordinator.GROUP).setMemberId(id).setGroupInstanceId(instance).setGenerationId(generation);
            if (id.equals(response.leader()) && !response.skipAssignment()) {
                assign(response);
            }
            state = State.MUST_SYNC;
            System.out.println("  " + name + " joins generation " + generation);
        }
    }

    private void assign(JoinGroupResponseData group) {
        Map<String, Subscription> subscriptions = new TreeMap<>();
        group.members().forEach(member -> subscriptions.put(member.memberId(), ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(member.metadata()))));
        ASSIGNOR.assign(Map.of(Metadata.TOPIC, PARTITIONS), subscriptions).forEach((member, partitions) ->
            sync.assignments().add(new SyncGroupRequestData.SyncGroupRequestAssignment().setMemberId(member)
                .setAssignment(Utils.toArray(ConsumerProtocol.serializeAssignment(new Assignment(partitions))))));
    }

    private void sync() {
        var response = new CompletableFuture<SyncGroupResponseData>();
        state = State.WAITING;
        coordinator.write(coordinator.shard.classicGroupSync(Coordinator.context(ApiKeys.SYNC_GROUP, name), sync, response));
        response.thenAccept(synced -> {
            if (succeeded(synced.errorCode())) {
                var assigned = ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(synced.assignment())).partitions();
                state = assigned.containsAll(owned) ? State.STABLE : State.MUST_JOIN;
                own(assigned);
            }
        });
    }

    private boolean succeeded(short code) {
        Errors error = Errors.forCode(code);
        if (error == Errors.NONE) {
            return true;
        }
        System.out.println("  " + name + " gets " + error);
        state = State.MUST_JOIN;
        if (error != Errors.REBALANCE_IN_PROGRESS) {
            id = error == Errors.UNKNOWN_MEMBER_ID ? "" : id;
            generation = -1;
            own(List.of());
        }
        return false;
    }

    void own(List<TopicPartition> partitions) {
        owned.stream().filter(partition -> !partitions.contains(partition)).forEach(revoked::add);
        owned = partitions;
        System.out.println("  " + name + " has " + owned);
    }
}
