package bellwether.kafkatests;

import bellwether.kafkatests.Result.Outcome;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Hands out test methods to {@link Worker}s. */
final class Pool {
    /**
     * Some tests dial addresses that are not ours, so a worker has a network with nothing but its own loopback. It has its own
     * processes too: when it ends, so do its nodes.
     */
    private static final List<String> ISOLATED = List.of("unshare", "--map-root-user", "--net", "--pid", "--mount-proc", "--kill-child",
            "sh", "-c", "PATH=$PATH:/usr/sbin:/sbin ip link set lo up && exec \"$@\"", "sh");
    /** A worker that has been silent for this long is killed. Its test has ignored JUnit's interrupt. */
    private static final int STUCK_MINUTES = 8;

    private final Path binary;
    private final Path folder;
    private final Queue<Suite.Method> waiting;
    private final Consumer<Result> results;

    Pool(Path binary, Path folder, List<Suite.Method> methods, Consumer<Result> results) {
        this.binary = binary;
        this.folder = folder;
        this.waiting = new ConcurrentLinkedQueue<>(methods);
        this.results = results;
    }

    void run(int workers) throws IOException, InterruptedException, ExecutionException {
        if (new ProcessBuilder(isolated("true")).inheritIO().start().waitFor() != 0) {
            throw new IOException("the tests need unshare, iproute2, and root or user namespaces");
        }
        Patcher.writeTo(folder.resolve("patched"));
        List<Callable<Void>> tasks = new ArrayList<>();
        for (int number = 1; number <= workers; number++) {
            Path own = Files.createDirectories(folder.resolve("worker-" + number));
            tasks.add(() -> {
                while (!waiting.isEmpty()) {
                    employ(start(own));
                }
                return null;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(workers);
        for (Future<Void> task : threads.invokeAll(tasks)) {
            task.get();
        }
        threads.shutdown();
    }

    private Process start(Path own) throws IOException {
        List<String> command = isolated(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                // Tests are too short to benefit from the optimising compiler.
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xmx1500m", "-ea",
                // Every test of SASL loads Kafka's Kerberos server, and verifying that class would need its many libraries.
                "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote",
                // Mockito cannot attach its agent by itself in here.
                "-javaagent:" + agent(),
                "-Djava.io.tmpdir=" + own, "-D" + Worker.BINARY + "=" + binary,
                "-cp", folder.resolve("patched") + File.pathSeparator + System.getProperty("java.class.path"),
                Worker.class.getName(), folder.resolve("logs").toString());
        ProcessBuilder worker = new ProcessBuilder(command).directory(own.toFile());
        return worker.redirectError(ProcessBuilder.Redirect.appendTo(own.resolve("output.txt").toFile())).start();
    }

    private static String agent() throws IOException {
        Stream<String> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator));
        return jars.filter(jar -> jar.contains("byte-buddy-agent")).findAny().orElseThrow(() -> new IOException("byte-buddy-agent is missing"));
    }

    /** Returns when no method is left, or the worker has ended. */
    private void employ(Process worker) throws IOException {
        try (PrintStream methods = new PrintStream(worker.getOutputStream(), true, StandardCharsets.UTF_8)) {
            for (Suite.Method method; (method = waiting.poll()) != null;) {
                methods.println(method.line());
                for (String line; !"".equals(line = nextLine(worker));) {
                    if (line == null) {
                        results.accept(new Result(method.name(), Outcome.FAILED, 0, "its JVM has ended, or was stuck"));
                        return;
                    }
                    results.accept(Result.parse(line));
                }
            }
        } finally {
            worker.destroyForcibly();
        }
    }

    private static String nextLine(Process worker) throws IOException {
        CompletableFuture<Void> arrived = new CompletableFuture<>();
        arrived.orTimeout(STUCK_MINUTES, TimeUnit.MINUTES).exceptionally(timeout -> {
            worker.toHandle().destroyForcibly();
            return null;
        });
        BufferedReader output = worker.inputReader();
        try {
            return output.readLine();
        } finally {
            arrived.complete(null);
        }
    }

    static List<String> isolated(String... command) {
        List<String> all = new ArrayList<>(ISOLATED);
        all.addAll(List.of(command));
        return all;
    }
}
