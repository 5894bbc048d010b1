package dev.ariadne.sim.linux.file;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Names;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.abi.User;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A read-only file, link or directory whose contents are computed on demand. */
public class GeneratedInode extends Inode {
    private final String path;
    private final int mode;

    private GeneratedInode(String path, int mode) {
        super(Volume.GENERATED, 1L << 32 | Integer.toUnsignedLong(path.hashCode()), User.ROOT);
        this.path = path;
        this.mode = mode;
    }

    /** Computes a value, and may fail like a system call. */
    public interface Source<T> {
        T get() throws IOException;
    }

    /** Finds an entry of a directory. */
    public interface Finder {
        @Nullable
        Inode find(String name) throws IOException;
    }

    /** Returns a file whose text is computed whenever the file is opened or read from its start. */
    public static Inode text(String path, Source<String> text) {
        return new GeneratedInode(path, Stat.S_IFREG | 0444) {
            @Override
            public long size() throws IOException {
                return path.startsWith("/proc/") ? 0 : Names.encode(text.get()).length;
            }

            @Override
            public Description open(int flags) {
                return new RegularFile(this, flags) {
                    private byte @Nullable [] bytes;

                    @Override
                    public byte[] readAt(long from, int most) throws IOException {
                        if (bytes == null || from == 0) {
                            bytes = Names.encode(text.get());
                        }
                        return Arrays.copyOfRange(
                                bytes, (int) Math.min(from, bytes.length), (int) Math.min(from + most, bytes.length));
                    }
                };
            }
        };
    }

    /** @param target returns the target for the ID of the calling process */
    public static Inode link(String path, IntFunction<String> target) {
        return new GeneratedInode(path, Stat.S_IFLNK | 0777) {
            @Override
            public String target(int process) {
                return target.apply(process);
            }
        };
    }

    /** Returns a link that leads to a file even if that file has no name. */
    public static Inode reference(String path, Inode file) {
        return new GeneratedInode(path, Stat.S_IFLNK | 0700) {
            @Override
            public String target(int process) {
                return file.describe();
            }

            @Override
            Inode referent() {
                return file;
            }
        };
    }

    /** Returns the device of a controlling terminal, which no process has. */
    static Inode terminal(String path) {
        return new GeneratedInode(path, Stat.S_IFCHR | 0666) {
            @Override
            public Description open(int flags) throws IOException {
                throw Errno.ENXIO.failure();
            }
        };
    }

    public static Inode directory(String path, Source<List<String>> names, Finder entries) {
        return new GeneratedInode(path, Stat.S_IFDIR | 0555) {
            @Override
            public List<String> list() throws IOException {
                return names.get();
            }

            @Override
            public @Nullable Inode lookUp(String name) throws IOException {
                return entries.find(name);
            }
        };
    }

    @Override
    public int mode() {
        return mode;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public Description open(int flags) throws IOException {
        return new Directory(this, flags, null);
    }
}
