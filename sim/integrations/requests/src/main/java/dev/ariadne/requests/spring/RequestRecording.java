package dev.ariadne.requests.spring;

import dev.ariadne.requests.Recorder;
import dev.ariadne.sim.suite.requests.RequestRun;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.util.ClassUtils;

/**
 * Connects Spring's tests to {@code -Dsim.all=requests}. It records and replays nothing in any other run, or on a plain JVM. Spring still loads and calls
 * this listener there, so its presence on the class path can change the hashes of saved plans.
 */
final class RequestRecording implements ContextCustomizerFactory, TestExecutionListener, Ordered {
    /** Listeners end a test in descending order. This one follows the application's own listeners, and precedes the reset of the mocks. */
    private static final int ORDER = LOWEST_PRECEDENCE - 99;

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> test, List<ContextConfigurationAttributes> attributes) {
        return RequestRun.current().isPresent() && hasJakartaMvc() ? new Customizer() : null;
    }

    private static boolean hasJakartaMvc() {
        ClassLoader classes = RequestRecording.class.getClassLoader();
        return ClassUtils.isPresent("jakarta.servlet.Servlet", classes)
                && ClassUtils.isPresent("org.springframework.web.servlet.DispatcherServlet", classes)
                && ClassUtils.isPresent("org.springframework.web.ErrorResponse", classes); // since Spring 6
    }

    /** All instances are equal, so that the tests still share their contexts. */
    private record Customizer() implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            SpringService service = new SpringService(context);
            context.getBeanFactory().addBeanPostProcessor(service);
            RecordingAdapter.addTo(context, new Recorder(RequestRun.current().orElseThrow(), service));
        }
    }

    @Override
    public int getOrder() {
        return ORDER;
    }

    @Override
    public void afterTestExecution(TestContext test) throws InterruptedException {
        Recorder.endTest();
    }

    /** Spring would reset the mocks before it ends a test's transaction, so the transaction ends here. The remaining listeners get a new one. */
    @Override
    public void afterTestMethod(TestContext test) throws InterruptedException {
        if (Recorder.awaitsEndOfTransaction() && TestTransaction.isActive()) {
            TestTransaction.end();
            Recorder.endTest();
            TestTransaction.start();
        } else {
            Recorder.endTest();
        }
    }
}
