package chain;

import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * An immutable copy of a state, which is sent and saved in pieces. It shares its strings with the state, so the event loop can take a snapshot
 * without copying any value.
 */
record Snapshot(long seq, List<Item> items) {
    /** A larger piece saves round trips, but occupies the event loop for longer. */
    static final int PIECE_CHARS = 256 * 1024;

    /** A register, a session or the sequence number. */
    record Item(String name, String separator, String value) {
        int chars() {
            return name.length() + separator.length() + value.length();
        }
    }

    /** The items from {@code start} to just before {@code end}, out of {@code total}. */
    record Piece(int start, int end, int total, String items) {
        boolean isLast() {
            return end == total;
        }

        String text() {
            return start + " " + end + " " + total + " " + items;
        }

        static Piece of(String text) {
            String[] p = text.split(" ", 4);
            return new Piece(Integer.parseInt(p[0]), Integer.parseInt(p[1]), Integer.parseInt(p[2]), p[3]);
        }
    }

    /** Returns as many items as fit into the given length, but at least one. */
    Piece piece(int start, int chars) {
        StringJoiner text = new StringJoiner(" ");
        int end = start;
        do {
            Item item = items.get(end++);
            text.add(item.name + item.separator + item.value);
        } while (end < items.size() && text.length() + items.get(end).chars() < chars);
        return new Piece(start, end, items.size(), text.toString());
    }

    /** Returns all pieces. The thread that consumes the stream builds them, one at a time. */
    Stream<Piece> pieces() {
        return Stream.iterate(
                piece(0, 0), Objects::nonNull, last -> last.isLast() ? null : piece(last.end, PIECE_CHARS));
    }

    long chars() {
        return items.stream().mapToLong(Item::chars).sum();
    }
}
