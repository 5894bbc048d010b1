package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.nemesis.EpisodePlan;
import dev.ariadne.sim.nemesis.EpisodePlan.Episode;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.EventKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the episodes of a test. Each episode has its own random streams and begins with fresh clients, so that it behaves much the same if a plan
 * omits earlier episodes or their faults.
 *
 * <p>Servers keep their processes and data. Clients reuse the names and numbers of the previous episode, and {@code Sim.pick} has the same
 * value in all episodes. The limits on events and time apply to the whole seed.
 *
 * <p>A plan lists its episodes with their start times; see {@link EpisodePlan}.
 */
final class Episodes {
    private final Sim sim;
    private final RunSpec spec;
    private final List<Episode> begun = new ArrayList<>();
    private boolean isCalled;

    /** The number of the episode in progress, or 0. It keeps its value when an episode fails. */
    private int current;

    Episodes(Sim sim, RunSpec spec) {
        this.sim = sim;
        this.spec = spec;
    }

    int current() {
        return current;
    }

    int count() {
        return begun.size();
    }

    void run(int count, Runnable body) {
        checkArgument(count >= 1, "The number of episodes must be at least 1, but is %s.", count);
        checkState(!isCalled, "The test has already called sim.episodes. Put all episodes into one call.");
        isCalled = true;
        for (Episode episode : choose(count)) {
            sim.simulator.runOnDriver(() -> begin(episode));
            body.run();
            sim.simulator.runOnDriver(this::end);
        }
    }

    /** Returns the episodes of the given plan, followed by new ones unless the run is a replay. A new episode has the start time 0. */
    private List<Episode> choose(int count) {
        List<Episode> episodes = new ArrayList<>(EpisodePlan.of(spec.given()));
        checkArgument(
                lastNumber(episodes) <= count,
                "The plan runs episode %s, but the test has only %s. Raise the number in sim.episodes, or edit the plan's knob episodes.",
                lastNumber(episodes),
                count);
        episodes.removeIf(episode -> episode.startNanos() > spec.generatesFrom());
        if (episodes.isEmpty() || !(spec.branch() instanceof Branch.Replay)) {
            for (int number = lastNumber(episodes); number < count; number++) {
                episodes.add(new Episode(number + 1, 0));
            }
        }
        return episodes;
    }

    private static int lastNumber(List<Episode> episodes) {
        return episodes.isEmpty() ? 0 : episodes.get(episodes.size() - 1).number();
    }

    private void begin(Episode episode) {
        sim.simulator.participants.awaitReady();
        long start =
                Math.max(episode.startNanos(), EpisodePlan.nextStart(sim.world().now()));
        sim.runFor(Duration.ofNanos(start - sim.world().now()));
        // A planned time is saved unchanged even if the episode starts later, so that all variants of a plan list the
        // same times.
        begun.add(episode.startNanos() == 0 ? new Episode(episode.number(), start) : episode);
        sim.simulator.faults.saveKnob(Knob.EPISODES, EpisodePlan.text(begun));
        current = episode.number();
        sim.world().trace().record(start, EventKind.NOTE, 0, 0, 0, "episode " + current + " begins");
        sim.world().beginEpisode(current);
        sim.supervisor().beginEpisode();
        sim.simulator.schedule().beginEpisode(current);
        sim.buggify().resume();
        sim.simulator.participants.beginEpisode();
    }

    private void end() {
        String unstarted = sim.simulator.participants.unstartedClients();
        if (unstarted != null) {
            throw sim.simulator.stop("Client never started", unstarted);
        }
        sim.simulator.participants.endEpisode();
        current = 0;
    }
}
