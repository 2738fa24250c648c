package bellwether;

import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Carries out {@link EmbeddedBellwether} in a JUnit 5 class without a Spring context. */
final class EmbeddedExtension extends ReportExtension implements ExecutionCondition, ParameterResolver {
    private static final String SPRING = "org.springframework.test.context.junit.jupiter.SpringExtension";

    /** A condition is the only callback that precedes every constructor, which may already need the address. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getTestMethod().isEmpty() && !hasSpringContext(context)) {
            AnnotationSupport.findAnnotation(context.getTestClass(), EmbeddedBellwether.class)
                    .ifPresent(annotation -> store(context).put(Running.class, new Running(annotation)));
        }
        return ConditionEvaluationResult.enabled("@EmbeddedBellwether disables no test");
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return running(context) != null && resolveParameter(parameter, context) != null;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        Running running = running(context);
        if (type == Broker.class) {
            return running.broker;
        }
        boolean isSpringsBroker = type.getName().startsWith(SpringKafka.BROKER_PREFIX);
        return isSpringsBroker && type.isInstance(running.bean) ? running.bean : null;
    }

    @Override
    Collection<Broker> brokers(ExtensionContext test) {
        Running running = running(test);
        return running == null ? List.of() : List.of(running.broker);
    }

    /** Null if a Spring context or a sweep has the broker. */
    private Running running(ExtensionContext context) {
        boolean isSweep = AnnotationSupport.isAnnotated(context.getTestMethod(), Sweep.class);
        return isSweep ? null : store(context).get(Running.class, Running.class);
    }

    private static boolean hasSpringContext(ExtensionContext context) {
        return Stream.iterate(context, level -> level != null, level -> level.getParent().orElse(null))
                .flatMap(level -> level.getTestClass().stream())
                .flatMap(tests -> AnnotationSupport.findRepeatableAnnotations(tests, ExtendWith.class).stream())
                .flatMap(annotation -> Stream.of(annotation.value()))
                .flatMap(extension -> Stream.<Class<?>>iterate(extension, type -> type != null, Class::getSuperclass))
                .anyMatch(type -> type.getName().equals(SPRING));
    }

    /** JUnit closes a CloseableResource before version 5.13, and prefers an AutoCloseable from then on. */
    @SuppressWarnings("deprecation")
    private static final class Running implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        final Broker broker;
        /** Null without spring-kafka-test. */
        final Object bean;
        private final Object beanOfEnclosingClass;

        Running(EmbeddedBellwether annotation) {
            var options = new EmbeddedOptions(annotation, UnaryOperator.identity());
            broker = options.builder().start();
            System.getProperties().putAll(options.addressProperties(broker));
            bean = SpringKafka.isPresent() ? EmbeddedKafkaProxy.create(broker, options) : null;
            beanOfEnclosingClass = bean == null ? null : SpringKafka.swapBrokerOfCondition(bean);
        }

        @Override
        public void close() {
            if (bean != null) {
                SpringKafka.swapBrokerOfCondition(beanOfEnclosingClass);
            }
            broker.stop();
        }
    }
}
