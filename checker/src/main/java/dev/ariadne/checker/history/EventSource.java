package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnException;

/** Reads the events of a file in order. */
interface EventSource {
    /** Reads the next event into {@code event}. Returns false at the end of a well-formed file. */
    boolean read(RawEvent event);

    /** Returns an error that points at {@code position}. */
    EdnException error(long position, String cause);

    /** Returns a field's name as the file spells it. */
    String field(String name);
}
