package bellwether.search.transactions;

import bellwether.search.Clock;
import bellwether.search.Fields;
import bellwether.search.Reflect;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/** A partition that transactions write to: Kafka's own log, with one replica. */
final class Leader {
    static final LogConfig CONFIG = new LogConfig(Map.of("segment.ms", Long.MAX_VALUE));
    private static final int DAY = 86_400_000;
    private static final int MAX_BYTES = 8 << 20;

    private final UnifiedLog log;
    /** The verification guards of this history, by their numbers in the trace. */
    private final List<VerificationGuard> guards = new ArrayList<>();

    Leader(File folder, Clock clock) throws IOException {
        Scheduler idle = Reflect.proxy(Scheduler.class, (self, method, arguments) -> null);
        log = UnifiedLog.create(folder, CONFIG, 0, 0, idle, new BrokerTopicStats(), clock, DAY, new ProducerStateManagerConfig(DAY, true), DAY,
                new LogDirFailureChannel(1), true, Optional.empty());
    }

    /** Forgets all producers. New files for each history would take longer than the history. */
    void reset() throws IOException {
        if (log.size() > MAX_BYTES) {
            log.truncateFullyAndStartAt(0, Optional.empty());
        }
        log.producerStateManager().truncateFullyAndStartAt(log.logEndOffset());
        log.removeExpiredProducers(Long.MAX_VALUE);
        guards.clear();
        guards.add(VerificationGuard.SENTINEL);
    }

    void ask(ByteBuffer message, DataOutputStream reply) throws IOException {
        try {
            var guard = log.maybeStartTransactionVerification(message.getLong(), message.getInt(), message.getShort(), message.get() != 0);
            if (!guards.contains(guard)) {
                guards.add(guard);
            }
            reply.writeShort(0);
            reply.writeLong(guards.indexOf(guard));
        } catch (RuntimeException refusal) {
            reply.writeShort(Errors.forException(refusal).code());
        }
    }

    /** Appends and commits a record, or a marker if the message has a transaction version. */
    void append(ByteBuffer message, DataOutputStream reply) throws IOException {
        long producer = message.getLong();
        boolean wasOpen = log.hasOngoingTransaction(producer, message.getShort());
        var guard = guards.get((int) message.getLong());
        short version = message.getShort();
        Object records = Release.records(Fields.bytes(message));
        var arguments = new ArrayList<>(List.of(records, 0, version < 0 ? AppendOrigin.CLIENT : AppendOrigin.COORDINATOR, RequestLocal.noCaching(), guard));
        if (Reflect.has(log, "appendAsLeader", 6)) {
            arguments.add(version);
        }
        long end = log.logEndOffset();
        try {
            Reflect.call(log, "appendAsLeader", arguments.toArray());
        } catch (RuntimeException refusal) {
            reply.writeShort(Errors.forException(refusal).code());
            return;
        }
        log.updateHighWatermark(log.logEndOffsetMetadata());
        reply.writeShort(0);
        reply.writeBoolean(log.logEndOffset() == end);
        reply.writeBoolean(wasOpen);
        reply.writeShort(log.producerStateManager().lastEntry(producer).orElseThrow().producerEpoch());
        reply.writeLong(log.lastStableOffsetLag());
    }

    /** Expires the producers that have been silent since {@code now}, and names them. */
    void forget(long now, DataOutputStream reply) throws IOException {
        var gone = new TreeSet<>(log.producerStateManager().activeProducers().keySet());
        log.removeExpiredProducers(now + DAY);
        gone.removeAll(log.producerStateManager().activeProducers().keySet());
        for (long producer : gone) {
            reply.writeLong(producer);
        }
    }
}
