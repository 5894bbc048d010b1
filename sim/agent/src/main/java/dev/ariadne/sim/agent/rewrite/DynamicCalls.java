package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.HookClasses;
import dev.ariadne.sim.library.JacocoProbes;
import java.util.Arrays;
import java.util.Set;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Examines the call sites and constants that a program class links at run time. The JVM links each of them only once, so a linked result that
 * references objects of one process would expose those objects to the next process. {@code LinkHooks} reports such a call site only when it is
 * linked, because most of them are never linked. For example, the Scala compiler adds one to every class that has a lambda.
 */
final class DynamicCalls extends MethodVisitor {
    private static final String SWITCHES = "java/lang/runtime/SwitchBootstraps";

    private final Set<String> retainingBootstraps;

    DynamicCalls(MethodVisitor next, Set<String> retainingBootstraps) {
        super(Opcodes.ASM9, next);
        this.retainingBootstraps = retainingBootstraps;
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        Handle linker = bootstrap;
        if (bootstrap.getOwner().equals(SWITCHES) && hasEnumLabels(bootstrap, arguments)) {
            linker = new Handle(
                    Opcodes.H_INVOKESTATIC,
                    HookClasses.internalName("SwitchHooks"),
                    "link",
                    bootstrap.getDesc(),
                    false);
        }
        super.visitInvokeDynamicInsn(name, descriptor, linker, arguments);
    }

    private static boolean hasEnumLabels(Handle bootstrap, Object[] labels) {
        return bootstrap.getName().equals("enumSwitch")
                || Arrays.stream(labels)
                        .anyMatch(label -> label instanceof ConstantDynamic constant
                                && constant.getDescriptor().equals("Ljava/lang/Enum$EnumDesc;"));
    }

    @Override
    public void visitLdcInsn(Object value) {
        if (value instanceof ConstantDynamic constant && !JacocoProbes.isAdded(constant.getName())) {
            retainingBootstraps.add(constant.getBootstrapMethod().getOwner());
        }
        super.visitLdcInsn(value);
    }
}
