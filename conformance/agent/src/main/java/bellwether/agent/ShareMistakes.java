package bellwether.agent;

import java.util.Map;
import java.util.Optional;

/** Mistakes in Kafka's share groups, which {@code cargo xtask kafka-search shares --mistakes} must find. */
final class ShareMistakes {
    private ShareMistakes() {}

    static void addTo(Map<String, Runnable> known) {
        known.put("share.holder-acknowledges", () -> Method.CHECK_LOCK_HOLDER.hook(ShareMistakes::findNoError));
        known.put("share.leader-epoch", () -> Method.CHECK_SHARE_WRITE.hook(ShareMistakes::findNoError));
    }

    private static void findNoError(Call call) {
        call.afterReturn(() -> call.result = Optional.empty());
    }
}
