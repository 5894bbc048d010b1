package dev.ariadne.scenarios.live;

import dev.ariadne.scenarios.live.Availability.Obstacle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A guided tour of the demo with captions. It kills the leader, partitions the leader, and kills all nodes at once. Each
 * fault begins only when all nodes have recovered from the previous one.
 */
final class Tour {
    /** The time for reading a caption. No step relies on it. */
    static final long READING_MILLIS = 6_000;

    /** Only ends the wait for a broken cluster, so it must be long enough for a very slow computer. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Duration POLL = Duration.ofMillis(100);

    /** Healthy nodes catch up within this number of polls, and a caption for so short a wait would only flicker. */
    private static final int POLLS_WITHOUT_CAPTION = 3;

    /** Gives the user time to read a caption. */
    interface Reader {
        void read(String caption) throws InterruptedException;
    }

    private final Demo demo;
    private final Reader reader;

    Tour(Demo demo, Reader reader) {
        this.demo = demo;
        this.reader = reader;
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
        reader.read(caption);
    }

    /** Waits before the next poll. Ends the tour if the user has blocked it with a fault, or if the wait has timed out. */
    private void keepWaiting(long since, Optional<Obstacle> obstacle, String awaited) throws InterruptedException {
        if (obstacle.isPresent()) {
            throw new IllegalArgumentException(obstacle.get().text());
        } else if (System.nanoTime() - since > TIMEOUT.toNanos()) {
            throw new IllegalArgumentException("it has waited " + TIMEOUT.toSeconds() + " s for " + awaited);
        }
        demo.rest(POLL.toMillis());
    }

    /** Waits for a leader other than {@code former}, which may still claim to be the leader. 0 excludes no node. */
    private int leaderAfter(int former) throws InterruptedException {
        long begin = System.nanoTime();
        while (true) {
            int leader = demo.cluster().leader().map(id -> (int) id.value()).orElse(former);
            if (leader != former) {
                return leader;
            }
            keepWaiting(begin, demo.availability().toCommit(), "a leader");
        }
    }

    /** Waits until every voter has applied an entry that was committed after this call began. */
    private void awaitAllNodes() throws InterruptedException {
        long begin = System.nanoTime();
        long committed = demo.cluster().statuses().values().stream()
                .mapToLong(NodeStatus::commit)
                .max()
                .orElse(0);
        List<Integer> announced = List.of();
        for (int polls = 0; ; polls++) {
            Map<Integer, NodeStatus> statuses = demo.cluster().statuses();
            Availability availability = demo.availability();
            List<Integer> behind = availability.voters().stream()
                    .filter(id -> !statuses.containsKey(id) || statuses.get(id).applied() <= committed)
                    .toList();
            Optional<Obstacle> obstacle = availability.toUseAllVoters();
            if (behind.isEmpty() && obstacle.isEmpty()) {
                return;
            }
            String awaited = Availability.names(behind) + " to catch up";
            keepWaiting(begin, obstacle, awaited);
            if (polls >= POLLS_WITHOUT_CAPTION && !behind.equals(announced)) {
                announced = behind;
                demo.caption("Waiting for " + awaited + "…");
            }
        }
    }

    /** Waits for the service to recover, and describes how long that took. */
    private String awaitService() throws InterruptedException {
        long begin = System.nanoTime();
        while (true) {
            OptionalLong nanos = demo.recovery().await(begin, POLL.toNanos());
            if (nanos.isPresent()) {
                return "after " + Recovery.seconds(nanos.getAsLong());
            }
            keepWaiting(begin, demo.availability().toCommit(), "the service to recover");
        }
    }

    private void leaderKilled() throws InterruptedException {
        awaitAllNodes();
        int leader = leaderAfter(0);
        demo.caption("kill -9 of node " + leader + ", the leader. The followers time out, and one starts an election.");
        demo.inject("kill", Integer.toString(leader));
        String back = awaitService();
        show("Node " + leaderAfter(leader) + " is the new leader. The service was back " + back + ".");
        demo.inject("restart", Integer.toString(leader));
        show("Node " + leader + " restarts, reads its log, and receives the entries that it missed.");
    }

    private void leaderCutOff() throws InterruptedException {
        awaitAllNodes();
        int leader = leaderAfter(0);
        demo.caption("Node " + leader + " is the leader and is cut off from the others. It has not noticed yet.");
        demo.inject("cut", Integer.toString(leader));
        String back = awaitService();
        show("It cannot reach a majority and steps down. Node " + leaderAfter(leader)
                + " is the new leader, and the service was back " + back + ".");
        demo.inject("heal", "");
        show("The network is healed. Node " + leader + " receives the entries that it missed.");
    }

    private void allKilled() throws InterruptedException {
        awaitAllNodes();
        demo.inject("kill", "all");
        show("All nodes are killed at once, in the middle of their writes.");
        demo.caption("All nodes restart. Every acknowledged write is on the disks of a majority.");
        demo.inject("restart", "all");
        show("The service was back " + awaitService() + ", with all acknowledged writes.");
    }
}
