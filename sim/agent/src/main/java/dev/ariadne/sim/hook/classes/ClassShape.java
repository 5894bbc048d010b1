package dev.ariadne.sim.hook.classes;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Describes what rewriting changed in a program class, so that reflection can show the original. Methods are identified by name and descriptor.
 * The rewriter fills in an instance before the class is defined, and nothing changes it afterwards.
 */
public final class ClassShape {
    /** Prefix of the names of generated members. */
    public static final String GENERATED = "$ariadne$";

    /** Prefix of the lambdas that replace method references. A letter follows it, whereas the compiler's own lambdas continue with a number. */
    public static final String REFERENCE = "lambda$reference$";

    /** Static field that says whether the class is initialized; see {@link InitHooks#isReady}. */
    public static final String STATE = GENERATED + "state";

    /** Static method that initializes the class if necessary. */
    public static final String CHECK = GENERATED + "check";

    /** Descriptors of the static fields that are not compile-time constants, by name. */
    public final Map<String, String> staticFields = new LinkedHashMap<>();

    /** Fields that lost their {@code final} modifier. */
    public final Set<String> finalFields = new HashSet<>();

    /** Methods that lost their {@code synchronized} modifier. */
    public final Set<String> synchronizedMethods = new HashSet<>();

    /** Overrides that the original class does not have. */
    public final Set<String> addedMethods = new HashSet<>();

    /** Whether the simulation initializes the class instead of the JVM, so that it can do so again for another process. */
    public boolean isReusable;

    /** Whether the class has the members {@link #STATE} and {@link #CHECK}. */
    public boolean hasCheck;

    public ClassShape() {}
}
