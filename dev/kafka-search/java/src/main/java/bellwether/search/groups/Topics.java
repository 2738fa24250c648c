package bellwether.search.groups;

import bellwether.search.Reflect;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.image.TopicImage;

/** The cluster's topics, and how a coordinator learns of their changes. */
final class Topics {
    /** Only newer releases have these three. */
    private static final Class<?> IMAGE = Reflect.type("coordinator.common.runtime.KRaftCoordinatorMetadataImage");
    private static final Class<?> DELTA = Reflect.type("coordinator.common.runtime.KRaftCoordinatorMetadataDelta");
    private static final Class<?> DELETED = Reflect.type("coordinator.group.GroupCoordinatorShard$DeletedTopic");

    private MetadataImage image = MetadataImage.EMPTY;

    Uuid id(String name) {
        TopicImage topic = image.topics().getTopic(name);
        return topic == null ? Uuid.ZERO_UUID : topic.id();
    }

    /** Gives the service the current image, and no changes: for a deleted topic it would block the only thread. */
    void show(Node node) {
        publish(node.service, emptyDelta(), image);
    }

    /** Creates a topic, adds partitions to it, or deletes it if it is to have none. */
    void change(Node node, String name, Uuid id, int partitions) {
        MetadataDelta delta = emptyDelta();
        TopicImage old = image.topics().getTopic(id);
        if (old == null) {
            delta.replay(new TopicRecord().setName(name).setTopicId(id));
        } else if (partitions == 0) {
            delta.replay(new RemoveTopicRecord().setTopicId(id));
        }
        for (int partition = old == null ? 0 : old.partitions().size(); partition < partitions; partition++) {
            delta.replay(new PartitionRecord().setTopicId(id).setPartitionId(partition));
        }
        image = delta.apply(new MetadataProvenance(image.offset() + 1, 0, 0, true));
        publish(node.runtime, DELTA == null ? delta : Reflect.create(DELTA, delta), IMAGE == null ? image : Reflect.create(IMAGE, image));
        show(node);
        if (partitions == 0) {
            var gone = old.partitions().keySet().stream().map(partition -> new TopicPartition(name, partition)).toList();
            write(node, shard -> DELETED == null ? Reflect.call(shard, "onPartitionsDeleted", gone)
                    : Reflect.call(shard, "onTopicsDeleted", List.of(Reflect.create(DELETED, id, name))));
            write(node, shard -> shard.maybeCleanupShareGroupState(Set.of(id)));
        }
    }

    private MetadataDelta emptyDelta() {
        return Reflect.create(MetadataDelta.class, image);
    }

    private static void publish(Object receiver, Object delta, Object image) {
        if (Reflect.has(receiver, "onMetadataUpdate", 2)) {
            Reflect.call(receiver, "onMetadataUpdate", delta, image);
        } else {
            Reflect.call(receiver, "onNewMetadataImage", image, delta);
        }
    }

    private static void write(Node node, CoordinatorRuntime.CoordinatorWriteOperation<GroupCoordinatorShard, Void, CoordinatorRecord> operation) {
        if (Reflect.has(node.runtime, "scheduleWriteAllOperation", 2)) {
            Reflect.call(node.runtime, "scheduleWriteAllOperation", "deletion", operation);
        } else {
            Reflect.call(node.runtime, "scheduleWriteAllOperation", "deletion", Requests.TIMEOUT, operation);
        }
    }
}
