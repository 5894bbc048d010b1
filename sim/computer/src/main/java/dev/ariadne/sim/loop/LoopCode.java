package dev.ariadne.sim.loop;

import dev.ariadne.sim.agent.bytecode.LoopSlice;
import dev.ariadne.sim.agent.bytecode.MethodFlow;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The two slices of one loop's code. */
public final class LoopCode {
    private static final StackWalker WALKER = StackWalker.getInstance(
            Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_HIDDEN_FRAMES));

    /** The loops of one run. Their inputs depend on the objects that they have met, so runs do not share them. */
    public static final class Cache {
        private record Key(Class<?> type, MethodFlow method, int jump) {}

        private final Map<Key, LoopCode> loops = new HashMap<>();

        /** Returns the loop that has just reported a sample on the current thread, if its code is known. */
        Optional<LoopCode> find(LoopSample sample) {
            return WALKER.walk(frames -> frames.filter(frame -> ProgramLoaders.isProgram(frame.getDeclaringClass()))
                            .findFirst())
                    .map(frame ->
                            find(frame.getDeclaringClass(), frame.getMethodName() + frame.getDescriptor(), sample));
        }

        private @Nullable LoopCode find(Class<?> type, String name, LoopSample sample) {
            MethodFlow method = ClassFacts.methodsOf(type).get(name);
            boolean matches = method != null
                    && sample.jump() < LoopSlice.countBackwardJumps(method)
                    && (sample.slots() == method.locals || sample.slots() == method.locals + 1);
            return method == null || !matches
                    ? null
                    : loops.computeIfAbsent(new Key(type, method, sample.jump()), LoopCode::new);
        }
    }

    /** A slice, and its inputs once they are needed. */
    final class Part {
        final LoopSlice slice;
        private @Nullable LoopInputs inputs;

        private Part(LoopSlice slice) {
            this.slice = slice;
        }

        LoopInputs inputs() {
            if (inputs == null) {
                inputs = new LoopInputs(key.type, key.method, slice);
            }
            return inputs;
        }

        List<LoopSample.Local> localsOf(LoopSample sample) {
            return select(sample, slice::reads);
        }
    }

    private final Cache.Key key;
    final Part condition;
    final Part effects;

    private LoopCode(Cache.Key key) {
        this.key = key;
        condition = new Part(LoopSlice.ofCondition(key.method, key.jump));
        effects = new Part(LoopSlice.ofEffects(key.method, key.jump));
    }

    /** @param isSelected receives the slot that a local has in the class file */
    List<LoopSample.Local> select(LoopSample sample, IntPredicate isSelected) {
        // JaCoCo inserts one local after the parameters.
        int inserted = sample.slots() > key.method.locals ? key.method.parameterSlots : Integer.MAX_VALUE;
        List<LoopSample.Local> selected = new ArrayList<>();
        for (LoopSample.Local local : sample.locals()) {
            if (local.slot() != inserted && isSelected.test(local.slot() - (local.slot() > inserted ? 1 : 0))) {
                selected.add(local);
            }
        }
        return selected;
    }
}
