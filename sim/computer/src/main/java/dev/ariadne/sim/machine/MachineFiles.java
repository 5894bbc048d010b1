package dev.ariadne.sim.machine;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Lists;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.file.IoFiles;
import dev.ariadne.sim.file.MachinePaths;
import dev.ariadne.sim.file.OpenFile;
import dev.ariadne.sim.file.SimFileSystemProvider;
import dev.ariadne.sim.file.SimFiles;
import dev.ariadne.sim.file.SystemFiles;
import dev.ariadne.sim.hook.FileCalls;
import dev.ariadne.sim.hook.FileHandle;
import dev.ariadne.sim.loading.ClassPath;
import dev.ariadne.sim.loading.ProgramSpace;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.world.ActivityLog;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Implements the JDK's file hooks for one process. */
final class MachineFiles extends FileCalls {
    /** The first file descriptor number. It is above those of real files and below those of sockets. */
    private static final int FIRST = 1 << 29;

    private static final int STANDARD = 3;

    private final Path workingDirectory;
    private final String temporaryDirectory;
    private final SimFiles files;
    private final IoFiles io;
    private final FileSystemProvider provider;
    private final TreeMap<Integer, FileHandle> open = new TreeMap<>();
    private final List<File> deletedOnExit = new ArrayList<>();

    MachineFiles(Machine machine, ThreadedHost host, ProgramSpace space, Output out, Output err, ActivityLog log) {
        String workingDirectory = machine.body().workingDirectory();
        this.workingDirectory = MachinePaths.of(workingDirectory);
        SimDisk disk = host.disk();
        temporaryDirectory = machine.properties().getOrDefault("java.io.tmpdir", SimFiles.TEMPORARY);
        SystemFiles system = LinuxFiles.of(machine, host, out, err, this::descriptors);
        files = new SimFiles(
                disk,
                new ThreadDiskAccess(host),
                workingDirectory,
                host.draws("file.names"),
                machine.body() instanceof Body.Installed installed
                        ? installed.installation().files().or(ClassPath::contains)
                        : ClassPath::contains,
                new ThreadServices(host, machine),
                system,
                false);
        files.overlay(machine.body().project());
        if (machine.body() instanceof TestProcess
                && !temporaryDirectory.equals(SimFiles.TEMPORARY)
                && files.hides(MachinePaths.text(temporaryDirectory))) {
            files.provide(MachinePaths.text(temporaryDirectory)); // the build names a folder of the real computer
        }
        files.recordTo(log);
        files.recordRealFilesTo(
                machine.usedFiles != null
                        ? machine.usedFiles
                        : machine.machines().inventory.usedFilesOf(machine.body()));
        files.onChange((change, path) -> {
            machine.startupEvent(change, path, host.worldNow());
            space.fileChanges();
        });
        io = new IoFiles(files);
        provider = new SimFileSystemProvider(files, FileSystems.getDefault().provider());
        open.put(0, new StandardStream(out, files.standardChannel(null)));
        open.put(1, new StandardStream(out, files.standardChannel(out)));
        open.put(2, new StandardStream(err, files.standardChannel(err)));
    }

    @Override
    public boolean isOutside(String path) {
        return files.isOutside(MachinePaths.text(path));
    }

    List<String> openFiles() {
        return Lists.transform(opened(), SimFiles.Opened::path);
    }

    List<SimFiles.Opened> opened() {
        return files.openFiles();
    }

    /** Returns the names in {@code /proc/self/fd}: one for each open file, including the standard streams. */
    private List<String> descriptors() {
        return IntStream.range(0, files.openFiles().size())
                .mapToObj(String::valueOf)
                .toList();
    }

    /** A file that the test has created on a Windows host has the syntax of Windows. */
    private static String text(File file) {
        return MachinePaths.text(file.getPath());
    }

    private int add(OpenFile file) {
        int number = Math.max(FIRST, 1 + open.lastKey());
        open.put(number, new OpenHandle(file));
        return number;
    }

    @Override
    public int openInput(String path) throws FileNotFoundException {
        return add(io.input(MachinePaths.text(path)));
    }

    @Override
    public int openOutput(String path, boolean appends) throws FileNotFoundException {
        return add(io.output(MachinePaths.text(path), appends));
    }

    @Override
    public int openRandom(String path, String mode) throws FileNotFoundException {
        return add(io.random(MachinePaths.text(path), mode));
    }

    @Override
    public @Nullable FileHandle handle(int number) {
        return number < STANDARD || number >= FIRST ? open.get(number) : null;
    }

    /** Returns the open file behind a descriptor's number or a channel, or null if there is none. */
    @Nullable
    OpenFile find(@Nullable Object numberOrChannel) {
        return numberOrChannel instanceof Integer number && handle(number) instanceof OpenHandle handle
                ? handle.file()
                : OpenFile.ofChannel(numberOrChannel);
    }

    @Override
    public FileChannel adopt(FileChannel real, String path) {
        return files.adopt(real, MachinePaths.text(path));
    }

    @Override
    public void close(int number) throws IOException {
        FileHandle file = number < STANDARD ? null : open.remove(number);
        if (file != null) {
            file.close();
        }
    }

    @Override
    public int getBooleanAttributes(File file) {
        return io.getBooleanAttributes(text(file));
    }

    @Override
    public boolean checkAccess(File file, int access) {
        return io.checkAccess(text(file), access);
    }

    @Override
    public long getLastModifiedTime(File file) {
        return io.getLastModifiedTime(text(file));
    }

    @Override
    public long getLength(File file) {
        return io.getLength(text(file));
    }

    @Override
    public boolean createFileExclusively(File file) throws IOException {
        return io.createFileExclusively(text(file));
    }

    @Override
    public boolean delete(File file) {
        return io.delete(text(file));
    }

    @Override
    public String @Nullable [] list(File file) {
        return io.list(text(file));
    }

    @Override
    public boolean createDirectory(File file) {
        return io.createDirectory(text(file));
    }

    @Override
    public boolean rename(File from, File to) {
        return io.rename(text(from), text(to));
    }

    @Override
    public boolean setLastModifiedTime(File file, long millis) {
        return io.setLastModifiedTime(text(file), millis);
    }

    @Override
    public boolean setPermission(File file, int access, boolean enable, boolean ownerOnly) {
        return io.setPermission(text(file), access, enable, ownerOnly);
    }

    @Override
    public long getSpace(File file, int which) {
        return io.getSpace(text(file), which);
    }

    @Override
    public String canonicalize(File file) throws IOException {
        return io.canonicalize(text(file));
    }

    @Override
    public File createTemporary(String prefix, @Nullable String suffix, @Nullable File directory) throws IOException {
        if (prefix.length() < 3) {
            throw new IllegalArgumentException("Prefix string \"" + prefix + "\" too short: length must be at least 3");
        }
        String in = directory == null ? temporaryDirectory : text(directory);
        String start = new File(prefix).getName();
        String end = suffix == null ? ".tmp" : CharMatcher.is('/').trimTrailingFrom(suffix);
        if (end.contains("/") || (in + start + end).indexOf(0) >= 0) {
            throw new IOException("Unable to create temporary file");
        }
        try {
            return files.createTemporaryFile(MachinePaths.of(in), start, end).toFile();
        } catch (FileSystemException e) {
            throw new IOException(IoFiles.reason(e), e);
        }
    }

    @Override
    public void deleteOnExit(File file) {
        deletedOnExit.add(file);
    }

    /** Deletes the files that were registered with {@code File.deleteOnExit}, as the last step of a graceful exit. */
    void deleteOnExit() {
        for (int i = deletedOnExit.size() - 1; i >= 0; i--) {
            delete(deletedOnExit.get(i));
        }
    }

    /** Writes modified memory-mapped pages back to their files. An operating system does this regardless of how a process ends. */
    void writeBackMappings(SimDisk disk) {
        disk.aside(() -> {
            files.close();
            return this;
        });
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public Path absolute(Path path) {
        return workingDirectory.resolve(path);
    }

    @Override
    public Path real(Path path, LinkOption... options) throws IOException {
        if (options.length > 0) {
            return files.toRealPath(path, options);
        }
        provider.checkAccess(path);
        return MachinePaths.of(io.canonicalize(path.toString()));
    }

    @Override
    public void forced(MappedByteBuffer buffer) {
        try {
            files.forced(buffer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long installedMillis() {
        return SimFiles.INSTALLED_MILLIS;
    }

    @Override
    public void force(long address, long length) throws IOException {
        files.force(address, length);
    }

    @Override
    public Object mapSegment(FileChannel channel, FileChannel.MapMode mode, long position, long size, Object arena)
            throws IOException {
        return files.mapSegment(channel, mode, position, size, arena);
    }

    @Override
    public Path temporaryDirectory() {
        return MachinePaths.of(temporaryDirectory);
    }

    @Override
    public WatchService newWatchService() {
        return files.newWatchService();
    }

    @Override
    public WatchKey register(
            Path path, WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier[] modifiers)
            throws IOException {
        return files.register(path, watcher, events, modifiers);
    }

    @Override
    public List<FileStore> stores() {
        return files.stores();
    }

    @Override
    public UserPrincipalLookupService accounts() {
        return files.accounts();
    }

    @Override
    public void ignoreInterrupts(Channel channel) {
        SimFiles.ignoreInterrupts(channel);
    }

    @Override
    public boolean peekIsDirectory(Path path) {
        return files.peekIsDirectory(path.toString());
    }
}
