package bellwether.reelected;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Reserves loopback ports for Kafka's nodes until this program ends.
 *
 * <p>Each port is held by a socket that is bound with SO_REUSEADDR and never listens. Linux does not hand out such a port
 * as a free one, but lets a node bind it by number and listen, also after a restart.
 */
final class Ports {
    /** Keeps the sockets from the garbage collector, which would close them. */
    private static final List<Socket> HELD = new ArrayList<>();

    private Ports() { }

    static int[] reserve(int count) {
        int[] ports = new int[count];
        for (int i = 0; i < count; i++) {
            Socket socket = new Socket();
            HELD.add(socket);
            try {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress("127.0.0.1", 0));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            ports[i] = socket.getLocalPort();
        }
        return ports;
    }
}
