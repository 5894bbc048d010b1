package dev.ariadne.sim.containers;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the arguments of {@code postgres} and {@code initdb}, and the configuration files of a container. */
final class PostgresOptions {
    private static final Map<String, String> SHORT_OPTIONS =
            Map.of("-N", "max_connections", "-B", "shared_buffers", "-p", "port", "-h", "listen_addresses");
    private static final Pattern LINE =
            Pattern.compile("\\s*(?:([\\w.]+)\\s*=?\\s*(?:'((?:[^'\\\\]|''|\\\\.)*)'|([^\\s#']+))\\s*)?(?:#.*)?");

    /** Matches the options of initdb that name no file. It runs on the real computer. */
    private static final String INITDB_WITH_VALUE =
            "-E|-T|--(encoding|locale|locale-provider|lc-[a-z]+|icu-locale|icu-rules|builtin-locale|text-search-config)";

    private static final String INITDB_FLAG = "-k|--(no-locale|data-checksums|no-data-checksums)";
    private static final String INITDB_IGNORED = "-A|--(auth|auth-host|auth-local|wal-segsize)";

    private PostgresOptions() {}

    /** Returns the server's settings. Those of the command override those of its {@code config_file}. */
    static Map<String, String> settings(Configuration configuration) {
        Map<String, String> given = new LinkedHashMap<>();
        for (Iterator<String> rest = configuration.arguments("postgres").iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            String option = argument.substring(0, Math.min(2, argument.length()));
            String value = argument.length() == 2 && rest.hasNext() ? rest.next() : argument.substring(option.length());
            String[] setting =
                    (SHORT_OPTIONS.containsKey(option) ? SHORT_OPTIONS.get(option) + "=" + value : value).split("=", 2);
            Configuration.require(
                    setting.length == 2 && (option.matches("-[c-]") || SHORT_OPTIONS.containsKey(option)),
                    "The argument '" + argument + "' is not supported. Write settings as -c name=value.");
            given.put(setting[0].strip().replace('-', '_').toLowerCase(Locale.ROOT), setting[1]);
        }
        Map<String, String> settings = new LinkedHashMap<>();
        String file = given.remove("config_file");
        if (file != null) {
            read(configuration, ContainerFile.resolve("/", file), settings, 0);
        }
        settings.putAll(given);
        return settings;
    }

    private static void read(Configuration configuration, String file, Map<String, String> settings, int depth) {
        Configuration.require(depth < 10, "The file " + file + " includes itself.");
        for (String line : configuration.text(file).lines().toList()) {
            Matcher setting = LINE.matcher(line);
            Configuration.require(setting.matches(), "The file " + file + " has the invalid line: " + line);
            if (setting.group(1) == null) {
                continue;
            }
            String name = setting.group(1).toLowerCase(Locale.ROOT);
            String value = setting.group(2) == null
                    ? setting.group(3)
                    : setting.group(2).replaceAll("'(')|\\\\(.)", "$1$2");
            if (name.matches("include(_dir|_if_exists)?")) {
                String target = ContainerFile.resolve(file + "/..", value);
                Set<String> paths = name.equals("include")
                        ? Set.of(target)
                        : configuration
                                .files(Pattern.quote(target) + (name.endsWith("dir") ? "/[^./][^/]*\\.conf" : ""))
                                .keySet();
                paths.forEach(path -> read(configuration, path, settings, depth + 1));
            } else {
                settings.put(name, value);
            }
        }
    }

    /** Returns the arguments in {@code POSTGRES_INITDB_ARGS} that apply. */
    static List<String> initdbArguments(Configuration configuration) {
        List<String> arguments = new ArrayList<>();
        List<String> ignored = new ArrayList<>();
        Iterator<String> rest = ShellWords.split(
                        configuration.variableOrFile("POSTGRES_INITDB_ARGS").orElse(""))
                .iterator();
        while (rest.hasNext()) {
            String argument = rest.next();
            String name = argument.startsWith("--")
                    ? argument.replaceFirst("(?s)=.*", "")
                    : argument.substring(0, Math.min(2, argument.length()));
            Configuration.require(
                    argument.matches(INITDB_FLAG) || name.matches(INITDB_WITH_VALUE + "|" + INITDB_IGNORED),
                    "The argument '" + argument + "' in POSTGRES_INITDB_ARGS is not supported.");
            if (argument.equals(name) && !name.matches(INITDB_FLAG)) {
                Configuration.require(
                        rest.hasNext(), "The argument '" + argument + "' in POSTGRES_INITDB_ARGS needs a value.");
                argument += (name.startsWith("--") ? "=" : "") + rest.next();
            }
            (name.matches(INITDB_IGNORED) ? ignored : arguments).add(argument);
        }
        configuration.noteIgnored("initdb argument", ignored);
        return arguments;
    }
}
