package dev.ariadne.raft.wiring;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.ReadOnlyDirectory;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.CorruptException;
import dev.ariadne.raft.storage.Directories;
import dev.ariadne.raft.storage.Disk;
import dev.ariadne.raft.storage.FileDisk;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.PrivateFiles;
import dev.ariadne.raft.storage.Recovered;
import dev.ariadne.raft.storage.Restoration;
import dev.ariadne.raft.storage.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Writes, reads and restores backups, for any state machine. A backup has the format of a snapshot file. */
public final class BackupFiles {
    /** Writes the contents of a backup into an empty temporary file. Replacing that file would lose its permissions. */
    public interface Writer {
        void write(Path temporary) throws IOException;
    }

    /** Reads a backup whose checksums have been verified. */
    public interface Reader<T> {
        T read(SnapshotFile contents) throws IOException, CodecException;
    }

    /** Reads the snapshot and the log of a stopped node. */
    public interface DirectoryReader<T> {
        T read(Disk disk, Image image) throws IOException;
    }

    /**
     * Identifies the contents of a backup.
     *
     * @param clusterId the ID of the cluster that the backup was taken from
     * @param digest a hash of the state
     */
    public record Origin(long clusterId, Snapshot snapshot, long digest) {}

    private BackupFiles() {}

    /**
     * Creates a private file that appears under its final name only when it is complete and synced.
     *
     * @throws IOException if the file already exists
     */
    public static void create(Path file, Writer writer) throws IOException {
        if (Files.exists(file)) {
            throw new IOException(file + " already exists");
        }
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            Files.deleteIfExists(temporary);
            PrivateFiles.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)
                    .close();
            writer.write(temporary);
            try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            Directories.sync(parent(file));
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** @throws IOException with a one-line message that locates the corruption, if the file is invalid */
    public static <T> T read(Path file, Reader<T> reader) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(file + ": there is no such file");
        }
        try (ReadOnlyDirectory directory = ReadOnlyDirectory.of(parent(file));
                SnapshotFile contents = SnapshotFile.openAny(directory, String.valueOf(file.getFileName()))) {
            contents.verify();
            return reader.read(contents);
        } catch (CodecException | UncheckedIOException e) {
            throw new IOException(file + " is not a valid backup: " + e.getMessage(), e);
        }
    }

    /** @throws IOException with a one-line message if the directory cannot be used */
    public static <T> T readStoppedNode(Path directory, DirectoryReader<T> reader) throws IOException {
        try (ReadOnlyDirectory disk = ReadOnlyDirectory.ofStoppedNode(directory)) {
            Image image = Recovered.inspect(disk);
            if (image.last().index() == 0) {
                throw new IOException(directory + " belongs to a node that has not joined a cluster yet");
            }
            return reader.read(disk, image);
        } catch (CorruptException e) {
            throw new IOException(directory + " is damaged: " + e.getMessage(), e);
        } catch (IllegalStateException | UncheckedIOException e) {
            throw new IOException(directory + " cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Formats the data directory of one initial member of a new cluster.
     *
     * @param pieces returns the state, given the index after which the new log starts
     * @param cluster the peer addresses of the new cluster's nodes, in the order of their IDs
     * @param name distinguishes the new cluster from another one that was restored from this backup with the same
     *     addresses. It may be empty only for a cluster of one node.
     * @param after an index of the cluster to replace, or zero; see {@link Restoration}
     * @return the index after which the new log starts
     * @throws IOException with a one-line message if formatting fails or the directory is not empty
     */
    public static long restore(
            Origin origin,
            LongFunction<Iterator<Bytes>> pieces,
            int id,
            List<Address> cluster,
            String name,
            long after,
            Path directory)
            throws IOException {
        checkArgument(
                cluster.size() == 1 || !name.isBlank(),
                "a restore to several members needs a cluster name, because two restores of one backup would otherwise issue the same indexes;"
                        + " pass the same new name on all members");
        Snapshot old = origin.snapshot();
        SecureRandom random = new SecureRandom();
        EntryId start = cluster.size() == 1
                ? Restoration.beginningOfSoleMember(
                        old.last(), after, 1_000 * System.currentTimeMillis(), random.nextLong())
                : Restoration.beginning(old.last(), after, hash(origin, cluster, name, after));
        Snapshot beginning = new Snapshot(
                start,
                Configuration.of(LongStream.rangeClosed(1, cluster.size()).toArray()),
                new AddressBook(
                        HostConfig.firstMembers(cluster).contacts(),
                        old.addresses().format()));
        long incarnation = random.nextLong() & Long.MAX_VALUE;
        // The cluster ID depends on the start, so that nodes whose logs start differently reject each other.
        Identity self = new Identity(hash(origin, cluster, name, start.index()), NodeId.of(id), incarnation);
        try (FileDisk disk = FileDisk.open(directory)) {
            Bootstrap.restore(disk, self, beginning, pieces.apply(start.index()));
        }
        return start.index();
    }

    /** Derives a number that is the same on all nodes that restore this backup with these arguments. */
    private static long hash(Origin origin, List<Address> cluster, String name, long index) {
        return Hashing.sha256()
                .newHasher()
                .putLong(origin.clusterId())
                .putLong(origin.snapshot().last().term())
                .putLong(origin.snapshot().index())
                .putLong(origin.digest())
                .putLong(index)
                .putString(cluster.toString(), StandardCharsets.UTF_8)
                .putString(name, StandardCharsets.UTF_8)
                .hash()
                .asLong();
    }

    private static Path parent(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        if (parent == null) {
            throw new IllegalArgumentException(file + " is not a file");
        }
        return parent;
    }
}
