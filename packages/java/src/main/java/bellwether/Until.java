package bellwether;

import java.util.LinkedHashMap;
import java.util.Map;

/** A condition to wait for, such as {@code Until.stable("billing").members(2)}. It is immutable. */
public final class Until {
    final Map<String, Object> fields;

    private Until(Map<String, Object> fields) {
        this.fields = fields;
    }

    /** A fault has struck at least this often. */
    public static Until struck(Injected fault, int times) {
        return of("struck").with("fault", fault.id()).with("times", times);
    }

    /** A group's members have their assignments. */
    public static Until stable(String group) {
        return of("stable").with("group", group);
    }

    /** Every running node knows a topic and its leaders. */
    public static Until topic(String topic) {
        return of("topic").with("topic", topic);
    }

    /** A topic's replicas are in sync. */
    public static Until inSync(String topic) {
        return of("in-sync").with("topic", topic);
    }

    /** A topic has running leaders that all nodes know. */
    public static Until leader(String topic) {
        return of("leader").with("topic", topic);
    }

    /** A group has no lag in a topic. */
    public static Until consumed(String group, String topic) {
        return of("consumed").with("group", group).with("topic", topic);
    }

    /** The nodes serve clients. */
    public static Until ready() {
        return of("ready");
    }

    /** Any condition, by its name at the control address. */
    public static Until of(String name) {
        return new Until(Map.of("until", name));
    }

    /** Requires this number of members in a stable group. */
    public Until members(int members) {
        return with("members", members);
    }

    /** Looks only at this partition. */
    public Until partition(int partition) {
        return with("partition", partition);
    }

    /** Requires exactly this number of replicas in sync, instead of all. */
    public Until replicas(int replicas) {
        return with("replicas", replicas);
    }

    /** Requires this node to lead, or to be ready. */
    public Until node(int node) {
        return with("node", node);
    }

    /** Sets any field, by its name at the control address. */
    public Until with(String name, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(fields);
        more.put(name, value);
        return new Until(more);
    }

    @Override
    public String toString() {
        return Json.write(fields);
    }
}
