package bellwether.search.shares;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.server.share.persister.PersisterStateBatch;

/** What Kafka has done during one message: a list of notes, each with a kind and some numbers. */
final class Reply {
    /** {@code shares/kafka.rs} knows them by their positions. */
    enum Note { ERROR, THROWN, READ, WRITE, ACKNOWLEDGED, LOG_READ, ACQUIRED, EXPIRED, LEADER, RECORD, APPENDED, FOUND, STORED }

    private final ByteBuffer bytes = ByteBuffer.allocate(1 << 20);

    Reply note(Note note, long... numbers) {
        bytes.putInt(note.ordinal());
        put(numbers);
        return this;
    }

    void with(List<PersisterStateBatch> batches) {
        put(batches.size());
        batches.forEach(batch -> put(batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()));
    }

    void thrown(String what) {
        byte[] text = String.valueOf(what).getBytes(StandardCharsets.UTF_8);
        note(Note.THROWN, text.length);
        bytes.put(text);
    }

    void thrown(RuntimeException exception) {
        var own = Arrays.stream(exception.getStackTrace()).filter(frame -> frame.getClassName().contains("kafka."));
        thrown(exception.getClass().getSimpleName() + " in " + own.findFirst().orElseThrow(() -> exception).getMethodName());
    }

    void moveTo(DataOutputStream out) throws IOException {
        out.write(bytes.array(), 0, bytes.position());
        bytes.clear();
    }

    private void put(long... numbers) {
        for (long number : numbers) {
            bytes.putInt(Math.toIntExact(number));
        }
    }
}
