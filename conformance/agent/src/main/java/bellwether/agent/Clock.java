package bellwether.agent;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Lamport times. Kafka's messages carry none, so the processes of one machine share a counter in a memory-mapped file. */
final class Clock {
    private static final VarHandle COUNTER = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final ByteBuffer shared;

    Clock(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            shared = channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
        }
    }

    /** A time after all earlier ones, and at least the wall clock's in microseconds. */
    long next() {
        long now = System.currentTimeMillis() * 1000;
        while (true) {
            long last = (long) COUNTER.getVolatile(shared, 0);
            long next = Math.max(last, now) + 1;
            if ((boolean) COUNTER.compareAndSet(shared, 0, last, next)) {
                return next;
            }
        }
    }
}
