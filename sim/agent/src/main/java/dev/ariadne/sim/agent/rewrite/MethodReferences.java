package dev.ariadne.sim.agent.rewrite;

import static dev.ariadne.sim.hook.classes.ClassShape.REFERENCE;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Turns each method reference to a mutable object of the JDK into a lambda, whose call the rewriter then sees. The JVM would otherwise make that call
 * from a generated class, which has no sites.
 */
final class MethodReferences extends ClassVisitor {
    private static final Pattern MUTABLE_TYPES = Pattern.compile(
            "java/(util(/concurrent(/\\w+)?|/regex|/zip|/random)?|text|security|nio(/charset)?)/(?!Optional|UUID|Comparator|TimeUnit|Pattern)\\w+"
                    + "|javax/crypto/\\w+|java/lang/(StringBuilder|StringBuffer|Appendable)");

    private record Lambda(Handle own, Handle called, int line) {}

    private final ProgramClass.Context context;
    private final List<Lambda> lambdas = new ArrayList<>();
    private boolean isInterface;

    MethodReferences(ClassVisitor next, ProgramClass.Context context) {
        super(Opcodes.ASM9, next);
        this.context = context;
    }

    /** Returns whether this class has generated a method. */
    static boolean isGenerated(String method) {
        return method.startsWith(REFERENCE) && Character.isLetter(method.charAt(REFERENCE.length()));
    }

    @Override
    public void visit(
            int version,
            int access,
            String name,
            @Nullable String signature,
            @Nullable String parent,
            String @Nullable [] interfaces) {
        isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
        super.visit(version, access, name, signature, parent, interfaces);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
        MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
        return next == null ? null : new Redirection(next);
    }

    private final class Redirection extends MethodVisitor {
        private int line = -1;

        Redirection(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
            super.visitLineNumber(number, start);
        }

        /** A serializable reference has another bootstrap method, and must keep its target. */
        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            Object[] redirected = arguments.clone();
            if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                    && bootstrap.getName().equals("metafactory")
                    && arguments[1] instanceof Handle called
                    && needsLambda(called)
                    && line >= 0) {
                redirected[1] = addLambda(called, Type.getArgumentTypes(descriptor), line);
            }
            super.visitInvokeDynamicInsn(name, descriptor, bootstrap, redirected);
        }
    }

    private boolean needsLambda(Handle called) {
        return (called.getTag() == Opcodes.H_INVOKEVIRTUAL || called.getTag() == Opcodes.H_INVOKEINTERFACE)
                && MUTABLE_TYPES.matcher(called.getOwner()).matches()
                && !context.rules().mayConcernCall(called.getOwner(), called.getName() + called.getDesc());
    }

    /** A captured receiver must have exactly the type of the lambda's first parameter. */
    private Handle addLambda(Handle called, Type[] captured, int line) {
        String receiver = captured.length == 0 ? called.getOwner() : captured[0].getInternalName();
        Handle own = new Handle(
                Opcodes.H_INVOKESTATIC,
                context.name(),
                REFERENCE + called.getName() + "$" + lambdas.size(),
                CallRewriter.withReceiver(receiver, called.getDesc()),
                isInterface);
        lambdas.add(new Lambda(own, called, line));
        return own;
    }

    @Override
    public void visitEnd() {
        lambdas.forEach(this::generate);
        super.visitEnd();
    }

    private void generate(Lambda lambda) {
        String method = lambda.own.getName() + lambda.own.getDesc();
        context.shape().addedMethods.add(method);
        context.declare(method, Type.getArgumentsAndReturnSizes(lambda.own.getDesc()) >> 2);
        MethodVisitor body = super.visitMethod(
                Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC,
                lambda.own.getName(),
                lambda.own.getDesc(),
                null,
                null);
        body.visitCode();
        Label start = new Label();
        body.visitLabel(start);
        body.visitLineNumber(lambda.line, start);
        int slot = 0;
        for (Type argument : Type.getArgumentTypes(lambda.own.getDesc())) {
            body.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot);
            slot += argument.getSize();
        }
        Handle called = lambda.called;
        body.visitMethodInsn(
                called.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL,
                called.getOwner(),
                called.getName(),
                called.getDesc(),
                called.isInterface());
        body.visitInsn(Type.getReturnType(called.getDesc()).getOpcode(Opcodes.IRETURN));
        body.visitMaxs(0, slot);
        body.visitEnd();
    }
}
