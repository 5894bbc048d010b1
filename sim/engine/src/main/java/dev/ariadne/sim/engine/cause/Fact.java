package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.world.Activity;
import java.util.List;

/**
 * One observation of a run.
 *
 * @param text begins with the machine's name; further lines follow after line breaks
 */
record Fact(long time, String text, List<Activity> activities) {
    /** The types of facts, each with the number that fits on the console. */
    enum Type {
        EXCEPTION(3),
        LOG_LINE(3),
        /** A fault changed the result or the duration of a call without an exception. */
        CHANGED_CALL(2),
        BRANCH(3),
        /** A method with at least three lines ran. The text is only its name. */
        METHOD(16);

        final int shownMax;

        Type(int shownMax) {
            this.shownMax = shownMax;
        }
    }
}
