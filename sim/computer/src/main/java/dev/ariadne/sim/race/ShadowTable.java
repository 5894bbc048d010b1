package dev.ariadne.sim.race;

import dev.ariadne.sim.hook.memory.AddressReader;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.Nullable;

/**
 * Maps objects to their shadows. It hashes addresses, because assigning an identity hash would change the run.
 *
 * <p>A thread sees a new address only after a pause of the collector, even if that collector moves objects concurrently. A failed lookup is therefore
 * valid if no pause has happened since the table was built. Otherwise the table is built again.
 */
final class ShadowTable {
    private static final GarbageCollectorMXBean[] COLLECTORS =
            ManagementFactory.getGarbageCollectorMXBeans().toArray(new GarbageCollectorMXBean[0]);

    private final AddressReader addresses = new AddressReader();
    private @Nullable Shadow[] table = new Shadow[64];
    private long builtAfter = pauses();
    private int size;

    /** The number of shadows and variables so far. Unlike the size, it does not depend on the real collector. */
    int created;

    private static long pauses() {
        long count = 0;
        for (GarbageCollectorMXBean collector : COLLECTORS) {
            count += collector.getCollectionCount();
        }
        return count;
    }

    @Nullable
    Shadow find(Object object) {
        while (true) {
            Shadow shadow = table[slotIn(table, object)];
            if (shadow != null || pauses() == builtAfter) {
                return shadow;
            }
            rebuild(table.length);
        }
    }

    Shadow of(Object object) {
        Shadow shadow = find(object);
        if (shadow == null) {
            if (2 * size > table.length) {
                rebuild(4 * table.length);
            }
            shadow = new Shadow(object);
            table[slotIn(table, object)] = shadow;
            size++;
            shadow.number = ++created;
        }
        return shadow;
    }

    Shadow.Variable variableOf(Shadow shadow, int key) {
        Shadow.Variable known = shadow.find(key);
        created += known == null ? 1 : 0;
        return known == null ? shadow.add(key) : known;
    }

    private int slotIn(@Nullable Shadow[] shadows, Object object) {
        for (int probe = (int) ((addresses.addressOf(object) * 0x9E3779B97F4A7C15L) >>> 40); ; probe++) {
            int slot = probe & (shadows.length - 1);
            Shadow shadow = shadows[slot];
            if (shadow == null || shadow.get() == object) {
                return slot;
            }
        }
    }

    private void rebuild(int length) {
        @Nullable Shadow[] rebuilt = new Shadow[length];
        long before = pauses();
        int live = 0;
        for (Shadow shadow : table) {
            Object object = shadow == null ? null : shadow.get();
            if (object != null) {
                rebuilt[slotIn(rebuilt, object)] = shadow;
                live++;
            }
        }
        table = rebuilt;
        size = live;
        builtAfter = before;
    }
}
