package dev.ariadne.sim.machine;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.Variation;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import programs.MachineProbes;

/** Compares a regular run with a varied run for each variation of the network, the clocks and the JVM. */
class VariedMachinesTest {
    private final List<Long> seen = new ArrayList<>();

    /** Returns a simulation of {@link MachineProbes}, which each run must load anew. */
    private Simulation probe(String name, Object... arguments) {
        return sim -> {
            TestClasses classes = TestClasses.of(MachineProbes.class);
            Simulator.of(sim).atEnd(classes::close);
            Class<?> type = classes.find(MachineProbes.class);
            Method method = Stream.of(type.getMethods())
                    .filter(each -> each.getName().equals(name))
                    .findFirst()
                    .orElseThrow();
            ((Simulation) method.invoke(type.getConstructor(List.class).newInstance(seen), arguments)).run(sim);
        };
    }

    private Simulation firstReads(int... writes) {
        return probe("firstReads", (Object) writes);
    }

    private Simulation watchingTheDate(Function<Machine, Faults> faults) {
        return probe("watchingTheDate", faults);
    }

    private List<Long> regular(Simulation simulation) {
        seen.clear();
        Plays.pass(1, simulation);
        return List.copyOf(seen);
    }

    /** Returns the values that the replay of a varied run has seen. */
    private List<Long> varied(Variation variation, Simulation simulation) {
        RunSpec spec = RunSpec.ofSeed(1).withKnobs(Map.of(variation.knob, "true"));
        Sim run = Simulator.play(simulation, spec, Budget.USUAL, new Trace());
        assertThat(run.violation()).isNull();
        seen.clear();
        assertThat(Plays.hash(Plays.replay(Simulator.of(run).plan(), simulation)))
                .isEqualTo(Plays.hash(run));
        return List.copyOf(seen);
    }

    @Test
    void only_a_write_above_the_segment_size_arrives_in_parts() {
        Simulation large = firstReads(1_500);
        assertThat(regular(large)).containsOnly(1_500L);
        assertThat(varied(Variation.SMALL_SEGMENTS, large)).anyMatch(count -> count < 1_500);
        assertThat(varied(Variation.SMALL_SEGMENTS, firstReads(536))).containsOnly(536L);
    }

    @Test
    void small_write_can_arrive_in_parts() {
        Simulation small = firstReads(20);
        assertThat(regular(small)).containsOnly(20L);
        assertThat(varied(Variation.SPLIT_WRITES, small)).contains(20L).anyMatch(count -> count < 20);
    }

    @Test
    void two_writes_can_arrive_in_one_read() {
        Simulation simulation = firstReads(10, 20);
        assertThat(regular(simulation)).containsOnly(10L);
        assertThat(varied(Variation.MERGED_WRITES, simulation)).containsOnly(10L, 30L);
    }

    @Test
    void large_write_is_partial_unless_the_program_has_enlarged_the_buffer() {
        Simulation simulation = probe("largeWrites");
        assertThat(regular(simulation)).containsOnly(100_000L);
        assertThat(varied(Variation.SMALL_SEND_BUFFER, simulation)).containsExactly(87_040L, 100_000L);
    }

    @Test
    void selector_reports_the_same_channels_in_another_order() {
        Simulation simulation = probe("selections");
        List<Long> usual = regular(simulation);
        assertThat(varied(Variation.READY_ORDER, simulation))
                .isNotEqualTo(usual)
                .containsExactlyInAnyOrderElementsOf(usual);
    }

    @Test
    void clock_readings_can_be_equal_but_never_decrease() {
        Simulation simulation = probe("clockReadings");
        assertThat(regular(simulation)).doesNotHaveDuplicates();
        List<Long> readings = varied(Variation.COARSE_CLOCKS, simulation);
        assertThat(readings).isSorted();
        assertThat(readings.stream().distinct()).hasSizeBetween(2, 10);
    }

    @Test
    void sleep_ends_slightly_late() {
        Simulation simulation = probe("shortSleep");
        assertThat(regular(simulation).get(0)).isBetween(1_000L, 1_010L);
        assertThat(varied(Variation.LATE_TIMERS, simulation).get(0)).isBetween(1_050L, 3_010L);
    }

    @Test
    void only_a_power_loss_resets_the_monotonic_clock() {
        assertThat(regular(probe("uptimes", Crash.POWER_FAILURE))).hasSize(2).isSorted();
        assertThat(varied(Variation.UPTIME, probe("uptimes", Crash.PROCESS_KILL)))
                .hasSize(2)
                .isSorted();
        List<Long> readings = varied(Variation.UPTIME, probe("uptimes", Crash.POWER_FAILURE));
        assertThat(readings.get(1)).isPositive().isLessThan(readings.get(0));
    }

    @Test
    void restarted_process_can_have_the_same_id() {
        Simulation simulation = probe("processIds");
        assertThat(regular(simulation)).hasSize(2).doesNotHaveDuplicates();
        assertThat(varied(Variation.SAME_PID, simulation)).containsExactly(7L, 7L);
    }

    @Test
    void clocks_run_through_summer_time_the_end_of_the_year_and_midnight() {
        List<Long> times = varied(Variation.DATES, watchingTheDate(server -> Faults.of(FaultKind.WALL_CLOCK)));
        List<String> crossed = new ArrayList<>();
        for (int i = 1; i < times.size(); i++) {
            ZonedDateTime now = Instant.ofEpochMilli(times.get(i)).atZone(ZoneId.of("Europe/Berlin"));
            if (times.get(i) - times.get(i - 1) < 1_000 && times.get(i) / 3_600_000 != times.get(i - 1) / 3_600_000) {
                crossed.add(now.toLocalDate() + " hour " + now.getHour());
            }
        }
        assertThat(times).isSorted();
        assertThat(crossed)
                .hasSize(5)
                .startsWith("2026-03-29 hour 3", "2026-10-25 hour 2", "2027-01-01 hour 0")
                .endsWith("2027-01-02 hour 0");
    }

    @Test
    void date_advances_only_if_the_faults_permit_it() {
        Faults clocks = Faults.of(FaultKind.WALL_CLOCK);
        long limit = Instant.parse("2026-01-01T00:01:00Z").toEpochMilli();
        assertThat(List.of(
                        regular(watchingTheDate(server -> clocks)),
                        varied(Variation.DATES, watchingTheDate(server -> clocks.lasting(ofSeconds(5)))),
                        varied(Variation.DATES, watchingTheDate(clocks::on)),
                        varied(Variation.DATES, watchingTheDate(server -> Faults.of(FaultKind.PAUSE)))))
                .allSatisfy(times -> assertThat(times.get(69)).isLessThan(limit));
    }

    @Test
    void moved_server_is_reachable_only_under_its_new_address() {
        Simulation simulation = probe("movingServer");
        assertThat(regular(simulation)).containsOnly(1L);
    }
}
