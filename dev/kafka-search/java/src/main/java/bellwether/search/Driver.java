package bellwether.search;

import java.io.DataOutputStream;
import java.nio.ByteBuffer;

/** Runs one of Kafka's coordinators on the calling thread, with no clock, log or network but the search's. */
public interface Driver {
    /** Carries out one message of the search. An exception ends the search, so Kafka's own exceptions belong in the reply. */
    void call(ByteBuffer message, DataOutputStream reply) throws Exception;
}
