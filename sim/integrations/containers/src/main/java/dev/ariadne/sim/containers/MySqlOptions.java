package dev.ariadne.sim.containers;

import dev.ariadne.sim.mysql.Product;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The options of a MySQL or MariaDB container, from its configuration files and its command. */
final class MySqlOptions {
    /** Matches the files that the images read. {@code conf.d} comes last. */
    private static final List<String> FILES = List.of(
            "/etc/my\\.cnf|/etc/mysql/my\\.cnf",
            "/etc/mysql/(mysql|mariadb)\\.conf\\.d/[^/]*\\.cnf",
            "/etc/mysql/conf\\.d/[^/]*\\.cnf");

    private static final Pattern LINE =
            Pattern.compile("([\\w.-]+)\\s*(?:=\\s*(\"[^\"]*\"|'[^']*'|[^#]*?))?\\s*(?:#.*)?");

    /** @param value null if the option has none */
    record Option(String name, @Nullable String value) {
        static Option of(String name, @Nullable String value) {
            return new Option(name.replace('-', '_').replaceFirst("^loose_", ""), value);
        }

        @Override
        public String toString() {
            return value == null ? name : name + "=" + value;
        }
    }

    /** The options of the server, of which the later ones take precedence. */
    final List<Option> server = new ArrayList<>();

    /** The options of the client that runs the scripts. */
    final List<Option> client = new ArrayList<>();

    private final Configuration configuration;
    private final String serverSections;
    private final Set<String> filesRead = new TreeSet<>();

    MySqlOptions(Configuration configuration, Product product) {
        this.configuration = configuration;
        serverSections =
                "(mysqld|server" + (product == Product.MARIADB ? "|mariadbd?|client-server" : "") + ")(-[\\d.]+)?";
        FILES.forEach(pattern -> configuration.files(pattern).keySet().forEach(this::read));
        Deque<String> rest = new ArrayDeque<>(configuration.arguments("mysqld|mariadbd"));
        while (!rest.isEmpty()) {
            String argument = rest.remove();
            Configuration.require(
                    argument.matches("(?s)--\\w.*"),
                    "The argument '" + argument + "' is not supported. Write options as --name=value.");
            String[] parts = argument.substring(2).split("=", 2);
            boolean valueFollows =
                    parts.length == 1 && !rest.isEmpty() && !rest.element().startsWith("-");
            Option option = Option.of(parts[0], parts.length == 2 ? parts[1] : valueFollows ? rest.remove() : null);
            if (option.name.matches("defaults_(extra_)?file")) {
                read(String.valueOf(option.value));
            } else {
                server.add(option);
            }
        }
    }

    private void read(String path) {
        if (!filesRead.add(path)) {
            return;
        }
        String section = "";
        for (String line : configuration.text(path).lines().map(String::strip).toList()) {
            Matcher option = LINE.matcher(line);
            if (line.startsWith("[")) {
                section = line.replaceAll("^\\[\\s*|\\s*].*", "").toLowerCase(Locale.ROOT);
            } else if (line.startsWith("!include")) {
                String target = Pattern.quote(line.replaceAll("^\\S+\\s+|/$", ""));
                configuration
                        .files(target + (line.startsWith("!includedir") ? "/[^/]*\\.cnf" : ""))
                        .keySet()
                        .forEach(this::read);
            } else if (option.matches()) {
                String value = option.group(2) == null ? null : option.group(2).replaceFirst("^([\"'])(.*)\\1$", "$2");
                if (section.matches(serverSections)) {
                    server.add(Option.of(option.group(1), value));
                } else if (section.matches("client|mysql|(client-mariadb|mariadb-client)")) {
                    client.add(Option.of(option.group(1), value));
                }
            } else {
                Configuration.require(line.matches("([#;].*)?"), "The file " + path + " has the invalid line: " + line);
            }
        }
    }

    /** Returns the last value of an option. */
    static Optional<String> valueOf(List<Option> options, String name) {
        return options.stream()
                .filter(option -> option.name.equals(name))
                .reduce((first, last) -> last)
                .map(Option::value);
    }
}
