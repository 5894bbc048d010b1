package services;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.EpisodePlan;
import dev.ariadne.sim.nemesis.EpisodePlan.Episode;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Reseed;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;
import planted.Lines;

/** Checks how episodes run, and how plans describe them. */
@SuppressWarnings("deprecation")
class EpisodesTest {
    private static final long SECOND = 1_000_000_000;

    private final Runs runs = new Runs(EpisodesTest.class);

    /** Each episode notes its clients' names and some random values. */
    static void echo(Sim sim) {
        sim.server("echo", () -> Lines.serve(request -> request)).readyOnPort(Lines.PORT);
        sim.episodes(4, () -> {
            long[] random = new long[1];
            sim.clients(2, client -> {
                assertThat(client.name()).isIn("client1", "client2");
                random[0] += ThreadLocalRandom.current().nextInt();
                while (client.faultsAreActive()) {
                    client.retry(() -> Lines.call("echo", "hello"));
                    Thread.sleep(200);
                }
            });
            sim.run(Faults.of(CRASH, PARTITION).during(ofSeconds(1)));
            sim.note("values " + random[0] + " " + sim.draws("test").nextLong());
        });
        assertThat(sim.<String>call(() -> Lines.call("echo", "done"))).isEqualTo("done");
    }

    private static List<String> values(Sim sim) {
        assertThat(Runs.describe(sim)).isEqualTo("passed");
        return sim.notes().stream()
                .map(note -> note.replaceFirst(".*values", ""))
                .toList();
    }

    @Test
    void plan_replays_all_episodes_exactly() throws IOException {
        Sim seed = runs.seed("echo", 1);
        Sim replay = runs.plan("echo", PlanText.read(PlanText.write(seed.plan())));
        assertThat(values(seed)).hasSize(4).doesNotHaveDuplicates();
        assertThat(replay.world().trace().hash()).isEqualTo(seed.world().trace().hash());
        assertThat(seed.supervisor().processes())
                .as("clients reuse their machines")
                .hasSize(3);
    }

    @Test
    void episode_keeps_its_random_values_when_earlier_ones_are_removed() {
        Sim whole = runs.seed("echo", 1);
        Sim part = runs.plan("echo", EpisodePlan.keep(whole.plan(), List.of(2, 4)));
        assertThat(values(part))
                .containsExactly(values(whole).get(1), values(whole).get(3));
        assertThat(part.world().now()).isLessThan(whole.world().now());
    }

    private static Plan planWith(String episodes, long... faultSeconds) {
        List<TimedFault> faults = Arrays.stream(faultSeconds)
                .mapToObj(second -> new TimedFault(second * SECOND, new Fault.Restart(1)))
                .toList();
        return new Plan("sim", 1, new TreeMap<>(Map.of(Knob.EPISODES.label, episodes)), faults, List.of());
    }

    @Test
    void faults_and_reseeds_move_with_their_episode() {
        Plan plan = planWith("1@1000000000,2@11000000000,3@21000000000", 0, 2, 13, 24)
                .withReseeds(List.of(new Reseed(5 * SECOND, 7), new Reseed(22 * SECOND, 8)));
        Plan part = EpisodePlan.keep(plan, List.of(2, 3));
        assertThat(EpisodePlan.of(part)).containsExactly(new Episode(2, SECOND), new Episode(3, 12 * SECOND));
        assertThat(part.faults()).map(line -> line.at() / SECOND).containsExactly(0L, 3L, 15L);
        assertThat(part.reseeds()).containsExactly(new Reseed(SECOND, 7), new Reseed(13 * SECOND, 8));
        assertThat(EpisodePlan.keep(plan, List.of(1, 2, 3))).isEqualTo(plan);
    }

    @Test
    void plan_with_unusable_episodes_is_rejected() {
        assertThat(Runs.describe(runs.plan("echo", planWith("5@1000000000"))))
                .contains("The plan runs episode 5, but the test has only 4.");
        for (String knob : List.of("2", "2@5,1@6", "1@6,2@5")) {
            assertThat(Runs.describe(runs.plan("echo", planWith(knob)))).contains("Write NUMBER@NANOSECONDS");
        }
    }

    static void noEpisodes(Sim sim) {
        sim.episodes(0, () -> {});
    }

    static void twoCalls(Sim sim) {
        sim.episodes(1, () -> sim.episodes(1, () -> {}));
    }

    static void forgottenRun(Sim sim) {
        sim.episodes(2, () -> sim.client("writer", () -> {}));
    }

    @Test
    void misuse_is_rejected() {
        assertThat(runs.failure("noEpisodes")).contains("The number of episodes must be at least 1, but is 0.");
        assertThat(runs.failure("twoCalls")).contains("The test has already called sim.episodes.");
        assertThat(runs.failure("forgottenRun")).startsWith("Client never started: The code of writer never ran.");
    }
}
