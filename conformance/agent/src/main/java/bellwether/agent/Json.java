package bellwether.agent;

import java.util.Collection;
import java.util.stream.Collectors;

/** A JSON object. Its strings are names and ids, which Kafka limits to characters that need no escaping. */
final class Json {
    private final StringBuilder fields = new StringBuilder(200);

    static Json event(String name) {
        return new Json().put("e", name);
    }

    Json put(String name, long value) {
        key(name).append(value);
        return this;
    }

    Json put(String name, boolean value) {
        key(name).append(value);
        return this;
    }

    /** Adds null, a string, a boxed number, an object, or a collection of numbers or objects. */
    Json put(String name, Object value) {
        if (value instanceof String text) {
            key(name).append('"').append(text).append('"');
        } else if (value instanceof Collection<?> items) {
            key(name).append(items.stream().map(String::valueOf).collect(Collectors.joining(",", "[", "]")));
        } else {
            key(name).append(value);
        }
        return this;
    }

    /** Adds the fields of an object that has at least one. */
    Json putAll(Json other) {
        fields.append(fields.length() == 0 ? "" : ",").append(other.fields);
        return this;
    }

    private StringBuilder key(String name) {
        return fields.append(fields.length() == 0 ? "\"" : ",\"").append(name).append("\":");
    }

    @Override
    public String toString() {
        return "{" + fields + "}";
    }
}
