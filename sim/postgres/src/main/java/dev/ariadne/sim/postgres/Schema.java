package dev.ariadne.sim.postgres;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.TestClasses;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The initial contents of a database. Equal schemas are prepared only once in a JVM, and each run starts from a copy of the result. The
 * preparation is deterministic, so it can use {@code now()} and {@code random()}.
 */
public final class Schema {
    /** The instructions for preparing a database. Equal recipes share one prepared cluster. */
    sealed interface Recipe {}

    record Scripts(List<String> texts) implements Recipe {}

    record Migration(ClassLoader classes, String mainClass, List<String> arguments) implements Recipe {
        private static final Duration MIGRATION_TIME_MAX = Duration.ofMinutes(10);
        private static final int LOG_LINES = 12;

        /** Runs the program in a simulation that has the server "db", and fails the run unless the program succeeds. */
        void run(Sim sim) {
            sim.awaitReady();
            Machine program = sim.lowLevel().machine("migration", classes);
            program.main(mainClass, arguments.toArray(String[]::new));
            sim.lowLevel().runUntil(() -> program.exitStatus().isPresent(), MIGRATION_TIME_MAX);
            if (program.exitStatus().orElse(-1) != 0) {
                String outcome = program.isUp()
                        ? " did not exit within " + MIGRATION_TIME_MAX.toMinutes() + " simulated minutes."
                        : " exited with status " + program.exitStatus().orElseThrow() + ".";
                List<String> lines = program.log()
                        .lines()
                        .filter(line -> !line.matches("\\s+(at|\\.\\.\\.) .*"))
                        .toList();
                throw sim.fail(mainClass
                        + outcome
                        + lines.stream()
                                .skip(Math.max(0, lines.size() - LOG_LINES))
                                .map(line -> "\n  " + line)
                                .collect(Collectors.joining()));
            }
        }
    }

    final Recipe recipe;

    private Schema(Recipe recipe) {
        this.recipe = recipe;
    }

    /** Returns a schema of SQL scripts. Each script can have several statements, and runs as one transaction. */
    public static Schema sql(String... scripts) {
        return new Schema(new Scripts(List.of(scripts)));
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
     * where the database is {@code jdbc:postgresql://db/app}. It must exit with status 0.
     */
    public static Schema migration(Class<?> mainClass, String... arguments) {
        return new Schema(
                new Migration(TestClasses.origin(mainClass.getClassLoader()), mainClass.getName(), List.of(arguments)));
    }
}
