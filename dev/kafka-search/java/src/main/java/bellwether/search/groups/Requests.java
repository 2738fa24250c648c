package bellwether.search.groups;

import bellwether.search.Reflect;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;

/** Passes requests to the coordinator's service, in the place of {@code KafkaApis}. */
final class Requests {
    /** For the calls that take one in older releases. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final List<String> SUBTOPOLOGIES = List.of("t", "u");
    private static final Method COMPLETE =
            Arrays.stream(GroupCoordinatorService.class.getMethods()).filter(method -> method.getName().equals("completeTransaction")).findFirst().orElseThrow();

    private Requests() {}

    static CompletableFuture<? extends ApiMessage> send(GroupCoordinatorService service, Topics topics, RequestHeader header, ByteBuffer body) {
        var context = new RequestContext(header, "", InetAddress.getLoopbackAddress(), KafkaPrincipal.ANONYMOUS,
                new ListenerName("PLAINTEXT"), SecurityProtocol.PLAINTEXT, ClientInformation.EMPTY, false);
        ApiMessage request = header.apiKey().messageType.newRequest();
        request.read(new ByteBufferAccessor(body), header.apiVersion());
        return switch (header.apiKey()) {
            case JOIN_GROUP -> service.joinGroup(context, (JoinGroupRequestData) request, null)
                    .thenApply(response -> new JoinGroupResponse(response, header.apiVersion()).data());
            case SYNC_GROUP -> service.syncGroup(context, (SyncGroupRequestData) request, null);
            case HEARTBEAT -> service.heartbeat(context, (HeartbeatRequestData) request);
            case LEAVE_GROUP -> service.leaveGroup(context, (LeaveGroupRequestData) request);
            case CONSUMER_GROUP_HEARTBEAT -> header.clientId().equals("streams")
                    ? streams(service, topics, context, (ConsumerGroupHeartbeatRequestData) request)
                    : service.consumerGroupHeartbeat(context, (ConsumerGroupHeartbeatRequestData) request);
            case SHARE_GROUP_HEARTBEAT -> service.shareGroupHeartbeat(context, (ShareGroupHeartbeatRequestData) request);
            case OFFSET_COMMIT -> service.commitOffsets(context, withIds(topics, (OffsetCommitRequestData) request), null);
            case TXN_OFFSET_COMMIT -> service.commitTransactionalOffsets(context, withIds(topics, (TxnOffsetCommitRequestData) request), null);
            case OFFSET_FETCH -> fetch(service, topics, context, (OffsetFetchRequestData) request);
            case OFFSET_DELETE -> service.deleteOffsets(context, (OffsetDeleteRequestData) request, null);
            case DELETE_GROUPS -> service.deleteGroups(context, ((DeleteGroupsRequestData) request).groupsNames(), null)
                    .thenApply(results -> new DeleteGroupsResponseData().setResults(results));
            default -> throw new IllegalArgumentException(header.toString());
        };
    }

    static void endTransaction(GroupCoordinatorService service, long producer, boolean commit) {
        List<Object> arguments = new ArrayList<>(List.of(Node.PARTITION, producer, (short) 0, 0, TransactionResult.forId(commit)));
        // Depending on the release, a transaction version follows, or a timeout, or both.
        Arrays.stream(COMPLETE.getParameterTypes()).skip(arguments.size()).forEach(type -> arguments.add(type == short.class ? (Object) (short) 1 : TIMEOUT));
        Reflect.call(service, COMPLETE.getName(), arguments.toArray());
    }

    private static <T> T withIds(Topics topics, T request) {
        for (Object topic : Reflect.<List<?>>call(request, "topics")) {
            if (Reflect.has(topic, "setTopicId", 1)) {
                Reflect.call(topic, "setTopicId", topics.id(Reflect.call(topic, "name")));
            }
        }
        return request;
    }

    private static CompletableFuture<ApiMessage> fetch(GroupCoordinatorService service, Topics topics, RequestContext context, OffsetFetchRequestData request) {
        return service.fetchOffsets(context, withIds(topics, request.groups().get(0)), request.requireStable())
                .exceptionally(failure -> new OffsetFetchResponseData.OffsetFetchResponseGroup().setErrorCode(Errors.forException(failure).code()))
                .thenApply(group -> new OffsetFetchResponseData().setGroups(List.of(group)));
    }

    /** Our messages lack those of streams groups, so such a client speaks as a consumer. A topic stands for the subtopology that reads it. */
    private static CompletableFuture<ApiMessage> streams(GroupCoordinatorService service, Topics topics, RequestContext context, ConsumerGroupHeartbeatRequestData sent) {
        var request = new StreamsGroupHeartbeatRequestData().setGroupId(sent.groupId()).setMemberId(sent.memberId()).setProcessId(sent.memberId())
                .setInstanceId(sent.instanceId()).setMemberEpoch(sent.memberEpoch()).setRebalanceTimeoutMs(sent.rebalanceTimeoutMs());
        if (sent.topicPartitions() != null) {
            var active = SUBTOPOLOGIES.stream().flatMap(name -> sent.topicPartitions().stream().filter(owned -> owned.topicId().equals(topics.id(name)))
                    .map(owned -> new StreamsGroupHeartbeatRequestData.TaskIds().setSubtopologyId(name).setPartitions(owned.partitions())));
            request.setActiveTasks(active.toList()).setStandbyTasks(List.of()).setWarmupTasks(List.of());
        }
        if (sent.memberEpoch() == 0) {
            var parts = SUBTOPOLOGIES.stream().map(name -> new StreamsGroupHeartbeatRequestData.Subtopology().setSubtopologyId(name).setSourceTopics(List.of(name)));
            request.setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(parts.toList()));
        }
        return service.streamsGroupHeartbeat(context, request).thenApply(result -> {
            var response = new ConsumerGroupHeartbeatResponseData().setErrorCode(result.data().errorCode()).setMemberEpoch(result.data().memberEpoch());
            if (result.data().activeTasks() != null) {
                var active = result.data().activeTasks().stream().map(tasks -> new ConsumerGroupHeartbeatResponseData.TopicPartitions()
                        .setTopicId(topics.id(tasks.subtopologyId())).setPartitions(tasks.partitions()));
                response.setAssignment(new ConsumerGroupHeartbeatResponseData.Assignment().setTopicPartitions(active.toList()));
            }
            return response;
        });
    }
}
