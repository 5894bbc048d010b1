package dev.ariadne.scenarios.catalog;

import dev.ariadne.scenarios.workload.ChangeMix;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Fault.Direction;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;

/**
 * What the end of a follower's log has to stand while its disk lags. Independent faults hardly ever line up for this, so each round gives
 * five nodes their parts, and one of two things happens: the follower is sent again a part of what it holds; or two leaders take turns at
 * overwriting it, as in figure 8 of the Raft paper.
 */
final class RewriteRounds {
    private final Draws draws;

    /** The shortest election timeout, by which all else is measured. */
    private final long election;

    private final List<TimedFault> faults = new ArrayList<>();
    private final List<TimedOperation> transfers = new ArrayList<>();

    /** @param voters those who decide between the leader and its rival */
    private record Parts(int leader, int rival, int follower, List<Integer> voters) {}

    private RewriteRounds(Draws draws, long election) {
        this.draws = draws;
        this.election = election;
    }

    static RewriteRounds draw(long seed, List<Integer> nodes, long electionNanos, long durationNanos) {
        RewriteRounds rounds = new RewriteRounds(Draws.of(seed, "rewrites"), electionNanos);
        long round = 16 * electionNanos;
        for (long at = 3 * electionNanos; at + round <= durationNanos; at += round) {
            rounds.draw(at, new ArrayList<>(nodes));
        }
        return rounds;
    }

    List<TimedFault> faults() {
        return faults;
    }

    List<TimedOperation> transfers() {
        return transfers;
    }

    private void draw(long at, List<Integer> nodes) {
        Parts parts = new Parts(take(nodes), take(nodes), take(nodes), nodes);
        transfers.add(ChangeMix.transfer(at, parts.leader));
        long leads = at + 2 * election;
        if (draws.nextInt(3) == 0) {
            repeat(leads, parts);
        } else {
            overwrite(leads, parts);
        }
    }

    private int take(List<Integer> nodes) {
        return nodes.remove(draws.nextInt(nodes.size()));
    }

    /** The follower gets entries, and not the news that they are committed; then the leader begins again at the last acknowledged one. */
    private void repeat(long at, Parts parts) {
        long uncommitted = election / 4 + draws.nextLong(election);
        long deaf = election / 8 + draws.nextLong(election / 2);
        add(at, new Fault.StallDisk(parts.follower, uncommitted + deaf + election));
        parts.voters.forEach(voter -> add(at, new Fault.StallDisk(voter, uncommitted)));
        add(at + uncommitted, new Fault.CutLink(parts.leader, parts.follower, deaf));
        add(at + uncommitted + deaf, new Fault.Reset(parts.leader, parts.follower));
    }

    /** Entries of the leader reach the follower alone, then those of the rival do; and the leader is elected again. */
    private void overwrite(long at, Parts parts) {
        long asking = 2 * election + draws.nextLong(election);
        long away = asking + election / 2;
        long stalled = away + 2 * election + draws.nextLong(4 * election);
        add(at, new Fault.StallDisk(parts.follower, stalled));
        add(at + stalled, new Fault.SlowDisk(parts.follower, 4 << draws.nextInt(4), election));
        add(at, new Fault.Partition(List.of(List.of(parts.leader), parts.voters), away));
        add(at, new Fault.Partition(List.of(List.of(parts.leader), List.of(parts.rival)), stalled));
        // Their votes arrive when they hear the rival no more.
        List<Direction> votes = parts.voters.stream()
                .map(voter -> new Direction(voter, parts.rival))
                .toList();
        add(at, new Fault.Clog(votes, asking));
        add(at + away, new Fault.Crash(parts.leader, Crash.PROCESS_KILL, election / 10));
        for (int voter : parts.voters) {
            add(at + asking - 1, new Fault.CutLink(parts.rival, voter, stalled - asking));
            add(at, new Fault.Drift(voter, -900_000, stalled)); // so that it does not campaign itself
        }
        add(at, new Fault.Drift(parts.follower, -900_000, stalled));
    }

    private void add(long at, Fault fault) {
        faults.add(new TimedFault(at, fault));
    }
}
