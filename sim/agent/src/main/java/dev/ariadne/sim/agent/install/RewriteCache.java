package dev.ariadne.sim.agent.install;

import dev.ariadne.sim.agent.rewrite.Hierarchy;
import dev.ariadne.sim.agent.rewrite.RewrittenClass;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.cache.DiskCache;
import dev.ariadne.sim.cache.EntryReader;
import dev.ariadne.sim.cache.EntryWriter;
import dev.ariadne.sim.cache.Fingerprint;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.ClassShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/**
 * Keeps rewritten classes on disk, so that later JVMs need not rewrite them.
 *
 * <p>An entry is used only if all inputs of its rewriting are unchanged. {@link RewriterVersion} covers the agent and the JDK, the key covers the
 * class file and the options, and the entry lists the other class files that the rewriter consulted.
 */
final class RewriteCache {
    static final RewriteCache OFF = new RewriteCache(null);

    /** The number of entries for one key. Projects can use the same class with different versions of the classes that it refers to. */
    private static final int PLACES = 4;

    /** The rewriting of one class. */
    interface Rewriter {
        /** Returns a result with an empty file if the class stays unchanged. */
        RewrittenClass rewrite(ClassReader reader, Hierarchy hierarchy);
    }

    private final @Nullable DiskCache disk;

    RewriteCache(@Nullable DiskCache disk) {
        this.disk = disk;
    }

    /**
     * Returns a rewritten class from the cache, or else from the rewriter.
     *
     * @param options identifies the rewriter and everything that it was configured with
     */
    RewrittenClass rewrite(byte[] file, String options, Rules rules, Hierarchy hierarchy, Rewriter rewriter) {
        if (disk == null) {
            return rewriter.rewrite(new ClassReader(file), hierarchy);
        }
        Guest.beginOutside();
        try {
            long key = key(file, options);
            int place = 0;
            for (EntryReader entry; place < PLACES && (entry = disk.read(key, place)) != null; place++) {
                if (RecordingJournal.areDependenciesUnchanged(entry, hierarchy)) {
                    RewrittenClass cached = replay(entry, rules);
                    if (cached != null) {
                        return cached;
                    }
                    break;
                }
            }
            return rewriteAndStore(disk, key, place, new ClassReader(file), hierarchy, rewriter);
        } finally {
            Guest.endOutside();
        }
    }

    /** Runs the code for a cache miss and for a cache hit once, so that the JVM loads all classes that this code needs. */
    void warmUp(byte[] file, Rules rules, Hierarchy hierarchy, Rewriter rewriter) {
        RecordingJournal journal = new RecordingJournal();
        RewrittenClass result = rewriter.rewrite(new ClassReader(file), hierarchy.recordingTo(journal));
        if (disk != null) {
            Relocations.arePossible(new ClassReader(file));
            journal.relocations.resolve(result.file());
            EntryReader entry = disk.warmUp(encode(result, journal));
            RecordingJournal.areDependenciesUnchanged(entry, hierarchy);
            replay(entry, rules);
        }
    }

    private static long key(byte[] file, String options) {
        EntryWriter key = new EntryWriter();
        key.string(options);
        key.bytes(file);
        return Fingerprint.of(key.toBytes());
    }

    private static RewrittenClass rewriteAndStore(
            DiskCache disk, long key, int place, ClassReader reader, Hierarchy hierarchy, Rewriter rewriter) {
        if (!Relocations.arePossible(reader)) {
            return rewriter.rewrite(reader, hierarchy);
        }
        RecordingJournal journal = new RecordingJournal();
        RewrittenClass result = rewriter.rewrite(reader, hierarchy.recordingTo(journal));
        if (journal.relocations.resolve(result.file())) {
            // If all places are taken, any of them may hold the entry that is no longer needed.
            disk.write(
                    key,
                    place < PLACES ? place : Math.floorMod(System.nanoTime() >> 10, PLACES),
                    encode(result, journal));
        }
        return result;
    }

    private static EntryWriter encode(RewrittenClass result, RecordingJournal journal) {
        EntryWriter out = new EntryWriter();
        journal.writeDependencies(out);
        journal.writeEffects(out, result.file());
        ClassShape shape = result.shape();
        out.number(shape.staticFields.size());
        for (Map.Entry<String, String> field : shape.staticFields.entrySet()) {
            out.string(field.getKey());
            out.string(field.getValue());
        }
        out.strings(shape.finalFields);
        out.strings(shape.synchronizedMethods);
        out.strings(shape.addedMethods);
        out.flag(shape.isReusable);
        out.flag(shape.hasCheck);
        out.strings(result.retainingBootstraps());
        return out;
    }

    private static @Nullable RewrittenClass replay(EntryReader in, Rules rules) {
        byte[] file = RecordingJournal.replayEffects(in, rules);
        if (file == null) {
            return null;
        }
        ClassShape shape = new ClassShape();
        for (int left = in.integer(); left > 0; left--) {
            shape.staticFields.put(in.string(), in.string());
        }
        in.strings(shape.finalFields);
        in.strings(shape.synchronizedMethods);
        in.strings(shape.addedMethods);
        shape.isReusable = in.flag();
        shape.hasCheck = in.flag();
        List<String> bootstraps = new ArrayList<>();
        in.strings(bootstraps);
        return new RewrittenClass(file, shape, bootstraps);
    }
}
