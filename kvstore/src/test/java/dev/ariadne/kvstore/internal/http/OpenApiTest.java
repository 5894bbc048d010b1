package dev.ariadne.kvstore.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.internal.http.AccessControl.AccessLevel;
import dev.ariadne.raft.log.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Checks that the OpenAPI specification is well-formed, and lists exactly the paths, methods and parameters that the server implements. */
class OpenApiTest implements EmptyBackend {
    private static final List<String> METHODS = List.of("get", "put", "post", "delete");

    private final Map<?, ?> page = read();
    private final HttpApi api = new HttpApi(this);

    /** The documented query parameters, by path and method. */
    private final Map<String, Map<String, Set<String>>> described = new TreeMap<>();

    @BeforeEach
    void collect_the_documented_operations() {
        map(page, "paths").forEach((path, item) -> {
            Map<String, Set<String>> methods = new TreeMap<>();
            for (String method : METHODS) {
                if (((Map<?, ?>) item).get(method) instanceof Map<?, ?> operation) {
                    methods.put(method.toUpperCase(Locale.ROOT), parameters(operation));
                }
            }
            described.put(path.toString().replace("{key}", "k").replace("{id}", "3"), methods);
        });
    }

    private Set<String> parameters(Map<?, ?> operation) {
        Set<String> names = new TreeSet<>();
        if (operation.get("parameters") instanceof List<?> references) {
            for (Object reference : references) {
                Map<?, ?> parameter = (Map<?, ?>) find((String) ((Map<?, ?>) reference).get("$ref"));
                if (parameter.get("in").equals("query")) {
                    names.add((String) parameter.get("name"));
                }
            }
        }
        return names;
    }

    @Test
    void every_path_has_the_methods_that_are_described() {
        assertThat(described).hasSizeGreaterThanOrEqualTo(10);
        described.forEach((path, methods) -> {
            for (String method : new String[] {"GET", "PUT", "POST", "DELETE", "PATCH"}) {
                ApiResponse answer = api.answer(method, path, Bytes.EMPTY, AccessLevel.ADMINISTER)
                        .join();
                assertThat(answer.status() != 405).as(method + " " + path).isEqualTo(methods.containsKey(method));
                if (answer.status() == 405) {
                    assertThat(answer.headers()
                                    .get("Allow")
                                    .replace("GET, HEAD", "GET")
                                    .split(", "))
                            .as(path)
                            .containsExactlyInAnyOrderElementsOf(methods.keySet());
                }
                assertThat(answer.body().toUtf8()).doesNotContain("unknown path /v1");
            }
        });
    }

    @Test
    void every_request_has_the_parameters_that_are_described() {
        TreeSet<String> all = new TreeSet<>();
        described.values().forEach(methods -> methods.values().forEach(all::addAll));
        assertThat(all).contains("absent", "wait").hasSizeGreaterThanOrEqualTo(10);
        described.keySet().removeIf(path -> !path.startsWith("/v1/")); // the monitoring routes ignore parameters
        described.forEach((path, methods) -> methods.forEach((method, parameters) -> {
            for (String name : all) {
                ApiResponse answer = api.answer(method, path + "?" + name + "=1", Bytes.EMPTY, AccessLevel.ADMINISTER)
                        .join();
                boolean isUnknown = answer.body().toUtf8().contains("unknown parameter");
                assertThat(isUnknown).as(method + " " + path + "?" + name).isEqualTo(!parameters.contains(name));
            }
        }));
    }

    @Test
    void every_property_has_a_value_and_every_reference_resolves() {
        check("#", page);
    }

    /** In a YAML flow mapping, a comma in unquoted text starts another property, which then has no value. */
    private void check(String at, @Nullable Object node) {
        assertThat(node).as(at).isNotNull();
        if (node instanceof Map<?, ?> map) {
            map.forEach((name, value) -> {
                assertThat(String.valueOf(name)).as(at).doesNotContain(" ");
                check(at + "/" + name, value);
            });
            if (map.get("$ref") instanceof String reference) {
                assertThat(find(reference)).as(at).isNotNull();
            }
        } else if (node instanceof List<?> list) {
            list.forEach(value -> check(at + "/-", value));
        }
    }

    private @Nullable Object find(String reference) {
        Object found = page;
        for (String name : reference.substring(2).split("/", -1)) {
            found = found instanceof Map<?, ?> map ? map.get(name) : null;
        }
        return found;
    }

    @Test
    void every_operation_documents_its_responses() {
        map(page, "paths").forEach((path, methods) -> {
            for (String method : METHODS) {
                if (((Map<?, ?>) methods).get(method) instanceof Map<?, ?> described) {
                    Map<?, ?> responses = map(described, "responses");
                    responses.forEach((status, response) -> {
                        assertThat(String.valueOf(status)).matches("[2-5][0-9][0-9]|default");
                        assertThat(((Map<?, ?>) response).keySet().toArray())
                                .as(path + " " + method + " " + status)
                                .containsAnyOf("description", "$ref");
                    });
                    assertThat(responses.containsKey("default"))
                            .as(path + " " + method)
                            .isEqualTo(String.valueOf(path).startsWith("/v1/"));
                }
            }
        });
    }

    @Test
    void every_kind_of_error_is_listed() {
        TreeSet<String> kinds = new TreeSet<>();
        IntStream.range(400, 600)
                .mapToObj(status ->
                        ApiResponse.line(status, "why").lineInJson().body().toUtf8())
                .forEach(body -> kinds.add(body.replaceAll("(?s)^.\"error\":\"([^\"]*)\".*", "$1")));
        Map<?, ?> error = map(map(map(page, "components"), "schemas"), "Error");
        assertThat((List<?>) map(map(error, "properties"), "error").get("enum"))
                .map(String::valueOf)
                .containsExactlyInAnyOrderElementsOf(kinds);
    }

    private static Map<?, ?> map(Map<?, ?> node, String name) {
        return (Map<?, ?>) node.get(name);
    }

    private static Map<?, ?> read() {
        LoaderOptions strict = new LoaderOptions();
        strict.setAllowDuplicateKeys(false);
        try {
            return new Yaml(new SafeConstructor(strict)).load(Files.readString(Path.of("../docs/openapi.yaml")));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
