package bellwether.reelected;

import java.util.concurrent.Callable;

/** Gives the exit codes of all the programs the same meaning. */
final class Trial {
    private static final int CONFIRMED = 0;
    private static final int REFUTED = 1;
    private static final int NO_VERDICT = 2;

    private Trial() { }

    /** Ends a trial without a verdict, unless a step has done what the next one needs. */
    static void require(boolean condition, String expected) {
        if (!condition) {
            throw new IllegalStateException("expected that " + expected);
        }
    }

    /** Runs a trial and ends the JVM. The trial returns whether it confirmed every finding, or throws if it cannot tell. */
    static void exitAfter(Callable<Boolean> trial) {
        int code = NO_VERDICT;
        try {
            code = trial.call() ? CONFIRMED : REFUTED;
        } catch (Exception | Error e) {
            // Left to Java or Maven, this would exit with 1, which means "refuted".
            e.printStackTrace();
            System.out.println("no verdict: " + e);
        }
        System.exit(code);
    }
}
