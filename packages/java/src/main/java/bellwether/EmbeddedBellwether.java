package bellwether;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Takes the place of {@code @EmbeddedKafka} on a test. The attributes have the same names and defaults.
 *
 * <p>The broker is a bean of type {@link Broker}, and lives as long as the application context: classes that share a
 * cached context share its broker, and nothing is reset between tests. The address is in the properties
 * spring.kafka.bootstrap-servers and spring.embedded.kafka.brokers. Texts may contain <code>${placeholders}</code>.
 * With TLS or SASL, the settings of {@link Broker#clientConfig()} are below spring.kafka.properties.
 *
 * <p>With spring-kafka-test on the class path, there is also the bean EmbeddedKafkaBroker. In a JUnit 5 class without a
 * Spring context, the broker lives as long as the class, and parameters of both types get it.
 *
 * <p>The failure of a test gets {@link Broker#report()} as a suppressed exception.
 *
 * <p>A method with {@link Sweep} gets an empty cluster and a new context for each of its runs.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(EmbeddedExtension.class)
public @interface EmbeddedBellwether {
    /** The same as {@link #count}. */
    int value() default 1;

    /** The number of nodes. */
    int count() default 1;

    /** The port of each node, in a row, or 0 for free ones. The broker property listeners overrides it. */
    int[] ports() default {0};

    /** Topics that exist at the start and after each reset, each as NAME[:PARTITIONS[:REPLICAS]]. */
    String[] topics() default {};

    /** The number of partitions of these topics, and num.partitions for others. */
    int partitions() default 2;

    /** Broker configurations, each as a line of a properties file. The directories of the log are ignored. */
    String[] brokerProperties() default {};

    /** A properties file, such as classpath:broker.properties. {@link #brokerProperties} overrides its lines. */
    String brokerPropertiesLocation() default "";

    /** A further property that gets the address. It is also set as a system property. */
    String bootstrapServersProperty() default "spring.kafka.bootstrap-servers";

    /** The seconds for which EmbeddedKafkaBroker.addTopics waits. */
    int adminTimeout() default 10;

    /**
     * Makes the bean an EmbeddedKafkaKraftBroker, and replaces a fixed port that is taken with a free one. This also
     * holds wherever Spring's annotation defaults to KRaft. The broker itself never uses ZooKeeper.
     */
    boolean kraft() default false;

    /** Has no effect, because all nodes stop together. */
    boolean controlledShutdown() default false;

    /** Has no effect, because there is no ZooKeeper. */
    int zookeeperPort() default 0;

    /** Has no effect, because there is no ZooKeeper. */
    int zkConnectionTimeout() default 18_000;

    /** Has no effect, because there is no ZooKeeper. */
    int zkSessionTimeout() default 18_000;

    /** The path of a file of topics, schemas, records and offsets that exist at the start and after each reset. */
    String seedFile() default "";

    /** Also serves a Schema Registry. Its URL is in spring.kafka.properties.schema.registry.url. */
    boolean schemaRegistry() default false;

    /** Serves TLS, with certificates in a temporary directory. */
    boolean tls() default false;

    /** Serves TLS, with the certificates in this directory. They are created if necessary, and stay. */
    String certificates() default "";

    /** Demands a login with this mechanism: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER. */
    String sasl() default "";

    /** Users, each as NAME:PASSWORD. */
    String[] users() default {};

    /** Further command-line arguments. */
    String[] args() default {};
}
