package dev.ariadne.sim.hook.memory;

/** The operation and the mode with which an instruction accesses its variable. Rewritten code passes both as one number. */
public final class MemoryAccess {
    /** The kinds of instructions. */
    public enum Operation {
        READ,
        WRITE,
        /** An atomic read and write, such as {@code getAndAdd}. */
        UPDATE,
        /** An update that writes only if it returns true. */
        COMPARE_AND_SET,
        WEAK_COMPARE_AND_SET,
    }

    /** The access modes of a {@code VarHandle}. */
    public enum Mode {
        PLAIN,
        OPAQUE,
        ACQUIRE,
        RELEASE,
        VOLATILE;

        public boolean acquires() {
            return this == ACQUIRE || this == VOLATILE;
        }

        public boolean releases() {
            return this == RELEASE || this == VOLATILE;
        }
    }

    private static final MemoryAccess[] ALL = new MemoryAccess[Operation.values().length * Mode.values().length];

    static {
        int code = 0;
        for (Operation operation : Operation.values()) {
            for (Mode mode : Mode.values()) {
                ALL[code] = new MemoryAccess(operation, mode, code);
                code++;
            }
        }
    }

    public final Operation operation;
    public final Mode mode;
    public final int code;

    private MemoryAccess(Operation operation, Mode mode, int code) {
        this.operation = operation;
        this.mode = mode;
        this.code = code;
    }

    public static MemoryAccess of(int code) {
        return ALL[code];
    }

    public static MemoryAccess of(Operation operation, Mode mode) {
        for (MemoryAccess access : ALL) {
            if (access.operation == operation && access.mode == mode) {
                return access;
            }
        }
        throw new AssertionError();
    }
}
