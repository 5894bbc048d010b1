package dev.ariadne.sim.machine;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A program with its arguments. Launches with the same classes and settings are equal, even if different runs have created them. */
@Internal
public final class Launch {
    private final JavaProgram program;
    private final List<String> arguments;
    private final String name;
    private final List<Object> identity;

    public Launch(JavaProgram program, List<String> arguments) {
        this.program = program;
        this.arguments = arguments;
        Body.Installed body = program.install(arguments);
        name = body.installation().name();
        identity = List.of(body.main(), body.installation().loader(), body.properties(), body.environment());
    }

    /** Starts the program on an idle machine. Unlike a server, it is not restarted when it exits. */
    public void startOn(Machine machine) {
        machine.install(program, arguments);
        machine.start();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Launch launch && identity.equals(launch.identity);
    }

    @Override
    public int hashCode() {
        return identity.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
