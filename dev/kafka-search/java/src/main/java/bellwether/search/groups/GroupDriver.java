package bellwether.search.groups;

import bellwether.search.Buffer;
import bellwether.search.Clock;
import bellwether.search.Driver;
import bellwether.search.Fields;
import bellwether.search.Reflect;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEvent;

/** Carries out the messages of {@code groups/kafka.rs}, and reports all that the group coordinator does, in its order. */
public final class GroupDriver implements Driver {
    private enum Command { BEGIN, ELECT, LOAD, REQUEST, MARKER, COMMIT, WAIT, TIMER, TOPIC, FIELDS, TRY_LOAD }

    private enum Report { VIEW, APPEND, RESPONSE, THROWN, EVENT_END, TIME }

    private interface Content {
        void write(DataOutputStream out) throws IOException;
    }

    private final MemberIds ids = new MemberIds();
    private final Clock clock = new Clock();
    private final Map<String, Node.Settings> knownSettings = new HashMap<>();
    private final Buffer viewBytes = new Buffer();
    private Node.Settings settings;
    private Topics topics;
    private Log log;
    private Node node;
    private DataOutputStream reply;
    private boolean refuses;
    private byte[] lastView;
    /** A failure of the driver in a call from Kafka, which would swallow it. */
    private Throwable broken;

    @Override
    public void call(ByteBuffer message, DataOutputStream out) throws IOException {
        reply = out;
        clock.set(message.getLong());
        refuses = message.get() != 0;
        Command command = Command.values()[message.get()];
        switch (command) {
            case BEGIN -> {
                settings = knownSettings.computeIfAbsent(Fields.text(message), Node.Settings::of);
                topics = new Topics();
                log = new Log();
                lastView = null;
                node = new Node(settings, clock, topics, this::append);
            }
            case ELECT -> {
                node.service.onResignation(Node.PARTITION.partition(), OptionalInt.empty());
                runEvents();
                node = new Node(settings, clock, topics, this::append);
            }
            case LOAD -> load(message.getInt(), message.getLong());
            case REQUEST -> request(message);
            case MARKER -> Requests.endTransaction(node.service, message.getLong(), message.get() != 0);
            case COMMIT -> node.listener.onHighWatermarkUpdated(Node.PARTITION, message.getLong());
            case WAIT -> waitForAppend(message.getLong());
            case TIMER -> {
                node.runTimer(Fields.text(message));
                // The search also needs a report if the timer is not set.
                endEvent();
            }
            case TOPIC -> topics.change(node, Fields.text(message), new Uuid(0, message.getLong()), message.getInt());
            case FIELDS -> State.writeFields(node.shard(), reply);
            case TRY_LOAD -> tryLoad(message);
        }
        do {
            runEvents();
        } while (command != Command.FIELDS && command != Command.TRY_LOAD && node.runTimer(clock.milliseconds()));
        if (broken != null) {
            throw new IllegalStateException(broken);
        }
    }

    private void load(int end, long highWatermark) {
        log.entries.subList(end, log.entries.size()).clear();
        try {
            node.load(log, IntStream.range(0, end).toArray(), highWatermark);
        } catch (RuntimeException failure) {
            report(Report.THROWN, out -> Fields.write(out, describe(failure)));
        }
        endEvent();
    }

    /** Loads some of the records on another broker. The reply has its fields, or the one field {@code thrown}. */
    private void tryLoad(ByteBuffer message) throws IOException {
        int[] offsets = new int[message.remaining() / Integer.BYTES];
        message.asIntBuffer().get(offsets);
        Node other = new Node(settings, clock, topics, null);
        try {
            other.load(log, offsets, log.entries.size());
        } catch (RuntimeException failure) {
            Fields.write(reply, "thrown");
            Fields.write(reply, describe(failure));
            return;
        }
        State.writeFields(other.shard(), reply);
    }

    private void request(ByteBuffer message) {
        ids.read(message);
        ByteBuffer frame = Fields.bytes(message);
        RequestHeader header = RequestHeader.parse(frame);
        Requests.send(node.service, topics, header, frame).whenComplete((response, failure) -> report(Report.RESPONSE, out -> {
            if (failure != null) {
                throw new IllegalStateException(failure);
            }
            var start = header.toResponseHeader();
            out.writeInt(header.correlationId());
            Fields.write(out, Utils.toArray(RequestUtils.serialize(start.data(), start.headerVersion(), response, header.apiVersion())));
        }));
    }

    /** Stops early after an append, which the search may want to commit. */
    private void waitForAppend(long until) {
        int end = log.entries.size();
        while (end == log.entries.size() && node.runTimer(until)) {
            runEvents();
        }
        if (end != log.entries.size()) {
            report(Report.TIME, out -> out.writeLong(clock.milliseconds()));
        }
    }

    private void runEvents() {
        while (!node.events.isEmpty()) {
            CoordinatorEvent event = node.events.remove();
            if (Reflect.fields(event).containsKey("future")) {
                Reflect.<CompletableFuture<?>>get(event, "future").whenComplete((result, failure) -> {
                    if (failure != null && Errors.forException(failure) == Errors.UNKNOWN_SERVER_ERROR && !(failure instanceof RejectedExecutionException)) {
                        report(Report.THROWN, out -> Fields.write(out, describe(failure)));
                    }
                });
            }
            event.run();
            endEvent();
        }
    }

    private void endEvent() {
        if (node.listener != null) {
            reportView();
        }
        report(Report.EVENT_END, out -> {});
    }

    private long append(Object records) {
        List<Log.Entry> batch = new ArrayList<>();
        reportView();
        report(Report.APPEND, out -> batch.addAll(Log.read(records, out)));
        if (refuses) {
            throw Errors.NOT_ENOUGH_REPLICAS.exception();
        }
        log.entries.addAll(batch);
        return log.entries.size();
    }

    private void reportView() {
        report(Report.VIEW, out -> {
            viewBytes.reset();
            State.writeView(node.shard(), new DataOutputStream(viewBytes));
            byte[] view = viewBytes.toByteArray();
            Fields.write(out, Arrays.equals(view, lastView) ? null : view);
            lastView = view;
        });
    }

    private void report(Report kind, Content content) {
        try {
            reply.writeByte(kind.ordinal());
            content.write(reply);
        } catch (IOException | RuntimeException | LinkageError failure) {
            broken = failure;
        }
    }

    /** Where Kafka has thrown the exception, and its message. */
    private static String describe(Throwable failure) {
        var own = Arrays.stream(failure.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("org.apache.kafka.coordinator") && !frame.getMethodName().startsWith("lambda"));
        return own.findFirst().map(StackTraceElement::getMethodName).orElse("onLoaded") + ": " + failure.getMessage();
    }
}
