package dev.ariadne.sim.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The configuration parameters of one server. */
final class Settings {
    /** These values prevent outside access to the server, and prevent processes other than the backends from doing work that clients can observe. */
    private static final Map<String, String> FIXED = table("""
            listen_addresses=
            unix_socket_directories=..
            port=5432
            ssl=off
            fsync=off
            huge_pages=off
            shared_memory_type=mmap
            dynamic_shared_memory_type=mmap
            restart_after_crash=off
            logging_collector=off
            archive_mode=off
            autovacuum=off
            bgwriter_lru_maxpages=0
            checkpoint_timeout=1d
            max_wal_size=1TB
            wal_level=minimal
            max_wal_senders=0
            max_worker_processes=0
            max_logical_replication_workers=0
            io_method=sync
            """);

    private static final Map<String, String> DEFAULTS = table("""
            shared_buffers=16MB
            full_page_writes=off
            jit=off
            max_parallel_workers_per_gather=0
            max_parallel_maintenance_workers=0
            log_min_error_statement=panic
            """);

    /** These settings could only make a schema fail, and tests often vary them by seed. Each value would otherwise need its own prepared cluster. */
    private static final Pattern SESSION_LIMITS =
            Pattern.compile(".*_timeout|tcp_.*|.*_connections|default_transaction_.*|log_.*");

    private static final int FIRST_VERSION_WITH_IO_METHOD = 18;

    private final Map<String, String> values = new TreeMap<>(DEFAULTS);

    private static Map<String, String> table(String lines) {
        Map<String, String> table = new TreeMap<>();
        lines.lines().map(line -> line.split("=", 2)).forEach(pair -> table.put(pair[0], pair[1]));
        return table;
    }

    void put(String name, String value) {
        String key = name.toLowerCase(Locale.ROOT);
        if (!key.matches("[a-z][a-z0-9_.]*")) {
            throw new IllegalArgumentException("'" + name + "' is not the name of a PostgreSQL setting.");
        } else if (FIXED.containsKey(key) && !FIXED.get(key).equals(value)) {
            throw new IllegalArgumentException("The PostgreSQL setting " + key + " must remain '" + FIXED.get(key)
                    + "', because the server must be private and deterministic. Remove this call.");
        }
        values.put(key, value);
    }

    /** Returns the settings that apply while a schema is prepared. */
    Settings forSchema() {
        Settings result = new Settings();
        values.forEach((name, value) -> {
            if (!SESSION_LIMITS.matcher(name).matches()) {
                result.values.put(name, value);
            }
        });
        return result;
    }

    /** Returns the options of the program {@code postgres}. */
    List<String> options(Installation installation) {
        Map<String, String> all = new TreeMap<>(values);
        all.putAll(FIXED);
        if (installation.majorVersion() < FIRST_VERSION_WITH_IO_METHOD) {
            all.remove("io_method");
        }
        List<String> options = new ArrayList<>();
        all.forEach((name, value) -> options.add("--" + name + "=" + value));
        return options;
    }
}
