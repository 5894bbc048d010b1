package dev.ariadne.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.util.Optional;
import java.util.stream.Stream;

/** The parameters in the path of a request. */
record Query(String path) {
    Optional<String> get(String name) {
        return Stream.of(String.valueOf(URI.create(path).getRawQuery()).split("&", -1))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), UTF_8))
                .findFirst();
    }

    boolean isOn(String name) {
        return !get(name).orElse("").matches("(?i)|0|no|false|none");
    }
}
