package dev.ariadne.sim.disk;

import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/**
 * Assigns ascending indexes to the sectors that a list of changes affects. Within the first GiB of a file, the index of a sector
 * equals its sector number. Beyond the first GiB, sectors in holes get no index, so that the cost depends on the data written and
 * not on the length of the file.
 */
final class SectorIndex {
    private static final int SECTOR = SimFile.SECTOR;
    private static final int NEAR = (int) (SparseBytes.NEAR_BYTES / SECTOR);

    private final int near;
    private final long[] far;

    SectorIndex(List<Change.OfFile> changes, SparseBytes certain) {
        long limit = 0;
        TreeSet<Long> beyond = new TreeSet<>();
        for (Change.OfFile change : changes) {
            if (change.firstSector() < NEAR) {
                limit = Math.max(limit, Math.min(NEAR, change.sectorLimit()));
            }
            long first = Math.max(NEAR, change.firstSector());
            if (change.bytes != null) {
                for (long sector = first; sector < change.sectorLimit(); sector++) {
                    beyond.add(sector);
                }
            } else if (first < change.sectorLimit()) {
                certain.farSectors().forEach(beyond::add);
            }
        }
        near = (int) limit;
        far = beyond.stream().mapToLong(Long::longValue).toArray();
    }

    int size() {
        return near + far.length;
    }

    int first(Change.OfFile change) {
        return indexOf(change.firstSector());
    }

    int limit(Change.OfFile change) {
        return indexOf(change.sectorLimit());
    }

    /** Returns the position of the first byte of an indexed sector. */
    long start(int index) {
        return (index < near ? index : far[index - near]) * SECTOR;
    }

    private int indexOf(long sector) {
        if (sector <= near) {
            return (int) sector;
        }
        int found = Arrays.binarySearch(far, sector);
        return near + (found >= 0 ? found : -found - 1);
    }
}
