package bellwether;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;

/** Stands for one node as Apache Kafka's KafkaServer, which tests get from Spring's bean to stop and start that node. */
final class KafkaServerProxy implements MethodInterceptor {
    private final Broker broker;
    private final int node;
    /** Null while the node runs. */
    private Injected outage;

    KafkaServerProxy(Broker broker, int node) {
        this.broker = broker;
        this.node = node;
    }

    @Override
    public synchronized Object invoke(MethodInvocation call) {
        switch (call.getMethod().getName()) {
            case "shutdown":
                if (outage == null && broker.running()) {
                    outage = broker.fault(Fault.stop().node(node));
                }
                return null;
            case "awaitShutdown":
                // The node has stopped when shutdown returns.
                return null;
            case "startup":
                if (outage != null) {
                    broker.clear(outage);
                    outage = null;
                    broker.await(Until.ready().node(node));
                }
                return null;
            case "toString":
                return "KafkaServer of Bellwether's node " + node;
            default:
                throw EmbeddedKafkaProxy.unsupported(call.getMethod());
        }
    }
}
