package dev.ariadne.sim.disk;

import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Represents the storage medium at one instant, and corrupts its sectors. A sector can be corrupted only if it is
 * durable and no write in flight will replace it.
 *
 * <p>The data that a file's last sync made durable is never corrupted. Corruption there is indistinguishable from an
 * unacknowledged write that a power loss tore (Alagappan et al., Protocol-Aware Recovery for Consensus-Based Storage,
 * FAST 2018), so a storage engine may legitimately truncate it. This exemption does not apply to files that the program
 * renames to their final name only after it has written them completely.
 */
final class Medium {
    private static final int SECTOR = SimFile.SECTOR;

    private final long time;

    /** Ordered by file name, then by position. */
    private final List<Sector> sectors = new ArrayList<>();

    /**
     * @param complete matches the names that the program gives to files only after it has written them completely
     */
    Medium(DirectoryTree names, Predicate<String> complete, long time) {
        this.time = time;
        for (Map.Entry<String, SimFile> entry : names.byPath(true).entrySet()) {
            SimFile file = entry.getValue();
            boolean isComplete = complete.test(entry.getKey());
            long limit = isComplete ? file.certainSize() : Math.min(file.tail(), file.certainSize());
            long count = isComplete ? (limit + SECTOR - 1) / SECTOR : limit / SECTOR;
            for (long index : file.sectors(count)) {
                if (file.isAtRest(index, time)) {
                    sectors.add(new Sector(file, index));
                }
            }
        }
    }

    /** Changes one byte in each of up to {@code count} sectors. Returns the number of changed sectors. */
    int rot(int count, Draws draws) {
        List<Sector> left = new ArrayList<>(sectors);
        int rotten = 0;
        for (; rotten < count && !left.isEmpty(); rotten++) {
            Sector sector = left.remove(draws.nextInt(left.size()));
            long position = sector.from() + draws.nextInt(sector.length());
            byte becomes = (byte) (sector.file.certain(position) ^ (1 + draws.nextInt(255)));
            sector.file.damage(time, position, becomes);
        }
        return rotten;
    }

    /**
     * Copies a sector over another one and zeroes the original. Returns false if no two sectors differ. Half of the
     * time, the target is at the same offset in another file, where the misplaced data looks most plausible.
     */
    boolean misplace(Draws draws) {
        Sector source = pick(sectors, draws);
        Sector victim = pick(source != null && draws.nextBoolean() ? counterparts(source) : sectors, draws);
        if (source == null || victim == null || source.hasSameBytes(victim)) {
            return false;
        }
        for (int i = 0; i < SECTOR; i++) {
            byte meant = source.at(i);
            source.damage(time, i, (byte) 0);
            victim.damage(time, i, meant);
        }
        return true;
    }

    /** Returns wrong contents for one sector of a read, or null if no other contents are available. */
    @Nullable
    Misread misread(SimFile file, long position, int length, Draws draws) {
        List<Sector> inside = sectors.stream()
                .filter(sector -> sector.file == file)
                .filter(sector -> sector.from() >= position && sector.from() + sector.length() <= position + length)
                .toList();
        Sector meant = pick(inside, draws);
        Sector found = pick(sectors, draws);
        if (meant == null || found == null || Arrays.equals(meant.seen(), found.seen())) {
            return null;
        }
        return new Misread((int) (meant.from() - position), Arrays.copyOf(found.seen(), meant.length()));
    }

    private List<Sector> counterparts(Sector of) {
        return sectors.stream()
                .filter(other -> other.index == of.index && other.file != of.file)
                .toList();
    }

    private static @Nullable Sector pick(List<Sector> from, Draws draws) {
        int share = (int) (draws.nextDouble() * from.size());
        return from.isEmpty() ? null : from.get(share);
    }

    /** The wrong bytes that a read returns, starting at an offset. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Misread(int offset, byte[] found) {}

    /** A sector of a file. The last sector of a file may be shorter than the others. */
    private record Sector(SimFile file, long index) {
        long from() {
            return index * SECTOR;
        }

        int length() {
            return (int) Math.min(SECTOR, file.certainSize() - from());
        }

        /** Returns the sector as running code sees it, padded with zeros. Recent corruption may not be visible yet. */
        byte[] seen() {
            return Arrays.copyOf(file.visible().read(from(), length()), SECTOR);
        }

        byte at(int i) {
            return i < length() ? file.certain(from() + i) : 0;
        }

        void damage(long time, int i, byte becomes) {
            if (i < length()) {
                file.damage(time, from() + i, becomes);
            }
        }

        boolean hasSameBytes(Sector other) {
            for (int i = 0; i < SECTOR; i++) {
                if (at(i) != other.at(i)) {
                    return false;
                }
            }
            return true;
        }
    }
}
