package dev.ariadne.raft.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.ariadne.raft.storage.Directories;
import dev.ariadne.raft.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file that keeps a node from restarting with data that it has found to be wrong. The file contains the reason. */
enum StopMarker {
    RIVAL_CLUSTER(".rival-cluster"),
    DIVERGED(".diverged");

    private final String fileName;

    StopMarker(String fileName) {
        this.fileName = fileName;
    }

    /** @throws IOException if the directory has a marker */
    static void requireNone(Path directory) throws IOException {
        for (StopMarker marker : values()) {
            Path file = directory.resolve(marker.fileName);
            if (Files.exists(file)) {
                String reason = new String(Files.readAllBytes(file), UTF_8).strip();
                throw new IOException(directory + " must not be used, because " + file + " reports: "
                        + (reason.isEmpty() ? "its data is wrong, so replace the node" : reason));
            }
        }
    }

    /** Deletes the findings about an earlier log from a directory that is about to be formatted. */
    static void deleteAll(Path directory) throws IOException {
        for (StopMarker marker : values()) {
            Files.deleteIfExists(directory.resolve(marker.fileName));
        }
    }

    /** Writes the marker. On a full disk, an empty file may remain, which has the same effect. */
    void write(Path directory, String reason) throws IOException {
        PrivateFiles.write(directory.resolve(fileName), UTF_8.encode(reason + "\n"), CREATE, WRITE, SYNC);
        Directories.sync(directory);
    }
}
