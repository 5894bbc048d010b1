package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CheckedSite;

/**
 * A read that may return the value from before another thread's write.
 *
 * @param writer the name of that thread
 */
public record StaleRead(CheckedSite read, String writer, CheckedSite write) {
    /** Returns the name of the field without its class, or a phrase for an array element. */
    public String variable() {
        String field = read.field().substring(read.field().lastIndexOf('.') + 1);
        if (read.kind() != CheckedSite.Kind.READ_ELEMENT) {
            return field;
        }
        return field.isEmpty() ? "an array element" : "an element of " + field;
    }

    /** Returns how the program can order the write before the read. */
    public String remedy() {
        if (write.frame().getMethodName().equals("<init>")) {
            return "A data race has published the object. Make the field that refers to it volatile, or make the object's fields final.";
        } else if (read.kind() == CheckedSite.Kind.READ_ELEMENT) {
            return "Hold the same lock for both accesses, or use an atomic array.";
        }
        return "Hold the same lock for both accesses, or make " + variable()
                + " volatile. An update that depends on the old value needs the lock.";
    }
}
