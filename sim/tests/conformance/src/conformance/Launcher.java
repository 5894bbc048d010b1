package conformance;

import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import junit.framework.Test;
import junit.framework.TestSuite;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.junit.runner.JUnitCore;
import org.junit.runner.notification.Failure;
import org.testng.ITestResult;
import org.testng.TestListenerAdapter;
import org.testng.TestNG;

/**
 * Runs a test and prints its verdict, on the real JDK and on a machine alike. The arguments are the kind of the test, its class and its
 * arguments. For the TCK, the arguments are methods, and each method gets a verdict.
 */
public final class Launcher {
    static final String VERDICT = "conformance verdict: ";
    static final String PASSED = "passed";

    /** The system property that is set if the test runs on a virtual thread. OpenJDK's tests read it too. */
    static final String THREAD_FACTORY = "test.thread.factory";

    private interface Body {
        void run() throws Throwable;
    }

    private Launcher() {}

    public static void main(String[] arguments) throws Exception {
        PrintStream out = System.out;
        String className = arguments[1];
        String[] rest = Arrays.copyOfRange(arguments, 2, arguments.length);
        switch (arguments[0]) {
            case "main" -> report(out, () -> main(Class.forName(className), rest));
            case "testng" -> report(out, () -> TestNg.run(Class.forName(className)));
            case "junit" -> report(out, () -> junit(Class.forName(className)));
            case "jupiter" -> report(out, () -> Jupiter.run(Class.forName(className)));
            case "tck" -> {
                Map<String, junit.framework.TestCase> methods = methods(Class.forName(className));
                for (String method : rest) {
                    report(out, methods.get(method)::runBare);
                }
            }
            default -> throw new IllegalArgumentException("Unknown kind of test: " + arguments[0]);
        }
        Runtime.getRuntime().halt(0);
    }

    /** Runs the body in a new thread. As under jtreg, an uncaught exception in any thread of the test fails it. */
    private static void report(PrintStream out, Body body) throws Exception {
        AtomicReference<Throwable> failure = new AtomicReference<>();
        ThreadGroup group = new ThreadGroup("test") {
            @Override
            public void uncaughtException(Thread thread, Throwable thrown) {
                if (!(thrown instanceof ThreadDeath)) {
                    failure.compareAndSet(null, thrown);
                }
            }
        };
        Runnable task = () -> {
            try {
                body.run();
            } catch (Throwable e) {
                failure.compareAndSet(null, e instanceof InvocationTargetException ? e.getCause() : e);
            }
        };
        Thread thread;
        if (System.getProperty(THREAD_FACTORY) == null) {
            thread = new Thread(group, task, "MainThread");
        } else {
            thread = virtualThread(task);
            thread.setName("MainThread");
            Thread.setDefaultUncaughtExceptionHandler(group); // a virtual thread cannot join the group
        }
        thread.start();
        thread.join();
        Throwable thrown = failure.get();
        if (thrown != null) {
            thrown.printStackTrace(out);
        }
        out.println();
        out.println(VERDICT.concat(thrown == null ? PASSED : thrown.toString().replaceAll("\\s+", " ")));
        out.flush();
    }

    /** Uses reflection, because this class also runs on JDK 17. */
    private static Thread virtualThread(Runnable task) throws ReflectiveOperationException {
        Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
        return (Thread) Class.forName("java.lang.Thread$Builder")
                .getMethod("unstarted", Runnable.class)
                .invoke(builder, task);
    }

    private static void main(Class<?> type, String[] arguments) throws ReflectiveOperationException {
        Method main = type.getMethod("main", String[].class);
        main.setAccessible(true);
        main.invoke(null, (Object) arguments);
    }

    private static void junit(Class<?> type) throws Throwable {
        for (Failure failure : new JUnitCore().run(type).getFailures()) {
            throw failure.getException();
        }
    }

    /** Returns the methods of a TCK class by name. A method that occurs again with another parameter gets a number. */
    static Map<String, junit.framework.TestCase> methods(Class<?> type) throws ReflectiveOperationException {
        Map<String, junit.framework.TestCase> methods = new LinkedHashMap<>();
        collect((Test) type.getMethod("suite").invoke(null), methods);
        return methods;
    }

    private static void collect(Test test, Map<String, junit.framework.TestCase> methods) {
        if (test instanceof TestSuite suite) {
            for (Test part : Collections.list(suite.tests())) {
                collect(part, methods);
            }
        } else if (test instanceof junit.framework.TestCase method) {
            String name = method.getName();
            for (int number = 2; methods.putIfAbsent(name, method) != null; number++) {
                name = method.getName() + "." + number;
            }
        }
    }

    /** A class of its own, so that other kinds of tests do not load JUnit 5. */
    private static final class Jupiter {
        static void run(Class<?> type) {
            SummaryGeneratingListener results = new SummaryGeneratingListener();
            LauncherConfig config = LauncherConfig.builder()
                    .enableTestEngineAutoRegistration(false)
                    .enableTestExecutionListenerAutoRegistration(false)
                    .addTestEngines(new JupiterTestEngine())
                    .build();
            LauncherFactory.create(config)
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass(type))
                                    .build(),
                            results);
            List<TestExecutionSummary.Failure> failures = results.getSummary().getFailures();
            if (!failures.isEmpty()) {
                StringBuilder message = new StringBuilder();
                for (TestExecutionSummary.Failure failure : failures) {
                    message.append(failure.getTestIdentifier().getLegacyReportingName())
                            .append(": ")
                            .append(failure.getException())
                            .append("; ");
                }
                throw new AssertionError(message.toString(), failures.get(0).getException());
            }
            if (results.getSummary().getTestsSucceededCount() == 0) {
                throw new AssertionError("JUnit skipped all methods");
            }
        }
    }

    /** A class of its own, so that other kinds of tests do not load TestNG. */
    private static final class TestNg {
        static void run(Class<?> type) throws Throwable {
            TestListenerAdapter results = new TestListenerAdapter();
            TestNG testNg = new TestNG(false);
            testNg.setVerbose(0);
            testNg.setTestClasses(new Class<?>[] {type});
            testNg.addListener(results);
            testNg.run();
            for (ITestResult result : results.getConfigurationFailures()) {
                throw result.getThrowable();
            }
            for (ITestResult result : results.getFailedTests()) {
                throw new AssertionError(result.getName() + ": " + result.getThrowable(), result.getThrowable());
            }
            if (results.getPassedTests().isEmpty()) {
                throw new AssertionError("TestNG skipped all methods");
            }
        }
    }
}
