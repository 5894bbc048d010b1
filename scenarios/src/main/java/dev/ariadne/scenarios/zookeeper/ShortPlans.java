package dev.ariadne.scenarios.zookeeper;

import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.FaultMix;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.search.SiteAims;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The settings and faults of a guided search. The runs are short and have few operations. That is enough, because a
 * fault that is triggered at a code site takes effect even if the server is not busy.
 */
final class ShortPlans {
    static final long PAUSE_NANOS = 200_000_000;
    static final int PAUSE_OCTAVES = 2;

    private static final long SECOND = 1_000_000_000L;
    private static final long OUTAGE_NANOS = 8 * SECOND;

    /**
     * The fault kinds, other than crashes, that can be triggered at a code site. Each kind occurs in only a third of
     * the runs, because the bugs that it exposes would hide other bugs.
     */
    private static final List<FaultKind> AIMED =
            List.of(FaultKind.SYNC_FAILURE, FaultKind.WRITE_FAILURE, FaultKind.RESET);

    private ShortPlans() {}

    static EnsembleSettings settings(long seed, String version, int calmMillis, List<String> known) {
        Draws draws = Draws.of(seed, "zookeeper.short.settings");
        return new EnsembleSettings(
                version,
                draws.nextInt(8) == 0 ? 5 : 3,
                1 + draws.nextInt(2),
                calmMillis,
                15_000 + draws.nextInt(15_000),
                500 << draws.nextInt(2),
                10 << draws.nextInt(8),
                draws.nextInt(3) == 0,
                known,
                DiskModel.defaultFor(Draws.of(seed, "disk.model")));
    }

    /**
     * Returns crashes and faults of two other kinds, all at random times, together with the faults that are triggered
     * at code sites.
     */
    static List<TimedFault> faults(long seed, EnsembleSettings settings, List<FaultKind> all, SiteAims aims) {
        Draws draws = Draws.of(seed, "zookeeper.short.faults");
        List<FaultKind> timed = new ArrayList<>(List.of(FaultKind.CRASH));
        timed.add(all.get(draws.nextInt(all.size())));
        timed.add(all.get(draws.nextInt(all.size())));
        List<TimedFault> faults = new ArrayList<>(draw(seed, settings, timed, 5 * SECOND));
        List<FaultKind> aimed = new ArrayList<>(List.of(FaultKind.CRASH));
        AIMED.stream().filter(kind -> draws.nextInt(3) == 0).forEach(aimed::add);
        for (TimedFault one : draw(draws.nextLong(), settings, aimed, 2 * SECOND)) {
            if (one.fault() instanceof Fault.Restart) {
                faults.add(one);
            }
            aims.aim(one.fault(), draws).ifPresent(fault -> faults.add(new TimedFault(one.at(), fault)));
        }
        faults.sort(Comparator.comparingLong(TimedFault::at));
        return faults;
    }

    /**
     * @param intervalNanos the mean interval between two faults of one kind lies between this value and twice this
     *     value
     */
    private static List<TimedFault> draw(
            long seed, EnsembleSettings settings, List<FaultKind> kinds, long intervalNanos) {
        FaultLimits limits = new FaultLimits(
                kinds.stream().distinct().toList(),
                false,
                settings.end() - settings.begin(),
                intervalNanos,
                2 * intervalNanos,
                OUTAGE_NANOS,
                10_000,
                List.of(ZooKeeper.LEADER));
        List<Integer> servers =
                IntStream.rangeClosed(1, settings.servers()).boxed().toList();
        return FaultMix.draw(seed, servers, limits).stream()
                .map(timed -> new TimedFault(settings.begin() + timed.at(), timed.fault()))
                .toList();
    }
}
