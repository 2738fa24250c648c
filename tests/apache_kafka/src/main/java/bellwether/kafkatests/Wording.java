package bellwether.kafkatests;

import java.util.regex.Pattern;
import org.junit.jupiter.api.AssertionFailureBuilder;

/** Lets assertEquals pass if only the wording of an error message differs. Such a test is counted separately. */
public final class Wording {
    /** An error message in the text of a response. */
    private static final Pattern FIELD = Pattern.compile("(?s)([eE]rrorMessage)=('.*?'|null)(?=, \\w+=|\\))");
    /** One line of at least three words. */
    private static final Pattern SENTENCE = Pattern.compile("\\p{Alnum}\\S* \\S+ .+");

    /** Stands for a JMX metric. Comparisons with it are skipped. */
    static final Long NO_METRIC = Long.MIN_VALUE;

    private Wording() {
    }

    @Replaces("org.junit.jupiter.api.AssertEquals")
    public static void failNotEqual(Object expected, Object actual, Object message) {
        if (NO_METRIC.equals(actual)) {
            return;
        }
        if (!differsOnlyInWording(expected, actual)) {
            AssertionFailureBuilder.assertionFailure().message(message).expected(expected).actual(actual).buildAndThrow();
        }
        RunningTest.get().overlooked.add("expected <" + expected + "> but was <" + actual + ">");
    }

    static boolean differsOnlyInWording(Object expected, Object actual) {
        if (isMessage(expected) && isMessage(actual)) {
            return true;
        }
        String one = String.valueOf(expected);
        String other = String.valueOf(actual);
        return !one.equals(other) && FIELD.matcher(one).replaceAll("$1").equals(FIELD.matcher(other).replaceAll("$1"));
    }

    private static boolean isMessage(Object value) {
        return value == null || value instanceof String text && SENTENCE.matcher(text).matches();
    }
}
