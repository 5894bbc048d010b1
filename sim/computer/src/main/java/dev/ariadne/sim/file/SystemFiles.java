package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.Attributes.Kind;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The virtual files of {@code /dev}, {@code /etc}, {@code /proc} and {@code /sys}. A file on the disk hides the virtual file at the same
 * path, and directories show the entries of both.
 */
public final class SystemFiles {
    private final TreeMap<String, Entry> entries = new TreeMap<>();
    private final Map<String, String> links = new TreeMap<>();
    private final Map<String, Supplier<List<String>>> listings = new TreeMap<>();

    private record Entry(int mode, Function<SimFiles, Content> content) {}

    /** Adds a read-only file whose text is generated whenever it is opened. */
    public void text(String path, Supplier<String> text) {
        entries.put(
                path,
                new Entry(
                        0444,
                        files -> new GeneratedContent(files, path, text.get().getBytes(StandardCharsets.UTF_8))));
    }

    public void text(String path, String text) {
        text(path, () -> text);
    }

    /** Adds a character device. The source fills the buffer of each read. If the source is null, reads return end-of-file. */
    public void device(String path, @Nullable Consumer<byte[]> source, OutputStream sink) {
        entries.put(
                path, new Entry(SimAttributes.DEVICE | 0666, files -> new DeviceContent(files, path, source, sink)));
    }

    /** Adds a symbolic link to an absolute virtual path. */
    public void link(String path, String target) {
        links.put(path, target);
    }

    /** Adds a directory of empty files whose names change over time. */
    public void directory(String path, Supplier<List<String>> names) {
        listings.put(path, names);
    }

    /** Returns the path with the virtual links resolved. */
    String resolve(String path, boolean follows) {
        for (Map.Entry<String, String> link : links.entrySet()) {
            if (path.startsWith(link.getKey() + "/") || (follows && path.equals(link.getKey()))) {
                return resolve(link.getValue() + path.substring(link.getKey().length()), follows);
            }
        }
        return path;
    }

    boolean isDirectory(String path) {
        String next = entries.ceilingKey(path + "/");
        return listings.containsKey(path) || (next != null && next.startsWith(path + "/"));
    }

    /** Returns the virtual file at an absolute path, or null if the path belongs to the simulated disk. */
    @Nullable
    ExternalFile find(SimFiles files, String given, String absolute, boolean follows) {
        int slash = absolute.indexOf('/', 1);
        String top = slash < 0 ? absolute : absolute.substring(0, slash);
        if (!isDirectory(top)
                || (files.tree().peek(absolute) != null
                        && (files.tree().peek(absolute) != Kind.DIRECTORY || !isDirectory(absolute)))) {
            return null;
        }
        Volume volume = switch (top) {
            case "/proc" -> Volume.PROC;
            case "/sys" -> Volume.SYS;
            case "/dev" -> Volume.DEVICES;
            default -> Volume.INSTALLED;
        };
        String path = resolve(absolute, follows);
        boolean exists = entry(path) != null || isDirectory(path) || links.containsKey(path);
        return exists || volume == Volume.PROC || volume == Volume.SYS ? new Found(files, volume, given, path) : null;
    }

    private @Nullable Entry entry(String path) {
        int slash = path.lastIndexOf('/');
        Supplier<List<String>> listing = listings.get(path.substring(0, slash));
        return listing != null && listing.get().contains(path.substring(slash + 1))
                ? entries.getOrDefault(path, new Entry(0444, files -> new GeneratedContent(files, path, new byte[0])))
                : entries.get(path);
    }

    private final class Found implements ExternalFile {
        private final SimFiles files;
        private final Volume volume;
        private final String given;
        private final String path;

        Found(SimFiles files, Volume volume, String given, String path) {
            this.files = files;
            this.volume = volume;
            this.given = given;
            this.path = path;
        }

        @Override
        public String given() {
            return given;
        }

        @Override
        public SimAttributes attributes() throws IOException {
            if (links.containsKey(path)) {
                return files.overlay.externalAttributes(volume, path, Kind.SYMBOLIC_LINK, 0, 0777);
            }
            if (isDirectory(path)) {
                return files.overlay.externalAttributes(volume, path, Kind.DIRECTORY, SimAttributes.BLOCK_BYTES, 0755);
            }
            Entry entry = existing();
            long size = volume == Volume.INSTALLED ? entry.content.apply(files).size() : 0;
            return files.overlay.externalAttributes(volume, path, Kind.FILE, size, entry.mode);
        }

        private Entry existing() throws NoSuchFileException {
            Entry entry = entry(path);
            if (entry == null) {
                throw new NoSuchFileException(given);
            }
            return entry;
        }

        @Override
        public List<String> list() throws IOException {
            if (!attributes().isDirectory()) {
                throw new NotDirectoryException(given);
            }
            TreeSet<String> names = new TreeSet<>(files.tree().peekNames(path));
            names.addAll(listings.getOrDefault(path, List::of).get());
            for (Map<String, ?> all : List.of(entries, links, listings)) {
                for (String other : all.keySet()) {
                    if (other.startsWith(path + "/")) {
                        names.add(other.substring(path.length() + 1).split("/", 2)[0]);
                    }
                }
            }
            return List.copyOf(names);
        }

        @Override
        public Content open() throws IOException {
            return isDirectory(path)
                    ? new GeneratedContent(files, path, null)
                    : existing().content.apply(files);
        }

        @Override
        public String readLink() throws IOException {
            String target = links.get(path);
            if (target == null) {
                return ExternalFile.super.readLink();
            }
            String directory = path.substring(0, path.lastIndexOf('/') + 1);
            return target.startsWith(directory) ? target.substring(directory.length()) : target;
        }
    }
}
