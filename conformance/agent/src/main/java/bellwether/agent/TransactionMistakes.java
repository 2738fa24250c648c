package bellwether.agent;

import java.util.Map;
import org.apache.kafka.common.record.internal.EndTransactionMarker;

/** Mistakes in transactions for {@link Experiments}, each named after the rule that it breaks. */
final class TransactionMistakes {
    private TransactionMistakes() {}

    static void addTo(Map<String, Runnable> known) {
        known.put("txn.complete-marked", () -> Method.HAS_PENDING_MARKERS.hook(call -> call.afterReturn(() -> call.result = false)));
        known.put("txn.marker-coordinator", () -> Method.CHECK_COORDINATOR_EPOCH.hook(
                call -> call.arguments[0] = new EndTransactionMarker(((EndTransactionMarker) call.arguments[0]).controlType(), Integer.MAX_VALUE)));
    }
}
