package bellwether.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The methods of Apache Kafka that can have hooks. This class must not mention Kafka's types, which would load them unpatched. */
enum Method {
    NODE_START("kafka.server.SharedServer", "start", 1),
    NODE_STOP("kafka.server.SharedServer", "stop", 0),
    BROKER_STARTUP("kafka.server.BrokerServer", "startup", 0),
    LIFECYCLE_START("org.apache.kafka.server.BrokerLifecycleManager", "start", 6),
    LOAD_LOG(In.LOG + "LogManager", "loadLog", 8),
    LOAD_LOGS(In.LOG + "LogManager", "loadLogs", 3),

    PUBLISH("kafka.server.metadata.BrokerMetadataPublisher", "onMetadataUpdate", 3),
    PUBLISH_CONFIGS("kafka.server.metadata.DynamicConfigPublisher", "onMetadataUpdate", 2),
    ADD_FETCHERS("kafka.server.AbstractFetcherManager", "addFetcherForPartitions", 1),
    NEW_PARTITION(In.PARTITION, Method.CONSTRUCTOR, 11),
    MAKE_LEADER(In.PARTITION, "makeLeader", 5),
    MAKE_FOLLOWER(In.PARTITION, "makeFollower", 5),
    DELETE_PARTITION(In.PARTITION, "delete", 0),
    UPDATE_LOG_CONFIG(In.LOG + "UnifiedLog", "updateConfig", 1),

    APPEND_TO_LEADER(In.PARTITION, "appendRecordsToLeader", 6),
    APPEND_AS_LEADER(In.LOG + "UnifiedLog", "appendAsLeader", 6),
    WRITE_RECORDS(In.LOG + "LocalLog", "append", 2),
    RAISE_HIGH_WATERMARK(In.PARTITION, "maybeIncrementLeaderHW", 2),
    CHECK_ACKS(In.PARTITION, "checkEnoughReplicasReachOffset", 1),
    DELETE_RECORDS(In.PARTITION, "deleteRecordsOnLeader", 1),
    DELETE_SEGMENTS(In.LOG + "UnifiedLog", "deleteOldSegments", 0),

    /** The function `read` inside `readFromLog`. */
    READ_PARTITION("kafka.server.ReplicaManager", "read$1", 8),
    READ_RECORDS(In.PARTITION, "readRecords", 7),
    UPDATE_FOLLOWER(In.PARTITION, "updateFollowerFetchState", 6),
    RECORD_OFFSET("org.apache.kafka.server.replica.Replica", "updateFetchStateOrThrow", 5),

    BUILD_FETCH("kafka.server.RemoteLeaderEndPoint", "buildFetch", 1),
    SEND_FETCH("kafka.server.AbstractFetcherThread", "processFetchRequest", 2),
    APPEND_AS_FOLLOWER(In.FETCHER, "processPartitionData", 4),
    TRUNCATE(In.FETCHER, "truncate", 2),
    RESET_LOG(In.FETCHER, "truncateFullyAndStartAt", 2),

    EXPAND_ISR(In.PARTITION, "maybeExpandIsr", 1),
    SHRINK_ISR(In.PARTITION, "maybeShrinkIsr", 0),
    SUBMIT_ISR(In.PARTITION, "submitAlterPartition", 1),
    START_ISR_QUEUE(In.ISR_QUEUE, "start", 0),
    ENQUEUE_ISR(In.ISR_QUEUE, "submit", 2),

    CLAIM(In.CONTROLLER + "QuorumController", "claim", 2),
    WRITE_EVENT(In.CONTROLLER + "QuorumController$ControllerWriteEvent", "run", 0),
    REPLAY(In.CONTROLLER + "QuorumController", "replay", 3),
    RELEASE_BATCH("org.apache.kafka.raft.KafkaRaftClient", "schedulePreparedAppend", 0),
    ALTER_PARTITION(In.REPLICATION_CONTROL, "alterPartition", 2),
    REASSIGN(In.REPLICATION_CONTROL, "alterPartitionReassignments", 1),
    ELECT(In.REPLICATION_CONTROL, "electLeader", 4),
    AFTER_SHUTDOWN(In.REPLICATION_CONTROL, "handleBrokerShutdown", 3),

    // Only experiments use these.
    OWNS_REVOKED("org.apache.kafka.coordinator.group.modern.consumer.CurrentAssignmentBuilder", "ownsRevokedPartitions", 1, false),
    DEFER_RESPONSE("org.apache.kafka.deferred.DeferredEventQueue", "add", 2, false),
    IS_FOLLOWER_IN_SYNC(In.PARTITION, "isFollowerInSync", 1, false),
    HAS_PENDING_MARKERS("kafka.coordinator.transaction.TransactionMarkerChannelManager", "hasPendingMarkersToWrite", 1, false),
    CHECK_COORDINATOR_EPOCH(In.LOG + "ProducerAppendInfo", "checkCoordinatorEpoch", 2, false),
    SET_ISR(In.PARTITION, "updateAssignmentAndIsr", 6, false),
    CHECK_LOCK_HOLDER("kafka.server.share.SharePartition", "validateAcknowledgementBatchMemberId", 2, false),
    CHECK_SHARE_WRITE("org.apache.kafka.coordinator.share.ShareCoordinatorShard", "maybeGetWriteStateError", 1, false),
    RESET_FOLLOWER("org.apache.kafka.server.replica.Replica", "resetReplicaState", 4, false),
    IS_VALID_LEADER(In.CONTROLLER + "PartitionChangeBuilder", "isValidNewLeader", 1, false),
    POPULATE_ELR(In.CONTROLLER + "PartitionChangeBuilder", "maybePopulateTargetElr", 0, false),
    CLEAR_ELRS(In.CONTROLLER + "ConfigurationControlManager", "createClearElrRecordsAsNeeded", 1, false),
    RECEIVE_ALTER_PARTITION("kafka.server.ControllerApis", "handleAlterPartitionRequest", 1, false);

    static final String CONSTRUCTOR = "<init>";

    final String type;
    final String methodName;
    final int parameters;
    /** Whether a trace needs it. */
    final boolean traced;
    /** Each runs at the start of a call. The list changes only before Kafka starts. */
    final List<Consumer<Call>> hooks = new ArrayList<>();

    Method(String type, String methodName, int parameters) {
        this(type, methodName, parameters, true);
    }

    Method(String type, String methodName, int parameters, boolean traced) {
        this.type = type;
        this.methodName = methodName;
        this.parameters = parameters;
        this.traced = traced;
    }

    /** Adds a hook that runs before those added so far. */
    void hook(Consumer<Call> hook) {
        hooks.add(0, hook);
    }

    private static final class In {
        static final String PARTITION = "kafka.cluster.Partition";
        static final String FETCHER = "kafka.server.ReplicaFetcherThread";
        static final String LOG = "org.apache.kafka.storage.internals.log.";
        static final String ISR_QUEUE = "org.apache.kafka.server.partition.DefaultAlterPartitionManager";
        static final String CONTROLLER = "org.apache.kafka.controller.";
        static final String REPLICATION_CONTROL = CONTROLLER + "ReplicationControlManager";
    }
}
