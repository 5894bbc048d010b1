package dev.ariadne.sim.postgres.common;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The configuration of a server, or of a primary and its standby. */
public final class Settings {
    /** The name under which the database is prepared. */
    public static final String DATABASE = "app";

    /** Ariadne must reach the server, read its protocol and see its log. */
    private static final Map<String, String> FIXED = table("""
            listen_addresses=*
            port=5432
            ssl=off
            logging_collector=off
            """);

    /** The last two values only save system calls: a start opens as many files as it may, and by default a recovery syncs each file separately. */
    private static final Map<String, String> DEFAULTS = table("""
            unix_socket_directories=
            shared_buffers=16MB
            jit=off
            wal_keep_size=1GB
            max_files_per_process=128
            recovery_init_sync_method=syncfs
            """);

    /** In the fallback, these values prevent outside access, and prevent processes other than the backends from doing work that clients can observe. */
    private static final Map<String, String> FIXED_IN_FALLBACK = table("""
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

    private static final Map<String, String> DEFAULTS_IN_FALLBACK = table("""
            shared_buffers=16MB
            full_page_writes=off
            jit=off
            max_parallel_workers_per_gather=0
            max_parallel_maintenance_workers=0
            log_min_error_statement=panic
            """);

    /** These settings could only make a schema fail, and tests often vary them by seed. Each value would otherwise need its own prepared cluster. */
    private static final Pattern SESSION_LIMITS =
            Pattern.compile(".*_timeout|tcp_.*|.*_connections|default_transaction_.*|log_.*|synchronous_.*");

    private static final int FIRST_VERSION_WITH_IO_METHOD = 18;

    private final boolean isFallback;
    private final Map<String, String> fixed;
    private final Map<String, String> values;

    /** The name of the database from the first start on. */
    public String database = DATABASE;

    public Settings(boolean isFallback) {
        this.isFallback = isFallback;
        fixed = isFallback ? FIXED_IN_FALLBACK : FIXED;
        values = new TreeMap<>(isFallback ? DEFAULTS_IN_FALLBACK : DEFAULTS);
    }

    private static Map<String, String> table(String lines) {
        Map<String, String> table = new TreeMap<>();
        lines.lines().map(line -> line.split("=", 2)).forEach(pair -> table.put(pair[0], pair[1]));
        return table;
    }

    public void put(String name, String value) {
        String key = name.toLowerCase(Locale.ROOT);
        if (fixed.containsKey(key) && !fixed.get(key).equals(value)) {
            throw new IllegalArgumentException("The PostgreSQL setting " + key + " must remain '" + fixed.get(key)
                    + (isFallback ? "' in the fallback mode" : "'")
                    + ", so that Ariadne can control and observe the server. Remove this call.");
        }
        putEvenIfFixed(name, value);
    }

    public void putEvenIfFixed(String name, String value) {
        if (!name.matches("[A-Za-z][\\w.]*") || value.contains("\n")) {
            throw new IllegalArgumentException(
                    "'" + name + "' must be the name of a PostgreSQL setting, and its value must be one line.");
        }
        values.put(name.toLowerCase(Locale.ROOT), value);
    }

    public boolean isFixed(String name) {
        return fixed.containsKey(name) || (isFallback && values.containsKey(name));
    }

    /** Returns whether a power loss may lose a commit. */
    public boolean mayLoseCommits() {
        return values.containsKey("fsync") || values.containsKey("synchronous_commit");
    }

    /** Returns the lines of a configuration file. */
    public String text() {
        Map<String, String> all = new TreeMap<>(fixed);
        if ("minimal".equals(values.get("wal_level"))) {
            all.put("max_wal_senders", "0"); // otherwise the server does not start
        }
        all.putAll(values);
        StringBuilder text = new StringBuilder();
        all.forEach((name, value) ->
                text.append(name + " = '" + value.replace("\\", "\\\\").replace("'", "''") + "'\n"));
        return text.toString();
    }

    /** Returns the settings that apply while a schema is prepared. */
    public Settings forSchema() {
        Settings result = new Settings(isFallback);
        values.forEach((name, value) -> {
            if (!SESSION_LIMITS.matcher(name).matches()) {
                result.values.put(name, value);
            }
        });
        return result;
    }

    /** Returns the options of the program {@code postgres} in the fallback. */
    public List<String> options(Installation installation) {
        Map<String, String> all = new TreeMap<>(values);
        all.putAll(fixed);
        if (installation.majorVersion() < FIRST_VERSION_WITH_IO_METHOD) {
            all.remove("io_method");
        }
        List<String> options = new ArrayList<>();
        all.forEach((name, value) -> options.add("--" + name + "=" + value));
        return options;
    }
}
