package bellwether;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * A sweep in a class with {@link EmbeddedBellwether}: one broker, and a new application context for each run.
 *
 * <p>A context cannot outlive the reset between two runs. Its listeners would keep their positions and its producers
 * their sequence numbers, and nothing would create the topics of its NewTopic beans again.
 */
final class SpringSweepSession extends SweepSession {
    private final ExtensionContext test;
    /** For the test's class and the classes around it. They share Spring's cache with those of SpringExtension. */
    private final Map<Class<?>, TestContextManager> managers = new LinkedHashMap<>();
    private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();
    private final Set<Object> sharedInstances = Collections.newSetFromMap(new IdentityHashMap<>());

    private SpringSweepSession(Sweep sweep, ExtensionContext test) {
        super(sweep);
        this.test = test;
        for (ExtensionContext level = test; level != null; level = level.getParent().orElse(null)) {
            level.getTestClass()
                    .filter(tests -> SpringCustomizerFactory.optionsOf(tests) != null)
                    .ifPresent(tests -> managers.computeIfAbsent(tests, TestContextManager::new));
            level.getTestInstances().ifPresent(instances -> sharedInstances.addAll(instances.getAllInstances()));
        }
    }

    /** A plain session if the test's class lacks the annotation. */
    static SweepSession of(Sweep sweep, ExtensionContext test) {
        boolean isEmbedded = SpringCustomizerFactory.optionsOf(test.getRequiredTestClass()) != null;
        return isEmbedded ? new SpringSweepSession(sweep, test) : new SweepSession(sweep);
    }

    @Override
    void begin() {
        // An earlier test may have left a context with a broker of its own.
        closeContexts();
        SpringCustomizerFactory.SWEEP.set(this::lendBroker);
        managers.get(test.getRequiredTestClass()).getTestContext().getApplicationContext();
        if (broker == null) {
            throw new BellwetherException("@Sweep needs a context of its own: run no test in parallel with it", null);
        }
        injectSharedInstances();
    }

    @Override
    void next(Map<String, String> outcome) {
        closeContexts();
        super.next(outcome);
        if (isDone()) {
            // Spring also loads a context for the result. Its listeners must not find the last run's records.
            broker.call("POST", "/reset", Map.of("topics", List.of(sweep.topics())), 0);
        }
        injectSharedInstances();
    }

    @Override
    void close() {
        SpringCustomizerFactory.SWEEP.remove();
        try {
            closeContexts();
        } finally {
            super.close();
        }
        injectSharedInstances();
    }

    @Override
    boolean hasOtherResolver(ParameterContext parameter) {
        return new SpringExtension().supportsParameter(parameter, test);
    }

    /** The first context starts the broker, because only its environment can resolve the options' placeholders. */
    private Broker lendBroker(ConfigurableApplicationContext context, EmbeddedOptions options) {
        contexts.add(context);
        if (broker == null) {
            start(options.builder().nodes(Math.max(options.count(), sweep.nodes())));
        }
        return broker;
    }

    private void closeContexts() {
        managers.values().forEach(it -> it.getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE));
        boolean isOpen = contexts.stream().anyMatch(ConfigurableApplicationContext::isActive);
        contexts.clear();
        if (isOpen) {
            throw new BellwetherException("@Sweep cannot find the application context in Spring's cache, to close it. "
                    + "Does a ContextCustomizer lack equals and hashCode?", null);
        }
    }

    /** With Lifecycle.PER_CLASS, a test instance outlives the context whose beans are in its fields. */
    private void injectSharedInstances() {
        for (Object instance : sharedInstances) {
            try {
                if (managers.containsKey(instance.getClass())) {
                    managers.get(instance.getClass()).prepareTestInstance(instance);
                }
            } catch (Exception e) {
                throw new BellwetherException("cannot give the test the beans of a new application context", e);
            }
        }
    }
}
