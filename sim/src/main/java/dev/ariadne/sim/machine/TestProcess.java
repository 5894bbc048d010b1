package dev.ariadne.sim.machine;

import dev.ariadne.sim.Internal;
import dev.ariadne.sim.file.ProjectFolder;
import dev.ariadne.sim.loading.ProgramSource;
import dev.ariadne.sim.loading.ProgramSpace;
import java.util.List;

/**
 * A process that behaves like the JVM in which a build tool runs an ordinary test. Only an exception of its task fails the run, because a test
 * framework ignores the exceptions of other threads.
 *
 * @param testClass the name of the test class, which takes the place of the main class
 * @param task starts the test framework, and finds the test through the context class loader
 * @param project the working directory
 */
@Internal
public record TestProcess(String testClass, Task task, ProjectFolder project, int processors) implements Body {
    public void startOn(Machine machine) {
        machine.install(this);
        machine.start();
    }

    /** Returns whether the latest process of a machine has started a second thread. */
    public static boolean isConcurrent(Machine machine) {
        MachineProcess process = machine.machines().lastProcess(machine.id());
        return process != null && process.threads.started() > 1;
    }

    @Override
    public void run(ProgramSpace space) throws Exception {
        task.run();
    }

    @Override
    public List<String> command() {
        return List.of(testClass);
    }

    @Override
    public ProgramSpace takeSpace(ProgramSource program) {
        return program.take(testClass);
    }

    @Override
    public void giveBack(ProgramSpace space) {
        space.program().giveBack(space);
    }

    @Override
    public boolean isAlone() {
        return true;
    }

    @Override
    public boolean failsRun(Throwable uncaught, boolean isOfMainThread) {
        return isOfMainThread;
    }
}
