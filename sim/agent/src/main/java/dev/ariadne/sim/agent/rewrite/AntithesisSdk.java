package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.rules.Rules;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Replaces the public methods of the Antithesis SDK with calls of {@link dev.ariadne.sim.hook.AntithesisHooks}. The SDK's internal classes,
 * which load a native library and write files, are then never used.
 */
final class AntithesisSdk extends ClassVisitor {
    private static final String PACKAGE = "com/antithesis/sdk/";
    private static final int PUBLIC_STATIC = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC;

    private AntithesisSdk(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** Returns a visitor that replaces the methods if the class belongs to the SDK's API, and otherwise returns {@code next}. */
    static ClassVisitor redirect(String type, ClassVisitor next) {
        // A shaded jar may add a prefix to the package.
        boolean isApi = type.endsWith(PACKAGE + "Assert")
                || type.endsWith(PACKAGE + "Lifecycle")
                || type.endsWith(PACKAGE + "Random");
        return isApi ? new AntithesisSdk(next) : next;
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
        MethodVisitor body = super.visitMethod(access, name, descriptor, signature, thrown);
        boolean isRandom = name.equals("getRandom") && descriptor.equals("()J");
        // Random.randomChoice keeps its code, because it only calls getRandom.
        if (body == null || (access & PUBLIC_STATIC) != PUBLIC_STATIC || !(isRandom || descriptor.endsWith(")V"))) {
            return body;
        }
        body.visitCode();
        if (isRandom) {
            Rules.hook("AntithesisHooks.random").emitCall(body, "()J");
            body.visitInsn(Opcodes.LRETURN);
        } else {
            body.visitLdcInsn(name);
            ArgumentArray.load(body, Type.getArgumentTypes(descriptor));
            Rules.hook("AntithesisHooks.call").emitCall(body, "(Ljava/lang/String;[Ljava/lang/Object;)V");
            body.visitInsn(Opcodes.RETURN);
        }
        body.visitMaxs(0, Type.getArgumentsAndReturnSizes(descriptor) >> 2);
        body.visitEnd();
        return null;
    }
}
