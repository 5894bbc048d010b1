package dev.ariadne.sim.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.network.LinkQuality;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FaultMixTest {
    private static final List<Integer> NODES = List.of(0, 1, 2);
    private static final FaultLimits LIMITS =
            FaultLimits.upTo(10_000_000_000L).withTargets(List.of("leader")).only(FaultKind.values());

    @Test
    void every_kind_occurs_in_some_runs_and_is_left_out_of_others() {
        for (FaultKind kind : FaultKind.values()) {
            int runs = 0;
            for (long seed = 0; seed < 100; seed++) {
                runs += FaultMix.draw(seed, NODES, limits(List.of(kind), true)).isEmpty() ? 0 : 1;
            }
            assertThat(runs).as(kind.name()).isBetween(20, 80);
        }
    }

    @Test
    void every_built_in_fault_type_is_generated() {
        TreeSet<String> drawn = new TreeSet<>();
        for (long seed = 0; seed < 20; seed++) {
            FaultMix.draw(seed, NODES, LIMITS)
                    .forEach(timed -> drawn.add(timed.fault().getClass().getSimpleName()));
        }
        assertThat(drawn)
                .containsExactlyElementsOf(Arrays.stream(Fault.class.getPermittedSubclasses())
                        // Only Faults generates rollouts and faults at startup steps.
                        .filter(type -> type != Fault.Deploy.class && type != Fault.AtStep.class)
                        // Only the adversary hits single messages, jobs and handlers.
                        .filter(type -> new ProgramFamily().forms().stream().noneMatch(form -> form.type() == type))
                        // Only a varied run advances the date.
                        .filter(type -> type != Fault.AdvanceDate.class)
                        // Only the sweep stalls a connection.
                        .filter(type -> type != Fault.StallConnection.class)
                        // Only a test can define custom faults, and only a run knows its code sites.
                        .filter(type -> !List.of(
                                        Fault.Custom.class,
                                        Fault.AtSite.class,
                                        Fault.Hold.class,
                                        Fault.WakeUp.class,
                                        Fault.StaleRead.class,
                                        Fault.FailedSwap.class)
                                .contains(type))
                        .map(Class::getSimpleName)
                        .sorted()
                        .toList());
    }

    @Test
    void disk_corruption_is_off_by_default() {
        assertThat(FaultLimits.upTo(1).kinds())
                .hasSize(25)
                .doesNotContain(
                        FaultKind.BIT_ROT,
                        FaultKind.MISDIRECTION,
                        FaultKind.WIPE,
                        FaultKind.LATE_DELIVERY,
                        FaultKind.KILL,
                        FaultKind.NEW_ADDRESS,
                        FaultKind.BLACK_HOLE);
    }

    @Test
    void isolate_faults_are_generated_only_if_there_are_targets() {
        FaultLimits wordless = FaultLimits.upTo(LIMITS.untilNanos());
        for (long seed = 0; seed < 20; seed++) {
            assertThat(FaultMix.draw(seed, NODES, wordless)).noneMatch(timed -> timed.fault() instanceof Fault.Isolate);
        }
    }

    @Test
    void omitting_one_kind_does_not_change_the_other_faults() {
        for (long seed = 0; seed < 20; seed++) {
            for (FaultKind left : FaultKind.values()) {
                List<FaultKind> kinds = new ArrayList<>(List.of(FaultKind.values()));
                kinds.remove(left);
                List<TimedFault> some = FaultMix.draw(seed, NODES, limits(kinds, true));
                List<TimedFault> only = FaultMix.draw(seed, NODES, limits(List.of(left), true));
                List<TimedFault> both = new ArrayList<>(some);
                both.addAll(only);
                assertThat(FaultMix.draw(seed, NODES, LIMITS)).containsExactlyInAnyOrderElementsOf(both);
            }
        }
    }

    @Test
    void a_mix_that_omits_no_kinds_has_every_kind_in_every_run() {
        for (long seed = 0; seed < 100; seed++) {
            for (FaultKind kind : FaultKind.values()) {
                assertThat(FaultMix.draw(seed, NODES, limits(List.of(kind), false)))
                        .as("seed %s, %s", seed, kind)
                        .isNotEmpty();
            }
        }
    }

    private static FaultLimits limits(List<FaultKind> kinds, boolean leavesOut) {
        FaultLimits limits = LIMITS.only(kinds.toArray(FaultKind[]::new));
        return leavesOut ? limits : limits.allAtOnce();
    }

    @Test
    void faults_stay_within_their_limits() {
        for (long seed = 0; seed < 100; seed++) {
            List<TimedFault> faults = FaultMix.draw(seed, NODES, LIMITS);
            assertThat(faults).isSortedAccordingTo((a, b) -> Long.compare(a.at(), b.at()));
            for (TimedFault timed : faults) {
                assertThat(timed.fault() instanceof Fault.Restart || timed.at() <= LIMITS.untilNanos())
                        .as("%s", timed)
                        .isTrue();
                if (timed.fault() instanceof Fault.Crash crash) {
                    assertThat(crash.downNanos()).isLessThanOrEqualTo(LIMITS.outageMaxNanos());
                }
            }
        }
    }

    @Test
    void an_ordered_network_gets_the_same_faults_without_duplication_or_reordering() {
        for (long seed = 0; seed < 20; seed++) {
            List<TimedFault> any = FaultMix.draw(seed, NODES, LIMITS);
            List<TimedFault> ordered = FaultMix.draw(seed, NODES, LIMITS.withOrder());
            assertThat(ordered)
                    .extracting(TimedFault::at)
                    .isEqualTo(any.stream().map(TimedFault::at).toList());
            for (TimedFault timed : ordered) {
                LinkQuality quality = timed.fault() instanceof Fault.Network network
                        ? network.quality()
                        : timed.fault() instanceof Fault.BadLink link ? link.quality() : LinkQuality.GOOD.withOrder();
                assertThat(quality.inOrder() && quality.duplicate() == 0).isTrue();
            }
        }
    }

    @Test
    void a_connection_stalls_before_it_is_reset() {
        List<TimedFault> faults = FaultMix.draw(1, NODES, limits(List.of(FaultKind.RESET), false));
        assertThat(faults.stream().filter(timed -> timed.fault() instanceof Fault.Reset))
                .isNotEmpty()
                .allMatch(reset -> faults.stream()
                        .anyMatch(timed -> timed.fault() instanceof Fault.Clog clog
                                && timed.at() <= reset.at()
                                && reset.at() < timed.at() + clog.nanos()));
    }

    @Test
    void a_majority_stays_up_while_members_stop_and_restart() {
        List<Integer> nodes = List.of(1, 2, 3, 4, 5);
        boolean someoneWasAwayOverAnothersAbsence = false;
        for (long seed = 0; seed < 20; seed++) {
            FaultLimits limits = FaultLimits.upTo(LIMITS.untilNanos()).only(FaultKind.STOP);
            List<TimedFault> stops = FaultMix.draw(seed, nodes, limits);
            for (TimedFault one : stops) {
                long at = one.at();
                assertThat(stops.stream().filter(other -> other.at() <= at && at < end(other)))
                        .as("seed %s at %s", seed, at)
                        .hasSizeLessThanOrEqualTo(2);
                someoneWasAwayOverAnothersAbsence |=
                        stops.stream().anyMatch(other -> other.at() < at && end(one) < end(other));
            }
        }
        assertThat(someoneWasAwayOverAnothersAbsence).isTrue();
    }

    private static long end(TimedFault stop) {
        return stop.at() + ((Fault.Stop) stop.fault()).downNanos();
    }

    @Test
    void some_seeds_use_few_kinds_and_some_use_only_graceful_stops() {
        FaultLimits many = LIMITS;
        List<List<FaultKind>> kinds = new ArrayList<>();
        for (long seed = 0; seed < 100; seed++) {
            kinds.add(many.focused(seed).kinds());
        }
        assertThat(kinds).contains(many.kinds(), List.of(FaultKind.STOP));
        assertThat(kinds.stream().filter(some -> some.size() <= 4).count()).isBetween(30L, 70L);
        FaultLimits few = many.only(FaultKind.CRASH, FaultKind.RESET);
        assertThat(LongStream.range(0, 100).mapToObj(few::focused)).containsOnly(few);
    }

    @Test
    void a_single_node_is_never_partitioned() {
        for (long seed = 0; seed < 20; seed++) {
            FaultMix.draw(seed, List.of(5), LIMITS).stream()
                    .map(TimedFault::fault)
                    .forEach(fault -> assertThat(fault).isNotInstanceOf(Fault.Partition.class));
        }
    }
}
