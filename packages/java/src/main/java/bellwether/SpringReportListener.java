package bellwether;

import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/**
 * Adds the report to a failure in a Spring test with {@link EmbeddedBellwether}. Spring finds it in
 * META-INF/spring.factories. It has the last place among the listeners, so it sees a failure before DirtiesContext
 * closes the context.
 */
final class SpringReportListener extends AbstractTestExecutionListener {
    private static final String BROKER = "bellwether.broker";
    private static final String START = "bellwether.start";

    @Override
    public void beforeTestMethod(TestContext test) {
        // A sweep explains its own failures.
        boolean isSweep = SpringCustomizerFactory.SWEEP.get() != null;
        if (!isSweep && SpringCustomizerFactory.optionsOf(test.getTestClass()) != null) {
            test.setAttribute(BROKER, test.getApplicationContext().getBean(SpringCustomizerFactory.NAME));
            test.setAttribute(START, System.currentTimeMillis());
        }
    }

    @Override
    public void afterTestMethod(TestContext test) {
        Broker broker = (Broker) test.removeAttribute(BROKER);
        if (broker != null && test.getTestException() != null) {
            FailureReport.add(test.getTestException(), broker, (Long) test.getAttribute(START));
        }
    }
}
