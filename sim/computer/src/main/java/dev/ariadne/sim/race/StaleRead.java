package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.hook.memory.MemoryAccess.Mode;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An access that may take effect before an earlier write of another thread.
 *
 * @param writer the name of that thread
 * @param signal null unless the reader has seen a later write of that thread
 * @param overtaken null unless the read precedes this write of its own thread
 */
public record StaleRead(
        Kind kind,
        Access read,
        String writer,
        Access write,
        @Nullable Signal signal,
        @Nullable Access overtaken) {
    private static final String ELEMENT = "an array element";

    /** The kinds of accesses. */
    public enum Kind {
        VARIABLE,
        /** Both accesses are calls of one of the JDK's collections. */
        COLLECTION,
        /** The access is a write or an update, which the other write then replaces. */
        LOST_WRITE,
    }

    /** @param array the name of the array whose element is accessed, or an empty string */
    public record Access(CodeSite site, Mode mode, String array) {
        static final Access NONE = new Access(CodeSite.UNKNOWN, Mode.PLAIN, "");

        private boolean isCall() {
            return !site.called().isEmpty();
        }

        private boolean isOfField() {
            return !isCall() && !site.subject().equals(ELEMENT);
        }

        /** Returns the name of the field without its class, or a phrase for an array element. */
        public String variable() {
            return array.isEmpty() ? site.subject() : "an element of " + array;
        }

        public String line() {
            return site.equals(CodeSite.UNKNOWN) ? "an unknown line" : Origin.line(site.frame());
        }

        private String withMode(String noun) {
            return "the " + mode.name().toLowerCase(Locale.ROOT) + " " + noun + " at " + line();
        }
    }

    /** A write that has followed the missed one, and the read that has seen it without ordering the two threads. */
    public record Signal(Access write, Access read) {}

    /** Describes both accesses, as in "reads count at A.java:7, and misses the write of thread "main" at A.java:3". */
    public String describe(String place) {
        String action =
                read.isCall() ? read.site.action() : (kind == Kind.LOST_WRITE ? "writes " : "reads ") + read.variable();
        String thread = " of thread \"" + writer + "\" ";
        return action + " at " + place
                + switch (kind) {
                    case VARIABLE -> ", and misses the write" + thread + "at " + write.line();
                    case COLLECTION -> ", and misses the writes" + thread + "that begin at " + write.line();
                    case LOST_WRITE ->
                        ", but the earlier write" + thread + "at " + write.line() + " takes effect after it";
                };
    }

    /** Returns the weakest change that orders the write before the read. */
    public String remedy() {
        if (signal != null) {
            boolean mayBeFinal = kind == Kind.VARIABLE
                    && write.mode == Mode.PLAIN
                    && write.site.name().endsWith(CodeSite.WRITE)
                    && !signal.write.site.frame().getMethodName().equals("<init>");
            return "The thread had seen the later write at " + signal.write.line() + ". " + remedyOf(signal)
                    + (mayBeFinal ? " If " + write.variable() + " never changes, it is enough to make it final." : "");
        } else if (overtaken != null) {
            return "A read can overtake an earlier write of its thread unless both are volatile. Use the volatile mode for "
                    + accesses(/* withWrite= */ true, overtaken, read.mode != Mode.VOLATILE, read)
                    + ", or put VarHandle.fullFence() between that write and the read.";
        } else if (kind == Kind.COLLECTION) {
            return "Hold the same lock for both calls, or use a concurrent collection.";
        } else if (read.isCall() || write.isCall()) {
            return "A read can overtake an earlier write of its thread unless both are volatile. Use the volatile mode for "
                    + accesses(write.mode != Mode.VOLATILE, write, read.mode != Mode.VOLATILE, read)
                    + ", or put VarHandle.fullFence() between each thread's write and its next read.";
        } else if (!read.isOfField()) {
            return "Hold the same lock for both accesses, or use an atomic array.";
        }
        return "Hold the same lock for both accesses, or make " + read.variable()
                + " volatile. An update that depends on the old value needs the lock.";
    }

    /** Like {@link #remedy}, for a loop that only has to see the write eventually. */
    public String remedyOfLoop() {
        return (read.isOfField() ? "Make " + read.variable() + " volatile" : "Use an atomic array")
                + ", or give both accesses at least the opaque mode.";
    }

    private static String remedyOf(Signal signal) {
        if (signal.write.isOfField() && signal.read.isOfField()) {
            return "Make " + signal.read.variable()
                    + " volatile, or write it with setRelease and read it with getAcquire.";
        }
        List<String> changes = new ArrayList<>();
        if (!signal.write.mode.releases()) {
            changes.add("the release mode for " + signal.write.withMode("write"));
        }
        if (!signal.read.mode.acquires()) {
            changes.add("the acquire mode for " + signal.read.withMode("read"));
        }
        return "Use " + String.join(", and ", changes) + ".";
    }

    private static String accesses(boolean withWrite, Access write, boolean withRead, Access read) {
        return withWrite && withRead
                ? write.withMode("write") + " and " + read.withMode("read")
                : withWrite ? write.withMode("write") : read.withMode("read");
    }
}
