package dev.ariadne.sim.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** The static fields of the modules that servers use, and their uses, read from the class files of the running JDK. */
final class JdkStatics {
    private static final List<String> ROOTS = List.of(
            "java.base",
            "java.desktop/com/sun/beans",
            "java.desktop/java/beans",
            "java.logging",
            "java.management",
            "java.management.rmi",
            "java.naming",
            "java.net.http",
            "java.prefs",
            "java.rmi",
            "java.scripting",
            "java.security.jgss",
            "java.security.sasl",
            "java.sql",
            "java.sql.rowset",
            "java.xml",
            "jdk.crypto.ec",
            "jdk.httpserver",
            "jdk.naming.dns",
            "jdk.naming.rmi",
            "jdk.security.auth");

    private static final Pattern CONTAINER =
            Pattern.compile("L.*(Map|Set|List|Queue|Deque|Vector|Hashtable|Properties|Cache\\w*"
                    + "|Atomic(Integer|Long|Reference|Boolean)|Adder|ThreadLocal|ClassValue|ClassLoaderValue|Random|Executor\\w*"
                    + "|Timer|Thread|ThreadGroup|Cleaner|Lock|Pool);");
    private static final Pattern IMMUTABLE =
            Pattern.compile("java/util/((Map|Set|List)\\.(of|copyOf)|Collections\\.(unmodifiable|empty|singleton)).*");

    /** An instruction of the class {@code user} that names a static field. */
    record Use(String user, String type, String field) {}

    private final TreeMap<String, String> descriptors = new TreeMap<>();
    private final Map<String, String> parents = new HashMap<>();
    private final Set<Use> uses = new HashSet<>();
    private final Set<String> written = new HashSet<>();
    private final Set<String> immutable = new HashSet<>();
    private final Set<String> handles = new HashSet<>();

    /** The class of the object that a static initializer creates for a field, by field. */
    private final Map<String, String> created = new HashMap<>();

    /** Classes with an instance field that holds a mutable container, or that is assigned outside constructors. */
    private final Set<String> stateful = new HashSet<>();

    private JdkStatics() {}

    static JdkStatics scan() {
        JdkStatics statics = new JdkStatics();
        for (String name : ROOTS) {
            Path root = Path.of(URI.create("jrt:/" + name));
            try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".class")).toList()) {
                    ClassReader reader = new ClassReader(Files.readAllBytes(file));
                    statics.parents.put(reader.getClassName(), reader.getSuperName());
                    reader.accept(
                            statics.new Scanner(reader.getClassName()),
                            ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return statics;
    }

    /** Returns all static fields except compile-time constants, written {@code java/net/URL.factory}. */
    NavigableSet<String> fields() {
        return descriptors.navigableKeySet();
    }

    String descriptor(String field) {
        return Objects.requireNonNull(descriptors.get(field));
    }

    /** Returns the fields that are assigned outside static initializers, or that hold a counter, a mutable container or a stateful singleton. */
    List<String> mutable() {
        return fields().stream()
                .filter(field -> written.contains(field)
                        || handles.contains(field)
                        || isStatefulSingleton(field)
                        || (CONTAINER.matcher(descriptor(field)).matches() && !immutable.contains(field)))
                .toList();
    }

    private boolean isStatefulSingleton(String field) {
        String descriptor = descriptor(field);
        String declared = descriptor.startsWith("L") ? descriptor.substring(1, descriptor.length() - 1) : null;
        for (String at = created.getOrDefault(field, declared); at != null; at = parents.get(at)) {
            if (stateful.contains(at) && !immutable.contains(field)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the uses outside static initializers. */
    Set<Use> uses() {
        return uses;
    }

    /** Returns the fields for which their class creates a {@code VarHandle}. */
    List<String> accessedThroughHandles() {
        return fields().stream().filter(handles::contains).toList();
    }

    /** Returns the declaration of the field that an instruction names, or null if it is not in the scanned modules. */
    @Nullable
    String resolve(Use use) {
        for (String at = use.type(); at != null; at = parents.get(at)) {
            if (descriptors.containsKey(at + "." + use.field())) {
                return at + "." + use.field();
            }
        }
        return null;
    }

    private final class Scanner extends ClassVisitor {
        private final String type;

        Scanner(String type) {
            super(Opcodes.ASM9);
            this.type = type;
        }

        @Override
        public @Nullable FieldVisitor visitField(
                int access, String name, String descriptor, @Nullable String signature, @Nullable Object value) {
            int kind = access & (Opcodes.ACC_STATIC | Opcodes.ACC_ENUM | Opcodes.ACC_SYNTHETIC);
            if (kind == Opcodes.ACC_STATIC && value == null) {
                descriptors.put(type + "." + name, descriptor);
            } else if ((access & Opcodes.ACC_STATIC) == 0
                    && CONTAINER.matcher(descriptor).matches()) {
                stateful.add(type);
            }
            return null;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String method, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
            return new MethodVisitor(Opcodes.ASM9) {
                private String lastCall = "";
                private String lastText = "";

                @Override
                public void visitLdcInsn(Object value) {
                    lastText = value instanceof String text ? text : lastText;
                }

                @Override
                public void visitMethodInsn(int opcode, String owner, String name, String called, boolean isInterface) {
                    lastCall = owner + "." + name;
                    if (name.equals("findStaticVarHandle")) {
                        handles.add(type + "." + lastText);
                    }
                }

                @Override
                public void visitFieldInsn(int opcode, String owner, String name, String fieldType) {
                    boolean isWrite = opcode == Opcodes.PUTSTATIC;
                    if (method.equals("<clinit>")) {
                        if (isWrite && IMMUTABLE.matcher(lastCall).matches()) {
                            immutable.add(owner + "." + name);
                        } else if (isWrite && fieldType.startsWith("L") && lastCall.endsWith(".<init>")) {
                            created.put(owner + "." + name, lastCall.substring(0, lastCall.indexOf('.')));
                        }
                    } else if (opcode == Opcodes.PUTFIELD && !method.equals("<init>")) {
                        stateful.add(owner);
                    } else if (isWrite || opcode == Opcodes.GETSTATIC) {
                        uses.add(new Use(type, owner, name));
                        if (isWrite) {
                            written.add(owner + "." + name);
                        }
                    }
                    lastCall = "";
                }
            };
        }
    }
}
