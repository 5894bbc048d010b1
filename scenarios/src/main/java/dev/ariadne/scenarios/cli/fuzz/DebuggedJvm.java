package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.scenarios.planted.Checkout;
import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.sim.world.Event;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Reruns this program in a JVM that halts for a debugger at an event of the run. It halts inside the code that caused
 * the event, with all threads suspended.
 */
final class DebuggedJvm {
    /** The system property that marks the JVM that halts for the debugger. */
    private static final String PROPERTY = "ariadne.debugged";

    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    private DebuggedJvm() {}

    static boolean isThisOne() {
        return Boolean.getBoolean(PROPERTY);
    }

    /** Runs the same command in a JVM to which a debugger can attach. Returns its exit code. */
    static int run(List<String> arguments, int port) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:" + port + ",onthrow="
                + Halt.class.getName() + ",launch=true"); // the option requires a program, and this one does nothing
        command.add("-D" + PROPERTY + "=true");
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Launcher.MAIN_CLASS));
        command.addAll(arguments);
        return Checkout.exitOf(new ProcessBuilder(command).inheritIO().start());
    }

    /** Halts once, at the event with the given number or at the first event that contains the given text. */
    static Consumer<Event> haltAt(String where, Consumer<Event> before) {
        Predicate<Event> isThere = NUMBER.matcher(where).matches()
                ? event -> event.number() == Integer.parseInt(where)
                : event -> (event.kind() + " " + event.text()).contains(where);
        boolean[] halted = {false};
        return event -> {
            if (!halted[0] && isThere.test(event)) {
                halted[0] = true;
                before.accept(event);
                halt();
            }
        };
    }

    /** The method in which the debugger stops. Its callers are the code that caused the requested event. */
    private static void halt() {
        try {
            throw new Halt();
        } catch (Halt debuggerIsGone) {
            // the run continues
        }
    }

    /** Thrown to trigger the debugger, and caught immediately. */
    private static final class Halt extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
