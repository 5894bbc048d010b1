package dev.ariadne.sim.hook;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import org.jspecify.annotations.Nullable;

/** The locks of {@code java.util.concurrent} that one simulated thread holds exclusively. */
final class OwnedLocks {
    private static final long OWNER =
            Guest.UNSAFE.objectFieldOffset(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");

    /** Bounds the list of a thread that never releases its locks. */
    private static final int SIZE_MAX = 1_024;

    private final List<AbstractOwnableSynchronizer> locks = new ArrayList<>();

    private OwnedLocks() {}

    static @Nullable Thread owner(AbstractOwnableSynchronizer lock) {
        return (Thread) Guest.UNSAFE.getReference(lock, OWNER);
    }

    static List<AbstractOwnableSynchronizer> of(@Nullable Thread thread) {
        Guest guest = thread == null ? null : Guest.of(thread);
        return guest != null && guest.ownedLocks instanceof OwnedLocks owned ? owned.locks : List.of();
    }

    /** Moves a lock from its present owner to the next. */
    static void move(AbstractOwnableSynchronizer lock, @Nullable Thread next) {
        List<AbstractOwnableSynchronizer> held = of(owner(lock));
        for (int i = held.size() - 1; i >= 0; i--) {
            if (held.get(i) == lock) {
                held.remove(i);
                break;
            }
        }
        Guest guest = next == null ? null : Guest.of(next);
        if (guest != null) {
            if (guest.ownedLocks == null) {
                guest.ownedLocks = new OwnedLocks();
            }
            if (of(next).size() < SIZE_MAX) {
                of(next).add(lock);
            }
        }
    }
}
