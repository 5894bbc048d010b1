package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.rules.Rules;
import java.util.Map;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Checks the calls of a program's native methods, and the libraries that a test loads; see {@code NativeCalls}. */
final class NativeCallChecks extends MethodVisitor {
    /**
     * The prefixes of the classes through which a storage engine is called without a visible native method, with the engine's name. SQLite's
     * native methods override abstract ones, and LMDB uses a general bridge to native code.
     */
    private static final Map<String, String> INDIRECT_STORAGE = Map.of(
            "org/sqlite/core/DB", "sqlite",
            "org/sqlite/core/SafeStmtPtr", "sqlite",
            "org/lmdbjava/", "lmdb");

    private final ProgramClass.Context context;

    NativeCallChecks(MethodVisitor next, ProgramClass.Context context) {
        super(Opcodes.ASM9, next);
        this.context = context;
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
        if (context.swapsStatics() && type.equals("java/lang/System") && name.equals("load")) {
            super.visitLdcInsn(Type.getObjectType(context.name()));
            Rules.hook("NativeCalls.load").emitCall(mv, "(Ljava/lang/String;Ljava/lang/Class;)V");
            return;
        }
        if (context.hierarchy().isOfProgram(type)) {
            for (Map.Entry<String, String> storage : INDIRECT_STORAGE.entrySet()) {
                if (type.startsWith(storage.getKey())) {
                    super.visitLdcInsn(storage.getValue());
                    Rules.hook("NativeCalls.usesStorage").emitCall(mv, "(Ljava/lang/String;)V");
                }
            }
            if (context.swapsStatics() && context.hierarchy().isNative(type, name + descriptor)) {
                super.visitLdcInsn(Type.getObjectType(type));
                super.visitLdcInsn(name);
                super.visitLdcInsn(descriptor);
                Rules.hook("NativeCalls.calls")
                        .emitCall(mv, "(Ljava/lang/Class;Ljava/lang/String;Ljava/lang/String;)V");
            }
        }
        super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
    }
}
