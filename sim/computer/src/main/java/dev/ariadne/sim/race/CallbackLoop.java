package dev.ariadne.sim.race;

import com.google.common.collect.Lists;
import dev.ariadne.sim.agent.bytecode.Callees;
import dev.ariadne.sim.agent.bytecode.Callees.Call;
import dev.ariadne.sim.agent.bytecode.Loops;
import dev.ariadne.sim.agent.rewrite.Hierarchy;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import dev.ariadne.sim.hook.thread.LoopHooks;
import dev.ariadne.sim.world.Frames;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a thread's current loop {@linkplain Loops#withCallbacks with callbacks} is a flag loop. It records the methods that some iterations
 * reach, and repeats the analysis with their code. A callback that has reached no site in those iterations stays unknown. The hooks must be
 * disabled.
 */
final class CallbackLoop {
    /** The recording begins after this many iterations without synchronization. A lower value examines more loops that only compute. */
    private static final int RECORDING_START = 1_024;

    private static final int RECORDING_END = RECORDING_START + 2 * LoopHooks.OPEN_ITERATIONS;

    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private record Method(Class<?> type, String nameAndDescriptor) {
        Call asCall() {
            return new Call(type.getName().replace('.', '/'), nameAndDescriptor);
        }
    }

    /** @param paths for each site, the methods that the loop has called to reach it. An iteration begins with the condition. */
    private record Recording(Method loop, List<List<Call>> paths) {}

    private final Map<Recording, Boolean> verdicts = new HashMap<>();
    private final Map<Integer, List<Call>> paths = new LinkedHashMap<>();

    /** The program's methods up to that of the loop, beginning with the outermost. The list is empty except during a recording. */
    private List<Method> callers = List.of();

    private long latestTotal;
    private long iterations;
    private boolean isFlagLoop;

    /** Must be called when the thread synchronizes. */
    void reset() {
        iterations = 0;
        isFlagLoop = false;
        callers = List.of();
    }

    /**
     * Counts a report of the loop's iterations, and returns whether the loop is known to be a flag loop.
     *
     * @param total the iterations since the loop's method was called
     */
    boolean iterated(long total) {
        if (total != latestTotal + LoopHooks.OPEN_ITERATIONS) {
            reset(); // another loop has begun
        }
        latestTotal = total;
        iterations += LoopHooks.OPEN_ITERATIONS;
        if (iterations == RECORDING_START) {
            paths.clear();
            callers = stack();
        } else if (iterations == RECORDING_END && !callers.isEmpty()) {
            Recording recording = new Recording(callers.get(callers.size() - 1), List.copyOf(paths.values()));
            isFlagLoop = !paths.isEmpty() && verdicts.computeIfAbsent(recording, CallbackLoop::showsFlagLoop);
            callers = List.of();
        }
        return isFlagLoop;
    }

    boolean isFlagLoop() {
        return isFlagLoop;
    }

    void reaches(int site) {
        if (!callers.isEmpty()) {
            paths.computeIfAbsent(
                    site,
                    any -> stack().stream()
                            .skip(callers.size())
                            .map(Method::asCall)
                            .toList());
        }
    }

    private static List<Method> stack() {
        return Lists.reverse(WALKER.walk(frames -> frames.filter(CallbackLoop::isInClassFile)
                .map(frame -> new Method(frame.getDeclaringClass(), frame.getMethodName() + frame.getDescriptor()))
                .toList()));
    }

    private static boolean isInClassFile(StackWalker.StackFrame frame) {
        return ProgramLoaders.isProgram(frame.getDeclaringClass())
                && !Frames.isOfMethodReference(frame.toStackTraceElement());
    }

    private static boolean showsFlagLoop(Recording recording) {
        Method method = recording.loop;
        byte[] file = fileOf(method.asCall().owner(), method.type);
        if (file == null) {
            return false;
        }
        Callees assumed = new Hierarchy(type -> fileOf(type, method.type), type -> !type.startsWith("java/")).callees();
        // The receiver of the condition's call may be a field, which the loop's own code reads first.
        List<List<Call>> calling =
                recording.paths.stream().filter(path -> !path.isEmpty()).toList();
        Callees seen = assumed.withCallbacks(
                methodsOf(calling.stream()
                        .filter(path -> path.get(0).equals(calling.get(0).get(0)))),
                methodsOf(calling.stream()));
        Loops loops = Loops.ofFile(file, assumed).get(method.nameAndDescriptor);
        return loops != null
                && !loops.withCallbacks().isEmpty()
                && loops.equals(Loops.ofFile(file, seen).get(method.nameAndDescriptor));
    }

    private static List<Call> methodsOf(Stream<List<Call>> paths) {
        return paths.flatMap(List::stream).distinct().toList();
    }

    private static byte @Nullable [] fileOf(String type, Class<?> neighbour) {
        try (InputStream in = neighbour.getResourceAsStream("/" + type + ".class")) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
