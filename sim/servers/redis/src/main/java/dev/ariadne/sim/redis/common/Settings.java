package dev.ariadne.sim.redis.common;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The configuration of a server, and the directives that the fallback cannot allow. */
public final class Settings {
    public static final String APPEND_ONLY_FOLDER = "appendonlydir";

    private static final String DEFAULTS = """
            protected-mode no
            dir /data
            repl-diskless-sync-delay 0
            """;

    /**
     * In the fallback, the real server always writes an append-only file; see {@code AppendOnlyFile}. The gate replaces the TCP port with a private Unix socket.
     * No computer has the address below, so a server without the gate fails instead of opening a real port.
     */
    private static final String FIXED_IN_FALLBACK = """
            port %s
            bind 192.0.2.1
            protected-mode no
            save ""
            appendonly yes
            appendfsync no
            appenddirname %s
            auto-aof-rewrite-percentage 0
            jemalloc-bg-thread no
            set-proc-title no
            """.formatted(Server.PORT, APPEND_ONLY_FOLDER);

    private record Rule(Pattern names, String reason) {
        Rule(String names, String reason) {
            this(Pattern.compile(names), reason);
        }
    }

    private static final List<Rule> RULES = List.of(
            new Rule("port|bind.*|unixsocket.*|tls-.*|rdma-.*", "the server listens only on the simulated port 6379"),
            new Rule(
                    "dir|daemonize|supervised|pidfile|logfile|syslog-.*|include|aclfile|dbfilename|append(file|dir)name",
                    "the server runs in a temporary folder"),
            new Rule("auto-aof-rewrite-.*", "rewriting the log needs a child process"),
            new Rule("replicaof|slaveof|cluster-.*|sentinel", "replication and clusters are not simulated"),
            new Rule(
                    "maxmemory|maxmemory-clients|activedefrag",
                    "memory use depends on the allocator and on background threads"),
            new Rule(
                    "io-threads.*|jemalloc-bg-thread|loadmodule|enable-.*|watchdog-period",
                    "it runs code that the simulation does not control"),
            new Rule("rename-command", "the simulation must recognize commands by their names"));

    /** For each forbidden directive, the values that are still allowed because they turn its feature off. */
    private static final Map<String, List<String>> OFF =
            Map.of("maxmemory", List.of("0"), "activedefrag", List.of("no"));

    /** The last value of each directive. */
    private final Map<String, String> directives = new HashMap<>();

    /** The lines for the real server, which knows whether a repeated directive adds to its earlier value or replaces it. */
    private final StringBuilder lines = new StringBuilder();

    private List<SavePoint> savePoints = SavePoint.DEFAULTS;

    private final boolean isFallback;

    public Settings(boolean isFallback) {
        this.isFallback = isFallback;
    }

    /** Returns the reason why the fallback cannot give a directive a value, or an empty result if the value is allowed. */
    public static Optional<String> objection(String name, String value) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        if (OFF.getOrDefault(lowerCase, List.of()).contains(value)) {
            return Optional.empty();
        }
        return RULES.stream()
                .filter(rule -> rule.names.matcher(lowerCase).matches())
                .map(Rule::reason)
                .findFirst();
    }

    /** Returns whether the fallback applies a directive itself, instead of passing it to the server. */
    public static boolean isSimulated(String name) {
        return name.equalsIgnoreCase("appendonly") || name.equalsIgnoreCase("appendfsync");
    }

    public void put(String name, String value) {
        if (!name.matches("[\\w-]+") || value.contains("\n") || value.contains("\r")) {
            throw new IllegalArgumentException(
                    "A setting must be one directive of redis.conf and its value on one line, but its name is '" + name
                            + "'.");
        }
        String key = name.toLowerCase(Locale.ROOT);
        if (key.equals("daemonize") && value.equalsIgnoreCase("yes")) {
            throw new IllegalArgumentException(
                    "The setting daemonize must be no, because the machine's process would end.");
        } else if (key.equals("port") && !value.matches("\\d{1,5}")) {
            throw new IllegalArgumentException("The setting port must be a number, but is '" + value + "'.");
        } else if (!isFallback) {
            addLine(key, value);
            directives.put(key, value);
            return;
        }
        objection(name, value).ifPresent(reason -> {
            throw new IllegalArgumentException(
                    "The setting " + name + " is not supported in the fallback mode, because " + reason + ".");
        });
        List<String> choices = key.equals("appendonly") ? List.of("yes", "no") : List.of("always", "everysec", "no");
        if (isSimulated(key) && !choices.contains(value)) {
            throw new IllegalArgumentException(
                    "The setting " + name + " must be one of " + choices + ", but is '" + value + "'.");
        }
        if (key.equals("save")) {
            // The first such directive replaces the defaults, and an empty one removes all save points.
            List<SavePoint> added = SavePoint.parse(value)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "The setting save must be empty or have pairs of seconds and changes, but is '" + value
                                    + "'."));
            savePoints = added.isEmpty() || !directives.containsKey(key)
                    ? added
                    : Stream.concat(savePoints.stream(), added.stream()).toList();
        } else if (!isSimulated(key)) {
            addLine(key, value);
        }
        directives.put(key, value);
    }

    private void addLine(String name, String value) {
        lines.append(name).append(' ').append(value.isEmpty() ? "\"\"" : value).append('\n');
    }

    private Optional<String> unquoted(String name) {
        return Optional.ofNullable(directives.get(name)).map(value -> value.replaceAll("^\"(.*)\"$", "$1"));
    }

    public int port() {
        return unquoted("port").map(Integer::valueOf).orElse(Server.PORT);
    }

    public String directory() {
        return Path.of("/data").resolve(unquoted("dir").orElse("")).normalize().toString();
    }

    /** Returns whether the machine's log shows the progress of replication. */
    public boolean logsReplication() {
        return !directives.containsKey("loglevel") && !directives.containsKey("logfile");
    }

    public List<SavePoint> savePoints() {
        return savePoints;
    }

    public boolean isPersistent() {
        return "yes".equals(directives.get("appendonly"));
    }

    /** Returns the time between two syncs of the append-only file. Without syncs, Linux writes data back after 30 s. */
    public long syncIntervalMicros() {
        return switch (directives.getOrDefault("appendfsync", "everysec")) {
            case "always" -> 0;
            case "everysec" -> 1_000_000;
            default -> 30_000_000;
        };
    }

    public Optional<String> password() {
        return unquoted("requirepass");
    }

    /** Returns the real server's redis.conf. */
    public String toText() {
        return (isFallback ? FIXED_IN_FALLBACK : DEFAULTS) + lines;
    }
}
