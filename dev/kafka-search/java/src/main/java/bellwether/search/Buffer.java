package bellwether.search;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/** Collects bytes without the lock that its superclass takes for each write. */
public final class Buffer extends ByteArrayOutputStream {
    @Override
    public void write(int one) {
        reserve(1);
        buf[count++] = (byte) one;
    }

    @Override
    public void write(byte[] bytes, int start, int length) {
        reserve(length);
        System.arraycopy(bytes, start, buf, count, length);
        count += length;
    }

    private void reserve(int more) {
        if (count + more > buf.length) {
            buf = Arrays.copyOf(buf, 2 * (count + more));
        }
    }
}
