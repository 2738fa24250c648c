package bellwether;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The groups whose members must join again after a reset.
 *
 * <p>A member learns only from its next heartbeat that its group is gone. Until then it reads new records but cannot
 * commit them, so it would read them again after it has joined.
 */
final class Rejoin {
    /** Twice the longest default heartbeat interval of a group's member. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The number of members of each group that has any. */
    private final Map<String, Integer> members = new LinkedHashMap<>();

    /** Takes {@link Broker#state} from before the reset. */
    Rejoin(Map<String, Object> state) {
        for (Map<?, ?> group : Json.<Map<?, ?>>list(state.getOrDefault("groups", List.of()), group -> group)) {
            members.put((String) group.get("id"), ((List<?>) group.get("members")).size());
        }
        members.values().removeIf(count -> count == 0);
    }

    void await(Broker broker) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (var group : members.entrySet()) {
            Duration left = Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
            try {
                broker.await(Until.stable(group.getKey()).members(group.getValue()), left);
            } catch (BellwetherException e) {
                if (e.status() != HttpURLConnection.HTTP_GATEWAY_TIMEOUT) {
                    throw e;
                }
                Broker.warn("The members of group '" + group.getKey() + "' did not join again after a reset ("
                        + e.getMessage() + "). Close a test's consumers while they can still leave their groups.");
            }
        }
    }
}
