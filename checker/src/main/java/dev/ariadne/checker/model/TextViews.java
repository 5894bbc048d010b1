package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Projects a string onto some of the pieces that were written to it. If the history has puts, a leading marker stands
 * for all omitted pieces, so that a non-empty string never looks empty. Text that was read but never written counts as
 * one more piece.
 */
final class TextViews implements Views<String> {
    private static final String OTHERS = "…";

    private final TextModel whole;

    /**
     * The pieces that were written. Invariant: none is a prefix of another, so a string has at most one decomposition.
     */
    private final Set<String> pieces;

    private final Set<Integer> lengths = new TreeSet<>();

    /**
     * Whether omitted pieces leave a marker. A history without puts needs no marker, so its projection is append-only
     * and easier to check.
     */
    private final boolean showsOthers;

    /** Caches the decomposition of each string. */
    private final Map<String, Decomposition> made = new LinkedHashMap<>();

    /** Maps a piece to the most recently read string that begins with that piece. */
    private final Map<String, Row> rows = new LinkedHashMap<>();

    private TextViews(TextModel whole, Set<String> pieces, boolean showsOthers) {
        this.whole = whole;
        this.pieces = pieces;
        this.showsOthers = showsOthers;
        pieces.forEach(piece -> lengths.add(piece.length()));
    }

    /** Returns null if a string could be decomposed into the written pieces in more than one way. */
    static @Nullable TextViews of(TextModel whole, Collection<Operation> operations) {
        TreeSet<String> pieces = new TreeSet<>();
        pieces.add(whole.initial());
        boolean puts = false;
        for (Operation operation : operations) {
            TextModel.Edit edit = whole.edit(operation);
            String written = written(edit);
            puts |= edit.puts() != null;
            if (written != null) {
                pieces.add(written);
            }
        }
        pieces.remove("");
        String before = null;
        for (String piece : pieces) {
            if ((before != null && piece.startsWith(before)) || piece.contains(OTHERS)) {
                return null;
            }
            before = piece;
        }
        return new TextViews(whole, pieces, puts);
    }

    private static @Nullable String written(TextModel.Edit edit) {
        return edit.puts() == null ? edit.appends() : edit.puts();
    }

    @Override
    public Collection<String> elements(Operation operation) {
        TextModel.Edit edit = whole.edit(operation);
        String text = edit.sees() == null ? written(edit) : edit.sees();
        return text == null ? List.of() : made(text).pieces();
    }

    @Override
    public Model<String> model(Set<?> elements) {
        boolean isSeen = whole.initial().isEmpty() || elements.contains(whole.initial());
        String initial = isSeen ? whole.initial() : others(true);
        return showsOthers ? new MarkedProjection(initial, whole) : new AppendOnlyProjection(initial, whole);
    }

    private String others(boolean are) {
        return are && showsOthers ? OTHERS : "";
    }

    @Override
    public @Nullable Operation operation(Operation operation, Set<?> elements) {
        TextModel.Edit edit = whole.edit(operation);
        if (edit.sees() != null) {
            Decomposition text = made(edit.sees());
            List<String> seen = text.only(elements);
            return operation.ended(Outcome.OK, others(seen.size() < text.count) + String.join("", seen));
        }
        String written = written(edit);
        boolean isSeen = written == null || written.isEmpty() || elements.contains(written);
        return isSeen ? operation : showsOthers ? operation.asking(OTHERS).ended(operation.outcome(), null) : null;
    }

    /** The model of a projected string with a marker for omitted pieces. */
    private record MarkedProjection(String initial, TextModel whole) implements Model<String> {
        @Override
        public @Nullable String step(String state, Operation operation) {
            TextModel.Edit edit = whole.edit(operation);
            if (!OTHERS.equals(edit.appends())) {
                return edit.step(state);
            }
            return state.startsWith(OTHERS) ? state : OTHERS + state;
        }

        @Override
        public boolean readOnly(Operation operation) {
            return whole.readOnly(operation);
        }
    }

    /** The model of a projected, append-only string without a marker. */
    private record AppendOnlyProjection(String initial, TextModel whole) implements TextModel {
        @Override
        public Edit edit(Operation operation) {
            return whole.edit(operation);
        }
    }

    private Decomposition made(String text) {
        return made.computeIfAbsent(text, this::read);
    }

    /** Decomposes a string into pieces. If one string is a prefix of another, both share one {@link Row}. */
    private Decomposition read(String text) {
        String first = String.valueOf(pieceAt(text, 0));
        Row row = rows.get(first);
        if (row == null || !(row.text.startsWith(text) || text.startsWith(row.text))) {
            row = new Row();
            rows.put(first, row);
        }
        int end = extend(row, text);
        int count = row.countTo(text.length());
        if (end == text.length() && count >= 0) {
            return new Decomposition(row, count);
        }
        Row alone = new Row();
        String rest = text.substring(extend(alone, text));
        alone.add(rest.contains(OTHERS) ? OTHERS + rest : rest); // add a marker that cannot occur in a real string
        return new Decomposition(alone, alone.pieces.size());
    }

    /**
     * Extends a row with the following pieces of a longer string. Returns the offset up to which the string consists of
     * pieces.
     */
    private int extend(Row row, String text) {
        if (text.length() <= row.text.length()) {
            return text.length();
        }
        int at = row.text.length();
        for (String next = pieceAt(text, at); next != null; next = pieceAt(text, at)) {
            row.add(next);
            at += next.length();
        }
        row.text = text.substring(0, at);
        return at;
    }

    private @Nullable String pieceAt(String text, int at) {
        for (int length : lengths) {
            if (at + length > text.length()) {
                return null;
            }
            String piece = text.substring(at, at + length);
            if (pieces.contains(piece)) {
                return piece;
            }
        }
        return null;
    }

    /** A sequence of pieces that was observed in one or more strings. */
    private static final class Row {
        String text = "";
        final List<String> pieces = new ArrayList<>();

        /** The end offset of each piece. */
        private final List<Integer> ends = new ArrayList<>();

        /** The indices at which each piece occurs, in ascending order. */
        final Map<String, List<Integer>> places = new LinkedHashMap<>();

        void add(String piece) {
            places.computeIfAbsent(piece, unused -> new ArrayList<>()).add(pieces.size());
            ends.add((ends.isEmpty() ? 0 : ends.get(ends.size() - 1)) + piece.length());
            pieces.add(piece);
        }

        /** Returns the number of pieces before an offset, or a negative number if the offset is inside a piece. */
        int countTo(int end) {
            int last = Collections.binarySearch(ends, end);
            return end == 0 ? 0 : last < 0 ? -1 : last + 1;
        }
    }

    /** A string that has been split into pieces. It consists of the first {@code count} pieces of a {@link Row}. */
    private record Decomposition(Row row, int count) {
        List<String> pieces() {
            return row.pieces.subList(0, count);
        }

        /** Returns the pieces that are in {@code elements}, in order. */
        List<String> only(Set<?> elements) {
            List<Integer> places = new ArrayList<>();
            for (Object element : elements) {
                for (int place : row.places.getOrDefault(element, List.of())) {
                    if (place < count) {
                        places.add(place);
                    }
                }
            }
            Collections.sort(places);
            return places.stream().map(row.pieces::get).toList();
        }
    }
}
