package dev.ariadne.checker.edn;

/** Reports malformed input in one line: {@code name:line:column: cause}. */
public final class EdnException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    EdnException(String message) {
        super(message);
    }
}
