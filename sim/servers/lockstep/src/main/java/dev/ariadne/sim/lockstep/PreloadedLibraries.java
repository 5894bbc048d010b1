package dev.ariadne.sim.lockstep;

import dev.ariadne.sim.linux.host.NativeCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Provides the libraries that let the simulation control a real server. */
public final class PreloadedLibraries {
    private static final Map<String, Path> libraries = new HashMap<>();

    private PreloadedLibraries() {}

    /**
     * Returns a shared library at a path that server processes can use in {@code LD_PRELOAD}.
     *
     * @param owner a class in the same package as the source file
     */
    public static synchronized Path library(Class<?> owner, String sourceName) throws IOException {
        String key = owner.getName() + "/" + sourceName;
        Path library = libraries.get(key);
        if (library == null) {
            library = ServerFolder.publishLibrary(
                    NativeCode.program(owner, sourceName, "-shared", "-fPIC", "-ldl", "-pthread"));
            libraries.put(key, library);
        }
        return library;
    }
}
