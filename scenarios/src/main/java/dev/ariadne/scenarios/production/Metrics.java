package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.Response;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The samples of a response in the Prometheus text format, by their names with labels. Fractions are dropped. */
record Metrics(SortedMap<String, Long> samples) {
    static final String PEER_LAG = "ariadne_raft_peer_lag_entries";

    /** Returns no samples if the request has failed. */
    static Metrics of(Response response) {
        SortedMap<String, Long> samples = new TreeMap<>();
        if (response.status() == 200) {
            response.body()
                    .toUtf8()
                    .lines()
                    .filter(line -> line.startsWith("ariadne_"))
                    .forEach(line -> {
                        int space = line.lastIndexOf(' ');
                        samples.put(line.substring(0, space), (long) Double.parseDouble(line.substring(space + 1)));
                    });
        }
        return new Metrics(samples);
    }

    /** Returns the name of the leader's sample for the lag of a member. */
    static String lagOf(int node) {
        return PEER_LAG + "{peer=\"" + node + "\"}";
    }

    /** Returns whether the node loop has contributed its state. */
    boolean isComplete() {
        return samples.containsKey("ariadne_raft_term");
    }

    long get(String name) {
        return samples.getOrDefault(name, 0L);
    }

    /** Returns the names that contain the given text. */
    List<String> names(String part) {
        return samples.keySet().stream().filter(name -> name.contains(part)).toList();
    }

    long sum(String part) {
        return names(part).stream().mapToLong(this::get).sum();
    }
}
