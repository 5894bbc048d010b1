package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.bytecode.StackSizes;
import dev.ariadne.sim.agent.rules.JdkRequirements;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.Buffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.security.MessageDigest;
import java.security.ProtectionDomain;
import java.security.Signature;
import java.text.DecimalFormat;
import java.text.MessageFormat;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.Formatter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.Spliterator;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

/**
 * Adds steps to the methods of the JDK's classes. They slow down the whole JVM, so a class gets them when a search first sees one of its objects.
 *
 * <p>A class can have steps only if each run creates its own instances. A cache in an object that runs share would make their steps differ. The calls
 * of any other class are indivisible. That loses nothing for a lock or a latch, each of whose calls takes effect at one moment.
 */
public final class JdkSteps implements ClassFileTransformer {
    /** These classes are thread-safe, but other threads can see the middle of their calls. */
    private static final List<Class<?>> SYNCHRONIZERS = List.of(
            CompletableFuture.class,
            FutureTask.class,
            ThreadPoolExecutor.class,
            Phaser.class,
            LongAdder.class.getSuperclass());

    /** The functions that a program passes to these classes can run several times. */
    private static final List<Class<?>> ATOMICS = List.of(AtomicInteger.class, AtomicLong.class, AtomicReference.class);

    /** These classes have a step only before each write, because programs call them very often. */
    private static final List<Class<?>> CONTAINERS = List.of(
            BitSet.class,
            StringJoiner.class,
            SplittableRandom.class,
            IntSummaryStatistics.class,
            LongSummaryStatistics.class,
            DoubleSummaryStatistics.class,
            StringBuilder.class.getSuperclass(),
            Buffer.class,
            CRC32.class,
            Adler32.class);

    private static final List<Class<?>> PROCESSORS = List.of(
            SimpleDateFormat.class,
            DecimalFormat.class,
            MessageFormat.class,
            Calendar.class,
            Formatter.class,
            Matcher.class,
            MessageDigest.class,
            Signature.class,
            Mac.class,
            Cipher.class,
            CharsetEncoder.class,
            CharsetDecoder.class);

    private static final List<Class<?>> COLLECTIONS = List.of(Collection.class, Map.class);
    private static final List<Class<?>> CURSORS = List.of(Iterator.class, Spliterator.class);

    private static @Nullable JdkSteps installed;

    /** The JVM transforms a class again whenever another agent changes it, so this map keeps all classes that have steps. */
    private volatile Map<Class<?>, StepRules> rules = Map.of();

    private final Set<Class<?>> rewritten = Collections.synchronizedSet(new HashSet<>());

    private JdkSteps() {}

    /** Adds the steps for the objects of a class, unless it has them. Returns whether those objects have any. */
    public static synchronized boolean addTo(Class<?> type, Instrumentation instrumentation) {
        Map<Class<?>, StepRules> needed = rulesFor(type);
        if (installed == null && !needed.isEmpty()) {
            installed = new JdkSteps();
            instrumentation.addTransformer(installed, true);
        }
        if (installed != null && !installed.rules.keySet().containsAll(needed.keySet())) {
            installed.add(needed, instrumentation);
        }
        return !needed.isEmpty();
    }

    private static Map<Class<?>, StepRules> rulesFor(Class<?> type) {
        Map<Class<?>, StepRules> all = new HashMap<>();
        // The JDK reads the properties of a process whenever it fills one of its caches.
        for (Class<?> at = Properties.class.isAssignableFrom(type) ? null : type; at != null; at = at.getSuperclass()) {
            boolean isOfUtil = at.getClassLoader() == null && at.getName().startsWith("java.util.");
            if (CONTAINERS.contains(at)) {
                all.put(at, StepRules.ofContainer());
            } else if (ATOMICS.contains(at)) {
                all.put(at, StepRules.ofAtomic());
            } else if (PROCESSORS.contains(at) || (isOfUtil && isAny(at, PROCESSORS))) {
                all.put(at, StepRules.ofProcessor());
            } else if (isOfUtil && isAny(at, SYNCHRONIZERS)) {
                all.put(at, StepRules.of(at, List.of()));
            } else if (isOfUtil && isAny(at, COLLECTIONS)) {
                addCollection(isAny(at.getNestHost(), COLLECTIONS) ? at.getNestHost() : at, all);
            }
        }
        all.values().removeIf(StepRules::areEmpty);
        // The JDK creates wrappers for views, and their steps must not depend on what an earlier run has used.
        if (!all.isEmpty() && isAny(type, COLLECTIONS)) {
            Stream.of(Collections.class.getNestMembers())
                    .filter(member -> member.getSimpleName().startsWith("Synchronized"))
                    .forEach(wrapper -> addCollection(wrapper, all));
        }
        return all;
    }

    /** The views and the iterators of a collection are nested in it. */
    private static void addCollection(Class<?> type, Map<Class<?>, StepRules> all) {
        List<Class<?>> nodes = new ArrayList<>();
        List<Class<?>> users = new ArrayList<>(List.of(type));
        for (Class<?> member : type.getNestHost() == type ? type.getNestMembers() : new Class<?>[0]) {
            (isAny(member, COLLECTIONS) || isAny(member, CURSORS) || isBaseOfCursor(member) ? users : nodes)
                    .add(member);
        }
        StepRules common = StepRules.of(type, nodes);
        users.stream().filter(user -> !user.isInterface()).forEach(user -> all.put(user, common));
    }

    private static boolean isBaseOfCursor(Class<?> member) {
        return Stream.of(member.getNestMembers())
                .anyMatch(other -> member.isAssignableFrom(other) && isAny(other, CURSORS));
    }

    private static boolean isAny(Class<?> type, List<Class<?>> supertypes) {
        return supertypes.stream().anyMatch(supertype -> supertype.isAssignableFrom(type));
    }

    private void add(Map<Class<?>, StepRules> needed, Instrumentation instrumentation) {
        Class<?>[] missing = needed.keySet().stream()
                .filter(type -> !rules.containsKey(type))
                .toArray(Class<?>[]::new);
        Map<Class<?>, StepRules> all = new HashMap<>(needed);
        all.putAll(rules);
        rules = all;
        try {
            instrumentation.retransformClasses(missing);
        } catch (UnmodifiableClassException e) {
            throw new IllegalStateException(e);
        }
        // The JVM ignores exceptions from a transformer.
        if (!rewritten.containsAll(needed.keySet())) {
            throw JdkRequirements.unsupported("the agent cannot add switch points to " + missing[0].getName(), null);
        }
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String type,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] file) {
        StepRules ofClass = redefined == null ? null : rules.get(redefined);
        if (ofClass == null) {
            return null;
        }
        ClassReader reader = new ClassReader(file);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        ofClass.apply(reader, StackSizes.of(writer, true));
        byte[] result = writer.toByteArray();
        rewritten.add(redefined);
        return result;
    }
}
