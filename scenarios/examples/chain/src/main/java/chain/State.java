package chain;

import java.util.TreeMap;

/** The registers, and the last write of each client. */
final class State {
    record Entry(long seq, int client, long request, String key, String value) {
        String text() {
            return seq + " " + client + " " + request + " " + key + " " + value;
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

    String text() {
        StringBuilder out = new StringBuilder().append(seq);
        values.forEach((key, value) -> out.append(' ').append(key).append('=').append(value));
        sessions.forEach(
                (client, s) -> out.append(' ').append(client + "/" + s.request + "/" + s.seq + "/" + s.result));
        return out.toString();
    }

    static State of(String text) {
        State state = new State();
        for (String item : text.split(" ", -1)) {
            String[] p = item.split("[=/]", -1);
            switch (p.length) {
                case 1 -> state.seq = Long.parseLong(p[0]);
                case 2 -> state.values.put(p[0], p[1]);
                default ->
                    state.sessions.put(
                            Integer.parseInt(p[0]), new Session(Long.parseLong(p[1]), Long.parseLong(p[2]), p[3]));
            }
        }
        return state;
    }
}
