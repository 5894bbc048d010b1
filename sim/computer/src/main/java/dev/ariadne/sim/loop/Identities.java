package dev.ariadne.sim.loop;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.stream.IntStream;

/** Remembers which objects a loop has used, and does not keep them alive after the loop has ended. */
final class Identities {
    private final List<WeakReference<Object>> objects;

    Identities(List<Object> objects) {
        this.objects = objects.stream().map(WeakReference::new).toList();
    }

    boolean areOf(List<Object> others) {
        return objects.size() == others.size()
                && IntStream.range(0, others.size())
                        .allMatch(i -> objects.get(i).refersTo(others.get(i)));
    }
}
