package dev.ariadne.sim.postgres;

import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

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

    /** The variable that names a real folder of compiled locales. A machine has a copy, because the real path differs between JVMs. */
    private static final String LOCALE_PATH = "LOCPATH";

    private static final String LOCALES = "/locales";

    /** Returns a program for a machine, with the environment of this cluster. */
    JavaProgram program(String path) {
        JavaProgram program = Linux.program(path).withEnvironment("TZ", "UTC");
        for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
            program = program.withEnvironment(
                    variable.getKey(), variable.getKey().equals(LOCALE_PATH) ? LOCALES : variable.getValue());
        }
        return program;
    }

    void installLocales(Machine machine) {
        if (environment.containsKey(LOCALE_PATH)) {
            Path folder = Path.of(environment.get(LOCALE_PATH));
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(path -> Files.isRegularFile(path)
                                && folder.relativize(path).getNameCount() > 1)
                        .sorted()
                        .toList()) {
                    Services.write(
                            machine,
                            LOCALES + "/" + folder.relativize(file),
                            ByteBuffer.wrap(Files.readAllBytes(file)),
                            false);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Returns the statements that add the database "app" to a new cluster. A container has only the roles of its image. */
    List<String> creationStatements() {
        return equals(USUAL)
                ? List.of("create role app superuser login", "create database app owner app strategy file_copy")
                : List.of("create database app strategy file_copy");
    }

    /** Returns the arguments of the program {@code initdb}. */
    List<String> argumentsFor(String dataDirectory) {
        List<String> all = new ArrayList<>(arguments);
        all.addAll(List.of(
                "--pgdata=" + dataDirectory,
                "--username=" + superuser,
                "--auth=trust",
                "--no-sync",
                "--wal-segsize=1"));
        return all;
    }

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
