package dev.ariadne.sim.linux.file;

import dev.ariadne.sim.cache.Fingerprint;
import dev.ariadne.sim.machine.RealInput;
import dev.ariadne.sim.world.Mixer;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** An access to a real file. A cached result that depends on the access is valid for as long as its {@link #fingerprint} is unchanged. */
public record FileAccess(Kind kind, Path path) {
    /** The fingerprints of files' contents, by their paths and metadata. Several results usually depend on the same large libraries. */
    private static final Map<List<Object>, Long> knownContents = new ConcurrentHashMap<>();

    /** The part of the file that was observed. */
    public enum Kind {
        /** The existence, the type, the size, the permissions and the target of a link. */
        LOOKUP,
        /** The bytes of a file, or the names in a directory. */
        READ
    }

    /** Returns a fingerprint of the access's current result. It ignores times, which change whenever a CI job installs the file again. */
    public long fingerprint() {
        try {
            return kind == Kind.LOOKUP ? Mixer.hash(status()) : contents();
        } catch (IOException e) {
            return 0; // a missing file is a result too
        }
    }

    /** Returns this access as an input of a run, which covers the same part of the file. */
    public RealInput asInput() {
        return new RealInput(kind == Kind.READ ? RealInput.Extent.LISTING : RealInput.Extent.ENTRY, path);
    }

    private String status() throws IOException {
        BasicFileAttributes attributes =
                Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (attributes.isSymbolicLink()) {
            return Files.readSymbolicLink(path) + " -> " + (Files.exists(path) ? path.toRealPath() : "");
        }
        return (attributes.isDirectory() ? -1 : attributes.size()) + " " + Files.isExecutable(path) + " "
                + Files.isReadable(path);
    }

    private long contents() throws IOException {
        if (Files.isDirectory(path)) {
            return Mixer.hash(String.join("/", InstalledFiles.namesIn(path)));
        }
        List<Object> version = List.of(path, Files.readAttributes(path, "size,lastModifiedTime,fileKey"));
        Long known = knownContents.get(version);
        if (known == null) {
            try (InputStream in = new FileInputStream(path.toFile())) {
                known = Fingerprint.of(in);
            }
            knownContents.put(version, known);
        }
        return known;
    }
}
