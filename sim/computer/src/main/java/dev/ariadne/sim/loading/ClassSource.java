package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.install.ProgramClasses;
import dev.ariadne.sim.agent.rewrite.InterfaceState;
import dev.ariadne.sim.agent.rewrite.RewrittenClass;
import dev.ariadne.sim.library.Spring;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads and rewrites the reusable classes of one class loader, once for all runs. All names here are internal names. */
public final class ClassSource {
    /** A class file, and the jar or directory that contains it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record ClassFile(byte[] bytes, CodeLocation location) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Rewriting(byte[] input, RewrittenClass output) {}

    private final Function<String, Optional<ClassFile>> own;
    private final Function<String, Optional<ClassFile>> inherited;
    private final Map<String, Optional<ClassFile>> files;
    private final Map<String, Rewriting> rewritings = new ConcurrentHashMap<>();
    private final ProgramClasses classes;
    private final OwnPackages ownPackages;
    private final LaunchedApplication application;

    /**
     * @param own reads the classes that the loader defines
     * @param inherited reads the classes that the loader gets from its parent
     */
    ClassSource(
            Function<String, Optional<ClassFile>> own,
            Function<String, Optional<ClassFile>> inherited,
            RewriteOptions options,
            LaunchedApplication application) {
        this.application = application;
        this.own = own;
        ownPackages = options.own();
        this.inherited = inherited;
        files = new ConcurrentHashMap<>();
        ProgramClasses plain = ProgramClasses.cached(
                type -> visible(type).map(ClassFile::bytes).orElse(null),
                options.interleavesFields(),
                options.probes());
        classes = options.observesAccesses() ? plain.observingAccesses() : plain;
    }

    private ClassSource(ClassSource plain, ProgramClasses classes) {
        own = plain.own;
        ownPackages = plain.ownPackages;
        application = plain.application;
        inherited = plain.inherited;
        files = plain.files;
        this.classes = classes;
    }

    /** Returns the same classes, rewritten for several processes at once. */
    ClassSource forSeveralProcesses() {
        return new ClassSource(this, classes.forSeveralProcesses());
    }

    ProgramClasses classes() {
        return classes;
    }

    /** Returns the file of a class that the loader defines. */
    Optional<ClassFile> file(String type) {
        Optional<ClassFile> known = files.get(type);
        if (known == null) {
            String ofInterface = InterfaceState.interfaceOf(type);
            known = ofInterface == null
                    ? own.apply(type)
                    : file(ofInterface).map(file -> new ClassFile(InterfaceState.make(file.bytes), file.location));
            files.put(type, known);
        }
        return known;
    }

    /** Returns the file of a class that the loader or one of its ancestors defines. */
    Optional<ClassFile> visible(String type) {
        return file(type).or(() -> inherited.apply(type));
    }

    /**
     * Rewrites a class before the JVM passes it to the transformer. Rewriting reads other class files, which can load classes of the JDK, for
     * example to verify a signed jar. The JVM does not transform classes that are loaded during a transformation, so they would run unsimulated.
     */
    void prepare(String type, ClassFile file) {
        try {
            if (!rewritings.containsKey(type)) {
                rewrite(type, file.bytes);
            }
        } catch (RuntimeException | StackOverflowError e) {
            // The transformer fails in the same way, and reports the failure.
        }
    }

    /** Returns whether the loader defines a class that is part of the project or of a package that the test has declared as its own. */
    boolean isUserCode(String type) {
        return file(type)
                .filter(file -> ownPackages.contain(type.replace('/', '.'))
                        || file.location.isOfProject()
                        || application.types().contains(type))
                .isPresent();
    }

    /** Rewrites a reusable class. The input differs from the class's file if another agent has changed it. */
    RewrittenClass rewrite(String type, byte[] input) {
        Rewriting known = rewritings.get(type);
        if (known == null || !Arrays.equals(known.input, input)) {
            byte @Nullable [] original = file(type).map(ClassFile::bytes).orElse(null);
            known = new Rewriting(
                    original != null && Arrays.equals(original, input) ? original : input,
                    classes.rewriteReusable(input, isUserCode(type) && !Spring.isLauncher(type)));
            rewritings.put(type, known);
        }
        return known.output;
    }
}
