package dev.ariadne.sim.agent.rules;

import dev.ariadne.sim.agent.HostSystem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Checks that a class library has a method for each rule that the agent requires on its operating system. It does not run that library. The
 * arguments are a constant of {@link HostSystem}, a feature release, and the folder of a JDK.
 */
public final class RuleCheck {
    private RuleCheck() {}

    public static void main(String[] arguments) throws IOException {
        HostSystem host = HostSystem.valueOf(arguments[0]);
        int release = Integer.parseInt(arguments[1]);
        List<Set<String>> required = JdkRequirements.of(JdkRules.all(host), release);
        int missing = 0;
        try (FileSystem image = FileSystems.newFileSystem(URI.create("jrt:/"), Map.of("java.home", arguments[2]))) {
            for (Set<String> alternatives : required) {
                if (!hasAny(image, alternatives)) {
                    System.out.println("no match for " + alternatives);
                    missing++;
                }
            }
        }
        System.out.printf("%s, JDK %d: %d of %d required rules match%n", host, release, required.size() - missing, required.size());
        System.exit(missing == 0 ? 0 : 1);
    }

    private static boolean hasAny(FileSystem image, Set<String> methods) throws IOException {
        for (String method : methods) {
            Path file = image.getPath("/modules/java.base", method.substring(0, method.indexOf('.')) + ".class");
            if (Files.exists(file) && methodsOf(new ClassReader(Files.readAllBytes(file))).contains(method)) {
                return true;
            }
        }
        return false;
    }

    private static Set<String> methodsOf(ClassReader reader) {
        Set<String> methods = new HashSet<>();
        ClassVisitor collector = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] exceptions) {
                methods.add(reader.getClassName() + "." + name + descriptor);
                return null;
            }
        };
        reader.accept(collector, ClassReader.SKIP_CODE);
        return methods;
    }
}
