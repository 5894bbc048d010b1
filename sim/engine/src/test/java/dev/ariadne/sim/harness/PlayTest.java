package dev.ariadne.sim.harness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.process.Booted;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.process.Program;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PlayTest {
    private static final Budget SMALL = new Budget(10_000, 60_000_000_000L);
    private static final Program IDLE = host -> (from, message) -> {};

    private static Sim play(Simulation simulation) {
        return Sim.play(simulation, 7, SMALL, new Trace());
    }

    /** Runs one process for a second. */
    private static Sim playOne(Program program) {
        return play(sim -> {
            sim.start(1, program);
            sim.runFor(Duration.ofSeconds(1));
        });
    }

    @Test
    void processes_run_as_simulated_time_passes() {
        List<Long> ticks = new ArrayList<>();
        Sim played = play(sim -> {
            sim.start(1, host -> ticking(host, () -> ticks.add(sim.world().now())));
            sim.runFor(Duration.ofMillis(35));
        });
        assertThat(played.violation()).isNull();
        assertThat(ticks).hasSize(3);
        assertThat(played.world().now()).isEqualTo(35_000_000);
    }

    @Test
    void first_failed_check_ends_the_run_and_exits_the_simulation() {
        List<String> after = new ArrayList<>();
        Sim played = play(sim -> {
            sim.start(
                    1,
                    host -> ticking(host, () -> sim.always("early", sim.world().now() < 15_000_000, () -> "late")));
            sim.runFor(Duration.ofSeconds(1));
            after.add("came here");
        });
        assertThat(played.violation())
                .extracting(Violation::check, Violation::detail)
                .containsExactly("early", "late");
        assertThat(played.world().now()).isBetween(15_000_000L, 30_000_000L);
        assertThat(Simulator.of(played).checks().where().getStackTrace())
                .anyMatch(f -> f.getClassName().contains("PlayTest"));
        assertThat(after).isEmpty();
    }

    @Test
    void failed_check_between_runs_exits_the_simulation_immediately() {
        List<String> after = new ArrayList<>();
        Sim played = play(sim -> {
            sim.always("at once", false, () -> "now");
            after.add("came here");
        });
        assertThat(played.violation()).isEqualTo(new Violation("at once", 0, "now"));
        assertThat(after).isEmpty();
    }

    @Test
    void uncaught_exception_in_a_process_is_a_violation() {
        IllegalStateException thrown = new IllegalStateException("oops");
        Sim played = playOne(host -> ticking(host, () -> {
            throw thrown;
        }));
        assertThat(played.violation().check()).isEqualTo("Uncaught");
        assertThat(played.violation().detail()).isEqualTo("process 1: " + thrown);
        assertThat(Simulator.of(played).checks().where()).isSameAs(thrown);
    }

    @Test
    void process_may_halt_and_may_fail_to_boot_during_disk_faults() {
        Sim halted = playOne(host -> ticking(host, () -> {
            throw host.halt("enough");
        }));
        Sim failedBoot = playOne(host -> {
            throw new IOException("disk");
        });
        assertThat(halted.violation()).isNull();
        assertThat(failedBoot.violation()).isNull();
    }

    @Test
    void disk_error_during_boot_is_a_violation_after_healing() {
        Sim played = play(sim -> {
            Simulator.of(sim).heal();
            sim.start(2, host -> {
                throw new IOException("disk");
            });
            sim.runFor(Duration.ofSeconds(1));
        });
        assertThat(played.violation().detail()).isEqualTo("process 2 failed to boot: java.io.IOException: disk");
    }

    @Test
    void a_boot_that_fails_for_any_other_reason_is_a_violation() {
        Sim played = playOne(host -> {
            throw new IllegalStateException("code");
        });
        assertThat(played.violation().check()).isEqualTo("Uncaught");
    }

    @Test
    void exception_from_the_simulation_itself_is_a_violation() {
        AssertionError thrown = new AssertionError("expected more");
        Sim played = play(sim -> {
            sim.runFor(Duration.ofSeconds(1));
            throw thrown;
        });
        assertThat(played.violation()).isEqualTo(new Violation("AssertionError", 1_000_000_000, "expected more"));
        assertThat(Simulator.of(played).checks().where()).isSameAs(thrown);
    }

    @Test
    void run_continues_after_a_known_violation() {
        List<String> after = new ArrayList<>();
        Sim played = play(sim -> {
            sim.ignoreViolation("a hole");
            sim.always("log", false, () -> "there is a hole at 3");
            after.add("came here");
            sim.always("log", false, () -> "it is empty");
            after.add("and here");
        });
        assertThat(after).containsExactly("came here");
        assertThat(played.violation()).extracting(Violation::detail).isEqualTo("it is empty");
        assertThat(Simulator.of(played).checks().passedOver()).containsExactly(Map.entry("a hole", 1L));
    }

    @Test
    void run_that_ends_with_a_known_failure_reports_no_violation() {
        List<String> after = new ArrayList<>();
        Sim played = play(sim -> {
            sim.ignoreViolation("a hole");
            after.add("came here");
            throw Simulator.of(sim).fail("a hole");
        });
        assertThat(after).containsExactly("came here");
        assertThat(played.violation()).isNull();
    }

    @Test
    void a_simulation_can_fail_by_itself() {
        assertThat(play(sim -> {
                            throw Simulator.of(sim).fail("no reason");
                        })
                        .violation())
                .isEqualTo(new Violation("fail", 0, "no reason"));
    }

    @Test
    void a_run_that_uses_up_its_events_or_its_time_is_a_violation() {
        Sim busy = playOne(PlayTest::neverIdle);
        assertThat(busy.violation().toString()).contains("Budget", "still running after 10000 events");
        Sim idle = play(sim -> {
            sim.start(1, IDLE);
            sim.runFor(Duration.ofSeconds(59));
            sim.runFor(Duration.ofSeconds(2));
        });
        assertThat(idle.violation().toString()).contains("Budget", "still running after PT1M of simulated time");
        assertThat(idle.world().now()).isEqualTo(60_000_000_000L);
    }

    @Test
    void run_until_returns_whether_the_condition_was_met() {
        List<Boolean> came = new ArrayList<>();
        Sim played = play(sim -> {
            came.add(Simulator.of(sim).runUntil(() -> sim.world().steps() > 2, Duration.ofSeconds(1)));
            sim.start(1, host -> ticking(host, () -> {}));
            came.add(Simulator.of(sim).runUntil(() -> sim.world().steps() > 2, Duration.ofSeconds(1)));
        });
        assertThat(came).containsExactly(false, true);
        assertThat(played.world().steps()).isEqualTo(3);
    }

    @Test
    void random_faults_target_existing_processes_and_are_reported_with_the_picked_values() {
        Sim played = play(sim -> {
            long nodes = sim.pick("nodes", 3, 5);
            assertThat(nodes).isBetween(3L, 5L).isEqualTo(sim.pick("nodes", 3, 5));
            for (int node = 1; node <= nodes; node++) {
                sim.start(node, IDLE);
            }
            Simulator.of(sim).faults(FaultLimits.upTo(2_000_000_000));
            sim.start(9, IDLE);
            sim.runFor(Duration.ofSeconds(2));
            Simulator.of(sim).heal();
            sim.runFor(Duration.ofSeconds(1));
            assertThat(sim.supervisor().processes())
                    .extracting(SimProcess::state)
                    .containsOnly(SimProcess.State.UP);
        });
        assertThat(played.violation()).isNull();
        assertThat(Simulator.of(played).plan().knobs()).containsOnlyKeys("nodes");
        assertThat(Simulator.of(played).plan().faults()).isNotEmpty();
        assertThat(Simulator.of(played).plan().faults().toString()).doesNotContain("node=9");
    }

    @Test
    void network_can_be_configured_not_to_reorder_or_duplicate() {
        int lost = 0;
        for (long seed = 0; seed < 50; seed++) {
            List<Integer> received = new ArrayList<>();
            Sim played = Sim.play(
                    sim -> {
                        sim.start(1, host -> {
                            int[] sent = {0};
                            return ticking(host, () -> host.send(2, new byte[sent[0]++], "m"));
                        });
                        sim.start(2, host -> (from, message) -> received.add(message.length));
                        Simulator.of(sim)
                                .faults(FaultLimits.upTo(3_000_000_000L)
                                        .only(FaultKind.NETWORK, FaultKind.BAD_LINK, FaultKind.CLOG, FaultKind.CUT_LINK)
                                        .withOrder());
                        sim.runFor(Duration.ofSeconds(3));
                        Simulator.of(sim).heal();
                        sim.runFor(Duration.ofSeconds(1));
                    },
                    seed,
                    SMALL,
                    new Trace());
            assertThat(played.violation()).isNull();
            assertThat(received).as("seed %s", seed).isSorted().doesNotHaveDuplicates();
            lost += received.get(received.size() - 1) + 1 - received.size();
        }
        assertThat(lost).isPositive();
    }

    @Test
    void external_plan_is_reported_but_not_executed() {
        Plan plan = new Plan("other", 7, new TreeMap<>(), List.of(new TimedFault(5, new Fault.Restart(1))), List.of());
        Sim played = play(sim -> {
            Simulator.of(sim).planned(plan);
            sim.runFor(Duration.ofSeconds(1));
        });
        assertThat(played.violation()).isNull();
        assertThat(Simulator.of(played).plan()).isEqualTo(plan);
    }

    @Test
    void buggify_points_fire_until_all_is_healed() {
        List<Boolean> before = new ArrayList<>();
        List<Boolean> after = new ArrayList<>();
        for (long seed = 0; seed < 20; seed++) {
            Sim.play(
                    sim -> {
                        List<Boolean> asked = new ArrayList<>();
                        sim.start(1, host -> ticking(host, () -> asked.add(host.buggify("point"))));
                        sim.runFor(Duration.ofSeconds(1));
                        before.addAll(asked);
                        asked.clear();
                        Simulator.of(sim).heal();
                        sim.runFor(Duration.ofSeconds(1));
                        after.addAll(asked);
                    },
                    seed,
                    SMALL,
                    new Trace());
        }
        assertThat(before).contains(true, false);
        assertThat(after).isNotEmpty().containsOnly(false);
    }

    @Test
    void notes_appear_in_the_trace_and_attachments_are_kept() {
        List<String> story = new ArrayList<>();
        Sim played = Sim.play(
                sim -> {
                    sim.attach("history", () -> "to be continued");
                    sim.runFor(Duration.ofMillis(1_234));
                    sim.note("here we are");
                },
                7,
                SMALL,
                new Trace(story::add));
        assertThat(Simulator.of(played).notes()).containsExactly("1,234.000 ms  here we are");
        assertThat(story).anyMatch(line -> line.contains("note") && line.endsWith("here we are"));
        assertThat(Simulator.of(played).attachments().get("history").get()).isEqualTo("to be continued");
    }

    /** Runs an action every ten milliseconds. */
    static Booted ticking(Host host, Runnable action) {
        Runnable tick = new Runnable() {
            @Override
            public void run() {
                host.after(10_000_000, this);
                action.run();
            }
        };
        host.after(10_000_000, tick);
        return (from, message) -> {};
    }

    private static Booted neverIdle(Host host) {
        host.after(0, () -> neverIdle(host));
        return (from, message) -> {};
    }
}
