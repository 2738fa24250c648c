package bellwether.reelected;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;

/** A proxy in front of a node's port, which can delay the requests of one API or of some senders. */
final class Relay implements AutoCloseable {
    /** Requests of this API wait for {@link #release}. */
    volatile ApiKeys delayed;
    /** Requests whose client id matches also wait. */
    volatile Predicate<String> delayedSenders = clientId -> false;
    private final Semaphore gate = new Semaphore(0);
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    private final ExecutorService threads = Executors.newCachedThreadPool();

    Relay(int port) throws IOException {
        threads.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                threads.submit(() -> serve(client, port));
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    boolean holdsRequest() {
        return gate.hasQueuedThreads();
    }

    void release() {
        gate.release(gate.getQueueLength());
    }

    /** Ends with an exception when either side closes its connection. */
    private Void serve(Socket client, int port) throws IOException, InterruptedException {
        try (client; Socket server = new Socket(listener.getInetAddress(), port)) {
            var requests = new DataInputStream(client.getInputStream());
            var responses = new DataInputStream(server.getInputStream());
            while (true) {
                ByteBuffer request = frame(requests);
                RequestHeader header = RequestHeader.parse(request);
                if (header.apiKey() == delayed || delayedSenders.test(header.clientId())) {
                    gate.acquire();
                }
                server.getOutputStream().write(request.array());
                client.getOutputStream().write(frame(responses).array());
            }
        }
    }

    static ByteBuffer frame(DataInputStream in) throws IOException {
        int size = in.readInt();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
        in.readFully(frame.array(), Integer.BYTES, size);
        return frame;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
