package dev.ariadne.requests;

import dev.ariadne.sim.text.SqlTables;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Lists the tables with which libraries imitate sequences. Like real sequences, they are neither restored nor compared, because a library keeps a
 * range of their values in memory, and would return that range again.
 */
final class KeyTables {
    private static final List<String> GENERATORS = List.of(
            "org.hibernate.id.enhanced.",
            "org.eclipse.persistence.sequencing.",
            "org.springframework.jdbc.support.incrementer.");

    /** The tables whose first update has been seen. A generator is the only code that updates its table. */
    private static final Set<String> UPDATED = ConcurrentHashMap.newKeySet();

    private static final Set<String> TABLES = ConcurrentHashMap.newKeySet();

    private KeyTables() {}

    /** Receives each statement before the current thread executes it, and returns whether it belongs to a generator. */
    static boolean areUsedBy(String sql) {
        SqlTables.writtenBy(sql)
                .filter(table -> !UPDATED.contains(table) && !SqlTables.insertsInto(sql, table))
                .filter(table -> !SqlTables.mentions(sql, "delete") && UPDATED.add(table) && isInGenerator())
                .ifPresent(TABLES::add);
        return TABLES.stream().anyMatch(table -> SqlTables.mentions(sql, table)) && isInGenerator();
    }

    private static boolean isInGenerator() {
        return Stream.of(new Throwable().getStackTrace())
                .anyMatch(frame -> GENERATORS.stream().anyMatch(frame.getClassName()::startsWith));
    }

    static boolean contains(String table) {
        return TABLES.stream().anyMatch(known -> SqlTables.isSame(known, table));
    }
}
