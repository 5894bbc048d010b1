package dev.ariadne.sim.agent;

import dev.ariadne.sim.agent.Rules.Hook;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Routes accesses to static fields of the JDK through hooks, for the fields that have a rule. */
final class FieldRewriter extends MethodVisitor {
    private final Rules rules;
    private final String method;

    FieldRewriter(MethodVisitor next, Rules rules, String owner, String method) {
        super(Opcodes.ASM9, next);
        this.rules = rules;
        this.method = method;
    }

    @Override
    public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
        boolean isOwned = rules.owned.contains(type + "." + name) && !method.startsWith("<clinit>");
        if (isOwned && opcode == Opcodes.PUTSTATIC) {
            super.visitFieldInsn(Opcodes.GETSTATIC, type, name, descriptor);
            own("write", "Ljava/lang/Object;", type + "." + name, descriptor);
        }
        super.visitFieldInsn(opcode, type, name, descriptor);
        if (isOwned && opcode == Opcodes.GETSTATIC) {
            boolean beginsNew = rules.renewed.contains(type + "." + name);
            own(beginsNew ? "readNew" : "read", "", type + "." + name, descriptor);
        }
        if (opcode == Opcodes.GETSTATIC) {
            Hook hook = rules.reads.get(type + "." + name);
            if (hook != null && !method.startsWith("<clinit>")) {
                rules.matched.add(type + "." + name);
                call(hook, "(" + descriptor + ")" + descriptor);
            }
        }
    }

    private void own(String hook, String more, String field, String descriptor) {
        rules.matched.add(field);
        super.visitLdcInsn(field);
        call(Rules.hook("StaticHooks." + hook), "(Ljava/lang/Object;" + more + "Ljava/lang/String;)Ljava/lang/Object;");
        super.visitTypeInsn(Opcodes.CHECKCAST, Type.getType(descriptor).getInternalName());
    }

    private void call(Hook hook, String descriptor) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, hook.owner(), hook.name(), descriptor, false);
    }
}
