package bellwether.search.shares;

import bellwether.search.shares.Reply.Note;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.partition.PartitionListener;
import org.apache.kafka.server.share.LogReader;
import org.apache.kafka.server.share.PartitionMetadataProvider;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.LogReadResult;

/** The partition that the group reads, as one broker sees it. The search keeps the log, and sends its outline with each fetch. */
final class Replica implements LogReader, PartitionMetadataProvider {
    private static final Map<Batch, MemoryRecords> ENCODED = new HashMap<>();
    private static final long PRODUCER = 1;

    /** As in {@code shares/topic.rs}. */
    private enum Kind { PLAIN, OPEN, COMMITTED, ABORTED, COMMIT_MARKER, ABORT_MARKER }

    private record Batch(long base, long end, Kind kind) {
        MemoryRecords encode() {
            var records = new SimpleRecord[(int) (end - base)];
            Arrays.fill(records, new SimpleRecord(0, new byte[0]));
            return switch (kind) {
                case PLAIN -> MemoryRecords.withRecords(base, Compression.NONE, records);
                case COMMIT_MARKER, ABORT_MARKER -> MemoryRecords.withEndTransactionMarker(base, 0, 0, PRODUCER, (short) 0,
                        new EndTransactionMarker(kind == Kind.ABORT_MARKER ? ControlRecordType.ABORT : ControlRecordType.COMMIT, 0));
                default -> MemoryRecords.withTransactionalRecords(base, Compression.NONE, PRODUCER, (short) 0, 0, 0, records);
            };
        }
    }

    private final Reply reply;
    private final List<PartitionListener> listeners = new ArrayList<>();
    private final List<Batch> readable = new ArrayList<>();
    private int mostBatches;
    /** Negative on a follower. */
    private int leaderEpoch = -1;
    private long start;
    private long end;

    Replica(Reply reply) {
        this.reply = reply;
    }

    void update(IntBuffer in) {
        leaderEpoch = in.get();
        start = in.get();
        end = in.get();
    }

    void resign() {
        List.copyOf(listeners).forEach(listener -> listener.onBecomingFollower(ShareDriver.PARTITION.topicPartition()));
    }

    void outline(IntBuffer in) {
        mostBatches = in.get();
        readable.clear();
        while (in.hasRemaining()) {
            readable.add(new Batch(in.get(), in.get(), Kind.values()[in.get()]));
        }
    }

    @Override
    public CompletableFuture<LinkedHashMap<TopicIdPartition, LogReadResult>> readAsync(FetchParams parameters, Set<TopicIdPartition> partitions,
            Map<TopicIdPartition, Long> offsets, Map<TopicIdPartition, Integer> bytes, boolean remote) {
        var results = new LinkedHashMap<TopicIdPartition, LogReadResult>();
        partitions.forEach(partition -> results.put(partition, read(offsets.get(partition))));
        return CompletableFuture.completedFuture(results);
    }

    private LogReadResult read(long from) {
        reply.note(Note.LOG_READ, from);
        if (from < start || from > end) {
            return new LogReadResult(Errors.OFFSET_OUT_OF_RANGE);
        }
        List<Batch> batches = readable.stream().filter(batch -> batch.end > from).limit(mostBatches).toList();
        var bytes = ByteBuffer.allocate(batches.stream().mapToInt(batch -> ENCODED.computeIfAbsent(batch, Batch::encode).sizeInBytes()).sum());
        batches.forEach(batch -> bytes.put(ENCODED.get(batch).buffer()));
        var aborted = batches.stream().filter(batch -> batch.kind == Kind.ABORTED)
                .map(batch -> new FetchResponseData.AbortedTransaction().setProducerId(PRODUCER).setFirstOffset(batch.base)).toList();
        var data = new FetchDataInfo(position(from), MemoryRecords.readableRecords(bytes.flip()), false, Optional.of(aborted));
        return new LogReadResult(data, Optional.empty(), end, start, end, -1, 0, OptionalLong.empty(), Errors.NONE);
    }

    private static LogOffsetMetadata position(long offset) {
        return new LogOffsetMetadata(offset, 0, (int) offset);
    }

    @Override
    public long offsetForEarliestTimestamp(TopicIdPartition partition, int epoch) {
        return start;
    }

    @Override
    public long offsetForLatestTimestamp(TopicIdPartition partition, int epoch) {
        return end;
    }

    @Override
    public long offsetForTimestamp(TopicIdPartition partition, long timestamp, int epoch) {
        throw new UnsupportedOperationException("no group starts at a time");
    }

    @Override
    public LogOffsetMetadata endOffsetMetadata(TopicIdPartition partition, FetchIsolation isolation) {
        return position(end);
    }

    @Override
    public int leaderEpoch(TopicIdPartition partition) {
        if (leaderEpoch < 0) {
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
        }
        return leaderEpoch;
    }

    @Override
    public boolean addPartitionListener(TopicIdPartition partition, PartitionListener listener) {
        return listeners.add(listener);
    }

    @Override
    public void removePartitionListener(TopicIdPartition partition, PartitionListener listener) {
        listeners.remove(listener);
    }
}
