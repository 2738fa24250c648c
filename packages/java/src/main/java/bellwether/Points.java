package bellwether;

import java.io.IOException;
import java.util.Map;

/** The one call that an application makes. It needs neither JUnit nor the broker's binary. */
public final class Points {
    private Points() {}

    /**
     * Declares a place where {@code bellwether sweep --app} may kill or pause this process, and returns when it may go
     * on. It does nothing unless BELLWETHER_CONTROL is set, so it can stay in production code.
     *
     * @param name 1 to 100 characters
     * @throws BellwetherException if the call fails, because the sweep would miss the point
     */
    public static void point(String name) {
        String control = System.getenv("BELLWETHER_CONTROL");
        if (control == null || control.isEmpty()) {
            return;
        }
        try {
            Control.call("POST", "http://" + control + "/points", Control.token(), Map.of("name", name), 0);
        } catch (IOException | IllegalArgumentException e) {
            throw new BellwetherException("BELLWETHER_CONTROL=" + control + " did not respond to POST /points", e);
        }
    }
}
