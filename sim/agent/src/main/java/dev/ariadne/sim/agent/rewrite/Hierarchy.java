package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.bytecode.Callees;
import dev.ariadne.sim.agent.bytecode.MethodCode;
import dev.ariadne.sim.agent.bytecode.UnreadableAttributes;
import dev.ariadne.sim.cache.Fingerprint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Provides the facts about other classes that rewriting a class needs. It reads class files without loading the classes. */
public final class Hierarchy {
    private static final Info NOTHING = new Info("", null, new String[0], false, true, false);

    /** Returns the class file for an internal name, or null. */
    private final Function<String, byte @Nullable []> files;

    /** Whether a class, by its internal name, is part of the program. */
    private final Predicate<String> isOfProgram;

    /** The hierarchy to consult for shared classes, or null if this hierarchy reads their class files itself. */
    private final @Nullable Hierarchy base;

    private final Map<String, Info> known;

    /** The fingerprints of class files, which the cache needs for many classes that are never parsed. */
    private final Map<String, Long> fingerprints;

    private final Journal journal;

    public Hierarchy(Function<String, byte @Nullable []> files, Predicate<String> isOfProgram) {
        this(files, isOfProgram, null);
    }

    private Hierarchy(
            Function<String, byte @Nullable []> files, Predicate<String> isOfProgram, @Nullable Hierarchy base) {
        this.files = files;
        this.isOfProgram = isOfProgram;
        this.base = base;
        known = new ConcurrentHashMap<>();
        fingerprints = new ConcurrentHashMap<>();
        journal = Journal.DIRECT;
        known.put("java/lang/Object", NOTHING);
    }

    private Hierarchy(Hierarchy original, Journal journal) {
        files = original.files;
        isOfProgram = original.isOfProgram;
        base = original.base;
        known = original.known;
        fingerprints = original.fingerprints;
        this.journal = journal;
    }

    /** Returns a view for rewriting one class, which reports each class that it consults to the given journal. */
    public Hierarchy recordingTo(Journal recording) {
        return new Hierarchy(this, recording);
    }

    /** Returns the journal of the class that is being rewritten. */
    public Journal journal() {
        return journal;
    }

    /** Returns the fingerprint of the file from which this hierarchy knows a class, or 0 if there is no file. */
    public long fingerprint(String type) {
        Info info = known.get(type);
        if (info != null) {
            return info.fingerprint;
        }
        Long fingerprint = fingerprints.get(type);
        if (fingerprint == null) {
            byte[] file = file(type);
            fingerprint = file == null ? 0 : Fingerprint.of(file);
            fingerprints.put(type, fingerprint);
        }
        return fingerprint;
    }

    /**
     * Returns a hierarchy that knows the shared classes and only one program class. Requesting other classes from a loader that the program created
     * would run program code.
     */
    public Hierarchy withOnly(byte[] file) {
        Hierarchy only = new Hierarchy(type -> null, isOfProgram, this);
        only.addIfUnknown(file);
        return only;
    }

    /** Adds a class that has no file. */
    public void addIfUnknown(byte[] file) {
        String type = new ClassReader(file).getClassName();
        boolean isKnown = base == null ? fingerprint(type) != 0 : info(type) != NOTHING;
        if (!isKnown) {
            known.put(type, parse(file));
        }
    }

    boolean isOfProgram(String type) {
        return !type.startsWith("[") && isOfProgram.test(type);
    }

    boolean declares(String type, String method) {
        return info(type).methods.contains(method);
    }

    /** Returns a reader of the program's methods. It keeps the code that it has parsed. */
    public Callees callees() {
        Map<String, Map<String, MethodCode>> parsed = new HashMap<>();
        return new Callees(call -> {
            for (String at = call.owner(); at != null && isOfProgram(at); at = info(at).parent) {
                if (declares(at, call.method())) {
                    return parsed.computeIfAbsent(at, this::codeOf).get(call.method());
                }
            }
            return null;
        });
    }

    private Map<String, MethodCode> codeOf(String type) {
        byte[] file = file(type);
        return file == null ? Map.of() : UnreadableAttributes.tolerate(file, MethodCode::of);
    }

    /** Returns whether resolving a method reaches a program class that this hierarchy does not know. */
    boolean isUnresolved(String type, String method) {
        for (String at = type; at != null && isOfProgram(at) && !declares(at, method); at = info(at).parent) {
            if (info(at) == NOTHING) {
                return true;
            }
        }
        return false;
    }

    /** Whether a class extends {@link Thread} or has an unknown superclass. */
    boolean mayBeThread(String type) {
        return isThread(type) || isUnresolved(type, "");
    }

    /** Whether a class is {@link Thread} or extends it. */
    public boolean isThread(String type) {
        for (String at = type; at != null && !at.startsWith("["); at = info(at).parent) {
            if (at.equals("java/lang/Thread")) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the JDK class from which a class inherits a method, or null if the class or a superclass in the program declares the method.
     *
     * @param method the name and descriptor
     */
    @Nullable
    String inherits(String type, String method) {
        String at = type;
        while (at != null && isOfProgram.test(at)) {
            Info info = info(at);
            if (info.methods.contains(method)) {
                return null;
            }
            at = info.parent;
        }
        return at;
    }

    /** Returns whether a program class has static state that must be initialized again for each process. */
    public boolean isInitialized(String type) {
        for (String at = type; at != null && isOfProgram.test(at); at = info(at).parent) {
            if (info(at).isInterface) {
                return false;
            }
            if (info(at).hasStaticState) {
                return true;
            }
        }
        return false;
    }

    /** Returns the class that stores a static field of an interface, or null if the field has not been moved. */
    @Nullable
    String holder(String type, String field) {
        Info declaring = declaring(type, field);
        boolean isMoved = declaring.isInterface
                && isOfProgram.test(declaring.name)
                && declaring.fields.getOrDefault(field, false);
        return isMoved ? InterfaceState.holder(declaring.name) : null;
    }

    /** Returns the class that stores the static fields of an interface, or null if the type needs no such class. */
    public @Nullable String holder(String type) {
        Info info = info(type);
        return info.isInterface && info.fields.containsValue(true) ? InterfaceState.holder(type) : null;
    }

    /** Returns the enum of a program that a class is or extends, or else null. */
    @Nullable
    String enumOf(String type) {
        for (String at = type; at != null && isOfProgram(at); at = info(at).parent) {
            if ("java/lang/Enum".equals(info(at).parent)) {
                return isInitialized(at) ? at : null;
            }
        }
        return null;
    }

    /** Whether a method, written {@code run()V}, is native. */
    boolean isNative(String type, String method) {
        return info(type).natives.contains(method);
    }

    /** Whether a field is volatile and is declared by a class of the program. */
    boolean isVolatile(String type, String field) {
        for (String at = type; at != null && isOfProgram(at); at = info(at).parent) {
            if (info(at).volatiles.contains(field)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a field is final. The fields of a class that is not part of the program count as final. */
    boolean isFinal(String type, String field) {
        for (String at = type; at != null && isOfProgram(at); at = info(at).parent) {
            if (info(at).variables.contains(field)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the class that declares a static or an instance field. The result has no name if that class is unknown. */
    Info ownerOf(String type, String field) {
        for (String at = type; at != null; at = info(at).parent) {
            Info info = info(at);
            if (info.variables.contains(field) || info.finals.contains(field)) {
                return info;
            }
        }
        return declaring(type, field);
    }

    /** Whether a field of any class is volatile, or has an unknown declaration. */
    boolean mayBeVolatile(String type, String field) {
        Info owner = ownerOf(type, field);
        return owner == NOTHING || owner.volatiles.contains(field);
    }

    boolean isPublic(String type) {
        return info(type).isPublic;
    }

    /** Returns the class that declares a static field. An instruction can refer to the field through a subtype of that class. */
    Info declaring(String type, String field) {
        Info info = info(type);
        if (info == NOTHING || info.fields.containsKey(field)) {
            return info;
        }
        for (String parent : info.interfaces) {
            Info found = declaring(parent, field);
            if (found != NOTHING && found.fields.containsKey(field)) {
                return found;
            }
        }
        return info.parent == null ? NOTHING : declaring(info.parent, field);
    }

    private Info info(String type) {
        Info info = known.get(type);
        if (info == null) {
            info = base != null && !isOfProgram(type) ? base.info(type) : read(type);
            known.put(type, info);
        }
        journal.consulted(type, info.fingerprint);
        return info;
    }

    private byte @Nullable [] file(String type) {
        return type.startsWith("[") ? null : files.apply(type);
    }

    private Info read(String type) {
        byte[] file = file(type);
        if (file == null) {
            return NOTHING;
        }
        try {
            return parse(file);
        } catch (
                RuntimeException
                        e) { // The usual path also runs while the JDK loads its classes, so it must not use a lambda.
            return UnreadableAttributes.tolerate(file, readable -> parse(readable, Fingerprint.of(file)));
        }
    }

    private static Info parse(byte[] file) {
        return parse(file, Fingerprint.of(file));
    }

    private static Info parse(byte[] file, long fingerprint) {
        Reader reader = new Reader();
        new ClassReader(file).accept(reader, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        reader.info.fingerprint = fingerprint;
        return reader.info;
    }

    /** The supertypes and members of a class. */
    static final class Info {
        final String name;
        final @Nullable String parent;
        final String[] interfaces;
        final boolean isInterface;
        final boolean isPublic;
        boolean hasStaticState;
        long fingerprint;

        /** The native methods, by name and descriptor. */
        final Set<String> natives = new HashSet<>();

        final Set<String> volatiles = new HashSet<>();
        final Set<String> finals = new HashSet<>();

        /** The type of each field. It is empty if several fields have that name, as they can in obfuscated code. */
        final Map<String, String> descriptors = new HashMap<>();

        /** The fields that are not final. */
        final Set<String> variables = new HashSet<>();

        /** All methods, by name and descriptor. */
        final Set<String> methods = ConcurrentHashMap.newKeySet();

        /** Maps each static field to whether it gets its value from the static initializer. */
        final Map<String, Boolean> fields = new ConcurrentHashMap<>();

        Info(
                String name,
                @Nullable String parent,
                String[] interfaces,
                boolean isInterface,
                boolean isPublic,
                boolean hasStaticState) {
            this.name = name;
            this.parent = parent;
            this.interfaces = interfaces;
            this.isInterface = isInterface;
            this.isPublic = isPublic;
            this.hasStaticState = hasStaticState;
        }
    }

    private static final class Reader extends ClassVisitor {
        Info info = NOTHING;

        Reader() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visit(
                int version,
                int access,
                String name,
                @Nullable String signature,
                @Nullable String parent,
                String[] interfaces) {
            boolean isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
            info = new Info(name, parent, interfaces, isInterface, (access & Opcodes.ACC_PUBLIC) != 0, false);
        }

        @Override
        public @Nullable FieldVisitor visitField(
                int access, String name, String descriptor, @Nullable String signature, @Nullable Object value) {
            info.descriptors.put(name, info.descriptors.containsKey(name) ? "" : descriptor);
            if ((access & Opcodes.ACC_FINAL) == 0) {
                info.variables.add(name);
            } else {
                info.finals.add(name);
            }
            if ((access & Opcodes.ACC_VOLATILE) != 0) {
                info.volatiles.add(name);
            }
            if ((access & Opcodes.ACC_STATIC) != 0) {
                info.fields.put(name, value == null);
                info.hasStaticState |= value == null;
            }
            return null;
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
            info.hasStaticState |= name.equals("<clinit>");
            if ((access & Opcodes.ACC_NATIVE) != 0) {
                info.natives.add(name + descriptor);
            }
            info.methods.add(name + descriptor);
            return null;
        }
    }
}
