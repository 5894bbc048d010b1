package dev.ariadne.kvstore.cli;

import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.host.BackupFile;
import dev.ariadne.raft.storage.FileErrors;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Inspects a snapshot or a backup. Both have the same format. */
@Command(
        name = "snapshot",
        mixinStandardHelpOptions = true,
        description = {"Inspects a snapshot or a backup. Both have the same format.", ""},
        footer = {"", "Exit codes: 0 intact, 1 corrupt, 2 usage error or missing file."})
public class SnapshotCommand extends BaseCommand implements Runnable {
    /** Longest part of a key or value that is shown. */
    private static final int SHOWN_MAX = 60;

    @Override
    public void run() {
        spec.commandLine().usage(out());
    }

    @Command(name = "dump", description = "Verifies a snapshot or backup file, and prints its keys and sessions.")
    int dump(@FileUse(Role.READS) @Parameters(paramLabel = "FILE", description = "The snapshot or backup.") Path file) {
        try {
            print(BackupFile.verify(file));
            return CommandLine.ExitCode.OK;
        } catch (IOException e) {
            return complain(
                    FileErrors.line(e),
                    file.toFile().isFile() ? CommandLine.ExitCode.SOFTWARE : CommandLine.ExitCode.USAGE);
        }
    }

    private void print(BackupFile backup) throws IOException {
        PrintWriter out = out();
        out.println("cluster " + backup.clusterId() + ", up to entry "
                + backup.snapshot().last() + ", members "
                + backup.snapshot().configuration().members() + " at "
                + backup.snapshot().addresses());
        out.println(
                "keys " + backup.keys() + ", sessions " + backup.sessions() + " of at most " + backup.sessionsMax());
        backup.forEach(
                (key, stored) -> {
                    if (!out.checkError()) { // Stop once the reader has closed the pipe.
                        out.println("key " + shown(key.toString()) + "  revision " + stored.revision() + "  value "
                                + shown(stored.value().toString()) + "  ("
                                + stored.value().length() + " bytes)");
                    }
                },
                (id, session) -> {
                    if (!out.checkError()) {
                        out.println("session " + id + "  last used at " + session.lastUse() + "  sequence "
                                + session.sequence() + "  "
                                + shown(session.result().toString()));
                    }
                });
    }

    private static String shown(String text) {
        return text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "…" : text;
    }
}
