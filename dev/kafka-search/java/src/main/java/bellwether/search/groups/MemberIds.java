package bellwether.search.groups;

import java.nio.ByteBuffer;
import java.security.Provider;
import java.security.SecureRandomSpi;
import java.security.Security;
import java.util.UUID;

/** Makes {@link UUID#randomUUID}, from which Kafka builds member ids, return what the search has chosen. */
final class MemberIds extends Provider {
    private static final long serialVersionUID = 1;
    private final byte[] next = new byte[16];

    MemberIds() {
        super("search", "1", "member ids that a seed repeats");
        putService(new Service(this, "SecureRandom", "chosen", Chosen.class.getName(), null, null) {
            @Override
            public Object newInstance(Object parameter) {
                return new Chosen();
            }
        });
        Security.insertProviderAt(this, 1);
        if (!UUID.randomUUID().equals(UUID.randomUUID())) {
            throw new IllegalStateException("a UUID was drawn before the driver started");
        }
    }

    void read(ByteBuffer message) {
        message.get(next);
    }

    private final class Chosen extends SecureRandomSpi {
        private static final long serialVersionUID = 1;

        @Override
        protected void engineNextBytes(byte[] bytes) {
            System.arraycopy(next, 0, bytes, 0, Math.min(next.length, bytes.length));
        }

        @Override
        protected void engineSetSeed(byte[] seed) {}

        @Override
        protected byte[] engineGenerateSeed(int length) {
            return new byte[length];
        }
    }
}
