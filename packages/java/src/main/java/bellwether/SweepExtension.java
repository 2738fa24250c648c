package bellwether;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Runs a method with {@link Sweep} once for each schedule that the broker hands out. */
final class SweepExtension implements TestTemplateInvocationContextProvider {
    /** Characters of a failure that the broker gets, and frames of its stack. */
    private static final int OUTPUT = 8000;
    private static final int FRAMES = 10;

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), Sweep.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Sweep sweep = AnnotationSupport.findAnnotation(context.getTestMethod(), Sweep.class).orElseThrow();
        SweepSession session = hasSpring() ? SpringSweepSession.of(sweep, context) : new SweepSession(sweep);
        try {
            session.begin();
        } catch (RuntimeException refusal) {
            try {
                session.close();
            } catch (RuntimeException e) {
                refusal.addSuppressed(e);
            }
            throw refusal;
        }
        // JUnit asks for each element when the one before it has run.
        return Stream.iterate(new Run(session), Objects::nonNull, Run::next)
                .map(TestTemplateInvocationContext.class::cast)
                .onClose(session::close);
    }

    private static boolean hasSpring() {
        ClassLoader loader = SweepExtension.class.getClassLoader();
        return Stream.of("test/context/ContextCustomizerFactory", "context/ApplicationContext")
                .allMatch(name -> loader.getResource("org/springframework/" + name + ".class") != null);
    }

    /** A run of the test, or the result after the last one. */
    private static final class Run
            implements TestTemplateInvocationContext, ParameterResolver, InvocationInterceptor, TestWatcher {
        private final SweepSession session;
        private final Map<String, Object> step;
        private Map<String, String> outcome = Map.of();
        /** A filter or another extension can keep JUnit from calling the method. */
        private boolean wasCalled;
        /** Another extension has found a failed assumption, and JUnit shows that. */
        private boolean wasAborted;

        Run(SweepSession session) {
            this.session = session;
            this.step = session.step;
        }

        private boolean isResult() {
            return (Boolean) step.get("done");
        }

        Run next() {
            if (!isResult()) {
                session.next(wasCalled || !outcome.isEmpty() ? outcome : Map.of("failure", "JUnit skipped this run"));
                return new Run(session);
            }
            if (!wasCalled && !wasAborted) {
                checkResult();
            }
            return null;
        }

        @Override
        public String getDisplayName(int index) {
            return isResult() ? "result" : "[" + index + "] " + step.get("words");
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Broker.class && !session.hasOtherResolver(parameter);
        }

        @Override
        public Broker resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return session.broker;
        }

        @Override
        public void interceptBeforeEachMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            attempt(invocation);
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            wasCalled = true;
            attempt(invocation);
            checkResult();
        }

        @Override
        public void interceptAfterEachMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            attempt(invocation);
        }

        /** Sees what fails outside the test's methods, such as the start of an application context. */
        @Override
        public void testFailed(ExtensionContext context, Throwable failure) {
            record(failure);
        }

        @Override
        public void testAborted(ExtensionContext context, Throwable reason) {
            wasAborted = !wasCalled;
        }

        private void checkResult() {
            if (isResult() && !(Boolean) step.get("ok")) {
                throw new AssertionError(step.get("text"));
            } else if (isResult()) {
                System.getLogger("bellwether").log(System.Logger.Level.INFO, (String) step.get("text"));
            }
        }

        private void attempt(Invocation<Void> invocation) {
            if (isResult()) {
                invocation.skip();
                return;
            }
            try {
                invocation.proceed();
            } catch (Throwable failure) {
                record(failure);
                throw new TestAbortedException("this run failed; the result of the sweep says why", failure);
            }
        }

        private void record(Throwable failure) {
            if (outcome.isEmpty()) {
                String why = failure.toString();
                var frames = Stream.of(failure.getStackTrace()).limit(FRAMES).map(frame -> "at " + frame);
                outcome = Map.of(
                        "failure", why.substring(0, Math.min(why.length(), OUTPUT)),
                        "output", frames.collect(Collectors.joining("\n")));
            }
        }
    }
}
