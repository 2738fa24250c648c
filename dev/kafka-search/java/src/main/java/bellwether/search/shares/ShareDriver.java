package bellwether.search.shares;

import bellwether.search.Clock;
import bellwether.search.Driver;
import bellwether.search.Fields;
import bellwether.search.Reflect;
import com.yammer.metrics.reporting.JmxReporter;
import java.io.DataOutputStream;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.apache.kafka.server.share.metrics.ShareGroupMetrics;
import org.apache.kafka.server.share.persister.PersisterStateBatch;

/** Runs one share coordinator, and two brokers that take turns as a partition's leader. {@code shares/kafka.rs} is the other side. */
public final class ShareDriver implements Driver {
    static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(0, 7), 0, "queue");
    /** Only the first group has members. */
    static final List<String> GROUPS = List.of("workers", "neighbours");

    private final Clock clock = new Clock();
    private final ShareGroupMetrics metrics = new ShareGroupMetrics(clock);
    private final Reply reply = new Reply();
    private final Broker[] brokers = new Broker[2];
    private Store store;

    public ShareDriver() {
        // Each load of a partition would register its metrics with JMX, which is slow.
        Reflect.<JmxReporter>get(KafkaYammerMetrics.INSTANCE, "jmxReporter").shutdown();
    }

    @Override
    public void call(ByteBuffer message, DataOutputStream out) throws Exception {
        String operation = Fields.text(message);
        IntBuffer in = message.asIntBuffer();
        clock.set(in.get());
        int node = in.get();
        if (operation.equals("begin")) {
            store = new Store(clock, in.get(), reply);
            var settings = new Broker.Settings(in.get(), in.get(), in.get() != 0, in.get() != 0);
            for (int broker = 0; broker < brokers.length; broker++) {
                brokers[broker] = new Broker(clock, metrics, settings, reply);
            }
        } else if (node < 0) {
            store.call(operation, in);
        } else {
            brokers[node].call(operation, in);
        }
        reply.moveTo(out);
    }

    /** Reads the rest of a message as ranges of records. */
    static List<PersisterStateBatch> batches(IntBuffer in) {
        List<PersisterStateBatch> batches = new ArrayList<>();
        while (in.hasRemaining()) {
            batches.add(new PersisterStateBatch(in.get(), in.get(), (byte) in.get(), (short) in.get()));
        }
        return batches;
    }
}
