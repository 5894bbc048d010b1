package dev.ariadne.sim.postgres.fallback;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.file.AccessRecorder;
import dev.ariadne.sim.linux.file.FileAccess;
import dev.ariadne.sim.linux.host.ServerException;
import dev.ariadne.sim.linux.server.ImageInputs;
import dev.ariadne.sim.lockstep.Bridge;
import dev.ariadne.sim.postgres.common.Initdb;
import dev.ariadne.sim.postgres.common.Installation;
import dev.ariadne.sim.postgres.common.Recipe;
import dev.ariadne.sim.postgres.common.Settings;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Prepares the database clusters from which the fallback starts. Each is prepared only once per JVM. Every run needs a fresh copy of a whole cluster, because
 * transaction IDs and OIDs are visible to clients and are shared by all databases of a cluster.
 */
final class Images {
    private static final Recipe EMPTY = new Recipe.Scripts(List.of());
    private static final ServerClock START = new ServerClock(0, Bridge.START_EPOCH_MICROS);

    private record Key(Installation installation, Initdb initdb, Recipe recipe, List<String> options) {}

    private static final Map<Key, Cluster> prepared = new HashMap<>();

    /** A preparation that has failed is not repeated for each seed. */
    private static final Map<Key, ServerException> failures = new HashMap<>();

    /** The real files that each migration has used, in addition to its class path and its declared files. */
    private static final Map<Recipe, List<FileAccess>> accesses = new HashMap<>();

    private Images() {}

    /** Makes a run depend on the files of a recipe that has been prepared. */
    static synchronized void declareInputs(Sim user, Recipe recipe) {
        if (recipe instanceof Recipe.Migration migration) {
            ImageInputs.declare(user, List.of(migration.program(), accesses.getOrDefault(recipe, List.of())));
        }
    }

    /** Returns a cluster that is shut down, and whose database "app" is empty. */
    static Cluster empty(Installation installation, Initdb initdb) throws IOException {
        return of(installation, initdb, EMPTY, new Settings(true));
    }

    /** Returns a cluster that is shut down, and whose database "app" has the given contents. */
    static synchronized Cluster of(Installation installation, Initdb initdb, Recipe recipe, Settings serverSettings)
            throws IOException {
        Settings settings = recipe.equals(EMPTY) ? new Settings(true) : serverSettings.forSchema();
        Key key = new Key(installation, initdb, recipe, settings.options(installation));
        ServerException failure = failures.get(key);
        if (failure != null) {
            throw failure;
        }
        Cluster image = prepared.get(key);
        if (image == null) {
            try {
                image = prepare(installation, initdb, recipe, settings);
            } catch (ServerException e) {
                failures.put(key, e);
                throw e;
            }
            prepared.put(key, image);
        }
        return image;
    }

    private static Cluster prepare(Installation installation, Initdb initdb, Recipe recipe, Settings settings)
            throws IOException {
        if (recipe.equals(EMPTY)) {
            Cluster cluster = Cluster.initialize(installation, initdb);
            runScripts(cluster, settings, "template1", initdb.creationStatements());
            cluster.setBuiltInDatabasesAside();
            return cluster;
        } else if (recipe instanceof Recipe.Scripts scripts) {
            Cluster cluster = empty(installation, initdb).copy();
            runScripts(cluster, settings, Settings.DATABASE, scripts.texts());
            return cluster;
        }
        return migrate(empty(installation, initdb), settings, (Recipe.Migration) recipe);
    }

    private static void runScripts(Cluster cluster, Settings settings, String database, List<String> scripts)
            throws IOException {
        String name = "PostgreSQL";
        Backends backends = new Backends(name, cluster, () -> START, Draws.of(0, "postgres.schema"));
        cluster.start(name, settings, START.epochMicros());
        try {
            DirectSession session = new DirectSession(name, backends, database);
            for (String script : scripts) {
                session.query(script);
            }
            backends.stop();
        } catch (IllegalStateException e) {
            throw failure(String.valueOf(e.getMessage()));
        } finally {
            backends.kill();
        }
    }

    private static Cluster migrate(Cluster empty, Settings settings, Recipe.Migration migration)
            throws ServerException {
        List<Cluster> result = new ArrayList<>();
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(migration.program().classes());
        Trace trace = new Trace();
        try (AccessRecorder recorder = AccessRecorder.start(trace)) {
            Violation violation = Sim.play(
                            sim -> result.add(migrate(sim, empty, settings, migration)), 0, Budget.USUAL, trace)
                    .violation();
            if (violation != null) {
                throw failure(violation.detail());
            }
            accesses.computeIfAbsent(migration, any -> new ArrayList<>()).addAll(recorder.accesses());
            return result.get(0);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static Cluster migrate(Sim sim, Cluster empty, Settings settings, Recipe.Migration migration) {
        Bridge<PostgresServer> database = PostgresServer.add(sim, "db", settings, () -> empty);
        migration.program().run(sim);
        return database.call(PostgresServer::stopAndCopy);
    }

    private static ServerException failure(String detail) {
        return new ServerException(FailureType.SERVER_FAILED, "The schema could not be prepared. " + detail);
    }
}
