package dev.ariadne.sim.world;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The data that an experiment saves from the crashes of some machines.
 *
 * @param path an absolute path; a directory includes everything under it
 * @param includesBuffers whether the data in the process's unflushed buffers is saved in addition to the unsynced data
 */
@Internal
public record KeptData(List<Integer> machines, String path, boolean includesBuffers) {
    public boolean covers(String file) {
        return path.equals("/") || (file + "/").startsWith(path + "/");
    }
}
