package bellwether;

/** The broker did not start, did not respond, or refused a call. The message has the broker's own text. */
public final class BellwetherException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    BellwetherException(String message, int status) {
        super(message);
        this.status = status;
    }

    BellwetherException(String message, Throwable cause) {
        super(message, cause);
        this.status = 0;
    }

    /** The HTTP status of a refusal, such as 504 if a wait timed out. It is 0 if there was no response. */
    public int status() {
        return status;
    }
}
