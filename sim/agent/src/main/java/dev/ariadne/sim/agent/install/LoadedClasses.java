package dev.ariadne.sim.agent.install;

import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.agent.rewrite.AssertionReports;
import dev.ariadne.sim.agent.rewrite.Journal;
import dev.ariadne.sim.agent.rewrite.References;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.cache.EntryReader;
import dev.ariadne.sim.cache.EntryWriter;
import dev.ariadne.sim.hook.classes.InitHooks;
import dev.ariadne.sim.library.TestLibraries;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/**
 * Rewrites the shared classes that the JVM has loaded before the agent.
 *
 * <p>To retransform a class, the JVM parses and verifies it again, and discards the compiled code that depends on it. Most loaded classes need no
 * hook, so the cache remembers for the JDK and for each jar which classes do.
 */
final class LoadedClasses {
    private static final long JDK = 0;

    private final Rules rules;
    private final Transformer transformer;
    private final @Nullable AgentCache cache;
    private final Origin jdk;
    private final IdentityHashMap<ProtectionDomain, Origin> libraries = new IdentityHashMap<>();

    /** The JDK or a jar, with the places at which its classes need hooks. */
    private final class Origin {
        final Map<String, HookUse> uses = new HashMap<>();

        /** Null if the content of the origin cannot be identified. */
        private final @Nullable Long key;

        private final int knownCount;

        Origin(@Nullable Long key) {
            this.key = key;
            EntryReader entry =
                    cache == null || key == null ? null : cache.disk().read(key, 0);
            for (int left = entry == null ? 0 : entry.integer(); entry != null && left > 0; left--) {
                uses.put(entry.string(), HookUse.ALL.get(entry.integer()));
            }
            knownCount = uses.size();
        }

        void save() {
            if (cache != null && key != null && uses.size() > knownCount) {
                EntryWriter entry = new EntryWriter();
                entry.number(uses.size());
                for (Map.Entry<String, HookUse> use : uses.entrySet()) {
                    entry.string(use.getKey());
                    entry.number(HookUse.ALL.indexOf(use.getValue()));
                }
                cache.disk().write(key, 0, entry);
            }
        }
    }

    LoadedClasses(Rules rules, Transformer transformer, @Nullable AgentCache cache) {
        this.rules = rules;
        this.transformer = transformer;
        this.cache = cache;
        jdk = new Origin(JDK);
    }

    /** Adds the transformer to the JVM, and applies it to the loaded classes and to those that the rules name. */
    void rewrite(Instrumentation instrumentation) throws IOException, UnmodifiableClassException {
        Map<String, byte[]> results = transformer.beginInstallation();
        instrumentation.addTransformer(transformer, true);
        rules.load();
        transformer.endLoading();
        List<Class<?>> needy = new ArrayList<>();
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            String type = loaded.getName().replace('.', '/');
            if (Transformer.isShared(loaded.getClassLoader(), type)
                    && !(loaded.getClassLoader() == null && results.containsKey(type))
                    && instrumentation.isModifiableClass(loaded)
                    && needsHooks(loaded, type)) {
                needy.add(loaded);
            }
        }
        instrumentation.retransformClasses(needy.toArray(new Class<?>[0]));
        transformer.endInstallation();
        transformer.checkNoFailure();
        if (cache != null) {
            learnFrom(needy, results);
        }
    }

    private boolean needsHooks(Class<?> loaded, String type) throws IOException {
        if (Thread.class.isAssignableFrom(loaded) || rules.names(type) || AssertionReports.concerns(type)) {
            return true;
        }
        Origin origin = TestLibraries.isShared(type) ? libraryOf(loaded) : jdk;
        HookUse use = origin.uses.get(type);
        if (use == null) {
            byte[] file = rules.concerns(type) ? null : fileOf(loaded, type);
            if (file == null) {
                return rules.concerns(type);
            }
            use = useIn(type, file);
            origin.uses.put(type, use);
        }
        return use == HookUse.METHODS || (use == HookUse.INITIALIZER && InitHooks.awaitsInitialization(loaded));
    }

    /** Examines a class that no rule concerns as a whole. */
    private HookUse useIn(String type, byte[] file) {
        ClassReader reader = new ClassReader(file);
        if (References.toCallsOf(reader, rules, Journal.DIRECT)
                || Transformer.sharesMonitorsWithItsThread(type, reader)) {
            return HookUse.METHODS;
        }
        return TestLibraries.isShared(type) && Transformer.hasInitializer(file) ? HookUse.INITIALIZER : HookUse.NONE;
    }

    private void learnFrom(List<Class<?>> retransformed, Map<String, byte[]> results) throws IOException {
        for (Class<?> loaded : retransformed) {
            String type = loaded.getName().replace('.', '/');
            byte[] result = results.get(type);
            if (result == null || !SharedClasses.isOfJdk(type) || rules.names(type) || jdk.uses.containsKey(type)) {
                continue;
            }
            // Another agent may have removed code from the loaded class, so only the JDK's own file can show that no
            // hook is needed.
            byte[] file = HookUse.in(result) == HookUse.METHODS ? null : fileOf(loaded, type);
            jdk.uses.put(type, file == null ? HookUse.METHODS : HookUse.in(transformer.rewriteLoaded(type, file)));
        }
        jdk.save();
        for (Origin library : libraries.values()) {
            library.save();
        }
    }

    private Origin libraryOf(Class<?> loaded) {
        ProtectionDomain domain = loaded.getProtectionDomain();
        Origin origin = libraries.get(domain);
        if (origin == null) {
            origin = new Origin(fingerprintOf(domain.getCodeSource()));
            libraries.put(domain, origin);
        }
        return origin;
    }

    private @Nullable Long fingerprintOf(@Nullable CodeSource source) {
        if (cache == null || source == null || source.getLocation() == null) {
            return null;
        }
        try {
            File jar = new File(source.getLocation().toURI());
            return jar.isFile() ? Long.valueOf(cache.files().of(jar)) : null;
        } catch (IOException | URISyntaxException | IllegalArgumentException e) {
            return null;
        }
    }

    private static byte @Nullable [] fileOf(Class<?> loaded, String type) throws IOException {
        try (InputStream in = loaded.getResourceAsStream("/" + type + ".class")) {
            return in == null ? null : in.readAllBytes();
        }
    }
}
