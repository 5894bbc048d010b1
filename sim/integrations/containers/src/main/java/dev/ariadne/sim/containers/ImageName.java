package dev.ariadne.sim.containers;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The name of an image, without its registry and its digest.
 *
 * @param publisher the part of the path before the name, which is "library" for an official image
 * @param tag empty if the reference has none
 */
record ImageName(String publisher, String name, String tag) {
    private static final Pattern VERSION = Pattern.compile("(?:^|(?<=pg))\\d+(\\.\\d+)*");

    /** Parses a reference such as {@code docker.io/library/postgres:18}. */
    static ImageName of(String reference) {
        List<String> path = List.of(reference.replaceFirst("@.*", "").split("/", -1));
        String[] last = path.get(path.size() - 1).split(":", 2);
        String parent = path.size() == 1 ? "" : path.get(path.size() - 2);
        boolean isRegistry = path.size() == 2 && parent.matches(".*[.:].*|localhost");
        return new ImageName(
                parent.isEmpty() || isRegistry ? "library" : parent, last[0], last.length == 2 ? last[1] : "");
    }

    String repository() {
        return publisher + "/" + name;
    }

    /** Returns the server's version in a tag such as {@code 8.0.36}, {@code 3-management} or {@code 0.8.0-pg17}, or else an empty string. */
    String version() {
        return VERSION.matcher(tag)
                .results()
                .reduce((first, last) -> last)
                .map(match -> match.group())
                .orElse("");
    }
}
