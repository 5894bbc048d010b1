package dev.ariadne.sim.world;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The data that an experiment saves from the crashes of one machine.
 *
 * @param path an absolute path; a directory includes everything under it
 * @param includesBuffers whether the data in the process's unflushed buffers is saved in addition to the unsynced data
 */
@Internal
public record KeptData(int machine, String path, boolean includesBuffers) {
    public boolean covers(String file) {
        return path.equals("/") || (file + "/").startsWith(path + "/");
    }
}
