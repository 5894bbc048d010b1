package dev.ariadne.sim.hook.memory;

import dev.ariadne.sim.hook.Guest;
import org.jspecify.annotations.Nullable;

/** Reads the bits of a reference, which stay the same until the next pause of the garbage collector. An instance is not thread-safe. */
public final class AddressReader {
    private static final boolean IS_COMPRESSED = Guest.UNSAFE.arrayIndexScale(Object[].class) == Integer.BYTES;

    /** The offset is not a constant, so that the compiler cannot see that a reference is read as a number. */
    private final long offset = Guest.UNSAFE.objectFieldOffset(AddressReader.class, "held");

    @SuppressWarnings({"UnusedVariable", "FieldCanBeLocal"}) // read through its offset
    private @Nullable Object held;

    public long addressOf(Object object) {
        held = object;
        long bits =
                IS_COMPRESSED ? Guest.UNSAFE.getIntVolatile(this, offset) : Guest.UNSAFE.getLongVolatile(this, offset);
        held = null;
        return bits;
    }
}
