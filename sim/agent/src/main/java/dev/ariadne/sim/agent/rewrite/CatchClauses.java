package dev.ariadne.sim.agent.rewrite;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Finds the catch clauses that a programmer has written, at the lines under which {@link LineReports} reports them. */
public final class CatchClauses extends ClassVisitor {
    private final String className;
    private final List<Clause> found = new ArrayList<>();
    private @Nullable String source;

    /** The first line of a clause, and the last of the types that it catches. */
    public record Clause(StackTraceElement line, String type) {}

    private CatchClauses(String className) {
        super(Opcodes.ASM9);
        this.className = className;
    }

    /** Returns the clauses in a class file. */
    public static List<Clause> of(byte[] file) {
        ClassReader reader = new ClassReader(file);
        CatchClauses clauses = new CatchClauses(reader.getClassName().replace('/', '.'));
        // The compiler generates a class with catch clauses for a switch over an enum.
        if ((reader.getAccess() & Opcodes.ACC_SYNTHETIC) == 0) {
            reader.accept(clauses, ClassReader.SKIP_FRAMES);
        }
        return clauses.found;
    }

    @Override
    public void visitSource(@Nullable String file, @Nullable String debug) {
        source = file;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        return new OfMethod(name);
    }

    /** Compilers also catch {@code Throwable}, for resources and patterns. In such a method, a clause for that type counts only if its variable has a name. */
    private final class OfMethod extends MethodVisitor {
        private final String method;
        private final Map<Label, String> types = new LinkedHashMap<>();
        private final Map<Label, Integer> lines = new LinkedHashMap<>();
        private final List<Label> labels = new ArrayList<>();
        private final Set<Label> named = new LinkedHashSet<>();
        private boolean hasGeneratedClauses;
        private int line;

        OfMethod(String method) {
            super(Opcodes.ASM9);
            this.method = method;
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
            if (type != null) {
                types.put(handler, type);
            }
        }

        @Override
        public void visitLabel(Label label) {
            labels.add(label);
            lines.put(label, line);
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
            lines.put(start, number);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            hasGeneratedClauses |= name.equals("addSuppressed")
                    || name.equals("closeFinally")
                    || name.equals("$closeResource")
                    || owner.equals("java/lang/MatchException");
        }

        @Override
        public void visitLocalVariable(
                String name, String descriptor, @Nullable String signature, Label start, Label end, int slot) {
            if (descriptor.equals("Ljava/lang/Throwable;") && labels.indexOf(start) > 0) {
                named.add(labels.get(labels.indexOf(start) - 1));
            }
        }

        @Override
        public void visitEnd() {
            types.forEach((handler, type) -> {
                int first = lines.getOrDefault(handler, 0);
                if (first > 0
                        && (!type.equals("java/lang/Throwable") || !hasGeneratedClauses || named.contains(handler))) {
                    found.add(new Clause(new StackTraceElement(className, method, source, first), type));
                }
            });
        }
    }
}
