package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.SimFiles.Opened;
import dev.ariadne.sim.world.CallStack;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Finds the code that has opened the files and the sockets of a process. This does not affect the run. */
@Internal
public final class OpenResources {
    private OpenResources() {}

    public static List<Opened> filesOf(RunningProcess running) {
        return running.process.openedFiles();
    }

    /** Returns the innermost lines of the user's code in a stack, or else those outside the well-known frameworks. */
    public static List<StackTraceElement> linesOf(RunningProcess running, CallStack stack) {
        return running.process.threads.activities().linesOf(stack);
    }
}
