package dev.ariadne.sim.machine;

import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.Arrays;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Inspects the progress of the code that was passed to {@link Machine#run}. Call these methods only while the simulation is not running. */
@Internal
public final class CodeProgress {
    /** The JDK methods in which a server waits for clients. */
    private static final Set<String> SERVING = Set.of("accept", "select", "receive");

    private CodeProgress() {}

    /** Returns whether a machine has code that has not executed a single statement. */
    public static boolean isPending(Machine machine) {
        if (!runsCode(machine) || machine.process().incarnations() > 1) {
            return false;
        }
        SimThread main = main(machine);
        return machine.process().booted() == null || (main != null && !hasStarted(main));
    }

    /** Returns whether a machine has code that has not returned. */
    public static boolean isUnfinished(Machine machine) {
        return runsCode(machine) && (machine.process().booted() == null || main(machine) != null);
    }

    /** Returns the source line at which the code waits, or null if the code is not running or is waiting for clients. */
    public static @Nullable String interruptedAt(Machine machine) {
        SimThread main = runsCode(machine) ? main(machine) : null;
        if (main == null || !hasStarted(main)) {
            return null;
        }
        boolean serves = Arrays.stream(Stacks.of(main.thread()))
                .anyMatch(frame -> frame.getModuleName() != null && SERVING.contains(frame.getMethodName()));
        return serves ? null : Stacks.place(main.thread());
    }

    private static boolean runsCode(Machine machine) {
        Server server = machine.server(); // a server's setup must finish, but its own code runs forever
        return machine.isUp() && machine.body() instanceof Body.Code && (server == null || !server.setup.isEmpty());
    }

    private static boolean hasStarted(SimThread main) {
        return Arrays.stream(main.stackTrace())
                .anyMatch(frame -> frame.getClassName().equals(Body.Code.class.getName()));
    }

    /** Returns the first thread of the process, or null if that thread is not alive. */
    private static @Nullable SimThread main(Machine machine) {
        return machine.process().booted() instanceof MachineProcess process
                ? process.threads.alive().stream()
                        .filter(thread -> thread.toString().endsWith(" (1)"))
                        .findFirst()
                        .orElse(null)
                : null;
    }
}
