package dev.ariadne.checker.search;

import java.util.Arrays;
import java.util.Comparator;

/** Looks up the written piece that starts at a given offset in a string. */
final class PieceIndex {
    static final int NONE = -1;

    /** The pieces by number. An empty piece is never matched. */
    private final String[] pieces;

    /** The piece numbers in lexicographic order. */
    private final int[] sorted;

    PieceIndex(String[] pieces) {
        this.pieces = pieces;
        Integer[] numbers = new Integer[pieces.length];
        Arrays.setAll(numbers, number -> number);
        Arrays.sort(numbers, Comparator.comparing(number -> pieces[number]));
        int empty = numbers.length > 0 && pieces[numbers[0]].isEmpty() ? 1 : 0;
        sorted = Arrays.stream(numbers, empty, numbers.length)
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /**
     * Returns whether no piece is a prefix of another, so that a string has at most one decomposition. Comparing
     * neighbours suffices, because every piece that sorts between a piece and its prefix also has that prefix.
     */
    boolean readable() {
        for (int i = 1; i < sorted.length; i++) {
            if (pieces[sorted[i]].startsWith(pieces[sorted[i - 1]])) {
                return false;
            }
        }
        return true;
    }

    int length(int piece) {
        return pieces[piece].length();
    }

    /**
     * Returns the piece that starts at {@code from} in {@code text}, or {@code NONE}. The only candidate is the last
     * piece that does not sort after the rest of the text. Any piece that sorted between the matching piece and the
     * text would have the matching piece as a prefix.
     */
    int at(String text, int from) {
        int low = 0;
        int high = sorted.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isAfter(pieces[sorted[middle]], text, from)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low > 0 && text.startsWith(pieces[sorted[low - 1]], from) ? sorted[low - 1] : NONE;
    }

    private static boolean isAfter(String piece, String text, int from) {
        int length = Math.min(piece.length(), text.length() - from);
        for (int i = 0; i < length; i++) {
            int difference = piece.charAt(i) - text.charAt(from + i);
            if (difference != 0) {
                return difference > 0;
            }
        }
        return piece.length() > length;
    }
}
