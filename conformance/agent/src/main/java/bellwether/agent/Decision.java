package bellwether.agent;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.BrokerRegistrationFencingChange;
import org.apache.kafka.metadata.BrokerRegistrationInControlledShutdownChange;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.EligibleLeaderReplicasVersion;

/** What the controller does for one request or timer: it collects the cause and the records, and writes their events. */
final class Decision {
    final ControllerState state;
    boolean cleanShutdown;
    boolean uncleanElection;

    private final Node node;
    /** The requested replicas by partition; null cancels a reassignment. */
    private final Map<String, List<Integer>> targets = new HashMap<>();
    /** The start of each partition's {@code alter-partition}. */
    private final Map<String, Json> alterations = new LinkedHashMap<>();
    private Batch batch = new Batch();

    Decision(Node node, ControllerState state) {
        this.node = node;
        this.state = state;
    }

    void reassigns(AlterPartitionReassignmentsRequestData request) {
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                targets.put(Fields.partition(state.topicId(topic.name()), partition.partitionIndex()), partition.replicas());
            }
        }
    }

    void altered(AlterPartitionRequestData request, Object result, Throwable thrown) {
        Map<String, Errors> errors = new HashMap<>();
        if (thrown == null) {
            for (var topic : ((AlterPartitionResponseData) Members.get(result, "response")).topics()) {
                topic.partitions().forEach(each -> errors.put(Fields.partition(topic.topicId(), each.partitionIndex()), Errors.forCode(each.errorCode())));
            }
        }
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                String name = Fields.partition(topic.topicId(), partition.partitionIndex());
                Errors error = thrown == null ? errors.get(name) : Errors.forException(thrown);
                // The partitions of a deleted topic have no events of the controller.
                if (state.hasTopic(topic.topicId())) {
                    Json event = Json.event("alter-partition").put("tp", name).put("broker", request.brokerId()).put("broker_epoch", request.brokerEpoch());
                    event.put("leader_epoch", partition.leaderEpoch()).put("partition_epoch", partition.partitionEpoch());
                    event.put("isr", Fields.members(partition.newIsrWithEpochs())).put("error", Fields.error(error));
                    if (error == Errors.NONE || error == Errors.NEW_LEADER_ELECTED) {
                        alterations.put(name, event);
                    } else {
                        // A rejection has no record to wait for, so the controller may respond at once. The event must come first.
                        node.write(event.put("metadata_offset", null));
                    }
                }
            }
        }
    }

    /** Notes a record before the controller applies it. */
    void replays(ApiMessage record, long offset) {
        batch.lastOffset = offset;
        if (record instanceof PartitionChangeRecord change) {
            batch.changes.add(new Change(change.topicId(), change.partitionId(), state.partition(change.topicId(), change.partitionId()), offset));
        } else if (record instanceof PartitionRecord partition) {
            batch.created.add(partition);
        } else if (record instanceof TopicRecord) {
            batch.createsTopics = true;
        } else if (record instanceof RemoveTopicRecord removal) {
            batch.others.add(Json.event("delete-topic").put("topic", removal.topicId().toString()).put("metadata_offset", offset));
        } else if (record instanceof FeatureLevelRecord feature && feature.name().equals(EligibleLeaderReplicasVersion.FEATURE_NAME)) {
            batch.elrBefore = state.hasElr();
        } else if (record instanceof RegisterBrokerRecord registration) {
            registers(registration);
        } else if (record instanceof BrokerRegistrationChangeRecord change) {
            changes(change);
        } else if ((record instanceof ConfigRecord || record instanceof ClearElrRecord) && batch.topicsBefore.isEmpty() && !batch.createsTopics) {
            state.topics().forEach(topic -> batch.topicsBefore.put(topic, new Topic(state.settings(topic), state.partitions(topic))));
        }
    }

    private void registers(RegisterBrokerRecord record) {
        BrokerRegistration before = state.broker(record.brokerId());
        // A repeated request keeps the broker's epoch and its state.
        if (before == null || before.epoch() != record.brokerEpoch()) {
            batch.ofBroker = Json.event("register").put("broker", record.brokerId()).put("broker_epoch", record.brokerEpoch()).put("clean", cleanShutdown);
        }
    }

    private void changes(BrokerRegistrationChangeRecord record) {
        BrokerRegistration before = state.broker(record.brokerId());
        String kind = null;
        if (record.fenced() == BrokerRegistrationFencingChange.FENCE.value() && !before.fenced()) {
            kind = "fence";
        } else if (record.fenced() == BrokerRegistrationFencingChange.UNFENCE.value() && before.fenced()) {
            kind = "unfence";
        } else if (record.inControlledShutdown() == BrokerRegistrationInControlledShutdownChange.IN_CONTROLLED_SHUTDOWN.value()) {
            kind = "shut-down";
        }
        if (kind != null) {
            batch.ofBroker = Json.event(kind).put("broker", record.brokerId());
        }
    }

    /** Writes the events of the records so far. */
    void write() {
        if (batch.ofBroker != null) {
            List<Json> changes = batch.changes.stream().map(change -> partition(change.topic, change.index)).toList();
            node.write(batch.ofBroker.put("metadata_offset", batch.lastOffset).put("changes", changes));
        } else if (batch.topicsBefore.isEmpty()) {
            batch.changes.forEach(change -> node.write(eventOf(change).put("metadata_offset", change.offset)));
        }
        batch.others.forEach(node::write);
        batch.created.forEach(this::writeCreate);
        batch.topicsBefore.forEach(this::writeConfigure);
        if (batch.elrBefore != null && batch.elrBefore != state.hasElr()) {
            node.write(Json.event("switch-elr").put("elr", state.hasElr()).put("metadata_offset", batch.lastOffset));
        }
        batch = new Batch();
    }

    private Json eventOf(Change change) {
        String name = Fields.partition(change.topic, change.index);
        PartitionRegistration before = change.before;
        PartitionRegistration after = state.partition(change.topic, change.index);
        if (alterations.containsKey(name)) {
            boolean completes = isReassigning(before) && !isReassigning(after);
            return alterations.get(name).put("elr", Fields.ascending(after.elr)).put("completed", completes ? Fields.state(after) : null);
        }
        Json event;
        if (assignment(before).equals(assignment(after)) && before.leader == after.leader) {
            event = Json.event("bump-epoch");
        } else if (targets.containsKey(name)) {
            event = Json.event("reassign").put("target", targets.get(name));
        } else {
            event = Json.event("elect").put("unclean", uncleanElection);
        }
        return event.put("change", partition(change.topic, change.index));
    }

    private void writeCreate(PartitionRecord record) {
        Uuid topic = record.topicId();
        Json event = Json.event("create").put("topic", state.topicName(topic)).putAll(state.settings(topic).fields()).put("elr", state.hasElr());
        event.put("tp", Fields.partition(topic, record.partitionId())).put("metadata_offset", batch.lastOffset);
        node.write(event.putAll(Fields.created(state.partition(topic, record.partitionId()))));
    }

    private void writeConfigure(Uuid topic, Topic before) {
        if (!state.hasTopic(topic)) {
            return;
        }
        List<Json> changes = new ArrayList<>();
        before.partitions.forEach((index, partition) -> {
            if (state.partition(topic, index).partitionEpoch != partition.partitionEpoch) {
                changes.add(partition(topic, index));
            }
        });
        if (!changes.isEmpty() || !before.settings.equals(state.settings(topic))) {
            Json event = Json.event("configure").put("topic", topic.toString()).putAll(state.settings(topic).fields());
            node.write(event.put("metadata_offset", batch.lastOffset).put("changes", changes));
        }
    }

    private Json partition(Uuid topic, int index) {
        return new Json().put("tp", Fields.partition(topic, index)).putAll(Fields.state(state.partition(topic, index)));
    }

    private static boolean isReassigning(PartitionRegistration partition) {
        return partition.addingReplicas.length + partition.removingReplicas.length > 0;
    }

    private static List<List<Integer>> assignment(PartitionRegistration partition) {
        return List.of(Fields.ascending(partition.replicas), Fields.ascending(partition.addingReplicas), Fields.ascending(partition.removingReplicas));
    }

    private record Change(Uuid topic, int index, PartitionRegistration before, long offset) {}

    private record Topic(ControllerState.Settings settings, Map<Integer, PartitionRegistration> partitions) {}

    /** What one batch of records does. */
    private static final class Batch {
        long lastOffset;
        /** The start of the event, if the batch changes the state of a broker. All changes of partitions then belong to it. */
        Json ofBroker;
        final List<Change> changes = new ArrayList<>();
        final List<PartitionRecord> created = new ArrayList<>();
        final List<Json> others = new ArrayList<>();
        boolean createsTopics;
        /** All topics before the batch, if it changes a configuration. All changes of partitions then belong to that. */
        final Map<Uuid, Topic> topicsBefore = new LinkedHashMap<>();
        /** Whether there were eligible leader replicas before the batch, if it sets that feature. */
        Boolean elrBefore;
    }
}
