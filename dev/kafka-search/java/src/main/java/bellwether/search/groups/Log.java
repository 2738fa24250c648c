package bellwether.search.groups;

import bellwether.search.Fields;
import bellwether.search.Reflect;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;

/** The records of the coordinator's partition. The search decides which of them a load reads. */
final class Log {
    static final GroupCoordinatorRecordSerde SERDE = new GroupCoordinatorRecordSerde();

    final List<Entry> entries = new ArrayList<>();

    /** A record, or else a marker. */
    record Entry(long producer, CoordinatorRecord record, TransactionResult marker, boolean endsBatch) {}

    /** Decodes the only batch of a {@code MemoryRecords}, and copies it to the reply. */
    static List<Entry> read(Object records, DataOutputStream reply) throws IOException {
        Iterable<?> batch = Reflect.<Iterable<Iterable<?>>>call(records, "batches").iterator().next();
        long producer = Reflect.call(batch, "producerId");
        boolean isMarker = Reflect.call(batch, "isControlBatch");
        int count = Reflect.call(batch, "countOrNull");
        reply.writeLong(producer);
        reply.writeBoolean(isMarker);
        reply.writeInt(count);
        List<Entry> read = new ArrayList<>();
        for (Object record : batch) {
            ByteBuffer key = Reflect.call(record, "key");
            ByteBuffer value = Reflect.call(record, "value");
            Fields.write(reply, Utils.toNullableArray(key));
            Fields.write(reply, Utils.toNullableArray(value));
            read.add(isMarker ? new Entry(producer, null, TransactionResult.forId(key.getInt() == 1), true)
                    : new Entry(producer, SERDE.deserialize(key, value), null, read.size() + 1 == count));
        }
        return read;
    }

    /** A coordinator needs a snapshot wherever the high watermark may be, so it learns the end of each batch from there on. */
    void replay(CoordinatorPlayback<CoordinatorRecord> playback, int[] offsets, long highWatermark) {
        for (int offset : offsets) {
            Entry entry = entries.get(offset);
            if (entry.marker == null) {
                playback.replay(offset, entry.producer, (short) (entry.producer < 0 ? -1 : 0), entry.record);
            } else {
                playback.replayEndTransactionMarker(entry.producer, (short) 0, entry.marker);
            }
            if (entry.endsBatch && offset + 1L >= highWatermark) {
                playback.updateLastWrittenOffset(offset + 1L);
                playback.updateLastCommittedOffset(highWatermark);
            }
        }
    }
}
