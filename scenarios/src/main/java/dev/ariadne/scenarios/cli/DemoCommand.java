package dev.ariadne.scenarios.cli;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.checker.history.JepsenWriter;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.live.Demo;
import dev.ariadne.scenarios.live.DemoServer;
import dev.ariadne.scenarios.live.DemoTerminal;
import dev.ariadne.scenarios.live.LiveCluster;
import dev.ariadne.sim.nemesis.PlanText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts a local cluster of the key-value store, with a web page to inject faults. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = {
            "Starts a local cluster of the key-value store, with a web page for injecting faults.",
            "",
            "Each node is a separate process with its own sockets and data directory. Clients read and "
                    + "write continuously, and their history is checked for linearizability as it grows. Use the "
                    + "page to put and get keys, to watch the logs, and "
                    + "to kill, pause, isolate, add and remove nodes. With --no-page, type commands instead: "
                    + "kill N|all, restart N|all, pause N, resume N, cut N,M, heal, add, remove N, "
                    + "put N KEY VALUE, get N KEY, load on|off, stale on|off, tour. Ctrl-C stops the cluster.",
            "",
            "To see the checker find a violation, turn on stale reads and cut off a node. That violation is "
                    + "expected, and does not change the exit code.",
            ""
        },
        footerHeading = "%nExit codes:%n",
        footer = {
            "  0 the history is linearizable (after --tour --no-page);",
            "  1 the history is not linearizable, or the tour ended early;",
            "  2 usage error, or the cluster cannot run on this computer."
        })
public class DemoCommand extends BaseCommand implements Callable<Integer> {
    private static final int NODES_MAX = 7;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of nodes, from 1 to 7. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Keep the nodes' data in this directory, and resume from it. Default: a temporary directory.")
    @FileUse(Role.WRITES_FOLDER)
    private @Nullable Path data;

    @Option(
            names = "--tour",
            description = "Run a scripted sequence of faults: kill the leader, isolate the leader, kill all nodes.")
    private boolean tour;

    @Option(
            names = "--no-page",
            description = "Use the terminal instead of a web page. With --tour, exit after the tour.")
    private boolean noPage;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "0",
            description = "Loopback port of the web page. Default: any free port.")
    private int port;

    @Option(
            names = "--export",
            paramLabel = "DIR",
            description = "On exit, write history.edn and faults.plan to this directory, for 'check' and 'replay "
                    + "--plan'.")
    @FileUse(Role.WRITES_FOLDER)
    private @Nullable Path export;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Arguments.require(
                nodes >= 1 && nodes <= NODES_MAX, "--nodes must be between 1 and " + NODES_MAX + ", not " + nodes);
        Path directory = data == null ? Files.createTempDirectory("ariadne-demo-") : data;
        try {
            LiveCluster cluster = new LiveCluster(directory, nodes);
            Demo demo = new Demo(cluster);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(demo, directory), "demo-end"));
            return run(cluster, demo);
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    private int run(LiveCluster cluster, Demo demo) throws IOException, InterruptedException {
        PrintWriter out = out();
        demo.start();
        explain(cluster, out);
        if (noPage) {
            DemoTerminal.open(demo, System.in, out);
        } else {
            DemoServer server = new DemoServer(demo, port);
            out.println();
            out.println("  " + server.url() + "   ← open this in a browser; Ctrl-C here stops the cluster");
        }
        if (tour) {
            demo.act("tour");
            if (noPage) {
                demo.awaitTour();
                return demo.isTourComplete() && demo.isLinearizable() ? 0 : 1;
            }
        }
        demo.awaitEnd();
        return demo.isLinearizable() ? 0 : 1;
    }

    private static void explain(LiveCluster cluster, PrintWriter out) {
        List<String> urls = cluster.servers().values().stream()
                .map(address -> "http://" + address)
                .toList();
        String first = urls.get(0);
        String last = urls.get(urls.size() - 1);
        out.println(urls.size() + " nodes are running: " + String.join(" ", urls));
        out.println("  curl -L " + first + "/my-key -XPUT -d hello");
        out.println("  curl -L " + last + "/my-key");
        out.println("  curl '" + first + "/v1/kv/%2Fmy-key?expect=hello' -XPUT -d world");
        out.println("  curl " + first + "/v1/status");
    }

    private void stop(Demo demo, Path directory) {
        try {
            demo.close();
            if (export != null) {
                Files.createDirectories(export);
                Files.writeString(export.resolve("history.edn"), JepsenWriter.print(demo.history()));
                Files.writeString(export.resolve("faults.plan"), PlanText.write(demo.plan()));
            }
            if (data == null) {
                MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } catch (IOException e) {
            warn("during shutdown: " + e.getMessage());
        }
    }
}
