package dev.ariadne.sim.thread;

import dev.ariadne.sim.agent.CodeSite;
import java.util.Arrays;
import java.util.stream.IntStream;

/** The place where a thread of a traced run acquired a monitor or lock. A deadlock report shows that place. */
interface Acquisition {
    /** Returns the stack at the time of the acquisition. The owner must still hold the monitor or lock. */
    StackTraceElement[] stack(SimThread owner);

    /** Captures the current stack. */
    static Acquisition here() {
        Throwable captured = new Throwable();
        return owner -> captured.getStackTrace();
    }

    /**
     * Describes a monitor that the current thread is entering. Capturing a stack at every monitor would dominate the time of a traced run.
     * The callers of a method do not change while it holds a monitor, so a deadlock report reads them from the owner's current stack.
     */
    static Acquisition at(CodeSite site) {
        if (site.kind() != CodeSite.Kind.MONITOR || site.frame().getLineNumber() < 0) {
            return here();
        }
        return owner -> withCallers(site.frame(), Stacks.of(owner.thread()));
    }

    /** Returns a frame and its callers in a stack. It omits the callers if recursion makes them ambiguous. */
    private static StackTraceElement[] withCallers(StackTraceElement frame, StackTraceElement[] stack) {
        int[] matches = IntStream.range(0, stack.length)
                .filter(at -> stack[at].getClassName().equals(frame.getClassName())
                        && stack[at].getMethodName().equals(frame.getMethodName()))
                .toArray();
        if (matches.length == 0) {
            return new StackTraceElement[0]; // the method has no sites, so the site belongs to an earlier monitor
        }
        StackTraceElement[] frames =
                Arrays.copyOfRange(stack, matches[0], matches.length == 1 ? stack.length : matches[0] + 1);
        frames[0] = frame;
        return frames;
    }
}
