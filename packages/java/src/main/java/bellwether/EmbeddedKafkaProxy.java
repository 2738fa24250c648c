package bellwether;

import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;

/**
 * Gives {@link EmbeddedKafkaMethods} the type of Spring's EmbeddedKafkaBroker. One compiled class could not have that
 * type in every version of {@link SpringKafka}. None of Spring's own methods or constructors runs.
 */
final class EmbeddedKafkaProxy implements MethodInterceptor {
    private final Broker broker;
    private final EmbeddedKafkaMethods methods;
    /** Null until a test asks for them. */
    private List<Object> servers;

    private EmbeddedKafkaProxy(Broker broker, EmbeddedOptions options) {
        this.broker = broker;
        methods = new EmbeddedKafkaMethods(broker, options);
    }

    static Object create(Broker broker, EmbeddedOptions options) {
        return proxy(SpringKafka.beanType(options.isKraft()), new EmbeddedKafkaProxy(broker, options));
    }

    static UnsupportedOperationException unsupported(Method method) {
        return new UnsupportedOperationException(method.getName() + " needs Apache Kafka's server in this JVM. "
                + "Inject bellwether.Broker instead: it has the cluster's state, and faults that stop nodes.");
    }

    private static Object proxy(Class<?> type, MethodInterceptor calls) {
        var factory = new ProxyFactory();
        if (type.isInterface()) {
            factory.addInterface(type);
        } else {
            factory.setTargetClass(type);
            factory.setProxyTargetClass(true);
        }
        factory.setOpaque(true);
        factory.addAdvice(calls);
        return factory.getProxy(type.getClassLoader());
    }

    @Override
    public Object invoke(MethodInvocation call) throws Throwable {
        Method method = call.getMethod();
        Object[] arguments = call.getArguments();
        Object proxy = ((ProxyMethodInvocation) call).getProxy();
        switch (method.getName()) {
            case "afterPropertiesSet":
            case "brokerListProperty":
            case "brokerProperties":
            case "brokerProperty":
            case "kafkaPorts":
                // As with Spring's, these change nothing in a broker that has started.
                return method.getReturnType() == void.class ? null : proxy;
            case "adminTimeout":
                methods.setAdminTimeout((Integer) arguments[0]);
                return proxy;
            case "getBrokerAddress":
                return addresses(method.getReturnType())[(Integer) arguments[0]];
            case "getBrokerAddresses":
                return addresses(method.getReturnType().getComponentType());
            case "getKafkaServer":
                return servers(method).get((Integer) arguments[0]);
            case "getKafkaServers":
                return servers(method);
            default:
                return forward(method, arguments);
        }
    }

    private Object forward(Method method, Object[] arguments) throws Throwable {
        try {
            Method ours = EmbeddedKafkaMethods.class.getMethod(method.getName(), method.getParameterTypes());
            return ours.invoke(methods, arguments);
        } catch (NoSuchMethodException e) {
            throw unsupported(method);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private synchronized List<Object> servers(Method getter) throws NoSuchMethodException {
        if (servers == null) {
            Class<?> type = getter.getDeclaringClass().getMethod("getKafkaServer", int.class).getReturnType();
            servers = Json.list(broker.state().get("brokers"),
                    node -> proxy(type, new KafkaServerProxy(broker, ((Long) node.get("id")).intValue())));
        }
        return servers;
    }

    /** An array of Spring's BrokerAddress. */
    private Object[] addresses(Class<?> type) throws ReflectiveOperationException {
        String[] nodes = methods.getBrokersAsString().split(",");
        Object[] addresses = (Object[]) Array.newInstance(type, nodes.length);
        for (int i = 0; i < nodes.length; i++) {
            int colon = nodes[i].lastIndexOf(':');
            int port = Integer.parseInt(nodes[i].substring(colon + 1));
            addresses[i] = type.getConstructor(String.class, int.class).newInstance(nodes[i].substring(0, colon), port);
        }
        return addresses;
    }
}
