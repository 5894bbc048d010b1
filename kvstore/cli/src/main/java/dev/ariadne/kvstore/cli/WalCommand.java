package dev.ariadne.kvstore.cli;

import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.command.Command.InSession;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.host.CommittedMark;
import dev.ariadne.raft.host.ReadOnlyDirectory;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.storage.CorruptException;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.LogFrames;
import dev.ariadne.raft.storage.Recovered;
import dev.ariadne.raft.storage.SnapshotFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Inspects the write-ahead log of a stopped node, without changing it. */
@Command(
        name = "wal",
        mixinStandardHelpOptions = true,
        description = {"Inspects the write-ahead log of a stopped node, without changing it.", ""},
        footer = {"", "Exit codes: 0 intact, 1 corrupt, 2 usage error or unreadable directory."})
public class WalCommand extends BaseCommand implements Runnable {
    /** Longest part of a command that is shown. */
    private static final int SHOWN_MAX = 120;

    @Override
    public void run() {
        spec.commandLine().usage(out());
    }

    @Command(name = "dump", description = "Prints every frame of the log: file, offset, hard state and entries.")
    int dump(
            @FileUse(Role.READS) @Parameters(paramLabel = "DIR", description = "Data directory of the node.")
                    Path directory) {
        PrintWriter out = out();
        try (ReadOnlyDirectory disk = ReadOnlyDirectory.ofStoppedNode(directory)) {
            LogFrames.walk(disk, found -> print(out, found));
            Recovered.inspect(disk); // Distinguishes corruption from a tail that was torn by a power failure.
            return CommandLine.ExitCode.OK;
        } catch (CorruptException e) {
            return complain(FileErrors.line(e), CommandLine.ExitCode.SOFTWARE);
        } catch (IOException e) {
            return complain(FileErrors.line(e), CommandLine.ExitCode.USAGE);
        }
    }

    @Command(
            name = "verify",
            description = "Reads the log and snapshots in the same way as a node at startup, and reports the first"
                    + " corruption.")
    int verify(
            @FileUse(Role.READS) @Parameters(paramLabel = "DIR", description = "Data directory of the node.")
                    Path directory) {
        try (ReadOnlyDirectory disk = ReadOnlyDirectory.ofStoppedNode(directory)) {
            Image image = Recovered.inspect(disk);
            int snapshots = 0;
            for (String name : disk.list()) {
                if (name.startsWith("snapshot-") && !name.contains(".")) {
                    verify(disk, name, image);
                    snapshots++;
                }
            }
            long committed = CommittedMark.read(directory, image.identity());
            if (image.last().index() < committed) {
                return complain(
                        "the last records of the log are missing: it ends at entry " + image.last()
                                + ", but entries up to " + committed + " were committed",
                        CommandLine.ExitCode.SOFTWARE);
            }
            out().println("intact: " + image.identity() + ", " + text(image.hardState()) + ", entries after "
                    + image.before() + " to " + image.last() + ", snapshots " + snapshots + ", the newest to "
                    + image.snapshot().last());
            return CommandLine.ExitCode.OK;
        } catch (CorruptException e) {
            return complain(FileErrors.line(e), CommandLine.ExitCode.SOFTWARE);
        } catch (IOException e) {
            return complain(FileErrors.line(e), CommandLine.ExitCode.USAGE);
        }
    }

    private static void verify(ReadOnlyDirectory disk, String name, Image image) throws IOException {
        try (SnapshotFile file = SnapshotFile.openAny(disk, name)) {
            file.verify();
            if (file.clusterId() != image.identity().clusterId()) {
                throw new IOException(name + " belongs to cluster " + file.clusterId() + ", the log to "
                        + image.identity().clusterId());
            }
        }
    }

    private static void print(PrintWriter out, LogFrames.Found found) {
        String place = found.file() + " @" + found.offset() + "  ";
        if (found instanceof LogFrames.Header header) {
            out.println(place + "segment of " + header.identity() + (header.isReset() ? ", goes on" : ", begins")
                    + " after entry " + header.before() + "  " + text(header.state()));
        } else if (found instanceof LogFrames.Frame frame) {
            out.println(
                    place + text(frame.state()) + ", entries " + frame.entries().size());
            frame.entries().forEach(entry -> out.println("    " + entry.id() + "  " + text(entry)));
        } else if (found instanceof LogFrames.Unreadable rest) {
            out.println(place + rest.reason() + " in the last " + rest.bytes() + " bytes");
        } else {
            throw new AssertionError(found);
        }
    }

    private static String text(HardState state) {
        return "term " + state.term() + ", vote " + (state.vote() == null ? "-" : state.vote()) + ", commit "
                + state.commit();
    }

    private static String text(Entry entry) {
        if (entry.change() != null) {
            return "members: " + entry.change();
        } else if (entry.data().isEmpty()) {
            return "empty";
        }
        String command;
        try {
            var decoded = KvCodec.decodeCommand(entry.data());
            command = decoded instanceof InSession in
                    ? "session " + in.session() + " sequence " + in.sequence() + "  " + in.update()
                    : decoded.toString();
        } catch (CodecException e) {
            command = "not a command: " + e.getMessage();
        }
        return (command.length() > SHOWN_MAX ? command.substring(0, SHOWN_MAX) + "…" : command) + "  ("
                + entry.data().length() + " bytes)";
    }
}
