package bellwether;

import java.lang.reflect.Method;
import java.util.HashMap;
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
        Map<String, String> expect = new HashMap<>();
        List.of(sweep.atLeastOnce()).forEach(topic -> expect.put(topic, "at-least-once"));
        List.of(sweep.exactlyOnce()).forEach(topic -> expect.put(topic, "exactly-once"));
        var options = Map.of("depth", sweep.depth(), "all_points", sweep.allPoints(), "expect", expect,
                "ignore", List.of(sweep.ignore()), "spare", List.of(sweep.spare()));
        var builder = Broker.builder().nodes(sweep.nodes()).topics(sweep.topics());
        builder.secured(sweep.tls(), sweep.certificates(), sweep.sasl(), sweep.users());
        Broker broker = builder.args("--quick-coordinators").args(sweep.args()).start();
        try {
            // JUnit asks for each element when the one before it has run.
            return Stream.iterate(new Run(broker, "/sweep", options), Objects::nonNull, Run::next)
                    .map(TestTemplateInvocationContext.class::cast)
                    .onClose(broker::stop);
        } catch (BellwetherException refusal) {
            broker.stop();
            throw refusal;
        }
    }

    /** A run of the test, or the result after the last one. */
    private static final class Run implements TestTemplateInvocationContext, ParameterResolver, InvocationInterceptor {
        private final Broker broker;
        private final Map<String, Object> step;
        private Map<String, String> outcome = Map.of();

        Run(Broker broker, String path, Object body) {
            this.broker = broker;
            this.step = broker.call("POST", path, body, 0);
        }

        private boolean isResult() {
            return (Boolean) step.get("done");
        }

        Run next() {
            return isResult() ? null : new Run(broker, "/sweep/next", outcome);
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
            return parameter.getParameter().getType() == Broker.class;
        }

        @Override
        public Broker resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return broker;
        }

        @Override
        public void interceptBeforeEachMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            attempt(invocation);
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            attempt(invocation);
            if (isResult() && !(Boolean) step.get("ok")) {
                throw new AssertionError(step.get("text"));
            }
        }

        @Override
        public void interceptAfterEachMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            attempt(invocation);
        }

        private void attempt(Invocation<Void> invocation) {
            if (isResult()) {
                invocation.skip();
                return;
            }
            try {
                invocation.proceed();
            } catch (Throwable failure) {
                if (outcome.isEmpty()) {
                    String why = failure.toString();
                    var frames = Stream.of(failure.getStackTrace()).limit(FRAMES).map(frame -> "at " + frame);
                    outcome = Map.of(
                            "failure", why.substring(0, Math.min(why.length(), OUTPUT)),
                            "output", frames.collect(Collectors.joining("\n")));
                }
                throw new TestAbortedException("this run failed; the result of the sweep says why", failure);
            }
        }
    }
}
