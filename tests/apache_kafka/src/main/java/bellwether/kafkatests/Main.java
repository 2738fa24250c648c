package bellwether.kafkatests;

import bellwether.kafkatests.Result.Outcome;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import joptsimple.OptionException;
import joptsimple.OptionParser;
import joptsimple.OptionSet;
import org.apache.kafka.common.utils.Utils;

/** Runs Apache Kafka's integration tests against our broker, and compares the results with the known failures. */
public final class Main {
    private static final String USAGE = """
            usage: cargo xtask kafka-tests [--binary FILE] [--jobs N] [--out PAGE] [TEST...]

            Runs Apache Kafka's integration tests against our broker: all of them, or these classes and methods.
            Exit code 1 means that a result differs from tests/apache_kafka/known-failures.txt.

              --binary FILE  test this broker, instead of building one
              --jobs N       run this many tests at a time [default: three for each core]
              --out PAGE     replace the table in this page, after a run of all tests

            Example: cargo xtask kafka-tests OffsetFetchRequestTest 'TopicCommandTest.testCreate*'""";

    /** More new failures than this are not due to a busy machine. */
    private static final int MOST_REPEATED = 10;

    private final KnownFailures known;
    private final Map<String, Result> results = new TreeMap<>();
    private final PrintStream record;
    private int surprises;

    private Main(KnownFailures known, PrintStream record) {
        this.known = known;
        this.record = record;
    }

    /** Runs in the root of the repository. The property "folder" names the folder that holds the jars and the results. */
    public static void main(String[] arguments) throws InterruptedException {
        OptionParser parser = new OptionParser(false);
        List.of("binary", "out").forEach(name -> parser.accepts(name).withRequiredArg());
        // Tests spend much of their time waiting.
        parser.accepts("jobs").withRequiredArg().ofType(Integer.class).defaultsTo(3 * Runtime.getRuntime().availableProcessors());
        parser.acceptsAll(List.of("h", "help"));
        try {
            OptionSet options = parser.parse(arguments);
            if (options.has("help")) {
                System.out.println(USAGE);
                return;
            }
            System.exit(run(options, Path.of(System.getProperty("folder"))) ? 0 : 1);
        } catch (IOException | ExecutionException | OptionException | IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
    }

    private static boolean run(OptionSet options, Path folder) throws IOException, InterruptedException, ExecutionException {
        List<String> names = options.nonOptionArguments().stream().map(String::valueOf).toList();
        Path binary = Path.of(String.valueOf(options.valueOf("binary"))).toAbsolutePath();
        int jobs = (Integer) options.valueOf("jobs");
        if (!Files.isExecutable(binary) || jobs < 1 || options.has("out") && !names.isEmpty()) {
            throw new IllegalArgumentException(USAGE);
        }
        KnownFailures known = new KnownFailures(Path.of("tests/apache_kafka/known-failures.txt"), Path.of("specs/deviations.md"));
        List<Suite.Method> methods = select(new Suite(folder.resolve("jars")), names);
        Path run = folder.resolve("run");
        Utils.delete(run.toFile());
        Main main;
        try (PrintStream record = new PrintStream(Files.createDirectories(run).resolve("results.tsv").toFile(), StandardCharsets.UTF_8)) {
            main = new Main(known, record);
            new Pool(binary, run, main.withoutExcluded(methods), main::take).run(jobs);
            // Some tests give a client only one second, which a busy machine can exceed.
            List<Suite.Method> failed = main.newlyFailed(methods);
            if (jobs > 1 && !failed.isEmpty() && failed.size() <= MOST_REPEATED) {
                failed.forEach(method -> System.out.println(method.name() + " has failed beside other tests, and now runs alone"));
                new Pool(binary, run.resolve("alone"), failed, main::take).run(1);
            }
        }
        main.results.values().forEach(result -> known.surprise(result).ifPresent(surprise -> main.report(result.name() + " " + surprise)));
        if (names.isEmpty()) {
            main.reportUnusedEntries();
        }
        if (main.results.values().stream().allMatch(result -> result.outcome() == Outcome.NOT_RUN)) {
            throw new IllegalArgumentException("none of these tests has started a cluster");
        }
        Table table = new Table(List.copyOf(main.results.values()), known);
        System.out.println("\n" + table);
        if (main.surprises > 0) {
            System.out.println(main.surprises + " results differ from the known failures. Logs are in " + run.resolve("logs"));
        } else if (options.has("out")) {
            table.writeTo(Path.of(String.valueOf(options.valueOf("out"))));
        }
        return main.surprises == 0;
    }

    /** The methods that these names of classes or methods select. Without names, all. */
    private static List<Suite.Method> select(Suite suite, List<String> names) {
        if (names.isEmpty()) {
            return suite.methods(testClass -> true);
        }
        // Loading a class takes time, and a name without a star says which one it needs.
        List<Suite.Method> candidates = suite.methods(testClass -> names.stream()
                .anyMatch(name -> name.contains("*") || name.contains(testClass.substring(testClass.lastIndexOf('.') + 1))));
        List<Suite.Method> selected = new ArrayList<>();
        for (String name : names) {
            List<Pattern> patterns = List.of(KnownFailures.pattern(name), KnownFailures.pattern(name + ".*"));
            if (!selected.addAll(candidates.stream().filter(method -> patterns.stream().anyMatch(p -> p.matcher(method.name()).matches())).toList())) {
                throw new IllegalArgumentException("no test that starts a cluster is called " + name);
            }
        }
        return selected.stream().distinct().toList();
    }

    private List<Suite.Method> withoutExcluded(List<Suite.Method> methods) {
        List<Suite.Method> rest = new ArrayList<>();
        for (Suite.Method method : methods) {
            if (known.find(method.name()).filter(entry -> entry.outcome() == Outcome.NOT_RUN).isPresent()) {
                take(new Result(method.name(), Outcome.NOT_RUN, 0, ""));
            } else {
                rest.add(method);
            }
        }
        return rest;
    }

    private synchronized void take(Result result) {
        results.put(result.name(), result);
        record.println(result.line());
    }

    private List<Suite.Method> newlyFailed(List<Suite.Method> methods) {
        Set<String> names = results.values().stream()
                .filter(result -> result.outcome() == Outcome.FAILED && known.surprise(result).isPresent())
                .map(result -> result.name().replaceFirst("\\[\\d+]$", "")).collect(Collectors.toSet());
        return methods.stream().filter(method -> names.contains(method.name())).toList();
    }

    private void reportUnusedEntries() {
        List<KnownFailures.Entry> unused = new ArrayList<>(known.entries);
        results.keySet().forEach(name -> known.find(name).ifPresent(unused::remove));
        unused.forEach(entry -> report(entry.place() + " names no test, or only tests of earlier lines"));
    }

    private void report(String surprise) {
        surprises++;
        System.out.println(surprise.length() > 400 ? surprise.substring(0, 400) + "..." : surprise);
    }
}
