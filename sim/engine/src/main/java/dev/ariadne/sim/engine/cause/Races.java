package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.observe.HeldPass;
import dev.ariadne.sim.observe.MissedWrite;
import dev.ariadne.sim.race.StaleRead;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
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
 * Two accesses are named as a race only if the failure disappears when they are reversed.
 */
public final class Races {
    private static final int ROWS_MAX = 12;
    private static final int CONFLICTING_ROWS_MAX = 4;

    /** The simulated time of a thread's shortest turn. */
    private static final long TURN_NANOS = 1_000;

    /** Each reversal costs several runs. */
    private static final int REVERSALS_MAX = 4;

    /** Repeats the failing run with two accesses in the opposite order. */
    public interface Reversal {
        /**
         * Returns whether the run then passes.
         *
         * @param hold the plan line that delays one of the accesses
         * @param otherNanos the time from the start of the hold to the other access
         */
        boolean changesResult(Fault.Hold hold, long otherNanos);

        /** Returns whether the run passes without its spurious wake-ups, but still fails with further ones. */
        boolean needsWakeUps();

        /** Returns whether the run passes without its stale reads. */
        boolean needsStaleReads();

        /** Like {@link #needsWakeUps}, for the spurious failures of weak compare-and-sets. */
        boolean needsFailedSwaps();

        /** See {@link Reruns#failsWithOtherChoicesAfter}. */
        boolean failsWithOtherChoicesAfter(long time);

        /** Returns whether a hold of the given duration is a stall. */
        boolean isStall(long nanos);
    }

    private final List<HeldPass> passes;
    private final List<MissedWrite> missedWrites;
    private final RunQueries run;

    /** The source line that threw the last uncaught exception, or an empty string. */
    private final String failingLine;

    /** The holds, wake-ups and steps. Threads that only repeat another thread's hold are left out. */
    private final List<Activity> steps = new ArrayList<>();

    private int similarThreads;

    /** A step of another thread that accesses the same object as the delayed step of a hold. At least one of the two steps changes the object. */
    private record Conflict(Activity hold, Activity other) {}

    private record ThreadId(int machine, long number) {
        static ThreadId of(Activity activity) {
            return new ThreadId(activity.machine(), activity.id());
        }
    }

    private Races(Chronicle chronicle) {
        run = new RunQueries(chronicle);
        passes = chronicle.attachments(HeldPass.class);
        missedWrites = chronicle.attachments(MissedWrite.class);
        failingLine = run.activities().stream()
                .filter(activity -> activity.kind() == Kind.UNCAUGHT)
                .map(activity -> activity.origin().line())
                .reduce("", (earlier, later) -> later);
    }

    /** Returns nothing if the run's schedule was not planned. The cause {@linkplain Cause#concernsFailure concerns the failure} if it names a race. */
    public static Optional<Cause> find(Chronicle run, Reversal reversal) {
        Races races = new Races(run);
        races.collect(run.activities().stream()
                .filter(activity -> activity.kind().isOfSchedule())
                .toList());
        return races.steps.isEmpty() ? Optional.empty() : Optional.of(races.cause(reversal));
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
                && previous.origin().withoutCallers().equals(step.origin().withoutCallers());
    }

    private Cause cause(Reversal reversal) {
        List<Activity> switches =
                steps.stream().filter(step -> step.kind() != Kind.STEP).toList();
        Optional<Activity> staleRead = switches.stream()
                .filter(step -> step.kind() == Kind.STALE_READ)
                .reduce((earlier, later) -> later)
                .filter(last -> reversal.needsStaleReads());
        if (staleRead.isPresent()) {
            return ofStaleRead(staleRead.get());
        }
        Optional<Activity> swap = switches.stream()
                .filter(step -> step.kind() == Kind.FAILED_SWAP)
                .findFirst()
                .filter(first -> reversal.needsFailedSwaps());
        if (swap.isPresent()) {
            return ofFailedSwap(swap.get());
        }
        Optional<Activity> wakeUp = switches.stream()
                .filter(step -> step.kind() == Kind.SPURIOUS_WAKE_UP)
                .findFirst()
                .filter(first -> reversal.needsWakeUps() && reversal.failsWithOtherChoicesAfter(first.time()));
        Optional<Conflict> conflict = switches.stream()
                .filter(step -> step.kind() == Kind.HOLD)
                .flatMap(hold -> conflict(hold).stream())
                .sorted(Comparator.comparing((Conflict each) -> isOfFailingStatement(each))
                        .thenComparingInt(each -> each.other().number())
                        .reversed())
                .limit(wakeUp.isPresent() ? 0 : REVERSALS_MAX)
                .filter(each -> !isAmbiguous(each) && isDecisive(each, reversal))
                .findFirst();
        Activity main = wakeUp.or(() -> conflict.map(Conflict::hold))
                .orElseGet(() -> Collections.max(
                        switches, Comparator.comparingLong(Activity::position).thenComparingInt(Activity::number)));
        List<String> details = new ArrayList<>();
        String summary;
        if (wakeUp.isPresent()) {
            summary = "Spurious wake-up on " + run.name(main.machine()) + ": the wait of " + thread(main) + " at "
                    + place(main) + " returned without a notification.";
            details.add("Java permits this, so a wait belongs in a loop that checks its condition.");
        } else if (conflict.isPresent()) {
            Activity other = conflict.get().other();
            String object = hasName(other) ? other.target() : main.target();
            summary = "Race on " + object + " in " + run.name(main.machine()) + ": " + step(other, object) + ", before "
                    + step(main, object) + ".";
            Stream.of(other, main)
                    .filter(access -> access.origin().frames().size() > 2)
                    .forEach(access -> details.add(thread(access) + " was at " + Places.stack(access.origin())));
        } else if (!isNeededDelay(main, switches, reversal)) {
            summary = "The failure depends on the order of the threads in " + run.name(main.machine()) + ".";
        } else if (reversal.isStall(main.position())) {
            summary = "The failure needs a stall of " + Quantities.duration(main.position()) + " in "
                    + run.name(main.machine()) + " before " + step(main) + ".";

        } else {
            summary = "The failure needs a delay in " + run.name(main.machine()) + " before " + step(main) + ".";
            details.add(
                    "If the test only depends on exact times, call sim.holdThreads(Duration.ZERO), or use -Dsim.all=fast.");
        }
        List<Activity> rows = rows(main, conflict);
        if (rows.stream().filter(switches::contains).count() < switches.size()) {
            details.add("The table shows only some of the " + switches.size() + " thread switches.");
        }
        if (similarThreads > 0) {
            details.add("The table omits " + similarThreads + " more threads that are held at the same lines.");
        }
        Cause cause = new Cause(
                Cause.Kind.RACE,
                main.machine(),
                main.time(),
                summary,
                details,
                rows,
                wakeUp.isPresent() || conflict.isPresent(),
                rows.size() > 1 ? table(main, rows) : null);
        return cause.concernsFailure()
                ? cause.confirmedBy(
                        wakeUp.isPresent() ? "no wait ends spuriously" : "Ariadne reverses the two accesses")
                : cause;
    }

    private Cause ofStaleRead(Activity main) {
        StaleRead read = missedWrites.stream()
                .filter(missed -> missed.activity() == main.number())
                .findFirst()
                .orElseThrow()
                .read();
        boolean isWrite = read.kind() == StaleRead.Kind.LOST_WRITE;
        return ofWeakOutcome(
                        main,
                        (isWrite ? "Lost write in " : "Stale read in ") + run.name(main.machine()) + ": " + thread(main)
                                + " " + read.describe(place(main)) + ".",
                        "The Java memory model permits this, because nothing orders the "
                                + (isWrite ? "two writes." : "write before the read."),
                        read.remedy())
                .confirmedBy(isWrite ? "the writes take effect in their order" : "every read returns the latest value");
    }

    private Cause ofFailedSwap(Activity main) {
        return ofWeakOutcome(
                        main,
                        "Spurious failure in " + run.name(main.machine()) + ": the weak compare-and-set of "
                                + thread(main) + " at " + place(main) + " fails, although it finds its expected value.",
                        "Java permits this, and it happens on ARM.",
                        "Repeat the call in a loop, or use compareAndSet or compareAndExchange.")
                .confirmedBy("no compare-and-set fails spuriously");
    }

    private Cause ofWeakOutcome(Activity main, String summary, String... details) {
        List<Activity> rows = rows(main, Optional.empty());
        SideBySide table = rows.size() > 1 ? table(main, rows) : null;
        return new Cause(Cause.Kind.RACE, main.machine(), main.time(), summary, List.of(details), rows, true, table);
    }

    /** Returns the steps of other threads that conflict with the delayed step of a hold, in the order in which they happened. */
    private List<Activity> conflictingSteps(Activity hold) {
        return run.afterOnMachine(hold)
                .filter(step -> step.kind().isOfSchedule())
                .takeWhile(step -> !isOfSameThread(step, hold))
                .filter(step -> step.kind() == Kind.STEP && step.position() == hold.id())
                .toList();
    }

    /**
     * Selects the conflict that explains a hold. A narrowed hold ends directly after the turn that contains the decisive step, so the first step of
     * the last turn is selected, unless the failing statement itself makes a conflicting step.
     */
    private Optional<Conflict> conflict(Activity hold) {
        return conflictingSteps(hold).stream()
                .map(other -> new Conflict(hold, other))
                .max(Comparator.comparing((Conflict each) -> isOfFailingStatement(each.other()))
                        .thenComparingLong(each -> each.other().time())
                        .thenComparingInt(each -> -each.other().number()));
    }

    /**
     * A thread whose hold has ended still waits for its turn. If several threads overtake it then, a shorter hold reverses all their steps at once, so
     * that experiment cannot distinguish the decisive step from a harmless one.
     */
    private boolean isAmbiguous(Conflict conflict) {
        long end = conflict.hold().time() + conflict.hold().position();
        Set<ThreadId> threads = new LinkedHashSet<>();
        return !isOfFailingStatement(conflict.other())
                && conflictingSteps(conflict.hold()).stream()
                        .filter(step -> step.time() >= end - TURN_NANOS && threads.add(ThreadId.of(step)))
                        .anyMatch(first -> !place(first).equals(place(conflict.other())));
    }

    private boolean isDecisive(Conflict conflict, Reversal reversal) {
        Activity hold = conflict.hold();
        return passes.stream()
                        .filter(pass -> pass.activity() == hold.number())
                        .map(pass -> new Fault.Hold(hold.machine(), pass.site(), pass.nth(), hold.position()))
                        .anyMatch(line ->
                                reversal.changesResult(line, conflict.other().time() - hold.time()))
                && reversal.failsWithOtherChoicesAfter(
                        Math.max(conflict.other().time(), hold.time() + hold.position()));
    }

    /** Among many switches, a hold may be needed only because its removal would shift the later ones. */
    private static boolean isNeededDelay(Activity hold, List<Activity> switches, Reversal reversal) {
        return hold.kind() == Kind.HOLD
                && switches.size() <= ROWS_MAX
                && (switches.size() == 1 || reversal.failsWithOtherChoicesAfter(hold.time() + hold.position()));
    }

    private boolean isOfFailingStatement(Conflict conflict) {
        return isOfFailingStatement(conflict.other()) || isOfFailingStatement(conflict.hold());
    }

    private boolean isOfFailingStatement(Activity step) {
        return step.origin().frames().stream().map(Origin::line).anyMatch(failingLine::equals);
    }

    private static boolean isOfSameThread(Activity one, Activity other) {
        return ThreadId.of(one).equals(ThreadId.of(other));
    }

    /** Selects the steps around the main switch for the table. If there is a conflict, other threads show only their switches and conflicting steps. */
    private List<Activity> rows(Activity main, Optional<Conflict> conflict) {
        List<Activity> conflicting = conflict.map(this::stepsNear).orElse(List.of());
        List<Activity> rows = Stream.concat(
                        conflicting.stream(),
                        steps.stream()
                                .filter(step ->
                                        conflict.isEmpty() || step.kind() != Kind.STEP || isOfSameThread(step, main)))
                .sorted(Comparator.comparingInt(Activity::number))
                .toList();
        int from = Math.max(0, Math.min(rows.indexOf(main) - ROWS_MAX / 3, rows.size() - ROWS_MAX));
        return rows.subList(from, Math.min(rows.size(), from + ROWS_MAX));
    }

    /** Returns the selected step of a conflict, and the next few conflicting steps that differ from it and from each other. */
    private List<Activity> stepsNear(Conflict conflict) {
        Set<String> seen = new LinkedHashSet<>();
        return conflictingSteps(conflict.hold()).stream()
                .filter(step -> step.number() >= conflict.other().number() && seen.add(step(step)))
                .limit(CONFLICTING_ROWS_MAX)
                .toList();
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
            cells.add(new SideBySide.Step(step.time(), isLeft, actor + action(step), place(step)));
        }
        return new SideBySide(thread(main), others.size() == 1 ? others.get(0) : "other threads", cells);
    }

    private static String action(Activity step) {
        if (step.kind() != Kind.HOLD) {
            return step.description();
        }
        String stop = step.position() == 0 ? "is preempted" : "is held for " + Quantities.duration(step.position());
        return stop + " before it " + step.text();
    }

    private String threadOn(Activity step, Activity main) {
        return thread(step) + (step.machine() == main.machine() ? "" : " on " + run.name(step.machine()));
    }

    private static String thread(Activity step) {
        return "thread \"" + step.origin().thread() + "\"";
    }

    private static String step(Activity step) {
        return step(step, step.target());
    }

    /** Describes a step. If the step knows only the type of its object, the description uses the given name. */
    private static String step(Activity step, String object) {
        String action =
                hasName(step) ? step.text() : step.text().replace(" " + step.target() + ".", " " + object + ".");
        return thread(step) + " " + action + " at " + place(step);
    }

    /** If the variable of a step is unknown, its target is the name of a type. */
    private static boolean hasName(Activity step) {
        return !step.target().matches("[A-Z].*");
    }

    private static String place(Activity step) {
        StackTraceElement library = step.origin().library();
        return library == null
                ? step.origin().line()
                : Origin.line(library) + " (called from " + step.origin().line() + ")";
    }
}
