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

    /** Shuts a node down cleanly. */
    public static Fault stop() {
        return of("stop");
    }

    /** Ends a node without warning. */
    public static Fault kill() {
        return of("kill");
    }

    /** Freezes a node. Its connections stay open. */
    public static Fault pause() {
        return of("pause");
    }

    /** Cuts a node off, by default from its clients. */
    public static Fault cut() {
        return of("cut");
    }

    /** Makes a node's writes fail for lack of space. */
    public static Fault diskFull() {
        return of("disk-full");
    }

    /** Makes each write and flush of a node take this long. */
    public static Fault diskSlow(Duration time) {
        return of("disk-slow").with("ms", time.toMillis());
    }

    /** Stops a node if it runs, starts it, and waits until it serves. */
    public static Fault restart() {
        return of("restart");
    }

    /** Lets a paused node continue. */
    public static Fault resume() {
        return of("resume");
    }

    /** Answers requests with an error, by Kafka's name for it. */
    public static Fault error(String error) {
        return of("error").with("error", error);
    }

    /** Delays requests. */
    public static Fault delay(Duration time) {
        return of("delay").with("ms", time.toMillis());
    }

    /** Throttles clients, as a quota would. */
    public static Fault throttle(Duration time) {
        return of("throttle").with("ms", time.toMillis());
    }

    /** Drops the connection at a request. */
    public static Fault drop() {
        return of("drop");
    }

    /** Never answers requests. */
    public static Fault hang() {
        return of("hang");
    }

    /** Only counts requests. */
    public static Fault count() {
        return of("count");
    }

    /** Ends the SASL sessions of a user or of all, and refuses new logins. */
    public static Fault expireCredential() {
        return of("expire-credential");
    }

    /** Denies requests, as a missing ACL does. */
    public static Fault withdrawPermission() {
        return of("withdraw-permission");
    }

    /** Elects a leader, by default another replica of partition 0. */
    public static Fault elect(String topic) {
        return of("elect").with("topic", topic);
    }

    /** Moves the coordinator of a group or a transactional id. */
    public static Fault moveCoordinator() {
        return of("move-coordinator");
    }

    /** Ends the sessions of a group's members, or of a node. */
    public static Fault endSession() {
        return of("end-session");
    }

    /** Ages records, group sessions, transactions, producers and committed offsets. */
    public static Fault jump(Duration time) {
        return of("jump").with("ms", time.toMillis());
    }

    /** Any kind, by its name at the control address. */
    public static Fault of(String name) {
        return new Fault(Map.of("kind", name));
    }

    /** Chooses a node, or the requests to it. */
    public Fault node(int node) {
        return with("node", node);
    }

    /** Chooses the requests about a topic, or its leader. */
    public Fault topic(String topic) {
        return with("topic", topic);
    }

    /** Chooses a partition of the topic. */
    public Fault partition(int partition) {
        return with("partition", partition);
    }

    /** Chooses a group, its requests or its coordinator. */
    public Fault group(String group) {
        return with("group", group);
    }

    /** Chooses the requests or the coordinator of a transactional id. */
    public Fault transactionalId(String id) {
        return with("transactional_id", id);
    }

    /** Chooses requests by Kafka's name, such as Produce. */
    public Fault api(String api) {
        return with("api", api);
    }

    /** Chooses requests or group members by their client.id. */
    public Fault clientId(String id) {
        return with("client_id", id);
    }

    /** Chooses a group member by its id. */
    public Fault member(String id) {
        return with("member", id);
    }

    /** Chooses the user who loses a credential or a permission. */
    public Fault user(String name) {
        return with("user", name);
    }

    /** Chooses the operation to deny, such as Write. */
    public Fault operation(String operation) {
        return with("operation", operation);
    }

    /** Strikes this often, instead of at every match. */
    public Fault times(int times) {
        return with("times", times);
    }

    /** Begins with this match, counted from 1. */
    public Fault fromRequest(int number) {
        return with("from_request", number);
    }

    /** Strikes each match with this probability. */
    public Fault probability(double probability) {
        return with("probability", probability);
    }

    /** Makes the draws of the probability repeatable. */
    public Fault seed(long seed) {
        return with("seed", seed);
    }

    /** Ends the fault after this time. */
    public Fault lasting(Duration time) {
        return with("for_ms", time.toMillis());
    }

    /** Strikes after the request took effect, instead of before. */
    public Fault after() {
        return with("when", "after");
    }

    /** Makes a kill lose what was not flushed. */
    public Fault loseUnflushed() {
        return with("lose_unflushed", true);
    }

    /** Sets what a node is cut off from: "clients", "nodes" or "all". */
    public Fault from(String whom) {
        return with("from", whom);
    }

    /** Cuts a node off from these nodes. */
    public Fault fromNodes(Integer... nodes) {
        return with("from", List.of(nodes));
    }

    /** Sets the direction of a cut: "both", "in" or "out". */
    public Fault direction(String direction) {
        return with("direction", direction);
    }

    /** Sets the node to elect. */
    public Fault leader(int node) {
        return with("leader", node);
    }

    /** Allows the election of a replica that is not in sync. */
    public Fault unclean() {
        return with("unclean", true);
    }

    /** Sets the node that a coordinator moves to. */
    public Fault to(int node) {
        return with("to", node);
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
}
