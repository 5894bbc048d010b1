package dev.ariadne.sim.postgres;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.server.Images;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.machine.Machine;
import java.util.List;

/** Prepares the data directories of a {@link PostgresCluster}. */
final class ClusterImages {
    private static final Schema.Recipe EMPTY = new Schema.Scripts(List.of());

    private ClusterImages() {}

    static DiskImage of(Sim user, Installation installation, Schema.Recipe recipe) {
        return Images.of(user, List.of(installation, recipe), sim -> prepare(sim, installation, recipe))
                .get(0);
    }

    private static List<Machine> prepare(Sim sim, Installation installation, Schema.Recipe recipe) {
        boolean isEmpty = recipe.equals(EMPTY);
        DiskImage data = isEmpty ? initialized(sim, installation) : of(sim, installation, EMPTY);
        PostgresCluster db = new PostgresCluster(sim, List.of("db"), installation, data);
        Images.inThePast(db.primary(), isEmpty ? 2 : 1);
        if (isEmpty) {
            db.query("postgres", "create role app superuser login");
            db.query("postgres", "create database app owner app strategy file_copy");
        } else if (recipe instanceof Schema.Scripts scripts) {
            scripts.texts().forEach(db::execute);
        } else {
            ((Schema.Migration) recipe).program().run(sim);
        }
        return db.machines();
    }

    private static DiskImage initialized(Sim sim, Installation installation) {
        return Images.initialized(
                sim,
                installation.program("initdb"),
                "--pgdata=" + Images.DIRECTORY,
                "--username=postgres",
                "--auth=trust",
                "--encoding=UTF8",
                "--locale=C",
                "--wal-segsize=1",
                "--no-sync");
    }
}
