import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the package's warnings until it is closed. */
final class Warnings extends Handler implements AutoCloseable {
    final List<String> seen = new CopyOnWriteArrayList<>();
    private final Logger logger = Logger.getLogger("bellwether");

    Warnings() {
        logger.addHandler(this);
    }

    @Override
    public void publish(LogRecord record) {
        seen.add(record.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
