package dev.ariadne.sim.engine.search.source;

import java.util.List;

/** The seeds of a batch, which its sources share. Each seed stands for one run. */
public final class SeedSupply {
    final List<Long> all;
    private int taken;

    public SeedSupply(List<Long> all) {
        this.all = all;
    }

    int used() {
        return taken;
    }

    boolean hasNext() {
        return used() < all.size();
    }

    long peek() {
        return all.get(taken);
    }

    long take() {
        return all.get(taken++);
    }
}
