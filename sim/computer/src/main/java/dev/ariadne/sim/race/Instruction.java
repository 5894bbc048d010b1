package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.hook.memory.Handles;
import dev.ariadne.sim.hook.memory.MemoryAccess;
import dev.ariadne.sim.hook.memory.MemoryAccess.Mode;
import dev.ariadne.sim.hook.memory.MemoryAccess.Operation;
import dev.ariadne.sim.hook.memory.MemoryCell;
import org.jspecify.annotations.Nullable;

/**
 * The access that one thread is making. The program executes the instruction itself, so that its exceptions stay the same. For a stale read, the
 * variable holds the old value until the instruction ends. A lost write is undone in the same way.
 */
final class Instruction {
    /** The key under which the program's writes to an atomic reach the JDK's own accesses to it, as in {@code updateAndGet}. */
    static final int OF_PROGRAM = -4;

    /** A read that is not plain misses one write at most this often. A processor shows a write long before a spinning thread gives up. */
    private static final int MISSES_MAX = 8;

    /** The number of static initializers on the thread's stack. */
    int initializers;

    /** Whether the write in progress may set a final field. */
    boolean freezes;

    private final Memory memory;
    private final View view;
    private final FlagLoops loops;
    private final ThreadMemory.Owner owner;

    /** Null unless the instruction is in progress. */
    private @Nullable MemoryCell cell;

    private Operation operation = Operation.READ;
    private StaleRead.Access access = StaleRead.Access.NONE;
    private @Nullable Object valueBefore;
    private boolean isStale;

    /** Null unless a collection has an old state. */
    private @Nullable Runnable restoreCollection;

    Instruction(Memory memory, View view, FlagLoops loops, ThreadMemory.Owner owner) {
        this.memory = memory;
        this.view = view;
        this.loops = loops;
        this.owner = owner;
    }

    boolean isOpen() {
        return cell != null;
    }

    /** @param array the name of the array whose element the instruction accesses, or an empty string */
    void begin(MemoryCell variable, MemoryAccess kind, String array, int site) {
        cell = variable;
        freezes = false;
        operation = kind.operation;
        access = new StaleRead.Access(CodeSite.at(site), kind.mode, array);
        valueBefore = operation == Operation.READ ? null : variable.get();
        if (kind.mode != Mode.PLAIN) {
            view.poll();
            loops.reset();
        }
        if (Handles.isAtomic(variable.base)) {
            view.acquireAtomic(variable.base);
        }
        if (view.mustExamine(memory.histories.latest)) {
            WriteHistory history = memory.histories.of(variable);
            if (view.mustExamine(history.latest)) {
                examine(variable, history);
            }
        }
    }

    private void examine(MemoryCell variable, WriteHistory history) {
        Write latest = history.find(variable);
        // Code without reports may have changed the variable since then.
        boolean isCurrent = latest == null || variable.holds(latest.stored);
        Write missed = latest == null || !isCurrent ? null : choose(variable, latest);
        Write seen = missed == null ? latest : missed.earlier();
        if (missed != null) {
            isStale = true;
            valueBefore = variable.get();
            variable.set(missed.overwritten);
        }
        if (operation != Operation.WRITE) {
            view.read(variable, history, seen, access);
            if (access.mode() != Mode.PLAIN) {
                view.readAfter(!isCurrent ? memory.writes : seen == null ? history.forgottenNumber : seen.number);
            }
        } else if (seen != null && access.mode() != Mode.VOLATILE) {
            view.overwrites(seen, access);
        }
    }

    /** Returns the write before which the instruction takes effect, or null if it takes effect now. */
    private @Nullable Write choose(MemoryCell variable, Write latest) {
        if (operation == Operation.READ) {
            Write oldest = view.oldestToMiss(latest, access.mode());
            return oldest != null && !variable.holds(oldest.overwritten) && misses(oldest, access) ? oldest : null;
        }
        // A pass has only one weak outcome, and that of a weak compare-and-set is its failure.
        boolean isLost = operation != Operation.WEAK_COMPARE_AND_SET
                && initializers == 0
                && view.mayBeOverwrittenBy(latest, access.mode())
                && owner.choosesToMiss(describe(latest, access, StaleRead.Kind.LOST_WRITE));
        return isLost ? latest : null;
    }

    /** The schedule chooses the first miss. The thread then keeps the old value, as if a compiler had moved the read out of a loop. */
    private boolean misses(Write write, StaleRead.Access read) {
        int misses = write.missesOf(view);
        if (misses == 0 && (initializers > 0 || !owner.choosesToMiss(describe(write, read)))) {
            return false;
        } else if (misses == 0 || (read.mode() != Mode.PLAIN && misses < MISSES_MAX)) {
            write.addMiss(view);
        }
        return read.mode() == Mode.PLAIN ? loops.permitsMiss(() -> describe(write, read)) : misses < MISSES_MAX;
    }

    private StaleRead describe(Write write, StaleRead.Access read) {
        return describe(
                write,
                read,
                write.cell.position == MemoryCell.WHOLE ? StaleRead.Kind.COLLECTION : StaleRead.Kind.VARIABLE);
    }

    private StaleRead describe(Write write, StaleRead.Access read, StaleRead.Kind kind) {
        StaleRead.Access overtaken = read.mode() == Mode.PLAIN ? null : view.overtakenAfter(write);
        return new StaleRead(kind, read, write.stamp.thread().name, write.access, view.signalAfter(write), overtaken);
    }

    /**
     * Ends the instruction, and returns the result that the program sees.
     *
     * @param succeeded false if a compare-and-set has found another value
     */
    boolean end(boolean succeeded) {
        MemoryCell variable = cell;
        if (variable == null) {
            return succeeded;
        }
        boolean failsSpuriously =
                succeeded && operation == Operation.WEAK_COMPARE_AND_SET && owner.choosesToFail(access.site());
        if (isStale || failsSpuriously) {
            variable.set(valueBefore);
        }
        if (succeeded && !failsSpuriously && operation != Operation.READ) {
            record(variable);
        }
        if (access.mode() == Mode.VOLATILE && operation != Operation.READ) {
            view.flush();
        }
        // A later read can overtake a read or a write that is not volatile.
        if (operation == Operation.WRITE ? access.mode() == Mode.VOLATILE : operation != Operation.READ) {
            view.synchronize();
        }
        close();
        return succeeded && !failsSpuriously;
    }

    private void record(MemoryCell variable) {
        Object stored = variable.get();
        boolean releases = access.mode().releases()
                || initializers > 0
                || (stored != null
                        && variable.isReference()
                        && ObjectKind.of(stored).hidesFinalFields());
        Write write = view.write(variable, access, releases, /* mayBeMissed= */ initializers == 0);
        write.overwritten = valueBefore;
        write.stored = stored;
        write.isBlind = operation == Operation.WRITE && !isStale;
        if (Handles.isAtomic(variable.base)) {
            view.clock.release(variable.base, OF_PROGRAM);
        } else if (freezes) {
            view.freeze(variable.base);
        }
    }

    /** Ends a call of a collection, or an instruction that has thrown an exception. The synchronization since then was ignored, so it counts as unknown. */
    void abandon() {
        if (restoreCollection != null) {
            restoreCollection.run();
            restoreCollection = null;
        }
        if (cell != null) {
            if (isStale) {
                cell.set(valueBefore);
            }
            close();
            view.synchronizeWithAll();
        }
    }

    private void close() {
        cell = null;
        valueBefore = null;
        isStale = false;
    }

    // The JDK's collections. Only two moments count as writes: the constructor, and the call that adds the first
    // element.

    void created(Object collection, int site) {
        if (!owner.isAlone() && ObjectKind.of(collection) == ObjectKind.COLLECTION) {
            recordWhole(collection, null, site);
        }
    }

    private void recordWhole(Object collection, @Nullable Snapshot before, int site) {
        if (memory.admitsEvent()) {
            StaleRead.Access change = new StaleRead.Access(CodeSite.at(site), Mode.PLAIN, "");
            MemoryCell whole = MemoryCell.ofWhole(collection);
            view.write(whole, change, /* releases= */ initializers > 0, initializers == 0).overwritten = before;
        }
    }

    /**
     * Returns whether the call sees an old state of the collection. {@link #abandon} must then follow the call.
     *
     * @param call a read if the call leaves the collection unchanged, and an update if it adds an element
     */
    boolean callsCollection(Object collection, Operation call, int site) {
        Write oldest = view.mustExamine(memory.histories.latest) ? oldestToMiss(collection) : null;
        StaleRead.Access read = new StaleRead.Access(CodeSite.at(site), Mode.PLAIN, "");
        if (oldest != null && call == Operation.READ && misses(oldest, read)) {
            restoreCollection =
                    (oldest.overwritten instanceof Snapshot empty ? empty : Snapshot.ofBlank(collection)).apply();
            return true;
        } else if (oldest != null) {
            view.synchronizeWithAll(); // the call reads the elements without reports, and they may have final fields
        }
        Snapshot before = call == Operation.UPDATE && !owner.isAlone() ? Snapshot.ofEmpty(collection) : null;
        if (before != null) {
            recordWhole(collection, before, site);
        }
        return false;
    }

    private @Nullable Write oldestToMiss(Object collection) {
        MemoryCell whole = MemoryCell.ofWhole(collection);
        WriteHistory history = memory.histories.of(whole);
        return view.mustExamine(history.latest) ? view.oldestToMiss(history.find(whole), Mode.PLAIN) : null;
    }
}
