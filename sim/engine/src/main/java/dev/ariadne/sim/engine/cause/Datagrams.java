package dev.ariadne.sim.engine.cause;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import java.util.List;

/** Finds the datagrams that a network fault duplicated or dropped, by comparing the sent datagrams with the received datagrams. */
final class Datagrams {
    private record Key(int sender, int receiver, long bytes, String excerpt) {}

    private Datagrams() {}

    static void find(FactFinder finder) {
        ListMultimap<Key, Activity> sent = LinkedListMultimap.create();
        ListMultimap<Key, Activity> received = LinkedListMultimap.create();
        for (Activity each : finder.run.activities()) {
            if (each.id() == 0 && each.kind() == Kind.REQUEST) {
                sent.put(new Key(each.machine(), each.peer(), each.bytes(), each.text()), each);
            } else if (each.id() == 0 && each.kind() == Kind.RECEIVE) {
                received.put(new Key(each.peer(), each.machine(), each.bytes(), each.text()), each);
            }
        }
        for (Key key : sent.keySet()) {
            List<Activity> copies = received.get(key);
            Activity last = sent.get(key).get(sent.get(key).size() - 1);
            if (copies.size() > sent.get(key).size()) {
                add(finder, copies.get(copies.size() - 1), "received", "duplicated", " again");
            } else if (copies.isEmpty() && isOvertaken(last, received)) {
                add(finder, last, "sent", "dropped", ", which never arrived,");
            }
        }
    }

    /** A datagram may only be late, or the receiver may not be reading. It counts as dropped if a later one between the same machines was received. */
    private static boolean isOvertaken(Activity datagram, ListMultimap<Key, Activity> received) {
        return received.values().stream()
                .anyMatch(other -> other.machine() == datagram.peer()
                        && other.peer() == datagram.machine()
                        && other.time() > datagram.time());
    }

    private static void add(FactFinder finder, Activity datagram, String action, String fate, String ending) {
        finder.addCall(fate, datagram, () -> action + " the datagram " + Excerpts.quote(datagram.text()) + ending);
    }
}
