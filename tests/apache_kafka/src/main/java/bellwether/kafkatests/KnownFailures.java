package bellwether.kafkatests;

import bellwether.kafkatests.Result.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The file of tests that do not simply pass, each with its reason. Its first lines describe its format. */
final class KnownFailures {
    private static final Pattern HEADING = Pattern.compile("== (internals|missing|wording|(deviation)\\[[a-z0-9.-]+\\]): .+");
    private static final String FAILS_WITH = "fails with: ";
    private static final String NOT_RUN = "not run";

    /**
     * One line of tests.
     *
     * @param kind internals, missing, wording or deviation
     * @param failure what the failure must contain
     */
    record Entry(String place, Pattern tests, String kind, Outcome outcome, String failure) {
    }

    final List<Entry> entries = new ArrayList<>();

    KnownFailures(Path file, Path deviations) throws IOException {
        String declared = Files.readString(deviations);
        List<String> lines = Files.readAllLines(file);
        String kind = null;
        Outcome outcome = null;
        String failure = "";
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index).strip();
            String place = file.getFileName() + ":" + (index + 1);
            Matcher heading = HEADING.matcher(line);
            if (heading.matches()) {
                if (heading.group(2) != null && !declared.contains("### " + heading.group(1))) {
                    throw new IOException(place + ": " + deviations.getFileName() + " has no " + heading.group(1));
                }
                kind = heading.group(2) != null ? heading.group(2) : heading.group(1);
                outcome = kind.equals("wording") ? Outcome.WORDING : Outcome.FAILED;
                failure = "";
            } else if (line.startsWith(FAILS_WITH)) {
                outcome = Outcome.FAILED;
                failure = line.substring(FAILS_WITH.length());
            } else if (line.equals(NOT_RUN)) {
                outcome = Outcome.NOT_RUN;
                failure = "";
            } else if (kind != null && line.matches("[\\w.*\\[\\]]+")) {
                if (outcome == Outcome.FAILED && failure.isEmpty()) {
                    throw new IOException(place + ": the line \"" + FAILS_WITH + "TEXT\" is missing");
                }
                entries.add(new Entry(place, pattern(line), kind, outcome, failure));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                throw new IOException(place + ": this line is not understood");
            }
        }
    }

    /** A name may leave out the package, and the number of the run. A star stands for any text. */
    static Pattern pattern(String name) {
        String quoted = Arrays.stream(name.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        return Pattern.compile("(.*\\.)?" + quoted + "(\\[\\d+\\])?");
    }

    /** The first entry that names the test. */
    Optional<Entry> find(String test) {
        return entries.stream().filter(entry -> entry.tests().matcher(test).matches()).findFirst();
    }

    /** How a result differs from what the file says, if it does. */
    Optional<String> surprise(Result result) {
        Entry entry = find(result.name()).orElse(null);
        if (entry == null) {
            return switch (result.outcome()) {
                case PASSED -> Optional.empty();
                case WORDING -> Optional.of("differs in wording, and is not listed: " + result.detail());
                default -> Optional.of("fails: " + result.detail());
            };
        } else if (result.outcome() == Outcome.PASSED) {
            return Optional.of("passes: remove it from " + entry.place());
        } else if (result.outcome() != entry.outcome() || !result.detail().contains(entry.failure())) {
            return Optional.of("does not end as " + entry.place() + " says: " + result.outcome() + ", " + result.detail());
        }
        return Optional.empty();
    }
}
