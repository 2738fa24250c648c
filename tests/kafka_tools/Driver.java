import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Runs Kafka's tools one after another in one JVM, because starting one takes seconds.
 *
 * <p>Each line of input has a class and its arguments, separated by NUL. The tool's streams are the files stdin, stdout
 * and stderr in the current directory. The driver prints the exit code, unless the tool ends the JVM itself.
 */
public final class Driver {
    private static final List<Runnable> HOOKS = new ArrayList<>();
    private static Integer code;

    private Driver() {}

    public static void main(String[] unused) throws Exception {
        var commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        var codes = System.out;
        Exit.setShutdownHookAdder((name, hook) -> HOOKS.add(hook));
        Exit.setExitProcedure((status, message) -> {
            end(status);
            throw new Error("exit");
        });
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            String[] words = line.split("\0", -1);
            code = null;
            System.setOut(new PrintStream("stdout", StandardCharsets.UTF_8));
            System.setErr(new PrintStream("stderr", StandardCharsets.UTF_8));
            try (var input = new FileInputStream("stdin")) {
                System.setIn(input);
                Object arguments = Arrays.copyOfRange(words, 1, words.length);
                Class.forName(words[0]).getMethod("main", String[].class).invoke(null, arguments);
                end(0);
            } catch (InvocationTargetException uncaught) {
                uncaught.getCause().printStackTrace();
                end(1);
            }
            codes.println(code);
        }
    }

    /** Does what a JVM does when it exits. Some tools catch the error that stops them, so their streams are closed. */
    private static void end(int status) {
        if (code == null) {
            code = status;
            HOOKS.forEach(Runnable::run);
            HOOKS.clear();
            System.out.close();
            System.err.close();
        }
    }
}
