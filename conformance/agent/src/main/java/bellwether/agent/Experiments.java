package bellwether.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import kafka.cluster.Partition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.replica.Replica;
import org.apache.kafka.server.storage.log.FetchIsolation;
import scala.Tuple2;

/** Changes to Kafka's behaviour, for the option {@code change=NAME}. Nothing here runs without that option, and nothing here writes events. */
final class Experiments {
    private static final long POLL_NANOS = 5_000_000;

    private Experiments() {}

    static void install(Options options) {
        Map<String, Runnable> known = new TreeMap<>();
        // Mistakes, each named after the rule that it breaks.
        known.put("high-watermark.replicated", () -> Method.RAISE_HIGH_WATERMARK.hook(Experiments::ignoreSlowestFollower));
        known.put("acks.all-high-watermark", () -> returns(Method.CHECK_ACKS, new Tuple2<>(true, Errors.NONE)));
        known.put("read.high-watermark", () -> Method.READ_RECORDS.hook(call -> call.arguments[5] = FetchIsolation.LOG_END));
        known.put("isr.expand-high-watermark", () -> returns(Method.IS_FOLLOWER_IN_SYNC, true));
        known.put("election.in-sync", () -> Method.IS_VALID_LEADER.hook(Experiments::electAnyLiveReplica));
        known.put("elr.unclean-leaves", () -> Method.AFTER_SHUTDOWN.hook(call -> call.arguments[1] = true));
        TransactionMistakes.addTo(known);
        GroupMistakes.addTo(known);
        // Delays.
        known.put("hold-fetch", () -> Method.UPDATE_FOLLOWER.hook(
                call -> hold(options.directory(), "fetch-" + ((Replica) call.arguments[0]).brokerId() + "-" + LeaderFetchHooks.current().fetchOffset)));
        known.put("hold-alter-partition", () -> Method.RECEIVE_ALTER_PARTITION.hook(call -> hold(options.directory(), "alter-partition")));
        known.put("hold-load-logs", () -> Method.LOAD_LOGS.hook(call -> hold(options.directory(), "load-logs")));
        ShareMistakes.addTo(known);
        Repairs.addTo(known);
        for (String name : options.changes()) {
            if (!known.containsKey(name)) {
                throw new Agent.Refusal("no change is called '" + name + "'; there are " + String.join(", ", known.keySet()));
            }
            known.get(name).run();
        }
    }

    private static void returns(Method method, Object result) {
        method.hook(call -> call.afterReturn(() -> call.result = result));
    }

    private static void ignoreSlowestFollower(Call call) {
        Partition partition = (Partition) call.self;
        @SuppressWarnings("unchecked")
        Map<Integer, Replica> followers = (Map<Integer, Replica>) Members.get(partition, "remoteReplicasMap");
        followers.values().stream().min(Comparator.comparingLong(follower -> follower.stateSnapshot().logEndOffset())).ifPresent(slowest -> {
            followers.remove(slowest.brokerId());
            call.after(() -> followers.put(slowest.brokerId(), slowest));
        });
    }

    private static void electAnyLiveReplica(Call call) {
        IntPredicate isLive = (IntPredicate) Members.get(call.self, "isAcceptableLeader");
        call.afterReturn(() -> call.result = isLive.test((Integer) call.arguments[0]));
    }

    /** If the file {@code hold-NAME} exists, one thread renames it to {@code held-NAME}, and waits until that file is deleted. */
    private static void hold(Path directory, String name) {
        Path wanted = directory.resolve("hold-" + name);
        Path held = directory.resolve("held-" + name);
        try {
            synchronized (Experiments.class) {
                if (!Files.exists(wanted)) {
                    return;
                }
                Files.move(wanted, held);
            }
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
        waitWhile(() -> Files.exists(held));
    }

    static void waitWhile(BooleanSupplier condition) {
        while (condition.getAsBoolean()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
