package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.HandlerShape.Flow;
import dev.ariadne.sim.nemesis.HandlerShape.Handled;
import dev.ariadne.sim.process.ProgramObserver;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Learns the handlers, messages and timers of a run's event-driven programs. Observing does not affect the run. Times are nanoseconds. */
final class ProgramActivity {
    /** Shorter timers only defer work, and do not wait for a peer. */
    private static final long TIMER_MIN = 1_000_000;

    final Set<Integer> nodes = new TreeSet<>();

    private final World world;
    private final Consumer<Handled> listener;
    private final Map<String, HandlerShape> events = new LinkedHashMap<>();
    private final Map<String, HandlerShape> receipts = new LinkedHashMap<>();
    private final List<HandlerShape> shapes = new ArrayList<>();

    /** The latest timer delay in each octave, so that a rare timeout has the same weight as a frequent tick. */
    private final long[] timers = new long[Long.SIZE];

    ProgramActivity(World world, Consumer<Handled> listener) {
        this.world = world;
        this.listener = listener;
    }

    /** Returns the flows of the latest handlers of each shape and node since the given time. A frequent flow counts no more than a rare one. */
    Stream<Flow> flowsSince(long time) {
        return shapes.stream()
                .flatMap(shape -> shape.latest.stream())
                .filter(handler -> handler.time() >= time)
                .flatMap(handler -> handler.flows().stream())
                .distinct();
    }

    /** Returns the shapes that have occurred, and that send a message or submit a job. */
    List<HandlerShape> shapesWithEffects() {
        return shapes.stream().filter(HandlerShape::hasEffects).toList();
    }

    boolean hasSubmittedJob(int node) {
        return shapes.stream()
                .filter(HandlerShape::hasJob)
                .flatMap(shape -> shape.latest.stream())
                .anyMatch(handler -> handler.node() == node);
    }

    /** Returns the timer delay at a quantile from 0 to 1, among the delays up to the given one. */
    OptionalLong timerDelay(double quantile, long atMost) {
        long[] known = Arrays.stream(timers)
                .filter(delay -> delay > 0 && delay <= atMost)
                .toArray();
        return known.length == 0
                ? OptionalLong.empty()
                : OptionalLong.of(known[(int) Math.round(quantile * (known.length - 1))]);
    }

    /** Most labels are constants, so a known word needs no scan. */
    private String wordOf(String label) {
        return receipts.containsKey(label) ? label : HandlerShape.wordOf(label);
    }

    /** @param delaysJob implements {@link ProgramObserver#delaysJob} */
    ProgramObserver observerOf(int node, Predicate<Runnable> delaysJob) {
        nodes.add(node);
        return new ProgramObserver() {
            /** Null outside a handler. */
            private @Nullable HandlerShape shape;

            private List<Flow> used = List.of();

            @Override
            public void handlerBegins(String kind) {
                // An actor's wake-up runs no code of the program, and a message gets its shape from its label.
                boolean isOwn = !kind.equals("wake") && !kind.equals(HandlerShape.RECEIVE);
                shape = isOwn ? events.computeIfAbsent(kind, key -> new HandlerShape(HandlerShape.wordOf(key))) : null;
                used = List.of();
            }

            @Override
            public void receives(int from, String label) {
                String word = wordOf(label);
                shape = receipts.computeIfAbsent(word, key -> new HandlerShape(HandlerShape.RECEIVE + ":" + key));
                use(new Flow(from, node, word));
            }

            @Override
            public void sends(int to, String label) {
                if (shape != null) {
                    String word = wordOf(label);
                    shape = shape.with(word);
                    use(new Flow(node, to, word));
                }
            }

            private void use(Flow flow) {
                used = used.isEmpty() ? new ArrayList<>(4) : used;
                used.add(flow);
            }

            @Override
            public void submitsJob() {
                shape = shape == null ? null : shape.with(HandlerShape.JOB);
            }

            @Override
            public void setsTimer(long delayNanos) {
                if (delayNanos >= TIMER_MIN) {
                    timers[Long.SIZE - Long.numberOfLeadingZeros(delayNanos)] = delayNanos;
                }
            }

            @Override
            public void handlerEnds() {
                HandlerShape finished = shape;
                shape = null;
                if (finished != null) {
                    if (finished.count == 0) {
                        shapes.add(finished);
                    }
                    listener.accept(finished.finished(node, world.now(), used));
                }
            }

            @Override
            public boolean delaysJob(Runnable resume) {
                return delaysJob.test(resume);
            }
        };
    }
}
