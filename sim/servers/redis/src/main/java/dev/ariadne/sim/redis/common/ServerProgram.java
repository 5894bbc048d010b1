package dev.ariadne.sim.redis.common;

import static dev.ariadne.sim.linux.host.ServerException.unavailable;

import dev.ariadne.sim.linux.host.NativeCode;
import dev.ariadne.sim.linux.host.ServerException;
import dev.ariadne.sim.option.SimOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the executable of Redis or Valkey. */
public final class ServerProgram {
    /** The system property that holds the executable's path, or its name on the {@code PATH}. */
    static final String PROPERTY = SimOption.REDIS.property;

    private ServerProgram() {}

    public static Path find() throws ServerException {
        NativeCode.requireLinux();
        return find(SimOption.REDIS.value().orElse(""));
    }

    /** @param configured the value of the property, or an empty string */
    public static Path find(String configured) throws ServerException {
        if (configured.isEmpty()) {
            return NativeCode.findProgram("redis-server", "valkey-server")
                    .map(Path::toAbsolutePath)
                    .orElseThrow(() -> unavailable("Neither redis-server nor valkey-server is on the PATH, so install"
                            + " one (apt-get install redis-server) or give its path with -D" + PROPERTY + "."));
        }
        Optional<Path> program = configured.contains("/")
                ? Optional.of(Path.of(configured)).filter(path -> Files.isRegularFile(path) && Files.isExecutable(path))
                : NativeCode.findProgram(configured);
        return program.map(Path::toAbsolutePath)
                .orElseThrow(() -> unavailable("-D" + PROPERTY + " must name redis-server or valkey-server, but "
                        + configured + " is not an executable file."));
    }
}
