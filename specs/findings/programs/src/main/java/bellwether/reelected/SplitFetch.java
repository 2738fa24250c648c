package bellwether.reelected;

// A new leader epoch falls between the two halves of a follower's fetch, in Kafka's own broker code.

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;

/** Runs the exchange with a fetch that stalls inside the leader, and with one that arrives after the elections. */
public final class SplitFetch {
    private static final long STALL_MS = 1_000;
    private static final long TIMEOUT_SECONDS = 60;

    /** What a run ended with, and whether the offset of broker 1 was recorded after the new epoch had begun. */
    private record End(long highWatermark, String produced, boolean recordedLast) { }

    /** The fetch of broker 1. It stalls where Partition.fetchRecords first uses it, which is under the read lock. */
    private static final class Stalling extends FetchParams {
        private final Semaphore stalled = new Semaphore(0);
        private final Semaphore resumed = new Semaphore(0);

        Stalling() {
            super(1, Metadata.BROKER_EPOCH + 1, 0, 1, 1 << 20, FetchIsolation.LOG_END, Optional.empty());
        }

        @Override
        public boolean fetchOnlyLeader() {
            String caller = new Throwable().getStackTrace()[1].getClassName();
            if (caller.equals("kafka.cluster.Partition")) {
                stalled.release();
                resumed.acquireUninterruptibly();
                resumed.release();
            }
            return super.fetchOnlyLeader();
        }
    }

    private SplitFetch() { }

    /** Prints the steps, then one line: confirmed or refuted. {@link Trial} has the exit codes. */
    public static void main(String[] args) {
        Trial.exitAfter(SplitFetch::confirms);
    }

    static boolean confirms() throws Exception {
        System.out.println("Apache Kafka " + AppInfoParser.getVersion() + ", Java " + Runtime.version().feature());
        End split = run("A. the elections arrive while the leader handles the fetch", true);
        End control = run("B. control: the same fetch arrives after them", false);
        System.out.println();
        if (control.highWatermark() != 0 || control.produced().startsWith("ack")) {
            throw new IllegalStateException("the control raised the high watermark");
        }
        boolean confirmed = split.recordedLast() && split.highWatermark() == 1 && split.produced().startsWith("ack");
        System.out.printf("%s: the fetch of epoch 0 was recorded %s epoch 2 began; high watermark %d; produce with acks=all: %s%n",
            confirmed ? "confirmed" : "refuted",
            split.recordedLast() ? "after" : "before", split.highWatermark(), split.produced());
        return confirmed;
    }

    private static End run(String title, boolean split) throws Exception {
        System.out.println();
        System.out.println(title);
        Path directory = Files.createTempDirectory("split-fetch");
        Broker zero = new Broker(directory);
        try {
            zero.learn(Metadata.beginning());
            zero.produce("r");
            step("a producer sends r with acks=all", zero);
            step("1 fetches at 0: " + zero.fetch(1, 0, 0, -1), zero);
            long fetchedAt = lastFetchOfOne(zero);
            Runnable elections =
                () -> zero.learn(Metadata.leader(2), Metadata.fence(2), Metadata.leader(0).setIsr(List.of(0, 1)));
            if (split) {
                step("1 fetches at 1 in epoch 0, and 0 learns of epochs 1 and 2 meanwhile: " + race(zero, elections), zero);
            } else {
                zero.pass(STALL_MS);
                elections.run();
                step("0 learns of epochs 1 and 2", zero);
                step("1 fetches at 1 in epoch 0: " + zero.fetch(1, 0, 1, 0), zero);
            }
            // A new epoch sets this time to the present, and a fetch to the time of its arrival.
            End end = new End(zero.highWatermark(), zero.produced(), lastFetchOfOne(zero) == fetchedAt);
            step("1, which followed 2 in epoch 1 and truncated r, fetches at 0 in epoch 2: " + zero.fetch(1, 2, 0, -1), zero);
            return end;
        } finally {
            zero.close();
            try (var files = Files.walk(directory)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
        }
    }

    /** Lets the fetch go on once the elections wait for the partition's lock. The lock decides what comes next. */
    private static String race(Broker zero, Runnable elections) throws Exception {
        Stalling params = new Stalling();
        FutureTask<String> fetch = new FutureTask<>(() -> zero.fetch(params, 0, 1, 0));
        new Thread(fetch).start();
        if (!params.stalled.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("the fetch did not reach the partition");
        }
        zero.pass(STALL_MS);
        Thread metadata = new Thread(elections);
        metadata.start();
        while (metadata.isAlive() && metadata.getState() != Thread.State.WAITING) {
            Thread.sleep(1);
        }
        params.resumed.release();
        metadata.join();
        return fetch.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private static long lastFetchOfOne(Broker zero) {
        return zero.partition().getReplica(1).get().stateSnapshot().lastFetchTimeMs();
    }

    private static void step(String what, Broker broker) {
        System.out.println("  " + what);
        System.out.println("    " + broker.state());
    }
}
