package bellwether.agent;

import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogAppendInfo;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Tuple2;

/** What a leader does for producers, and what moves its high watermark and its log start. */
final class ProduceHooks {
    private static final int ALL = -1;
    private static final ThreadLocal<Produce> PRODUCE = new ThreadLocal<>();

    private ProduceHooks() {}

    static void install() {
        Method.APPEND_TO_LEADER.hook(ProduceHooks::produce);
        Method.APPEND_AS_LEADER.hook(call -> {
            Produce produce = PRODUCE.get();
            if (produce != null) {
                call.after(() -> produce.validated((MemoryRecords) call.arguments[0], (LogAppendInfo) call.result, call.thrown));
            }
        });
        Method.WRITE_RECORDS.hook(call -> {
            Produce produce = PRODUCE.get();
            if (produce != null) {
                produce.appends((MemoryRecords) call.arguments[1]);
            }
        });
        Method.RAISE_HIGH_WATERMARK.hook(ProduceHooks::raiseHighWatermark);
        Method.CHECK_ACKS.hook(ProduceHooks::acknowledge);
        Method.DELETE_RECORDS.hook(call -> delete(call, LocalReplica.of(call.self)));
        Method.DELETE_SEGMENTS.hook(call -> delete(call, Broker.replica((UnifiedLog) call.self)));
    }

    private static void produce(Call call) {
        LocalReplica replica = LocalReplica.of(call.self);
        if (replica == null) {
            return;
        }
        call.hold(replica.lock);
        call.set(PRODUCE, new Produce(replica, call.arguments[1] == AppendOrigin.CLIENT, (Integer) call.arguments[2]));
        call.after(() -> {
            if (call.thrown instanceof NotEnoughReplicasException) {
                replica.write(replica.event("reject").put("isr_size", replica.isr().size()));
            }
        });
    }

    private static void raiseHighWatermark(Call call) {
        LocalReplica replica = LocalReplica.of(call.self);
        if (replica == null) {
            return;
        }
        PartitionLock.writeDueEvent();
        UnifiedLog log = (UnifiedLog) call.arguments[0];
        long before = log.highWatermark();
        call.after(() -> {
            if (log.highWatermark() != before) {
                replica.write(replica.event("high-watermark").put("high_watermark", log.highWatermark()));
            }
        });
    }

    private static void acknowledge(Call call) {
        LocalReplica replica = LocalReplica.of(call.self);
        if (replica == null) {
            return;
        }
        call.hold(replica.lock);
        call.afterReturn(() -> {
            Tuple2<?, ?> isDoneAndError = (Tuple2<?, ?>) call.result;
            if ((Boolean) isDoneAndError._1()) {
                replica.write(replica.event("ack").put("end", call.arguments[0]).put("error", Fields.error((Errors) isDoneAndError._2())));
            }
        });
    }

    private static void delete(Call call, LocalReplica replica) {
        if (replica != null) {
            call.hold(replica.lock);
            call.after(() -> replica.writeLogStart(false));
        }
    }

    /** One partition's part of a produce request, or a coordinator's write. */
    private static final class Produce {
        private final LocalReplica replica;
        /** Kafka checks sequence numbers only for clients. */
        private final boolean fromClient;
        private final int acks;
        private boolean appended;

        Produce(LocalReplica replica, boolean fromClient, int acks) {
            this.replica = replica;
            this.fromClient = fromClient;
            this.acks = acks;
        }

        /** The event precedes the write, so that a killed leader never recovers records that its trace lacks. */
        void appends(MemoryRecords records) {
            appended = true;
            for (RecordBatch batch : records.batches()) {
                Json event = replica.event("produce").put("leader_epoch", batch.partitionLeaderEpoch());
                event.put("base_offset", batch.baseOffset()).put("log_end", batch.nextOffset()).put("acks", acks);
                replica.write(fromClient && batch.hasProducerId() ? event.put("producer", producer(batch)) : event);
            }
        }

        void validated(MemoryRecords records, LogAppendInfo info, Throwable thrown) {
            if (thrown instanceof OutOfOrderSequenceException) {
                replica.write(replica.event("out-of-order").put("producer", producer(records.firstBatch())));
            } else if (thrown == null && !appended && acks == ALL && info.validBytes() > 0) {
                replica.write(replica.event("duplicate").put("end", info.lastOffset() + 1).put("producer", producer(records.firstBatch())));
            }
        }

        private static Json producer(RecordBatch batch) {
            Json producer = new Json().put("id", batch.producerId()).put("epoch", batch.producerEpoch());
            return producer.put("base_sequence", batch.baseSequence()).put("last_sequence", batch.lastSequence());
        }
    }
}
