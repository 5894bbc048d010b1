package dev.ariadne.sim.postgres;

import dev.ariadne.sim.Internal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The options with which a cluster is created. A container has its own, as its image would.
 *
 * @param arguments the arguments of {@code initdb} that choose the encoding, the locale and similar properties
 * @param environment further variables of {@code initdb} and of the server, such as {@code TZ}
 * @param hostRules the lines of {@code pg_hba.conf} for connections from other machines
 */
@Internal
public record Initdb(String superuser, List<String> arguments, Map<String, String> environment, String hostRules) {
    static final Initdb USUAL = new Initdb(
            "postgres",
            List.of("--encoding=UTF8", "--no-locale", "--lc-ctype=C.UTF-8"),
            Map.of(),
            "host all all all trust\n");

    /**
     * Returns the folder of the installed {@code initdb} and the other programs.
     *
     * @throws IllegalStateException if PostgreSQL is not installed
     */
    public static Path programFolder() {
        try {
            return Installation.find().bin();
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }
}
