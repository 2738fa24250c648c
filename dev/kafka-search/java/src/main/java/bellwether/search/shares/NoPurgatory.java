package bellwether.search.shares;

import bellwether.search.Reflect;
import java.util.List;
import kafka.server.ReplicaManager;
import kafka.server.share.DelayedShareFetch;
import org.apache.kafka.server.share.fetch.DelayedShareFetchKey;

/** The part of a {@link ReplicaManager} that share fetches need. A fetch that would wait times out at once. */
final class NoPurgatory extends ReplicaManager {
    /** Never runs, because Kafka's constructor starts threads. */
    private NoPurgatory() {
        super(null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null);
    }

    static ReplicaManager allocate() throws ReflectiveOperationException {
        var unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        unsafe.setAccessible(true);
        return Reflect.call(unsafe.get(null), "allocateInstance", NoPurgatory.class);
    }

    @Override
    public void addDelayedShareFetchRequest(DelayedShareFetch fetch, List<DelayedShareFetchKey> keys) {
        if (!fetch.tryComplete()) {
            fetch.run();
        }
    }

    @Override
    public void addToActionQueue(Runnable wakeOtherFetches) {}
}
