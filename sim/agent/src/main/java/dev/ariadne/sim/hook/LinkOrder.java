package dev.ariadne.sim.hook;

import java.lang.ref.WeakReference;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The classes that the JVM may request from a program's own loader on behalf of one class, in the order of the class file.
 *
 * <p>HotSpot verifies methods, and reflects on them, in the order of the addresses of their names. Its optimizing compiler requests the types in a
 * method's signature whenever the method becomes hot. To hide both, each method names a <em>marker</em> class as its first catch type. The verifier
 * therefore requests the marker first, and {@link #link} then loads everything else. The JVM remembers the results and does not call the loader again.
 */
public final class LinkOrder {
    /** The prefix of the binary names of markers. */
    public static final String MARKER = "dev.ariadne.sim.hook.Marker";

    private static final AtomicLong COUNTER = new AtomicLong();
    private static final int PRUNING_INTERVAL = 1 << 14;

    /** All orders, by marker. Each loader keeps its own orders alive. */
    private static final Map<String, WeakReference<LinkOrder>> ORDERS = new ConcurrentHashMap<>();

    private static volatile @Nullable Planner planner;

    /** Adds the markers to a class file. The implementation needs ASM, which the hooks cannot use. */
    public interface Planner {
        byte[] plan(ClassLoader loader, byte[] file);

        Class<?> defineMarker(String name);
    }

    /** The binary name of this class's marker. */
    public final String marker = MARKER.concat(Long.toString(COUNTER.incrementAndGet()));

    /** The verifier's assignability checks, each as a list of the target class and the source class. */
    public final Set<List<String>> assignments = new LinkedHashSet<>();

    /** The classes whose members the code uses. The verifier requests those that are superclasses. */
    public final Set<String> owners = new LinkedHashSet<>();

    /** Classes that the JVM may request, and that need not exist. */
    public final Set<String> optional = new LinkedHashSet<>();

    public @Nullable String superclass;

    /** The classes in the signatures that reflection resolves, indexed by {@link #group}. A set is cleared once its classes are loaded. */
    private final List<Set<String>> signatures =
            List.of(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());

    private final ClassLoader loader;
    private final String name;

    /** @param name the binary name of the class */
    public LinkOrder(ClassLoader loader, String name) {
        this.loader = loader;
        this.name = name;
    }

    public static void install(Planner implementation) {
        planner = implementation;
    }

    /** Returns the class file to define in a loader of a program. A reusable loader needs no markers, because it runs outside the simulation. */
    public static byte[] plan(ClassLoader loader, byte[] file) {
        Planner present = planner;
        return present == null || ProgramLoaders.reuser(loader) != null ? file : present.plan(loader, file);
    }

    /** Adds a class from the signature of a method or constructor. */
    public void addToSignatures(String type, boolean isConstructor, boolean isPublic) {
        optional.add(type);
        signatures.get(group(isConstructor, false)).add(type);
        if (isPublic) {
            signatures.get(group(isConstructor, true)).add(type);
        }
    }

    private static int group(boolean isConstructor, boolean isPublicOnly) {
        return (isConstructor ? 2 : 0) + (isPublicOnly ? 1 : 0);
    }

    /** Called before the JVM lists the methods of a class, which need not have any code or marker. */
    public static void listsMethods(Class<?> type, boolean isPublicOnly) {
        lists(type, group(false, isPublicOnly));
    }

    public static void listsConstructors(Class<?> type, boolean isPublicOnly) {
        lists(type, group(true, isPublicOnly));
    }

    private static void lists(Class<?> type, int group) {
        ClassLoader loader = type.getClassLoader();
        if (loader == null || !ProgramLoaders.isProgram(type) || type.isHidden()) {
            return;
        }
        if (ProgramLoaders.attachments(loader).get(MARKER.concat(type.getName())) instanceof LinkOrder order) {
            Set<String> types = order.signatures.get(group);
            for (String each : types.toArray(new String[0])) {
                order.require(each);
            }
            types.clear();
        }
    }

    /** Makes this order known to {@link #link}. */
    public void register() {
        ProgramLoaders.attachments(loader).put(marker, this);
        ProgramLoaders.attachments(loader).putIfAbsent(MARKER.concat(name), this);
        ORDERS.put(marker, new WeakReference<>(this));
        if (COUNTER.get() % PRUNING_INTERVAL == 0) {
            for (Iterator<WeakReference<LinkOrder>> all = ORDERS.values().iterator(); all.hasNext(); ) {
                if (all.next().refersTo(null)) {
                    all.remove();
                }
            }
        }
    }

    /** Loads the classes that belong to a marker, and returns the marker. */
    static Class<?> link(String marker) throws ClassNotFoundException {
        LinkOrder order;
        Guest.beginOutside();
        try {
            WeakReference<LinkOrder> reference = ORDERS.get(marker);
            order = reference == null ? null : reference.get();
        } finally {
            Guest.endOutside();
        }
        if (order != null) {
            order.load();
        }
        Guest.beginOutside();
        try {
            Planner present = planner;
            if (order == null || present == null) {
                throw new ClassNotFoundException(marker);
            }
            return present.defineMarker(marker);
        } finally {
            Guest.endOutside();
        }
    }

    private void load() {
        for (List<String> assignment : assignments) {
            Class<?> target = require(assignment.get(0));
            if (target == null || !target.isInterface()) {
                require(assignment.get(1));
            }
        }
        for (Class<?> type = superclass == null ? null : require(superclass);
                type != null;
                type = type.getSuperclass()) {
            if (owners.contains(type.getName())) {
                request(type.getName());
            }
        }
        for (String type : optional) {
            request(type);
        }
    }

    /** Loads a class, or fails as the verifier would. Returns null for the class that is being linked, which may be hidden. */
    private @Nullable Class<?> require(String type) {
        try {
            return type.equals(name) ? null : Class.forName(type, false, loader);
        } catch (ClassNotFoundException e) {
            NoClassDefFoundError error = new NoClassDefFoundError(type.replace('.', '/'));
            error.initCause(e);
            throw error;
        }
    }

    private void request(String type) {
        try {
            require(type);
        } catch (LinkageError | RuntimeException e) {
            // The JVM reports the failure if it needs the class.
        }
    }
}
