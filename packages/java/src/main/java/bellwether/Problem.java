package bellwether;

import java.util.List;
import java.util.Map;

/** Something that went wrong for a client, such as a record that its retry appended twice. */
public final class Problem {
    private final Map<?, ?> fields;

    private Problem(Map<?, ?> fields) {
        this.fields = fields;
    }

    static List<Problem> listedIn(Map<?, ?> response) {
        return response.containsKey("application") ? Json.list(response.get("application"), Problem::new) : List.of();
    }

    /** Its kind, such as "appended-twice". */
    public String kind() {
        return (String) fields.get("kind");
    }

    /** The client's id. */
    public String clientId() {
        return (String) fields.get("client_id");
    }

    /** The topic, or null. */
    public String topic() {
        return (String) fields.get("topic");
    }

    /** The partition, or null. */
    public Integer partition() {
        return fields.get("partition") == null ? null : ((Long) fields.get("partition")).intValue();
    }

    /** The offset of the first record that it concerns, or null. */
    public Long offset() {
        return (Long) fields.get("offset");
    }

    /** That record's key, or null. */
    public String key() {
        return (String) fields.get("key");
    }

    /** The problem as a sentence. */
    public String why() {
        return (String) fields.get("why");
    }

    @Override
    public String toString() {
        return why();
    }
}
