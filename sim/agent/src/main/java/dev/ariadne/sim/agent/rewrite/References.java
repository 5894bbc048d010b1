package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.rules.Rules;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/** Finds the references of a class in its class file. */
public class References {
    static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    protected References() {}

    /**
     * Returns whether a class refers to another class, directly or transitively.
     *
     * @param from the internal name of the class at which the search starts
     * @param to the internal name of the class to find
     * @param files returns the class file for an internal name, or null if the search must not follow that class
     */
    public static boolean lead(String from, String to, Function<String, byte @Nullable []> files) {
        return leadToAny(from, to::equals, files);
    }

    /**
     * Like {@link #lead}, for several targets.
     *
     * @param isTarget tests the internal names of classes, and methods such as {@code java/util/List.get(I)Ljava/lang/Object;}
     */
    public static boolean leadToAny(
            String from, Predicate<String> isTarget, Function<String, byte @Nullable []> files) {
        Set<String> seen = new HashSet<>(Set.of(from));
        ArrayDeque<String> left = new ArrayDeque<>(seen);
        while (!left.isEmpty()) {
            byte[] file = files.apply(left.remove());
            if (file != null && methodsCalledBy(new ClassReader(file)).stream().anyMatch(isTarget)) {
                return true;
            }
            for (String named : file == null ? List.<String>of() : of(file)) {
                if (isTarget.test(named)) {
                    return true;
                }
                if (seen.add(named)) {
                    left.add(named);
                }
            }
        }
        return false;
    }

    /** Returns the methods that a class file refers to, such as {@code java/util/List.get(I)Ljava/lang/Object;}. */
    public static List<String> methodsCalledBy(byte[] file) {
        return methodsCalledBy(new ClassReader(file));
    }

    private static List<String> methodsCalledBy(ClassReader reader) {
        char[] buffer = new char[reader.getMaxStringLength()];
        List<String> methods = new ArrayList<>();
        for (int i = 1; i < reader.getItemCount(); i++) {
            int at = reader.getItem(i);
            int tag = at > 0 ? reader.readByte(at - 1) : 0;
            if (tag == METHOD || tag == INTERFACE_METHOD) {
                int member = reader.getItem(reader.readUnsignedShort(at + 2));
                methods.add(reader.readClass(at, buffer) + "." + reader.readUTF8(member, buffer)
                        + reader.readUTF8(member + 2, buffer));
            }
        }
        return methods;
    }

    /** Returns the string constants of a class, or none if it has no file. */
    public static List<String> stringsOf(Class<?> type) {
        List<String> strings = new ArrayList<>();
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            if (file != null) {
                ClassReader reader = new ClassReader(file);
                char[] buffer = new char[reader.getMaxStringLength()];
                for (int i = 1; i < reader.getItemCount(); i++) {
                    int at = reader.getItem(i);
                    if (at > 0 && reader.readByte(at - 1) == STRING) {
                        strings.add(reader.readUTF8(at, buffer));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return strings;
    }

    /** Whether a class calls {@link Thread#start}. */
    public static boolean toThreadStart(ClassReader reader) {
        return methodsCalledBy(reader).contains("java/lang/Thread.start()V");
    }

    /** Whether a class calls {@code wait}, {@code notify} or {@code notifyAll}. */
    public static boolean toWaiting(ClassReader reader) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int at = reader.getItem(i);
            if (at > 0 && reader.readByte(at - 1) == METHOD) {
                String type = reader.readClass(at, buffer);
                String name = reader.readUTF8(reader.getItem(reader.readUnsignedShort(at + 2)), buffer);
                if (type.equals("java/lang/Object")
                        && (name.equals("wait") || name.equals("notify") || name.equals("notifyAll"))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether a class refers to a method or field that is intercepted where it is used. */
    public static boolean toCallsOf(ClassReader reader, Rules rules, Journal journal) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int at = reader.getItem(i);
            int tag = at > 0 ? reader.readByte(at - 1) : 0;
            if (tag == FIELD || tag == METHOD || tag == INTERFACE_METHOD) {
                String type = reader.readClass(at, buffer);
                int member = reader.getItem(reader.readUnsignedShort(at + 2));
                String name = reader.readUTF8(member, buffer);
                boolean hasRule = tag == FIELD
                        ? rules.reads.containsKey(type + "." + name)
                                || journal.slot(rules, type, name, reader.readUTF8(member + 2, buffer))
                                        != StaticSlots.SHARED
                        : rules.mayConcernCall(type, name + reader.readUTF8(member + 2, buffer));
                if (hasRule) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the internal names of the classes in the constant pool of a class file. */
    public static List<String> of(byte[] file) {
        ClassReader reader = new ClassReader(file);
        char[] buffer = new char[reader.getMaxStringLength()];
        List<String> names = new ArrayList<>();
        for (int i = 1; i < reader.getItemCount(); i++) {
            int at = reader.getItem(i);
            if (at > 0 && reader.readByte(at - 1) == CLASS) {
                names.add(reader.readUTF8(at, buffer));
            }
        }
        return names;
    }
}
