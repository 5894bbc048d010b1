package dev.ariadne.sim.disk;

import org.jetbrains.annotations.ApiStatus.Internal;

/** A listener for changes in one directory, like an inotify watch. */
@Internal
public interface DirectoryListener {
    void created(String name);

    void deleted(String name);

    void modified(String name);

    /** Reports that the directory itself was deleted. */
    void removed();
}
