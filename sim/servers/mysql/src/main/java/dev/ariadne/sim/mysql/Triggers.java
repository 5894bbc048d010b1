package dev.ariadne.sim.mysql;

import java.util.regex.Pattern;

/** Records whether a server may have triggers, or functions that a view calls. They can write although their statement affects no rows. */
final class Triggers {
    /** Also matches inside a literal, which {@code PREPARE} may execute. */
    private static final Pattern KEYWORD = Pattern.compile("(?i)\\b(?:trigger|function)\\b");

    private boolean mayExist;

    /** Receives statements that the server executes, or that have prepared its data. */
    void observe(String sql) {
        mayExist = mayExist || KEYWORD.matcher(sql).find();
    }

    /** Declares that the server has executed unknown statements. */
    void assume() {
        mayExist = true;
    }

    boolean mayExist() {
        return mayExist;
    }
}
