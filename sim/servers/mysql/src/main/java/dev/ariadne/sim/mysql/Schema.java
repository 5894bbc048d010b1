package dev.ariadne.sim.mysql;

import dev.ariadne.sim.linux.server.MigrationProgram;
import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.machine.JavaProgram;
import java.util.List;
import java.util.stream.Stream;

/** The initial contents of a database. Equal schemas are prepared only once in a JVM, and each run starts from a copy of the result. */
public final class Schema {
    final List<String> scripts;

    /** Has at most one element. */
    final List<MigrationProgram> migrations;

    private Schema(List<String> scripts, List<MigrationProgram> migrations) {
        this.scripts = scripts;
        this.migrations = migrations;
    }

    /** Returns a schema of SQL scripts. The server parses each script, so a script must not contain the client's {@code DELIMITER} command. */
    public static Schema sql(String... scripts) {
        return new Schema(List.of(scripts), List.of());
    }

    /**
     * Returns a schema of {@linkplain #sql SQL scripts} on the class path, which run in the given order.
     *
     * @param paths such as {@code db/migration/V1__orders.sql}
     */
    public static Schema resources(String... paths) {
        return sql(Stream.of(paths).map(Texts::resource).toArray(String[]::new));
    }

    /**
     * Returns a schema that a program creates, for example with Flyway or Liquibase. The program runs on a machine in a simulation of its own,
     * where the database is {@code jdbc:mysql://db/app}. It must exit with status 0. Later JVMs reuse the result until the program, its
     * files, its settings or the server change.
     */
    public static Schema migration(Class<?> mainClass, String... arguments) {
        return new Schema(List.of(), List.of(MigrationProgram.of(mainClass, arguments)));
    }

    /** Like {@link #migration(Class, String...)}, for a jar or another program with its own class path. */
    public static Schema migration(JavaProgram program, String... arguments) {
        return new Schema(List.of(), List.of(MigrationProgram.of(program, arguments)));
    }
}
