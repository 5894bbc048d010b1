package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A search problem for any model. It calls the model once per pair of state and operation kind, and caches the result.
 * Operations are of the same kind if their key, function, input, success and output are equal, because a model may
 * depend on nothing else.
 */
final class ModelProblem<S> extends Problem {
    /** The parts of an operation on which a model may depend. */
    private record Kind(
            @Nullable Object key,
            String function,
            @Nullable Object input,
            boolean ok,
            @Nullable Object output,
            boolean keyWasMissing) {
        Kind(Operation operation) {
            this(
                    operation.key(),
                    operation.function(),
                    operation.input(),
                    operation.ok(),
                    operation.output(),
                    operation.keyWasMissing());
        }
    }

    private static final long EMPTY = -1;

    private final Model<S> model;
    private final ValueNumbers states = new ValueNumbers();

    /** The kind of each operation. */
    private int[] kinds;

    private final ValueNumbers seen = new ValueNumbers();

    /** One operation of each kind. */
    private Operation[] examples = new Operation[16];

    /** An open-addressing table of (state, kind) pairs. Invariant: at least half of the entries are {@link #EMPTY}. */
    private long[] pairs = new long[64];

    /** The next state for each pair. */
    private int[] answers = new int[64];

    private int asked;

    ModelProblem(Model<S> model, Columns columns) {
        super(columns);
        this.model = model;
        this.kinds = new int[columns.size];
        Arrays.fill(pairs, EMPTY);
        initial = states.of(model.initial());
        for (int operation = 0; operation < columns.size; operation++) {
            fill(operation, columns.operations[operation]);
        }
    }

    @Override
    void set(int number, Operation operation) {
        super.set(number, operation);
        fill(number, operation);
    }

    @Override
    void widen(int capacity) {
        super.widen(capacity);
        kinds = Arrays.copyOf(kinds, capacity);
    }

    private void fill(int number, Operation operation) {
        int kind = seen.of(new Kind(operation));
        kinds[number] = kind;
        if (kind == examples.length) {
            examples = Arrays.copyOf(examples, 2 * kind);
        }
        if (examples[kind] == null) {
            examples[kind] = operation;
        }
        reads[number] = model.readOnly(operation);
        dropped[number] = reads[number] && !operation.ok();
    }

    @Override
    int states() {
        return states.size();
    }

    @Override
    int stateOf(Problem other, int number) {
        return states.of(((ModelProblem<?>) other).states.value(number));
    }

    @Override
    int step(int state, int operation) {
        long pair = ((long) state << 32) | kinds[operation];
        int place = place(pair);
        if (pairs[place] == EMPTY) {
            if (2 * ++asked > pairs.length) {
                grow();
                place = place(pair);
            }
            pairs[place] = pair;
            answers[place] = ask(state, kinds[operation]);
        }
        return answers[place];
    }

    @SuppressWarnings("unchecked") // only the model's states are numbered
    private int ask(int state, int kind) {
        S next = model.step((S) states.value(state), examples[kind]);
        return next == null ? ILLEGAL : states.of(next);
    }

    private int place(long pair) {
        int mask = pairs.length - 1;
        int place = (int) ((pair * 0x9E3779B97F4A7C15L) >>> 40) & mask;
        while (pairs[place] != EMPTY && pairs[place] != pair) {
            place = (place + 1) & mask;
        }
        return place;
    }

    private void grow() {
        long[] before = pairs;
        int[] answersBefore = answers;
        pairs = new long[2 * before.length];
        answers = new int[pairs.length];
        Arrays.fill(pairs, EMPTY);
        for (int i = 0; i < before.length; i++) {
            if (before[i] != EMPTY) {
                int place = place(before[i]);
                pairs[place] = before[i];
                answers[place] = answersBefore[i];
            }
        }
    }

    @Override
    boolean same(int operation, int other) {
        return kinds[operation] == kinds[other];
    }
}
