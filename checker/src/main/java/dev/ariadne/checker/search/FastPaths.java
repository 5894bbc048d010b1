package dev.ariadne.checker.search;

import java.util.List;

/** The list of all fast paths. */
final class FastPaths {
    /** No history matches more than one of these. */
    static final List<FastPath> ALL = List.of(
            new RegisterZones(),
            new AppendZones(),
            new QueueZones(),
            new SetZones(),
            new SetReads(),
            new CounterSums());

    private FastPaths() {}
}
