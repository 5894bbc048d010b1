package comparison;

import comparison.Fixture.Annotation;
import comparison.Fixture.Callback;
import comparison.Fixture.CallbackOutcome;
import comparison.Fixture.ClassTemplate;
import comparison.Fixture.Declaration;
import comparison.Fixture.Extension;
import comparison.Fixture.Lifecycle;
import comparison.Fixture.Nesting;
import comparison.Fixture.Outcome;
import comparison.Fixture.Selection;
import comparison.Fixture.Sibling;
import comparison.Fixture.Template;

/**
 * Writes the Java source of a fixture.
 *
 * @param isOracle whether to omit Ariadne's annotations
 */
record FixtureSource(Fixture fixture, boolean isOracle) {
    static final String EXCLUDED_TAG = "excluded";
    static final boolean HAS_CLASS_TEMPLATES = exists("org/junit/jupiter/params/ParameterizedClass");
    private static final boolean HAS_SUITE_CALLBACKS = exists("org/junit/platform/suite/api/BeforeSuite");

    private static final String IMPORTS = """
            import dev.ariadne.sim.harness.Sim;
            import dev.ariadne.sim.journal.Journal;
            import dev.ariadne.sim.junit.*;
            import fixtures.*;
            import java.util.stream.Stream;
            import org.junit.jupiter.api.*;
            import org.junit.jupiter.api.extension.ExtendWith;
            import org.junit.jupiter.params.*;
            import org.junit.jupiter.params.provider.ValueSource;
            import org.junit.platform.suite.api.*;

            """;

    private static boolean exists(String type) {
        return ClassLoader.getSystemResource(type + ".class") != null;
    }

    String packageName() {
        return isOracle ? "plain" : "simulated";
    }

    /** Returns the class that the launcher selects. */
    String selectedClass() {
        return packageName() + "." + fixture.name() + (fixture.has(Selection.BY_SUITE) ? "Suite" : "");
    }

    String text() {
        String name = fixture.name();
        String outermost = when(!isOracle && fixture.has(Annotation.ON_MACHINE_CLASS), "@OnMachine ")
                + when(fixture.has(Extension.EXTENDED), "@ExtendWith(Callbacks.class) ");
        String nested = "@Nested " + innermostClass("Inner", fixture.has(ClassTemplate.PARAMETERIZED_INNERMOST));
        boolean isParameterized = fixture.has(ClassTemplate.PARAMETERIZED_OUTERMOST);
        String classes = switch (fixture.get(Nesting.class)) {
            case TOP_LEVEL -> outermost + innermostClass(name, !fixture.has(ClassTemplate.ORDINARY_CLASS));
            case NESTED -> outermost + concreteClass(name, "", isParameterized, callbacks(name, false) + nested);
            case INHERITED_NESTED ->
                "abstract class " + name + "Contract {\n" + callbacks(name + "Contract", false) + nested + "}\n"
                        + outermost
                        + concreteClass(name, " extends " + name + "Contract", isParameterized, callbacks(name, false));
        };
        return "// " + fixture + "\npackage " + packageName() + ";\n\n" + IMPORTS + classes + supertype() + suite();
    }

    private String innermostClass(String name, boolean isParameterized) {
        String rest = switch (fixture.get(Declaration.class)) {
            case OWN_CLASS -> "";
            case SUPERCLASS -> " extends " + fixture.name() + "Base";
            case INTERFACE -> " implements " + fixture.name() + "Base";
        };
        String members = callbacks(name, true) + when(fixture.has(Declaration.OWN_CLASS), tests(""));
        return "@TestMethodOrder(MethodOrderer.MethodName.class) "
                + concreteClass(name, rest, isParameterized, members);
    }

    private String concreteClass(String name, String supertype, boolean isParameterized, String members) {
        return when(fixture.has(Lifecycle.PER_CLASS), "@TestInstance(TestInstance.Lifecycle.PER_CLASS) ")
                + when(isParameterized, "@ParameterizedClass @ValueSource(ints = {1, 2}) ")
                + "class " + name + supertype + " {\n"
                + when(isParameterized, """
                        @Parameter int argument;
                        @BeforeEach void showArgument() { %s }
                        @BeforeParameterizedClassInvocation static void beforeInvocation() { %s }
                        """.formatted(
                                call("beforeEach", "\"argument \" + argument"), call("beforeInvocation", "\"\"")))
                + members + "}\n";
    }

    private String supertype() {
        String name = fixture.name() + "Base";
        return switch (fixture.get(Declaration.class)) {
            case OWN_CLASS -> "";
            case SUPERCLASS -> "abstract class " + name + " {\n" + callbacks(name, false) + tests("") + "}\n";
            case INTERFACE -> "interface " + name + " {\n" + tests("default ") + "}\n";
        };
    }

    /** A suite counts a template without invocations as no test. A {@code @SimTest} is a template, and has none if the set-up of its class throws. */
    private String suite() {
        // A class template registers its own copies of the methods, so Ariadne cannot count a disabled one.
        boolean isInClassTemplate = !fixture.has(ClassTemplate.ORDINARY_CLASS);
        boolean needsTest = fixture.has(Callback.NO_CALLBACK)
                && fixture.has(Template.SINGLE)
                && !fixture.has(Sibling.TEST_EXCLUDED)
                && !(fixture.isSimTest() && fixture.has(Outcome.DISABLED) && isInClassTemplate);
        return when(fixture.has(Selection.BY_SUITE), """
                @Suite(failIfNoTests = %b) @SelectClasses(%s.class) @ExcludeTags("%s") class %2$sSuite {
                %s}
                """.formatted(
                        needsTest,
                        fixture.name(),
                        EXCLUDED_TAG,
                        when(
                                HAS_SUITE_CALLBACKS,
                                "@BeforeSuite static void open() { " + call("beforeSuite", "\"\"") + " }\n")));
    }

    /** Each instance counts the calls that it has received, so the journal shows whether two calls had the same instance. */
    private String callbacks(String type, boolean mayThrow) {
        String instance = "\"" + type + " on \" + this";
        boolean isStatic = fixture.has(Lifecycle.PER_METHOD) || type.matches(".*(Base|Contract)");
        String ofClass = isStatic ? "\"static " + type + "\"" : instance;
        return """
                private int calls;
                @Override public String toString() { return getClass().getSimpleName() + " #" + ++calls; }
                %1$s() { %3$s }
                @BeforeAll %2$svoid beforeAll%1$s() { %4$s }
                @BeforeEach void beforeEach%1$s() { %5$s }
                @AfterEach void afterEach%1$s() { %6$s }
                @AfterAll %2$svoid afterAll%1$s() { %7$s }
                """.formatted(
                        type,
                        when(isStatic, "static "),
                        call("constructor", instance) + thrown(mayThrow, Callback.CONSTRUCTOR),
                        call("beforeAll", ofClass) + thrown(mayThrow, Callback.BEFORE_ALL),
                        call("beforeEach", instance) + thrown(mayThrow, Callback.BEFORE_EACH),
                        call("afterEach", instance) + thrown(mayThrow, Callback.AFTER_EACH),
                        call("afterAll", ofClass) + thrown(mayThrow, Callback.AFTER_ALL));
    }

    private String thrown(boolean mayThrow, Callback callback) {
        String action = fixture.has(CallbackOutcome.CALLBACK_FAILS)
                ? " Assertions.fail(\"planted in " + callback + "\");"
                : " Assumptions.assumeTrue(false);";
        return when(mayThrow && fixture.has(callback), action);
    }

    private String tests(String modifier) {
        String sibling = when(fixture.has(Sibling.SIBLING_EXCLUDED), "@Tag(\"" + EXCLUDED_TAG + "\") ") + "@Test "
                + modifier + "void sibling() { " + call("sibling", "\"\" + this") + " }\n";
        return annotations() + modifier + method() + when(!fixture.has(Sibling.ALONE), sibling);
    }

    private boolean isSimTest() {
        return !isOracle && fixture.isSimTest();
    }

    private String annotations() {
        // A failing seed is never retried, so the oracle of a @SimTest has one attempt.
        String attempts = "attemptsMax = " + (isOracle && fixture.isSimTest() ? 1 : 3);
        String template = switch (fixture.get(Template.class)) {
            case SINGLE -> when(!isSimTest(), "@Test ");
            case PARAMETERIZED -> "@ParameterizedTest @ValueSource(ints = {1, 2}) ";
            case REPEATED -> "@RepeatedTest(2) ";
            case FACTORY -> "@TestFactory ";
            case RETRIED -> "@Retried(" + attempts + ", hidesFailures = false) ";
            case RETRIED_SILENTLY -> "@Retried(" + attempts + ", hidesFailures = true) ";
        };
        return template
                + when(isSimTest(), "@SimTest(seeds = 1) ")
                + when(!isOracle && fixture.has(Annotation.ON_MACHINE_METHOD), "@OnMachine ")
                + when(fixture.has(Outcome.DISABLED), "@Disabled ")
                + "@Tag(\"" + (fixture.has(Sibling.TEST_EXCLUDED) ? EXCLUDED_TAG : "included") + "\") ";
    }

    private String method() {
        String record = call("test", "this + \" with \" + number");
        String outcome = switch (fixture.get(Outcome.class)) {
            case PASSES, DISABLED -> "";
            case FAILS -> "Assertions.fail(\"planted in the test\");";
            case FAILS_FIRST -> "Assertions.assertTrue(number > 1, \"planted in the test\");";
            case ABORTS -> "Assumptions.assumeTrue(false);";
        };
        String body = record + " " + outcome;
        if (isSimTest() && fixture.has(Annotation.SIM_TEST_WITH_CLIENT)) {
            body = record + " sim.client(\"client\", () -> { Thread.sleep(1); " + outcome + " }); sim.run();";
        } else if (isSimTest()) {
            body += " sim.after(java.time.Duration.ZERO, () -> {}); sim.runFor(java.time.Duration.ofSeconds(1));";
        }
        String sim = when(isSimTest(), ", Sim sim");
        return switch (fixture.get(Template.class)) {
            case SINGLE -> "void test(" + when(isSimTest(), "Sim sim") + ") { int number = 1; " + body + " }\n";
            case PARAMETERIZED, RETRIED, RETRIED_SILENTLY -> "void test(int number" + sim + ") { " + body + " }\n";
            case REPEATED ->
                "void test(RepetitionInfo info" + sim + ") { int number = info.getCurrentRepetition(); " + body
                        + " }\n";
            case FACTORY ->
                "Stream<DynamicTest> test() { return Stream.of(1, 2).map(number -> DynamicTest.dynamicTest(\"dynamic\", () -> { "
                        + body + " })); }\n";
        };
    }

    private String call(String callback, String receiver) {
        return "Journal.record(\"" + fixture.name() + "\", \"" + callback + "\", " + receiver + ");";
    }

    private static String when(boolean condition, String text) {
        return condition ? text : "";
    }
}
