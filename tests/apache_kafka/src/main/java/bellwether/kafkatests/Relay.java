package bellwether.kafkatests;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;

/**
 * Stands in for a test's principal builder on a listener without authentication, since our broker cannot load Java classes.
 * It asks the builder for the principal of each connection, logs in as that principal, and then copies bytes.
 */
final class Relay implements Closeable {
    private final ServerSocket server = new ServerSocket();
    private final String listener;
    private final KafkaPrincipalBuilder builder;
    private final int nodePort;

    Relay(String listener, KafkaPrincipalBuilder builder, int port, int nodePort) throws IOException {
        this.listener = listener;
        this.builder = builder;
        this.nodePort = nodePort;
        server.setReuseAddress(true);
        server.bind(new InetSocketAddress("localhost", port));
    }

    void start() {
        untilClosed(() -> {
            while (true) {
                Socket client = server.accept();
                untilClosed(() -> serve(client));
            }
        });
    }

    private void serve(Socket client) throws IOException {
        try (client; Connection node = new Connection(nodePort)) {
            client.setTcpNoDelay(true);
            node.logIn(builder.build(new PlaintextAuthenticationContext(client.getInetAddress(), listener)).getName());
            node.socket.setSoTimeout(0);
            untilClosed(() -> copy(client, node.socket));
            copy(node.socket, client);
        }
    }

    private static void copy(Socket from, Socket to) throws IOException {
        try (from; to) {
            from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void untilClosed(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException closed) {
                // The client sees its connection end, as it would without the relay.
            }
        }, "relay");
        thread.setDaemon(true);
        thread.start();
    }
}
