package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Views;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.AutoEngine;
import dev.ariadne.checker.search.FrontierEngine;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.ObjectVerdict;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The part of an object that explains a violation: either the whole object, or its projection ({@link Views}) onto as
 * few elements as possible. A projection has few states, however large the object is.
 *
 * @param elements the elements in the projection, or empty for the whole object
 * @param operations the projected operations, including failed ones
 * @param event the first completion that no order explains, which is the same as for the whole object
 */
record View<S>(List<?> elements, Model<S> model, List<Operation> operations, int event) {
    /** The step budget for testing one set of elements is the larger of a base amount and an amount per operation. */
    private static final long STEPS_MIN = 100_000;

    private static final long STEPS_EACH = 10;

    /** The total step budget, as a multiple of the budget for testing one set of elements. */
    private static final int QUESTIONS_MAX = 30;

    /** The number of elements that are tried singly. */
    private static final int ALONE_MAX = 24;

    /** The number of the failing operation's own elements that are also tried singly. */
    private static final int OWN_MAX = 4;

    View {
        elements = List.copyOf(elements);
        operations = List.copyOf(operations);
    }

    /**
     * Chooses a view of an object's operations. {@code event} is the first completion that no order explains. Small
     * histories are not projected.
     */
    static <S> View<S> of(Model<S> model, List<Operation> operations, int event) {
        View<S> whole = new View<>(List.of(), model, operations, event);
        return BruteForceCore.isSmall(whole.prefix()) ? whole : whole.narrowed();
    }

    /** Projects this view onto as few elements as possible. */
    View<S> narrowed() {
        Views<S> views = model.views(operations);
        return views == null ? this : new Search<>(this, views).view();
    }

    Prefix prefix() {
        return new Prefix(operations, event);
    }

    /** Searches for the smallest set of elements that shows the violation. */
    private static final class Search<S> {
        private final View<S> whole;
        private final Views<S> views;

        /** The operations invoked before the failing event. */
        private final List<Operation> operations;

        private final long stepsEach;
        private long steps;

        Search(View<S> whole, Views<S> views) {
            this.whole = whole;
            this.views = views;
            this.operations = whole.operations.stream()
                    .filter(operation -> operation.invoked().event() < whole.event)
                    .toList();
            this.stepsEach = Math.max(STEPS_MIN, STEPS_EACH * operations.size());
        }

        View<S> view() {
            List<Object> elements = elements();
            Set<Object> alone = new LinkedHashSet<>(elements.subList(0, Math.min(ALONE_MAX, elements.size())));
            // A very stale read returns only elements that were overwritten long ago.
            Set<Object> own = new LinkedHashSet<>();
            operations.stream()
                    .filter(operation -> operation.deadline() == whole.event)
                    .forEach(operation -> own.addAll(views.elements(operation)));
            elements.stream().filter(own::contains).limit(OWN_MAX).forEach(alone::add);
            for (Object element : alone) {
                if (isEnough(List.of(element))) {
                    return only(List.of(element), whole.operations);
                }
            }
            List<Object> few = new QuickXplain<Object>(this::isEnough, this::isSpent).few(elements);
            return few.size() == elements.size() ? whole : only(few, whole.operations);
        }

        /**
         * Returns all elements, ordered by how likely they are to show the violation. Elements that only the failing
         * operation mentions come first, then elements of recent writes, and then elements of recent reads.
         */
        private List<Object> elements() {
            Set<Object> unheard = new LinkedHashSet<>();
            Set<Object> elements = new LinkedHashSet<>();
            Set<Object> others = new LinkedHashSet<>();
            for (int number = operations.size() - 1; number >= 0; number--) {
                Operation operation = operations.get(number);
                if (operation.outcome() != Outcome.FAIL) {
                    (whole.model.readOnly(operation) ? others : elements).addAll(views.elements(operation));
                    if (operation.deadline() == whole.event) {
                        unheard.addAll(views.elements(operation));
                    }
                }
            }
            for (Operation operation : operations) {
                if (operation.outcome() != Outcome.FAIL && operation.deadline() != whole.event) {
                    views.elements(operation).forEach(unheard::remove);
                }
            }
            Set<Object> all = new LinkedHashSet<>(unheard);
            all.addAll(elements);
            all.addAll(others);
            return new ArrayList<>(all);
        }

        private boolean isSpent() {
            return steps > QUESTIONS_MAX * stepsEach;
        }

        private boolean isEnough(List<Object> elements) {
            if (isSpent()) {
                return false;
            }
            View<S> view = only(elements, operations);
            ObjectVerdict verdict = new AutoEngine().check(view.model, view.operations, Limits.steps(stepsEach));
            steps += verdict.steps();
            if (verdict.answer() == Answer.UNKNOWN && verdict.event().orElseThrow() == whole.event) {
                // A depth-first search reaches the failure quickly, but then retries every order of the earlier events.
                long left = QUESTIONS_MAX * stepsEach - steps;
                verdict = new FrontierEngine().check(view.model, view.operations, Limits.steps(Math.max(1, left / 2)));
                steps += verdict.steps();
            }
            return verdict.answer() == Answer.NOT_LINEARIZABLE
                    && verdict.event().orElseThrow() == whole.event;
        }

        private View<S> only(List<Object> elements, List<Operation> of) {
            Set<Object> seen = new LinkedHashSet<>(elements);
            List<Operation> left = new ArrayList<>();
            for (Operation operation : of) {
                @Nullable Operation view = views.operation(operation, seen);
                if (view != null) {
                    left.add(view);
                }
            }
            return new View<>(elements, views.model(seen), left, whole.event);
        }
    }
}
