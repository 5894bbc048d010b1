import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.V17;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;

/**
 * Converts between classes and the text files in the folder {@code released}.
 *
 * <ul>
 *   <li>{@code print CLASSES FILE...} prints the signatures in a folder of classes that the files of earlier releases lack.
 *   <li>{@code stubs JAR FILE...} writes a jar with all types and members of the files, which japicmp can compare.
 * </ul>
 *
 * <p>A line describes a type, or a member of the preceding type if it is indented. Its columns are those of {@link Declaration}.
 */
final class Signatures {
    private static final String NONE = "-";

    /** The script api.bash puts this annotation on the members that are marked as internal. */
    private static final String NOT_OFFERED = "Lcom/google/common/annotations/Beta;";

    /**
     * @param descriptor the descriptor of a member, or the superclass of a type
     * @param access the flags of the class file, which a line has in hexadecimal
     * @param types the exceptions of a method, or the interfaces of a type
     */
    private record Declaration(String name, String descriptor, int access, String generics, List<String> types) {
        static Declaration parse(String line) {
            String[] columns = line.strip().split(" ", -1);
            return new Declaration(
                    columns[0],
                    columns[1],
                    Integer.parseInt(columns[2], 16),
                    columns[3].equals(NONE) ? null : columns[3],
                    List.of(columns).subList(4, columns.length));
        }

        String line() {
            return "%s %s %x %s %s"
                    .formatted(name, descriptor, access, generics == null ? NONE : generics, String.join(" ", types))
                    .strip();
        }

        boolean isVisible() {
            return (access & (ACC_PUBLIC | ACC_PROTECTED)) != 0;
        }
    }

    private final Map<String, Declaration> types = new TreeMap<>();
    private final Map<String, Map<String, Declaration>> members = new TreeMap<>();

    public static void main(String[] arguments) throws IOException {
        Signatures stored = new Signatures();
        for (String file : Arrays.copyOfRange(arguments, 2, arguments.length)) {
            stored.readText(Path.of(file));
        }
        if (arguments[0].equals("stubs")) {
            stored.writeStubs(Path.of(arguments[1]));
            return;
        }
        Signatures compiled = new Signatures();
        try (Stream<Path> files = Files.walk(Path.of(arguments[1]))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                compiled.readClass(file);
            }
        }
        compiled.printAdditionsTo(stored);
    }

    private Map<String, Declaration> membersOf(String type) {
        return members.computeIfAbsent(type, unused -> new TreeMap<>());
    }

    private void addMember(String type, Declaration member) {
        membersOf(type).put(member.name() + " " + member.descriptor(), member);
    }

    /** A declaration replaces that of an earlier release, with which it is compatible. */
    private void readText(Path file) throws IOException {
        String type = "";
        for (String line : Files.readAllLines(file)) {
            Declaration declaration = Declaration.parse(line);
            if (line.startsWith(" ")) {
                addMember(type, declaration);
            } else {
                type = declaration.name();
                types.put(type, declaration);
            }
        }
    }

    private void readClass(Path file) throws IOException {
        ClassNode type = new ClassNode();
        new ClassReader(Files.readAllBytes(file)).accept(type, ClassReader.SKIP_CODE);
        int access = type.innerClasses.stream()
                .filter(nested -> nested.name.equals(type.name))
                .mapToInt(nested -> nested.access)
                .findAny()
                .orElse(type.access);
        types.put(type.name, new Declaration(type.name, type.superName, access, type.signature, type.interfaces));
        Stream.concat(
                        type.fields.stream()
                                .filter(field -> isOffered(field.invisibleAnnotations))
                                .map(f -> new Declaration(f.name, f.desc, f.access, f.signature, List.of())),
                        type.methods.stream()
                                .filter(method -> isOffered(method.invisibleAnnotations))
                                .map(m -> new Declaration(m.name, m.desc, m.access, m.signature, m.exceptions)))
                .filter(member -> member.isVisible() && (member.access() & ACC_SYNTHETIC) == 0)
                .forEach(member -> addMember(type.name, member));
        if (!isOffered(type.invisibleAnnotations)) {
            types.remove(type.name);
        }
    }

    private static boolean isOffered(List<AnnotationNode> annotations) {
        return annotations == null || annotations.stream().noneMatch(each -> each.desc.equals(NOT_OFFERED));
    }

    private void printAdditionsTo(Signatures earlier) {
        types.forEach((name, type) -> {
            List<Declaration> added = new ArrayList<>(membersOf(name).values());
            added.removeAll(earlier.membersOf(name).values());
            if (isReachable(type) && !(added.isEmpty() && type.equals(earlier.types.get(name)))) {
                System.out.println(type.line());
                added.forEach(member -> System.out.println("  " + member.line()));
            }
        });
    }

    /** Users reach the members of a package-private type through its public subtypes. */
    private boolean isReachable(Declaration type) {
        return type.isVisible()
                || types.values().stream()
                        .filter(sub -> sub.descriptor().equals(type.name())
                                || sub.types().contains(type.name()))
                        .anyMatch(this::isReachable);
    }

    private void writeStubs(Path jar) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Declaration type : types.values()) {
                out.putNextEntry(new JarEntry(type.name() + ".class"));
                out.write(stub(type));
            }
        }
    }

    private byte[] stub(Declaration type) {
        ClassWriter out = new ClassWriter(0);
        String name = type.name();
        out.visit(
                V17,
                type.access(),
                name,
                type.generics(),
                type.descriptor(),
                type.types().toArray(String[]::new));
        int nested = name.lastIndexOf('$');
        if (nested > 0) {
            out.visitInnerClass(name, name.substring(0, nested), name.substring(nested + 1), type.access());
        }
        for (Declaration member : membersOf(name).values()) {
            if (member.descriptor().startsWith("(")) {
                String[] exceptions = member.types().toArray(String[]::new);
                out.visitMethod(member.access(), member.name(), member.descriptor(), member.generics(), exceptions);
            } else {
                out.visitField(member.access(), member.name(), member.descriptor(), member.generics(), null);
            }
        }
        return out.toByteArray();
    }
}
