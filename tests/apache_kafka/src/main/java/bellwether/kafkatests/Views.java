package bellwether.kafkatests;

import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.CreateAclsResponse;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.requests.DescribeDelegationTokenRequest;
import org.apache.kafka.common.requests.DescribeDelegationTokenResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCache;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.controller.ResultOrError;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.common.KRaftVersion;
import org.objenesis.ObjenesisHelper;
import scala.Option;

/** Stand-ins for the objects of Kafka's broker that the test kits use. They ask our broker through Kafka's protocol. */
final class Views {
    private Views() {
    }

    /** Has only brokers, topics and partitions. */
    static KRaftMetadataCache metadata(Node node) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
        if (node.isRunning()) {
            var response = ((MetadataResponse) node.ask(MetadataRequest.Builder.allTopics().build())).data();
            for (var broker : response.brokers()) {
                var record = new RegisterBrokerRecord().setBrokerId(broker.nodeId()).setRack(broker.rack()).setFenced(false);
                for (String listener : node.settings().ports.keySet()) {
                    record.endPoints().add(
                            new RegisterBrokerRecord.BrokerEndpoint().setName(listener).setHost(broker.host()).setPort(broker.port()));
                }
                delta.replay(record);
            }
            for (var topic : response.topics()) {
                delta.replay(new TopicRecord().setName(topic.name()).setTopicId(topic.topicId()));
                for (var partition : topic.partitions()) {
                    delta.replay(new PartitionRecord().setTopicId(topic.topicId()).setPartitionId(partition.partitionIndex())
                            .setLeader(partition.leaderId()).setLeaderEpoch(partition.leaderEpoch())
                            .setReplicas(partition.replicaNodes()).setIsr(partition.isrNodes()));
                }
            }
        }
        KRaftMetadataCache cache = new KRaftMetadataCache(node.id(), () -> KRaftVersion.KRAFT_VERSION_0);
        cache.setImage(delta.apply(MetadataProvenance.EMPTY));
        return cache;
    }

    /** Asks the node at each call. */
    static MetadataCache freshMetadata(Node node) {
        return partial(MetadataCache.class, Map.of(
                "getLeaderAndIsr", arguments -> node.metadata().getLeaderAndIsr((String) arguments[0], (Integer) arguments[1])));
    }

    static DescribeQuorumResponseData.PartitionData quorum(Node node) {
        var request = new DescribeQuorumRequest.Builder(DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
        var response = ((DescribeQuorumResponse) node.anyBroker().ask(request.build())).data();
        Errors.forCode(response.errorCode()).maybeThrow();
        return response.topics().get(0).partitions().get(0);
    }

    /** Has the tokens, without their credentials. */
    static DelegationTokenCache tokens(Node node) {
        var response = (DescribeDelegationTokenResponse) node.ask(new DescribeDelegationTokenRequest.Builder(null).build());
        response.error().maybeThrow();
        DelegationTokenCache cache = new DelegationTokenCache(List.of());
        response.tokens().forEach(token -> cache.addToken(token.tokenInfo().tokenId(), token.tokenInfo()));
        return cache;
    }

    static Option<Plugin<Authorizer>> authorizer(Node node) {
        if (node.server.brokerConfig().originals().getOrDefault("authorizer.class.name", "").toString().isEmpty()) {
            return Option.empty();
        }
        Authorizer authorizer = partial(Authorizer.class, Map.of(
                "acls", arguments -> acls(node.anyBroker(), (AclBindingFilter) arguments[0]),
                "createAcls", arguments -> createAcls(node.anyBroker(), listOf(AclBinding.class, arguments[1])),
                "deleteAcls", arguments -> deleteAcls(node.anyBroker(), listOf(AclBindingFilter.class, arguments[1]))));
        return Option.apply(Plugin.wrapInstance(authorizer, null, ""));
    }

    private static List<AclBinding> acls(Node broker, AclBindingFilter filter) {
        var response = (DescribeAclsResponse) broker.ask(new DescribeAclsRequest.Builder(filter).build());
        response.error().error().maybeThrow();
        return DescribeAclsResponse.aclBindings(response.acls());
    }

    private static List<CompletableFuture<AclCreateResult>> createAcls(Node broker, List<AclBinding> bindings) {
        var request = new CreateAclsRequestData().setCreations(bindings.stream().map(CreateAclsRequest::aclCreation).toList());
        List<CompletableFuture<AclCreateResult>> results = new ArrayList<>();
        for (var result : ((CreateAclsResponse) broker.ask(new CreateAclsRequest.Builder(request).build())).results()) {
            Errors.forCode(result.errorCode()).maybeThrow();
            results.add(CompletableFuture.completedFuture(AclCreateResult.SUCCESS));
        }
        return results;
    }

    private static List<CompletableFuture<AclDeleteResult>> deleteAcls(Node broker, List<AclBindingFilter> filters) {
        var request = new DeleteAclsRequestData().setFilters(filters.stream().map(DeleteAclsRequest::deleteAclsFilter).toList());
        List<CompletableFuture<AclDeleteResult>> results = new ArrayList<>();
        for (var result : ((DeleteAclsResponse) broker.ask(new DeleteAclsRequest.Builder(request).build())).filterResults()) {
            Errors.forCode(result.errorCode()).maybeThrow();
            var deleted = result.matchingAcls().stream().map(DeleteAclsResponse::aclBinding);
            results.add(CompletableFuture.completedFuture(new AclDeleteResult(deleted.map(AclDeleteResult.AclBindingDeleteResult::new).toList())));
        }
        return results;
    }

    /** Enough for tests that create the offsets topic themselves, or look for a group's partition in it. */
    static GroupCoordinator groupCoordinator(Node node) {
        var config = node.server.brokerConfig().groupCoordinatorConfig();
        String segmentBytes = String.valueOf(config.offsetsTopicSegmentBytes());
        return partial(GroupCoordinator.class, Map.of(
                "groupMetadataTopicConfigs",
                arguments -> Map.of("cleanup.policy", "compact", "compression.type", "producer", "segment.bytes", segmentBytes),
                "partitionFor", arguments -> Utils.abs(arguments[0].hashCode()) % config.offsetsTopicPartitions()));
    }

    static Controller controller(Node node) {
        return partial(Controller.class, Map.of(
                "isActive", arguments -> node.isRunning() && quorum(node).leaderId() == node.id(),
                "findAllTopicIds",
                arguments -> CompletableFuture.completedFuture(currentMetadata(node).getImage().topics().topicNameToIdView()),
                "findTopicIds", arguments -> {
                    KRaftMetadataCache metadata = currentMetadata(node);
                    return CompletableFuture.completedFuture(listOf(String.class, arguments[1]).stream()
                            .collect(Collectors.toMap(name -> name, name -> ResultOrError.of(metadata.getTopicId(name)))));
                }));
    }

    /** The controller's metadata, from a broker that has caught up. */
    static KRaftMetadataCache currentMetadata(Node controller) {
        Node broker = controller.anyBroker();
        Kits.awaitMetadata(List.of(broker));
        return broker.metadata();
    }

    /** An object of which only these fields are set. Its constructor, which would start threads, does not run. */
    static <T> T hollow(Class<T> type, Map<String, Object> fields) throws ReflectiveOperationException {
        T object = ObjenesisHelper.newInstance(type);
        for (var entry : fields.entrySet()) {
            Field field = type.getDeclaredField(entry.getKey());
            field.setAccessible(true);
            field.set(object, entry.getValue());
        }
        return object;
    }

    /** A field whose getter is replaced. */
    static Object field(Object object, String name) throws ReflectiveOperationException {
        Field field = object.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(object);
    }

    /** Implements these methods of an interface. A call of any other one fails the test. */
    private static <T> T partial(Class<T> type, Map<String, Function<Object[], Object>> methods) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(type, arguments);
            }
            Function<Object[], Object> body = methods.get(method.getName());
            if (body == null) {
                throw NeedsInternals.of(type.getSimpleName() + "." + method.getName());
            }
            return body.apply(arguments);
        }));
    }

    private static <T> List<T> listOf(Class<T> type, Object collection) {
        return ((Collection<?>) collection).stream().map(type::cast).toList();
    }
}
