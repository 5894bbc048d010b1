package dev.ariadne.sim.containers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects the directives of a Redis or Valkey container from its variables, its configuration file and its command. */
final class RedisOptions {
    private static final String PROGRAM = "(redis|valkey)-server";
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)})");

    /** @param value the rest of the line in {@code redis.conf}, with its quotes */
    record Directive(String name, String value) {
        static Directive of(String line) {
            String[] parts = line.strip().split("\\s+", 2);
            return new Directive(parts[0].toLowerCase(Locale.ROOT), parts.length == 2 ? parts[1] : "");
        }

        /** Returns the words of the value, without quotes. */
        String plainValue() {
            return String.join(" ", ShellWords.split(value));
        }

        @Override
        public String toString() {
            return name + " " + value;
        }
    }

    private final Configuration configuration;
    private final List<Directive> directives = new ArrayList<>();

    private RedisOptions(Configuration configuration) {
        this.configuration = configuration;
    }

    /** Returns the directives in the order in which the server would read them. */
    static List<Directive> of(Configuration configuration) {
        RedisOptions options = new RedisOptions(configuration);
        List<String> arguments = new ArrayList<>(options.arguments());
        if (configuration.image.publisher().startsWith("bitnami")
                && configuration.spec.command().isEmpty()) {
            options.readVariablesOfBitnami();
            configuration.variable("REDIS_EXTRA_FLAGS").map(ShellWords::split).ifPresent(arguments::addAll);
        } else if (configuration.image.name().equals("valkey")) {
            configuration.variable("VALKEY_EXTRA_FLAGS").map(ShellWords::split).ifPresent(arguments::addAll);
        }
        if (!arguments.isEmpty() && !arguments.get(0).startsWith("-")) {
            options.read(arguments.remove(0), 0);
        }
        StringBuilder lines = new StringBuilder();
        arguments.forEach(argument ->
                lines.append(argument.startsWith("--") ? "\n" + argument.substring(2) : " " + quoted(argument)));
        options.add(lines.toString(), 0);
        return options.directives;
    }

    /** Compose files often start the server through a shell, only to expand the variable with its password. */
    private List<String> arguments() {
        List<String> command = configuration.spec.command();
        boolean usesShell = command.size() == 3
                && command.get(0).matches("(.*/)?(ba)?sh")
                && command.get(1).equals("-c")
                && command.get(2).matches("\\s*(exec )?" + PROGRAM + " ([^;&|<>`'$\\n]|\\$\\w+|\\$\\{\\w+})*+\\s*");
        if (!usesShell) {
            return configuration.arguments(PROGRAM);
        }
        String line = VARIABLE.matcher(command.get(2).replaceFirst(".*?-server", ""))
                .replaceAll(match -> Matcher.quoteReplacement(configuration
                        .variable(match.group(match.group(1) == null ? 2 : 1))
                        .orElse("")));
        return ShellWords.split(line);
    }

    private void readVariablesOfBitnami() {
        Optional<String> password = configuration.variableOrFile("REDIS_PASSWORD");
        Configuration.require(
                configuration.variable("ALLOW_EMPTY_PASSWORD").orElse("").matches("(?i)yes|true|1")
                        || password.isPresent(),
                "The image does not start without REDIS_PASSWORD or ALLOW_EMPTY_PASSWORD=yes.");
        add(
                "save \"\"\nappendonly "
                        + configuration.variable("REDIS_AOF_ENABLED").orElse("yes"),
                0);
        password.ifPresent(text -> add("requirepass " + quoted(text), 0));
        configuration.variable("REDIS_PORT_NUMBER").ifPresent(port -> add("port " + port, 0));
        configuration.variable("REDIS_DISABLE_COMMANDS").stream()
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .forEach(name -> add("rename-command " + name + " \"\"", 0));
        configuration.files("/opt/bitnami/redis/mounted-etc/(redis|overrides)\\.conf").keySet().stream()
                .sorted(Collections.reverseOrder())
                .forEach(path -> read(path, 0));
    }

    private void read(String path, int depth) {
        Configuration.require(depth < 10, "The file " + path + " includes itself.");
        add(configuration.text(ContainerFile.resolve("/data", path)), depth);
    }

    private void add(String lines, int depth) {
        for (Directive directive : lines.lines()
                .filter(line -> !line.matches("\\s*(#.*)?"))
                .map(Directive::of)
                .toList()) {
            if (directive.name.equals("include")) {
                read(directive.plainValue(), depth + 1);
            } else {
                directives.add(directive);
            }
        }
    }

    private static String quoted(String word) {
        return word.matches("[^\\s\"'\\\\]+")
                ? word
                : "\"" + word.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }
}
