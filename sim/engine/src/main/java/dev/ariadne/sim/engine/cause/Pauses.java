package dev.ariadne.sim.engine.cause;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.engine.cause.Disruptions.Pause;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Explains what a paused process did after it resumed, because it may have acted on an expired lease or other outdated state. */
final class Pauses {
    /** Bounds the work for a long run. The latest pauses are examined. */
    private static final int EXAMINED_MAX = 50;

    private static final long IDLE_NANOS = 200_000_000;
    private static final int EFFECTS_MAX = 10;

    private Pauses() {}

    static List<Cause> find(RunQueries run) {
        List<Activity> effects = run.activities().stream()
                .filter(activity -> activity.kind().isEffect())
                .toList();
        List<Cause> found = new ArrayList<>();
        List<Pause> pauses = run.disruptions.pauses();
        for (Pause pause : pauses.subList(Math.max(0, pauses.size() - EXAMINED_MAX), pauses.size())) {
            boolean hasResumed = pause.end() != Long.MAX_VALUE
                    && run.disruptions.since(pause.end(), pause.machine(), EventKind.CRASH).stream()
                            .noneMatch(crash -> crash.time() == pause.end());
            if (hasResumed) {
                found.addAll(outdatedEffects(run, pause, effects));
            }
        }
        return found;
    }

    /**
     * Returns each thread's first effects after the pause that follow an old clock reading. Later effects may already be
     * based on up-to-date knowledge.
     */
    private static List<Cause> outdatedEffects(RunQueries run, Pause pause, List<Activity> effects) {
        Set<String> seen = new TreeSet<>();
        List<Cause> candidates = new ArrayList<>();
        for (Activity effect : effects) {
            if (effect.machine() == pause.machine()
                    && effect.time() >= pause.end()
                    && seen.size() < EFFECTS_MAX
                    && seen.add(effect.kind() + effect.origin().thread())) {
                Activity clock = staleClock(run, pause, effect);
                if (clock != null) {
                    candidates.add(explain(run, pause, effect, clock, effects));
                }
            }
        }
        return candidates;
    }

    /**
     * Returns an effect with which another machine took over during the pause, or null if there is none. That effect has the same role as the given
     * one.
     */
    private static @Nullable Activity takeover(Pause pause, Activity effect, List<Activity> effects) {
        Map<Integer, List<Activity>> byMachine = new TreeMap<>();
        for (Activity other : effects) {
            if (other.machine() != pause.machine() && other.time() <= pause.end() && haveSameRole(effect, other)) {
                byMachine
                        .computeIfAbsent(other.machine(), any -> new ArrayList<>())
                        .add(other);
            }
        }
        for (List<Activity> played : byMachine.values()) {
            int first = Iterables.indexOf(played, other -> other.time() > pause.start());
            if (first == 0 || (first > 0 && endsIdleTime(played, first))) {
                return played.get(first);
            }
        }
        return null;
    }

    /**
     * Returns whether an effect follows a period of inactivity. That distinguishes a machine that has taken over from
     * one that continues at its usual pace.
     */
    private static boolean endsIdleTime(List<Activity> played, int index) {
        long before = played.get(index).time() - played.get(index - 1).time();
        long after = index + 1 < played.size()
                ? played.get(index + 1).time() - played.get(index).time()
                : 0;
        return before >= IDLE_NANOS && before > 2 * after;
    }

    /**
     * Returns whether two effects have the same role, which means that the same code performs them on the same target. The ports of responses are
     * ignored, because they vary.
     */
    private static boolean haveSameRole(Activity one, Activity other) {
        return one.kind() == other.kind()
                && (one.kind() == Kind.RESPONSE
                        ? one.peer() == other.peer()
                        : one.target().equals(other.target()))
                && !one.origin().frames().isEmpty()
                && Places.isSameStack(one, other);
    }

    /** If the effect's thread has not read the clock since before this pause, returns the activity that records this. Otherwise returns null. */
    private static @Nullable Activity staleClock(RunQueries run, Pause pause, Activity effect) {
        Activity previous = effect.number() > 1 ? run.activities().get(effect.number() - 2) : effect;
        boolean isOfThisPause = previous.kind() == Kind.STALE_CLOCK
                && previous.position() <= pause.start()
                && run.disruptions.since(pause.start(), pause.machine(), EventKind.START).stream()
                        .allMatch(start -> start.time() > effect.time());
        return isOfThisPause ? previous : null;
    }

    private static Cause explain(RunQueries run, Pause pause, Activity effect, Activity clock, List<Activity> effects) {
        // Programs with different roles can share the loop that sends their responses.
        Activity takeover = run.places.handlerOf(effect).isPresent() ? null : takeover(pause, effect, effects);
        CauseBuilder builder = new CauseBuilder();
        builder.concernsFailureIf(run.failureQuotes(effect.text()));
        builder.detail("at " + Quantities.seconds(effect.time()) + " it " + run.places.action(effect) + " at "
                + CauseBuilder.where(effect));
        builder.detail(
                "that thread had last read the clock at " + clock.origin().line() + ", at "
                        + Quantities.seconds(clock.position()) + ", before the pause",
                clock);
        if (takeover != null) {
            builder.detail(
                    "during the pause, " + run.name(takeover.machine()) + " took over: at "
                            + Quantities.seconds(takeover.time()) + " it " + run.places.action(takeover)
                            + " from the same line",
                    takeover);
        }

        return builder.cause(
                Cause.Kind.PAUSE,
                effect,
                "The process on " + run.name(pause.machine()) + " was paused for "
                        + Quantities.duration(pause.end() - pause.start()) + " at " + Quantities.seconds(pause.start())
                        + ", and then acted on a time check from before the pause.");
    }
}
