package dev.ariadne.sim.engine.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.KeptData;
import dev.ariadne.sim.world.Origin;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Investigates written chronicles, in which a client sends one request. A predicate decides the result of each variant, so no machine runs. */
class InvestigationTest {
    private static final long MILLI = 1_000_000;
    private static final int CLIENT = 1;
    private static final int SERVER = 2;
    private static final TimedFault RESET = new TimedFault(4 * MILLI + 500, new Fault.Reset(CLIENT, SERVER));

    private final List<Reruns.Detail> details = new ArrayList<>();
    private boolean areRunsSlow;
    private boolean anyChangeRemovesFailure;

    private static void add(Trace trace, long millis, int machine, Kind kind, String target, long id, String text) {
        Origin origin =
                new Origin("main", List.of(new StackTraceElement("Shop", "run", "Shop.java", (int) millis)), false);
        int peer = kind.category() == Activity.Category.NETWORK ? CLIENT + SERVER - machine : 0;
        trace.add(
                millis * MILLI,
                machine,
                origin,
                kind,
                target,
                peer,
                id,
                0,
                kind == Kind.DISCONNECT ? 0 : text.length(),
                text);
    }

    private static void request(Trace trace, long millis, boolean isAnswered) {
        add(trace, millis, CLIENT, Kind.CONNECT, "shop:80", millis, "");
        add(trace, millis + 1, CLIENT, Kind.REQUEST, "shop:80", millis, "pay");
        add(trace, millis + 2, SERVER, Kind.RECEIVE, "app:1", millis, "pay");
        add(trace, millis + 3, SERVER, Kind.RESPONSE, "app:1", millis, "paid");
        add(
                trace,
                millis + 4,
                CLIENT,
                isAnswered ? Kind.RECEIVE : Kind.DISCONNECT,
                "shop:80",
                millis,
                isAnswered ? "paid" : "Connection reset");
    }

    @Test
    void last_log_lines_of_wrong_data_omit_the_boot() {
        Chronicle chronicle = new Chronicle();
        Trace trace = new Trace(chronicle);
        add(trace, 1, SERVER, Kind.LOG, "out", 0, "Welcome to the shop");
        add(trace, 7, SERVER, Kind.LOG, "out", 0, "stock=-1");
        var parts = new WrongData.Parts(List.of(), List.of(), List.of());
        trace.attach(new WrongData("wrong", List.of(), List.of(), List.of(), List.of(), 5 * MILLI, parts));
        trace.tellViolation(20 * MILLI, 0, "Wrong data", "wrong");

        assertThat(new Differences(chronicle, (name, file) -> Optional.empty())
                        .events()
                        .lines())
                .singleElement()
                .asString()
                .contains("stock=-1");
    }

    private static Chronicle run(boolean fails) {
        Chronicle chronicle = new Chronicle();
        Trace trace = new Trace(chronicle);
        request(trace, 1, !fails);
        add(trace, 6, SERVER, Kind.LOG, "err", 0, "WARN cache has " + (fails ? 1 : 2) + " entries");
        if (fails) {
            request(trace, 7, true);
            add(trace, 12, SERVER, Kind.LOG, "err", 0, "WARN negative balance");
            add(trace, 13, SERVER, Kind.LOG, "err", 0, "INFO reconnected");
            trace.tellViolation(20 * MILLI, 0, "Test", "wrong balance");
        }
        return chronicle;
    }

    private Conclusion investigate(
            Chronicle failing, TimedFault fault, Predicate<TimedFault> fails, Predicate<KeptData> passes) {
        Reruns reruns = new Reruns() {
            @Override
            public Rerun with(Detail detail, UnaryOperator<Trace> settings) {
                return result(!passes.test(settings.apply(new Trace()).keptData()));
            }

            @Override
            public Rerun replacing(Detail detail, TimedFault line, List<TimedFault> replacement) {
                details.add(detail);
                return result(replacement.stream().anyMatch(fails));
            }

            @Override
            public boolean failsWithOtherChoicesAfter(long time) {
                return !anyChangeRemovesFailure;
            }

            @Override
            public Optional<Chronicle> eventsOf(TimedFault line, TimedFault replacement) {
                return Optional.of(run(false));
            }

            @Override
            public boolean areSlow() {
                return areRunsSlow;
            }

            private Rerun result(boolean isFailure) {
                return isFailure
                        ? new Rerun(Reruns.Result.FAILS, failing)
                        : new Rerun(Reruns.Result.PASSES, run(false));
            }
        };
        Plan plan = new Plan("test", 1, new TreeMap<>(), List.of(fault), List.of());
        return Investigation.begin(failing, plan, Optional.empty(), reruns, (folder, file) -> Optional.empty())
                .conclude(new AssertionError(), frame -> false);
    }

    private Conclusion investigate(TimedFault fault, Predicate<TimedFault> fails) {
        return investigate(run(true), fault, fails, kept -> false);
    }

    @Test
    void slow_runs_end_with_the_cause_and_only_the_run_without_the_fault_is_traced() {
        areRunsSlow = true;
        assertThat(investigate(RESET, fault -> fault.at() > 3 * MILLI).cause()).isPresent();
        assertThat(details).containsExactly(Reruns.Detail.EVENTS, Reruns.Detail.RESULT, Reruns.Detail.RESULT);
    }

    @Test
    void slow_runs_without_a_cause_are_varied_as_outlines() {
        areRunsSlow = true;
        assertThat(investigate(RESET, fault -> true).cause()).isEmpty();
        assertThat(details).containsOnlyOnce(Reruns.Detail.EVENTS).contains(Reruns.Detail.OUTLINE);
    }

    @Test
    void retry_is_the_cause_if_only_a_lost_response_brings_the_failure() {
        assertThat(investigate(RESET, fault -> fault.at() > 3 * MILLI).cause().map(Cause::kind))
                .contains(Cause.Kind.LOST_RESPONSE);
    }

    @Test
    void harmless_retry_is_not_a_cause() {
        assertThat(Patterns.of(run(true))).extracting(Cause::kind).containsExactly(Cause.Kind.LOST_RESPONSE);
        assertThat(investigate(RESET, fault -> true).cause())
                .as("a lost request fails too")
                .isEmpty();
        TimedFault crash = new TimedFault(RESET.at(), new Fault.Crash(SERVER, Crash.PROCESS_KILL, MILLI));
        assertThat(investigate(crash, fault -> fault.fault() instanceof Fault.Crash)
                        .cause())
                .as("the failure needs another effect of the crash")
                .isEmpty();
    }

    @Test
    void of_two_lost_files_the_cause_names_the_one_that_matters() {
        Chronicle failing = new Chronicle();
        Trace trace = new Trace(failing);
        long millis = 0;
        for (Kind kind : List.of(Kind.WRITE, Kind.LOST_DATA, Kind.READ)) {
            millis++;
            add(trace, millis, SERVER, kind, "orders.db", 1, "order");
            add(trace, millis, SERVER, kind, "stats.db", 2, "count");
        }
        trace.tellViolation(20 * MILLI, 0, "Test", "wrong balance");
        TimedFault loss = new TimedFault(2 * MILLI, new Fault.Crash(SERVER, Crash.POWER_FAILURE, MILLI));
        for (String file : List.of("orders.db", "stats.db")) {
            assertThat(investigate(failing, loss, fault -> true, kept -> kept.covers("/" + file))
                            .cause()
                            .orElseThrow()
                            .summary())
                    .contains("bytes of " + file);
        }
        assertThat(investigate(failing, loss, fault -> true, kept -> false).cause())
                .isEmpty();
        anyChangeRemovesFailure = true;
        assertThat(investigate(failing, loss, fault -> true, kept -> true).cause())
                .as("the control passes too")
                .isEmpty();
    }

    @Test
    void decisive_duration_is_found_within_a_quarter() {
        TimedFault pause = new TimedFault(RESET.at(), new Fault.Pause(SERVER, 65_536 * MILLI));
        assertThat(investigate(pause, fault -> fault.fault().duration().orElse(0) > 2_000 * MILLI)
                        .experiments())
                .contains("  the run passes if the fault lasts 1.72 s, and fails if it lasts 2.05 s");
    }

    @Test
    void only_the_warnings_that_the_passing_run_lacks_are_evidence() {
        assertThat(investigate(RESET, fault -> true).evidence())
                .filteredOn(section -> section.heading().equals("Only in the failing run:"))
                .flatExtracting(Section::lines)
                .containsExactly(" 0.012 s  node 2 logged \"WARN negative balance\" at Shop.java:12");
    }
}
