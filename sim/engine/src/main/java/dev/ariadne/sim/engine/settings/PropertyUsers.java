package dev.ariadne.sim.engine.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Determines whether the project may read a system property. */
final class PropertyUsers {
    private static final Map<String, Boolean> RESULTS = new ConcurrentHashMap<>();

    private PropertyUsers() {}

    /**
     * Returns whether a POM or a file on the class path has the property's name, or the prefix from which a class may compute that name. A resource that
     * Maven has filtered has the value instead.
     */
    static boolean exist(String name, String value) {
        // In a class file, the byte 1 follows the constant part of a concatenation.
        String prefix = name.contains(".") ? name.substring(0, name.lastIndexOf('.') + 1) + '\1' : name;
        return RESULTS.computeIfAbsent(name, any -> isInAnyFile(List.of(name, prefix, value)));
    }

    private static boolean isInAnyFile(List<String> texts) {
        List<ByteSource> files = new ArrayList<>();
        for (Path folder = BuildTool.module(); folder != null; folder = folder.getParent()) {
            if (Files.exists(folder.resolve("pom.xml"))) {
                files.add(MoreFiles.asByteSource(folder.resolve("pom.xml")));
            }
        }
        try {
            ClassPath.from(Thread.currentThread().getContextClassLoader())
                    .getResources()
                    .forEach(resource -> files.add(resource.asByteSource()));
            for (ByteSource file : files) {
                if (texts.stream().anyMatch(new String(file.read(), ISO_8859_1)::contains)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return true; // a superfluous property is harmless
        }
    }
}
