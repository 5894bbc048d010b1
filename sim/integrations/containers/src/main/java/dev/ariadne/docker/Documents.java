package dev.ariadne.docker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/** Reads YAML and JSON. A document consists of maps, lists and scalars. */
final class Documents {
    private Documents() {}

    /** Parses a document. All scalars except null remain strings, because YAML 1.1 would read the ports {@code 22:22} as one number. */
    static Map<String, @Nullable Object> parse(String text) {
        Resolver resolver = new Resolver() {
            @Override
            protected void addImplicitResolvers() {
                addImplicitResolver(Tag.MERGE, MERGE, "<");
                addImplicitResolver(Tag.NULL, NULL, "~nN\0");
                addImplicitResolver(Tag.NULL, EMPTY, null);
            }
        };
        LoaderOptions reading = new LoaderOptions();
        DumperOptions unused = new DumperOptions();
        return map(
                new Yaml(new SafeConstructor(reading), new Representer(unused), unused, reading, resolver).load(text));
    }

    /** Returns the entries of a map, or of a list of {@code name=value} strings. Any other value has no entries. */
    static Map<String, @Nullable Object> map(@Nullable Object value) {
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, each) -> entries.put(String.valueOf(key), each));
        }
        for (String entry : strings(value)) {
            String[] parts = entry.split("=", 2);
            entries.put(parts[0], parts.length == 2 ? parts[1] : null);
        }
        return entries;
    }

    /** Like {@link #map}, without the entries that have no value. */
    static Map<String, String> stringMap(@Nullable Object value) {
        Map<String, String> entries = new LinkedHashMap<>();
        map(value).forEach((name, each) -> {
            if (each != null) {
                entries.put(name, each.toString());
            }
        });
        return entries;
    }

    static List<?> list(@Nullable Object value) {
        return value instanceof List<?> list ? list : List.of();
    }

    static List<String> strings(@Nullable Object value) {
        return list(value).stream().map(String::valueOf).toList();
    }
}
