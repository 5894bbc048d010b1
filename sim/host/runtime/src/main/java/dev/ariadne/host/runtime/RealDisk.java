package dev.ariadne.host.runtime;

import dev.ariadne.host.Disk;
import dev.ariadne.host.DiskFile;
import dev.ariadne.host.DiskFullException;
import dev.ariadne.raft.storage.Directories;
import dev.ariadne.raft.storage.FileDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Gives the Raft library's {@link FileDisk} the exceptions and the truncation of the simulated disk. */
final class RealDisk implements Disk, Closeable {
    /** The folder with the boot counter, which the program does not see. */
    private static final String BOOTS = ".boots";

    private final Path directory;
    private final FileDisk files;

    RealDisk(Path directory) throws IOException {
        this.directory = directory;
        files = FileDisk.openWithoutPreallocation(directory);
    }

    /** Durably counts a boot, and returns its number. The counter is the name of an empty file, so one rename changes it atomically. */
    int countBoot(int id) throws IOException {
        String prefix = "process-" + id + "-boot-";
        try (FileDisk boots = FileDisk.open(directory.resolve(BOOTS))) {
            if (boots.list().isEmpty()) {
                // An earlier process may have created these folders, and crashed before it had synced their names.
                Directories.sync(directory.toAbsolutePath().resolve(".."));
                files.syncDirectory();
                boots.create(prefix + 0).close();
            }
            String last = boots.list().get(0);
            if (!last.matches(prefix + "\\d{1,9}")) {
                throw new IOException("process " + id + " cannot use " + directory + ", which belongs to " + last);
            }
            int number = Integer.parseInt(last.substring(prefix.length())) + 1;
            boots.rename(last, prefix + number);
            boots.syncDirectory();
            return number;
        }
    }

    @Override
    public DiskFile create(String name) throws IOException {
        try {
            return new RealFile(files.create(name));
        } catch (IOException e) {
            throw translate(e);
        }
    }

    @Override
    public DiskFile open(String name) throws IOException {
        try {
            return new RealFile(files.open(name));
        } catch (IOException e) {
            throw translate(e);
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        try {
            files.rename(from, to);
        } catch (IOException e) {
            throw translate(e);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        try {
            files.delete(name);
        } catch (IOException e) {
            throw translate(e);
        }
    }

    @Override
    public List<String> list() throws IOException {
        return files.list();
    }

    @Override
    public void syncDirectory() throws IOException {
        files.syncDirectory();
    }

    @Override
    public void close() throws IOException {
        files.closeWithFiles();
    }

    private static IOException translate(IOException error) {
        if (error instanceof dev.ariadne.raft.storage.DiskFullException) {
            return new DiskFullException(String.valueOf(error.getMessage()));
        }
        return error.getCause() instanceof IOException cause
                        && (cause instanceof NoSuchFileException || cause instanceof FileAlreadyExistsException)
                ? cause
                : error;
    }

    private record RealFile(dev.ariadne.raft.storage.Disk.DiskFile file) implements DiskFile {
        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            return file.read(position, into);
        }

        @Override
        public int write(long position, ByteBuffer from) throws IOException {
            try {
                return file.write(position, from);
            } catch (IOException e) {
                throw translate(e);
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            if (size > file.size()) {
                write(size - 1, ByteBuffer.allocate(1));
            } else {
                file.truncate(size);
            }
        }

        @Override
        public void sync() throws IOException {
            file.sync();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
