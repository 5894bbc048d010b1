package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Shrinks a failing plan by delta debugging: it removes operations, faults, knobs and reseeds, first many at a time and then fewer, as long as the
 * remaining plan still fails (Zeller and Hildebrandt, Simplifying and Isolating Failure-Inducing Input, 2002). Random streams are keyed by purpose,
 * so removing one part changes little else. A removed knob takes its default value.
 *
 * <p>Unless the limit on runs is reached first, the result is minimal: removing any single part of it makes the failure disappear.
 */
@Internal
public final class Shrinker {
    private static final int THIN = 64;

    private final Trials runs;
    private int left;

    /** Plans that do not fail. */
    private final Set<Plan> passed = new LinkedHashSet<>();

    private Shrinker(Trials runs, int runsMax) {
        this.runs = runs;
        left = runsMax;
    }

    /**
     * Shrinks a plan.
     *
     * @param fails runs a plan, and returns whether it shows the same failure
     * @param runsMax the maximum number of runs
     * @throws IllegalArgumentException if the plan does not fail
     */
    public static Plan shrink(Plan plan, Predicate<Plan> fails, int runsMax) {
        return shrink(plan, (smaller, next) -> fails.test(smaller), runsMax);
    }

    /** Shrinks a plan, with runs that may start before their results are needed. */
    public static Plan shrink(Plan plan, Trials runs, int runsMax) {
        checkArgument(runs.fails(plan, List.of()), "the plan does not fail");
        Shrinker shrinker = new Shrinker(runs, runsMax);
        Plan smaller = shrinker.thinned(plan);
        Plan before;
        do {
            before = smaller;
            smaller = shrinker.pass(smaller);
        } while (!smaller.equals(before));
        return smaller;
    }

    /**
     * Keeps only an evenly spaced sample of the operations, and then of the faults, if the plan still fails. Many failures need some load but
     * no particular operation, and runs with little load are short.
     */
    private Plan thinned(Plan plan) {
        return thinned(thinned(plan, Kind.OPERATIONS), Kind.FAULTS);
    }

    private Plan thinned(Plan plan, Kind kind) {
        for (int every = THIN; every > 1; every /= 4) {
            if (kind.count(plan) > every) {
                Plan some = kind.every(plan, every);
                if (fails(some, List.of(kind.every(plan, Math.max(1, every / 4))))) {
                    return some;
                }
            }
        }
        return plan;
    }

    /** Removes every part that the plan does not need in order to fail. */
    private Plan pass(Plan plan) {
        Attempt attempt = Attempt.first(plan);
        boolean failed = false;
        while (!attempt.isOver() && left > 0) {
            Attempt ifFailed = attempt.next(true);
            Attempt ifPassed = attempt.next(false);
            List<Plan> next = new ArrayList<>();
            for (Attempt one : failed ? List.of(ifFailed, ifPassed) : List.of(ifPassed, ifFailed)) {
                if (!one.isOver()) {
                    next.add(one.smaller());
                }
            }
            failed = fails(attempt.smaller(), next);
            attempt = failed ? ifFailed : ifPassed;
        }
        return attempt.plan();
    }

    private boolean fails(Plan plan, List<Plan> next) {
        if (left == 0 || passed.contains(plan)) {
            return false;
        }
        left--;
        boolean fails = runs.fails(
                plan, next.stream().filter(one -> !passed.contains(one)).toList());
        if (!fails) {
            passed.add(plan);
        }
        return fails;
    }

    /** The lists in a plan from which parts can be removed. */
    private enum Kind {
        OPERATIONS,
        FAULTS,
        KNOBS,
        RESEEDS;

        int count(Plan plan) {
            return switch (this) {
                case OPERATIONS -> plan.operations().size();
                case FAULTS -> plan.faults().size();
                case KNOBS -> optionalKnobs(plan).size();
                case RESEEDS -> plan.reseeds().size();
            };
        }

        Plan without(Plan plan, int from, int size) {
            return switch (this) {
                case OPERATIONS -> plan.withOperations(without(plan.operations(), from, size));
                case FAULTS -> plan.withFaults(without(plan.faults(), from, size));
                case RESEEDS -> plan.withReseeds(without(plan.reseeds(), from, size));
                case KNOBS -> {
                    TreeMap<String, String> knobs = new TreeMap<>(plan.knobs());
                    optionalKnobs(plan).stream().skip(from).limit(size).forEach(knobs::remove);
                    yield plan.withKnobs(knobs);
                }
            };
        }

        /** Returns the knobs that may be removed. Without one of the others, a run would be different instead of simpler. */
        private static List<String> optionalKnobs(Plan plan) {
            return plan.knobs().keySet().stream()
                    .filter(name -> !Knob.isOfWorkloads(name)
                            && !Knob.FILESYSTEM.matches(name)
                            && !Knob.SCHEDULING.matches(name))
                    .toList();
        }

        Plan every(Plan plan, int count) {
            return this == FAULTS
                    ? plan.withFaults(every(plan.faults(), count))
                    : plan.withOperations(every(plan.operations(), count));
        }

        private static <T> List<T> every(List<T> all, int count) {
            List<T> some = new ArrayList<>();
            for (int i = count - 1; i < all.size(); i += count) {
                some.add(all.get(i));
            }
            return some;
        }

        private static <T> List<T> without(List<T> all, int from, int size) {
            List<T> fewer = new ArrayList<>(all);
            fewer.subList(from, Math.min(from + size, all.size())).clear();
            return fewer;
        }
    }

    /** A round tries to remove each part of one kind and size in turn. */
    private record Round(Kind kind, int size) {}

    /**
     * An attempt to remove one part.
     *
     * @param plan the smallest failing plan so far
     * @param rounds the remaining rounds of this pass, starting with the current one
     * @param from the index at which the part begins
     */
    private record Attempt(Plan plan, List<Round> rounds, int from) {
        /**
         * Alternates between operations and faults, largest parts first, so that a short time limit still shrinks both. Early parts are tried
         * first, because the cause of a failure is usually close to it.
         */
        static Attempt first(Plan plan) {
            List<Round> rounds = new ArrayList<>();
            int operations = plan.operations().size();
            int faults = plan.faults().size();
            while (operations > 0 || faults > 0) {
                rounds.add(new Round(Kind.OPERATIONS, operations));
                rounds.add(new Round(Kind.FAULTS, faults));
                operations /= 2;
                faults /= 2;
            }
            for (int knobs = Kind.KNOBS.count(plan); knobs > 0; knobs /= 2) {
                rounds.add(new Round(Kind.KNOBS, knobs));
            }
            for (int reseeds = plan.reseeds().size(); reseeds > 0; reseeds /= 2) {
                rounds.add(new Round(Kind.RESEEDS, reseeds));
            }
            rounds.removeIf(round -> round.size() == 0);
            return new Attempt(plan, rounds, 0).orNextRound();
        }

        boolean isOver() {
            return rounds.isEmpty();
        }

        Plan smaller() {
            Round round = rounds.get(0);
            return round.kind().without(plan, from, round.size());
        }

        Attempt next(boolean failed) {
            return (failed
                            ? new Attempt(smaller(), rounds, from)
                            : new Attempt(plan, rounds, from + rounds.get(0).size()))
                    .orNextRound();
        }

        private Attempt orNextRound() {
            int over = 0;
            int begin = from;
            while (over < rounds.size() && begin >= rounds.get(over).kind().count(plan)) {
                over++;
                begin = 0;
            }
            return new Attempt(plan, rounds.subList(over, rounds.size()), begin);
        }
    }
}
