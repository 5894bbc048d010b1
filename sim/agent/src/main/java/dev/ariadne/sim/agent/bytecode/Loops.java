package dev.ariadne.sim.agent.bytecode;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The loops of one method.
 *
 * <p>A loop is <em>bounded</em> if it begins by testing an index that it changes, or by asking an iterator for more elements. Every other loop is
 * <em>open</em>, and may be waiting for another thread.
 *
 * <p>An open loop is a <em>flag loop</em> if it has at most one exit, and none of its branches reads a variable that the loop's own code writes. Its
 * condition calls only getters, and no method that the loop calls is known to write a variable of that condition. The loop therefore waits for
 * another thread.
 *
 * @param locals the number of the method's own locals
 * @param open has one bit for each backward jump, in the order of the code; the bit is set if the jump belongs to an open loop
 * @param onFlags has the bit of each backward jump that belongs to a flag loop
 * @param withCallbacks has the bits of the loops that are flag loops unless a lambda or an abstract method ends them
 */
public record Loops(int locals, BitSet open, BitSet onFlags, BitSet withCallbacks) {
    /** Other modules cannot name ASM's types, because this module's jar relocates them. */
    public static Map<String, Loops> ofFile(byte[] classFile, Callees callees) {
        return of(new ClassReader(classFile), callees);
    }

    /** Returns the loops of each method that has any, by the method's name and descriptor. */
    public static Map<String, Loops> of(ClassReader reader, Callees callees) {
        Map<String, Loops> found = new HashMap<>();
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access,
                            String method,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] thrown) {
                        return new Finder(method + descriptor, found, new FlagLoops(callees));
                    }
                },
                ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return found;
    }

    /** The code between a jump target and the next jump. If the target is the head of a loop, this code is the loop's condition. */
    private static final class Head {
        final int position;

        /** The first local that the code loads, if that local is an integer; otherwise −1. */
        int index = -1;

        boolean hasLoaded;
        boolean usesIterator;

        Head(int position) {
            this.position = position;
        }
    }

    private static final class Finder extends MethodVisitor {
        private final String method;
        private final Map<String, Loops> found;
        private final FlagLoops flags;
        private final Map<Label, Head> heads = new HashMap<>();

        /** For each local, the position of the last jump target that preceded a write to it. */
        private final Map<Integer, Integer> writes = new HashMap<>();

        private final BitSet open = new BitSet();
        private int backwardJumps;
        private @Nullable Head current;

        Finder(String method, Map<String, Loops> found, FlagLoops flags) {
            super(Opcodes.ASM9, flags);
            this.flags = flags;
            this.method = method;
            this.found = found;
        }

        @Override
        public void visitLabel(Label label) {
            super.visitLabel(label);
            current = new Head(heads.size() + 1);
            heads.put(label, current);
        }

        @Override
        public void visitVarInsn(int opcode, int slot) {
            super.visitVarInsn(opcode, slot);
            if (opcode >= Opcodes.ISTORE) {
                writes(slot);
            } else if (current != null && !current.hasLoaded) {
                current.hasLoaded = true;
                current.index = opcode == Opcodes.ILOAD || opcode == Opcodes.LLOAD ? slot : -1;
            }
        }

        @Override
        public void visitIincInsn(int slot, int increment) {
            super.visitIincInsn(slot, increment);
            writes(slot);
        }

        private void writes(int slot) {
            writes.put(slot, heads.size());
            if (current != null) { // the code is a statement, and not a condition
                current.index = -1;
                current = null;
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
            super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
            if (current != null && (name.equals("hasNext") || name.equals("hasMoreElements"))) {
                current.usesIterator = true;
            }
        }

        @Override
        public void visitJumpInsn(int opcode, Label label) {
            super.visitJumpInsn(opcode, label);
            if (current != null && !isOrderingTest(opcode)) {
                current.index = -1; // for example, a boolean that the loop copies from a flag
            }
            current = null;
            Head head = heads.get(label);
            if (head != null) {
                boolean isBounded = head.usesIterator || writes.getOrDefault(head.index, 0) >= head.position;
                open.set(backwardJumps++, !isBounded);
            }
        }

        private static boolean isOrderingTest(int opcode) {
            return (opcode >= Opcodes.IFLT && opcode <= Opcodes.IFLE)
                    || (opcode >= Opcodes.IF_ICMPLT && opcode <= Opcodes.IF_ICMPLE);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            if (backwardJumps > 0) {
                found.put(method, flags.classify(locals, open));
            }
        }
    }
}
