package dev.ariadne.checker.transaction.history;

/** The kind of object that transactions read and write. */
public enum ObjectKind {
    /** Append-only lists. A read returns all elements, which reveals the order of the appends. */
    LIST_APPEND("list-append"),
    /** Registers. A read returns the last value, and each value is written only once. */
    RW_REGISTER("rw-register");

    private final String title;

    ObjectKind(String title) {
        this.title = title;
    }

    /** Returns the name used on the command line and by Elle. */
    public String title() {
        return title;
    }
}
