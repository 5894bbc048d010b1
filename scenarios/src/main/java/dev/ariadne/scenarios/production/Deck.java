package dev.ariadne.scenarios.production;

import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;

/** Returns elements in a random order, and repeats none before it has returned all. A short run therefore misses few of them. */
final class Deck<T> {
    private final List<T> all;
    private final List<T> left = new ArrayList<>();
    private final Draws draws;

    Deck(List<T> all, Draws draws) {
        this.all = all;
        this.draws = draws;
    }

    T next() {
        if (left.isEmpty()) {
            left.addAll(all);
        }
        return left.remove(draws.nextInt(left.size()));
    }
}
