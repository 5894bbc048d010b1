package dev.ariadne.scenarios.cli.check;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenWriter;
import dev.ariadne.checker.history.JsonLinesWriter;
import dev.ariadne.checker.history.PorcupineWriter;
import dev.ariadne.checker.history.Recording;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.raft.storage.FileErrors;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ariadne convert}: writes a history in another checker's format. */
@Command(
        name = "convert",
        mixinStandardHelpOptions = true,
        description = {
            "Converts a recorded history to the format of another checker, and writes it to standard output.",
            "The formats are EDN (for Jepsen, Knossos and Elle), JSON lines, and porcupine's log format for put, append"
                    + " and get operations. Nemesis events are omitted.",
            "Knossos ignores a read of nil, so a read of a missing register becomes cas [nil nil]. Check the result with"
                    + " the model cas-register.",
            ""
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {"0:the history was written", "2:usage error, or the history cannot be read or converted"})
public final class ConvertCommand extends BaseCommand implements Callable<Integer> {
    enum Notation {
        edn,
        json,
        porcupine
    }

    @Parameters(paramLabel = "FILE", description = "The history file. Use - for standard input.")
    @FileUse(Role.READS)
    private String file = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "NOTATION",
            description = "The output format: edn, json or porcupine.")
    private Notation to = Notation.edn;

    @Option(
            names = "--independent",
            description = "Treat each operation's value as a pair [key value], where every key is an independent"
                    + " object.")
    private boolean independent;

    @Mixin
    private HistoryInput input = new HistoryInput();

    @Override
    public Integer call() throws IOException {
        String name = HistoryInput.name(file);
        try {
            boolean keyed = independent || to == Notation.porcupine;
            Recording recording = HistoryInput.read(file, input.options().independent(keyed));
            recording.remarks().forEach(err()::println);
            History history = recording.history();
            PrintWriter out = out();
            switch (to) {
                case edn -> JepsenWriter.write(history.withClientsRenumbered(), out);
                case json -> JsonLinesWriter.write(history, out);
                case porcupine -> PorcupineWriter.write(history, out);
            }
            if (out.checkError() || System.out.checkError()) {
                throw new UsageException("standard output: cannot be written");
            }
            return 0;
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            throw new UsageException(name + ": " + FileErrors.reason(e));
        } catch (OutOfMemoryError e) {
            throw new UsageException(CheckCommand.tooMuch(name));
        }
    }
}
