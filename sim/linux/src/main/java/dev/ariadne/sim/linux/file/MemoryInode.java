package dev.ariadne.sim.linux.file;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Names;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.abi.User;
import dev.ariadne.sim.linux.time.Clock;
import dev.ariadne.sim.linux.tracer.MemoryFile;
import dev.ariadne.sim.linux.tracer.Tracer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A file, link or directory of {@code /dev/shm}, or a file of {@code memfd_create}. It lasts for one boot, and its calls take no time. */
public final class MemoryInode extends Inode {
    /** The state that all files in memory share. */
    static final class Store {
        private final Tracer tracer;
        private final Clock clock;
        private long lastNumber;

        Store(Tracer tracer, Clock clock) {
            this.tracer = tracer;
            this.clock = clock;
        }
    }

    private final Store store;
    private final Map<String, MemoryInode> entries = new TreeMap<>();
    private int mode;
    private Stat.Times times;
    private String target = "";
    private int links;
    private int openings;
    private @Nullable MemoryFile content;

    /** The directory that holds the newest name; null for a root, whose name is its whole path. */
    private @Nullable MemoryInode parent;

    private String name = "";

    private MemoryInode(Store store, int mode) {
        super(Volume.MEMORY, ++store.lastNumber, User.ID);
        this.store = store;
        this.mode = mode;
        times = Stat.Times.allAt(store.clock.fileTimeNanos());
    }

    public static Inode root(Store store, String path) {
        MemoryInode root = new MemoryInode(store, Stat.S_IFDIR | 01777);
        root.name = path;
        root.links = 1;
        return root;
    }

    /** Returns an empty file without a name. */
    public static Inode unnamed(Store store, String label) {
        MemoryInode file = new MemoryInode(store, Stat.S_IFREG | 0777);
        file.name = "/memfd:" + label;
        return file;
    }

    @Override
    public int mode() {
        return mode;
    }

    @Override
    public long size() throws IOException {
        return content == null ? Names.encode(target).length : content.size();
    }

    @Override
    public Stat status() throws IOException {
        return status(links, times);
    }

    private String lastPath() {
        return parent == null ? name : parent.lastPath() + "/" + name;
    }

    @Override
    public @Nullable String path() {
        return links == 0 ? null : lastPath();
    }

    @Override
    public String describe() {
        return lastPath() + (links == 0 ? " (deleted)" : "");
    }

    @Override
    public String target(int process) throws IOException {
        Errno.EINVAL.unless(type() == Stat.S_IFLNK);
        return target;
    }

    @Override
    public void setPermissions(int permissions) {
        mode = type() | permissions;
        setTimes(null, null);
    }

    @Override
    public void setTimes(@Nullable Long accessedNanos, @Nullable Long modifiedNanos) {
        times = new Stat.Times(
                Objects.requireNonNullElse(accessedNanos, times.accessed()),
                Objects.requireNonNullElse(modifiedNanos, times.modified()),
                store.clock.fileTimeNanos());
    }

    private void touch() {
        setTimes(null, store.clock.fileTimeNanos());
    }

    @Override
    public Description open(int flags) throws IOException {
        if (isDirectory()) {
            return new Directory(this, flags, null);
        } else if (content == null) {
            content = store.tracer.newMemoryFile();
        }
        OpenFile file = new OpenFile(content, flags);
        if ((flags & OpenFlags.O_TRUNC) != 0) {
            file.truncate(0);
        }
        return file;
    }

    private void freeIfUnused() {
        if (links == 0 && openings == 0 && content != null) {
            content.close();
            content = null;
        }
    }

    @Override
    public @Nullable Inode lookUp(String entry) {
        return entries.get(entry);
    }

    @Override
    public List<String> list() {
        return List.copyOf(entries.keySet());
    }

    @Override
    public Description create(String entry, int flags, int permissions) throws IOException {
        MemoryInode file = new MemoryInode(store, Stat.S_IFREG | permissions);
        link(entry, file);
        return file.open(flags);
    }

    @Override
    public void make(String entry, int newMode) throws IOException {
        link(entry, new MemoryInode(store, newMode));
    }

    @Override
    public void makeSymbolicLink(String entry, String newTarget) throws IOException {
        MemoryInode link = new MemoryInode(store, Stat.S_IFLNK | 0777);
        link.target = newTarget;
        link(entry, link);
    }

    @Override
    public void link(String entry, Inode file) throws IOException {
        checkChangeable();
        MemoryInode added = (MemoryInode) file;
        entries.put(entry, added);
        added.parent = this;
        added.name = entry;
        added.links++;
        added.setTimes(null, null);
        touch();
    }

    private void checkChangeable() throws IOException {
        Errno.ENOENT.unless(links > 0);
        checkAccess(Stat.W_OK);
    }

    @Override
    public void remove(String entry) throws IOException {
        checkChangeable();
        Errno.ENOTEMPTY.unless(
                Objects.requireNonNull(entries.get(entry)).entries.isEmpty());
        drop(entry);
    }

    private void drop(String entry) {
        MemoryInode removed = Objects.requireNonNull(entries.remove(entry));
        removed.links--;
        removed.setTimes(null, null);
        removed.freeIfUnused();
        touch();
    }

    @Override
    public void rename(String entry, Inode directory, String newName) throws IOException {
        MemoryInode moved = Objects.requireNonNull(entries.get(entry));
        MemoryInode to = (MemoryInode) directory;
        MemoryInode replaced = to.entries.get(newName);
        if (replaced == moved) {
            return;
        }
        checkChangeable();
        Errno.EINVAL.unless(!moved.isDirectory() || !MountTable.isWithin(to.lastPath(), moved.lastPath()));
        if (replaced != null) {
            (replaced.isDirectory() ? Errno.EISDIR : Errno.ENOTDIR)
                    .unless(replaced.isDirectory() == moved.isDirectory());
            to.remove(newName);
        }
        to.link(newName, moved);
        drop(entry);
    }

    private final class OpenFile extends RegularFile {
        private final MemoryFile memory;

        OpenFile(MemoryFile memory, int flags) {
            super(MemoryInode.this, flags);
            this.memory = memory;
            openings++;
        }

        @Override
        public byte[] readAt(long from, int most) throws IOException {
            return memory.read(from, countAt(from, most));
        }

        @Override
        public int writeAt(long at, byte[] data) throws IOException {
            memory.write(at, data, data.length);
            touch();
            return data.length;
        }

        @Override
        public void truncate(long size) throws IOException {
            memory.resize(size);
            touch();
        }

        @Override
        public Path realFile() {
            return memory.path;
        }

        @Override
        public void close() {
            openings--;
            freeIfUnused();
        }
    }
}
