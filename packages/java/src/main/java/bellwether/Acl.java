package bellwether;

import java.util.Map;

/** An ACL that a principal has needed. */
public final class Acl {
    private final Map<?, ?> fields;

    Acl(Map<?, ?> fields) {
        this.fields = fields;
    }

    /** The principal, such as "User:app". */
    public String principal() {
        return (String) fields.get("principal");
    }

    /** The type of the resource, such as "Topic". */
    public String resourceType() {
        return (String) fields.get("resource_type");
    }

    /** The name of the resource. */
    public String name() {
        return (String) fields.get("name");
    }

    /** The operation, such as "Write". */
    public String operation() {
        return (String) fields.get("operation");
    }

    /** The API of a request that needed it. */
    public String api() {
        return (String) fields.get("api");
    }

    /** How often it was denied. */
    public long denied() {
        return (Long) fields.get("denied");
    }

    /** The options of kafka-acls.sh that add it. */
    public String options() {
        return (String) fields.get("options");
    }

    @Override
    public String toString() {
        return options();
    }
}
