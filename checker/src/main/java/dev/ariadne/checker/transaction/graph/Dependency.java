package dev.ariadne.checker.transaction.graph;

import java.util.List;
import java.util.Locale;

/**
 * The reasons why one transaction precedes another, strongest first. If two transactions have several dependencies,
 * only the strongest is used, so that a cycle is classified as the worst anomaly that it proves.
 */
public enum Dependency {
    /** The second transaction installed the version that directly follows a version of the first transaction. */
    WW(0),
    /** The second transaction read a version that the first wrote. */
    WR(1),
    /** The second transaction directly replaced a version that the first read. */
    RW(2),
    /** One process ran both transactions, in this order. */
    PROCESS(3),
    /** The first transaction completed before the second was invoked. */
    REALTIME(4);

    private static final List<Dependency> ALL = List.of(values());

    /** The code of this kind in packed edges. */
    final int code;

    Dependency(int code) {
        this.code = code;
    }

    static Dependency of(int code) {
        return ALL.get(code);
    }

    /** Returns the name that Elle uses in its results. */
    public String title() {
        return name().toLowerCase(Locale.ROOT);
    }
}
