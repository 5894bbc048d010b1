package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.TextModel;
import dev.ariadne.checker.model.TextModel.Edit;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for strings in which every piece is put or appended only once, and no piece is a prefix of another. A
 * string then has a unique decomposition, so a read reveals which pieces it saw and in which order. {@link Chains} then
 * checks these orders against real time. A put starts a chain. If a read shows that a piece was appended after that
 * put, the piece extends the chain.
 *
 * <p>An appended piece that no read saw can go wherever it does not split a chain: after the last read of one chain and
 * before the put that starts the next. It therefore forms its own chain until a read reveals its predecessor. If it is
 * also open or indeterminate, it can be omitted. A put that no read saw can be omitted too, because the pieces appended
 * to it were not seen either and may go elsewhere.
 */
final class AppendZones implements FastPath {
    @Override
    public <S> @Nullable ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
        if (!(model instanceof TextModel texts)) {
            return null;
        }
        Columns columns = new Columns(operations.size());
        if (!columns.addAll(texts, operations)) {
            return null;
        }
        PieceIndex pieces = new PieceIndex(columns.pieces);
        CompletionClock completions = columns.placed.completions();
        if (completions == null || !pieces.readable()) {
            return null;
        }
        return new Sweep(columns, pieces, completions).run(operations, limits);
    }

    private static final class Columns {
        final PlacedOperations placed;

        /** The string that each operation read, or null. */
        final @Nullable String[] seen;

        /** The piece for each value number. */
        String[] pieces = new String[0];

        /** Whether each value was put, as opposed to appended. The initial string counts as put. */
        boolean[] put = new boolean[0];

        private final ValueNumbers values = new ValueNumbers();

        Columns(int size) {
            placed = new PlacedOperations(size);
            seen = new String[size];
        }

        /** Returns false if this fast path does not apply to the operations. */
        boolean addAll(TextModel model, List<Operation> operations) {
            pieces = new String[operations.size() + 1];
            put = new boolean[operations.size() + 1];
            int initial = number(model.initial(), true);
            int number = 0;
            for (Operation operation : operations) {
                if (placed.add(operation)) {
                    Edit edit = model.edit(operation);
                    seen[number] = operation.ok() ? edit.sees() : null;
                    String written = edit.puts() != null ? edit.puts() : edit.appends();
                    if (written != null) {
                        int value = number(written, edit.puts() != null);
                        if (value == initial || !placed.wrote(value)) {
                            return false;
                        }
                    }
                }
                number++;
            }
            pieces = Arrays.copyOf(pieces, values.size());
            return true;
        }

        private int number(String piece, boolean puts) {
            int value = values.of(piece);
            pieces[value] = piece;
            put[value] = puts;
            return value;
        }
    }

    /** Processes the completions in order, and stops at the first one that no order explains. */
    private static final class Sweep {
        private static final int INITIAL = 0;

        private final Columns columns;
        private final PlacedOperations placed;
        private final PieceIndex pieces;
        private final CompletionClock completions;
        private final Chains chains;

        /** For each value that starts a chain, the longest string that was read from that chain. */
        private final @Nullable Text[] texts;

        Sweep(Columns columns, PieceIndex pieces, CompletionClock completions) {
            this.columns = columns;
            this.placed = columns.placed;
            this.pieces = pieces;
            this.completions = completions;
            this.chains = new Chains(columns.pieces.length, completions.size());
            this.texts = new Text[columns.pieces.length];
        }

        ObjectVerdict run(List<Operation> operations, Limits limits) {
            for (int k = 0; k < completions.size(); k++) {
                int number = completions.operation(k);
                String seen = columns.seen[number];
                int value = placed.value(number);
                if (seen != null) {
                    value = lastOf(seen, k);
                    if (value == PieceIndex.NONE) {
                        return placed.notLinearizable(number);
                    }
                    placed.saw(number, value);
                }
                boolean explained = value == PlacedOperations.NOWHERE
                        || (written(value, k) && chains.complete(value, completions.before(number), k));
                if (!explained) {
                    return placed.notLinearizable(number);
                }
            }
            return placed.linearizable(operations, limits, chains::row);
        }

        /** Adds a piece to the order. Returns false if it cannot have been written by the {@code k}-th completion. */
        private boolean written(int value, int k) {
            if (chains.inUse(value)) {
                return true;
            }
            int writer = placed.writer(value);
            if (writer == PlacedOperations.NONE || completions.before(writer) > k) {
                return false;
            }
            chains.begin(value, completions.before(writer));
            return true;
        }

        /**
         * Returns the last piece of a string that the {@code k}-th completion read, or {@code NONE} if the string is
         * impossible.
         */
        private int lastOf(String seen, int k) {
            int first = pieces.length(INITIAL) == 0 && seen.isEmpty() ? INITIAL : pieces.at(seen, 0);
            if (first == PieceIndex.NONE) {
                return PieceIndex.NONE;
            }
            if (!columns.put[first]) {
                if (pieces.length(INITIAL) > 0) {
                    return PieceIndex.NONE;
                }
                first = INITIAL;
            }
            if (!written(first, k)) {
                return PieceIndex.NONE;
            }
            Text known = texts[first];
            if (known == null) {
                known = new Text(first, seen.substring(0, pieces.length(first)));
                texts[first] = known;
            }
            return seen.length() <= known.text.length() ? known.lastOf(seen) : extend(known, seen, k);
        }

        private int extend(Text known, String seen, int k) {
            if (!seen.startsWith(known.text)) {
                return PieceIndex.NONE;
            }
            int from = known.text.length();
            int last = known.last();
            while (from < seen.length()) {
                int next = pieces.at(seen, from);
                boolean fits = next != PieceIndex.NONE
                        && !columns.put[next]
                        && written(next, k)
                        && chains.alone(next)
                        && chains.follow(last, next);
                if (!fits) {
                    return PieceIndex.NONE;
                }
                from += pieces.length(next);
                known.add(next, from);
                last = next;
            }
            known.text = seen;
            return last;
        }
    }

    /** A string and its decomposition into pieces. */
    private static final class Text {
        String text;

        /** The value number of each piece, and its end offset in the string. Invariant: the offsets increase. */
        private int[] numbers = new int[4];

        private int[] ends = new int[4];
        private int size;

        Text(int first, String text) {
            this.text = text;
            add(first, text.length());
        }

        void add(int piece, int end) {
            if (size == numbers.length) {
                numbers = Arrays.copyOf(numbers, 2 * size);
                ends = Arrays.copyOf(ends, 2 * size);
            }
            numbers[size] = piece;
            ends[size++] = end;
        }

        int last() {
            return numbers[size - 1];
        }

        /**
         * Returns the last piece of {@code seen}, or {@code NONE} if it is not a prefix of this string or ends inside a
         * piece.
         */
        int lastOf(String seen) {
            int found = Arrays.binarySearch(ends, 0, size, seen.length());
            return found >= 0 && text.startsWith(seen) ? numbers[found] : PieceIndex.NONE;
        }
    }
}
