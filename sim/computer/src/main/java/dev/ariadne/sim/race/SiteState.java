package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CheckedSite;
import dev.ariadne.sim.hook.memory.MemoryCell;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The detector's state for one instruction in one run. */
final class SiteState {
    final CheckedSite code;
    int passes;

    /** The sites that have raced with this one, each with the rank of its most informative report. */
    final Map<SiteState, Integer> reported = new LinkedHashMap<>();

    /** The number of further passes that record their stacks. */
    int wantedStacks = 1;

    @Nullable
    Throwable latestStack;

    /** The class of the latest receiver, and its name if it is not thread-safe. */
    private @Nullable Class<?> receiverClass;

    String unsafeType = "";
    boolean writes;

    /** Whether this call has replaced a value in a map with one that may depend on the old value. */
    boolean updatesEntry;

    final boolean isInConstructor;

    /** The class that declares the field, which is null if {@link #receiverClass} does not inherit it, and the field's offset. */
    private @Nullable Class<?> declaring;

    private long offset;

    SiteState(CheckedSite code) {
        this.code = code;
        isInConstructor = code.frame().getMethodName().equals("<init>");
        writes = code.kind() == CheckedSite.Kind.WRITE || code.kind() == CheckedSite.Kind.WRITE_ELEMENT;
    }

    /** Classifies the call at this site, and returns whether its receiver is not thread-safe. */
    boolean callsUnsafe(Object receiver) {
        if (receiver.getClass() != receiverClass) {
            UnsafeTypes.UnsafeType type = UnsafeTypes.of(receiver.getClass()).orElse(null);
            unsafeType = type == null ? "" : type.name();
            writes = type != null && type.writes().matcher(code.called()).matches();
            receiverClass = receiver.getClass();
        }
        return !unsafeType.isEmpty();
    }

    /**
     * Returns the variable that this instruction is about to access, or null if the instruction will throw an exception.
     *
     * @param target the object or the array, or the class through which the instruction names a static field
     */
    @Nullable
    MemoryCell cellOf(@Nullable Object target, int index) {
        if (target == null || (code.isStatic() && !code.isObserved())) {
            return null;
        } else if (code.descriptor().isEmpty()) {
            return MemoryCell.ofElement(target, index);
        }
        Class<?> type = code.isStatic() ? (Class<?>) target : target.getClass();
        if (type != receiverClass) {
            receiverClass = type;
            locateField(type);
        }
        return declaring == null
                ? null
                : MemoryCell.ofField(code.isStatic() ? declaring : target, offset, code.descriptor());
    }

    private void locateField(Class<?> type) {
        int dot = code.field().lastIndexOf('.');
        String owner = code.field().substring(0, dot);
        declaring = type;
        while (declaring != null && !declaring.getName().equals(owner)) {
            declaring = declaring.getSuperclass();
        }
        if (declaring != null) {
            offset =
                    MemoryCell.offsetOf(declaring, code.field().substring(dot + 1), code.descriptor(), code.isStatic());
        }
    }

    @Nullable
    Throwable stackIfWanted() {
        if (wantedStacks == 0) {
            return null;
        }
        wantedStacks--;
        latestStack = new Throwable();
        return latestStack;
    }
}
