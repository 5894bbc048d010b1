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

    /** Who owns all files. */
    record Superuser(String getName) implements GroupPrincipal {
        static final Superuser ROOT = new Superuser("root");

        @Override
        public String toString() {
            return getName;
        }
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
        return disk.kind() == Kind.FILE;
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
        return false;
    }

    @Override
    public long size() {
        return disk.size();
    }

    @Override
    public Object fileKey() {
        return new FileKey(files, volume.number(), disk.id());
    }

    @Override
    public Superuser owner() {
        return Superuser.ROOT;
    }

    @Override
    public GroupPrincipal group() {
        return Superuser.ROOT;
    }

    @Override
    public Set<PosixFilePermission> permissions() {
        return Modes.permissions(disk.stamps().permissions());
    }

    // By name.

    /** The attributes that a text such as {@code posix:size,permissions} asks for. */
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

    private static List<String> known(String view) {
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
            case "mode" -> type() | disk.stamps().permissions();
            case "ino" -> disk.id();
            case "dev" -> volume.number();
            case "rdev" -> 0L;
            case "nlink" -> disk.links();
            case "uid", "gid" -> 0;
            default -> throw new AssertionError(name);
        };
    }

    private int type() {
        return switch (disk.kind()) {
            case FILE -> 0100000;
            case DIRECTORY -> 0040000;
            case SYMBOLIC_LINK -> 0120000;
        };
    }
}
