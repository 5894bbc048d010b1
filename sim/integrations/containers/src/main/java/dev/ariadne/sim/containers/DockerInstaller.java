package dev.ariadne.sim.containers;

import dev.ariadne.sim.harness.TestMachine;
import java.util.List;
import java.util.function.Function;

/** Gives the test's machine the command {@code docker}, and tells Testcontainers that the simulated daemon is present. */
public final class DockerInstaller implements TestMachine.Customizer {
    /** The system property that marks a machine with the simulated daemon. */
    public static final String IS_INSTALLED = "ariadne.docker";

    /** Called by the service loader. */
    public DockerInstaller() {}

    @Override
    public void customize(TestMachine test) {
        test.machine().property(IS_INSTALLED, "true");
        test.machine().environment("TESTCONTAINERS_RYUK_DISABLED", "true"); // all servers end with the run
        test.addCommand("docker", words -> command().apply(words));
    }

    /** Returns the machine's own copy of the command. */
    @SuppressWarnings("unchecked") // DockerCommand has this type
    private static Function<List<String>, Process> command() {
        try {
            return (Function<List<String>, Process>) Class.forName(
                            "dev.ariadne.docker.DockerCommand",
                            true,
                            Thread.currentThread().getContextClassLoader())
                    .asSubclass(Function.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot load the simulated docker command", e);
        }
    }
}
