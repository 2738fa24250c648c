package bellwether;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toList;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/** A broker that is ready. It ends when its standard input closes, and therefore with this JVM. */
final class Child {
    private static final String VERSION = "0.2.0";
    private static final int START_SECONDS = 60;
    private static final int STOP_SECONDS = 10;
    private static final int LOG_CHARS = 64 * 1024;
    private static final String WARNING = " WARN ";

    /** The control token that the child inherits, or "". A proxy with credentials that inherits none makes one up. */
    final String token;
    final Process process;
    final String address;
    final String control;
    /** Empty unless there are several for clients. */
    final List<Listener> listeners = new ArrayList<>();
    /** Null without a Schema Registry. */
    final String schemaRegistryUrl;
    /** The warnings about the configuration. */
    final List<String> warnings = new CopyOnWriteArrayList<>();
    private final StringBuffer log = new StringBuffer();
    private final Thread logReader;

    Child(List<String> command) {
        String inherited = Control.token();
        try {
            process = new ProcessBuilder(escaped(command)).start();
        } catch (IOException e) {
            throw new BellwetherException(e.getMessage() + "; BELLWETHER_BINARY names another", e);
        }
        logReader = daemon(this::readLog);
        String line = readyLine();
        address = field(line, "bootstrap=");
        control = field(line, "control=");
        schemaRegistryUrl = field(line, "schema-registry=");
        for (String listener : fields(line, "listener=")) {
            listeners.add(new Listener(listener));
        }
        token = Objects.requireNonNullElse(field(line, "token="), inherited);
        if (address == null || control == null) {
            stop();
            throw new BellwetherException(command.get(0) + " did not become ready:\n" + log, null);
        }
        // The responses of another version may lack fields that this package reads.
        String version = field(line, "version=");
        if (!VERSION.equals(version)) {
            stop();
            String actual = version == null ? "an older build" : "version " + version;
            throw new BellwetherException("this package needs bellwether " + VERSION + ", but " + command.get(0)
                    + " is " + actual + "; BELLWETHER_BINARY names another", null);
        }
    }

    String log() {
        return log.toString();
    }

    void stop() {
        try {
            // On Windows, Process.destroy would kill the broker.
            process.getOutputStream().close();
        } catch (IOException e) {
            // The process has already ended.
        }
        try {
            if (!process.waitFor(STOP_SECONDS, SECONDS)) {
                process.destroyForcibly().waitFor();
            }
            logReader.join(SECONDS.toMillis(STOP_SECONDS));
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /** The first line of output that is not a warning, or null. */
    private String readyLine() {
        var out = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
        var line = new FutureTask<>(() -> {
            String next = out.readLine();
            for (; next != null && next.startsWith(WARNING); next = out.readLine()) {
                warnings.add(next.substring(WARNING.length()));
            }
            return next;
        });
        daemon(line);
        try {
            return line.get(START_SECONDS, SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private void readLog() {
        char[] chunk = new char[8192];
        try (Reader in = new InputStreamReader(process.getErrorStream(), UTF_8)) {
            for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
                log.delete(0, Math.max(0, log.length() + count - LOG_CHARS)).append(chunk, 0, count);
            }
        } catch (IOException e) {
            log.append("cannot read the rest of the log: ").append(e);
        }
    }

    /**
     * On Windows, the JDK joins the arguments into one line. Unless it is told to be strict, it leaves their quotes as
     * they are, and the broker would take those for the line's own.
     */
    private static List<String> escaped(List<String> command) {
        boolean isStrict = "false".equalsIgnoreCase(System.getProperty("jdk.lang.Process.allowAmbiguousCommands"));
        if (File.separatorChar != '\\' || isStrict) {
            return command;
        }
        // A quote gets a backslash, and the backslashes before it are doubled.
        return command.stream().map(word -> word.replaceAll("(\\\\*)\"", "$1$1\\\\\"")).collect(toList());
    }

    private static String field(String line, String prefix) {
        List<String> values = fields(line, prefix);
        return values.isEmpty() ? null : values.get(0);
    }

    private static List<String> fields(String line, String prefix) {
        List<String> values = new ArrayList<>();
        for (String word : line == null ? new String[0] : line.split(" ")) {
            if (word.startsWith(prefix)) {
                values.add(word.substring(prefix.length()));
            }
        }
        return values;
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "bellwether");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
