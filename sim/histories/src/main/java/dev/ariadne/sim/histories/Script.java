package dev.ariadne.sim.histories;

import dev.ariadne.checker.edn.EdnParser;
import dev.ariadne.sim.harness.HistoryHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides the next operation of one client: those of the given plan, the generated ones until the faults end, and then the final ones. */
final class Script {
    /** The time between two attempts of a final operation, and between two looks at the faults of a client without operations. */
    private static final long WAIT_NANOS = 100_000_000;

    /** @param call null if the client only waits until the time */
    record Step(long at, @Nullable Call call) {}

    private record Draft(long pauseNanos, Call call) {}

    final String client;
    private final Sim sim;
    private final HistoryHarness harness;
    private final FinalCalls finalCalls;
    private final Queue<Step> listed = new ArrayDeque<>();
    private final Queue<Draft> drafts = new ArrayDeque<>();
    private final Queue<Step> round = new ArrayDeque<>();

    /** The final operations that have not succeeded yet; null until the first of them is due. */
    private @Nullable Queue<Call> remaining;

    private boolean hasRead;
    private boolean isOver;
    private @Nullable Call current;
    private @Nullable Throwable lastFailure;

    Script(Sim sim, String client, FinalCalls finalCalls) {
        this.sim = sim;
        this.client = client;
        this.finalCalls = finalCalls;
        harness = HistoryHarness.of(sim);
        List<TimedOperation> lines = harness.listedFor(client);
        // A parser has large caches, so all lines share one.
        EdnParser parser = new EdnParser(
                "the plan",
                lines.stream()
                        .map(line -> "[" + line.operation().substring(client.length()) + "]")
                        .collect(Collectors.joining("\n")));
        for (TimedOperation line : lines) {
            try {
                listed.add(new Step(line.at(), Call.of(parser.next() instanceof List<?> words ? words : List.of())));
            } catch (IllegalArgumentException e) {
                throw harness.rejectPlan("The operation '" + line.operation() + "' is malformed. " + e.getMessage());
            }
        }
        finalCalls.addReader();
    }

    /** Adds a generated operation, which starts the given time after the end of the previous one. */
    void add(long pauseNanos, Call call) {
        if (harness.generatesFrom() < Long.MAX_VALUE) {
            drafts.add(new Draft(pauseNanos, call));
        }
    }

    /** Gives the next generated operations one time, so that they form a round. */
    void listDrafts(int count, long pauseNanos) {
        for (int i = 0; i < count && !drafts.isEmpty(); i++) {
            listed.add(new Step(
                    Math.max(sim.world().now(), harness.generatesFrom()) + pauseNanos,
                    drafts.remove().call()));
        }
    }

    /** Returns {@link Long#MAX_VALUE} if no listed operation is left. */
    long nextListedTime() {
        return listed.isEmpty() ? Long.MAX_VALUE : listed.element().at();
    }

    /** Makes the listed operations with the given time the current round, and returns their number. */
    int beginRound(long time) {
        while (nextListedTime() == time) {
            addToPlan(listed.element());
            round.add(listed.remove());
        }
        return round.size();
    }

    /** Returns null at the end of the current round. */
    @Nullable
    Step nextOfRound() {
        return round.poll();
    }

    /** Leaves only the final operations. */
    void endRounds() {
        listed.clear();
        drafts.clear();
    }

    /** Returns the next step, or null if the client has finished. */
    @Nullable
    Step next() {
        long now = sim.world().now();
        Step step;
        if (!listed.isEmpty()) {
            step = listed.remove();
            addToPlan(step);
        } else if (!harness.isUnderLoad() || remaining != null) {
            step = nextFinal(now);
        } else if (drafts.isEmpty()) {
            step = new Step(now + WAIT_NANOS, null);
        } else {
            Draft draft = drafts.remove();
            step = new Step(Math.max(now, harness.generatesFrom()) + draft.pauseNanos(), draft.call());
            addToPlan(step);
        }
        isOver = step == null;
        current = step == null ? null : step.call();
        return step;
    }

    private void addToPlan(Step step) {
        harness.addToPlan(new TimedOperation(step.at(), client + " " + step.call()));
        finalCalls.addKeyOf(Objects.requireNonNull(step.call()));
    }

    private @Nullable Step nextFinal(long now) {
        if (remaining == null) {
            remaining = new ArrayDeque<>(finalCalls.reads());
        }
        if (remaining.isEmpty() && !hasRead) {
            hasRead = true;
            remaining.addAll(finalCalls.afterReads());
        }
        return remaining.isEmpty() ? null : new Step(now + (lastFailure == null ? 1 : WAIT_NANOS), remaining.element());
    }

    /** @param failure null if the current operation has succeeded */
    void completed(@Nullable Throwable failure) {
        lastFailure = failure;
        if (remaining != null) {
            Call call = remaining.remove();
            if (failure != null) {
                remaining.add(finalCalls.insteadOf(call));
            }
        }
    }

    boolean isOver() {
        return isOver;
    }

    /** Describes an unfinished client, for the end of a message. */
    String describe() {
        return "\n" + client + " waits for " + current + "."
                + (lastFailure == null ? "" : " Its last operation failed with " + lastFailure);
    }
}
