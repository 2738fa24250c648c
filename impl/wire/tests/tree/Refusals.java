// Records how Apache Kafka fails each request in refusals.txt, whose lines are: API, version, request, response body.
// The test that reads the file writes the requests when BELLWETHER_REWRITE is set.
// Then run this with the jars of kafka-clients 4.4.0 and slf4j-api: java -cp JARS Refusals.java refusals.txt

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;

public class Refusals {
    public static void main(String[] args) throws Exception {
        var file = Path.of(args[0]);
        var lines = new ArrayList<String>();
        for (var line : Files.readAllLines(file)) {
            var words = line.split(" ");
            var frame = ByteBuffer.wrap(HexFormat.of().parseHex(words[2]));
            var header = RequestHeader.parse(frame);
            var parsed = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(frame));
            var response = parsed.request.getErrorResponse(0, Errors.REQUEST_TIMED_OUT.exception()).data();
            clearMessages(response);
            var body = MessageUtil.toByteBufferAccessor(response, header.apiVersion()).buffer().array();
            lines.add(String.join(" ", words[0], words[1], words[2], HexFormat.of().formatHex(body)));
        }
        Files.write(file, lines);
    }

    /** An injected error has a code but no message. */
    private static void clearMessages(Message message) throws IllegalAccessException {
        for (var field : message.getClass().getDeclaredFields()) {
            field.setAccessible(true);
            if (field.getName().equals("errorMessage")) {
                field.set(message, null);
            } else if (field.get(message) instanceof Iterable<?> elements) {
                for (var element : elements) {
                    if (element instanceof Message inner) {
                        clearMessages(inner);
                    }
                }
            }
        }
    }
}
