package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CheckedSite;
import dev.ariadne.sim.hook.Privileged;
import java.util.AbstractList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Knows the JDK's classes that are not thread-safe, and the methods that change their objects. */
final class UnsafeTypes {
    /** Replacing an element of a list is not a structural change, so threads may call {@code set} for different indexes. */
    private static final Family COLLECTIONS = new Family(
            "HashMap|LinkedHashMap|TreeMap|WeakHashMap|IdentityHashMap|EnumMap|HashSet|LinkedHashSet|TreeSet|EnumSet|ArrayList|LinkedList|ArrayDeque|PriorityQueue",
            "(add|put|remove|retain|clear|compute|merge|replace|sort|offer|poll|push|pop|trim|ensure).*");

    /** An access at an absolute index leaves the position unchanged. */
    private static final Family BUFFERS = new Family(
            "(Byte|Char|Short|Int|Long|Float|Double)Buffer",
            "(flip|clear|rewind|compact|mark|reset)\\(.*|(position|limit)\\(I.*|(get|put)\\w*\\((?!I).*|put\\w*\\(I\\).*");

    private static final Family PROCESSORS = new Family(
            "StringBuilder|StringJoiner|BitSet|Date|Calendar|SimpleDateFormat|DecimalFormat|CompactNumberFormat|MessageFormat|Formatter|Matcher"
                    + "|\\w+SummaryStatistics|CRC32C?|Adler32|CharsetEncoder|CharsetDecoder|MessageDigest|Signature|Mac|Cipher|KeyAgreement"
                    + "|DocumentBuilder|SAXParser|XMLReader|Transformer|Validator|XPath|XPathExpression|XMLStreamWriter",
            "(set|add|append|insert|delete|replace(?!ment)|reverse|repeat|merge|clear|flip|and|or|xor|roll|format|parse|apply|reset|find|matches|lookingAt"
                    + "|accept|combine|update|encode|decode|canEncode|flush|digest|init|sign|verify|do|wrap|unwrap|transform|validate|evaluate|compile|write).*");

    private static final Family CURSORS = new Family(
            "SplittableRandom|Scanner|StringTokenizer|BreakIterator|XMLStreamReader",
            "(next|split|skip|find|set|first|last|previous).*");

    private static final List<Class<?>> WITH_MOD_COUNT =
            List.of(AbstractList.class, TreeMap.class, IdentityHashMap.class, WeakHashMap.class);

    private static final List<Class<?>> VALUES =
            List.of(String.class, Integer.class, Short.class, Byte.class, Character.class, Boolean.class, UUID.class);

    private static final Pattern ANONYMOUS = Pattern.compile(".*\\$\\d+");

    private static final ClassValue<Optional<UnsafeType>> TYPES = new ClassValue<>() {
        @Override
        protected Optional<UnsafeType> computeValue(Class<?> type) {
            // A named subclass in a program may add locks. The XML interfaces permit no concurrent use of any
            // implementation.
            boolean hasJdkMethods = isOfJdk(type)
                    || (ANONYMOUS.matcher(type.getName()).matches() && type.getSuperclass() == LinkedHashMap.class);
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(each -> Stream.concat(Stream.<Class<?>>of(each), Stream.of(each.getInterfaces())))
                    .filter(each ->
                            isOfJdk(each) && (hasJdkMethods || each.getName().startsWith("javax.xml.")))
                    .map(each -> each.getName().substring(each.getName().lastIndexOf('.') + 1))
                    .flatMap(name -> Stream.of(COLLECTIONS, BUFFERS, PROCESSORS, CURSORS)
                            .filter(family -> family.names.matcher(name).matches())
                            .map(family -> new UnsafeType(name, family.writes)))
                    .findFirst();
        }
    };

    private record Family(Pattern names, Pattern writes) {
        Family(String names, String writes) {
            this(Pattern.compile(names), Pattern.compile(writes));
        }
    }

    /** @param writes matches the names and descriptors of the methods that change an object */
    record UnsafeType(String name, Pattern writes) {}

    private UnsafeTypes() {}

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null;
    }

    static Optional<UnsafeType> of(Class<?> type) {
        return TYPES.get(type);
    }

    /** Returns whether a call is a lookup that moves an entry of an LRU cache. */
    static boolean reorders(Object receiver, CheckedSite call) {
        return isLruCache(receiver) && call.called().startsWith("get");
    }

    static boolean usesOldValue(CheckedSite call) {
        return call.called().startsWith("merge") || call.called().startsWith("compute");
    }

    /** Returns a number that is the same for equal keys, and not negative. Comparing other keys could run code of the program, so their identity counts. */
    static int numberOfEntry(@Nullable Object key, ShadowTable shadows) {
        if (key == null) {
            return Integer.MAX_VALUE;
        } else if (key instanceof Long number) {
            return (int) ((number * 0x9E3779B97F4A7C15L) >>> 33); // the hash codes of packed pairs often collide
        }
        return VALUES.contains(key.getClass()) ? key.hashCode() & Integer.MAX_VALUE : shadows.of(key).number;
    }

    private static boolean isLruCache(@Nullable Object object) {
        return object instanceof LinkedHashMap && Privileged.booleanField(object, LinkedHashMap.class, "accessOrder");
    }

    /**
     * Returns a number that changes whenever a call changes the structure of a collection, or nothing if every write to the object counts as such a
     * change. The object must have an unsafe type. This method runs no code of the program.
     */
    static OptionalLong structureOf(@Nullable Object object) {
        if (object instanceof HashSet) {
            return structureOf(Privileged.field(object, HashSet.class, "map"));
        } else if (object instanceof TreeSet) {
            return structureOf(Privileged.field(object, TreeSet.class, "m"));
        } else if (object instanceof HashMap && !isLruCache(object)) {
            // Even for an existing key, computeIfAbsent and merge resize a full table. That changes only the threshold.
            long threshold = Privileged.intField(object, HashMap.class, "threshold");
            return OptionalLong.of((threshold << 32) + Privileged.intField(object, HashMap.class, "modCount"));
        }
        for (Class<?> type : WITH_MOD_COUNT) {
            if (type.isInstance(object)) {
                return OptionalLong.of(Privileged.intField(object, type, "modCount"));
            }
        }
        if (object instanceof EnumMap<?, ?> map) {
            return OptionalLong.of(map.size());
        }
        return object instanceof Collection<?> collection ? OptionalLong.of(collection.size()) : OptionalLong.empty();
    }
}
