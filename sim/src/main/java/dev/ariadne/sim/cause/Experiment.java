package dev.ariadne.sim.cause;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.observe.CodePath;
import dev.ariadne.sim.story.Cause;
import dev.ariadne.sim.story.InjectedFault;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The variants of a failing run in which one fault is removed, moved or shortened, and their results. */
@Internal
public final class Experiment {
    private static final double NECESSITY_MIN = 0.8;

    /** The facts and patterns of a variant. They are kept instead of the variant's chronicle, which is large. */
    private record Variant(boolean fails, boolean hasAllSteps, Set<String> facts, List<Pattern> patterns) {}

    /**
     * A finding of {@link Patterns}, reduced to the kinds and source lines of its activities. A step that happens twice differs from a single one. For
     * a late request, only an overtaking request with other data counts as the second.
     */
    private record Pattern(Cause.Kind kind, Set<String> steps) {
        static Pattern of(Cause cause) {
            Map<String, Activity> first = new TreeMap<>();
            for (Activity activity : cause.activities()) {
                String step = activity.kind() + activity.origin().line();
                Activity earlier = first.putIfAbsent(step, activity);
                if (earlier != null
                        && (cause.kind() != Cause.Kind.LATE_REQUEST
                                || !Excerpts.payload(earlier.text()).equals(Excerpts.payload(activity.text())))) {
                    first.put(step + " again", activity);
                }
            }
            return new Pattern(cause.kind(), new TreeSet<>(first.keySet()));
        }
    }

    /** A passing variant, with a title such as "Without the fault". */
    public record PassingRun(String title, Chronicle chronicle) {}

    final InjectedFault fault;
    private final List<Variant> variants = new ArrayList<>();
    HitWindow window = HitWindow.UNKNOWN;

    /** A sentence about the durations for which the fault causes the failure; null if its duration does not matter. */
    @Nullable
    String threshold;

    private long shortestFailureEnd = Long.MAX_VALUE;
    private PassingRun nearest;

    /** The passing variant with the longest shortened fault, or null if the duration does not matter. It differs from the failure in nothing else. */
    private @Nullable Variant control;

    /** The passing variant with a kill instead of the power loss, or null. It differs from the failure only in the data that the disk has kept. */
    private @Nullable Variant killed;

    /** The run without the fault. */
    final Chronicle undisturbed;

    /** @param undisturbed the passing run without the fault */
    public Experiment(InjectedFault fault, Chronicle undisturbed) {
        this.fault = fault;
        this.undisturbed = undisturbed;
        add(undisturbed, fault.time(), false);
        nearest = new PassingRun("Without the fault at " + Sentences.seconds(fault.time()), undisturbed);
    }

    /** Adds a variant, which has failed in the same way as the original run, or has passed. The time is that of the variant's fault. */
    public void add(Chronicle run, long time, boolean fails) {
        variants.add(new Variant(
                fails,
                run.attachments(CodePath.class).stream().allMatch(CodePath::isComplete),
                new TreeSet<>(FactFinder.keys(run, fault.at(time))),
                Patterns.inVariant(run).stream().map(Pattern::of).distinct().toList()));
    }

    public void setWindow(HitWindow found) {
        window = found;
    }

    /** Records that the run passes with one duration of the fault and fails with a longer one. The latest passing variant has the first duration. */
    public void setThreshold(long passingNanos, long failingNanos) {
        control = Lists.reverse(variants).stream()
                .filter(variant -> !variant.fails)
                .findFirst()
                .orElse(null);
        shortestFailureEnd = fault.time() + failingNanos;
        threshold = "the run passes if the fault lasts " + Sentences.duration(passingNanos) + ", and fails from "
                + Sentences.duration(failingNanos) + " on";
    }

    /** Returns whether the shortest fault that causes the failure would have ended before an activity. */
    boolean isAfterShortestFailure(Activity activity) {
        return activity.time() > shortestFailureEnd;
    }

    /** Records that the latest variant has passed with a kill instead of the power loss. */
    public void setPassesWithKill() {
        killed = Iterables.getLast(variants);
    }

    /** Returns a sentence for each property of the fault that the failure needs. */
    Stream<String> conditions() {
        String loss = "the run passes with a kill instead of the power loss";
        return Stream.concat(Stream.ofNullable(killed).map(any -> loss), Stream.ofNullable(threshold));
    }

    /** Has no effect after {@link #setThreshold}, because a slightly shorter fault changes less than a moved one. */
    public void setNearest(PassingRun run) {
        nearest = control == null ? run : nearest;
    }

    /** Returns the passing variant that differs least from the failing run. */
    public PassingRun nearest() {
        return nearest;
    }

    int count(boolean failing) {
        return count(failing, any -> true);
    }

    /** Returns the share of the passing variants that lack a fact, or 0 if the failure does not need it. */
    double support(String key) {
        boolean needsSteps = FactFinder.isBranch(key);
        Predicate<Variant> has = variant -> variant.facts.contains(key) || (needsSteps && !variant.hasAllSteps);
        double necessity = count(true) == 0 ? 1 : (double) count(true, has) / count(true);
        // A variant can do the same damage through a neighbouring call, or to a thread that was idle.
        boolean isOfCall = !needsSteps && !key.startsWith("state ");
        return necessity >= (isOfCall ? NECESSITY_MIN : 1) ? necessity * shareWithout(has) : 0;
    }

    /** Returns whether a fact also occurs if the fault is just too short to cause the failure. It is then a harmless effect of the fault. */
    boolean isHarmless(String key) {
        return control != null && control.facts.contains(key);
    }

    /** Returns whether every failing variant has a fact, although the nearest passing runs lack it. */
    boolean isDecisive(String key) {
        double support = support(key);
        return support == 1
                || (support > 0
                        && control != null
                        && control.hasAllSteps
                        && !isHarmless(key)
                        && !variants.get(0).facts.contains(key));
    }

    /** Returns whether a branch leaves the paths of the passing runs, as opposed to continuing in code that only the failing runs reach. */
    boolean isFork(String branchKey) {
        String start = FactFinder.startOfBranch(branchKey);
        return FactFinder.entersHandler(branchKey)
                || count(
                                false,
                                variant -> variant.facts.stream()
                                        .anyMatch(key -> key.startsWith(start) && !key.equals(branchKey)))
                        > 0;
    }

    /**
     * Like {@link #support(String)}, for a known pattern. A failing variant may show the pattern at other lines. The analyses of requests and pauses
     * miss some occurrences, so for those it suffices that most failing runs show the pattern.
     */
    double support(Cause cause) {
        Pattern pattern = Pattern.of(cause);
        int failing = count(true, variant -> variant.patterns.stream().anyMatch(other -> other.kind == pattern.kind));
        int needed = Patterns.isOftenHarmless(cause) ? (count(true) + 1) / 2 : count(true);
        Predicate<Variant> has = variant -> variant.patterns.stream()
                .anyMatch(other -> other.kind == pattern.kind && other.steps.containsAll(pattern.steps));
        boolean isHarmless = has.test(variants.get(0))
                || (control != null && has.test(control) && (killed == null || has.test(killed)));
        return failing < needed || isHarmless ? 0 : shareWithout(has);
    }

    private double shareWithout(Predicate<Variant> has) {
        return (double) count(false, has.negate()) / count(false);
    }

    private int count(boolean failing, Predicate<Variant> condition) {
        return (int) variants.stream()
                .filter(variant -> variant.fails == failing && condition.test(variant))
                .count();
    }
}
