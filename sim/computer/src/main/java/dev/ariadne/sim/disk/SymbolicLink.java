package dev.ariadne.sim.disk;

/** A symbolic link. */
final class SymbolicLink extends Node {
    final String target;

    SymbolicLink(long id, String target) {
        super(id);
        this.target = target;
    }

    @Override
    SymbolicLink copy() {
        return sameStamps(new SymbolicLink(id, target));
    }
}
