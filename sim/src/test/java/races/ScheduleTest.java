package races;

import static dev.ariadne.sim.Plays.hash;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.ariadne.sim.Played;
import dev.ariadne.sim.Plays;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanFormatException;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.SiteCoverage;
import dev.ariadne.sim.schedule.Switch;
import dev.ariadne.sim.world.Trace;
import java.io.FileOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks the limits of generated holds, the replay of recorded ones, and faults that are aimed at a code site. */
class ScheduleTest {
    /** Two threads that increment a volatile field and an atomic counter. */
    public static final class Counting {
        private static volatile int count;

        private Counting() {}

        @SuppressWarnings("NonAtomicVolatileUpdate")
        public static void main(String[] args) throws InterruptedException {
            AtomicInteger atomic = new AtomicInteger();
            Runnable work = () -> {
                for (int i = 0; i < 20; i++) {
                    count++;
                    atomic.incrementAndGet();
                }
            };
            Thread other = new Thread(work);
            other.start();
            work.run();
            other.join();
            System.out.println(count);
        }
    }

    /** Two threads that use a cache from a library. */
    public static final class Caching {
        private Caching() {}

        public static void main(String[] args) throws InterruptedException {
            Cache<String, String> cache =
                    CacheBuilder.newBuilder().maximumSize(1).build();
            Thread other = new Thread(() -> cache.put("other", "value"));
            other.start();
            cache.put("main", "value");
            other.join();
        }
    }

    /** Appends three bytes, one at a time, and reports each result. */
    public static final class Appender {
        private Appender() {}

        public static void main(String[] args) throws IOException {
            try (FileOutputStream out = new FileOutputStream("data", true)) {
                for (char letter = 'a'; letter <= 'c'; letter++) {
                    try {
                        out.write(letter);
                    } catch (IOException e) {
                        System.out.println("failed " + letter);
                    }
                }
            }
        }
    }

    private static final Simulation COUNTING = sim -> {
        Played.once(sim, "app", Counting.class);
        sim.runFor(Duration.ofSeconds(1));
    };

    private static List<Switch> holds(Sim sim) {
        return Simulator.of(sim).schedule().switches().stream()
                .filter(made -> made.nanos() > 0)
                .toList();
    }

    @Test
    void recorded_switches_reproduce_the_run_from_a_plan_file() throws PlanFormatException {
        Plays.pass(0, COUNTING);
        int holds = 0;
        for (long seed = 1; seed <= 9; seed++) {
            Sim random = Plays.pass(seed, COUNTING);
            List<Plan> plans = Switches.expansions(
                    Simulator.of(random).plan(), Simulator.of(random).schedule().switches());
            Plan complete = plans.isEmpty()
                    ? Switches.withOnly(Simulator.of(random).plan(), List.of())
                    : plans.get(plans.size() - 1);

            Sim planned = Plays.replay(PlanText.read(PlanText.write(complete)), COUNTING);

            assertThat(hash(planned)).as("seed %d", seed).isEqualTo(hash(random));
            holds += holds(random).size();
        }
        assertThat(holds).isPositive();
    }

    @Test
    void plan_without_the_knob_has_the_switches_of_its_seed() {
        for (long seed = 1; seed <= 3; seed++) {
            Sim replay = Plays.replay(new Plan("sim", seed, new TreeMap<>(), List.of(), List.of()), COUNTING);

            assertThat(Simulator.of(replay).schedule().switches())
                    .isNotEmpty()
                    .isEqualTo(Simulator.of(Sim.play(COUNTING, seed, Budget.USUAL, new Trace()))
                            .schedule()
                            .switches());
        }
    }

    @Test
    void hold_threads_sets_the_longest_hold_and_zero_turns_holds_off() {
        assertThat(longestHold(Duration.ZERO)).isZero();
        assertThat(longestHold(Duration.ofMillis(1))).isBetween(1L, 1_000_000L);
        assertThat(longestHold(Duration.ofMillis(400))).isGreaterThan(16_000_000L);
    }

    private static long longestHold(Duration limit) {
        Simulation limited = sim -> {
            sim.holdThreads(limit);
            COUNTING.run(sim);
        };
        return LongStream.rangeClosed(1, 12)
                .flatMap(seed -> holds(Plays.pass(seed, limited)).stream().mapToLong(Switch::nanos))
                .max()
                .orElse(0);
    }

    @Test
    void focus_gives_a_library_more_holds() {
        assertThat(holdsInGuava(sim -> sim.focusOn("com.google.common"))).isGreaterThan(2 * holdsInGuava(sim -> {}));
    }

    private static long holdsInGuava(Simulation setup) {
        Simulation caching = sim -> {
            setup.run(sim);
            Played.once(sim, "app", Caching.class);
            sim.runFor(Duration.ofSeconds(1));
            assertThat(sim.warnings()).isEmpty();
        };
        return LongStream.rangeClosed(1, 12)
                .boxed()
                .flatMap(seed -> holds(Plays.pass(seed, caching)).stream())
                .filter(hold -> hold.site().startsWith("com.google.common."))
                .count();
    }

    @Test
    void focus_on_a_package_that_never_runs_causes_a_warning() {
        Sim sim = Plays.pass(1, misspelled -> {
            misspelled.focusOn("com.gogle");
            COUNTING.run(misspelled);
        });

        assertThat(sim.warnings()).singleElement().asString().startsWith("focusOn(\"com.gogle\") had no effect");
        assertThatThrownBy(() -> sim.focusOn("com.google.*")).hasMessageContaining("needs a package name");
    }

    @SimTest(seeds = 12)
    void holds_delay_a_correct_client_only_slightly(Sim sim) {
        sim.server("server", RpcClient.Server.class).readyOnPort(7000);
        sim.client("caller", () -> {
            RpcClient client = new RpcClient("server", true);
            long start = System.nanoTime();
            for (int id = 0; id < 30; id++) {
                assertThat(client.call(id)).isEqualTo(id);
            }
            // The calls take about 15 ms, and the holds may add 32 ms and a twentieth.
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofMillis(60));
        });
        sim.run();
    }

    @SimTest(seeds = 6)
    void holds_end_when_faults_end(Sim sim) throws Exception {
        Simulator.of(sim).heal();

        COUNTING.run(sim);

        assertThat(Simulator.of(sim).schedule().coverage()).isNotEmpty();
        assertThat(holds(sim)).isEmpty();
    }

    @SimTest(seeds = 3)
    void busy_wait_on_a_volatile_field_lets_time_pass(Sim sim) {
        sim.client("app", () -> {
            var flag = new Object() {
                volatile boolean isSet;
            };
            new Thread(() -> {
                        LockSupport.parkNanos(200_000_000);
                        flag.isSet = true;
                    })
                    .start();
            long spins = 0;
            while (!flag.isSet) {
                spins++;
            }
            assertThat(spins).isLessThan(5_000_000);
        });
        sim.run();
    }

    @Test
    void crash_at_a_site_hits_the_chosen_pass() {
        Machine machine = appendWith(new Fault.Crash(1, Crash.PROCESS_KILL, 10_000_000));

        assertThat(machine.read("data")).isEqualTo("aabc");
    }

    @Test
    void disk_failure_at_a_site_hits_only_the_chosen_call() {
        Machine machine = appendWith(new Fault.FailDisk(1, DiskCall.WRITE, 1, 1_000_000));

        assertThat(machine.log()).asString().contains("failed b").doesNotContain("failed a", "failed c");
    }

    /** Runs the appender with a fault at its second write. */
    private static Machine appendWith(Fault fault) {
        String site = Simulator.of(Plays.pass(1, sim -> append(sim, List.of()))).schedule().coverage().stream()
                .filter(covered -> covered.use() == SiteCoverage.Use.DISK && covered.passes() == 3)
                .findFirst()
                .orElseThrow()
                .site();
        Machine[] machine = new Machine[1];
        Plays.pass(1, sim -> machine[0] = append(sim, List.of(new TimedFault(0, new Fault.AtSite(1, site, 2, fault)))));
        return machine[0];
    }

    private static Machine append(Sim sim, List<TimedFault> faults) {
        Machine machine = Played.once(sim, "app", Appender.class);
        Simulator.of(sim).faults(faults);
        sim.runFor(Duration.ofSeconds(1));
        return machine;
    }

    @Test
    void unknown_scheduling_is_rejected_by_name() throws PlanFormatException {
        Plan plan = PlanText.read("ariadne-plan 1\nscenario sim\nseed 1\nknob scheduling fair\nend\n");

        assertThatThrownBy(() -> Plays.replay(plan, COUNTING))
                .hasMessage("The knob scheduling must be random or planned, but is 'fair'.");
    }
}
