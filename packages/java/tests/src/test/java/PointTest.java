import static bellwether.Points.point;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import bellwether.BellwetherException;
import bellwether.Broker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Declared points. A JVM cannot change its own environment, so other JVMs make the calls. */
class PointTest {
    @Test
    void aPointGoesToTheControlAddressWithTheToken() throws IOException {
        assertEquals("ok 400 | 401 401 | 0 0", run(WithBroker.class, Map.of("BELLWETHER_CONTROL_TOKEN", " secret\n")));
    }

    @Test
    void withoutAControlAddressAPointDoesNothing() throws IOException {
        assertEquals("ok ok", run(Application.class, Map.of("BELLWETHER_CONTROL", "")));
    }

    /** Returns the last line that the program prints. */
    private static String run(Class<?> program, Map<String, String> variables) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), program.getName());
        command.redirectErrorStream(true).environment().putAll(variables);
        return new String(command.start().getInputStream().readAllBytes(), UTF_8).lines().reduce("", (a, b) -> b);
    }

    /** Runs the application with the token, without it, and after the broker has stopped. */
    static final class WithBroker {
        public static void main(String[] args) throws IOException {
            Broker kafka = Broker.start();
            var control = Map.of("BELLWETHER_CONTROL", kafka.control());
            var stranger = Map.of("BELLWETHER_CONTROL", kafka.control(), "BELLWETHER_CONTROL_TOKEN", "");
            String results = run(Application.class, control) + " | " + run(Application.class, stranger);
            kafka.stop();
            System.out.println(results + " | " + run(Application.class, control));
        }
    }

    /** Prints the results of a valid name and of an invalid one. */
    static final class Application {
        public static void main(String[] args) {
            System.out.println(result("\"stored\" é") + " " + result(""));
        }

        private static String result(String name) {
            try {
                point(name);
                return "ok";
            } catch (BellwetherException e) {
                return String.valueOf(e.status());
            }
        }
    }
}
