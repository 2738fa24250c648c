package bellwether;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Takes the place of {@code @Test}: runs the method, and then again with each fault that Kafka could cause at each of its
 * requests. Each run gets an empty cluster as a parameter of type {@link Broker}, and must close its clients.
 *
 * <p>A run that fails is shown as aborted. The last one, "result", then fails with the report.
 *
 * <p>In a class with {@link EmbeddedBellwether}, each run gets a new application context, whose broker is the sweep's.
 * That broker has the options of both annotations, and the larger number of nodes.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(SweepExtension.class)
public @interface Sweep {
    /** Topics that exist in each run, each as NAME[:PARTITIONS[:REPLICAS]]. */
    String[] topics() default {};

    /** The size of the cluster. With fewer than three nodes, no leader moves or dies. */
    int nodes() default 3;

    /** Also serves a Schema Registry, whose requests get faults too. */
    boolean schemaRegistry() default false;

    /** Serves TLS, with certificates in a temporary directory. */
    boolean tls() default false;

    /** Serves TLS, with the certificates in this directory. They are created if necessary, and stay. */
    String certificates() default "";

    /** Demands a login with this mechanism: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER. */
    String sasl() default "";

    /** Users, each as NAME:PASSWORD. */
    String[] users() default {};

    /** The path of a file of topics, schemas, records and offsets that exist at the start of each run. */
    String seedFile() default "";

    /** Further command-line arguments of the broker, such as {@code -cnum.partitions=2}. */
    String[] args() default {};

    /** The number of faults in a run: 1 or 2. */
    int depth() default 1;

    /** Tries every fault at every request, instead of sampling similar requests. */
    boolean allPoints() default false;

    /** Topics in which each record must occur as often as in the run without faults. */
    String[] exactlyOnce() default {};

    /** Topics in which each record must occur at least as often as in the run without faults. */
    String[] atLeastOnce() default {};

    /**
     * Fields of JSON keys and values that {@link #exactlyOnce} and {@link #atLeastOnce} ignore, at any depth.
     * {@code "@key"} and {@code "@value"} ignore all of one.
     */
    String[] ignore() default {};

    /** Clients whose ids have such a prefix get no faults. */
    String[] spare() default {};

    /** Topics to which the test writes its input. Writes to them get no faults. */
    String[] inputs() default {};
}
