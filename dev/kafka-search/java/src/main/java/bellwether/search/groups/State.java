package bellwether.search.groups;

import bellwether.search.Fields;
import bellwether.search.Reflect;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.Group;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.OffsetAndMetadata;
import org.apache.kafka.coordinator.group.classic.ClassicGroup;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup;

/** Reads the only group, and its offsets, from a shard's memory. */
final class State {
    private static final String GROUP = "g";
    /** Fields that are not meant to be stored: services, caches, and the progress of a classic rebalance. */
    private static final Set<String> NOT_STORED = Set.of("log", "logContext", "time", "metrics", "snapshotRegistry", "metadataRefreshDeadline",
            "configuredTopology", "refinedAssignment", "taskOffsets", "endpointInformationEpoch", "endpointToPartitionsCache", "timestamp",
            "previousState", "currentStateTimestamp", "pendingJoinMembers", "pendingSyncMembers", "numMembersAwaitingJoinResponse",
            "newMemberAdded", "awaitingJoinFuture", "awaitingSyncFuture", "isNew");

    private State() {}

    /** Writes what {@code view.rs} reads. */
    static void writeView(GroupCoordinatorShard shard, DataOutputStream out) throws IOException {
        Group group = group(shard);
        Fields.write(out, group == null ? "" : group.type().name());
        if (group instanceof ClassicGroup classic) {
            writeGroup(out, group, classic.generationId(), 0, classic.subscribedTopics().orElse(Set.of()), classic.numMembers());
            for (var member : classic.allMembers()) {
                writeIds(out, member.memberId(), member.groupInstanceId().orElse(null));
                out.writeBoolean(member.isAwaitingJoin());
                Fields.write(out, member.assignment());
                Fields.write(out, member.supportedProtocols().iterator().next().metadata());
            }
        } else if (group instanceof ConsumerGroup consumer) {
            writeGroup(out, group, consumer.groupEpoch(), consumer.assignmentEpoch(), Set.of(), consumer.members().size());
            for (var member : consumer.members().values()) {
                writeIds(out, member.memberId(), member.instanceId());
                out.writeInt(member.memberEpoch());
                out.writeInt(member.previousMemberEpoch());
                out.writeByte(member.state().value());
                writePartitions(out, member.assignedPartitions());
                writePartitions(out, member.partitionsPendingRevocation());
                out.writeBoolean(member.useClassicProtocol());
                writePartitions(out, consumer.targetAssignment(member.memberId()).partitions());
            }
        } else if (group != null) {
            Map<String, ?> members = Reflect.call(group, "members");
            writeGroup(out, group, Reflect.call(group, "groupEpoch"), Reflect.call(group, "assignmentEpoch"), Set.of(), members.size());
            for (String member : members.keySet()) {
                writeIds(out, member, null);
            }
        }
        for (var topic : offsets(Reflect.get(shard, "offsetMetadataManager", "offsets")).entrySet()) {
            for (var partition : topic.getValue().entrySet()) {
                Fields.write(out, topic.getKey());
                out.writeLong(partition.getValue().topicId.getLeastSignificantBits());
                out.writeInt(partition.getKey());
                out.writeLong(partition.getValue().committedOffset);
            }
        }
    }

    /** Writes the name and the content of each field that a load must restore, with the indexes that Kafka derives. */
    static void writeFields(GroupCoordinatorShard shard, DataOutputStream out) throws IOException {
        Group group = group(shard);
        // A classic group that never had a member is only the place of its offsets.
        boolean exists = group != null && !(group instanceof ClassicGroup classic && classic.generationId() == 0);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("offsets", offsets(Reflect.get(shard, "offsetMetadataManager", "offsets")));
        Map<Long, Object> pending = Reflect.get(shard, "offsetMetadataManager", "pendingTransactionalOffsets");
        fields.put("pending offsets", pending.values().stream().map(State::offsets).filter(offsets -> !offsets.isEmpty()).toList());
        fields.put("type", exists ? group.type().name().toLowerCase(Locale.ROOT) : "none");
        if (exists) {
            fields.putAll(stored(group));
            // The members have this too, and the group's counts keep entries with 0.
            fields.remove("supportedProtocols");
        }
        if (exists && !(group instanceof ClassicGroup)) {
            Map<String, ?> timers = Reflect.get(shard, "timer", "tasks");
            Set<String> members = Reflect.<Map<String, ?>>call(group, "members").keySet();
            fields.put("sessions", members.stream().filter(id -> timers.containsKey("session-timeout-" + GROUP + "-" + id)).toList());
            // A topic that stays in this index for too long only causes a look at the metadata.
            Map<String, ?> watched = Reflect.get(shard, "groupMetadataManager", "groupsByTopics");
            fields.put("groupsByTopics", watched.keySet().stream().filter(topic -> group.type() == Group.GroupType.STREAMS || group.isSubscribedToTopic(topic)).toList());
        }
        if (exists && group.type() == Group.GroupType.SHARE) {
            // It has one member for each partition, although several may share that.
            fields.remove("invertedTargetAssignment");
            fields.put("share partitions", Reflect.get(shard, "groupMetadataManager", "shareGroupStatePartitionMetadata"));
        }
        for (var field : fields.entrySet()) {
            Fields.write(out, field.getKey());
            Fields.write(out, text(field.getValue()));
        }
    }

    private static Group group(GroupCoordinatorShard shard) {
        return Reflect.<Map<String, Group>>get(shard, "groupMetadataManager", "groups").get(GROUP);
    }

    private static Map<String, Map<Integer, OffsetAndMetadata>> offsets(Object all) {
        return Reflect.<Map<String, Map<String, Map<Integer, OffsetAndMetadata>>>>get(all, "offsetsByGroup").getOrDefault(GROUP, Map.of());
    }

    private static Map<String, Object> stored(Object owner) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (String name : Reflect.fields(owner).keySet()) {
            if (!NOT_STORED.contains(name)) {
                fields.put(name, Reflect.get(owner, name));
            }
        }
        return fields;
    }

    /** A text that does not depend on the order within a collection. */
    private static String text(Object value) {
        if (value == null || value instanceof String || value instanceof Number || value instanceof Enum) {
            return String.valueOf(value);
        } else if (value instanceof Map<?, ?> map) {
            return map.isEmpty() ? "[]" : text(map.entrySet());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return entry.getKey() + "=" + text(entry.getValue());
        } else if (value instanceof Collection<?> items) {
            List<String> texts = new ArrayList<>();
            items.forEach(item -> texts.add(text(item)));
            Collections.sort(texts);
            return "[" + String.join(", ", texts) + "]";
        } else if (value instanceof Optional<?> optional) {
            return text(optional.orElse(null));
        } else if (value instanceof byte[] bytes) {
            return HexFormat.of().formatHex(bytes);
        }
        String place = value.getClass().getPackageName();
        if (place.equals("org.apache.kafka.timeline")) {
            return text(Reflect.call(value, "get"));
        }
        return place.startsWith("org.apache.kafka.coordinator") && !place.endsWith("generated") ? text(stored(value)) : value.toString();
    }

    private static void writeGroup(DataOutputStream out, Group group, int epoch, int targetEpoch, Set<String> topics, int members) throws IOException {
        Fields.write(out, group.stateAsString());
        out.writeInt(epoch);
        out.writeInt(targetEpoch);
        Fields.write(out, String.join(" ", topics));
        out.writeInt(members);
    }

    private static void writeIds(DataOutputStream out, String member, String instance) throws IOException {
        Fields.write(out, member);
        Fields.write(out, Objects.requireNonNullElse(instance, ""));
    }

    /** A topic has a set of partitions or, since KIP-1251, a map from partitions to epochs. The id 0 ends the list. */
    private static void writePartitions(DataOutputStream out, Map<Uuid, ?> topics) throws IOException {
        for (var topic : topics.entrySet()) {
            for (Object partition : topic.getValue() instanceof Map<?, ?> epochs ? epochs.keySet() : (Set<?>) topic.getValue()) {
                out.writeLong(topic.getKey().getLeastSignificantBits());
                out.writeInt((Integer) partition);
            }
        }
        out.writeLong(0);
    }
}
