package dev.ariadne.docker;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/** The Engine API's lists of containers, networks and images. */
final class Listings {
    private Listings() {}

    /** Lists the newest container first. */
    static List<?> containers(Query query) {
        Filters filters = new Filters(query);
        for (String status : filters.values("status")) {
            ApiError.unless(
                    status.matches("created|restarting|running|removing|paused|exited|dead"),
                    ApiError.BAD_REQUEST,
                    "invalid filter 'status=" + status + "'");
        }
        if (query.get("since").isPresent() || query.get("before").isPresent() || query.isOn("size")) {
            throw Daemon.unsupported("the parameter since, before or size of a list of containers");
        }
        Map<String, BiPredicate<Container, String>> tests = Map.of(
                "id", (container, id) -> Filters.contains(container.id, id),
                "name",
                        (container, name) ->
                                Filters.contains(container.name, name) || Filters.contains("/" + container.name, name),
                "label", (container, label) -> Filters.hasLabel(container.labels, label),
                "status", (container, status) -> container.status().equals(status),
                "exited",
                        (container, code) -> container.status().equals("exited")
                                && code.equals(Integer.toString(container.exitCode())),
                "ancestor", (container, image) -> withTag(container.image).equals(withTag(image)),
                "network",
                        (container, network) -> container.networkName().equals(Daemon.INSTANCE.networkName(network)));
        int limit = query.get("limit").map(Integer::parseInt).orElse(0);
        boolean listsAll =
                query.isOn("all") || limit > 0 || !filters.values("status").isEmpty();
        List<Container> all = new ArrayList<>(Daemon.INSTANCE.all());
        Collections.reverse(all);
        return filters.select(all, tests).stream()
                .filter(container -> listsAll || container.isRunning())
                .limit(limit > 0 ? limit : Integer.MAX_VALUE)
                .map(Container::summary)
                .toList();
    }

    static List<?> networks(Query query) {
        Map<String, BiPredicate<Network, String>> tests = Map.of(
                "id", (network, id) -> Filters.contains(network.id(), id),
                "name", (network, name) -> Filters.contains(network.name(), name),
                "label", (network, label) -> Filters.hasLabel(network.labels(), label),
                "driver", (network, driver) -> network.driver().equals(driver),
                "scope", (network, scope) -> scope.equals("local"),
                "type", (network, type) -> type.equals(network.isBuiltIn() ? "builtin" : "custom"));
        return new Filters(query)
                .select(Daemon.INSTANCE.networks(), tests).stream()
                        .map(network -> network.describe(List.of()))
                        .toList();
    }

    /** Lists the images of all containers that have been created. */
    static List<?> images(Query query) {
        List<String> all = Daemon.INSTANCE.images();
        long created = Instant.parse(Daemon.IMAGES_CREATED).getEpochSecond();
        return new Filters(query)
                .select(all, Map.of("reference", Listings::matchesReference)).stream()
                        .map(image -> Map.of("Id", image, "RepoTags", List.of(withTag(image)), "Created", created))
                        .toList();
    }

    /** A reference may omit the tag, and an asterisk stands for any characters other than a slash. */
    private static boolean matchesReference(String image, String reference) {
        return withTag(image).matches(Pattern.quote(reference).replace("*", "\\E[^/]*\\Q") + "(:[^/]*)?");
    }

    private static String withTag(String image) {
        return image.matches(".*:[^/]*") ? image : image + ":latest";
    }
}
