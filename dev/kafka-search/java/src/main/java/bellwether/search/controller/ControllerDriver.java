package bellwether.search.controller;

import bellwether.search.Driver;
import bellwether.search.Fields;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.controller.Managers;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.image.writer.ImageWriterOptions;
import org.apache.kafka.image.writer.RecordListWriter;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.EligibleLeaderReplicasVersion;
import org.apache.kafka.server.common.MetadataVersion;

/** Runs Kafka's active controller on a metadata log in memory. {@code kafka.rs} describes the messages. */
public final class ControllerDriver implements Driver {
    /** Later versions add cordoned log directories to a registration, and our broker does not read such a record. */
    private static final MetadataVersion VERSION = MetadataVersion.IBP_4_2_IV1;

    private final ObjectMapper json = new ObjectMapper();
    private final List<byte[]> log = new ArrayList<>();
    private Managers active;
    /** The last snapshot, and the image from which it was written. */
    private List<byte[]> snapshot;
    private MetadataImage image;

    private record Reply(List<? extends Number> response, List<byte[]> records, Map<String, String> failures) {}

    @Override
    public void call(ByteBuffer message, DataOutputStream out) throws IOException {
        boolean fails = message.get() != 0;
        Reply reply = handle(json.readTree(Fields.text(message)), fails);
        out.writeInt(reply.response.size());
        for (Number field : reply.response) {
            out.writeLong(field.longValue());
        }
        out.writeInt(reply.records.size());
        for (byte[] record : reply.records) {
            Fields.write(out, record);
        }
        out.writeInt(reply.failures.size());
        for (var failure : reply.failures.entrySet()) {
            Fields.write(out, failure.getKey());
            Fields.write(out, failure.getValue());
        }
    }

    private Reply handle(JsonNode request, boolean fails) {
        try {
            return switch (request.get("name").asText()) {
                case "format" -> format(request.get("elr").asBoolean());
                case "snapshot" -> snapshot();
                case "fail-over" -> failOver();
                default -> write(decide(request), fails);
            };
        } catch (RuntimeException thrown) {
            String kind = thrown.getClass().getSimpleName() + " in " + thrown.getStackTrace()[0].getMethodName();
            return new Reply(List.of(), List.of(), Map.of(kind, thrown.toString()));
        }
    }

    private Reply format(boolean elr) {
        log.clear();
        snapshot = List.of();
        image = MetadataImage.EMPTY;
        active = new Managers();
        active.activate();
        List<ApiMessage> records = List.of(
                new FeatureLevelRecord().setName(MetadataVersion.FEATURE_NAME).setFeatureLevel(VERSION.featureLevel()),
                new FeatureLevelRecord().setName(EligibleLeaderReplicasVersion.FEATURE_NAME).setFeatureLevel((short) (elr ? 1 : 0)),
                new ConfigRecord().setResourceType(ConfigResource.Type.BROKER.id()).setName("min.insync.replicas").setValue("2"));
        return write(new Managers.Decision(records.stream().map(record -> new ApiMessageAndVersion(record, (short) 0)).toList(), List.of(0)), false);
    }

    private Managers.Decision decide(JsonNode request) {
        try {
            Managers.Decision decision = active.decide(request, log.size());
            // Kafka draws a topic's id at random, and the order of its hash tables depends on the id.
            for (ApiMessageAndVersion record : decision.records()) {
                if (record.message() instanceof TopicRecord topic) {
                    topic.setTopicId(Uuid.fromString(topic.name()));
                } else if (record.message() instanceof PartitionRecord partition) {
                    partition.setTopicId(Uuid.fromString(request.get("topic").asText()));
                }
            }
            return decision;
        } catch (ApiException refusal) {
            return new Managers.Decision(List.of(), List.of(Errors.forException(refusal).code()));
        }
    }

    private Reply write(Managers.Decision decision, boolean fails) {
        List<byte[]> records = decision.records().stream().map(ControllerDriver::encode).toList();
        active.write(decision.records(), log.size());
        if (fails && !records.isEmpty()) {
            active.resign(log.size());
            active.activate();
        } else {
            log.addAll(records);
        }
        return new Reply(decision.response(), records, Map.of());
    }

    private Reply snapshot() {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        log.subList((int) image.offset() + 1, log.size()).forEach(record -> delta.replay(decode(record)));
        image = delta.apply(new MetadataProvenance(log.size() - 1, 0, 0, true));
        var writer = new RecordListWriter();
        image.write(writer, new ImageWriterOptions.Builder(image).build());
        snapshot = writer.records().stream().map(ControllerDriver::encode).toList();
        return new Reply(List.of(0), snapshot, Map.of());
    }

    /** Another controller loads the snapshot and the rest of the log. Each field in which it differs from the active one is a failure. */
    private Reply failOver() {
        Map<String, Object> written = State.of(active);
        active = new Managers();
        snapshot.forEach(record -> active.replay(decode(record), image.offset()));
        for (int offset = (int) image.offset() + 1; offset < log.size(); offset++) {
            active.replay(decode(log.get(offset)), offset);
        }
        active.activate();
        Map<String, String> failures = new TreeMap<>();
        State.of(active).forEach((field, loaded) -> {
            // A snapshot does not have the offsets of its records.
            boolean isKept = snapshot.isEmpty() || !field.equals("registerBrokerRecordOffsets");
            if (isKept && !loaded.equals(written.get(field))) {
                failures.put(field, "written: " + written.get(field) + "; loaded: " + loaded);
            }
        });
        return new Reply(List.of(0), List.of(), failures);
    }

    private static byte[] encode(ApiMessageAndVersion record) {
        var cache = new ObjectSerializationCache();
        ByteBuffer bytes = ByteBuffer.allocate(MetadataRecordSerde.INSTANCE.recordSize(record, cache));
        MetadataRecordSerde.INSTANCE.write(record, cache, new ByteBufferAccessor(bytes));
        return bytes.array();
    }

    private static ApiMessage decode(byte[] record) {
        return MetadataRecordSerde.INSTANCE.read(new ByteBufferAccessor(ByteBuffer.wrap(record)), record.length).message();
    }
}
