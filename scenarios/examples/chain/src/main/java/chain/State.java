package chain;

import chain.Snapshot.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The registers, and the last write of each client. */
final class State {
    record Entry(long seq, int client, long request, String key, String value) {
        String text() {
            return seq + " " + client + " " + request + " " + key + " " + value;
        }

        /** Estimates the length of the text. */
        int chars() {
            return 20 + key.length() + value.length();
        }

        static Entry of(String text) {
            String[] p = text.split(" ", -1);
            return new Entry(Long.parseLong(p[0]), Integer.parseInt(p[1]), Long.parseLong(p[2]), p[3], p[4]);
        }
    }

    record Session(long request, long seq, String result) {}

    long seq;
    final TreeMap<String, String> values = new TreeMap<>();
    final TreeMap<Integer, Session> sessions = new TreeMap<>();

    String get(String key) {
        return values.getOrDefault(key, "-");
    }

    void apply(Entry entry) {
        seq = entry.seq;
        sessions.put(entry.client, new Session(entry.request, seq, get(entry.key)));
        values.put(entry.key, entry.value);
    }

    Snapshot snapshot() {
        List<Item> items = new ArrayList<>(List.of(new Item("", "", "" + seq)));
        values.forEach((key, value) -> items.add(new Item(key, "=", value)));
        sessions.forEach((client, s) -> items.add(new Item(client + "/" + s.request + "/" + s.seq, "/", s.result)));
        return new Snapshot(seq, items);
    }

    /** Adds the items of one piece of a snapshot. */
    void add(String items) {
        for (String item : items.split(" ", -1)) {
            String[] p = item.split(item.contains("=") ? "=" : "/", -1);
            switch (p.length) {
                case 1 -> seq = Long.parseLong(p[0]);
                case 2 -> values.put(p[0], p[1]);
                default ->
                    sessions.put(Integer.parseInt(p[0]), new Session(Long.parseLong(p[1]), Long.parseLong(p[2]), p[3]));
            }
        }
    }
}
