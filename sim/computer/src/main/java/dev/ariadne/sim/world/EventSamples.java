package dev.ariadne.sim.world;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Samples the source lines that cause events, once a run has used half of its limit. The samples do not affect the run. */
@Internal
public final class EventSamples {
    /** Each sample captures a stack. This many take some milliseconds, and give the shares to within a few percent. */
    private static final int SAMPLES = 1_000;

    /** A loop often waits in a helper method, so a sample includes the callers. */
    private static final int FRAMES_MAX = 3;

    private static final int LINES_MAX = 3;
    private static final int PERCENT_MIN = 10;

    private final World world;
    private final Multiset<String> places = LinkedHashMultiset.create();
    private long next = Long.MAX_VALUE;
    private long interval;

    EventSamples(World world) {
        this.world = world;
    }

    public void expectLimit(long events) {
        next = events / 2;
        interval = 1 + events / 2 / SAMPLES;
    }

    /** Returns whether the code that is about to wait, send or set a timer should call {@link #add}. */
    public boolean isDue() {
        return world.steps() >= next;
    }

    /**
     * Adds the user's frames on the current stack.
     *
     * @param actor names the machine or the thread
     * @param started the line that has started the thread. It stands for a thread that waits outside the user's code, as that of a timer does.
     */
    public void add(String actor, Optional<StackTraceElement> started) {
        // An interval that varies cannot stay in step with a loop.
        next = world.steps() + interval / 2 + Math.floorMod(Mixer.mix(world.steps()), interval + 1);
        List<String> lines = Arrays.stream(new Throwable().getStackTrace())
                .takeWhile(frame -> !frame.getClassName().equals(World.class.getName()))
                .filter(frame -> Frames.isOfUser(frame) && frame.getLineNumber() >= 0)
                .map(Origin::line)
                .distinct()
                .limit(FRAMES_MAX)
                .toList();
        places.add(
                lines.isEmpty()
                        ? actor
                                + started.map(line -> ", in a thread that was started at " + Origin.line(line))
                                        .orElse(", outside the program's code")
                        : actor + " at " + String.join(", called from ", lines));
    }

    /** Returns the most frequent places, for the end of a message. */
    public String describe() {
        String lines = places.entrySet().stream()
                .filter(place -> 100 * place.getCount() >= PERCENT_MIN * places.size())
                .sorted(Comparator.comparingInt(place -> -place.getCount()))
                .limit(LINES_MAX)
                .map(place -> "\n  " + 100 * place.getCount() / places.size() + "%: " + place.getElement())
                .collect(Collectors.joining());
        return lines.isEmpty() ? "" : "\nThese places caused the second half of the events:" + lines;
    }
}
