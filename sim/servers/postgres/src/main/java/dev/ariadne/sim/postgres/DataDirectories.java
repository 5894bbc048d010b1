package dev.ariadne.sim.postgres;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.server.Images;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.postgres.common.Initdb;
import dev.ariadne.sim.postgres.common.Installation;
import dev.ariadne.sim.postgres.common.Recipe;
import dev.ariadne.sim.postgres.common.Settings;
import dev.ariadne.sim.postgres.common.SqlToken;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Prepares the data directory of a {@link KernelServer} in steps. The result of each step is cached. */
record DataDirectories(Installation installation, Initdb initdb) {
    /** @param key identifies the inputs of this step and of all earlier steps */
    private record Step(List<Object> key, Function<Sim, DiskImage> result) {}

    DiskImage of(Sim user, Recipe recipe, Settings settings) {
        Step step = empty();
        Settings applied = settings.forSchema();
        if (recipe instanceof Recipe.Migration migration) {
            step = after(
                    step,
                    migration.program(),
                    applied,
                    (sim, server) -> migration.program().run(sim));
        } else if (recipe instanceof Recipe.Scripts scripts && !scripts.texts().isEmpty()) {
            step = afterScripts(step, applied, Settings.DATABASE, scripts.texts());
        }
        if (!settings.database.equals(Settings.DATABASE)) {
            List<String> renaming = List.of(
                    "drop database if exists " + SqlToken.quoted(settings.database),
                    "alter database " + Settings.DATABASE + " rename to " + SqlToken.quoted(settings.database));
            step = afterScripts(step, applied, "template1", renaming);
        }
        return step.result.apply(user);
    }

    private Step empty() {
        List<Object> key = List.of(DataDirectories.class, installation.bin(), initdb.key());
        Step initialized = new Step(
                key,
                user -> Images.initialized(
                        user,
                        key,
                        initdb.program(installation.program("initdb")),
                        initdb.argumentsFor(Images.DIRECTORY),
                        initdb::installLocales));
        return after(initialized, "empty", new Settings(false), (sim, server) -> {
            server.execute("template1", List.of(TestSession.HIDE));
            server.execute("postgres", List.of(TestSession.HIDE));
            server.execute("postgres", initdb.creationStatements());
        });
    }

    private Step afterScripts(Step previous, Settings settings, String database, List<String> scripts) {
        return after(
                previous, List.of(database, scripts), settings, (sim, server) -> server.execute(database, scripts));
    }

    /** Returns a step that changes the previous step's result. It requests that result only if its own result is not cached. */
    private Step after(Step previous, Object input, Settings settings, BiConsumer<Sim, KernelServer> change) {
        List<Object> key = List.of(previous.key, input, settings.text());
        Function<Sim, List<Machine>> recipe = sim -> {
            DiskImage data = previous.result.apply(sim);
            KernelServer server = new KernelServer(sim, "db", installation, initdb, settings, () -> data, null);
            change.accept(sim, server);
            return List.of(server.machine());
        };
        return new Step(key, user -> Images.of(user, key, recipe).get(0));
    }
}
