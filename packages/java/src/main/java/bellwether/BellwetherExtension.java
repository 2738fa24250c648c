package bellwether;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Gives JUnit 5 tests a parameter of type {@link Broker}.
 *
 * <p>On a class or in a static field, the extension shares one broker and resets it after each test; parallel tests
 * take turns. On a method or in an instance field, it starts a broker for each test.
 *
 * <p>A shared broker stops after its class. If the class inherits the field, the broker stays until all tests have run,
 * so the other subclasses find it at the same address.
 *
 * <p>The failure of a test gets {@link Broker#report()} as a suppressed exception.
 */
public final class BellwetherExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, ParameterResolver {
    private final Broker.Builder builder;
    private final Semaphore turn = new Semaphore(1);
    private volatile String testWithTurn;
    /** The running classes that share the broker: nested ones, or those that inherit the field. */
    private int classes;
    private boolean inherited;
    private Broker broker;

    /** Provides one node. */
    public BellwetherExtension() {
        this(Broker.builder());
    }

    /** Provides a broker with these options. With {@code verify}, a bad verdict fails the test. */
    public BellwetherExtension(Broker.Builder builder) {
        this.builder = builder;
    }

    /** The broker. It starts at the first use, so static code can ask for its address. */
    public synchronized Broker broker() {
        if (broker == null) {
            broker = builder.start();
        }
        return broker;
    }

    @Override
    public synchronized void beforeAll(ExtensionContext context) {
        classes++;
        if (!inherited && isInheritedBy(context.getRequiredTestClass())) {
            inherited = true;
            context.getRoot().getStore(ExtensionContext.Namespace.create(this)).put("end", new EndOfRun());
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws InterruptedException {
        turn.acquire();
        testWithTurn = context.getUniqueId();
    }

    @Override
    public synchronized void afterEach(ExtensionContext context) {
        // JUnit calls this even if an earlier extension failed and beforeEach was skipped.
        if (!context.getUniqueId().equals(testWithTurn)) {
            return;
        }
        try {
            if (broker != null) {
                context.getExecutionException()
                        .ifPresentOrElse(failure -> FailureReport.add(failure, broker, 0), this::keepIfVerdictIsBad);
            }
            if (classes > 0 && broker != null && broker.running()) {
                broker.reset();
            } else {
                stop();
            }
        } finally {
            turn.release();
        }
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) {
        classes = Math.max(0, classes - 1);
        if (classes == 0 && !inherited) {
            stop();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Broker.class
                && !AnnotationSupport.isAnnotated(context.getTestMethod(), Sweep.class);
    }

    @Override
    public Broker resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return broker();
    }

    /** A bad verdict fails the test only in the reset or the stop, which leave nothing to look at. */
    private void keepIfVerdictIsBad() {
        try {
            if (FailureReport.keepsBroker() && broker.running()) {
                broker.check();
            }
        } catch (AssertionError verdict) {
            FailureReport.add(verdict, broker, 0);
        }
    }

    private boolean isInheritedBy(Class<?> tests) {
        for (Field field : AnnotationSupport.findAnnotatedFields(tests, RegisterExtension.class)) {
            if (field.getDeclaringClass() != tests && Modifier.isStatic(field.getModifiers()) && holdsThis(field)) {
                return true;
            }
        }
        return false;
    }

    private boolean holdsThis(Field field) {
        try {
            return field.trySetAccessible() && field.get(null) == this;
        } catch (IllegalAccessException e) {
            return false;
        }
    }

    private void stop() {
        Broker stopping = broker;
        broker = null;
        if (stopping != null) {
            stopping.stop();
        }
    }

    /** JUnit closes a CloseableResource before version 5.13, and prefers an AutoCloseable from then on. */
    @SuppressWarnings("deprecation")
    private final class EndOfRun implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            synchronized (BellwetherExtension.this) {
                inherited = false;
                stop();
            }
        }
    }
}
