package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.file.AccessRecorder;
import dev.ariadne.sim.linux.file.FileAccess;
import dev.ariadne.sim.linux.server.ImageCache.Prepared;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** Prepares the data directories from which servers start. Each is prepared in a simulation of its own, unless the {@link ImageCache} has it. */
public final class Images {
    /** The directory that an image holds. */
    public static final String DIRECTORY = "/data";

    private static final String FAILURE = "The server's data could not be prepared. ";

    private static final Images SHARED = new Images(ImageCache.open());

    /** Each value is a {@link Prepared}, or the message of a failure, which is not repeated for every seed. */
    private final Map<Object, Object> prepared = new HashMap<>();

    private final ImageCache cache;

    Images(ImageCache cache) {
        this.cache = cache;
    }

    /**
     * Returns the data directory of each server that a recipe returns, after a graceful stop. It fails the given run if the recipe fails.
     *
     * @param key identifies the recipe and all of its inputs, except the installed files that its programs access. Other JVMs reuse the result
     *     only if the key consists of lists, strings, booleans, paths, {@link FileAccess}es, migrations and classes. A class stands for all code in its jar
     *     or folder, so the key must name a class from each module of the recipe.
     */
    public static List<DiskImage> of(Sim user, List<?> key, Function<Sim, List<Machine>> recipe) {
        return SHARED.get(user, key, recipe);
    }

    synchronized List<DiskImage> get(Sim user, List<?> key, Function<Sim, List<Machine>> recipe) {
        Object result = prepared.get(key);
        if (result == null) {
            OptionalLong cacheKey = RecipeKey.of(key);
            Prepared cached = cache.read(cacheKey);
            result = cached != null ? cached : prepare(key, cacheKey, recipe);
            prepared.put(key, result);
        }
        if (result instanceof Prepared data) {
            data.accesses().forEach(AccessRecorder.of(user.world().trace())); // the user may be another recipe
            ImageInputs.declare(user, List.of(key, data.accesses()));
            return data.images();
        }
        throw ServerHarness.of(user).fail(result.toString());
    }

    private Object prepare(List<?> key, OptionalLong cacheKey, Function<Sim, List<Machine>> recipe) {
        List<DiskImage> images = new ArrayList<>();
        Simulation simulation = sim -> {
            List<Machine> servers = recipe.apply(sim);
            servers.stream().filter(Machine::isUp).forEach(Machine::stop);
            sim.await(
                    "the servers have stopped",
                    Console.TIME_MAX,
                    () -> servers.stream().noneMatch(Machine::isUp));
            for (Machine server : servers) {
                if (server.exitStatus().orElse(-1) != 0) {
                    throw ServerHarness.of(sim).fail(Services.state(server) + Services.lastLogLines(server));
                }
                images.add(DiskImage.of(server, DIRECTORY));
            }
        };
        Trace trace = new Trace();
        try (AccessRecorder recorder = AccessRecorder.start(trace)) {
            var violation = Sim.play(simulation, 0, Budget.USUAL, trace).violation();
            if (violation != null) {
                return FAILURE + violation.detail().replace(FAILURE, ""); // a recipe may use other images
            }
            // A migration can take minutes. If a build has replaced its program meanwhile, the result belongs to
            // neither version.
            boolean isUnchanged = RecipeKey.of(key).equals(cacheKey);
            return cache.write(
                    isUnchanged ? cacheKey : OptionalLong.empty(), new Prepared(images, recorder.accesses()));
        }
    }

    /** Runs a program that creates the data directory and exits, and returns the directory. */
    public static DiskImage initialized(Sim user, String program, String... arguments) {
        List<Object> key = List.of(Linux.path(program), List.of(arguments));
        return initialized(user, key, Linux.program(program), List.of(arguments), machine -> {});
    }

    /** @param preparation writes the files that the program needs */
    public static DiskImage initialized(
            Sim user, List<?> key, JavaProgram program, List<String> arguments, Consumer<Machine> preparation) {
        return of(user, key, sim -> {
                    Machine machine = inThePast(sim.server("init", program, arguments.toArray(String[]::new)), 3);
                    preparation.accept(machine);
                    sim.await(
                            "the initialization has finished",
                            Duration.ofMinutes(10),
                            () -> machine.exitStatus().isPresent());
                    return List.of(machine);
                })
                .get(0);
    }

    /** Sets the clock of a recipe's server back, because the run that uses its files starts at the same time as the recipe. */
    public static Machine inThePast(Machine server, int hours) {
        server.setClock(Duration.ofHours(-hours));
        return server;
    }
}
