package bellwether;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;

/** Whether the broker kept its guarantees. */
public final class Verdict {
    private final Map<?, ?> fields;

    Verdict(Map<?, ?> fields) {
        this.fields = fields;
    }

    /** Whether the check is complete and found no violation. */
    public boolean ok() {
        return (Boolean) fields.get("ok");
    }

    /** Whether every event was checked. */
    public boolean complete() {
        return (Boolean) fields.get("complete");
    }

    /** The number of events that were checked. */
    public long events() {
        return (Long) fields.get("events");
    }

    /** The guarantees that were violated. */
    public List<Finding> violations() {
        return Json.list(fields.get("violations"), Finding::new);
    }

    /** The guarantees that do not apply to this configuration. */
    public List<Finding> notGuaranteed() {
        return Json.list(fields.get("not_guaranteed"), Finding::new);
    }

    /** Lost records. A loss that the configuration allows leaves the verdict ok. */
    public List<Loss> lost() {
        return Json.list(fields.get("lost"), Loss::new);
    }

    /** What went wrong for the clients. It leaves the verdict ok. */
    public List<Problem> application() {
        return Problem.listedIn(fields);
    }

    /** The verdict in words. */
    public String summary() {
        return (String) fields.get("summary");
    }

    @Override
    public String toString() {
        return summary() + violations().stream().map(violation -> "\n" + violation.why()).collect(joining());
    }

    /** Acknowledged records that a partition's leader lacks. */
    public static final class Loss {
        private final Map<?, ?> fields;

        Loss(Map<?, ?> fields) {
            this.fields = fields;
        }

        /** The topic. */
        public String topic() {
            return (String) fields.get("topic");
        }

        /** The partition. */
        public int partition() {
            return ((Long) fields.get("partition")).intValue();
        }

        /** The number of records. */
        public long records() {
            return (Long) fields.get("records");
        }

        @Override
        public String toString() {
            return Json.write(fields);
        }
    }

    /** A guarantee that was violated or does not apply. */
    public static final class Finding {
        private final Map<?, ?> fields;

        Finding(Map<?, ?> fields) {
            this.fields = fields;
        }

        /** The id that {@code bellwether spec} explains, or null. */
        public String id() {
            return (String) fields.get("id");
        }

        /** The topic, or null. */
        public String topic() {
            return (String) fields.get("topic");
        }

        /** The reason. */
        public String why() {
            return (String) fields.get("why");
        }

        @Override
        public String toString() {
            return Json.write(fields);
        }
    }
}
