package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.embedded.EmbeddedStore;
import dev.ariadne.scenarios.embedded.PowerLoss;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.engine.run.ProgressLine;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks whether embedded stores keep their acknowledged commits through a power loss. */
@Command(
        name = "power-loss",
        mixinStandardHelpOptions = true,
        description = {
            "Checks whether embedded stores keep their acknowledged commits through a power loss.",
            "",
            "An unmodified store writes on a simulated machine, which loses power ten times per seed. After "
                    + "each restart, the store must contain every commit that it acknowledged. Maven downloads a "
                    + "store on first use.",
            ""
        },
        footer = {"", "Exit codes: 0 no data was lost, 1 data was lost, 2 usage error or failed download."})
public final class PowerLossCommand extends BaseCommand implements Callable<Integer> {
    /** Lists the stores in the help. */
    static final class StoreNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(EmbeddedStore.values())
                    .map(EmbeddedStore::text)
                    .iterator();
        }
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "STORE",
            completionCandidates = StoreNames.class,
            description = "The store to test: ${COMPLETION-CANDIDATES} (default: all).")
    private @Nullable String store;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "The maximum number of seeds (default: ${DEFAULT-VALUE}).")
    private long seeds = 20;

    @Option(names = "--from", paramLabel = "SEED", description = "The first seed (default: ${DEFAULT-VALUE}).")
    private long from = 1;

    @Option(names = "--seed", paramLabel = "SEED", description = "Run only this seed.")
    private @Nullable Long seed;

    @Option(
            names = "--keep-going",
            description = "Continue after a seed loses data, and count how often each kind of data loss occurs.")
    private boolean keepGoing;

    @Option(
            names = "--filesystem",
            paramLabel = "ext4|xfs|strict",
            description = "The disk model (default: each seed chooses ext4 or xfs).")
    private @Nullable String filesystem;

    @Override
    public Integer call() throws IOException {
        boolean isLost = false;
        DiskModel model = diskModel();
        for (EmbeddedStore each : stores()) {
            PrintWriter out = out();
            PowerLoss runs = new PowerLoss(each);
            out.println(each.title() + ", " + each.setting() + ": " + each.promise());
            long first = seed == null ? from : seed;
            long last = seed == null ? from + seeds - 1 : seed;
            ProgressLine progress = new ProgressLine(last - first + 1, err());
            String arguments = each.text() + (model == null ? "" : " --filesystem " + model.label());
            LostSeeds lost = new LostSeeds(arguments, number -> loss(runs.play(number, model, new Trace())), progress);
            isLost |= !lost.run(first, last, keepGoing, out);
        }
        return isLost ? 1 : 0;
    }

    /** Returns the violation of a seed, with the name of its file system. */
    private static @Nullable Violation loss(PowerLoss.Result result) {
        Violation found = result.violation();
        return found == null
                ? null
                : new Violation(
                        found.check(), found.at(), "on " + result.diskModel().label() + ": " + found.detail());
    }

    private @Nullable DiskModel diskModel() {
        try {
            return filesystem == null ? null : DiskModel.parse(filesystem);
        } catch (IllegalArgumentException e) {
            throw new UsageException("--filesystem: " + e.getMessage());
        }
    }

    private List<EmbeddedStore> stores() {
        Arguments.require(seeds > 0, "--seeds must be at least 1, not " + seeds);
        String name = store;
        return name == null
                ? List.of(EmbeddedStore.values())
                : List.of(Arguments.valid(() -> EmbeddedStore.named(name)));
    }
}
