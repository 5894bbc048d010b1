package dev.ariadne.sim.linux.call;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Names;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.file.Inode;
import dev.ariadne.sim.linux.file.Location;
import dev.ariadne.sim.linux.file.Pipe;
import dev.ariadne.sim.linux.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The system calls that open, create, rename and remove files. An older call is expressed through its successor that also takes a directory. */
final class PathCalls {
    static final int AT_SYMLINK_NOFOLLOW = 0x100;
    static final int AT_EMPTY_PATH = 0x1000;
    private static final int AT_FDCWD = -100;
    private static final int AT_REMOVEDIR = 0x200;
    private static final int AT_SYMLINK_FOLLOW = 0x400;
    private static final int RENAME_NOREPLACE = 1;

    private PathCalls() {}

    static void addTo(SyscallTable table) {
        table.add("openat", PathCalls::open);
        table.add("mkdirat", PathCalls::makeDirectory);
        table.add("mknodat", PathCalls::makeNode);
        table.add("unlinkat", PathCalls::remove);
        table.add("renameat2", PathCalls::rename);
        table.add("linkat", PathCalls::link);
        table.add("symlinkat", PathCalls::makeSymbolicLink);
        table.add("truncate", (call, path, size) -> {
            Location location = call.resolve(call.process.directory, path.path(), true);
            Errno.EINVAL.unless(location.existing().type() == Stat.S_IFREG
                    || location.existing().isDirectory());
            return FileCalls.truncate(
                    call, call.hold(call.kernel.files.open(location, OpenFlags.O_WRONLY, 0)), size.word());
        });
        table.add("getcwd", (call, buffer, length) -> {
            byte[] path = Names.encode(
                    Optional.ofNullable(call.process.directory.path()).orElseThrow(Errno.ENOENT::failure) + "\0");
            Errno.ERANGE.unless(Long.compareUnsigned(path.length, length.word()) <= 0);
            return buffer.store(ByteBuffer.wrap(path)) + path.length;
        });
        table.add(
                "chdir",
                (call, path) -> changeDirectory(
                        call,
                        call.resolve(call.process.directory, path.path(), true).existing()));
        table.add(
                "fchdir", (call, descriptor) -> changeDirectory(call, call.kernel.files.inodeOf(descriptor.anyFile())));
        table.add("umask", (call, mask) -> {
            int old = call.process.umask;
            call.process.umask = mask.integer() & 0777;
            return old;
        });
        addOlderCalls(table);
    }

    private static void addOlderCalls(SyscallTable table) {
        table.add("open", (call, path, flags, mode) -> open(call, here(call), path, flags, mode));
        table.add(
                "creat",
                (call, path, mode) -> open(
                        call,
                        here(call),
                        path,
                        call.of(OpenFlags.O_CREAT | OpenFlags.O_TRUNC | OpenFlags.O_WRONLY),
                        mode));
        table.add("mkdir", (call, path, mode) -> makeDirectory(call, here(call), path, mode));
        table.add("mknod", (call, path, mode) -> makeNode(call, here(call), path, mode));
        table.add("unlink", (call, path) -> remove(call, here(call), path, call.of(0)));
        table.add("rmdir", (call, path) -> remove(call, here(call), path, call.of(AT_REMOVEDIR)));
        table.add("rename", (call, from, to) -> rename(call, here(call), from, here(call), to, call.of(0)));
        table.add(
                "renameat",
                (call, fromDirectory, from, toDirectory, to) ->
                        rename(call, fromDirectory, from, toDirectory, to, call.of(0)));
        table.add("link", (call, from, to) -> link(call, here(call), from, here(call), to, call.of(0)));
        table.add("symlink", (call, target, path) -> makeSymbolicLink(call, target, here(call), path));
    }

    /** Returns the descriptor that stands for the working directory. */
    static Argument here(Call call) {
        return call.of(AT_FDCWD);
    }

    private static Inode start(Call call, Argument directory) throws IOException {
        return directory.integer() == AT_FDCWD
                ? call.process.directory
                : call.kernel.files.inodeOf(directory.anyFile());
    }

    private static Location locate(Call call, Argument directory, String path, boolean follows) throws IOException {
        boolean isRelative = !path.startsWith("/") && !path.isEmpty();
        return call.resolve(isRelative ? start(call, directory) : call.kernel.files.mounts.root, path, follows);
    }

    /** Returns an existing file. The flags may include AT_SYMLINK_NOFOLLOW and AT_EMPTY_PATH. */
    static Inode find(Call call, Argument directory, Argument path, int flags) throws IOException {
        boolean mayBeEmpty = (flags & AT_EMPTY_PATH) != 0;
        String text = mayBeEmpty && path.isNull() ? "" : path.path();
        if (mayBeEmpty && text.isEmpty()) {
            return start(call, directory);
        }
        Inode inode = locate(call, directory, text, (flags & AT_SYMLINK_NOFOLLOW) == 0 || text.endsWith("/"))
                .existing();
        inode.examine();
        return inode;
    }

    private static long open(Call call, Argument directory, Argument path, Argument flags, Argument mode)
            throws IOException {
        String text = path.path();
        boolean isExclusive = flags.has(OpenFlags.O_CREAT) && flags.has(OpenFlags.O_EXCL);
        call.process.descriptors.checkFree(1);
        Location location =
                locate(call, directory, text, !(isExclusive || flags.has(OpenFlags.O_NOFOLLOW)) || text.endsWith("/"));
        Description file =
                call.hold(call.kernel.files.open(location, flags.integer(), call.process.masked(mode.integer())));
        if (file instanceof Pipe.End end && end.isBlocking()) {
            call.task.await(end::hasMetOtherSide, Clock.NEVER, Errno.ERESTARTSYS, List.of(end.changes));
        }
        return call.install(file, flags.integer() & OpenFlags.O_CLOEXEC);
    }

    private static long changeDirectory(Call call, Inode directory) throws IOException {
        Errno.ENOTDIR.unless(directory.isDirectory());
        directory.checkAccess(Stat.X_OK);
        call.process.directory = directory;
        return 0;
    }

    private static long makeDirectory(Call call, Argument directory, Argument path, Argument mode) throws IOException {
        return make(call, directory, path, Stat.S_IFDIR, mode.integer() & 01777);
    }

    private static long makeNode(Call call, Argument directory, Argument path, Argument mode) throws IOException {
        int type = mode.has(Stat.S_IFMT) ? mode.integer() & Stat.S_IFMT : Stat.S_IFREG;
        Errno.EPERM.unless(type != Stat.S_IFCHR && type != Stat.S_IFBLK && type != Stat.S_IFDIR);
        Errno.EINVAL.unless(type == Stat.S_IFREG || type == Stat.S_IFIFO || type == Stat.S_IFSOCK);
        return make(call, directory, path, type, mode.integer());
    }

    private static long make(Call call, Argument directory, Argument path, int type, int permissions)
            throws IOException {
        Location location = locate(call, directory, path.path(), false);
        location.directoryForNew(type).make(location.name(), type | call.process.masked(permissions));
        return 0;
    }

    private static long makeSymbolicLink(Call call, Argument target, Argument directory, Argument path)
            throws IOException {
        String text = target.path();
        Errno.ENOENT.unless(!text.isEmpty());
        Location location = locate(call, directory, path.path(), false);
        location.directoryForNew(Stat.S_IFLNK).makeSymbolicLink(location.name(), text);
        return 0;
    }

    private static long remove(Call call, Argument directory, Argument path, Argument flags) throws IOException {
        boolean removesDirectory = flags.flags(AT_REMOVEDIR) != 0;
        call.kernel.files.remove(locate(call, directory, path.path(), false), removesDirectory);
        return 0;
    }

    /** Like many file systems, the disk rejects RENAME_EXCHANGE. */
    private static long rename(
            Call call, Argument fromDirectory, Argument from, Argument toDirectory, Argument to, Argument flags)
            throws IOException {
        boolean mayReplace = flags.flags(RENAME_NOREPLACE) == 0;
        call.kernel.files.rename(
                locate(call, fromDirectory, from.path(), false),
                locate(call, toDirectory, to.path(), false),
                mayReplace);
        return 0;
    }

    private static long link(
            Call call, Argument fromDirectory, Argument from, Argument toDirectory, Argument to, Argument flags)
            throws IOException {
        flags.flags(AT_SYMLINK_FOLLOW | AT_EMPTY_PATH);
        Inode file = locate(call, fromDirectory, from.path(), flags.has(AT_SYMLINK_FOLLOW))
                .existing();
        call.kernel.files.link(file, locate(call, toDirectory, to.path(), false));
        return 0;
    }
}
