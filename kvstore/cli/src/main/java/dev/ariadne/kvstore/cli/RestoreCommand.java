package dev.ariadne.kvstore.cli;

import dev.ariadne.kvstore.host.Backup;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.storage.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates the data directory for one node of a new cluster from a backup. */
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        description = {
            "Creates the data directory for one node of a new cluster from a backup.",
            "",
            "The source may also be the data directory of a stopped node. Restore from such a directory when a majority"
                    + " of the nodes is permanently lost.",
            "",
            "Run the command once for each node, with the same FILE, --cluster and --name. Then start the nodes with"
                    + " that --cluster. New revisions and session IDs start far above those of the original cluster.",
            ""
        },
        footer = {"", "Exit codes: 0 restored, 1 corrupt backup or unusable directory, 2 usage error."})
public class RestoreCommand extends BaseCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "FILE",
            description = "Backup file, or the data directory of a stopped node. It is not modified.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path file;

    @Option(
            names = "--cluster",
            required = true,
            split = ",",
            description = "Comma-separated peer addresses of all nodes of the new cluster.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private List<String> cluster;

    @Option(
            names = "--id",
            required = true,
            description = "ID of this node: its position in --cluster, counting from 1.")
    private int id;

    @Option(
            names = "--data",
            description = "Data directory to create. It must be empty or missing. Default: ariadne-ID.")
    private @Nullable Path data;

    @Option(
            names = "--name",
            defaultValue = "",
            description = "Name that identifies this restore. Use a new name each time you restore the same backup to "
                    + "the same addresses.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String name;

    @Option(
            names = "--after",
            paramLabel = "REVISION",
            description = "Any revision that the cluster to replace has issued. New revisions then exceed all of its"
                    + " revisions. Use it on all nodes if FILE does not come from that cluster.")
    private long after;

    @Option(
            names = "--sessions",
            defaultValue = "10000",
            description = "The --sessions setting of the source node, if FILE is a data directory. A backup file"
                    + " already records this setting. Default: ${DEFAULT-VALUE}.")
    private int sessions;

    @Override
    public Integer call() {
        List<Address> addresses;
        try {
            addresses = cluster.stream().map(Address::parse).toList();
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        if (id < 1 || id > addresses.size()) {
            throw new UsageException(
                    "--id " + id + " is out of range: --cluster has " + addresses.size() + " addresses");
        }
        warnOfIgnoredVariable("--data", "ARIADNE_DATA");
        if (Files.isDirectory(file)) {
            warnOfIgnoredVariable("--sessions", "ARIADNE_SESSIONS");
        }
        Path directory = data == null ? Path.of("ariadne-" + id) : data;
        try {
            Backup backup = Files.isDirectory(file) ? Backup.ofNode(file, sessions) : Backup.read(file);
            long revision = backup.restore(id, addresses, name, after, directory);
            out().println("node " + id + " is restored in " + directory + ": keys "
                    + backup.state().map().size() + ", revision "
                    + revision);
            if (addresses.size() > 1 && name.isEmpty() && after == 0) {
                warn("if this backup has been restored to these addresses before, revisions will repeat;"
                        + " in that case, restore all nodes again with a new --name");
            } else if (after > 0 && after <= backup.snapshot().index()) {
                warn("--after " + after + " is not newer than " + file
                        + ", so fencing tokens can decrease if you replace an earlier restore;"
                        + " in that case, restore all nodes again with the revision of a write to that cluster");
            }
            return CommandLine.ExitCode.OK;
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return complain(FileErrors.line(e), CommandLine.ExitCode.SOFTWARE);
        }
    }

    /** A node that reads the variable would not find the restored directory, or would have another session limit. */
    private void warnOfIgnoredVariable(String option, String variable) {
        if (!spec.commandLine().getParseResult().hasMatchedOption(option)) {
            Stream.of(variable, "ARIADNE_CONFIG")
                    .filter(System.getenv()::containsKey)
                    .findFirst()
                    .ifPresent(name -> warn("restore does not read " + name + ", and uses the default of " + option
                            + "; if the node has another value, restore again with " + option));
        }
    }
}
