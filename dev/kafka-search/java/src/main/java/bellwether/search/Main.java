package bellwether.search;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import org.slf4j.LoggerFactory;

/** Passes messages from standard input to a {@link Driver}, and its replies to standard output. Each begins with its length. */
public final class Main {
    private Main() {}

    /** The argument is the driver's class. */
    public static void main(String[] arguments) {
        System.setOut(System.err);
        // Kafka's classes may have started threads, which would keep the JVM alive.
        try {
            startLogging();
            serve((Driver) Class.forName(arguments[0]).getConstructor().newInstance());
            System.exit(0);
        } catch (Throwable failure) {
            failure.printStackTrace();
            System.exit(1);
        }
    }

    /** Hides the warning of SLF4J that the jars have no logger. */
    private static void startLogging() {
        PrintStream errors = System.err;
        System.setErr(new PrintStream(OutputStream.nullOutputStream()));
        try {
            LoggerFactory.getILoggerFactory();
        } finally {
            System.setErr(errors);
        }
    }

    private static void serve(Driver driver) throws Exception {
        var input = new DataInputStream(System.in);
        var output = new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), 1 << 16));
        var reply = new Buffer();
        byte[] length = new byte[Integer.BYTES];
        while (input.readNBytes(length, 0, length.length) == length.length) {
            byte[] message = new byte[ByteBuffer.wrap(length).getInt()];
            input.readFully(message);
            reply.reset();
            driver.call(ByteBuffer.wrap(message), new DataOutputStream(reply));
            output.writeInt(reply.size());
            reply.writeTo(output);
            output.flush();
        }
    }
}
