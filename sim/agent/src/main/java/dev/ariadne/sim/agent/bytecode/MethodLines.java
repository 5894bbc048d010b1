package dev.ariadne.sim.agent.bytecode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The source lines of the methods that have one name, each with a fingerprint that does not change when the line moves.
 *
 * @param lines in the order of the source file
 */
public record MethodLines(String className, String method, List<Line> lines) {
    private static final Pattern GENERATED_NUMBER = Pattern.compile("\\$\\d+");
    private static final int FINGERPRINTS = 65_521;

    /** @param fingerprint a hash of the methods, fields and strings that the line uses */
    public record Line(int number, int fingerprint) {}

    /** Removes the numbers that a compiler gives to lambdas and anonymous classes, because unrelated edits change them. */
    public static String withoutNumbers(String name) {
        return GENERATED_NUMBER.matcher(name).replaceAll("\\$");
    }

    /** Reads the methods of a class file that have line numbers. */
    public static List<MethodLines> of(byte[] classFile) {
        Map<String, Map<Integer, Integer>> methods = new LinkedHashMap<>();
        ClassReader reader = new ClassReader(classFile);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access,
                            String name,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] exceptions) {
                        return new Fingerprinter(methods.computeIfAbsent(name, any -> new TreeMap<>()));
                    }
                },
                ClassReader.SKIP_FRAMES);
        List<MethodLines> all = new ArrayList<>();
        methods.forEach((name, fingerprints) -> {
            List<Line> lines = new ArrayList<>();
            fingerprints.forEach((number, fingerprint) -> lines.add(new Line(number, fingerprint)));
            if (!lines.isEmpty()) {
                all.add(new MethodLines(reader.getClassName().replace('/', '.'), name, lines));
            }
        });
        return all;
    }

    public List<Integer> fingerprints() {
        return lines.stream().map(Line::fingerprint).toList();
    }

    private static final class Fingerprinter extends MethodVisitor {
        private final Map<Integer, Integer> fingerprints;
        private int line = -1;

        Fingerprinter(Map<Integer, Integer> fingerprints) {
            super(Opcodes.ASM9);
            this.fingerprints = fingerprints;
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
            fingerprints.putIfAbsent(line, 0);
        }

        @Override
        public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
            add(withoutNumbers(name));
        }

        @Override
        public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
            add(name);
        }

        @Override
        public void visitLdcInsn(Object value) {
            if (value instanceof String text) {
                add(text);
            }
        }

        private void add(String text) {
            fingerprints.computeIfPresent(
                    line, (any, hash) -> Math.floorMod(31 * hash + text.hashCode(), FINGERPRINTS));
        }
    }
}
