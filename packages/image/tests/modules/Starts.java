import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ContainerConfig;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.shaded.com.fasterxml.jackson.databind.ObjectMapper;
import org.testcontainers.utility.DockerImageName;

/** Prints how Testcontainers for Java starts Kafka. The subclasses replace the calls that need a Docker engine. */
public final class Starts {
    private static final DockerImageName IMAGE = DockerImageName.parse("bellwether:0.1.0");
    private static final String BOOTSTRAP = "localhost:29000";
    private static final Map<String, Object> STARTS = new TreeMap<>();

    public static void main(String[] args) throws Exception {
        var inspected = new InspectContainerResponse() {
            @Override
            public ContainerConfig getConfig() {
                return new ContainerConfig().withHostName("kafka");
            }
        };
        new KafkaContainer(IMAGE.asCompatibleSubstituteFor("apache/kafka")) {
            @Override
            public void start() {
                configure();
                containerIsStarting(inspected);
            }

            @Override
            public String getBootstrapServers() {
                return BOOTSTRAP;
            }

            @Override
            public void copyFileToContainer(Transferable script, String path) {
                STARTS.put("apache", describe(this, getWaitStrategy(), script, path));
            }
        }.start();
        new ConfluentKafkaContainer(IMAGE.asCompatibleSubstituteFor("confluentinc/cp-kafka")) {
            @Override
            public void start() {
                configure();
                containerIsStarting(inspected);
            }

            @Override
            public String getBootstrapServers() {
                return BOOTSTRAP;
            }

            @Override
            public void copyFileToContainer(Transferable script, String path) {
                STARTS.put("confluent", describe(this, getWaitStrategy(), script, path));
            }
        }.withListener("kafka:19092").start();
        System.out.println(new ObjectMapper().writeValueAsString(STARTS));
    }

    private static Object describe(GenericContainer<?> container, Object wait, Transferable script, String path) {
        try {
            var awaited = wait.getClass().getDeclaredField("regEx");
            awaited.setAccessible(true);
            return Map.of(
                "environment", container.getEnvMap(),
                "command", container.getCommandParts(),
                "ports", container.getExposedPorts(),
                "path", path,
                "script", new String(script.getBytes(), StandardCharsets.UTF_8),
                "awaited", awaited.get(wait));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the module does not wait for a line", e);
        }
    }
}
