package dev.ariadne.scenarios.live;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.report.Core;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks reads against the acknowledged puts of one key. The operations must not overlap. Each read is checked
 * separately, so that the check can continue after a violation.
 */
final class StaleReadHistory {
    private static final long STEPS_MAX = 5_000_000;

    /** Differs from the numbers of the demo's other clients, whose history receives any unexpected violation. */
    private static final long PROCESS = 100;

    /**
     * A read that is not linearizable.
     *
     * @param node the node that served the read
     * @param history all puts of the key, and the read
     * @param core the checker's minimal set of contradicting operations
     */
    record Violation(int node, History history, Core core) {
        /** Returns whether a newer put contradicts the read. Otherwise the read returned a value that no put wrote. */
        boolean isExpected() {
            return core.operations().size() > 1;
        }

        /**
         * Returns this violation with a later linearizable read by another client. That read shows the checker's report
         * whether the newest put has survived.
         */
        Violation withLaterRead(@Nullable String value, long begunNanos, long endNanos) {
            Operation stale = core.failing();
            Moment begun = new Moment(stale.deadline() + 1, begunNanos);
            Moment end = new Moment(stale.deadline() + 2, endNanos);
            List<Operation> all = new ArrayList<>(history.operations());
            all.add(new Operation(PROCESS + 1, stale.key(), "get", null, Outcome.OK, value, begun, end));
            return new Violation(node, new History(all), core);
        }

        /** Returns the core and the put whose value the read returned, oldest first. */
        List<Operation> operations() {
            return Stream.concat(core.suppliers().stream(), core.operations().stream())
                    .sorted(Comparator.comparingInt(Operation::deadline))
                    .toList();
        }

        String describe(Operation operation) {
            return operation.equals(core.failing())
                    ? "get from node " + node + " returned "
                            + (operation.output() == null ? "no value" : operation.output())
                    : "put " + operation.input() + " was acknowledged";
        }

        String text() {
            return (isExpected()
                            ? "expected violation under stale reads: "
                            : "NOT linearizable, and not merely stale: ")
                    + operations().stream().map(this::describe).collect(Collectors.joining(", then "));
        }
    }

    private final String key;
    private final List<Operation> puts = new ArrayList<>();

    StaleReadHistory(String key) {
        this.key = key;
    }

    /** Records an acknowledged put. */
    void put(String value, long begunNanos, long endNanos) {
        puts.add(next("put", value, null, begunNanos, endNanos));
    }

    /** Checks a read that began after the last put. */
    Optional<Violation> checkRead(int node, @Nullable String value, long begunNanos, long endNanos) {
        Operation read = next("get", null, value, begunNanos, endNanos);
        History history =
                new History(Stream.concat(puts.stream(), Stream.of(read)).toList());
        Answer answer = LinearizabilityChecker.check(Models.keyValue(), history, Limits.steps(STEPS_MAX))
                .answer();
        if (answer != Answer.NOT_LINEARIZABLE) {
            return Optional.empty();
        }
        Core core = Core.of(Models.keyValue(), history.operations(), read.deadline(), STEPS_MAX);
        return Optional.of(new Violation(node, history, core));
    }

    private Operation next(
            String function, @Nullable String input, @Nullable String output, long begunNanos, long endNanos) {
        int event = 2 * puts.size();
        return new Operation(
                PROCESS,
                key,
                function,
                input,
                Outcome.OK,
                output,
                new Moment(event, begunNanos),
                new Moment(event + 1, endNanos));
    }
}
