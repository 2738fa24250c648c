package bellwether;

import java.util.Map;
import java.util.Optional;

/** A fault at the time of the call that returned it. */
public final class Injected {
    private final Map<?, ?> fields;

    Injected(Map<?, ?> fields) {
        this.fields = fields;
    }

    /** Its id at the control address. */
    public long id() {
        return (Long) fields.get("id");
    }

    /** Its kind, such as "kill". */
    public String kind() {
        return (String) fields.get("kind");
    }

    /** The node that it applies to, if any. */
    public Optional<Integer> node() {
        return Optional.ofNullable((Long) fields.get("node")).map(Long::intValue);
    }

    /** How often it has been applied to a request. */
    public long struck() {
        return (Long) fields.get("struck");
    }

    /** Whether it is still in effect. */
    public boolean active() {
        return (Boolean) fields.get("active");
    }

    @Override
    public String toString() {
        return Json.write(fields);
    }
}
