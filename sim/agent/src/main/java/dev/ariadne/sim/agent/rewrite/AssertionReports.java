package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.library.AssertJ;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Makes AssertJ pass its message factories and its errors to {@link dev.ariadne.sim.hook.thread.AssertionHooks}. */
public final class AssertionReports extends ClassVisitor {
    private AssertionReports(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** @param type an internal name */
    public static boolean concerns(String type) {
        return AssertJ.TWO_SIDED_FACTORIES.contains(type) || type.equals(AssertJ.FAILURES);
    }

    public static byte[] addTo(byte[] file) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(file).accept(new AssertionReports(writer), 0);
        return writer.toByteArray();
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
        return new Reporter(
                super.visitMethod(access, name, descriptor, signature, thrown),
                (access & Opcodes.ACC_STATIC) != 0,
                name,
                Type.getArgumentTypes(descriptor));
    }

    /** Reports the result of a static method such as {@code shouldHaveSize}, and that of {@code Failures.failure(info, factory)}. */
    private static final class Reporter extends MethodVisitor {
        private final Type[] parameters;
        private final boolean createsFactory;
        private final boolean createsError;

        Reporter(MethodVisitor next, boolean isStatic, String name, Type[] parameters) {
            super(Opcodes.ASM9, next);
            this.parameters = parameters;
            createsFactory = isStatic && name.startsWith("should");
            createsError = !isStatic
                    && name.equals("failure")
                    && parameters.length == 2
                    && parameters[1].getInternalName().equals(AssertJ.MESSAGE_FACTORY);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.ARETURN && createsFactory) {
                mv.visitInsn(Opcodes.DUP);
                ArgumentArray.load(mv, parameters);
                Rules.hook("AssertionHooks.factoryCreated").emitCall(mv, "(Ljava/lang/Object;[Ljava/lang/Object;)V");
            } else if (opcode == Opcodes.ARETURN && createsError) {
                mv.visitInsn(Opcodes.DUP);
                mv.visitVarInsn(Opcodes.ALOAD, 2);
                Rules.hook("AssertionHooks.errorCreated").emitCall(mv, "(Ljava/lang/Object;Ljava/lang/Object;)V");
            }
            super.visitInsn(opcode);
        }
    }
}
