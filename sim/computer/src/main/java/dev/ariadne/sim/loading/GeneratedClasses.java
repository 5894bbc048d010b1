package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.agent.install.ProgramClasses;
import dev.ariadne.sim.agent.rewrite.ClassRenamer;
import dev.ariadne.sim.agent.rewrite.References;
import dev.ariadne.sim.hook.classes.Names;
import dev.ariadne.sim.loading.ClassSource.ClassFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Chooses the aliases of the classes that the current process generates in a {@link ProgramSpace}, such as the proxies of cglib and Byte Buddy.
 * The first process uses aliases too, so that it behaves like all later ones. All names here are internal names.
 */
final class GeneratedClasses {
    /** The JVM can unload the classes of a loader only all at once, so a space is discarded when it has this many generated classes. */
    private static final int CLASSES_MAX = 20_000;

    /** Finds the file of a class in any reusable loader of the process. */
    private final Function<String, Optional<ClassFile>> files;

    private final boolean reusesClasses;
    private final Set<String> aliased = ConcurrentHashMap.newKeySet();

    /** The generated classes that are defined under their own names. */
    private final Set<String> unaliased = ConcurrentHashMap.newKeySet();

    /** Changes only between two processes, when no thread uses the space. */
    private int generation;

    private int total;

    GeneratedClasses(Function<String, Optional<ClassFile>> files, boolean reusesClasses) {
        this.files = files;
        this.reusesClasses = reusesClasses;
    }

    /** Gives a new class an alias if that is possible, and returns the class file to define. */
    byte[] add(byte[] file) {
        String type = ProgramClasses.nameOf(file);
        if (!reusesClasses || !mayHaveAlias(type)) {
            return file;
        }
        aliased.add(type);
        return rename(file, true, other -> false);
    }

    /** Records a generated class that did not pass through {@link #add}, or got no alias there. */
    void addUnaliased(String type) {
        unaliased.add(type);
    }

    /**
     * Returns whether only generated code can refer to a name. References in classes from the class path cannot be renamed, because the JVM resolves
     * them once for all processes. Code generators put a {@code $} in the names of their classes, but so does a compiler for a nested class.
     */
    private boolean mayHaveAlias(String type) {
        int dollar = type.lastIndexOf('$');
        if (dollar < 0
                || Names.isAlias(type)
                || unaliased.contains(type)
                || SharedClasses.contains(type)
                || files.apply(type).isPresent()) {
            return false;
        }
        return files.apply(type.substring(0, dollar))
                .filter(outer -> References.of(outer.bytes()).contains(type))
                .isEmpty();
    }

    /** Whether a class has an alias in this process. The argument may be the alias. */
    boolean hasAlias(String type) {
        return aliased.contains(Names.withoutAliases(type));
    }

    /** Returns the name by which the JVM knows a class. */
    String jvmName(String type) {
        return aliased.contains(type) ? Names.alias(type, generation) : type;
    }

    /**
     * Applies the aliases to a class file that is defined at run time.
     *
     * @param hasAlias whether the class itself has an alias; such a class may refer to companions that are generated later
     * @param keepsName selects the names that the defining loader resolves to a class without an alias
     */
    byte[] rename(byte[] file, boolean hasAlias, Predicate<String> keepsName) {
        if (aliased.isEmpty()) {
            return file;
        }
        String own = ProgramClasses.nameOf(file);
        return ClassRenamer.rename(file, type -> {
            if (hasAlias) {
                return aliased.contains(type) || mayHaveAlias(type) ? Names.alias(type, generation) : type;
            }
            return type.equals(own) || keepsName.test(type) ? type : jvmName(type);
        });
    }

    /** Forgets the classes of the current process, and returns their aliases. */
    List<String> endProcess() {
        List<String> aliases = aliased.stream().map(this::jvmName).toList();
        total += aliases.size();
        aliased.clear();
        generation++;
        return aliases;
    }

    boolean areTooMany() {
        return total > CLASSES_MAX;
    }
}
