package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.observe.CodePath;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Lists the reads, file changes and requests with which a process starts after a crash, before it accepts new work. */
final class RestartSteps {
    private static final int STEPS_MAX = 4;

    /** A process that accepts no connection is assumed to have recovered after this time. */
    private static final long RECOVERY_NANOS = 1_000_000_000;

    private RestartSteps() {}

    /** Returns a line for each victim whose user code has done more than read one file. */
    static List<String> find(Chronicle run, InjectedFault fault) {
        return fault.victims().stream()
                .flatMap(victim -> run.attachments(CodePath.class).stream()
                        .filter(path -> fault.endsProcess() && path.machine() == victim && path.start() > fault.time())
                        .limit(1))
                .flatMap(path -> describe(run, path).stream())
                .toList();
    }

    private static Optional<String> describe(Chronicle run, CodePath process) {
        List<Activity> steps = run.activities().stream()
                .filter(step -> step.machine() == process.machine() && step.time() >= process.start())
                .takeWhile(step -> step.kind() != Kind.ACCEPT && step.time() < process.start() + RECOVERY_NANOS)
                .filter(step -> step.origin().thread().equals("main")
                        && !step.origin().frames().isEmpty()
                        && isReported(step.kind()))
                .toList();
        Places places = new Places(run);
        Set<String> actions = new TreeSet<>();
        List<String> texts = steps.stream()
                .filter(step -> actions.add(places.action(step)))
                .map(places::describe)
                .toList();
        if (texts.size() < 2) {
            return Optional.empty();
        }
        // The end of a long recovery is more likely to depend on the crash than its beginning.
        int omitted = Math.max(0, texts.size() - STEPS_MAX);
        String text = "after its restart, " + run.nameOf(process.machine()) + " "
                + (omitted == 0 ? "" : "made " + Quantities.count(omitted, "other call") + "; ")
                + String.join("; ", texts.subList(omitted, texts.size()));
        return Optional.of(text);
    }

    private static boolean isReported(Kind kind) {
        return kind.isEffect() || kind == Kind.READ || kind == Kind.TRUNCATE || kind == Kind.RECEIVE;
    }
}
