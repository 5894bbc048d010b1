package dev.ariadne.sim.junit;

import com.google.common.collect.Comparators;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.junit.launch.JupiterIds;
import dev.ariadne.sim.option.SimOption;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;

/**
 * A test with {@link SimTest} or {@link OnMachine}, as the build's own JUnit execution sees it.
 *
 * @param context belongs to the test, or before JUnit 5.12 possibly to its class
 */
record AnnotatedTest(TestDescriptor node, ExtensionContext context) {
    private static final String ENGINE_SEGMENT = "[engine:junit-jupiter]";

    /** The timeout of an ordinary test is meant for one execution, and not for the start of the simulator, a search and a report. */
    private static final Duration LIMIT_ON_MACHINE_MIN = Duration.ofMinutes(1);

    private static final Pattern INVOCATION = Pattern.compile("-invocation:#(\\d+)]");
    private static final Pattern TIMEOUT = Pattern.compile("([1-9]\\d*) ?([n\\u03bcm]?s|[mhd]|)");
    private static final Map<String, ChronoUnit> UNITS = Map.of(
            "ns",
            ChronoUnit.NANOS,
            "\u03bcs",
            ChronoUnit.MICROS,
            "ms",
            ChronoUnit.MILLIS,
            "m",
            ChronoUnit.MINUTES,
            "h",
            ChronoUnit.HOURS,
            "d",
            ChronoUnit.DAYS);

    /** Returns whether a node is a method that runs in a simulation, or an invocation of such a method. */
    static boolean isSimulated(TestDescriptor node) {
        return elementOf(node) instanceof Method method
                && (AnnotationSupport.isAnnotated(method, SimTest.class)
                        || nearest(node, OnMachine.class).isPresent());
    }

    /** Returns the method or the class that a node of Jupiter stands for. */
    static @Nullable AnnotatedElement elementOf(TestDescriptor node) {
        Object source = node.getSource().orElse(null);
        return source instanceof MethodSource method
                ? method.getJavaMethod()
                : source instanceof ClassSource type ? type.getJavaClass() : null;
    }

    /** Finds an annotation on a node, or else on the nearest node that encloses it. */
    static <A extends Annotation> Optional<A> nearest(TestDescriptor node, Class<A> kind) {
        return Optional.ofNullable(elementOf(node))
                .flatMap(element -> AnnotationSupport.findAnnotation(element, kind)
                        .or(() -> node.getParent().flatMap(parent -> nearest(parent, kind))));
    }

    Class<?> type() {
        return source().getJavaClass();
    }

    TestShape shape() {
        return TestShape.of(node);
    }

    Method method() {
        return source().getJavaMethod();
    }

    private MethodSource source() {
        return (MethodSource) node.getSource().orElseThrow();
    }

    /** Returns the unique ID, without the segments that a suite adds before the engine. */
    String id() {
        String id = node.getUniqueId().toString();
        return id.substring(id.lastIndexOf(ENGINE_SEGMENT));
    }

    Options options() {
        return new Options(context::getConfigurationParameter);
    }

    boolean isStrict() {
        boolean isDeclared = nearest(node, SimTest.class)
                .map(SimTest::strict)
                .or(() -> nearest(node, OnMachine.class).map(OnMachine::strict))
                .orElse(false);
        return options().isOn(SimOption.STRICT, isDeclared);
    }

    /** Returns the limit in real time for all runs of the test together. */
    Optional<Duration> timeLimit() {
        boolean isOnMachine = !AnnotationSupport.isAnnotated(method(), SimTest.class);
        return timeout().map(limit -> isOnMachine ? Comparators.max(limit, LIMIT_ON_MACHINE_MIN) : limit);
    }

    /** Returns the value of {@code @Timeout}, or else JUnit's most specific default. */
    Optional<Duration> timeout() {
        String kind = AnnotationSupport.isAnnotated(method(), TestTemplate.class)
                ? "testtemplate"
                : AnnotationSupport.isAnnotated(method(), TestFactory.class) ? "testfactory" : "test";
        return nearest(node, Timeout.class)
                .map(limit -> Duration.of(limit.value(), limit.unit().toChronoUnit()))
                .or(() -> Stream.of(kind + ".method.", "testable.method.", "")
                        .map(scope -> "junit.jupiter.execution.timeout." + scope + "default")
                        .flatMap(name -> context.getConfigurationParameter(name).stream())
                        .map(text -> TIMEOUT.matcher(text.toLowerCase(Locale.ROOT)))
                        .filter(Matcher::matches) // JUnit warns about any other value, and ignores it
                        .map(value -> Duration.of(
                                Long.parseLong(value.group(1)), UNITS.getOrDefault(value.group(2), ChronoUnit.SECONDS)))
                        .findFirst());
    }

    boolean detectsExtensions() {
        return context.getConfigurationParameter(NestedJupiter.AUTODETECTION, Boolean::valueOf)
                .orElse(false);
    }

    /** Returns the folder {@code CLASS.METHOD}. Its name ends with the numbers of the invocations if the class or method is parameterized. */
    OutputFolder folder() {
        String invocations = INVOCATION
                .matcher(id())
                .results()
                .map(number -> "-" + number.group(1))
                .collect(Collectors.joining());
        OutputFolder folder = new OutputFolder(
                JupiterIds.className(node.getUniqueId(), type()) + "." + method().getName() + invocations);
        return folder.withInputsOf(options())
                .inPackage(
                        type().getPackageName(),
                        options().get(SimOption.TOP).map(Path::of).orElse(folder.base()));
    }

    /** Returns the error for a mistake in the test's declaration. */
    BadSettingException rejection(String reason) {
        return new BadSettingException(type().getName() + "." + method().getName() + ": " + reason);
    }

    /** Returns the command that runs the test again, with the options for threads, limits and checks that the user has set. */
    ReplayLine replayLine() {
        return withSchedule(JupiterIds.replayLine(node.getUniqueId(), type(), method().getName()), options());
    }

    static ReplayLine withSchedule(ReplayLine plain, Options options) {
        ReplayLine command = plain;
        for (SimOption option : SimOption.values()) {
            String value = options.get(option).orElse(null);
            if (value != null && (option.scope == SimOption.Scope.SCHEDULE || option == SimOption.STRICT)) {
                command = command.with(option, value.isEmpty() ? "true" : value);
            }
        }
        return command;
    }
}
