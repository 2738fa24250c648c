// The second part of this file is generated. To rewrite it, run:
// BELLWETHER_REWRITE=1 cargo test -p bellwether-control --lib fields::packages

package bellwether;

import java.util.LinkedHashMap;
import java.util.Map;

/** A condition to wait for, such as {@code Until.stable("billing").members(2)}. It is immutable. */
public final class Until {
    final Map<String, Object> fields;

    private Until(Map<String, Object> fields) {
        this.fields = fields;
    }

    /** Any condition, by its name at the control address. */
    public static Until of(String name) {
        return new Until(Map.of("until", name));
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

    // Generated from control/src/fields/table.rs from here on. Do not edit.

    /** Returns the condition "struck": a fault has been applied to requests. */
    public static Until struck(Injected fault, int times) {
        return of("struck").with("fault", fault.id()).with("times", times);
    }

    /** Returns the condition "stable": a group is stable, and its members have their assignments. */
    public static Until stable(String group) {
        return of("stable").with("group", group);
    }

    /** Returns the condition "topic": every running node knows a topic and its leaders. */
    public static Until topic(String topic) {
        return of("topic").with("topic", topic);
    }

    /** Returns the condition "in-sync": a topic's replicas are in sync. */
    public static Until inSync(String topic) {
        return of("in-sync").with("topic", topic);
    }

    /** Returns the condition "leader": a topic has running leaders that every running node knows. */
    public static Until leader(String topic) {
        return of("leader").with("topic", topic);
    }

    /** Returns the condition "consumed": a group has committed everything in a topic. */
    public static Until consumed(String group, String topic) {
        return of("consumed").with("group", group).with("topic", topic);
    }

    /** Returns the condition "ready": nodes serve clients. */
    public static Until ready() {
        return of("ready");
    }

    /** Sets the field "members". For stable: exactly this many members (default: at least one). */
    public Until members(int members) {
        return with("members", members);
    }

    /** Sets the field "partition". For in-sync, leader: only this partition (default: all). */
    public Until partition(int partition) {
        return with("partition", partition);
    }

    /** Sets the field "replicas". For in-sync: exactly this many replicas are in sync (default: all). */
    public Until replicas(int replicas) {
        return with("replicas", replicas);
    }

    /** Sets the field "node". For leader: the leader is this node. For ready: only this node (default: all). */
    public Until node(int node) {
        return with("node", node);
    }
}
