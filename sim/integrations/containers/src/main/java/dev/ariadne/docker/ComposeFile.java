package dev.ariadne.docker;

import dev.ariadne.sim.containers.ShellWords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The services of one or more Compose files. */
final class ComposeFile {
    /** Matches {@code $$}, {@code $NAME}, {@code ${NAME}} and forms with a default, such as {@code ${NAME:-value}}. */
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\$|(\\w+)|\\{(\\w+)(?:(:?)-([^}]*)|:?\\?[^}]*)?})");

    private static final List<String> UNSUPPORTED_KEYS =
            List.of("build", "extends", "network_mode", "secrets", "configs");

    /** Matches the keys of a service that apply, or that only name the container and its networks. */
    private static final String KNOWN_KEYS =
            "image|command|entrypoint|env_file|environment|labels|ports|expose|volumes|tmpfs|depends_on|profiles|container_name|networks|pull_policy|platform|x-.*";

    private final Path folder;
    private final Map<String, String> variables = new LinkedHashMap<>();
    private final Map<String, Map<String, @Nullable Object>> services = new LinkedHashMap<>();

    /** Reads the files. A later file adds to the maps and lists of a service, and replaces its other values. */
    ComposeFile(List<Path> files) {
        folder = Objects.requireNonNull(files.get(0).getParent());
        if (Files.exists(folder.resolve(".env"))) {
            variables.putAll(readVariables(folder.resolve(".env")));
        }
        variables.putAll(System.getenv());
        for (Path file : files) {
            Map<String, @Nullable Object> document = Documents.map(interpolate(Documents.parse(read(file))));
            if (document.containsKey("include")) {
                throw Daemon.unsupported("the key 'include' in " + file.getFileName());
            }
            Documents.map(document.get("services")).forEach((name, keys) -> {
                Map<String, @Nullable Object> service = services.computeIfAbsent(name, any -> new LinkedHashMap<>());
                Documents.map(keys).forEach((key, value) -> service.put(key, merge(key, service.get(key), value)));
            });
        }
    }

    private static @Nullable Object merge(String key, @Nullable Object earlier, @Nullable Object later) {
        if (key.matches("environment|labels|depends_on")) {
            Map<String, @Nullable Object> all = Documents.map(earlier);
            all.putAll(Documents.map(later));
            return all;
        } else if (key.matches("ports|volumes")) {
            return Stream.concat(Documents.list(earlier).stream(), Documents.list(later).stream())
                    .toList();
        }
        return later;
    }

    private @Nullable Object interpolate(@Nullable Object value) {
        if (value instanceof String text) {
            return VARIABLE.matcher(text).replaceAll(variable -> Matcher.quoteReplacement(valueOf(variable)));
        } else if (value instanceof List<?> list) {
            return list.stream().map(this::interpolate).toList();
        } else if (value instanceof Map<?, ?>) {
            Map<String, @Nullable Object> entries = Documents.map(value);
            entries.replaceAll((key, each) -> interpolate(each));
            return entries;
        }
        return value;
    }

    private String valueOf(MatchResult variable) {
        if (variable.group().equals("$$")) {
            return "$";
        }
        String value = variables.get(variable.group(variable.group(1) == null ? 2 : 1));
        boolean isMissing = value == null || (value.isEmpty() && ":".equals(variable.group(3)));
        return Objects.toString(isMissing ? variable.group(4) : value, "");
    }

    /** Returns the named services, or else all services of the active profiles. Each service follows those on which it depends. */
    List<String> select(List<String> names, List<String> profiles) {
        List<String> selected = new ArrayList<>();
        for (String name : names.isEmpty() ? services.keySet() : names) {
            List<String> own = Documents.strings(service(name).get("profiles"));
            if (!names.isEmpty() || own.isEmpty() || !Collections.disjoint(own, profiles)) {
                addWithDependencies(name, selected, new ArrayList<>());
            }
        }
        return selected;
    }

    private void addWithDependencies(String name, List<String> selected, List<String> seen) {
        if (!selected.contains(name) && !seen.contains(name)) {
            seen.add(name);
            Documents.map(service(name).get("depends_on"))
                    .keySet()
                    .forEach(other -> addWithDependencies(other, selected, seen));
            selected.add(name);
        }
    }

    private Map<String, @Nullable Object> service(String name) {
        Map<String, @Nullable Object> service = services.get(name);
        if (service == null) {
            throw new IllegalArgumentException("The Compose file has no service '" + name + "'.");
        }
        return service;
    }

    String imageOf(String name) {
        return Objects.toString(service(name).get("image"), name);
    }

    Container createContainer(String name) {
        Map<String, @Nullable Object> service = service(name);
        Container container = Daemon.INSTANCE.create(imageOf(name));
        for (String key : UNSUPPORTED_KEYS) {
            if (service.containsKey(key)) {
                throw Daemon.unsupported("the key '" + key + "' in the Compose service " + name);
            }
        }
        container.command.addAll(wordsOf(service.get("command")));
        container.setEntryPoint(wordsOf(service.get("entrypoint")));
        container.hasTemporaryFolders = service.containsKey("tmpfs");
        container.noteIgnored(service.keySet().stream()
                .filter(key -> !key.matches(KNOWN_KEYS))
                .toList());
        wordsOf(service.get("env_file"))
                .forEach(file -> container.environment.putAll(readVariables(folder.resolve(file))));
        Map<String, @Nullable Object> environment = Documents.map(service.get("environment"));
        environment.replaceAll((variable, value) -> value == null ? variables.get(variable) : value);
        container.environment.putAll(Documents.stringMap(environment));
        container.labels.putAll(Documents.stringMap(service.get("labels")));
        Documents.list(service.get("ports")).forEach(port -> publish(container, port));
        Documents.list(service.get("volumes")).forEach(volume -> mount(container, volume));
        return container;
    }

    /** Reads the long syntax, or {@code [[ADDRESS:]HOST_PORT:]PORT}. */
    private static void publish(Container container, Object port) {
        if (port instanceof String text) {
            if (text.contains("-")) {
                throw Daemon.unsupported("the range of ports " + text);
            }
            String[] parts = (":" + text).split(":", -1);
            container.publish(parts[parts.length - 1], parts[parts.length - 2]);
        } else {
            Map<String, String> keys = Documents.stringMap(port);
            container.publish(keys.getOrDefault("target", ""), keys.getOrDefault("published", ""));
        }
    }

    /** Reads the long syntax, or {@code [SOURCE:]TARGET[:MODE]}. */
    private void mount(Container container, Object volume) {
        Map<String, String> keys = Documents.stringMap(volume);
        String[] parts = volume instanceof String text
                ? text.split(":", 3)
                : new String[] {keys.getOrDefault("source", ""), keys.getOrDefault("target", "")};
        if (parts.length > 1) {
            boolean isPath = parts[0].matches("[./].*") || "bind".equals(keys.get("type"));
            container.mount(isPath ? folder.resolve(parts[0]).normalize().toString() : parts[0], parts[1]);
        }
    }

    /** Returns the elements of a list, or the words of a string. */
    private static List<String> wordsOf(@Nullable Object value) {
        return value instanceof String text ? ShellWords.split(text) : Documents.strings(value);
    }

    private static Map<String, String> readVariables(Path file) {
        return Documents.stringMap(read(file)
                .lines()
                .map(line -> line.strip().replaceFirst("^export ", "").replaceFirst("=([\"'])(.*)\\1$", "=$2"))
                .filter(line -> !line.startsWith("#"))
                .toList());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
