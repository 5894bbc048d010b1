package dev.ariadne.sim.postgres;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.server.Images;
import dev.ariadne.sim.machine.DiskImage;
import java.util.List;
import java.util.function.BiConsumer;

/** Prepares the data directory of a {@link KernelServer} in steps. The result of each step is kept for all runs of the JVM. */
record DataDirectories(Installation installation, Initdb initdb) {
    DiskImage of(Sim user, Schema.Recipe recipe, Settings settings) {
        DiskImage data = empty(user);
        Settings applied = settings.forSchema();
        List<Object> key = List.of(this, recipe, applied.text());
        if (recipe instanceof Schema.Migration migration) {
            data = changed(
                    user,
                    key,
                    data,
                    applied,
                    (sim, server) -> migration.program().run(sim));
        } else if (recipe instanceof Schema.Scripts scripts && !scripts.texts().isEmpty()) {
            data = changed(
                    user, key, data, applied, (sim, server) -> server.execute(Settings.DATABASE, scripts.texts()));
        }
        if (!settings.database.equals(Settings.DATABASE)) {
            List<String> renaming = List.of(
                    "drop database if exists " + SqlToken.quoted(settings.database),
                    "alter database " + Settings.DATABASE + " rename to " + SqlToken.quoted(settings.database));
            data = changed(
                    user,
                    List.of(data, renaming),
                    data,
                    applied,
                    (sim, server) -> server.execute("template1", renaming));
        }
        return data;
    }

    private DiskImage empty(Sim user) {
        DiskImage initialized = Images.initialized(
                user,
                List.of(this, "initdb"),
                initdb.program(installation.program("initdb")),
                initdb.argumentsFor(Images.DIRECTORY),
                initdb::installLocales);
        return changed(user, this, initialized, new Settings(false), (sim, server) -> {
            server.execute("template1", List.of(TestSession.HIDE));
            server.execute("postgres", List.of(TestSession.HIDE));
            server.execute("postgres", initdb.creationStatements());
        });
    }

    private DiskImage changed(
            Sim user, Object key, DiskImage data, Settings settings, BiConsumer<Sim, KernelServer> change) {
        return Images.of(user, key, sim -> {
                    KernelServer server = new KernelServer(sim, "db", installation, initdb, settings, () -> data, null);
                    change.accept(sim, server);
                    return List.of(server.machine());
                })
                .get(0);
    }
}
