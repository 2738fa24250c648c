package bellwether.kafkatests;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** What the replaced methods know of the test that is running. A JVM runs one at a time. */
final class RunningTest {
    private static volatile RunningTest current;

    /** The directory for the settings and logs of the test's nodes. */
    final Path folder;
    final List<Node> nodes = new CopyOnWriteArrayList<>();
    final List<String> overlooked = new CopyOnWriteArrayList<>();
    final AtomicInteger keyPairs = new AtomicInteger();
    /** The JAAS file that was last in force. Some tests delete it before they restart a node. */
    volatile String jaas;
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    private RunningTest(Path folder) {
        this.folder = folder;
    }

    static RunningTest begin(Path folder) {
        current = new RunningTest(folder);
        return current;
    }

    static RunningTest get() {
        return current;
    }

    /** Remembers the first failure that the test itself may not notice. */
    void failAnyway(Throwable why) {
        failure.compareAndSet(null, why);
    }

    /** Kills the nodes that the test has left running. Returns the failure that was remembered, or null. */
    Throwable end() {
        nodes.forEach(Node::kill);
        return failure.get();
    }
}
