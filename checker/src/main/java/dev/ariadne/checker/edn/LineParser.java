package dev.ariadne.checker.edn;

import org.jspecify.annotations.Nullable;

/** Reads EDN forms from lines that also contain other text. */
public final class LineParser {
    private final TextSource text;
    private final EdnParser forms;

    /** Creates a parser that starts at the current position of {@code text}. */
    public LineParser(TextSource text) {
        this.text = text;
        this.forms = new EdnParser(text);
    }

    /** Returns whether any input is left. */
    public boolean hasLine() {
        return text.peek() != TextSource.END;
    }

    /** Skips blanks, and returns whether the current line has more text. */
    public boolean hasNext() {
        int c = text.peek();
        while (c == ' ' || c == '\t') {
            text.skip();
            c = text.peek();
        }
        return !TextSource.endsLine(c);
    }

    /** Returns up to {@code max} characters of the current line without consuming them. */
    public String rest(int max) {
        StringBuilder rest = new StringBuilder();
        for (int c = text.ahead(0); rest.length() < max && !TextSource.endsLine(c); c = text.ahead(rest.length())) {
            rest.append((char) c);
        }
        return rest.toString();
    }

    /** Parses the next form, which may span several lines. */
    public @Nullable Object next() {
        return forms.next();
    }

    /**
     * Advances past {@code word} and returns true if it is on the current line. Otherwise advances to the end of the
     * line.
     */
    public boolean find(String word) {
        int found = 0;
        for (int c = text.peek(); !TextSource.endsLine(c); c = text.peek()) {
            text.skip();
            found = c == word.charAt(found) ? found + 1 : c == word.charAt(0) ? 1 : 0;
            if (found == word.length()) {
                return true;
            }
        }
        return false;
    }

    /** Consumes {@code c}, and returns whether it came next. */
    public boolean skip(char c) {
        boolean next = text.peek() == c;
        if (next) {
            text.take();
        }
        return next;
    }

    /** Advances to the next line. */
    public void skipLine() {
        text.skipToLineEnd();
        skip('\r');
        skip('\n');
    }

    /** Returns the position of the next character, for {@link #error}. */
    public long position() {
        return text.position();
    }

    /** Returns an error that points at {@code position}. */
    public EdnException error(long position, String cause) {
        return text.error(position, cause);
    }
}
