package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.Attributes;
import dev.ariadne.sim.disk.Attributes.Kind;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The attributes of a file, in the types of {@code java.nio.file}. */
record SimAttributes(SimFiles files, Volume volume, Attributes disk) implements PosixFileAttributes {
    static final int BLOCK_BYTES = 4096;

    private static final List<String> BASIC = List.of(
            "size",
            "creationTime",
            "lastAccessTime",
            "lastModifiedTime",
            "isDirectory",
            "isRegularFile",
            "isSymbolicLink",
            "isOther",
            "fileKey");
    private static final List<String> POSIX = List.of("permissions", "owner", "group");
    private static final List<String> UNIX = List.of("mode", "ino", "dev", "rdev", "nlink", "uid", "gid", "ctime");

    /** The file type bits of a character device. A virtual file stores them together with its permission bits. */
    static final int DEVICE = 0020000;

    /** Returns whether the program has all of the given access rights. The bits are 4 to read, 2 to write and 1 to execute. */
    boolean allows(int access) {
        if (files.isRoot && volume == Volume.DISK) {
            return (access & 1) == 0 || Modes.isExecutable(disk);
        }
        return (disk.stamps().permissions() >> (volume == Volume.DISK ? 6 : 0) & access) == access;
    }

    @Override
    public FileTime lastModifiedTime() {
        return FileTime.fromMillis(disk.stamps().modifiedMillis());
    }

    @Override
    public FileTime lastAccessTime() {
        return FileTime.fromMillis(disk.stamps().accessedMillis());
    }

    @Override
    public FileTime creationTime() {
        return FileTime.fromMillis(disk.stamps().createdMillis());
    }

    @Override
    public boolean isRegularFile() {
        return disk.kind() == Kind.FILE && !isOther();
    }

    @Override
    public boolean isDirectory() {
        return disk.kind() == Kind.DIRECTORY;
    }

    @Override
    public boolean isSymbolicLink() {
        return disk.kind() == Kind.SYMBOLIC_LINK;
    }

    @Override
    public boolean isOther() {
        return (disk.stamps().permissions() & DEVICE) != 0;
    }

    @Override
    public long size() {
        return disk.size();
    }

    @Override
    public Object fileKey() {
        return new FileKey(files, volume.number, disk.number());
    }

    @Override
    public Accounts.Account owner() {
        return volume == Volume.DISK && !files.isRoot ? Accounts.USER : Accounts.ROOT;
    }

    @Override
    public GroupPrincipal group() {
        return new Accounts.Group(owner());
    }

    @Override
    public Set<PosixFilePermission> permissions() {
        return Modes.permissions(disk.stamps().permissions());
    }

    // By name.

    /** Returns the attributes that a string such as {@code posix:size,permissions} selects. */
    Map<String, Object> named(String asked) {
        int colon = asked.indexOf(':');
        String view = colon < 0 ? "basic" : asked.substring(0, colon);
        List<String> known = known(view);
        Map<String, Object> found = new LinkedHashMap<>();
        for (String name : asked.substring(colon + 1).split(",", -1)) {
            if (name.equals("*")) {
                known.forEach(each -> found.put(each, value(each)));
            } else if (known.contains(name)) {
                found.put(name, value(name));
            } else {
                throw new IllegalArgumentException("'" + name + "' not recognized");
            }
        }
        return found;
    }

    static List<String> known(String view) {
        return switch (view) {
            case "basic" -> BASIC;
            case "owner" -> List.of("owner");
            case "posix" -> join(BASIC, POSIX);
            case "unix" -> join(join(BASIC, POSIX), UNIX);
            default -> throw new UnsupportedOperationException("View '" + view + "' not available");
        };
    }

    private static List<String> join(List<String> some, List<String> more) {
        return java.util.stream.Stream.concat(some.stream(), more.stream()).toList();
    }

    private Object value(String name) {
        return switch (name) {
            case "size" -> size();
            case "creationTime" -> creationTime();
            case "lastAccessTime" -> lastAccessTime();
            case "lastModifiedTime", "ctime" -> lastModifiedTime();
            case "isDirectory" -> isDirectory();
            case "isRegularFile" -> isRegularFile();
            case "isSymbolicLink" -> isSymbolicLink();
            case "isOther" -> isOther();
            case "fileKey" -> fileKey();
            case "permissions" -> permissions();
            case "owner" -> owner();
            case "group" -> group();
            case "mode" -> mode();
            case "ino" -> disk.number();
            case "dev" -> volume.number;
            case "rdev" -> 0L;
            case "nlink" -> disk.links();
            case "uid", "gid" -> owner().id();
            default -> throw new AssertionError(name);
        };
    }

    /** Returns the type and the permissions, as in {@code st_mode}. */
    int mode() {
        return type() | disk.stamps().permissions();
    }

    private int type() {
        return switch (disk.kind()) {
            case FILE -> isOther() ? DEVICE : 0100000;
            case DIRECTORY -> 0040000;
            case SYMBOLIC_LINK -> 0120000;
        };
    }
}
