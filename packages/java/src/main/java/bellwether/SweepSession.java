package bellwether;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ParameterContext;

/** The broker of one {@link Sweep}, and the step that it has handed out last. */
class SweepSession {
    final Sweep sweep;
    Broker broker;
    Map<String, Object> step;

    SweepSession(Sweep sweep) {
        this.sweep = sweep;
    }

    /** Begins the run without faults. */
    void begin() {
        start(Broker.builder().nodes(sweep.nodes()));
    }

    /** Ends a run, and begins the next one on an empty cluster. */
    void next(Map<String, String> outcome) {
        step = broker.call("POST", "/sweep/next", outcome, 0);
    }

    void close() {
        if (broker != null) {
            broker.stop();
        }
    }

    /** Whether another extension resolves this parameter of type Broker. JUnit refuses two resolvers. */
    boolean hasOtherResolver(ParameterContext parameter) {
        return false;
    }

    final boolean isDone() {
        return (Boolean) step.get("done");
    }

    /** Adds the options of the annotation, and starts the broker and its sweep. */
    final void start(Broker.Builder builder) {
        Map<String, String> expect = new HashMap<>();
        List.of(sweep.atLeastOnce()).forEach(topic -> expect.put(topic, "at-least-once"));
        List.of(sweep.exactlyOnce()).forEach(topic -> expect.put(topic, "exactly-once"));
        var options = Map.of("depth", sweep.depth(), "all_points", sweep.allPoints(), "expect", expect,
                "ignore", List.of(sweep.ignore()), "spare", List.of(sweep.spare()), "inputs", List.of(sweep.inputs()),
                "topics", List.of(sweep.topics()));
        if (sweep.schemaRegistry()) {
            builder.schemaRegistry();
        }
        if (!sweep.seedFile().isEmpty()) {
            builder.seedFile(Path.of(sweep.seedFile()));
        }
        builder.secured(sweep.tls(), sweep.certificates(), sweep.sasl(), sweep.users());
        broker = builder.args("--quick-coordinators").args(sweep.args()).start();
        step = broker.call("POST", "/sweep", options, 0);
    }
}
