package dev.ariadne.scenarios.live;

import static com.google.common.base.Verify.verifyNotNull;

import dev.ariadne.sim.nemesis.Fault.Direction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Starts and ends each {@link TortureFault}. The affected nodes depend on the seed and on the current leader. */
final class FaultInjector {
    private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();
    private static final long SERVES_NANOS_MAX = Duration.ofSeconds(60).toNanos();
    private static final long NOTICES_NANOS_MAX = Duration.ofSeconds(3).toNanos();
    private static final long DELAY_NANOS_MIN = Duration.ofMillis(5).toNanos();
    private static final long DELAY_NANOS_MAX = Duration.ofMillis(80).toNanos();
    private static final long BYTES_PER_SECOND_MIN = 200_000;
    private static final long BYTES_PER_SECOND_MAX = 5_000_000;

    private static final long SKIP_NANOS_MIN = Duration.ofMillis(500).toNanos();
    private static final long SKIP_NANOS_MAX = Duration.ofSeconds(10).toNanos();

    /**
     * The slowdown of a slow clock, in parts per million. It is moderate, so that the node's election timeout does not
     * become much longer.
     */
    private static final long SLOW_PPM = -250_000;

    private static final long FAST_PPM = 333_333;

    /**
     * The number of bytes that {@code --plant} removes from each log. A log grows by much more than this in one second,
     * so part of the log always remains.
     */
    private static final int PLANTED_BYTES = 4 << 10;

    private final LiveCluster cluster;
    private final LiveNemesis nemesis;
    private final SplittableRandom random;
    private final boolean plant;

    /** The disk that can be filled, or null if there is none. It belongs to node {@link #diskOf}. */
    private final @Nullable SmallDisk disk;

    private final int diskOf;

    FaultInjector(
            LiveCluster cluster,
            LiveNemesis nemesis,
            SplittableRandom random,
            boolean plant,
            @Nullable SmallDisk disk,
            int diskOf) {
        this.cluster = cluster;
        this.nemesis = nemesis;
        this.random = random;
        this.plant = plant;
        this.disk = disk;
        this.diskOf = diskOf;
    }

    /** Starts a fault, and returns a description of the affected nodes. */
    String begin(TortureFault strike) throws IOException, InterruptedException {
        return switch (strike) {
            case KILL_LEADER, KILL_MINORITY, KILL_ALL -> {
                Set<Integer> targets = targetsOf(strike);
                for (int id : targets) {
                    nemesis.kill(id);
                }
                yield strike == TortureFault.KILL_ALL ? "" : names(targets);
            }
            case PAUSE_LEADER, PAUSE_MINORITY -> {
                Set<Integer> targets = targetsOf(strike);
                for (int id : targets) {
                    nemesis.pause(id);
                }
                yield names(targets);
            }
            case ISOLATE_LEADER, PARTITION -> {
                Set<Integer> targets = targetsOf(strike);
                nemesis.partition(targets);
                yield names(targets);
            }
            case ONE_WAY -> cutOneWay();
            case SLOW_LINKS -> {
                long delay = random.nextLong(DELAY_NANOS_MIN, DELAY_NANOS_MAX);
                long perSecond = random.nextLong(BYTES_PER_SECOND_MIN, BYTES_PER_SECOND_MAX);
                nemesis.slow(delay, perSecond);
                yield Duration.ofNanos(delay).toMillis() + " ms later, " + perSecond / 1_000 + " kB/s";
            }
            case WRONG_CLOCKS -> letDrift(minority());
            case SKIPPED_CLOCK -> {
                int target = any();
                long nanos = random.nextLong(SKIP_NANOS_MIN, SKIP_NANOS_MAX);
                nemesis.skipClock(target, nanos);
                yield names(Set.of(target)) + " by " + Duration.ofNanos(nanos).toMillis() + " ms";
            }
            case FULL_DISK -> {
                nemesis.fill(diskOf, verifyNotNull(disk));
                yield names(Set.of(diskOf)) + (noticed() ? ", which reports the full disk" : "");
            }
            case ROLLING_RESTART -> {
                for (int id : cluster.members()) {
                    nemesis.kill(id);
                    nemesis.restart(id);
                    awaitServing(id);
                }
                yield "";
            }
            case REPLACE -> {
                int target = any();
                nemesis.replace(target);
                yield names(Set.of(target));
            }
        };
    }

    void end(TortureFault strike) throws IOException, InterruptedException {
        if (strike == TortureFault.FULL_DISK) {
            nemesis.drain(diskOf, verifyNotNull(disk));
        } else if (strike == TortureFault.KILL_ALL && plant) {
            for (int id : cluster.members()) {
                LogTail.cut(cluster.data(id), PLANTED_BYTES);
            }
        }
        nemesis.healAll();
    }

    private Set<Integer> targetsOf(TortureFault strike) throws InterruptedException {
        return switch (strike) {
            case KILL_LEADER, PAUSE_LEADER, ISOLATE_LEADER ->
                Set.of(cluster.leader().map(leader -> (int) leader.value()).orElseGet(this::any));
            case KILL_ALL -> new TreeSet<>(cluster.members());
            default -> minority();
        };
    }

    private Set<Integer> minority() {
        int most = (cluster.members().size() - 1) / 2;
        int size = most <= 1 ? most : 1 + random.nextInt(most);
        Set<Integer> minority = new TreeSet<>();
        while (minority.size() < size) {
            minority.add(any());
        }
        return minority;
    }

    private int any() {
        List<Integer> members = cluster.members();
        return members.get(random.nextInt(members.size()));
    }

    private String cutOneWay() {
        int target = any();
        boolean deaf = random.nextBoolean();
        List<Direction> directions = new ArrayList<>(LiveNemesis.directions(cluster.members()));
        directions.removeIf(direction -> (deaf ? direction.to() : direction.from()) != target);
        nemesis.cut(directions);
        return "node " + target + (deaf ? " cannot receive" : " cannot send");
    }

    private String letDrift(Set<Integer> targets) throws IOException {
        List<String> words = new ArrayList<>();
        for (int id : targets) {
            long ppm = random.nextBoolean() ? FAST_PPM : SLOW_PPM;
            nemesis.drift(id, ppm);
            words.add("node " + id + (ppm > 0 ? " a third too fast" : " a quarter too slow"));
        }
        return String.join(", ", words);
    }

    private void awaitServing(int id) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        while (!cluster.statuses().containsKey(id)) {
            if (System.nanoTime() - begin > SERVES_NANOS_MAX) {
                throw new IOException("node " + id + " is not serving 60 s after it started; see " + cluster.log(id));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /**
     * Waits for the node to report that its disk is full, and returns whether the node reported it. A node notices a
     * full disk only when it writes.
     */
    private boolean noticed() throws InterruptedException {
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < NOTICES_NANOS_MAX) {
            NodeStatus status = cluster.statuses().get(diskOf);
            if (status != null && status.diskFull()) {
                return true;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return false;
    }

    private static String names(Set<Integer> nodes) {
        List<String> names = nodes.stream().map(String::valueOf).toList();
        return (names.size() == 1 ? "node " : "nodes ") + String.join(", ", names);
    }
}
