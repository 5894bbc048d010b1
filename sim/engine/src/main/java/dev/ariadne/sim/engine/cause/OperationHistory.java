package dev.ariadne.sim.engine.cause;

import com.google.common.collect.Lists;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultDescription;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.observe.OperationSpan;
import dev.ariadne.sim.observe.ThreadState;
import dev.ariadne.sim.text.Lines;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the requests, retries and responses of the operation that failed, together with the faults that began during it. */
final class OperationHistory {
    /** A longer history shows this many lines at each end. */
    private static final int END_LENGTH = 4;

    private static final int FAILURE_LENGTH_MAX = 140;

    private final Chronicle run;
    private final Places places;
    private final List<OperationSpan> spans;

    private record Line(long time, String text, @Nullable Activity activity) {}

    OperationHistory(Chronicle run) {
        this.run = run;
        places = new Places(run);
        spans = run.attachments(OperationSpan.class);
    }

    /** @param stuck the thread that the failure reports as waiting */
    List<Section> sections(Throwable failure, Optional<ThreadState> stuck) {
        List<Throwable> chain = ThreadStacks.chainOf(failure);
        OperationSpan failing = spans.stream()
                .filter(span -> chain.stream().anyMatch(span::threw)
                        || stuck.filter(thread -> !span.hasEnded()
                                        && span.machine == thread.machine()
                                        && span.thread.equals(thread.name()))
                                .isPresent())
                .reduce((earlier, later) -> later)
                .orElse(null);
        if (failing == null) {
            return List.of();
        }
        // The damage was often done to an earlier operation, after which none has succeeded.
        OperationSpan first = failing;
        for (OperationSpan earlier : Lists.reverse(spans.subList(0, spans.indexOf(failing)))) {
            if (earlier.machine == failing.machine) {
                if (earlier.hasEnded() && earlier.failure == null) {
                    break;
                }
                first = earlier.failure == null ? first : earlier;
            }
        }
        Section own = describe("The failing operation", failing);
        return attemptsOf(failing).contains(first)
                ? List.of(own)
                : List.of(describe("The first operation that failed after the last success", first), own);
    }

    private List<OperationSpan> attemptsOf(OperationSpan operation) {
        return operation.id.isEmpty()
                ? List.of(operation)
                : spans.stream().filter(span -> span.id.equals(operation.id)).toList();
    }

    private Section describe(String title, OperationSpan operation) {
        List<OperationSpan> attempts = attemptsOf(operation);
        List<Line> lines = new ArrayList<>();
        for (OperationSpan attempt : attempts) {
            lines.add(new Line(
                    attempt.start,
                    lines.isEmpty() ? "began in thread \"" + attempt.thread + "\"" : "was retried",
                    null));
            lines.addAll(callsOf(attempt));
            if (attempt.hasEnded()) {
                lines.add(new Line(
                        attempt.end,
                        attempt.failure == null
                                ? "succeeded"
                                : "threw " + Excerpts.clip(attempt.failure, FAILURE_LENGTH_MAX),
                        null));
            }
        }
        int omitted = lines.size() - 2 * END_LENGTH;
        if (omitted > 1) {
            long time = lines.get(END_LENGTH).time;
            lines.subList(END_LENGTH, END_LENGTH + omitted).clear();
            lines.add(END_LENGTH, new Line(time, "... " + omitted + " more", null));
        }
        lines.addAll(faults(attempts.get(0).start, attempts.get(attempts.size() - 1).end));
        lines.sort(Comparator.comparingLong(Line::time));
        return new Section(
                Section.Kind.HISTORY,
                title + (operation.id.isEmpty() ? "" : " (" + operation.id + ")") + ":",
                lines.size() == 1
                        ? List.of()
                        : lines.stream()
                                .map(line -> Lines.timed(line.time, line.text))
                                .toList(),
                lines.stream().flatMap(line -> Stream.ofNullable(line.activity)).toList());
    }

    /** Another thread, such as an event loop, works for an operation when it uses a connection that carries the operation's data. */
    private List<Line> callsOf(OperationSpan attempt) {
        List<Line> lines = new ArrayList<>();
        Set<Long> connections = new TreeSet<>();
        for (Activity call : run.activities()) {
            if (call.machine() != attempt.machine
                    || call.time() < attempt.start
                    || call.time() > attempt.end
                    || !(call.kind().isEffect()
                            || call.kind() == Kind.SYNC
                            || call.kind().category() == Activity.Category.NETWORK)) {
                continue;
            }
            boolean isOwn = call.origin().thread().equals(attempt.thread);
            boolean isPart = isOwn || ValueTrail.contains(call, attempt.id);
            if (isPart && call.peer() != 0) {
                connections.add(call.id());
            }
            if (isPart || (call.peer() != 0 && call.bytes() == 0 && connections.contains(call.id()))) {
                lines.add(new Line(
                        call.time(),
                        (isOwn ? "" : "thread \"" + call.origin().thread() + "\" ") + places.describe(call),
                        call));
            }
        }
        return lines;
    }

    private List<Line> faults(long from, long to) {
        List<Line> lines = new ArrayList<>();
        for (Event event : run.events()) {
            if (event.time() >= from
                    && event.time() <= to
                    && event.value() instanceof Fault fault
                    && lines.size() < END_LENGTH) {
                lines.add(new Line(
                        event.time(),
                        "fault: "
                                + FaultDescription.of(
                                        new TimedFault(event.time(), FaultVariants.immediate(fault)), run),
                        null));
            }
        }
        return lines.stream().distinct().toList();
    }
}
