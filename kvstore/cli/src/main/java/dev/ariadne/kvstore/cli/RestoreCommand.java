package dev.ariadne.kvstore.cli;

import dev.ariadne.kvstore.cli.FileUse.Role;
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
public class RestoreCommand extends BaseCommand implements Callable<Integer>, FileArgument.Implied {
    @Parameters(
            paramLabel = "FILE",
            description = "Backup file, or the data directory of a stopped node. It is not modified.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    @FileUse(Role.READS)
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
    @FileUse(Role.MAINTAINS)
    private @Nullable Path data;

    @Option(
            names = "--name",
            defaultValue = "",
            description =
                    "Name that identifies this restore, such as its date and time. It is required for a cluster of several"
                            + " nodes. Use a new name for each restore, and the same name on all nodes.")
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
            description =
                    "The --sessions setting of the source node. It is needed only for a data directory that does not"
                            + " record this setting.")
    private @Nullable Integer sessions;

    @Override
    public List<FileArgument> impliedFiles() {
        return data == null ? List.of(FileArgument.of("--data", directory(), Role.MAINTAINS)) : List.of();
    }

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
        if (addresses.size() > 1 && name.isBlank()) {
            throw new UsageException(
                    "a restore to several nodes needs --name, because two restores of one backup would otherwise issue the"
                            + " same revisions; pass the same new name on all nodes");
        }
        if (data == null) {
            warnOfIgnoredDirectory();
        }
        Path directory = directory();
        try {
            Backup backup = read();
            long revision = backup.restore(id, addresses, name, after, directory);
            out().println("node " + id + " is restored in " + directory + ": keys "
                    + backup.state().map().size() + ", revision "
                    + revision);
            if (after > 0 && after <= backup.snapshot().index()) {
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

    private Path directory() {
        return data == null ? Path.of("ariadne-" + id) : data;
    }

    private Backup read() throws IOException {
        if (!Files.isDirectory(file)) {
            return Backup.read(file);
        }
        return sessions == null ? Backup.ofNode(file) : Backup.ofNode(file, sessions);
    }

    /** A node that reads one of these variables might not find the restored directory. */
    private void warnOfIgnoredDirectory() {
        Stream.of("ARIADNE_DATA", "ARIADNE_CONFIG")
                .filter(System.getenv()::containsKey)
                .findFirst()
                .ifPresent(variable -> warn("restore does not read " + variable + ", and uses the default of --data"
                        + "; if the node has another value, restore again with --data"));
    }
}
