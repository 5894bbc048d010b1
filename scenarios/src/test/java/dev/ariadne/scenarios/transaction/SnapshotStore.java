package dev.ariadne.scenarios.transaction;

import dev.ariadne.sim.process.Booted;
import dev.ariadne.sim.process.Host;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A store of lists that uses optimistic concurrency control. {@code read NUMBER} returns all lists and remembers them
 * as the transaction's snapshot. {@code commit NUMBER KEY ELEMENT} appends unless the target list has changed since the
 * snapshot. If reads are checked, all other lists must be unchanged too.
 */
final class SnapshotStore implements Booted {
    static final int KEYS = 2;

    private final Host host;
    private final boolean checksReads;
    private final List<List<Integer>> lists = new ArrayList<>();
    private final Map<String, int[]> snapshots = new HashMap<>();

    SnapshotStore(Host host, boolean checksReads) {
        this.host = host;
        this.checksReads = checksReads;
        for (int key = 0; key < KEYS; key++) {
            lists.add(new ArrayList<>());
        }
    }

    @Override
    public void receive(int from, byte[] message) {
        String[] words = new String(message, StandardCharsets.UTF_8).split(" ", -1);
        String answer = words[0].equals("read") ? read(words[1]) : commit(words);
        host.send(from, answer.getBytes(StandardCharsets.UTF_8), words[0]);
    }

    private String read(String transaction) {
        snapshots.put(transaction, lists.stream().mapToInt(List::size).toArray());
        return lists.toString();
    }

    private String commit(String[] words) {
        int[] snapshot = snapshots.remove(words[1]);
        int written = Integer.parseInt(words[2]);
        for (int key = 0; key < KEYS; key++) {
            if ((checksReads || key == written) && lists.get(key).size() != snapshot[key]) {
                return "aborted";
            }
        }
        lists.get(written).add(Integer.valueOf(words[3]));
        return "committed";
    }
}
