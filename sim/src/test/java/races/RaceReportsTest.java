package races;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.workload.Concurrently;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import searching.Launches;

@Tag("live")
@Tag("rotated")
class RaceReportsTest {
    private static final String IGNORES_RACES = "races.ignored";
    private static final String IS_HARMFUL = "races.harmful";

    private final Launches samples = new Launches(Samples.class);

    static final class Sessions {
        private final Map<String, String> byId = new HashMap<>();
        private int requests;

        void open(String id, Object writeLock, Object readLock) {
            requests++;
            synchronized (writeLock) {
                byId.put(id, id);
            }
            synchronized (readLock) {
                assertThat(byId.get(id)).isEqualTo(id);
            }
        }
    }

    public static final class Server {
        public static void main(String[] arguments) throws Exception {
            new Orderings().unlockedGet();
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    public static final class Registry {
        private static final Map<String, String> NAMES = new HashMap<>();

        public static void main(String[] arguments) throws Exception {
            boolean isHarmful = Boolean.parseBoolean(arguments[0]);
            Concurrently.run(() -> NAMES.put("a", "b"), () -> {
                Thread.sleep(500);
                System.out.println(isHarmful ? NAMES.get("a") : NAMES.size());
            });
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @SimTest(seeds = 2)
        void helper_of_the_test(Sim sim) {
            sim.client("app", () -> new Orderings().unlockedGet());
            sim.run();
        }

        @SimTest(seeds = 2)
        void server(Sim sim) {
            sim.server("server", Server.class);
            sim.client("app", () -> Thread.sleep(2_000));
            sim.run();
        }

        @SimTest(seeds = 2)
        void server_with_known_bug(Sim sim) {
            sim.server("server", Server.class);
            sim.client("app", () -> Thread.sleep(2_000));
            if (Boolean.getBoolean(IGNORES_RACES)) {
                sim.accept(GenericCheck.DATA_RACE, "The race stands for a later change of the server.");
            }
            sim.run();
            assertThat(sim.seed()).as("known bug").isOdd();
        }

        @SimTest(seeds = 2, strict = true)
        void registry(Sim sim) {
            sim.server("server", Registry.class, System.getProperty(IS_HARMFUL, "false"));
            sim.client("app", () -> Thread.sleep(2_000));
            sim.run();
        }

        @SimTest(seeds = 1)
        void requested(Sim sim) {
            sim.failOn(GenericCheck.DATA_RACE);
            sim.ignoreViolation("Orderings.total:");
            sim.client("app", () -> {
                new Orderings().staticField();
                new Orderings().field();
            });
            sim.run();
        }

        @SimTest(seeds = 2, ownCode = "com.google.common.collect")
        void program(Sim sim) {
            sim.client("app", () -> {
                Multiset<String> words = HashMultiset.create();
                Concurrently.run(() -> words.add("a"), () -> {
                    Thread.sleep(500);
                    words.add("b");
                });
            });
            sim.run();
        }

        @SimTest(seeds = 10, sweep = false)
        void sessions(Sim sim) {
            openSessions(sim, 0);
        }

        @SimTest(seeds = 2)
        void sessions_with_locked_put(Sim sim) {
            openSessions(sim, 1);
        }

        @SimTest(seeds = 2)
        void sessions_with_both_locks(Sim sim) {
            openSessions(sim, 2);
        }

        private static void openSessions(Sim sim, int locks) {
            sim.client("app", () -> {
                for (int round = 0; round < 5; round++) {
                    Sessions all = new Sessions();
                    Concurrently.run(
                            () -> all.open("a", locks > 0 ? all : "a", locks > 1 ? all : "a"),
                            () -> all.open("q", locks > 0 ? all : "q", locks > 1 ? all : "q"));
                    assertThat(all.byId).hasSize(2);
                    assertThat(all.requests).isPositive();
                }
            });
            sim.run();
        }
    }

    @Test
    void race_in_test_code_fails_only_a_strict_test() {
        assertThat(samples.failures("helper_of_the_test")).isEmpty();
        assertThat(samples.report("helper_of_the_test", "strict=true"))
                .containsSubsequence(
                        "Orderings.map (HashMap)",
                        "sim.ignoreViolation",
                        "calls put",
                        "at races.Orderings",
                        "calls get",
                        "at races.Orderings");
    }

    @Test
    void same_race_in_a_server_fails_any_test() {
        assertThat(samples.report("server")).startsWith("Data race").contains("Orderings.map (HashMap)");
    }

    @Test
    void accepted_failure_of_the_sampled_run_does_not_hide_a_race(@TempDir Path top) {
        System.setProperty(IGNORES_RACES, "true");
        try {
            assertThat(samples.failures("server_with_known_bug", "top=" + top, "accept=true"))
                    .isEmpty();
            assertThat(samples.failures("server_with_known_bug", "top=" + top)).isEmpty();
        } finally {
            System.clearProperty(IGNORES_RACES);
        }
        assertThat(samples.report("server_with_known_bug", "top=" + top))
                .startsWith("Data race")
                .contains("The two accesses");
    }

    @Test
    void accepted_harmless_race_does_not_hide_a_harmful_race_on_the_same_field(@TempDir Path top) throws IOException {
        assertThat(samples.failures("registry", "top=" + top, "accept=true")).isEmpty();
        assertThat(samples.summary("registry")).containsPattern("accepted +\\S+ +Data race: .*NAMES");

        System.setProperty(IS_HARMFUL, "true");
        try {
            assertThat(samples.report("registry", "top=" + top, "shrink=0"))
                    .startsWith("Data race")
                    .contains("calls get");
        } finally {
            System.clearProperty(IS_HARMFUL);
        }
    }

    @Test
    void requested_check_fails_at_a_race_that_is_not_accepted() {
        assertThat(samples.report("requested"))
                .startsWith("Data race")
                .contains("Orderings.value", "The two accesses")
                .doesNotContain("Orderings.total");
    }

    @Test
    void race_on_a_hash_map_fails_the_test_and_its_replays() {
        String report = samples.report("program");

        assertThat(report).contains("backingMap (HashMap)");
        assertThat(samples.report("program", "plan=" + find("-Dsim.verify=(\\S+plan)", report)))
                .startsWith("Data race");
        assertThat(samples.report("program", "seed=2")).startsWith("Data race");
    }

    @Test
    void only_a_race_on_the_data_of_the_failure_prevents_a_verification() {
        String verify = "verify=" + find("-Dsim.verify=(\\S+plan)", samples.report("sessions", "failures=1"));

        assertThat(samples.report("sessions_with_locked_put", verify))
                .startsWith("The fix is not verified")
                .contains("Sessions.byId (HashMap)")
                .doesNotContain("Sessions.requests");
        assertThat(samples.failures("sessions_with_both_locks", verify)).isEmpty();
    }
}
