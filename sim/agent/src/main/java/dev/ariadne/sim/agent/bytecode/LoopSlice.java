package dev.ariadne.sim.agent.bytecode;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A backward slice of a loop: some chosen statements, and those that compute their operands or decide whether they run. The loop includes the loops
 * of the same method that surround it.
 */
public final class LoopSlice {
    private final List<Statement> all;

    /** The statements that can run between two passes of the loop's head. */
    private final BitSet loop;

    private final BitSet slice = new BitSet();
    private final BitSet locals = new BitSet();
    private final Set<String> fields = new HashSet<>();

    /**
     * Returns the slice of the branches that leave a loop.
     *
     * @param jump the number of one of the loop's backward jumps, in the order of the code
     */
    public static LoopSlice ofCondition(MethodFlow method, int jump) {
        return new LoopSlice(method, method.heads.get(jump)).complete();
    }

    /** Like {@link #ofCondition}, and also of each statement with an effect other than the increment of a counter. */
    public static LoopSlice ofEffects(MethodFlow method, int jump) {
        LoopSlice result = new LoopSlice(method, method.heads.get(jump));
        result.loop.stream()
                .filter(at -> result.all.get(at).hasEffects()
                        && result.all.get(at).counter().isEmpty())
                .forEach(result::add);
        return result.complete();
    }

    public static int countBackwardJumps(MethodFlow method) {
        return method.heads.size();
    }

    private LoopSlice(MethodFlow method, int head) {
        all = method.statements;
        loop = reach(IntStream.of(head), this::successors, at -> true);
        loop.and(reach(IntStream.of(head), this::predecessors, at -> true));
        addExits(loop);
        BitSet range = new BitSet(); // the loop without those that surround it
        range.set(head, predecessors(head).reduce(head, Math::max) + 1);
        range.and(loop);
        addExits(range);
    }

    private void addExits(BitSet part) {
        part.stream()
                .filter(at -> all.get(at).successors.stream().anyMatch(next -> !part.get(next)))
                .forEach(this::add);
    }

    private void add(int at) {
        slice.set(at);
        locals.or(all.get(at).readLocals);
        all.get(at).readFields.forEach(field -> fields.add(field.name()));
    }

    private LoopSlice complete() {
        int before;
        do {
            before = slice.cardinality();
            loop.stream()
                    .filter(at -> !slice.get(at) && (writesInput(all.get(at)) || selectsStatement(at)))
                    .forEach(this::add);
        } while (slice.cardinality() > before);
        return this;
    }

    private boolean writesInput(Statement statement) {
        return statement.writtenLocals.intersects(locals)
                || statement.writtenFields.stream().anyMatch(fields::contains);
    }

    /** Returns whether the branches of a statement lead to different statements of the slice. */
    private boolean selectsStatement(int at) {
        BitSet branches = all.get(at).successors;
        return branches.cardinality() > 1
                && branches.stream().mapToObj(this::firstOfSlice).distinct().count() > 1;
    }

    private BitSet firstOfSlice(int from) {
        BitSet reached =
                reach(IntStream.of(from), at -> all.get(at).successors.stream(), at -> loop.get(at) && !slice.get(at));
        reached.and(slice);
        return reached;
    }

    private IntStream successors(int at) {
        return IntStream.concat(all.get(at).successors.stream(), all.get(at).handlers.stream());
    }

    private IntStream predecessors(int at) {
        return IntStream.range(0, all.size())
                .filter(other -> all.get(other).successors.get(at)
                        || all.get(other).handlers.get(at));
    }

    /** @param continues whether the search follows the edges of a statement that it has reached */
    private static BitSet reach(IntStream starts, IntFunction<IntStream> edges, IntPredicate continues) {
        BitSet reached = new BitSet();
        ArrayDeque<Integer> left = new ArrayDeque<>(starts.boxed().toList());
        while (!left.isEmpty()) {
            int at = left.remove();
            if (!reached.get(at) && continues.test(at)) {
                edges.apply(at).forEach(left::add);
            }
            reached.set(at);
        }
        return reached;
    }

    public List<Statement> statements() {
        return slice.stream().mapToObj(all::get).toList();
    }

    /** Returns the statements of the loop that only {@linkplain Statement#counter increment a counter}. */
    public List<Statement> increments() {
        return loop.stream()
                .mapToObj(all::get)
                .filter(statement -> !statement.counter().isEmpty())
                .toList();
    }

    /** Returns whether the slice reads a local, given its slot. */
    public boolean reads(int slot) {
        return locals.get(slot);
    }

    /** Returns whether a statement of the slice computes a local from only that local and constants. */
    public boolean steps(int slot) {
        return slice.stream()
                .mapToObj(all::get)
                .anyMatch(statement -> statement.writtenLocals.get(slot)
                        && statement.readLocals.get(slot)
                        && (statement.transfersControl || statement.readLocals.cardinality() == 1)
                        && statement.calls.isEmpty());
    }
}
