package dev.ariadne.sim.postgres;

import dev.ariadne.sim.effects.DataStore;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.postgres.common.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the tables of all databases for the check of effects, in no simulated time. */
final class PostgresStore implements DataStore {
    private static final String FURTHER_DATABASES =
            "select datname from pg_database where datallowconn and not datistemplate and datname <> current_database() order by oid";

    private final Supplier<Server> primary;
    private @Nullable DatabaseReader first;
    private final Map<String, DatabaseReader> readers = new TreeMap<>();
    private final Map<String, List<Table>> further = new TreeMap<>();

    /** The reason for each further database that the last call could not read. */
    private final Map<String, String> problems = new TreeMap<>();

    private String version = "";

    PostgresStore(Supplier<Server> primary) {
        this.primary = primary;
    }

    @Override
    public List<Table> tables() {
        if (first == null) {
            first = new DatabaseReader(sql -> primary.get().query(sql), "");
        }
        List<Table> tables = new ArrayList<>(first.tables());
        if (!first.version().equals(version) || !problems.isEmpty()) {
            readFurtherDatabases();
            version = first.version();
        }
        further.values().forEach(tables::addAll);
        return tables;
    }

    /** A further database may belong to another program, so a lock in it must not stop the check. */
    private void readFurtherDatabases() {
        List<String> names = primary.get().query(FURTHER_DATABASES).stream()
                .map(row -> String.valueOf(row.get(0)))
                // Every server has this database, and reading it would cost each test a process.
                .filter(name -> !name.equals("postgres") || primary.get().hasHadClientIn(name))
                .toList();
        further.keySet().retainAll(names);
        problems.clear();
        for (String name : names) {
            DatabaseReader reader = readers.computeIfAbsent(
                    name, any -> new DatabaseReader(sql -> primary.get().queryIn(name, sql), name + "."));
            try {
                further.put(name, reader.tables());
            } catch (IllegalStateException e) {
                problems.put(name, String.valueOf(e.getMessage()));
            } finally {
                primary.get().release(name);
            }
        }
    }

    @Override
    public List<String> gaps() {
        return problems.entrySet().stream()
                .map(each -> "the database " + each.getKey() + ", which the check of effects could not read: "
                        + each.getValue())
                .toList();
    }
}
