package dev.ariadne.checker.edn;

import java.io.Reader;

/**
 * Passes a text to Gson in small pieces, because Gson does not expose its position. A piece ends with a comma, a brace
 * or the end of a line. Gson reads a piece only when it needs it, so its position is within the last one.
 */
final class JsonInput extends Reader {
    private final TextSource text;
    private long piecePosition;

    JsonInput(TextSource text) {
        this.text = text;
    }

    @Override
    public int read(char[] buffer, int offset, int length) {
        if (text.peek() == TextSource.END) {
            return -1;
        }
        beginPiece();
        int count = 0;
        for (boolean ended = false; !ended && count < length && text.peek() != TextSource.END; count++) {
            char c = text.take();
            buffer[offset + count] = c;
            ended = c == ',' || c == '{' || c == '}' || TextSource.endsLine(c);
        }
        return count;
    }

    private void beginPiece() {
        piecePosition = text.position();
        text.mark();
    }

    /** Skips the whitespace around a top-level value, and returns the next character. */
    int skipBlanks() {
        while (" \t\r\n".indexOf(text.peek()) >= 0) {
            text.take();
        }
        beginPiece();
        return text.peek();
    }

    long piecePosition() {
        return piecePosition;
    }

    /** Returns an error that quotes the last piece. */
    EdnException errorInPiece(String cause) {
        String piece = EdnParser.printable(text.word().strip());
        return text.error(piecePosition, piece.isEmpty() ? cause : cause + " at '" + piece + "'");
    }

    @Override
    public void close() {}
}
