import bellwether.Broker;
import java.io.IOException;

/** Starts a broker, prints its process id and the milliseconds to ready, and waits to be killed. */
final class Parent {
    public static void main(String[] args) throws IOException {
        long began = System.nanoTime();
        Broker broker = Broker.start();
        System.out.println(broker.pid() + " " + (System.nanoTime() - began) / 1_000_000);
        System.in.read();
    }
}
