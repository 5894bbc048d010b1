import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import java.util.List;
import java.util.Map;

/** Tests of the operating system. They are grouped into modules, and each module runs in one process. */
interface Suite {
    String PASS = "pass";

    /** Returns the process that runs all tests of a module on the real kernel. */
    ProcessBuilder onLinux(String module);

    /** Adds a machine that runs the given tests of a module, and then exits. */
    Machine onMachine(Sim sim, String module, List<String> tests);

    /**
     * Returns the outcome of each test that has run, which is {@link #PASS} or describes the problem.
     *
     * @param ifUnfinished the outcome of a test that was running when the output ended
     */
    Map<String, String> outcomes(String module, List<String> output, String ifUnfinished);

    /** Returns whether a machine must reproduce an outcome. A test that fails on Linux is left out. */
    default boolean isReference(String outcomeOnLinux) {
        return outcomeOnLinux.equals(PASS);
    }

    /** Returns whether the process has reached the end of its tests. */
    boolean isComplete(List<String> output);
}
