package dev.ariadne.sim.suite.summary;

import dev.ariadne.sim.text.Secrets;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The results of one test JVM. Each JVM of a build saves them in a common folder, which only that build reads.
 *
 * @param module the path of the module below the outermost project
 * @param annotatedTests the number of tests that ran in the simulator because of their annotations
 * @param differences sentences that say how the tests' containers differed from their images
 * @param triedFaults the name of each injected fault that has had an effect
 * @param stale the entries of the accepted file that the tests have not needed
 */
public record JvmResults(
        String module,
        Search search,
        List<TestResult> tests,
        int annotatedTests,
        List<String> differences,
        List<String> triedFaults,
        List<Endpoint> endpoints,
        List<String> stale)
        implements Serializable {
    private static final String EXTENSION = ".results";
    private static final ObjectInputFilter OWN_CLASSES = ObjectInputFilter.Config.createFilter(
            "dev.ariadne.sim.suite.summary.*;dev.ariadne.sim.engine.run.FindingId;java.lang.*;java.util.*;!*");

    /** The search of which the build must perform at least a part. */
    public enum Search {
        NONE,
        FAULTS,
        REQUESTS
    }

    public JvmResults {
        tests = List.copyOf(tests);
        differences = List.copyOf(differences);
        triedFaults = List.copyOf(triedFaults);
        endpoints = List.copyOf(endpoints);
        stale = List.copyOf(stale);
    }

    public void saveIn(Path folder) {
        try {
            Files.createDirectories(folder);
            Path unfinished = Files.createTempFile(folder, System.currentTimeMillis() + "-", "");
            try (ObjectOutputStream out = new MaskingStream(unfinished)) {
                out.writeObject(this);
            }
            Files.move(
                    unfinished, folder.resolve(unfinished.getFileName() + EXTENSION), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Masks the secrets that only this JVM has learned, because the build tool writes the summary. */
    private static final class MaskingStream extends ObjectOutputStream {
        MaskingStream(Path file) throws IOException {
            super(Files.newOutputStream(file));
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object value) {
            return value instanceof String text ? Secrets.mask(text) : value;
        }
    }

    /** Reads the results in a folder, in the order in which they were saved. */
    public static List<JvmResults> allIn(Path folder) {
        List<JvmResults> all = new ArrayList<>();
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            for (Path file : files.filter(each -> each.toString().endsWith(EXTENSION))
                    .sorted()
                    .toList()) {
                try (ObjectInputStream in = new ObjectInputStream(Files.newInputStream(file))) {
                    in.setObjectInputFilter(OWN_CLASSES);
                    all.add((JvmResults) in.readObject());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("The tests ran with another version of Ariadne than the build tool.", e);
        }
        return all;
    }
}
