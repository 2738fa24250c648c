package bellwether.agent;

import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Replaces a partition's {@code leaderIsrUpdateLock}. Its read lock is the write lock, so a partition takes one step at a time. Kafka
 * appends, reads and raises the high watermark under the read lock.
 */
@SuppressWarnings("serial") // Nothing serializes a lock.
final class PartitionLock extends ReentrantReadWriteLock {
    /** The event of a step that this thread is about to take in a critical section of Kafka's. */
    private static final ThreadLocal<Runnable> DUE = new ThreadLocal<>();

    final LocalReplica replica;

    private final WriteLock exclusive = new WriteLock(this) {
        @Override
        public void unlock() {
            writeDueEvent();
            super.unlock();
        }
    };

    private final ReadLock notShared = new ReadLock(this) {
        @Override
        public void lock() {
            exclusive.lock();
        }

        @Override
        public void unlock() {
            exclusive.unlock();
        }
    };

    PartitionLock(LocalReplica replica) {
        this.replica = replica;
    }

    /** Writes an event at the end of this thread's next critical section, or before the section raises the high watermark. */
    static void beforeUnlock(Runnable event) {
        DUE.set(event);
    }

    static void writeDueEvent() {
        Runnable event = DUE.get();
        if (event != null) {
            DUE.set(null);
            try {
                event.run();
            } catch (RuntimeException cause) {
                throw Agent.fail(cause);
            }
        }
    }

    @Override
    public WriteLock writeLock() {
        return exclusive;
    }

    @Override
    public ReadLock readLock() {
        return notShared;
    }
}
