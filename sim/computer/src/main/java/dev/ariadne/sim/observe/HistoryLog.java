package dev.ariadne.sim.observe;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.observe.Contradiction.Position;
import dev.ariadne.sim.observe.Contradiction.Step;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notes where in a traced run the clients have recorded each operation, and turns the checker's verdict into a {@link Contradiction}. In every run, it
 * also collects the gaps of the checked histories. The checker is an optional library, whose class {@code SimulatorLink} defines the events and their values.
 */
public final class HistoryLog {
    /** The log of the run that this thread drives. */
    private static final ThreadLocal<@Nullable HistoryLog> OF_THREAD = new ThreadLocal<>();

    /** The key of a process's {@link MachineListener} in {@link Guest#statics}. */
    public static final String KEY = "recorded operations";

    static {
        BiConsumer<String, Object> listener = HistoryLog::route;
        try {
            Class.forName("dev.ariadne.checker.report.SimulatorLink")
                    .getMethod("connect", BiConsumer.class)
                    .invoke(null, listener);
        } catch (ClassNotFoundException expected) {
            // The checker is optional.
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("ariadne-checker and ariadne-sim must have the same version", e);
        }
    }

    private final World world;
    private final Map<String, Boolean> gaps = new LinkedHashMap<>();
    private final ListMultimap<Object, Position> positions = ArrayListMultimap.create();

    /** Explains the latest verdict; null unless that verdict was a violation. */
    private @Nullable Supplier<?> violation;

    private long verdictTime;

    /** Receives the checker's events from the threads of one machine. */
    public interface MachineListener extends BiConsumer<String, Object> {}

    private HistoryLog(World world) {
        this.world = world;
    }

    private static void route(String event, Object value) {
        Guest guest = Agent.isInstalled() ? Guest.current() : null;
        HistoryLog log = guest == null ? OF_THREAD.get() : null;
        if (log != null) {
            Chronicle chronicle = log.world.trace().chronicle();
            log.add(event, value, chronicle == null ? 0 : chronicle.runningProcess(), "");
        } else if (guest != null && !guest.isKilled() && guest.statics().get(KEY) instanceof MachineListener machine) {
            machine.accept(event, value);
        }
    }

    /** Returns the log of the run that this thread drives, or null if it drives none. */
    public static @Nullable HistoryLog current() {
        return OF_THREAD.get();
    }

    /** Performs a run on this thread, with a new log. */
    public static <T> T during(World world, Supplier<T> run) {
        HistoryLog outer = OF_THREAD.get();
        OF_THREAD.set(new HistoryLog(world));
        try {
            return run.get();
        } finally {
            OF_THREAD.set(outer);
        }
    }

    /** Adds an event of the checker. */
    public void add(String event, Object value, long process, String thread) {
        Chronicle chronicle = world.trace().chronicle();
        if (event.equals("GAPS")) {
            ((Map<?, ?>) ((Supplier<?>) value).get())
                    .forEach((text, isOpen) -> gaps.merge((String) text, (Boolean) isOpen, Boolean::logicalAnd));
        } else if (chronicle == null) {
            return;
        } else if (value instanceof Supplier<?> explanation) {
            violation = event.equals("VIOLATED") ? explanation : null;
            verdictTime = world.now();
        } else {
            positions.put(
                    value,
                    new Position(
                            world.now(),
                            process,
                            thread,
                            chronicle.cause(),
                            chronicle.events().size(),
                            chronicle.activities().size()));
        }
    }

    /** Returns each possible gap of the checked histories, such as "no cas changed the state", and whether all of them have it. */
    public Map<String, Boolean> gaps() {
        return gaps;
    }

    /** Attaches the contradiction to the chronicle, if the run has failed in the instant in which the checker found it. */
    public void explainFailureAt(long time) {
        if (violation == null || verdictTime != time) {
            return;
        }
        Map<?, ?> explained;
        try {
            explained = (Map<?, ?>) violation.get();
        } catch (RuntimeException e) {
            return; // the user's model has thrown, which must not replace the failure
        }
        Map<Object, Contradiction.Operation> operations = new LinkedHashMap<>();
        for (Object each : (List<?>) valueOf(explained, "events")) {
            Map<?, ?> event = (Map<?, ?>) each;
            Object invocation = valueOf(event, "invocation");
            boolean isInvocation = invocation.equals(event.get("number"));
            Position position = positionOf(event, isInvocation).orElse(null);
            if (position == null) {
                return;
            }
            Step step = new Step(
                    (Integer) valueOf(event, "number"),
                    (String) valueOf(event, "text"),
                    (Boolean) valueOf(event, "isImpossible"),
                    position);
            operations.merge(
                    invocation,
                    new Contradiction.Operation(step, null),
                    (open, any) -> new Contradiction.Operation(open.invoked(), step));
        }
        world.trace().attach(new Contradiction(List.copyOf(operations.values()), (String) valueOf(explained, "page")));
    }

    private static Object valueOf(Map<?, ?> map, String name) {
        return Objects.requireNonNull(map.get(name), name);
    }

    /** A history that the test has built without a recorder has only times. They count as the run's times if the run did something at each of them. */
    private Optional<Position> positionOf(Map<?, ?> event, boolean isInvocation) {
        List<Position> recorded = positions.get(valueOf(event, "id"));
        if (recorded.size() == 1) {
            return Optional.of(recorded.get(0));
        }
        long time = (Long) valueOf(event, "nanos");
        Chronicle chronicle = Objects.requireNonNull(world.trace().chronicle());
        List<Event> instant =
                chronicle.events().stream().filter(each -> each.time() == time).toList();
        List<Event> messages = instant.stream()
                .filter(each -> each.is(isInvocation ? EventKind.SEND : EventKind.ARRIVE))
                .toList();
        int activities = (int) chronicle.activities().stream()
                .takeWhile(each -> isInvocation ? each.time() < time : each.time() <= time)
                .count();
        if (messages.stream()
                        .map(each -> isInvocation ? each.subject() : each.object())
                        .distinct()
                        .count()
                != 1) {
            return instant.stream().findFirst().map(any -> new Position(time, 0, "", 0, any.number(), activities));
        }
        Event message = messages.get(0);
        return Optional.of(
                isInvocation
                        ? new Position(time, message.subject(), "", message.cause(), message.number() - 1, activities)
                        : new Position(time, message.object(), "", message.number(), message.number(), activities));
    }
}
