package dev.ariadne.kvstore.cli;

import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.host.Access;
import dev.ariadne.kvstore.host.BackupCall;
import dev.ariadne.kvstore.host.BackupFile;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.storage.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a consistent backup of a running cluster to a file. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = {
            "Writes a consistent backup of a running cluster to a file.",
            "",
            "The backup contains every write that was acknowledged before it began. The backup is written under a"
                    + " temporary name, and is renamed only after it has been verified. Use 'restore' to start a new"
                    + " cluster from the backup.",
            ""
        },
        footer = {"", "Exit codes: 0 written and verified, 1 the backup failed, 2 usage error."})
public class BackupCommand extends BaseCommand implements Callable<Integer>, FileArgument.Implied {
    private static final String HTTPS = "https://";

    @Parameters(paramLabel = "FILE", description = "Backup file to create. It must not exist.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    @FileUse(Role.WRITES_FILE)
    private Path file;

    @Option(
            names = "--from",
            defaultValue = "http://127.0.0.1:9121",
            description = "Client address of any node. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String from;

    @Option(names = "--ca", description = "CA certificate (PEM) that signs the nodes' certificates. Enables HTTPS.")
    @FileUse(Role.READS)
    private @Nullable Path authority;

    @Option(names = "--token-file", description = "File whose first line is an administrator's token.")
    @FileUse(Role.READS)
    private @Nullable Path tokens;

    @Override
    public List<FileArgument> impliedFiles() {
        return List.of(FileArgument.of("the temporary file", Path.of(file + ".tmp"), Role.WRITES_FILE));
    }

    @Override
    public Integer call() {
        Address node;
        try {
            boolean isTls = from.startsWith(HTTPS);
            if (isTls && authority == null) {
                throw new UsageException("an https address in --from needs --ca, the CA certificate of the nodes");
            }
            node = Address.parse(isTls ? from.substring(HTTPS.length()) : from);
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        try {
            BackupFile backup =
                    BackupCall.to(node, Access.of(authority, tokens)).into(file);
            out().println(file + ": keys " + backup.keys() + ", revision "
                    + backup.snapshot().index());
            return CommandLine.ExitCode.OK;
        } catch (IOException e) {
            return complain(FileErrors.line(e), CommandLine.ExitCode.SOFTWARE);
        }
    }
}
