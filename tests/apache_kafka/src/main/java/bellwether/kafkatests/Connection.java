package bellwether.kafkatests;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;

/** A blocking connection to a node. Kafka's own clients would share the test's JAAS settings, and choose the node themselves. */
final class Connection implements Closeable {
    private static final int TIMEOUT_MS = 30_000;

    final Socket socket;

    Connection(int port) throws IOException {
        socket = new Socket("localhost", port);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
    }

    /** Logs in with an unsigned OAuth token, which can name any user. */
    void logIn(String user) throws IOException {
        ask(new SaslHandshakeRequest.Builder(new SaslHandshakeRequestData().setMechanism("OAUTHBEARER")).build());
        long expires = System.currentTimeMillis() / 1000 + 3600;
        String token = encode("{\"alg\":\"none\"}") + "." + encode("{\"sub\":\"" + user + "\",\"exp\":" + expires + "}") + ".";
        byte[] message = ("n,,\1auth=Bearer " + token + "\1\1").getBytes(StandardCharsets.UTF_8);
        var request = new SaslAuthenticateRequest.Builder(new SaslAuthenticateRequestData().setAuthBytes(message));
        var response = ((SaslAuthenticateResponse) ask(request.build())).data();
        if (response.errorCode() != 0 || response.authBytes().length > 0) {
            throw new IOException(user + " cannot log in: " + response);
        }
    }

    AbstractResponse ask(AbstractRequest request) throws IOException {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "harness", 1);
        ByteBuffer bytes = request.serializeWithHeader(header);
        socket.getOutputStream().write(ByteBuffer.allocate(4 + bytes.remaining()).putInt(bytes.remaining()).put(bytes).array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] response = new byte[in.readInt()];
        in.readFully(response);
        return AbstractResponse.parseResponse(ByteBuffer.wrap(response), header);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private static String encode(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }
}
