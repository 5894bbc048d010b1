package dev.ariadne.sim.check;

import dev.ariadne.sim.hook.AntithesisHooks;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the Antithesis assertions of one process to the checks of the run, and writes its events to the machine's log. As on the Antithesis platform,
 * a failed assertion does not throw an exception, so the program cannot catch it.
 */
final class ProgramAssertions implements AntithesisHooks.Listener {
    private record Failure(String name, String description, AssertionError stack) {}

    private final Checks checks;
    private final ThreadedHost host;
    private final String machine;
    private final Consumer<String> log;

    /**
     * The failures whose details are being formatted. Formatting calls the program's JSON library, and the process or the run can end during that
     * call.
     */
    private final List<Failure> unreported = new ArrayList<>();

    /** The first line that has run each assertion. */
    private final Map<String, StackTraceElement> callers = new TreeMap<>();

    ProgramAssertions(Checks checks, ThreadedHost host, String machine, Consumer<String> log) {
        this.checks = checks;
        this.host = host;
        this.machine = machine;
        this.log = log;
    }

    @Override
    public void passed(String name) {
        SimThread.simulate(() -> {
            noteCaller(name);
            checks.always(name, true, () -> "");
        });
    }

    @Override
    public void failed(String name, String reason, @Nullable Object details) {
        String where = machine + ", thread \"" + Thread.currentThread().getName() + "\": ";
        Failure failure = new Failure(name, where + reason, new AssertionError(name));
        unreported.add(failure);
        String json = format(details);
        String explanation = reason + (json.equals("{}") ? "" : "; details: " + json);
        SimThread.simulate(() -> {
            unreported.remove(failure);
            write("assertion \"" + name + "\" failed: " + explanation);
            checks.always(name, false, () -> where + explanation);
        });
    }

    @Override
    public void sometimes(String name, boolean condition) {
        SimThread.simulate(() -> {
            noteCaller(name);
            checks.sometimes(name, condition);
        });
    }

    private void noteCaller(String name) {
        callers.computeIfAbsent(
                name,
                any -> Stream.of(Stacks.ofCurrentThread())
                        .filter(frame -> Stacks.isOfProgram(frame)
                                && !frame.getClassName().contains("com.antithesis.sdk."))
                        .findFirst()
                        .orElse(null));
    }

    /** Declares the assertions of a process, so that those which have never run count as unreached. */
    void declareAll(RunningProcess process) {
        process.declaredAssertions(callers.values()).forEach(checks::declare);
    }

    @Override
    public void event(String name, @Nullable Object details) {
        String json = format(details);
        SimThread.simulate(() -> write("event " + name + " " + json));
    }

    /** Reports the failures whose details were never formatted. The process calls this when the process or the test ends. */
    void reportRemaining() {
        unreported.forEach(failure -> checks.violated(failure.name, failure.description, failure.stack));
        unreported.clear();
    }

    private static String format(@Nullable Object details) {
        try {
            return details == null ? "{}" : details.toString();
        } catch (RuntimeException e) {
            return "(cannot be formatted: " + e + ")";
        }
    }

    private void write(String line) {
        host.trace().tell(host.worldNow(), "antithesis", host.id(), host.id(), line);
        log.accept("[antithesis] " + line);
    }
}
