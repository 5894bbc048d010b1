package dev.ariadne.sim.mysql;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Parses the server's response to one statement. */
final class Response {
    private static final int SERVER_STATUS_IN_TRANS = 1;
    private static final int SERVER_STATUS_AUTOCOMMIT = 2;
    private static final int SERVER_MORE_RESULTS_EXISTS = 8;

    /** The values of a result in the text format. */
    final List<List<@Nullable String>> rows = new ArrayList<>();

    final List<String> columns = new ArrayList<>();

    @Nullable
    String error;

    long affectedRows;
    boolean isInTransaction;
    boolean isAutocommit;

    /** Whether the response to a further statement of the same request follows. */
    boolean hasMore;

    private final boolean hasEofPackets;
    private final boolean isBinary;
    private long columnCount;
    private boolean awaitsRows;

    Response(int clientFlags, boolean isBinary) {
        hasEofPackets = (clientFlags & Packets.CLIENT_DEPRECATE_EOF) == 0;
        this.isBinary = isBinary;
    }

    /** Returns the response to the next statement of the same request. */
    Response next() {
        return new Response(hasEofPackets ? 0 : Packets.CLIENT_DEPRECATE_EOF, isBinary);
    }

    /** Parses the next packet, and returns whether it completes the response. */
    boolean add(ByteBuffer packet) {
        int first = Packets.peek(packet);
        if (first == Packets.ERROR) {
            error = Packets.error(packet);
            return true;
        } else if (columnCount == 0 && first != Packets.OK) {
            columnCount = Packets.integer(packet);
        } else if (columns.size() < columnCount) {
            columns.add(columnName(packet));
            awaitsRows = !hasEofPackets;
        } else if (columnCount > 0 && !awaitsRows) {
            awaitsRows = true;
        } else if (columnCount == 0 || (first == Packets.EOF && packet.remaining() < Packets.PAYLOAD_MAX)) {
            readEnd(packet);
            return true;
        } else {
            rows.add(isBinary ? new ArrayList<>() : values(packet));
        }
        return false;
    }

    private static String columnName(ByteBuffer packet) {
        String name = "";
        for (int field = 0; field < 5; field++) { // the catalog, the schema and two names of the table come first
            name = Packets.text(packet, (int) Packets.integer(packet));
        }
        return name;
    }

    private static List<@Nullable String> values(ByteBuffer packet) {
        List<@Nullable String> values = new ArrayList<>();
        while (packet.hasRemaining()) {
            boolean isNull = Packets.peek(packet) == Packets.NULL;
            int length = (int) Packets.integer(packet);
            values.add(isNull ? null : Packets.text(packet, length));
        }
        return values;
    }

    private void readEnd(ByteBuffer packet) {
        packet.get();
        if (columnCount > 0 && hasEofPackets) {
            packet.getChar(); // the number of warnings
        } else {
            affectedRows = Packets.integer(packet);
            Packets.integer(packet); // the last insert ID
        }
        int status = packet.getChar();
        isInTransaction = (status & SERVER_STATUS_IN_TRANS) != 0;
        isAutocommit = (status & SERVER_STATUS_AUTOCOMMIT) != 0;
        hasMore = (status & SERVER_MORE_RESULTS_EXISTS) != 0;
    }

    String describe() {
        if (error != null) {
            return error;
        } else if (columns.isEmpty()) {
            return affectedRows == 0 ? "OK" : "OK, " + count(affectedRows) + " affected";
        } else if (rows.size() != 1 || isBinary) {
            return count(rows.size());
        }
        return IntStream.range(0, columns.size())
                .mapToObj(index -> columns.get(index) + "=" + rows.get(0).get(index))
                .collect(Collectors.joining(", ", "1 row: ", ""));
    }

    private static String count(long rows) {
        return rows == 1 ? "1 row" : rows + " rows";
    }
}
