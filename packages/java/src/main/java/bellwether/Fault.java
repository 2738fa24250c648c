// The second part of this file is generated. To rewrite it, run:
// BELLWETHER_REWRITE=1 cargo test -p bellwether-control --lib fields::packages

package bellwether;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A fault to inject, such as {@code Fault.drop().api("Produce").after().times(1)}. It is immutable. The broker rejects
 * fields that do not fit the kind.
 */
public final class Fault {
    final Map<String, Object> fields;

    private Fault(Map<String, Object> fields) {
        this.fields = fields;
    }

    /** Any kind, by its name at the control address. */
    public static Fault of(String name) {
        return new Fault(Map.of("kind", name));
    }

    /** Sets any field, by its name at the control address. */
    public Fault with(String name, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(fields);
        more.put(name, value);
        return new Fault(more);
    }

    @Override
    public String toString() {
        return Json.write(fields);
    }

    // Generated from control/src/fields/table.rs from here on. Do not edit.

    /** Returns the fault "stop": shut a node down in an orderly way. */
    public static Fault stop() {
        return of("stop");
    }

    /** Returns the fault "kill": kill a node, as SIGKILL does. */
    public static Fault kill() {
        return of("kill");
    }

    /** Returns the fault "pause": freeze a node, as SIGSTOP does. */
    public static Fault pause() {
        return of("pause");
    }

    /** Returns the fault "cut": cut a node off from clients or from other nodes. */
    public static Fault cut() {
        return of("cut");
    }

    /** Returns the fault "disk-full": fail a node's writes for lack of space. */
    public static Fault diskFull() {
        return of("disk-full");
    }

    /** Returns the fault "disk-slow": slow down each write and flush of a node. */
    public static Fault diskSlow(Duration duration) {
        return of("disk-slow").with("ms", duration.toMillis());
    }

    /** Returns the fault "restart": stop a node if it runs, start it, and wait until it serves. */
    public static Fault restart() {
        return of("restart");
    }

    /** Returns the fault "resume": let a paused node continue. */
    public static Fault resume() {
        return of("resume");
    }

    /** Returns the fault "error": respond to requests with an error. */
    public static Fault error(String errorName) {
        return of("error").with("error", errorName);
    }

    /** Returns the fault "delay": delay requests or their responses. */
    public static Fault delay(Duration duration) {
        return of("delay").with("ms", duration.toMillis());
    }

    /** Returns the fault "throttle": throttle clients, as a quota does. */
    public static Fault throttle(Duration duration) {
        return of("throttle").with("ms", duration.toMillis());
    }

    /** Returns the fault "drop": close the connection instead of responding. */
    public static Fault drop() {
        return of("drop");
    }

    /** Returns the fault "hang": never respond to requests. */
    public static Fault hang() {
        return of("hang");
    }

    /** Returns the fault "count": count requests without changing them. */
    public static Fault count() {
        return of("count");
    }

    /** Returns the fault "registry-error": make the Schema Registry respond with an error. */
    public static Fault registryError() {
        return of("registry-error");
    }

    /** Returns the fault "registry-delay": delay the Schema Registry's requests or responses. */
    public static Fault registryDelay(Duration duration) {
        return of("registry-delay").with("ms", duration.toMillis());
    }

    /** Returns the fault "registry-drop": make the Schema Registry close the connection instead of responding. */
    public static Fault registryDrop() {
        return of("registry-drop");
    }

    /** Returns the fault "expire-credential": end a user's SASL sessions, and refuse new logins. */
    public static Fault expireCredential() {
        return of("expire-credential");
    }

    /** Returns the fault "withdraw-permission": deny requests, as a missing ACL does. */
    public static Fault withdrawPermission() {
        return of("withdraw-permission");
    }

    /** Returns the fault "elect": move a partition's leadership. */
    public static Fault elect(String topic) {
        return of("elect").with("topic", topic);
    }

    /** Returns the fault "move-coordinator": move the coordinator of a group or a transactional id. */
    public static Fault moveCoordinator() {
        return of("move-coordinator");
    }

    /** Returns the fault "end-session": end the sessions of a group's members, or of a broker. */
    public static Fault endSession() {
        return of("end-session");
    }

    /** Returns the fault "jump": age records, group sessions, transactions, producers and committed offsets. */
    public static Fault jump(Duration duration) {
        return of("jump").with("ms", duration.toMillis());
    }

    /**
     * Sets the field "node". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume: the node with this id
     * (default: the only node). For error, delay, throttle, drop, hang, count: only requests to this node. For
     * end-session: the broker with this id.
     */
    public Fault node(int node) {
        return with("node", node);
    }

    /**
     * Sets the field "topic". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume: the leader of this
     * topic's partition. For error, delay, throttle, drop, hang, count: only requests for this topic. For
     * withdraw-permission: only on this topic.
     */
    public Fault topic(String topic) {
        return with("topic", topic);
    }

    /**
     * Sets the field "partition". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume, elect: the topic's
     * partition (default: 0). For error, delay, throttle, drop, hang, count: only requests for this partition.
     */
    public Fault partition(int partition) {
        return with("partition", partition);
    }

    /**
     * Sets the field "group". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume: the coordinator of
     * this group. For error, delay, throttle, drop, hang, count: only requests for this group. For withdraw-permission:
     * only on this group. For move-coordinator: the group. For end-session: the members of this group.
     */
    public Fault group(String group) {
        return with("group", group);
    }

    /**
     * Sets the field "transactional_id". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume: the
     * coordinator of this transactional id. For error, delay, throttle, drop, hang, count: only requests with this
     * transactional id. For withdraw-permission: only on this transactional id. For move-coordinator: the transactional
     * id.
     */
    public Fault transactionalId(String transactionalId) {
        return with("transactional_id", transactionalId);
    }

    /** Sets the field "rack". For stop, kill, pause, cut, disk-full, disk-slow: all nodes of this rack. */
    public Fault rack(String rack) {
        return with("rack", rack);
    }

    /**
     * Sets the field "for_ms". For stop, kill, pause, cut, disk-full, disk-slow, error, delay, throttle, drop, hang,
     * count, registry-error, registry-delay, registry-drop, expire-credential, withdraw-permission: end the fault after
     * this time (default: when cleared).
     */
    public Fault lasting(Duration duration) {
        return with("for_ms", duration.toMillis());
    }

    /** Sets the field "lose_unflushed". For kill: lose what was not flushed, as in a power cut. */
    public Fault loseUnflushed() {
        return with("lose_unflushed", true);
    }

    /** Sets the field "lose_disk". For kill: lose the logs of all partitions, as with a replaced disk. */
    public Fault loseDisk() {
        return with("lose_disk", true);
    }

    /**
     * Sets the field "from" to a word. For cut: the other side: clients, nodes, all, or node ids (default: clients).
     */
    public Fault from(String from) {
        return with("from", from);
    }

    /**
     * Sets the field "from" to node ids. For cut: the other side: clients, nodes, all, or node ids (default: clients).
     */
    public Fault fromNodes(Integer... nodes) {
        return with("from", List.of(nodes));
    }

    /**
     * Sets the field "direction" to one of "both", "in", "out". For cut: which traffic of the node is cut (default:
     * both).
     */
    public Fault direction(String direction) {
        return with("direction", direction);
    }

    /**
     * Sets the field "when" to "after". For error, delay, drop, hang, registry-error, registry-delay, registry-drop:
     * before or after the request takes effect (default: before).
     */
    public Fault after() {
        return with("when", "after");
    }

    /**
     * Sets the field "api". For error, delay, throttle, drop, hang, count: only this kind of request, such as Produce
     * or OffsetCommit.
     */
    public Fault api(String api) {
        return with("api", api);
    }

    /**
     * Sets the field "client_id". For error, delay, throttle, drop, hang, count: only requests with this client.id. For
     * end-session: only the members with this client.id.
     */
    public Fault clientId(String clientId) {
        return with("client_id", clientId);
    }

    /**
     * Sets the field "times". For error, delay, throttle, drop, hang, count, registry-error, registry-delay,
     * registry-drop: end the fault once it has been applied to this many requests (default: no limit).
     */
    public Fault times(int times) {
        return with("times", times);
    }

    /**
     * Sets the field "from_request". For error, delay, throttle, drop, hang, count, registry-error, registry-delay,
     * registry-drop: start with the N-th matching request (default: 1).
     */
    public Fault fromRequest(int fromRequest) {
        return with("from_request", fromRequest);
    }

    /**
     * Sets the field "probability". For error, delay, throttle, drop, hang, count, registry-error, registry-delay,
     * registry-drop: apply the fault to each matching request with this probability (default: 1).
     */
    public Fault probability(double probability) {
        return with("probability", probability);
    }

    /**
     * Sets the field "seed". For error, delay, throttle, drop, hang, count, registry-error, registry-delay,
     * registry-drop: seed for the probability (default: 0).
     */
    public Fault seed(long seed) {
        return with("seed", seed);
    }

    /** Sets the field "code". For registry-error: the registry's error code, or an HTTP status (default: 50001). */
    public Fault code(int code) {
        return with("code", code);
    }

    /**
     * Sets the field "method" to one of "GET", "POST", "PUT", "DELETE". For registry-error, registry-delay,
     * registry-drop: only requests with this HTTP method.
     */
    public Fault method(String method) {
        return with("method", method);
    }

    /**
     * Sets the field "subject". For registry-error, registry-delay, registry-drop: only requests that name this
     * subject.
     */
    public Fault subject(String subject) {
        return with("subject", subject);
    }

    /**
     * Sets the field "path". For registry-error, registry-delay, registry-drop: only requests for this path or below
     * it, such as /schemas/ids.
     */
    public Fault path(String path) {
        return with("path", path);
    }

    /** Sets the field "user". For expire-credential, withdraw-permission: only this user (default: all clients). */
    public Fault user(String user) {
        return with("user", user);
    }

    /**
     * Sets the field "operation" to one of "Read", "Write", "Create", "Delete", "Alter", "Describe", "DescribeConfigs",
     * "AlterConfigs". For withdraw-permission: only this operation (default: all).
     */
    public Fault operation(String operation) {
        return with("operation", operation);
    }

    /** Sets the field "leader". For elect: the new leader (default: another replica). */
    public Fault leader(int leader) {
        return with("leader", leader);
    }

    /** Sets the field "unclean". For elect: elect a replica that is not in sync, which can lose records. */
    public Fault unclean() {
        return with("unclean", true);
    }

    /** Sets the field "to". For move-coordinator: the new coordinator (default: another node). */
    public Fault to(int to) {
        return with("to", to);
    }

    /** Sets the field "member". For end-session: only the member with this member id or group.instance.id. */
    public Fault member(String member) {
        return with("member", member);
    }
}
