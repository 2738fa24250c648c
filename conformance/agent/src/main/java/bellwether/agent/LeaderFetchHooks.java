package bellwether.agent;

import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.storage.internals.log.LogReadInfo;
import org.apache.kafka.storage.internals.log.LogReadResult;

/** A broker serves a fetch: the events {@code check-fetch} and {@code record-fetch} for a follower, and {@code read} for a consumer. */
final class LeaderFetchHooks {
    /** Other errors, such as an unknown topic, have no event. They count as a lost request. */
    private static final Set<Errors> OF_LEADERSHIP = EnumSet.of(Errors.FENCED_LEADER_EPOCH, Errors.UNKNOWN_LEADER_EPOCH, Errors.NOT_LEADER_OR_FOLLOWER);

    private static final ThreadLocal<Fetch> FETCH = new ThreadLocal<>();

    private LeaderFetchHooks() {}

    static void install() {
        Method.READ_PARTITION.hook(LeaderFetchHooks::begin);
        Method.READ_RECORDS.hook(call -> {
            Fetch fetch = FETCH.get();
            if (fetch != null) {
                call.after(() -> fetch.hasRead(LocalReplica.of(call.self), (LogReadInfo) call.result, call.thrown));
            }
        });
        Method.UPDATE_FOLLOWER.hook(call -> {
            Fetch fetch = FETCH.get();
            if (fetch != null) {
                call.hold(fetch.broker.metadataLock.readLock());
            }
        });
        Method.RECORD_OFFSET.hook(call -> {
            Fetch fetch = FETCH.get();
            if (fetch != null) {
                call.after(() -> fetch.hasRecorded(call.self, call.thrown == null));
            }
        });
    }

    /** The fetch that this thread is serving. */
    static FetchRequest.PartitionData current() {
        return FETCH.get().request;
    }

    /** The replica that this thread has read for that fetch. */
    static LocalReplica currentReplica() {
        return FETCH.get().replica;
    }

    private static void begin(Call call) {
        Broker broker = Broker.of(call.self);
        if (broker == null) {
            return;
        }
        Fetch fetch = new Fetch(broker, (FetchRequest.PartitionData) call.arguments[1], (FetchParams) call.arguments[5], (Boolean) call.arguments[6]);
        call.set(FETCH, fetch);
        call.afterReturn(() -> fetch.hasEnded((TopicIdPartition) call.arguments[0], ((LogReadResult) call.result).error()));
        call.after(fetch::endFirstHalf);
    }

    /** One partition's part of a fetch request. */
    private static final class Fetch {
        private final Broker broker;
        private final FetchRequest.PartitionData request;
        private final FetchParams params;
        private final boolean waited;
        /** Whether it holds the broker's metadata lock. */
        private boolean inFirstHalf;
        private LocalReplica replica;

        Fetch(Broker broker, FetchRequest.PartitionData request, FetchParams params, boolean waited) {
            this.broker = broker;
            this.request = request;
            this.params = params;
            this.waited = waited;
            if (!waited) {
                broker.metadataLock.readLock().lock();
                inFirstHalf = true;
            }
        }

        void endFirstHalf() {
            if (inFirstHalf) {
                inFirstHalf = false;
                broker.metadataLock.readLock().unlock();
            }
        }

        /** Runs under the partition's lock. */
        void hasRead(LocalReplica from, LogReadInfo info, Throwable thrown) {
            replica = from;
            if (thrown != null) {
                if (params.isFromFollower() && thrown instanceof OffsetOutOfRangeException) {
                    writeRefusal(Errors.OFFSET_OUT_OF_RANGE);
                }
            } else if (params.isFromFollower() && info.divergingEpoch().isPresent()) {
                var diverging = info.divergingEpoch().get();
                writeCheck(new Json().put("diverging", new Json().put("epoch", diverging.epoch()).put("end", diverging.endOffset())), request.fetchOffset, -1);
            } else if (params.isFromFollower()) {
                writeCheck("ok", end(info), info.highWatermark());
            } else if (params.isolation != FetchIsolation.LOG_END) {
                long end = end(info);
                if (end > request.fetchOffset) {
                    replica.write(replica.event("read").putAll(Fields.request(request)).put("end", end).put("high_watermark", info.highWatermark()));
                }
            }
            endFirstHalf();
        }

        /** Runs under the partition's lock. */
        void hasRecorded(Object follower, boolean recorded) {
            // A broker that stopped leading in between has discarded the object, so nothing has changed.
            if (replica.partition.getReplica(params.replicaId).contains(follower)) {
                replica.write(event("record-fetch").put("recorded", recorded));
            }
        }

        void hasEnded(TopicIdPartition partition, Errors error) {
            if (!inFirstHalf || !params.isFromFollower() || !OF_LEADERSHIP.contains(error)) {
                return;
            }
            replica = broker.replicas.get(partition.topicPartition());
            if (replica != null) {
                replica.lock.lock();
                writeRefusal(error);
                replica.lock.unlock();
            }
        }

        private void writeRefusal(Errors error) {
            writeCheck(new Json().put("error", Fields.error(error)), request.fetchOffset, -1);
        }

        private void writeCheck(Object answer, long end, long highWatermark) {
            replica.write(event("check-fetch").put("waited", waited).put("answer", answer).put("end", end).put("high_watermark", highWatermark));
        }

        private Json event(String kind) {
            return replica.event(kind).put("follower", params.replicaId).put("request", Fields.request(request)).put("broker_epoch", params.replicaEpoch);
        }

        /** The end of the last whole batch that was read. */
        private long end(LogReadInfo info) {
            RecordBatch last = null;
            for (RecordBatch batch : info.fetchedData().records.batches()) {
                last = batch;
            }
            return last == null ? request.fetchOffset : last.nextOffset();
        }
    }
}
