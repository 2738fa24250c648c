package bellwether.agent;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The text after {@code -javaagent:FILE=}.
 *
 * @param directory where the traces go
 * @param run the run's id, or null for the cluster id
 * @param changes the names of the mistakes, repairs and delays that {@link Experiments} puts into Kafka
 */
record Options(Path directory, String run, List<String> changes) {
    private static final String USAGE = "the options are dir=DIRECTORY[,run=ID][,change=NAME]...";

    static Options parse(String text) {
        Path directory = null;
        String run = null;
        List<String> changes = new ArrayList<>();
        for (String option : text == null || text.isEmpty() ? new String[0] : text.split(",")) {
            String[] parts = option.split("=", 2);
            switch (parts.length == 2 && !parts[1].isEmpty() ? parts[0] : "") {
                case "dir" -> directory = Path.of(parts[1]);
                case "run" -> run = parts[1];
                case "change" -> changes.add(parts[1]);
                default -> throw new Agent.Refusal("cannot use '" + option + "': " + USAGE);
            }
        }
        if (directory == null) {
            throw new Agent.Refusal("dir is missing: " + USAGE);
        }
        if (run != null && !run.matches("[A-Za-z0-9._-]+")) {
            throw new Agent.Refusal("a run's id may have only letters, digits, '.', '_' and '-'");
        }
        return new Options(directory, run, changes);
    }

    boolean experiments() {
        return !changes.isEmpty();
    }
}
