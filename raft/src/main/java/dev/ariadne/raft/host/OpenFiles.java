package dev.ariadne.raft.host;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Computes shares of this process's limit on open files and sockets. A flood of connections must not exhaust the limit,
 * because a node without a spare file descriptor cannot write its log or even load a class.
 */
@Internal
public final class OpenFiles {
    private OpenFiles() {}

    /**
     * Returns the limit divided by {@code parts}, but at most {@code max}. Returns {@code max} if the limit is unknown.
     */
    public static int share(int parts, int max) {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? (int) Math.min(max, unix.getMaxFileDescriptorCount() / parts)
                : max;
    }
}
