package dev.ariadne.sim.agent.bytecode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Reads from a class file the assertions of the Antithesis SDK that must run, and the code to which each method refers. All class names are internal names. */
public final class DeclaredAssertions {
    public static final String SDK_CLASS = "com/antithesis/sdk/Assert";

    /** The methods that pass if they never run, or that declare their assertions themselves. */
    private static final Set<String> OPTIONAL =
            Set.of("unreachable", "alwaysOrUnreachable", "rawAssert", "rawGuidance");

    /** The methods of a class with the given name. The name is empty in a reference to a field or to the class itself. */
    public record Member(String type, String name) {}

    /** The contents of all methods that have one name. */
    public static final class Code {
        /** The messages of the assertions. A message that is not a constant is missing. */
        public final List<String> messages = new ArrayList<>();

        public final List<Member> uses = new ArrayList<>();

        /** The lambdas and method references. */
        public final List<Member> lambdas = new ArrayList<>();

        public final List<Member> classLiterals = new ArrayList<>();
    }

    public final Map<String, Code> methods = new LinkedHashMap<>();
    public final List<String> supertypes = new ArrayList<>();

    public DeclaredAssertions(byte[] file) {
        ClassReader reader = new ClassReader(file);
        supertypes.addAll(List.of(reader.getInterfaces()));
        if (reader.getSuperName() != null) {
            supertypes.add(reader.getSuperName());
        }
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access,
                            String name,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] thrown) {
                        return new Reader(methods.computeIfAbsent(name, any -> new Code()));
                    }
                },
                ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    /** Follows the top of the operand stack through the expression for the details, which is the argument after the message. */
    private static final class Reader extends InstructionVisitor {
        private final Code code;

        /** Has null for each value that is not a constant string. */
        private final List<@Nullable String> stack = new ArrayList<>();

        Reader(Code code) {
            super(null);
            this.code = code;
        }

        private void replace(int popped, int pushed) {
            stack.subList(Math.max(0, stack.size() - popped), stack.size()).clear();
            for (int i = 0; i < pushed; i++) {
                stack.add(null);
            }
        }

        @Override
        void before(int opcode) {
            if (opcode <= Opcodes.ALOAD || opcode == Opcodes.DUP || opcode == Opcodes.NEW) {
                replace(0, opcode == Opcodes.NOP ? 0 : 1);
            } else if (isIn(opcode, Opcodes.INEG, Opcodes.DNEG)
                    || isIn(opcode, Opcodes.I2L, Opcodes.I2S)
                    || isIn(opcode, Opcodes.NEWARRAY, Opcodes.ARRAYLENGTH)
                    || isIn(opcode, Opcodes.CHECKCAST, Opcodes.INSTANCEOF)) {
                replace(1, 1);
            } else if (isIn(opcode, Opcodes.IALOAD, Opcodes.SALOAD)
                    || isIn(opcode, Opcodes.IADD, Opcodes.LXOR)
                    || isIn(opcode, Opcodes.LCMP, Opcodes.DCMPG)) {
                replace(2, 1);
            } else if (isIn(opcode, Opcodes.IASTORE, Opcodes.SASTORE)) {
                replace(3, 0);
            } else if (isIn(opcode, Opcodes.IF_ICMPEQ, Opcodes.IF_ACMPNE)) {
                replace(2, 0);
            } else if (isIn(opcode, Opcodes.ISTORE, Opcodes.ASTORE)
                    || isIn(opcode, Opcodes.IFEQ, Opcodes.IFLE)
                    || isIn(opcode, Opcodes.IFNULL, Opcodes.IFNONNULL)
                    || opcode == Opcodes.POP
                    || opcode == Opcodes.GOTO) { // in an expression, a jump carries the value of its first branch away
                replace(1, 0);
            } else if (opcode != Opcodes.IINC) {
                stack.clear();
            }
        }

        private static boolean isIn(int opcode, int first, int last) {
            return opcode >= first && opcode <= last;
        }

        @Override
        public void visitLdcInsn(Object value) {
            stack.add(value instanceof String text ? text : null);
            if (value instanceof Type type && type.getSort() == Type.OBJECT) {
                code.classLiterals.add(new Member(type.getInternalName(), ""));
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
            code.uses.add(new Member(type, ""));
            if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD) {
                replace(opcode == Opcodes.GETFIELD ? 1 : 0, 1);
            } else {
                stack.clear();
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
            code.uses.add(new Member(type, name));
            String message = stack.size() < 2 ? null : stack.get(stack.size() - 2);
            if (message != null && type.equals(SDK_CLASS) && !OPTIONAL.contains(name)) {
                code.messages.add(message);
            }
            call(descriptor, opcode == Opcodes.INVOKESTATIC ? 0 : 1);
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            for (Object argument : arguments) {
                if (argument instanceof Handle handle) {
                    code.lambdas.add(new Member(handle.getOwner(), handle.getName()));
                }
            }
            call(descriptor, 0);
        }

        private void call(String descriptor, int receivers) {
            replace(receivers + Type.getArgumentCount(descriptor), descriptor.endsWith(")V") ? 0 : 1);
        }
    }
}
