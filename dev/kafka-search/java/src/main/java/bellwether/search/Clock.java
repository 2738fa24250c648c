package bellwether.search;

import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;

/** A clock that moves only when it is set. */
public final class Clock implements Time {
    private long now;

    public void set(long milliseconds) {
        now = milliseconds;
    }

    @Override
    public long milliseconds() {
        return now;
    }

    @Override
    public long nanoseconds() {
        return now * 1_000_000;
    }

    @Override
    public void sleep(long milliseconds) {
        throw new IllegalStateException("the only thread must not sleep");
    }

    /** Older releases have this method in {@link Time}. */
    public void waitObject(Object monitor, Supplier<Boolean> condition, long deadline) {
        throw new IllegalStateException("the only thread must not wait");
    }
}
