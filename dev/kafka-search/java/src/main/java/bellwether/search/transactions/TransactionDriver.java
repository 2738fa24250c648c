package bellwether.search.transactions;

import bellwether.search.Clock;
import bellwether.search.Driver;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.utils.Utils;

/** Runs the transaction coordinator of a history, a second one for the loads that are only compared, and the partitions' logs. */
public final class TransactionDriver implements Driver {
    private final Clock clock = new Clock();
    private final List<Leader> leaders = new ArrayList<>();
    private Broker broker;
    private Broker spare;

    public TransactionDriver() throws IOException {
        File folder = Files.createTempDirectory("kafka-search").toFile();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Utils.closeQuietly(() -> Utils.delete(folder), "the logs")));
        for (var partition : Broker.PARTITIONS) {
            leaders.add(new Leader(new File(folder, partition.toString()), clock));
        }
    }

    @Override
    public void call(ByteBuffer message, DataOutputStream reply) throws Exception {
        clock.set(message.getLong());
        switch (message.get()) {
            case 'N' -> {
                broker = new Broker(clock);
                spare = new Broker(clock);
                for (Leader leader : leaders) {
                    leader.reset();
                }
            }
            case 'C' -> broker.call(message, reply);
            case 'S' -> spare.call(message, reply);
            case 'V' -> leaders.get(message.get()).ask(message, reply);
            case 'A' -> leaders.get(message.get()).append(message, reply);
            case 'F' -> leaders.get(message.get()).forget(clock.milliseconds(), reply);
            default -> throw new IllegalArgumentException("unknown message");
        }
    }
}
