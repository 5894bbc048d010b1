package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.hook.MemoryHooks;
import dev.ariadne.sim.hook.RaceHooks;
import dev.ariadne.sim.hook.classes.ClassShape;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import dev.ariadne.sim.hook.memory.Handles;
import dev.ariadne.sim.hook.memory.MemoryAccess;
import dev.ariadne.sim.hook.memory.MemoryAccess.Mode;
import dev.ariadne.sim.hook.memory.MemoryAccess.Operation;
import dev.ariadne.sim.hook.memory.MemoryCell;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies the instructions and the synchronization of one thread to its {@link View}. */
public final class ThreadMemory implements MemoryHooks.Listener {
    /** The result of a call's hook if the end of the call only ends its {@link Instruction}. */
    private static final int SHORT_CALL = Integer.MAX_VALUE;

    /** The simulated thread. */
    public interface Owner {
        /** Returns the simulated time, in nanoseconds. */
        long now();

        /** Returns whether the thread's process has no other thread. */
        boolean isAlone();

        /** Returns whether the read that the thread is about to make becomes stale. */
        boolean choosesToMiss(StaleRead read);

        /** Returns whether the weak compare-and-set at a site fails, although its variable had the expected value. */
        boolean choosesToFail(CodeSite site);

        /** Returns the action that suggests a hold at the pass that the thread has made last, or null if the run lists no alternatives. */
        @Nullable
        Runnable holdAtLatestSite();
    }

    public final FlagLoops loops;

    private final Memory memory;
    private final Owner owner;
    private final View view;
    private final Instruction instruction;
    private final UnknownCalls unknownCalls;

    /** Whether the JDK has made a volatile write since the thread's latest site. The flush can wait, because the program has not seen the result. */
    private boolean owesFlush;

    /** Whether the JDK is preparing a reflective call. Only some runs of a JVM fill the caches for it, so that work must not show any write. */
    private boolean isReflecting;

    ThreadMemory(Memory memory, ThreadEvents.Identity thread) {
        this.memory = memory;
        owner = thread.owner();
        view = new View(memory, thread);
        loops = new FlagLoops(memory.endlessLoops, thread.name());
        instruction = new Instruction(memory, view, loops, owner);
        unknownCalls = new UnknownCalls(view);
    }

    // The events of the scheduler.

    /** See {@link View#poll}. */
    public void poll() {
        view.poll();
        loops.reset();
    }

    /** Must be called when the thread has waited, or reads a clock. No later read takes effect before that moment. */
    public void observesTime() {
        view.synchronize();
    }

    /** Orders this thread after the past of another thread, or of all threads if the other one is unknown. */
    public void follow(@Nullable ThreadMemory other) {
        view.follow(other == null ? null : other.view);
    }

    public boolean hasWorkAtPass() {
        return isReflecting || owesFlush;
    }

    /** Must be called when the thread reaches a site, if {@link #hasWorkAtPass} returns true. */
    public void beforePass() {
        isReflecting = false;
        if (owesFlush) {
            owesFlush = false;
            view.flush();
        }
    }

    /** Must be called before and after each pause of the thread, and when it ends. */
    public void atSwitch() {
        instruction.abandon();
        unknownCalls.atSwitch();
        if (isReflecting) { // the call has thrown an exception
            isReflecting = false;
            view.synchronizeWithAll();
        }
    }

    /** Must be called when a future has caught an exception. */
    public void caught() {
        instruction.abandon();
        unknownCalls.recount();
    }

    /** Must be called after a hold inside a method of the JDK. The rest of that method reads the writes of other threads without reports. */
    public void resumesInsideJdk() {
        view.synchronizeWithAll();
    }

    /** Forgets all old values of the run, so that they keep no object of the program alive. */
    public void releaseAll() {
        instruction.abandon();
        memory.barrier();
    }

    // The synchronization that the detector of data races receives too.

    void synchronizes(RaceHooks.Event event, @Nullable Object target, int key) {
        switch (event) {
            case ACQUIRE, RELEASE -> {
                // The accesses of the program have their own reports, which know the modes.
                if (!instruction.isOpen()
                        && !isReflecting
                        && key != RaceHooks.INITIALIZED
                        && target != RaceHooks.FENCES) {
                    synchronize(event, target, key);
                }
            }
            case SEND, RECEIVE, BARRIER -> synchronize(event, target, key);
            case BEGIN_INITIALIZER -> instruction.initializers++;
            case END_INITIALIZER -> endInitializer((Class<?>) Objects.requireNonNull(target));
            default -> {}
        }
    }

    private void synchronize(RaceHooks.Event event, @Nullable Object target, int key) {
        if (!memory.admitsEvent()) {
            return;
        }
        if (target != null && key >= RaceHooks.ANY && Handles.isAtomic(target)) {
            view.clock.acquire(target, Instruction.OF_PROGRAM);
            memory.beforeUpdateOfAtomic =
                    event == RaceHooks.Event.RELEASE ? memory.writes : memory.beforeUpdateOfAtomic;
        }
        view.clock.on(event, target, key);
        view.synchronize();
        loops.reset();
        owesFlush |= event == RaceHooks.Event.RELEASE && key != RaceHooks.MONITOR;
    }

    private void endInitializer(Class<?> type) {
        unknownCalls.initializerEnded(--instruction.initializers);
        ClassShape shape = ProgramLoaders.shape(type);
        freeze(shape != null && shape.hasCheck ? type : null);
    }

    // The instructions of observed code.

    @Override
    public int on(
            MemoryHooks.Event event,
            @Nullable Object target,
            @Nullable Object detail,
            long position,
            int access,
            int site) {
        // These events can belong to an instruction in progress.
        switch (event) {
            case ACCESSED -> instruction.end(/* succeeded= */ true);
            case SWAPPED -> {
                return instruction.end(position != 0) ? 1 : 0;
            }
            case USES_FROZEN -> useFrozen(target);
            case SYNCHRONIZES -> {
                if (!instruction.isOpen() && !isReflecting) {
                    view.synchronizeWithAll();
                }
            }
            default -> {
                instruction.abandon();
                isReflecting = false;
                loops.reaches(site);
                return begin(event, target, detail, position, MemoryAccess.of(access), site);
            }
        }
        return MemoryHooks.KNOWN_CALL;
    }

    private int begin(
            MemoryHooks.Event event,
            @Nullable Object target,
            @Nullable Object detail,
            long position,
            MemoryAccess access,
            int site) {
        switch (event) {
            case FIELD, ELEMENT ->
                accessDirectly(event, target, (String) Objects.requireNonNull(detail), position, access, site);
            case HANDLE ->
                accessCell(detail == null ? null : Handles.cellOf(detail, target, position), access, "", site);
            case UNSAFE -> {
                char type = ((String) Objects.requireNonNull(detail)).charAt(0);
                accessCell(target == null ? null : Handles.cellAt(target, position, type), access, "", site);
                // A deserializer can set a final field in this way, which freezes it.
                instruction.freezes = access.operation == Operation.WRITE
                        && access.mode == Mode.PLAIN
                        && type == 'L'
                        && !(target instanceof Object[]);
            }
            case FENCE -> {
                view.fence(access.mode);
                loops.reset();
            }
            case FREEZES -> freeze(target);
            case CREATED -> instruction.created(Objects.requireNonNull(target), site);
            case CALLS -> {
                return target == null ? MemoryHooks.KNOWN_CALL : call(target, detail, access, site);
            }
            case CALLS_UNKNOWN -> {
                return unknownCalls.begin();
            }
            case RETURNED -> {
                if (position != SHORT_CALL) {
                    unknownCalls.end((int) position);
                }
            }
            case STAYS_UNKNOWN -> unknownCalls.beginUnreported(instruction.initializers);
            case PASSES_ARRAY -> view.passesArray();
            case CAUGHT -> unknownCalls.recount();
            default -> throw new AssertionError(event);
        }
        return MemoryHooks.KNOWN_CALL;
    }

    private void accessDirectly(
            MemoryHooks.Event event, @Nullable Object target, String name, long index, MemoryAccess access, int site) {
        // A thread that is alone needs no history for its writes, because each later thread of its process follows it.
        if (target == null
                || (access.mode == Mode.PLAIN
                        && !view.mustExamine(memory.histories.latest)
                        && (access.operation == Operation.READ || owner.isAlone()))) {
            return;
        } else if (event == MemoryHooks.Event.FIELD) {
            accessCell(memory.histories.cellOf(target, name), access, "", site);
        } else {
            accessCell(MemoryCell.ofElement(target, index), access, name, site);
        }
    }

    private void accessCell(@Nullable MemoryCell cell, MemoryAccess access, String array, int site) {
        if (cell == null) {
            view.synchronizeWithAll();
        } else if (memory.admitsEvent()) {
            instruction.begin(cell, access, array, site);
        }
    }

    private int call(Object receiver, @Nullable Object function, MemoryAccess access, int site) {
        ObjectKind kind = ObjectKind.of(receiver);
        if (kind == ObjectKind.UNKNOWN && UnknownCalls.isCodeOfProgram(receiver)) {
            isReflecting = true;
            return SHORT_CALL;
        } else if (kind == ObjectKind.UNKNOWN || (function != null && ObjectKind.of(function) == ObjectKind.UNKNOWN)) {
            int call = unknownCalls.begin();
            // Scala's collections reach the release fence through a method handle.
            if (receiver instanceof MethodHandle
                    || receiver instanceof Method
                    || receiver.getClass().isHidden()) {
                view.fence(Mode.RELEASE);
            }
            return call;
        } else if (kind == ObjectKind.LAMBDA) {
            useFrozen(receiver);
        } else if (kind == ObjectKind.COLLECTION && memory.admitsEvent()) {
            return instruction.callsCollection(receiver, access.operation, site) ? SHORT_CALL : MemoryHooks.KNOWN_CALL;
        }
        return MemoryHooks.KNOWN_CALL;
    }

    /** @param target null if no read of a final field can find the object */
    private void freeze(@Nullable Object target) {
        if (target == null) {
            view.showToAll();
        } else if (!owner.isAlone() && memory.admitsEvent()) {
            view.freeze(target);
        }
    }

    private void useFrozen(@Nullable Object target) {
        if (!(target instanceof Class)) {
            view.readsFinalField();
        }
        if (target != null && view.mustExamine(memory.histories.latest)) {
            MemoryCell whole = MemoryCell.ofWhole(target);
            WriteHistory history = memory.histories.of(whole);
            if (view.mustExamine(history.latest)) {
                view.acquire(history, history.find(whole));
            }
        }
    }
}
