package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.machine.Deployment;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rolling upgrades of one {@link FaultWindow}, one server at a time. Each restart is a plan line, which waits until all servers of the
 * rollouts are ready. A readiness check can send a request, so generated runs and replays check at the same fixed interval.
 */
final class Rollouts {
    private static final long POLL_NANOS = 10_000_000;
    private static final long DOWN_MAX_NANOS = 1_000_000_000;

    /** A gap can reach this length even if the fault window is short, because the versions must have time to exchange data. */
    private static final long LONG_GAP_NANOS = 2_000_000_000;

    /** The first restart follows one of the first 2^n requests at the latest, where n is a random number below this constant. */
    private static final int REQUEST_OCTAVES = 14;

    private final World world;
    private final Nemesis nemesis;
    private final long windowNanos;
    private final IntConsumer onRestart;
    private final Consumer<TimedFault> onBegin;
    private final Map<Integer, Machine> servers = new TreeMap<>();
    private final List<Progress> all = new ArrayList<>();
    private final Queue<TimedFault> planned = new ArrayDeque<>();
    private final Draws draws;
    private long firstNanos;
    private long requestsUntilFirst;
    private long nextNanos;
    private long gapNanos;
    private boolean isFinished;

    /** The state of one rollout. */
    private static final class Progress {
        final int number;
        final Faults.Rollout rollout;
        final Map<Integer, Deployment> waiting = new TreeMap<>();

        /** The previous programs of the servers that run the new one. */
        final Map<Integer, Deployment> upgraded = new TreeMap<>();

        boolean isRollingBack;

        Progress(int number, Faults.Rollout rollout) {
            this.number = number;
            this.rollout = rollout;
        }

        boolean isComplete() {
            return rollout.rollsBack() ? isRollingBack && upgraded.isEmpty() : waiting.isEmpty();
        }
    }

    /**
     * @param onBegin receives each plan line when it begins
     * @param onRestart receives each server that is about to restart
     */
    Rollouts(World world, Nemesis nemesis, Faults faults, Consumer<TimedFault> onBegin, IntConsumer onRestart) {
        this.world = world;
        this.nemesis = nemesis;
        this.onBegin = onBegin;
        this.onRestart = onRestart;
        windowNanos = faults.windowNanos();
        draws = world.draws("faults.rollouts", world.now());
        firstNanos = world.now() + draws.nextLong(windowNanos / 2);
        requestsUntilFirst = 1 + draws.nextLong(1L << draws.nextInt(REQUEST_OCTAVES));
        for (Faults.Rollout rollout : faults.rollouts()) {
            Progress progress = new Progress(nemesis.deployments().add(rollout), rollout);
            for (Machine server : rollout.servers()) {
                checkArgument(Services.isServer(server), "A rolling upgrade names %s, which is not a server.", server);
                servers.put(server.id(), server);
                progress.waiting.put(
                        server.id(), Deployment.of(server, rollout.next().apply(server)));
            }
            all.add(progress);
            nemesis.counts().request(kind(false));
            if (rollout.rollsBack()) {
                nemesis.counts().request(kind(true));
            }
        }
    }

    private static String kind(boolean isBack) {
        return isBack ? "rollback" : "upgrade";
    }

    /** Queues a line of a plan, unless it belongs to another window or the test cannot apply it. */
    void replay(TimedFault line, Fault.Deploy deploy) {
        if (all.stream().anyMatch(progress -> progress.number == deploy.rollout())
                && nemesis.deployments().whyUnusable(deploy).isEmpty()) {
            planned.add(line);
        }
    }

    /**
     * @param generatesFrom the time from which the seed adds lines
     * @param isOverdue whether the clients have finished or the faults have ended, so that a rollout must begin now
     */
    void start(long generatesFrom, BooleanSupplier isOverdue) {
        world.schedule(world.now() + POLL_NANOS, () -> {
            advance(world.now() >= generatesFrom, isOverdue.getAsBoolean());
            if (!isFinished) {
                start(generatesFrom, isOverdue);
            }
        });
    }

    void requestSent() {
        if (--requestsUntilFirst == 0) {
            firstNanos = Math.min(firstNanos, world.now());
        }
    }

    boolean isFinished() {
        return isFinished;
    }

    private void advance(boolean generates, boolean isOverdue) {
        long notReady = servers.values().stream()
                .filter(server -> Services.whyNotReady(server) != null)
                .count();
        if (notReady > 0 || world.now() < nextNanos) {
            return;
        }
        if (gapNanos > 0) {
            // The gap begins only now. Otherwise a slow start would use it up, and the two versions would never serve
            // together.
            nextNanos = world.now() + gapNanos;
            gapNanos = 0;
            return;
        }
        Progress current =
                all.stream().filter(each -> !each.isComplete()).findFirst().orElse(null);
        if (!planned.isEmpty()) {
            if (planned.element().at() <= world.now()) {
                begin(planned.remove(), current);
            }
        } else if (!generates || current == null) {
            isFinished = isOverdue;
        } else if (isOverdue || world.now() >= firstNanos) {
            begin(new TimedFault(world.now(), generate(current)), current);
        }
    }

    private Fault generate(Progress progress) {
        boolean isBack = progress.rollout.rollsBack()
                && !progress.upgraded.isEmpty()
                && (progress.isRollingBack || draws.nextInt(progress.waiting.size() + 1) == 0);
        List<Map.Entry<Integer, Deployment>> candidates =
                List.copyOf((isBack ? progress.upgraded : progress.waiting).entrySet());
        Map.Entry<Integer, Deployment> next = candidates.get(draws.nextInt(candidates.size()));
        long down = draws.nextLong(DOWN_MAX_NANOS >>> draws.nextInt(8));
        long gapMax = Math.max(LONG_GAP_NANOS, windowNanos / (2L * servers.size() * all.size()));
        long gap = draws.nextLong(gapMax >>> (draws.nextBoolean() ? 0 : draws.nextInt(6)));
        String name = next.getValue().name().replaceAll("[^\\w.-]", "_");
        return new Fault.Deploy(progress.number, next.getKey(), name, isBack, down, gap);
    }

    /** Skips a line that does not continue the current rollout, so that a shrunk plan never mixes versions that the test keeps apart. */
    private void begin(TimedFault line, @Nullable Progress progress) {
        Fault.Deploy deploy = (Fault.Deploy) line.fault();
        Machine server = servers.get(deploy.node());
        if (progress == null || progress.number != deploy.rollout() || server == null) {
            return;
        }
        Deployment next = (deploy.isBack() ? progress.upgraded : progress.waiting).remove(deploy.node());
        if (next == null) {
            return;
        }
        if (deploy.isBack()) {
            progress.isRollingBack = true;
        } else {
            progress.upgraded.put(deploy.node(), Deployment.current(server));
        }
        nextNanos = world.now() + deploy.downNanos();
        gapNanos = deploy.gapNanos();
        onBegin.accept(line);
        nemesis.record(kind(deploy.isBack()), deploy);
        List<Integer> nodes =
                progress.rollout.servers().stream().map(Machine::id).toList();
        world.trace().attach(new RolloutRestart(world.now(), deploy, nodes));
        onRestart.accept(deploy.node());
        next.apply(deploy.downNanos());
    }
}
