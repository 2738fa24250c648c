package bellwether.search;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/** The fields of variable length in a message, as in {@code fields.rs}: each begins with its length, which is -1 for null. */
public final class Fields {
    private Fields() {}

    public static ByteBuffer bytes(ByteBuffer message) {
        int length = message.getInt();
        if (length < 0) {
            return null;
        }
        ByteBuffer field = message.slice(message.position(), length);
        message.position(message.position() + length);
        return field;
    }

    public static String text(ByteBuffer message) {
        return StandardCharsets.UTF_8.decode(bytes(message)).toString();
    }

    /** Fills an empty request or record from a field in Kafka's wire format. */
    public static <T extends ApiMessage> T read(ByteBuffer message, T empty, short version) {
        empty.read(new ByteBufferAccessor(bytes(message)), version);
        return empty;
    }

    public static void write(DataOutputStream reply, byte[] bytes) throws IOException {
        reply.writeInt(bytes == null ? -1 : bytes.length);
        if (bytes != null) {
            reply.write(bytes);
        }
    }

    public static void write(DataOutputStream reply, String text) throws IOException {
        write(reply, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void write(DataOutputStream reply, ApiMessage body, short version) throws IOException {
        var cache = new ObjectSerializationCache();
        ByteBuffer bytes = ByteBuffer.allocate(body.size(cache, version));
        body.write(new ByteBufferAccessor(bytes), cache, version);
        write(reply, bytes.array());
    }
}
