package dev.ariadne.sim.postgres;

import dev.ariadne.sim.linux.server.MigrationProgram;
import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.postgres.common.Recipe;
import java.util.List;
import java.util.stream.Stream;

/**
 * The initial contents of a database. Equal schemas are prepared only once in a JVM, and each run starts from a copy of the result. The
 * preparation is deterministic, so it can use {@code now()} and {@code random()}.
 */
public final class Schema {
    final Recipe recipe;

    private Schema(Recipe recipe) {
        this.recipe = recipe;
    }

    /** Returns a schema of SQL scripts. Each script can have several statements, and runs as one transaction. */
    public static Schema sql(String... scripts) {
        return new Schema(new Recipe.Scripts(List.of(scripts)));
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
     * where the database is {@code jdbc:postgresql://db/app}. It must exit with status 0. Later JVMs reuse the result until the program, its
     * files, its settings or the server change.
     */
    public static Schema migration(Class<?> mainClass, String... arguments) {
        return new Schema(new Recipe.Migration(MigrationProgram.of(mainClass, arguments)));
    }

    /** Like {@link #migration(Class, String...)}, for a jar or another program with its own class path. */
    public static Schema migration(JavaProgram program, String... arguments) {
        return new Schema(new Recipe.Migration(MigrationProgram.of(program, arguments)));
    }
}
