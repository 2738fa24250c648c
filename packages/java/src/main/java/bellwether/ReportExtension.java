package bellwether;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Adds the report to a failure under JUnit 5, for brokers that tests share without a reset. */
abstract class ReportExtension implements BeforeEachCallback, AfterEachCallback {
    private static final String START = "start";

    abstract Collection<Broker> brokers(ExtensionContext test);

    @Override
    public void beforeEach(ExtensionContext test) {
        store(test).put(START, System.currentTimeMillis());
    }

    @Override
    public void afterEach(ExtensionContext test) {
        // JUnit calls this even if an earlier extension failed and beforeEach was skipped.
        Long start = store(test).get(START, Long.class);
        if (start != null) {
            test.getExecutionException()
                    .ifPresent(failure -> brokers(test).forEach(broker -> FailureReport.add(failure, broker, start)));
        }
    }

    final ExtensionContext.Store store(ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(getClass()));
    }

    /** Carries out {@link ReportOnFailure}. */
    static final class OfFields extends ReportExtension {
        @Override
        Collection<Broker> brokers(ExtensionContext test) {
            Set<Broker> brokers = new LinkedHashSet<>();
            for (Object instance : test.getRequiredTestInstances().getAllInstances()) {
                for (Field field : ReflectionSupport.findFields(
                        instance.getClass(), it -> it.getType() == Broker.class, HierarchyTraversalMode.TOP_DOWN)) {
                    ReflectionSupport.tryToReadFieldValue(field, instance)
                            .toOptional()
                            .ifPresent(broker -> brokers.add((Broker) broker));
                }
            }
            return brokers;
        }
    }
}
