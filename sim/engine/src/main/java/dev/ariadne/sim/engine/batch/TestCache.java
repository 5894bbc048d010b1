package dev.ariadne.sim.engine.batch;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.hook.file.RealFileReads;
import dev.ariadne.sim.loading.Checksums;
import dev.ariadne.sim.machine.RealInput;
import dev.ariadne.sim.machine.RealInput.Extent;
import dev.ariadne.sim.text.Console;
import dev.ariadne.sim.text.Secrets;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Saves results of a test next to its reports, for as long as its code is unchanged. A file lists the inputs of a run, and has a key that covers
 * their contents and the {@linkplain TestChecksums test}. That key also covers Ariadne's own classes, so no other version reads the file.
 */
final class TestCache {
    private static final ObjectInputFilter CLASSES = ObjectInputFilter.Config.createFilter(
            Table.class.getPackageName() + ".**;" + TestCache.class.getPackageName() + ".*;"
                    + ImmutableList.class.getPackageName() + ".*;java.lang.*;java.math.*;java.time.*;java.util.*;!*");

    private final Runner runner;
    private final Supplier<TestChecksums> ofCode;
    private final String subject;
    private final long startMillis = System.currentTimeMillis();

    /** @param subject a plural noun for the saved values, which names their folder */
    TestCache(Runner runner, Options options, String subject) {
        this.runner = runner;
        ofCode = Suppliers.memoize(() -> new TestChecksums(runner, options));
        this.subject = subject;
    }

    <T> Optional<T> read(String name, Class<T> type) {
        try {
            // The checksum of the compressed format detects a corrupt file.
            byte[] bytes =
                    new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(fileOf(name)))).readAllBytes();
            ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes));
            in.setObjectInputFilter(CLASSES);
            List<RealInput> inputs = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                inputs.add(new RealInput(Extent.valueOf(in.readUTF()), Path.of(in.readUTF())));
            }
            return in.readUTF().equals(keyOf(name, inputs))
                    ? Optional.of(type.cast(in.readObject()))
                    : Optional.empty();
        } catch (IOException | ClassNotFoundException | IllegalArgumentException missingOrUnusable) {
            return Optional.empty();
        }
    }

    void save(String name, Serializable value, Set<RealInput> ofRun) {
        try {
            List<RealInput> inputs = Stream.concat(
                            ofRun.stream(),
                            RealFileReads.all().stream().map(path -> new RealInput(Extent.LISTING, Path.of(path))))
                    .toList();
            String key = keyOf(name, inputs);
            if (hasChangedSince(inputs, startMillis)) {
                return;
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeInt(inputs.size());
                for (RealInput input : inputs) {
                    out.writeUTF(input.extent().name());
                    out.writeUTF(input.path().toString());
                }
                out.writeUTF(key);
                out.writeObject(value);
            }
            String text = bytes.toString(StandardCharsets.ISO_8859_1);
            if (!Secrets.isLearnedIn(text)) { // CI jobs upload this folder, and masked values would be wrong
                ByteArrayOutputStream compressed = new ByteArrayOutputStream();
                try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
                    bytes.writeTo(out);
                }
                OutputFolder.writeAtomically(fileOf(name), compressed.toByteArray());
            }
        } catch (IOException | InvalidPathException e) {
            Console.printError("warning: cannot save the " + subject + " of " + runner.folder.test()
                    + ", so the next job cannot reuse them: " + e);
        }
    }

    /** The file is in a subfolder, because each batch deletes the files in the test's folder. */
    private Path fileOf(String name) {
        return runner.folder.folder().resolve(subject).resolve(Integer.toHexString(name.hashCode()));
    }

    private synchronized String keyOf(String name, List<RealInput> inputs) throws IOException {
        TestChecksums checksums = ofCode.get();
        Hasher key = Hashing.murmur3_128()
                .newHasher()
                .putUnencodedChars(name + " " + checksums.ofTest + TestChecksums.properties());
        for (RealInput input : inputs) {
            Path path = input.path();
            if (input.extent() == Extent.TREE) {
                key.putUnencodedChars(checksums.of(path));
            } else if (!Files.isDirectory(path)) {
                key.putUnencodedChars(Checksums.of(path));
            } else if (input.extent() == Extent.LISTING) {
                try (Stream<Path> entries = Files.list(path)) {
                    key.putUnencodedChars(entries.sorted().toList().toString());
                }
            }
            key.putBoolean(Files.exists(path));
        }
        return key.hash().toString();
    }

    /** If a build replaces a program while the test runs, its results may belong to neither version. */
    private static boolean hasChangedSince(List<RealInput> inputs, long millis) throws IOException {
        for (RealInput input : inputs) {
            boolean hasContents = input.extent() == Extent.TREE || !Files.isDirectory(input.path());
            for (Path file : hasContents ? Checksums.filesOf(input.path()) : List.<Path>of()) {
                if (Files.getLastModifiedTime(file).toMillis() > millis) {
                    return true;
                }
            }
        }
        return false;
    }
}
