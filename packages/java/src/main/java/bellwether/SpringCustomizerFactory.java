package bellwether;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.util.ClassUtils;

/** Carries out {@link EmbeddedBellwether}. Spring's test framework finds it in META-INF/spring.factories. */
final class SpringCustomizerFactory implements ContextCustomizerFactory {
    /** While this thread runs a sweep, gives each new context the broker of that sweep. */
    static final ThreadLocal<BiFunction<ConfigurableApplicationContext, EmbeddedOptions, Broker>> SWEEP =
            new ThreadLocal<>();

    /** The name of the bean of type Broker. */
    static final String NAME = "bellwether";

    /** From Spring 5.3 on. Older versions load this class too, even for tests without the annotation. */
    private static final boolean KNOWS_NESTED_TESTS = ClassUtils.isPresent(
            "org.springframework.test.context.TestContextAnnotationUtils",
            SpringCustomizerFactory.class.getClassLoader());

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> tests, List<ContextConfigurationAttributes> attributes) {
        EmbeddedBellwether options = optionsOf(tests);
        return options == null ? null : new Customizer(options);
    }

    /** The annotation that applies to a class, or null. */
    static EmbeddedBellwether optionsOf(Class<?> tests) {
        return KNOWS_NESTED_TESTS
                ? TestContextAnnotationUtils.findMergedAnnotation(tests, EmbeddedBellwether.class)
                : AnnotatedElementUtils.findMergedAnnotation(tests, EmbeddedBellwether.class);
    }

    /** Part of the key in Spring's cache of contexts, so equal options must make equal customizers. */
    private static final class Customizer implements ContextCustomizer {
        private final EmbeddedBellwether options;

        Customizer(EmbeddedBellwether options) {
            this.options = options;
        }

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            var sweep = SWEEP.get();
            var resolved = new EmbeddedOptions(options, context.getEnvironment()::resolveRequiredPlaceholders);
            Broker broker = sweep == null ? resolved.builder().start() : sweep.apply(context, resolved);
            try {
                publish(broker, resolved, context);
            } catch (RuntimeException e) {
                // No bean owns the broker yet.
                broker.stop();
                throw e;
            }
            if (sweep != null) {
                // Spring does not destroy such a bean, so the broker stays for the next run.
                context.getBeanFactory().registerSingleton(NAME, broker);
                return;
            }
            RootBeanDefinition bean = new RootBeanDefinition(Broker.class, () -> broker);
            ((BeanDefinitionRegistry) context.getBeanFactory()).registerBeanDefinition(NAME, bean);
            // Spring destroys only beans that it has created, the first one last. So this one is created at once, even
            // in a lazy context: it then outlives its clients, and ends if the context fails to start.
            context.getBeanFactory().getBean(NAME);
        }

        private static void publish(Broker broker, EmbeddedOptions options, ConfigurableApplicationContext context) {
            Map<String, Object> properties = clientProperties(broker);
            properties.put("spring.kafka.bootstrap-servers", broker.preferredAddress());
            properties.putAll(options.addressProperties(broker));
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource(NAME, properties));
            System.getProperties().putAll(options.addressProperties(broker));
            if (SpringKafka.isPresent()) {
                Object bean = EmbeddedKafkaProxy.create(broker, options);
                context.getBeanFactory().registerSingleton(SpringKafka.BEAN_NAME, bean);
            }
        }

        private static Map<String, Object> clientProperties(Broker broker) {
            Map<String, Object> config = broker.clientSettings(null);
            Map<String, Object> properties = new HashMap<>();
            config.forEach((name, value) -> properties.put("spring.kafka.properties." + name, value));
            // Spring Boot prefers this one, which the application may have set for production.
            if (config.containsKey("security.protocol")) {
                properties.put("spring.kafka.security.protocol", config.get("security.protocol"));
            }
            // It also prefers the properties of each kind of client to the common ones.
            if (broker.hasSchemaRegistry()) {
                for (String client : List.of("producer", "consumer", "streams")) {
                    String name = "spring.kafka." + client + ".properties.schema.registry.url";
                    properties.put(name, broker.schemaRegistryUrl());
                }
            }
            return properties;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Customizer && options.equals(((Customizer) other).options);
        }

        @Override
        public int hashCode() {
            return options.hashCode();
        }
    }
}
