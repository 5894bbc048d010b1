package dev.ariadne.scenarios.live;

import java.time.Duration;

/** A guided tour of the demo with captions. It kills the leader, partitions the leader, and kills all nodes at once. */
final class Tour {
    private static final long LOOK_MILLIS = 6_000;
    private static final long BACK_NANOS_MAX = Duration.ofSeconds(30).toNanos();

    private final Demo demo;

    Tour(Demo demo) {
        this.demo = demo;
    }

    /** Runs the whole tour, which takes about a minute. Returns false if the tour ends early. */
    boolean run() {
        try {
            show("Clients write and read all the time. Every response is checked as it arrives.");
            leaderKilled();
            leaderCutOff();
            allKilled();
            show(
                    demo.isLinearizable()
                            ? "The tour is over, and no acknowledged write was lost. Now try to break the cluster yourself."
                            : "The tour is over, and the history check failed.");
            return true;
        } catch (IllegalArgumentException e) {
            demo.notice("the tour ends early: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            demo.caption("");
        }
        return false;
    }

    private void show(String caption) throws InterruptedException {
        demo.caption(caption);
        demo.rest(LOOK_MILLIS);
    }

    private int leader() throws InterruptedException {
        for (int tries = 0; tries < 100; tries++) {
            int leader = demo.cluster().leader().map(id -> (int) id.value()).orElse(0);
            if (leader != 0) {
                return leader;
            }
            demo.rest(100);
        }
        throw new IllegalArgumentException("the cluster has no leader");
    }

    /** Waits for the service to recover, and describes how long that took. */
    private String back(long since) throws InterruptedException {
        long nanos = demo.recovery()
                .await(since, BACK_NANOS_MAX)
                .orElseThrow(() -> new IllegalArgumentException("the service did not recover within 30 s"));
        return "after " + Recovery.seconds(nanos);
    }

    private void leaderKilled() throws InterruptedException {
        int leader = leader();
        demo.caption("kill -9 of node " + leader + ", the leader. The followers time out, and one starts an election.");
        demo.act("kill " + leader);
        String back = back(System.nanoTime());
        show("Node " + leader() + " is the new leader. The service was back " + back + ".");
        demo.act("restart " + leader);
        show("Node " + leader + " restarts, reads its log, and receives the entries that it missed.");
    }

    private void leaderCutOff() throws InterruptedException {
        int leader = leader();
        demo.caption("Node " + leader + " is the leader and is cut off from the others. It has not noticed yet.");
        demo.act("cut " + leader);
        String back = back(System.nanoTime());
        show("It cannot reach a majority and steps down. Node " + other(leader)
                + " is the new leader, and the service was back " + back + ".");
        demo.act("heal");
        show("The network is healed. Node " + leader + " receives the entries that it missed.");
    }

    /** Returns the majority's new leader. The partitioned node may still claim to be the leader. */
    private int other(int former) throws InterruptedException {
        for (int tries = 0; tries < 100; tries++) {
            int leader = leader();
            if (leader != former) {
                return leader;
            }
            demo.rest(100);
        }
        return former;
    }

    private void allKilled() throws InterruptedException {
        demo.caption("All nodes are killed at once, in the middle of their writes.");
        demo.act("kill all");
        demo.rest(LOOK_MILLIS / 2);
        demo.caption("All nodes restart. Every acknowledged write is on the disks of a majority.");
        demo.act("restart all");
        String back = back(System.nanoTime());
        show("The service was back " + back + ", with all acknowledged writes.");
    }
}
