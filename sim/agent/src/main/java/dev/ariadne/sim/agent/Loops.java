package dev.ariadne.sim.agent;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Finds the methods of a class that contain a backward jump, and counts their locals. */
final class Loops extends ClassVisitor {
    private final Map<String, Integer> locals = new HashMap<>();

    private Loops() {
        super(Opcodes.ASM9);
    }

    /** The number of locals of each method that has a loop, by its name and descriptor. */
    static Map<String, Integer> locals(ClassReader reader) {
        Loops loops = new Loops();
        reader.accept(loops, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return loops.locals;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String method, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
        return new MethodVisitor(Opcodes.ASM9) {
            private final Set<Label> passed = new HashSet<>();
            private boolean jumpsBack;

            @Override
            public void visitLabel(Label label) {
                passed.add(label);
            }

            @Override
            public void visitJumpInsn(int opcode, Label label) {
                jumpsBack |= passed.contains(label);
            }

            @Override
            public void visitMaxs(int stack, int count) {
                if (jumpsBack) {
                    locals.put(method + descriptor, count);
                }
            }
        };
    }
}
