package bellwether.agent;

import java.util.Map;
import org.apache.kafka.deferred.DeferredEventQueue;

/** Mistakes in the group coordinator, each named after the rule that it breaks. */
final class GroupMistakes {
    private GroupMistakes() {}

    static void addTo(Map<String, Runnable> known) {
        known.put("assignment.revoke-first", () -> Method.OWNS_REVOKED.hook(call -> call.afterReturn(() -> call.result = false)));
        known.put("coordinator.reply-committed", () -> Method.DEFER_RESPONSE.hook(
                call -> call.afterReturn(() -> ((DeferredEventQueue) call.self).completeUpTo((Long) call.arguments[0]))));
    }
}
