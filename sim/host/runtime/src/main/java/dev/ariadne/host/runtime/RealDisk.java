package dev.ariadne.host.runtime;

import dev.ariadne.host.Disk;
import dev.ariadne.host.DiskFile;
import dev.ariadne.host.DiskFullException;
import dev.ariadne.host.HostContract;
import dev.ariadne.raft.storage.Directories;
import dev.ariadne.raft.storage.FileDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives the Raft library's {@link FileDisk} the checks, the exceptions and the truncation of the simulated disk.
 *
 * <p>Writes and syncs of an open file still succeed after another program has deleted it, although a restart would not find the data. This disk
 * therefore checks its directory and the file after each sync, and stops the process if either is lost.
 */
final class RealDisk implements Disk, Closeable {
    /** The folder with the boot counter, which the program does not see. */
    private static final String BOOTS = ".boots";

    /** The file that {@link FileDisk} keeps open and locked. It identifies the directory. */
    private static final String LOCK = ".lock";

    private final Path directory;
    private final StopSignal stop;
    private final BooleanSupplier mayBlock;
    private final FileDisk files;
    private final FileIdentity lock;
    private final NavigableSet<String> names = new TreeSet<>();
    private final List<RealFile> openFiles = new ArrayList<>();
    private volatile boolean isClosed;

    /** @param mayBlock returns whether the current thread may use the disk */
    RealDisk(Path directory, StopSignal stop, BooleanSupplier mayBlock) throws IOException {
        this.directory = directory;
        this.stop = stop;
        this.mayBlock = mayBlock;
        files = FileDisk.openWithoutPreallocation(directory);
        try {
            lock = FileIdentity.of(directory.resolve(LOCK));
            names.addAll(files.list());
        } catch (IOException | RuntimeException e) {
            files.close();
            throw e;
        }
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
                String owner = last.replaceFirst("^process-(-?\\d+)-boot-\\d+$", "process $1");
                throw new IOException("process " + id + " cannot use " + directory + ", which belongs to " + owner
                        + ": give each ID its own directory");
            }
            int number = Integer.parseInt(last.substring(prefix.length())) + 1;
            boots.rename(last, prefix + number);
            boots.syncDirectory();
            return number;
        }
    }

    @Override
    public DiskFile create(String name) throws IOException {
        checkCall(name);
        try {
            return opened(name, files.create(name));
        } catch (IOException e) {
            throw translate(e);
        }
    }

    @Override
    public DiskFile open(String name) throws IOException {
        checkCall(name);
        try {
            return opened(name, files.open(name));
        } catch (IOException e) {
            throw translate(e);
        }
    }

    private DiskFile opened(String name, dev.ariadne.raft.storage.Disk.DiskFile file) throws IOException {
        names.add(name);
        try {
            RealFile opened = new RealFile(name, file);
            synchronized (openFiles) {
                openFiles.add(opened);
            }
            return opened;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        checkCall(from, to);
        try {
            files.rename(from, to);
        } catch (IOException e) {
            throw translate(e);
        }
        if (!from.equals(to)) {
            changeName(to, null);
            changeName(from, to);
            names.add(to);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        checkCall(name);
        try {
            files.delete(name);
        } catch (IOException e) {
            throw translate(e);
        }
        changeName(name, null);
    }

    private void changeName(String from, @Nullable String to) {
        names.remove(from);
        synchronized (openFiles) {
            for (RealFile file : openFiles) {
                if (from.equals(file.name)) {
                    file.name = to;
                }
            }
        }
    }

    @Override
    public List<String> list() throws IOException {
        checkCall();
        return files.list();
    }

    @Override
    public void syncDirectory() throws IOException {
        checkCall();
        files.syncDirectory();
        checkDirectory();
    }

    /** Checks a call that uses the path of the directory, which another process may own by now. */
    private void checkCall(String... arguments) throws IOException {
        for (String name : arguments) {
            HostContract.checkFileName(name, names);
        }
        HostContract.checkMayBlock(mayBlock.getAsBoolean());
        if (isClosed) {
            throw new IOException("cannot use " + directory + ": the process has stopped");
        }
        checkDirectory();
    }

    private void checkDirectory() throws IOException {
        if (!lock.isAt(directory.resolve(LOCK))) {
            throw stopForLoss("its directory " + directory);
        }
    }

    /** Stops the process if the directory is lost. Any thread may call this method at any time. */
    void stopIfLost() {
        try {
            checkDirectory();
        } catch (IOException e) {
            // Either the process is stopping now, or the error does not show that the directory is missing.
        }
    }

    private IOException stopForLoss(String subject) {
        String reason = subject + " was deleted, moved or replaced";
        IOException loss = new IOException(reason);
        stop.fail("has stopped, because " + reason + ": restore it, or treat the process's data as lost", loss);
        return loss;
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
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

    private final class RealFile implements DiskFile {
        private final dev.ariadne.raft.storage.Disk.DiskFile file;
        private final FileIdentity identity;

        /** Null once the program has deleted or replaced the file. */
        private volatile @Nullable String name;

        private volatile boolean isOpen = true;

        RealFile(String name, dev.ariadne.raft.storage.Disk.DiskFile file) throws IOException {
            this.name = name;
            this.file = file;
            identity = FileIdentity.of(directory.resolve(name));
        }

        @Override
        public long size() throws IOException {
            checkUse(0);
            return file.size();
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            checkUse(position);
            return file.read(position, into);
        }

        @Override
        public int write(long position, ByteBuffer from) throws IOException {
            checkUse(position);
            try {
                return file.write(position, from);
            } catch (IOException e) {
                throw translate(e);
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            checkUse(size);
            if (size > file.size()) {
                write(size - 1, ByteBuffer.allocate(1));
            } else {
                file.truncate(size);
            }
        }

        @Override
        public void sync() throws IOException {
            checkUse(0);
            file.sync();
            checkDirectory();
            String current = name;
            if (current != null && !identity.isAt(directory.resolve(current))) {
                throw stopForLoss("its file " + directory.resolve(current));
            }
        }

        private void checkUse(long position) throws IOException {
            HostContract.checkPosition(position);
            HostContract.checkMayBlock(mayBlock.getAsBoolean());
            if (!isOpen) {
                throw new IOException("the file is closed");
            }
        }

        @Override
        public void close() throws IOException {
            isOpen = false;
            synchronized (openFiles) {
                openFiles.remove(this);
            }
            file.close();
        }
    }
}
