package dev.ariadne.sim.agent;

import java.util.HashSet;
import java.util.Set;

/**
 * Lists the code of the JDK whose synchronization the model of stale reads knows. Any other code that is not part of a program counts as
 * synchronization, so an omission here can hide a bug. The exception is a method reference that the JDK stores and calls later. All names are internal
 * names. This class also runs while the JDK loads its classes, so it must not use lambdas.
 */
public final class KnownCode {
    /** These classes are final, never synchronize, and store no object of a program. */
    private static final Set<String> VALUES = setOf(
            "java/lang/",
            "String StringBuilder Boolean Byte Short Character Integer Long Float Double Math StrictMath",
            "java/util/",
            "Objects Arrays Collections$EmptyList Collections$EmptySet Collections$EmptyMap Collections$EmptyIterator"
                    + " concurrent/TimeUnit concurrent/ThreadLocalRandom concurrent/locks/LockSupport");

    /** These classes keep no object of a program behind a final field. */
    private static final Set<String> BASES = setOf(
            "java/lang/",
            "Object Enum Record Number",
            "java/util/Abstract",
            "Collection List SequentialList Set Queue Map",
            "java/util/concurrent/atomic/Atomic",
            "Boolean Integer Long Reference");

    /** These classes never synchronize, and are unsafe to publish in a race. */
    private static final Set<String> COLLECTIONS = setOf(
            "java/util/",
            "HashMap LinkedHashMap TreeMap IdentityHashMap HashSet LinkedHashSet TreeSet ArrayList LinkedList ArrayDeque PriorityQueue BitSet");

    /** The threads that use these classes communicate only through monitors, volatile fields and atomic operations, all of which are reported. */
    private static final Set<String> SYNCHRONIZERS = setOf(
            "java/lang/",
            "ThreadLocal",
            "java/util/",
            "Random",
            "java/util/concurrent/",
            "ConcurrentHashMap ConcurrentLinkedQueue CopyOnWriteArrayList CopyOnWriteArraySet ArrayBlockingQueue LinkedBlockingQueue"
                    + " LinkedBlockingDeque CountDownLatch CyclicBarrier Semaphore FutureTask CompletableFuture Executors"
                    + " AbstractExecutorService ThreadPoolExecutor ScheduledThreadPoolExecutor atomic/Striped64 atomic/LongAdder",
            "java/util/concurrent/locks/",
            "ReentrantLock ReentrantReadWriteLock AbstractQueuedSynchronizer AbstractQueuedLongSynchronizer",
            "dev/ariadne/sim/workload/",
            "Concurrently");

    /** The methods that are known, although their classes are not. */
    private static final Set<String> METHODS = setOf(
            "java/lang/Thread.",
            "<init> currentThread start join sleep yield onSpinWait interrupt interrupted isInterrupted isAlive getId threadId holdsLock",
            "java/lang/System.",
            "arraycopy nanoTime currentTimeMillis identityHashCode",
            "java/lang/Class.",
            "isInstance isAssignableFrom cast isArray getComponentType getName desiredAssertionStatus",
            "java/lang/Object.",
            "getClass wait notify notifyAll",
            "java/util/Collections.",
            "emptyList emptySet emptyMap emptyIterator singleton singletonList singletonMap unmodifiableCollection unmodifiableList"
                    + " unmodifiableSet unmodifiableMap",
            "java/util/List.",
            "of",
            "java/util/Optional.",
            "empty of ofNullable isPresent isEmpty",
            "java/lang/ref/Reference.",
            "reachabilityFence");

    /** These methods of known classes read final fields, or use caches that only the first run of a JVM fills. */
    private static final Set<String> UNKNOWN_METHODS = setOf(
            "java/lang/Object.",
            "clone",
            "java/lang/Enum.",
            "valueOf",
            "java/lang/String.",
            "<init> format formatted getBytes toLowerCase toUpperCase",
            "java/util/Arrays.",
            "parallelSort parallelPrefix parallelSetAll");

    private KnownCode() {}

    /** @param groups pairs of a prefix and its names */
    private static Set<String> setOf(String... groups) {
        Set<String> all = new HashSet<>();
        for (int i = 0; i < groups.length; i += 2) {
            for (String name : groups[i + 1].split(" ", -1)) {
                all.add(groups[i].concat(name));
            }
        }
        return all;
    }

    /** Returns whether the methods of a class are known. The views and nodes that are nested in a known class are known too. */
    public static boolean contains(String type) {
        String outer = type.indexOf('$') < 0 ? type : type.substring(0, type.indexOf('$'));
        return VALUES.contains(type)
                || BASES.contains(outer)
                || COLLECTIONS.contains(outer)
                || SYNCHRONIZERS.contains(outer);
    }

    /** Returns whether a method is one of the exceptions of a known class. */
    public static boolean isUnknown(String type, String method) {
        return UNKNOWN_METHODS.contains(type + "." + method);
    }

    /** Returns whether a method is known for receivers of every class. */
    public static boolean isAlwaysKnown(String type, String method) {
        return METHODS.contains(type + "." + method) || (VALUES.contains(type) && !isUnknown(type, method));
    }

    public static boolean hasNoFinalReferences(String type) {
        return VALUES.contains(type) || BASES.contains(type);
    }

    public static boolean isCollection(String type) {
        return COLLECTIONS.contains(type);
    }
}
