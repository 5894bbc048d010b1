package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.file.FileAccess;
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

/**
 * The options with which a cluster is created. A container has its own, as its image would.
 *
 * @param arguments the arguments of {@code initdb} that choose the encoding, the locale and similar properties
 * @param environment further variables of {@code initdb} and of the server, such as {@code TZ}
 * @param hostRules the lines of {@code pg_hba.conf} for connections from other machines
 */
public record Initdb(String superuser, List<String> arguments, Map<String, String> environment, String hostRules) {
    public static final Initdb USUAL = new Initdb(
            "postgres",
            List.of("--encoding=UTF8", "--no-locale", "--lc-ctype=C.UTF-8"),
            Map.of(),
            "host all all all trust\n");

    /** The variable that names a real folder of compiled locales. A machine has a copy, because the real path differs between JVMs. */
    private static final String LOCALE_PATH = "LOCPATH";

    private static final String LOCALES = "/locales";

    /** Returns a program for a machine, with the environment of this cluster. */
    public JavaProgram program(String path) {
        JavaProgram program = Linux.program(path).withEnvironment("TZ", "UTC");
        for (Map.Entry<String, String> variable : machineEnvironment().entrySet()) {
            program = program.withEnvironment(variable.getKey(), variable.getValue());
        }
        return program;
    }

    private Map<String, String> machineEnvironment() {
        Map<String, String> variables = new TreeMap<>(environment);
        variables.replace(LOCALE_PATH, LOCALES);
        return variables;
    }

    /** Identifies these options in the cache of data directories. */
    public List<Object> key() {
        List<Object> key = new ArrayList<>(List.of(superuser, arguments, hostRules));
        machineEnvironment().forEach((name, value) -> key.add(List.of(name, value)));
        localeFiles().forEach((path, real) -> key.add(List.of(path, new FileAccess(FileAccess.Kind.READ, real))));
        return key;
    }

    public void installLocales(Machine machine) {
        localeFiles().forEach((path, real) -> {
            try {
                Services.write(machine, path, ByteBuffer.wrap(Files.readAllBytes(real)), false);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Returns the real files of the compiled locales, by their paths on a machine. */
    private Map<String, Path> localeFiles() {
        Map<String, Path> found = new TreeMap<>();
        if (environment.containsKey(LOCALE_PATH)) {
            Path folder = Path.of(environment.get(LOCALE_PATH));
            try (Stream<Path> files = Files.walk(folder)) {
                files.filter(file -> Files.isRegularFile(file)
                                && folder.relativize(file).getNameCount() > 1)
                        .forEach(file -> found.put(LOCALES + "/" + folder.relativize(file), file));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return found;
    }

    /** Returns the statements that add the database "app" to a new cluster. A container has only the roles of its image. */
    public List<String> creationStatements() {
        return equals(USUAL)
                ? List.of("create role app superuser login", "create database app owner app strategy file_copy")
                : List.of("create database app strategy file_copy");
    }

    /** Returns the arguments of the program {@code initdb}. */
    public List<String> argumentsFor(String dataDirectory) {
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
