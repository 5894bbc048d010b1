package dev.ariadne.sim.workload.checks;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Comparators;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.ariadne.sim.check.Gap;
import dev.ariadne.sim.effects.compare.Learned;
import dev.ariadne.sim.effects.rows.KnownResponses;
import dev.ariadne.sim.effects.rows.KnownResponses.Position;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Operation.Outcome;
import dev.ariadne.sim.effects.rows.Request;
import dev.ariadne.sim.effects.rows.ResponseForm;
import dev.ariadne.sim.effects.rows.ResponseForm.Resemblance;
import dev.ariadne.sim.effects.rows.Responses;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.OperationIds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Decides whether a response with the status of a success acknowledges its request. It does so only if its body resembles a success without faults.
 * Any other response is <em>unusual</em>, and its request may or may not have taken effect. The hooks must be disabled for all methods.
 *
 * <p>A success can also change its form for a reason that the samples have not shown, such as the size of the data. A <em>streak</em> of unusual
 * responses therefore counts as successes if the run has had no fault, or if their rows are right after the recovery.
 */
public final class Acknowledgements {
    private static final String UNUSUAL = " with an unusual body";

    /** A shorter streak could consist of errors that have followed their commits by chance. */
    private static final int STREAK = 3;

    private final Load load;
    private final KnownResponses known = new KnownResponses();
    private List<Request> requests = List.of();
    private boolean isLearning = true;

    /** The steps of the unusual responses, and the operations whose tail begins with such a response. */
    private final Multiset<Integer> unusualSteps = TreeMultiset.create();

    private final List<Operation> interrupted = new ArrayList<>();

    /** For each step, those operations since its last success. */
    private final ListMultimap<Integer, Operation> streaks = ArrayListMultimap.create();

    public enum Verdict {
        SUCCESS,
        /** The service claims that an earlier attempt has taken effect. It may use the same body for an error, so wrong data causes a further retry. */
        REPETITION,
        /** The response is unusual, but so close to a success that the test's expectations apply to it. */
        DOUBT,
        ERROR;

        public boolean isUnusual() {
            return this == DOUBT || this == ERROR;
        }
    }

    Acknowledgements(Load load) {
        this.load = load;
    }

    /** Ends a learning run. */
    void saveIn(Learned learned) {
        learned.responses.known.learn(known);
    }

    /** Ends the requests that precede the check, whose responses show the values that are constant in this run. */
    void beginCheck(Learned learned, List<Request> declared, List<String> ignored) {
        known.learn(learned.responses.known);
        requests = learned.responses.classify(declared);
        isLearning = false;
        for (int step = 0; step < requests.size(); step++) {
            String body = requests.get(step).name() + ".body";
            for (String name : ignored) {
                if (name.startsWith(body + "/")) {
                    known.formsOf(step, any -> true).forEach(form -> form.ignore(name.substring(body.length())));
                }
            }
        }
    }

    /**
     * Corrects the outcome of an attempt, which its status alone has decided so far.
     *
     * @param isExpected whether the body has the content that the test expects, which makes even an unusual body an acknowledgement
     */
    public Verdict apply(Operation operation, Attempt attempt, boolean isExpected) {
        Verdict verdict = isLearning || !Responses.isSuccess(attempt) ? Verdict.SUCCESS : verdictOf(operation, attempt);
        if (verdict.isUnusual() && isExpected) {
            return Verdict.SUCCESS;
        } else if (verdict == Verdict.REPETITION) {
            attempt.outcome = Outcome.REJECTED;
        } else if (verdict.isUnusual()) {
            attempt.outcome = Outcome.FAILED;
            attempt.result += UNUSUAL;
        }
        return verdict;
    }

    private Verdict verdictOf(Operation operation, Attempt attempt) {
        List<Integer> prefix = Operation.stepsOf(operation.prefix);
        List<Integer> others = new ArrayList<>(Operation.stepsOf(operation.tail));
        boolean isFinalRead = !operation.tail.contains(attempt);
        others.remove(Integer.valueOf(attempt.step));
        List<ResponseForm> possible = known.formsOf(attempt.step, each -> isFinalRead || each.follows(prefix, others));
        String body = bodyOf(operation, attempt);
        if (possible.isEmpty()) {
            return Verdict.SUCCESS;
        } else if (!requests.get(attempt.step).isWrite()) {
            boolean isError = !load.isCalm() && possible.stream().allMatch(form -> form.isReplacedIn(body));
            return isError ? Verdict.ERROR : Verdict.SUCCESS;
        } else if (operation.isRace || load.isCalm()) {
            // Without faults, a small difference is more likely to show wrong data than an error.
            boolean hasChangedItsForm =
                    !operation.isRace && streaks.get(attempt.step).size() >= STREAK;
            return closest(possible, body) != Resemblance.NONE || hasChangedItsForm ? Verdict.SUCCESS : Verdict.ERROR;
        }
        Resemblance toFirst = closest(formsAfter(prefix, attempt), body);
        Resemblance toAny = others.isEmpty() ? toFirst : closest(possible, body);
        if (toFirst == Resemblance.FULL || (toAny == Resemblance.FULL && hasOwnStatus(prefix, attempt))) {
            return Verdict.SUCCESS;
        } else if (toAny == Resemblance.NONE) {
            return Verdict.ERROR;
        }
        boolean isLateRetry = !others.isEmpty() && !load.harness().faultsAreActive();
        return toAny == Resemblance.FULL || isLateRetry ? Verdict.REPETITION : Verdict.DOUBT;
    }

    private List<ResponseForm> formsAfter(List<Integer> prefix, Attempt attempt) {
        return known.formsOf(attempt.step, each -> each.earlier().equals(prefix));
    }

    /** Returns whether the status already marks a repetition, as 200 after 201 does. */
    private boolean hasOwnStatus(List<Integer> prefix, Attempt attempt) {
        return known.formsOf(
                        attempt.step,
                        each -> each.earlier().equals(prefix) && each.result().equals(attempt.result))
                .isEmpty();
    }

    private static Resemblance closest(List<ResponseForm> forms, String body) {
        return forms.stream().map(form -> form.compare(body)).reduce(Resemblance.NONE, Comparators::min);
    }

    private static String bodyOf(Operation operation, Attempt attempt) {
        return OperationIds.replaceIn(attempt.body, operation.id, ResponseForm.ID);
    }

    /** Must be called when an attempt has its last response. */
    void ended(Operation operation, Attempt attempt) {
        boolean isFirst = operation.tail.indexOf(attempt) == 0 && !operation.isRace;
        if (isUnusual(attempt)) {
            unusualSteps.add(attempt.step);
            if (isFirst) {
                interrupted.add(operation);
                streaks.put(attempt.step, operation);
            }
        } else if (Responses.isSuccess(attempt)) {
            if (isFirst) {
                streaks.removeAll(attempt.step);
            }
            // The first operations of a learning run may meet a service that has not completed its start or restart.
            boolean isWarmUp = operation.isPriming && load.harness().effects().isLearning();
            if (load.isCalm() && !operation.isRace && !isWarmUp) {
                learn(operation, attempt, attempt.result);
            }
        }
    }

    private void learn(Operation operation, Attempt attempt, String result) {
        List<Attempt> earlier = operation.attempts().stream()
                .takeWhile(each -> !each.equals(attempt))
                .toList();
        known.learn(new Position(Operation.stepsOf(earlier), attempt.step, result), bodyOf(operation, attempt));
    }

    static boolean isUnusual(Attempt attempt) {
        return attempt.result.endsWith(UNUSUAL);
    }

    /** Returns the latest operations of a streak, if they have all begun their request after the given time and have not repeated it. */
    List<Operation> streakOf(int step, long sinceNanos) {
        List<Operation> streak = streaks.get(step).stream()
                .filter(operation -> operation.tail.size() == 1 && operation.tail.get(0).startNanos >= sinceNanos)
                .toList();
        return streak.size() < STREAK ? List.of() : streak.subList(streak.size() - STREAK, streak.size());
    }

    /** Returns whether the unusual response of an operation still has most of the constants of a success. */
    boolean isCloseToSuccess(Operation operation) {
        Attempt attempt = operation.tail.get(0);
        return closest(formsAfter(Operation.stepsOf(operation.prefix), attempt), bodyOf(operation, attempt))
                != Resemblance.NONE;
    }

    /** Learns that the responses of a streak are successes. Earlier responses of that form become acknowledgements, because their writes must not be lost. */
    void accept(List<Operation> streak) {
        streak.forEach(operation -> learn(operation, operation.tail.get(0), usualResultOf(operation.tail.get(0))));
        for (Operation operation : List.copyOf(interrupted)) {
            Attempt attempt = operation.tail.get(0);
            List<ResponseForm> forms = formsAfter(Operation.stepsOf(operation.prefix), attempt);
            if (closest(forms, bodyOf(operation, attempt)) == Resemblance.FULL) {
                attempt.outcome = Outcome.ACKNOWLEDGED;
                attempt.result = usualResultOf(attempt);
                unusualSteps.remove(attempt.step);
                interrupted.remove(operation);
                streaks.remove(attempt.step, operation);
            }
        }
    }

    private static String usualResultOf(Attempt attempt) {
        return attempt.result.replace(UNUSUAL, "");
    }

    /** Counts the unusual responses since the previous call, for the list "Not checked". */
    void reportGaps() {
        unusualSteps.forEachEntry(
                (step, count) -> reportGap(load, count, requests.get(step).name()));
        unusualSteps.clear();
    }

    /** The list adds up the counts of all runs. */
    public static void reportGap(Load load, int count, String request) {
        String key = "unusual responses of " + load.name() + " to " + request;
        LongFunction<String> wording = total -> "the outcome of " + Quantities.count(total, "response") + " to "
                + request + ", because the status was that of a success but the body was not";
        load.harness().alarms().remarks.add(Gap.counting(Gap.Kind.UNOBSERVED_DATA, key, count, wording));
    }
}
