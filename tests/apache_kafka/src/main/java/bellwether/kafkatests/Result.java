package bellwether.kafkatests;

/**
 * The result of one test.
 *
 * @param name the class and the method, and for a test with parameters the number of the run: {@code a.B.c[2]}
 * @param detail the failure, or the difference in wording that was ignored, on one line
 */
record Result(String name, Outcome outcome, long millis, String detail) {
    private static final int MOST_DETAIL = 4000;

    enum Outcome { PASSED, WORDING, FAILED, NOT_RUN }

    Result {
        detail = detail.substring(0, Math.min(detail.length(), MOST_DETAIL)).replaceAll("\\s+", " ");
    }

    static Result parse(String line) {
        String[] fields = line.split("\t", 4);
        return new Result(fields[0], Outcome.valueOf(fields[1]), Long.parseLong(fields[2]), fields[3]);
    }

    String line() {
        return name + "\t" + outcome + "\t" + millis + "\t" + detail;
    }
}
