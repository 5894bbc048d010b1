package assertions;

import static org.assertj.core.api.Assertions.assertThat;

import com.antithesis.sdk.Assert;
import com.antithesis.sdk.Assert.AssertType;
import com.antithesis.sdk.Lifecycle;
import com.antithesis.sdk.Random;
import com.fasterxml.jackson.core.TreeNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ariadne.sim.Played;
import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import planted.SourceLines;
import searching.Launches;

/** Runs programs that call the real Antithesis SDK on machines. */
class AntithesisTest {
    private static final Launches SAMPLES = new Launches(AntithesisSamples.class);

    /** A constant would declare the assertion in every run of the program, regardless of the method that it calls. */
    private static final String NAME = String.join(" ", "the", "property");

    /** Calls the SDK method that its first argument names, with the values in its second argument. */
    public static final class Program {
        private Program() {}

        public static void main(String[] args) throws Exception {
            ObjectNode details = JsonNodeFactory.instance.objectNode().put("key", 7);
            String method = args[0];
            String[] values = args[1].split(" ");
            boolean first = Boolean.parseBoolean(values[0]);
            switch (method) {
                case "always" -> Assert.always(first, NAME, details);
                case "alwaysOrUnreachable" -> Assert.alwaysOrUnreachable(first, NAME, details);
                case "sometimes" -> Assert.sometimes(first, NAME, details);
                case "reachable" -> Assert.reachable(NAME, details);
                case "unreachable" -> Assert.unreachable(NAME, details);
                case "alwaysSome" -> Assert.alwaysSome(conditions(values), NAME, details);
                case "sometimesAll" -> Assert.sometimesAll(conditions(values), NAME, details);
                case "rawAssert" -> raw(values, details);
                case "rawGuidance" ->
                    Assert.rawGuidance(Assert.GuidanceType.Json, details, true, "", "", "", 0, 0, NAME, NAME, true);
                case "events" -> sendEvents(details);
                case "random" ->
                    System.out.println(Random.getRandom() + " " + Random.randomChoice(List.of("a", "b", "c")));
                case "finally" -> assertInFinally();
                case "slow details" -> Assert.always(false, NAME, new SlowDetails());
                case "plugin" -> assertInOwnClassLoader();
                default ->
                    Assert.class
                            .getMethod(method, Number.class, Number.class, String.class, ObjectNode.class)
                            .invoke(null, Double.valueOf(values[0]), Integer.valueOf(values[1]), NAME, details);
            }
            System.out.println("finished");
        }

        private static Map<String, Boolean> conditions(String[] values) {
            return new TreeMap<>(Map.of("a", Boolean.valueOf(values[0]), "b", Boolean.valueOf(values[1])));
        }

        private static void raw(String[] values, ObjectNode details) {
            List<String> flags = List.of(values);
            Assert.rawAssert(
                    AssertType.valueOf(values[0]),
                    "",
                    "Ledger",
                    "add",
                    "Ledger.kt",
                    12,
                    1,
                    "id",
                    flags.contains("true"),
                    NAME,
                    details,
                    flags.contains("hit"),
                    flags.contains("must"));
        }

        private static void sendEvents(ObjectNode details) throws Exception {
            Lifecycle.setupComplete(details);
            Lifecycle.sendEvent("elected", details);
            Assert.always(true, NAME, details);
            System.out.println("file written: " + Files.exists(Path.of(System.getenv("ANTITHESIS_SDK_LOCAL_OUTPUT"))));
        }

        private static void assertInFinally() throws InterruptedException {
            try {
                System.out.println("sleeping");
                Thread.sleep(60_000);
            } finally {
                Assert.unreachable(NAME, null);
            }
        }

        /** The loader lacks the jar with the native library, so any attempt to use that library would throw. */
        private static void assertInOwnClassLoader() throws Exception {
            URL[] jars = Stream.of(Assert.class, ObjectNode.class, TreeNode.class)
                    .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                    .toArray(URL[]::new);
            try (URLClassLoader plugin = new URLClassLoader(jars, null)) {
                plugin.loadClass(Assert.class.getName())
                        .getMethod("unreachable", String.class, plugin.loadClass(ObjectNode.class.getName()))
                        .invoke(null, NAME, null);
            }
        }
    }

    /** Details that take longer to format than the run lasts. */
    @SuppressWarnings("unchecked") // ObjectNode overrides deepCopy with an unchecked return type
    static final class SlowDetails extends ObjectNode {
        private static final long serialVersionUID = 1;

        SlowDetails() {
            super(JsonNodeFactory.instance);
        }

        @Override
        public String toString() {
            LockSupport.parkNanos(Duration.ofMinutes(1).toNanos());
            return "{}";
        }
    }

    private Machine machine;

    private Sim run(long seed, String method, String values) {
        return Plays.play(seed, sim -> {
            machine = Played.once(sim, "app", Program.class, method, values)
                    .environment("ANTITHESIS_SDK_LOCAL_OUTPUT", "/tmp/sdk.json");
            sim.runFor(Duration.ofSeconds(10));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            always                     | false               | the condition is false
            alwaysOrUnreachable        | false               | the condition is false
            unreachable                | -                   | unreachable code was reached
            alwaysSome                 | false false         | no condition is true in {a=false, b=false}
            alwaysGreaterThan          | 2 2                 | 2.0 > 2 is false
            alwaysGreaterThanOrEqualTo | 1.5 2               | 1.5 >= 2 is false
            alwaysLessThan             | 2 2                 | 2.0 < 2 is false
            alwaysLessThanOrEqualTo    | 2.5 2               | 2.5 <= 2 is false
            alwaysLessThanOrEqualTo    | NaN 2               | NaN <= 2 is false
            rawAssert                  | Always false hit    | the condition at Ledger.kt:12 is false
            rawAssert                  | Reachability hit    | unreachable code at Ledger.kt:12 was reached
            """)
    void a_failed_assertion_is_the_violation_of_the_run(String method, String values, String reason) {
        Sim sim = run(1, method, values);

        assertThat(sim.violation().check()).isEqualTo(NAME);
        assertThat(sim.violation().detail()).isEqualTo("app, thread \"main\": " + reason + "; details: {\"key\":7}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            always                        | true                  | 1
            alwaysOrUnreachable           | true                  | 1
            alwaysSome                    | false true            | 1
            alwaysGreaterThan             | 2.5 2                 | 1
            alwaysGreaterThanOrEqualTo    | 2 2                   | 1
            alwaysLessThan                | 1.5 2                 | 1
            alwaysLessThanOrEqualTo       | 2 2                   | 1
            reachable                     | -                     | 1
            sometimes                     | true                  | 1
            sometimes                     | false                 | 0
            sometimesAll                  | true true             | 1
            sometimesAll                  | true false            | 0
            sometimesGreaterThan          | 3 2                   | 1
            sometimesGreaterThan          | 2 2                   | 0
            sometimesGreaterThanOrEqualTo | 2 2                   | 1
            sometimesGreaterThanOrEqualTo | 1 2                   | 0
            sometimesLessThan             | 1 2                   | 1
            sometimesLessThan             | 2 2                   | 0
            sometimesLessThanOrEqualTo    | 2 2                   | 1
            sometimesLessThanOrEqualTo    | 3 2                   | 0
            rawAssert                     | Always true hit       | 1
            rawAssert                     | Sometimes true hit    | 1
            rawAssert                     | Sometimes false hit   | 0
            rawAssert                     | Reachability hit must | 1
            rawAssert                     | Always false must     | 0
            rawAssert                     | Reachability          |
            rawGuidance                   | -                     |
            """)
    void other_calls_are_counted_as_reached_or_not(String method, String values, Long reached) {
        Sim sim = run(1, method, values);

        assertThat(sim.violation()).isNull();
        assertThat(machine.log()).startsWith("finished");
        assertThat(sim.warnings()).isEmpty();
        assertThat(Simulator.of(sim).checks().reached().get(NAME)).isEqualTo(reached);
    }

    /** Fails when a new version of the SDK adds a method, which the tests above would then have to cover. */
    @Test
    void the_sdk_has_no_other_assertions() {
        assertThat(Stream.of(Assert.class.getDeclaredMethods())
                        .filter(method -> Modifier.isPublic(method.getModifiers()))
                        .map(Method::getName))
                .hasSize(17);
    }

    @Test
    void events_go_to_the_log_and_the_sdk_writes_no_file() {
        assertThat(run(1, "events", "-").violation()).isNull();
        assertThat(machine.log().lines())
                .startsWith(
                        "[antithesis] event antithesis_setup {\"key\":7}",
                        "[antithesis] event elected {\"key\":7}",
                        "file written: false");
    }

    @Test
    void random_values_follow_the_seed() {
        List<String> logs = Stream.of(1, 1, 2)
                .map(seed -> {
                    assertThat(run(seed, "random", "-").violation()).isNull();
                    return machine.log();
                })
                .toList();

        assertThat(logs.get(0))
                .containsPattern("^-?\\d+ [abc]\n")
                .isEqualTo(logs.get(1))
                .isNotEqualTo(logs.get(2));
    }

    @Test
    void a_killed_process_does_not_assert_in_its_finally_blocks() {
        assertThat(run(1, "finally", "-").violation()).isNull();
        assertThat(machine.log()).isEqualTo("sleeping\n");
    }

    @Test
    void a_failure_is_reported_even_if_the_run_ends_before_its_details_are_formatted() {
        assertThat(run(1, "slow details", "-").violation().check()).isEqualTo(NAME);
    }

    @Test
    void the_sdk_works_in_a_class_loader_of_the_program_and_without_its_native_library() {
        assertThat(run(1, "plugin", "-").violation().check()).isEqualTo(NAME);
    }

    @Test
    void the_report_names_the_source_line_and_the_details() {
        assertThat(SAMPLES.failures("overdraft", "shrink=0"))
                .singleElement()
                .asString()
                .contains("Check \"no overdraft\" failed at " + SourceLines.of(AntithesisSamples.class, "overdraft"))
                .contains("bank, thread \"main\": -10 >= 0 is false; details: {\"account\":\"alice\"}");
    }

    @Test
    void reach_all_includes_the_conditions_of_the_program() {
        assertThat(SAMPLES.failures("no_rich_account"))
                .singleElement()
                .asString()
                .contains("No run reached: an account is rich");
    }

    @ParameterizedTest
    @CsvSource({"server_without_a_large_refund", "client_without_a_large_refund"})
    void an_assertion_that_never_runs_is_unreached(String test) {
        assertThat(SAMPLES.report(test))
                .containsPattern("(?m)No run reached: a refund has a limit, a refund was audited$");
    }

    @Test
    void the_assertions_of_other_tests_are_not_expected() {
        assertThat(SAMPLES.failures("client_with_other_code")).isEmpty();
    }

    @Test
    void a_failed_assertion_in_the_test_method_is_thrown() {
        assertThat(SAMPLES.failures("assertion_in_the_test_method", "shrink=0"))
                .singleElement()
                .asString()
                .contains("Assertion failed at " + SourceLines.of(AntithesisSamples.class, "test method"))
                .contains("the books balance: the condition is false");
    }
}
