package bellwether;

/** One of several listeners for clients. */
final class Listener {
    final String name;
    final String protocol;
    /** The value for bootstrap.servers. */
    final String address;

    /** Reads a field of the ready line, NAME:PROTOCOL:HOST:PORT[,HOST:PORT]. */
    Listener(String field) {
        String[] parts = field.split(":", 3);
        name = parts[0];
        protocol = parts[1];
        address = parts[2];
    }

    @Override
    public String toString() {
        return name + " has " + protocol;
    }
}
