package dev.ariadne.sim.story;

import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains a race in terms of the thread switches of a planned schedule. Shrinking has already reduced the switches to those that the failure needs.
 */
final class Races {
    /** Shrinking has shown that the switches matter, so only a deadlock ranks higher. */
    private static final int SCORE = 280;

    /** In a run with faults, a switch may be needed only because it changes where a fault hits. Most explanations of a fault rank higher. */
    private static final int SCORE_WITH_FAULTS = 50;

    private static final int ROWS_MAX = 12;

    private final Evidence run;

    /** The holds, wake-ups and steps. Threads that only repeat another thread's hold are left out. */
    private final List<Activity> steps = new ArrayList<>();

    private int similarThreads;

    /** A step of another thread that uses the same field or lock as a held thread. */
    private record Conflict(Activity hold, Activity other) {}

    private record ThreadId(int machine, long number) {
        static ThreadId of(Activity activity) {
            return new ThreadId(activity.machine(), activity.id());
        }
    }

    private Races(Evidence run) {
        this.run = run;
    }

    static List<Cause> find(Evidence run) {
        Races races = new Races(run);
        races.collect(run.activities().stream()
                .filter(activity -> activity.kind().isOfSchedule())
                .toList());
        return races.steps.isEmpty() ? List.of() : List.of(races.cause());
    }

    private void collect(List<Activity> all) {
        Map<String, ThreadId> firstHeld = new LinkedHashMap<>();
        Map<ThreadId, Activity> last = new LinkedHashMap<>();
        Set<ThreadId> shown = new LinkedHashSet<>();
        Set<ThreadId> similar = new LinkedHashSet<>();
        for (Activity hold : all) {
            if (hold.kind() == Kind.HOLD) {
                ThreadId thread = ThreadId.of(hold);
                ThreadId first = firstHeld.putIfAbsent(hold.origin().line() + hold.text(), thread);
                (first == null ? shown : similar).add(thread);
            }
        }
        similar.removeAll(shown);
        if (similar.size() < 3) {
            similar.clear();
        }
        similarThreads = similar.size();
        for (Activity step : all) {
            Activity previous = last.put(ThreadId.of(step), step);
            // The step before a hold may already have been recorded during the hold of another thread.
            if (!similar.contains(ThreadId.of(step)) && !isRepetition(previous, step)) {
                steps.add(step);
            }
        }
    }

    private static boolean isRepetition(@Nullable Activity previous, Activity step) {
        return previous != null
                && previous.kind() == step.kind()
                && previous.text().equals(step.text())
                && previous.origin().equals(step.origin());
    }

    private Cause cause() {
        List<Activity> switches =
                steps.stream().filter(step -> step.kind() != Kind.STEP).toList();
        Optional<Activity> wakeUp = switches.stream()
                .filter(step -> step.kind() == Kind.SPURIOUS_WAKE_UP)
                .findFirst();
        Optional<Conflict> conflict = switches.stream().flatMap(this::conflicts).findFirst();
        Activity main = wakeUp.or(() -> conflict.map(Conflict::hold)).orElse(switches.get(0));
        List<String> details = new ArrayList<>();
        String summary;
        if (wakeUp.isPresent()) {
            summary = "Spurious wake-up on " + run.name(main.machine()) + ": the wait of " + thread(main) + " at "
                    + main.origin().line() + " returned without a notification.";
            details.add("Java permits this, so a wait belongs in a loop that checks its condition.");
        } else if (conflict.isPresent()) {
            Activity other = conflict.get().other();
            summary = "Race on " + other.target() + " in " + run.name(main.machine()) + ": " + step(other) + ", before "
                    + step(main) + ".";
        } else {
            summary = "Race in " + run.name(main.machine()) + ": the failure needs a delay before " + step(main) + ".";
            details.add(
                    "If the test only depends on exact times, call sim.holdThreads(Duration.ZERO), or use -Dsim.all=fast.");
        }
        boolean hasFaults = run.disruptions.faultCount() > 0;
        if (hasFaults) {
            details.add("The switches may matter only because they change where a fault hits.");
        }
        List<Activity> rows = rows(main, conflict);
        if (rows.stream().filter(switches::contains).count() < switches.size()) {
            details.add("The table shows only some of the " + switches.size() + " thread switches.");
        }
        if (similarThreads > 0) {
            details.add("The table omits " + similarThreads + " more threads that are held at the same lines.");
        }
        return new Cause(
                Cause.Kind.RACE,
                main.machine(),
                main.time(),
                summary,
                details,
                rows,
                hasFaults ? SCORE_WITH_FAULTS : SCORE,
                rows.size() > 1 ? table(main, rows) : null);
    }

    /** Returns the conflicts that occur during a hold. Conflicts with the delayed step come first, followed by conflicts with the step before it. */
    private Stream<Conflict> conflicts(Activity hold) {
        int at = steps.indexOf(hold);
        List<Activity> others = steps.subList(at + 1, steps.size()).stream()
                .takeWhile(step -> !isOfSameThread(step, hold))
                .filter(step -> step.kind() == Kind.STEP && step.machine() == hold.machine())
                .toList();
        return Stream.concat(Stream.of(hold), stepBefore(hold).stream())
                .flatMap(own -> others.stream().filter(other -> conflict(own, other)))
                .map(other -> new Conflict(hold, other));
    }

    private Optional<Activity> stepBefore(Activity hold) {
        return steps.subList(0, steps.indexOf(hold)).stream()
                .filter(step -> isOfSameThread(step, hold))
                .reduce((earlier, later) -> later);
    }

    private static boolean conflict(Activity one, Activity other) {
        return one.target().equals(other.target()) && !(isRead(one) && isRead(other));
    }

    private static boolean isRead(Activity step) {
        return step.text().startsWith("reads ");
    }

    private static boolean isOfSameThread(Activity one, Activity other) {
        return ThreadId.of(one).equals(ThreadId.of(other));
    }

    /** Selects the steps around the main switch for the table. If there is a conflict, only steps on the same field or lock are selected. */
    private List<Activity> rows(Activity main, Optional<Conflict> conflict) {
        Set<String> targets = new LinkedHashSet<>(List.of(main.target()));
        conflict.ifPresent(found -> targets.add(found.other().target()));
        stepBefore(main).ifPresent(step -> targets.add(step.target()));
        List<Activity> rows = steps.stream()
                .filter(step -> conflict.isEmpty()
                        || step.kind() != Kind.STEP
                        || isOfSameThread(step, main)
                        || targets.contains(step.target()))
                .toList();
        int from = Math.max(0, Math.min(rows.indexOf(main) - ROWS_MAX / 3, rows.size() - ROWS_MAX));
        return rows.subList(from, Math.min(rows.size(), from + ROWS_MAX));
    }

    private SideBySide table(Activity main, List<Activity> rows) {
        List<String> others = rows.stream()
                .filter(step -> !isOfSameThread(step, main))
                .map(step -> threadOn(step, main))
                .distinct()
                .toList();
        List<SideBySide.Step> cells = new ArrayList<>();
        for (Activity step : rows) {
            boolean isLeft = isOfSameThread(step, main);
            String actor = isLeft || others.size() == 1 ? "" : threadOn(step, main) + " ";
            cells.add(new SideBySide.Step(
                    step.time(), isLeft, actor + action(step), step.origin().line()));
        }
        return new SideBySide(thread(main), others.size() == 1 ? others.get(0) : "other threads", cells);
    }

    private static String action(Activity step) {
        if (step.kind() != Kind.HOLD) {
            return step.description();
        }
        String stop = step.position() == 0 ? "is preempted" : "is held for " + Sentences.duration(step.position());
        return stop + " before it " + step.text();
    }

    private String threadOn(Activity step, Activity main) {
        return thread(step) + (step.machine() == main.machine() ? "" : " on " + run.name(step.machine()));
    }

    private static String thread(Activity step) {
        return "thread \"" + step.origin().thread() + "\"";
    }

    private static String step(Activity step) {
        return thread(step) + " " + step.text() + " at " + step.origin().line();
    }
}
