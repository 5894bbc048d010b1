package dev.ariadne.sim.world;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The thread and the source line that performed an {@link Activity}.
 *
 * @param thread the thread's name, or an empty string if no thread of the program was involved
 * @param frames the innermost stack frames of the user's code, or of libraries if the user's code was not involved; may be empty
 * @param isIndirect whether the frames come from the code that last gave the thread work instead of from the thread's current stack, for
 *     example when an event loop writes a queued message
 * @param library the innermost frame of a library that the user's code called, or null if the user's code called the JDK directly
 * @param callers all frames outside the well-known drivers, pools and frameworks, even if one jar contains all of them; may be empty
 */
@Internal
public record Origin(
        String thread,
        List<StackTraceElement> frames,
        boolean isIndirect,
        @Nullable StackTraceElement library,
        List<StackTraceElement> callers) {
    /** The origin of an activity that no thread performed, such as a power loss. */
    public static final Origin NONE = new Origin("", List.of(), false);

    public Origin {
        frames = List.copyOf(frames);
    }

    public Origin(
            String thread, List<StackTraceElement> frames, boolean isIndirect, @Nullable StackTraceElement library) {
        this(thread, frames, isIndirect, library, frames);
    }

    public Origin(String thread, List<StackTraceElement> frames, boolean isIndirect) {
        this(thread, frames, isIndirect, null);
    }

    public Origin withoutCallers() {
        return new Origin(thread, frames, isIndirect, library, List.of());
    }

    /** Returns the source line, such as {@code NoteServer.java:31}, or an empty string if it is unknown. */
    public String line() {
        return frames.isEmpty() ? "" : line(frames.get(0));
    }

    /** Formats a frame as a file and a line, or as a class and a method if it was compiled without line numbers. */
    public static String line(StackTraceElement frame) {
        return frame.getFileName() == null || frame.getLineNumber() < 0
                ? frame.getClassName() + "." + frame.getMethodName()
                : frame.getFileName() + ":" + frame.getLineNumber();
    }

    /** Returns text such as {@code NoteServer.java:31, thread "main"}. */
    @Override
    public String toString() {
        if (thread.isEmpty()) {
            return line();
        }
        String name = "thread \"" + thread + "\"";
        return frames.isEmpty() ? name : line() + (isIndirect ? ", via " : ", ") + name;
    }
}
