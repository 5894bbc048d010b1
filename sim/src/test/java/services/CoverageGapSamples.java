package services;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** The tests that {@link CoverageGapsTest} launches. */
@EnabledIf(Launches.IS_LAUNCHED)
class CoverageGapSamples {
    /** Changes files at its first start, regularly, and when the fault window is over. */
    public static final class Writer {
        public static void main(String[] arguments) throws Exception {
            if (!Files.exists(Path.of("schema"))) {
                Files.createFile(Path.of("schema"));
            }
            System.out.println("ready");
            for (int i = 0; i < 10; i++) {
                Thread.sleep(400);
                Files.createDirectories(Path.of("log" + i));
            }
            Files.createDirectories(Path.of("compacted"));
            Thread.sleep(Long.MAX_VALUE);
            NeverLoaded.read();
        }
    }

    public static final class Spared {
        public static void main(String[] arguments) throws Exception {
            Writer.main(arguments);
        }
    }

    /** Has two written clauses, and two that the compiler generates. */
    static final class NeverLoaded {
        static void read() {
            try (InputStream in = Files.newInputStream(Path.of("schema"))) {
                System.out.println(in.read());
            } catch (IOException e) {
                System.out.println(e);
            } catch (Throwable e) {
                System.err.println(e);
            }
        }
    }

    @SimTest(seeds = 12)
    void gaps(Sim sim) {
        Machine writer = sim.server("writer", Writer.class).readyOnLog("ready");
        sim.server("spared", Spared.class).readyOnLog("ready");
        sim.client("user", () -> Thread.sleep(6_000));
        sim.run(Faults.of(FaultKind.KILL, FaultKind.RESET).on(writer).during(Duration.ofSeconds(2)));
    }

    @SuppressWarnings("ImmutableEnumChecker") // the sample needs an enum with state
    enum Cache {
        INSTANCE;

        final List<String> ids = new ArrayList<>();
    }

    enum Size {
        SMALL,
        LARGE
    }

    @SimTest(seeds = 8)
    void hidden_state(Sim sim) {
        sim.embeddedWorkload("store", () -> {
                    try (FileChannel file = FileChannel.open(Path.of("map"), CREATE, READ, WRITE)) {
                        file.map(FileChannel.MapMode.READ_WRITE, 0, 8).putInt(1);
                    }
                    return id -> {
                        Cache.INSTANCE.ids.add(id + Size.SMALL + Size.LARGE);
                        new CompletableFuture<String>()
                                .completeOnTimeout(id, 100, TimeUnit.MILLISECONDS)
                                .join();
                        new CompletableFuture<String>()
                                .orTimeout(110, TimeUnit.MILLISECONDS)
                                .exceptionally(thrown -> id)
                                .join();
                        new CompletableFuture<String>()
                                .completeOnTimeout(id, 7, TimeUnit.SECONDS)
                                .complete(id);
                        new CompletableFuture<String>()
                                .orTimeout(8, TimeUnit.SECONDS)
                                .complete(id);
                    };
                })
                .threads(1);
        sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(2)));
    }
}
