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
 * Generates faults that rewrite the tail of a follower's log while its disk lags. Independent random faults rarely
 * produce this, so each round assigns roles to five nodes. Then either the leader resends entries that the follower
 * already has, or two leaders take turns overwriting the follower's log, as in figure 8 of the Raft paper.
 */
final class RewriteRounds {
    private final Draws draws;

    /** The minimum election timeout. All other durations are derived from it. */
    private final long election;

    private final List<TimedFault> faults = new ArrayList<>();
    private final List<TimedOperation> transfers = new ArrayList<>();

    /** @param voters the nodes whose votes decide between the leader and its rival */
    private record Roles(int leader, int rival, int follower, List<Integer> voters) {}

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
        Roles roles = new Roles(take(nodes), take(nodes), take(nodes), nodes);
        transfers.add(ChangeMix.transfer(at, roles.leader));
        long leads = at + 2 * election;
        if (draws.nextInt(3) == 0) {
            repeat(leads, roles);
        } else {
            overwrite(leads, roles);
        }
    }

    private int take(List<Integer> nodes) {
        return nodes.remove(draws.nextInt(nodes.size()));
    }

    /**
     * Makes the leader resend entries that the follower already has. The follower receives the entries but does not
     * learn that they are committed. The leader then resends everything after the last acknowledged entry.
     */
    private void repeat(long at, Roles roles) {
        long uncommitted = election / 4 + draws.nextLong(election);
        long deaf = election / 8 + draws.nextLong(election / 2);
        add(at, new Fault.StallDisk(roles.follower, uncommitted + deaf + election));
        roles.voters.forEach(voter -> add(at, new Fault.StallDisk(voter, uncommitted)));
        add(at + uncommitted, new Fault.CutLink(roles.leader, roles.follower, deaf));
        add(at + uncommitted + deaf, new Fault.Reset(roles.leader, roles.follower));
    }

    /**
     * Makes two leaders overwrite the follower's log in turn. The follower receives the first leader's entries and then
     * the rival's entries, and no other node receives either. The first leader is then elected again.
     */
    private void overwrite(long at, Roles roles) {
        long asking = 2 * election + draws.nextLong(election);
        long away = asking + election / 2;
        long stalled = away + 2 * election + draws.nextLong(4 * election);
        add(at, new Fault.StallDisk(roles.follower, stalled));
        add(at + stalled, new Fault.SlowDisk(roles.follower, 4 << draws.nextInt(4), election));
        add(at, new Fault.Partition(List.of(List.of(roles.leader), roles.voters), away));
        add(at, new Fault.Partition(List.of(List.of(roles.leader), List.of(roles.rival)), stalled));
        // Delay the votes for the rival until the voters can no longer receive its messages.
        List<Direction> votes = roles.voters.stream()
                .map(voter -> new Direction(voter, roles.rival))
                .toList();
        add(at, new Fault.Clog(votes, asking));
        add(at + away, new Fault.Crash(roles.leader, Crash.PROCESS_KILL, election / 10));
        for (int voter : roles.voters) {
            add(at + asking - 1, new Fault.CutLink(roles.rival, voter, stalled - asking));
            add(at, new Fault.Drift(voter, -900_000, stalled)); // keeps the voter from campaigning
        }
        add(at, new Fault.Drift(roles.follower, -900_000, stalled));
    }

    private void add(long at, Fault fault) {
        faults.add(new TimedFault(at, fault));
    }
}
