package properties;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static properties.Sample.failure;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimProperty;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.Data;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Table;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.BeforeProperty;
import net.jqwik.api.lifecycle.BeforeTry;
import net.jqwik.api.lifecycle.InvokePropertyMethodHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.RegistrarHook;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;
import net.jqwik.time.api.DateTimes;
import net.jqwik.time.api.Dates;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a property in a simulation keeps jqwik's contracts. */
class JqwikContractTest {
    @BeforeEach
    void forgetCalls() {
        Calls.ALL.clear();
    }

    static final class Calls {
        static final List<Object> ALL = new CopyOnWriteArrayList<>();
    }

    static class Tries extends Sample {
        @Property(tries = 10)
        @SimProperty
        void enumerated(Sim sim, @ForAll @IntRange(min = 1, max = 3) int input) {
            Calls.ALL.add(sim.seed());
            Assume.that(input != 1);
            sim.runFor(ofSeconds(1));
        }

        @Property(tries = 10)
        @SimProperty
        @FromData("rows")
        void listed(Sim sim, @ForAll int input) {
            enumerated(sim, input);
        }

        @Data
        Iterable<Tuple.Tuple1<Integer>> rows() {
            return Table.of(2, 3, 4, 5);
        }

        @Property
        @SimProperty
        void configured(Sim sim, @ForAll boolean input) {
            enumerated(sim, 2);
        }

        @Property(tries = 30)
        @SimProperty
        boolean fails_in_a_repetition(Sim sim, @ForAll @IntRange(min = 1, max = 3) int input) {
            sim.runFor(ofSeconds(1));
            return sim.seed() != 20;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"enumerated", "listed"})
    void a_property_with_few_inputs_runs_a_seed_for_each_try(String name) {
        assertThat(failure(Tries.class, name)).isEmpty();
        assertThat(Calls.ALL).isEqualTo(LongStream.rangeClosed(1, 10).boxed().toList());
    }

    @Test
    void the_tries_come_from_the_configuration_by_default() {
        assertThat(failure(Tries.class, "configured", "jqwik.tries.default=7")).isEmpty();
        assertThat(Calls.ALL).hasSize(7);
    }

    @Test
    void a_failure_of_a_repeated_input_has_its_report() {
        assertThat(failure(Tries.class, "fails_in_a_repetition", "shrink=0")).contains("eed 20", "Input:  [2]");
    }

    static class Recording implements AroundTryHook {
        @Override
        public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor next, List<Object> parameters) {
            Calls.ALL.add("hook");
            return next.execute(List.of(parameters.get(0), 7));
        }
    }

    static class Failing implements AroundTryHook {
        @Override
        public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor next, List<Object> parameters) {
            next.execute(parameters);
            throw new AssertionError("an invariant is broken");
        }
    }

    static class Registering implements RegistrarHook {
        @Override
        public void registerHooks(Registrar registrar) {
            registrar.register(Failing.class);
        }
    }

    static class Discarding implements AroundTryHook {
        @Override
        public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor next, List<Object> parameters) {
            TryExecutionResult result = next.execute(parameters);
            return result.throwable().orElse(null) instanceof ArithmeticException
                    ? TryExecutionResult.invalid()
                    : result;
        }
    }

    static class Inspecting implements AroundTryHook {
        @Override
        public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor next, List<Object> parameters) {
            Calls.ALL.add(context.testInstance());
            return next.execute(parameters);
        }

        @Override
        public int aroundTryProximity() {
            return -50;
        }
    }

    static class Invoking implements InvokePropertyMethodHook {
        @Override
        public Object invoke(Method method, Object target, Object... arguments) {
            return false;
        }
    }

    @AddLifecycleHook(value = Recording.class, propagateTo = PropagationMode.DIRECT_DESCENDANTS)
    @AddLifecycleHook(Failing.class) // applies only to the class
    static class Lifecycle extends Sample {
        private final List<String> steps = new ArrayList<>();

        @BeforeProperty
        void configure() {
            steps.add("configured");
        }

        @BeforeProperty
        void announce() {
            Calls.ALL.add("before");
        }

        @BeforeTry
        void prepare(Sim sim) {
            steps.add("seed " + sim.seed());
        }

        @Property(tries = 2)
        @SimProperty
        void property(Sim sim, @ForAll @IntRange(min = 1, max = 1) int input) {
            steps.add("input " + input);
            sim.runFor(ofSeconds(1));
        }

        @AfterTry
        void record() {
            Calls.ALL.add(String.join(", ", steps));
        }

        @AfterProperty
        void end() {
            Calls.ALL.add("after");
        }
    }

    @Test
    void each_run_has_its_set_up_and_the_hooks_surround_it() {
        assertThat(failure(Lifecycle.class, "property")).isEmpty();
        assertThat(Calls.ALL)
                .containsExactly(
                        "before",
                        "hook",
                        "configured, seed 1, input 7",
                        "hook",
                        "configured, seed 2, input 7",
                        "after");
    }

    static class Hooks extends Sample {
        @Property(tries = 3)
        @SimProperty
        @AddLifecycleHook(Registering.class)
        void failing(Sim sim, @ForAll int unused) {
            sim.runFor(ofSeconds(1));
        }

        @Property(tries = 6)
        @SimProperty
        @AddLifecycleHook(Discarding.class)
        void discarding(Sim sim, @ForAll @IntRange(max = 2) int divisor) {
            sim.runFor(ofSeconds(2 / divisor));
        }

        @Property(tries = 3)
        @SimProperty
        @AddLifecycleHook(Inspecting.class)
        void inspecting(Sim sim, @ForAll int unused) {}

        @Property(tries = 3)
        @SimProperty
        @AddLifecycleHook(Invoking.class)
        void invoking(Sim sim, @ForAll int unused) {}
    }

    @Test
    void a_hook_decides_the_result_of_a_try() {
        assertThat(failure(Hooks.class, "failing")).contains("an invariant is broken");
        assertThat(failure(Hooks.class, "discarding")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"inspecting", "invoking"})
    void a_hook_that_needs_the_instance_is_rejected(String name) {
        assertThat(failure(Hooks.class, name)).contains("each run of a @SimProperty creates its own instance");
    }

    static class Collecting extends Sample {
        private final List<Integer> lost = new ArrayList<>();

        @Property(tries = 3)
        @SimProperty
        void property(Sim sim, @ForAll int input) {
            lost.add(input);
            sim.runFor(ofSeconds(1));
        }

        @AfterProperty
        void check() {
            assertThat(lost).isEmpty();
        }
    }

    @Test
    void a_final_check_of_the_instance_is_rejected() {
        assertThat(failure(Collecting.class, "property")).contains("the @AfterProperty method check uses the instance");
    }

    static class Values extends Sample {
        @Property(tries = 30, seed = "1")
        @SimProperty
        void of_the_jdk(
                Sim sim,
                @ForAll Duration duration,
                @ForAll Instant instant,
                @ForAll LocalDate date,
                @ForAll LocalTime time,
                @ForAll LocalDateTime dateTime,
                @ForAll OffsetTime offsetTime,
                @ForAll OffsetDateTime offsetDateTime,
                @ForAll ZonedDateTime zoned,
                @ForAll Period period,
                @ForAll Year year,
                @ForAll YearMonth yearMonth,
                @ForAll MonthDay monthDay,
                @ForAll ZoneOffset offset,
                @ForAll @Size(max = 2) List<ZoneId> zones,
                @ForAll TimeZone timeZone,
                @ForAll("dates") Date oldDate,
                @ForAll("calendars") Calendar calendar,
                @ForAll Optional<Duration> optional,
                @ForAll Map.Entry<String, Instant> entry,
                @ForAll @Size(max = 2) Map<LocalDate, Optional<Character>> map,
                @ForAll @Size(max = 2) Set<BigDecimal> numbers) {
            sim.runFor(ofSeconds(1));
        }

        @Provide
        Arbitrary<Date> dates() {
            return DateTimes.instants().map(Date::from);
        }

        @Provide
        Arbitrary<Calendar> calendars() {
            return Dates.datesAsCalendar();
        }
    }

    /** A property is rejected unless each input equals the copy that its run reads from the plan. */
    @Test
    void a_plan_stores_the_value_types_that_jqwik_generates() {
        assertThat(failure(Values.class, "of_the_jdk")).isEmpty();
    }
}
