package dev.ariadne.sim.agent.rewrite;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Moves the topmost operands of an instruction into unused locals and back, so that added code can reach the operand below them. */
final class Operands {
    private final MethodVisitor out;
    private final Locals locals;
    private final String method;

    /** Finds the number of locals of each method. Most classes never need it, so the class file is read on demand. */
    static final class Locals extends ClassVisitor {
        private final ClassReader reader;
        private final Map<String, Integer> counts = new HashMap<>();

        Locals(ClassReader reader) {
            super(Opcodes.ASM9);
            this.reader = reader;
        }

        /** Returns the counts by the name and the descriptor of each method that has code. */
        Map<String, Integer> counts() {
            if (counts.isEmpty()) {
                reader.accept(this, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            }
            return counts;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public void visitMaxs(int stack, int count) {
                    counts.put(name.concat(descriptor), count);
                }
            };
        }
    }

    Operands(MethodVisitor out, Locals locals, String method) {
        this.out = out;
        this.locals = locals;
        this.method = method;
    }

    /** Returns the type of the value that an instruction stores in an array, or no type if it loads an element. */
    static Type[] ofElement(int opcode) {
        return Type.getArgumentTypes(
                switch (opcode) {
                    case Opcodes.LASTORE -> "(J)V";
                    case Opcodes.FASTORE -> "(F)V";
                    case Opcodes.DASTORE -> "(D)V";
                    case Opcodes.AASTORE -> "(Ljava/lang/Object;)V";
                    default -> opcode >= Opcodes.IASTORE ? "(I)V" : "()V";
                });
    }

    static boolean isReference(Type type) {
        return type.getSort() == Type.OBJECT || type.getSort() == Type.ARRAY;
    }

    /** Returns the local in which {@link #save} keeps the operand with the given index. */
    int slotOf(Type[] operands, int index) {
        int slot = Objects.requireNonNull(locals.counts().get(method)) + LoopCounters.COUNTERS_MAX;
        for (int i = 0; i < index; i++) {
            slot += operands[i].getSize();
        }
        return slot;
    }

    void save(Type[] operands) {
        for (int i = operands.length - 1; i >= 0; i--) {
            out.visitVarInsn(operands[i].getOpcode(Opcodes.ISTORE), slotOf(operands, i));
        }
    }

    void restore(Type[] operands) {
        for (int i = 0; i < operands.length; i++) {
            out.visitVarInsn(operands[i].getOpcode(Opcodes.ILOAD), slotOf(operands, i));
            if (isReference(operands[i])) { // the local must not keep the object from being collected
                out.visitInsn(Opcodes.ACONST_NULL);
                out.visitVarInsn(Opcodes.ASTORE, slotOf(operands, i));
            }
        }
    }
}
