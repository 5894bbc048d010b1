package dev.ariadne.sim.machine;

import dev.ariadne.sim.loading.ProgramParent;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/** Loads programs only from their own jars and directories, so that they can use different library versions from the simulator or the test. */
public final class ProgramFiles extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    /** @param files jars and class directories, in search order */
    public ProgramFiles(List<Path> files) {
        super(ProgramParent.urls(files), ProgramParent.of(files));
    }
}
