package bellwether.kafkatests;

/** A test has asked for an object inside Kafka's broker. This is an error, so that the loops that retry let it through. */
public final class NeedsInternals extends Error {
    private static final long serialVersionUID = 1;

    private NeedsInternals(String message) {
        super(message);
    }

    /** The running test fails even if it catches the error. */
    public static NeedsInternals of(String what) {
        NeedsInternals error = new NeedsInternals("needs the broker's internals: " + what);
        RunningTest.get().failAnyway(error);
        return error;
    }
}
