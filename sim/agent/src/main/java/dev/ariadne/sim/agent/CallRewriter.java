package dev.ariadne.sim.agent;

import dev.ariadne.sim.agent.Rules.Hook;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Turns calls for which there is a rule, and method references to them, into calls of hooks. */
class CallRewriter extends MethodVisitor {
    private static final String THREAD = "java/lang/Thread";

    final Rules rules;

    /** The class that is rewritten. */
    final String owner;

    /** The method that is rewritten, such as {@code run()V}. */
    final String method;

    private final Hierarchy hierarchy;

    CallRewriter(MethodVisitor next, Rules rules, Hierarchy hierarchy, String owner, String method) {
        super(Opcodes.ASM9, new FieldRewriter(next, rules, owner, method));
        this.rules = rules;
        this.hierarchy = hierarchy;
        this.owner = owner;
        this.method = method;
    }

    final void call(Hook hook, String descriptor) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, hook.owner(), hook.name(), descriptor, false);
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
        String declaring = declaring(type, name + descriptor);
        Hook hook = opcode == Opcodes.INVOKESPECIAL && !isOwnOnly(declaring, name)
                ? null
                : hookFor(declaring, name + descriptor);
        if (hook == null) {
            if (rules.refused.contains(type + "." + name + descriptor)
                    || (rules.leadsOut(type, name) && hierarchy.isNative(type, name + descriptor))) {
                super.visitLdcInsn(type.replace('/', '.') + "." + name);
                call(Rules.hook("MachineHooks.refuse"), "(Ljava/lang/String;)V");
            }
            super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
            Hook result = rules.results.get(type + "." + name + descriptor);
            if (result != null) {
                rules.matched.add(type + "." + name + descriptor);
                String returned = Type.getReturnType(descriptor).getDescriptor();
                call(result, "(" + returned + ")" + returned);
            }
        } else {
            call(hook, opcode == Opcodes.INVOKESTATIC ? descriptor : withReceiver(declaring, descriptor));
        }
    }

    /** Whether a call that goes past overriding methods meets no other method than an ordinary one. */
    private static boolean isOwnOnly(String type, String name) {
        return name.startsWith("notify") || name.equals("wait") || type.equals("java/io/RandomAccessFile");
    }

    /** The class of the JDK whose method is called, where it is called through one of the program's. */
    private String declaring(String type, String called) {
        if (type.startsWith("java/") || type.startsWith("[") || !rules.calledMethods.contains(called)) {
            return type;
        }
        String inherited = hierarchy.inherits(type, called);
        return inherited == null ? type : hierarchy.isThread(inherited) ? THREAD : inherited;
    }

    private @Nullable Hook hookFor(String type, String called) {
        String call = type + "." + called;
        for (String place : new String[] {owner + "." + method, owner}) {
            Hook within = rules.callsWithin.get(place + " " + call);
            if (within != null) {
                rules.matched.add(place + " " + call);
                return within;
            }
        }
        Hook hook = rules.calls.get(call);
        if (hook == null || owner.equals(THREAD)) { // it calls its own methods as they are
            return null;
        }
        rules.matched.add(call);
        return hook;
    }

    static String withReceiver(String type, String descriptor) {
        return "(L" + type + ";" + descriptor.substring(1);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        Object[] rewritten = arguments.clone();
        for (int i = 0; i < rewritten.length; i++) {
            if (rewritten[i] instanceof Handle handle) {
                rewritten[i] = hooked(handle);
            }
        }
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, rewritten);
    }

    private Handle hooked(Handle handle) {
        boolean isStatic = handle.getTag() == Opcodes.H_INVOKESTATIC;
        if (!isStatic && handle.getTag() != Opcodes.H_INVOKEVIRTUAL) {
            return handle;
        }
        Hook hook = rules.calls.get(handle.getOwner() + "." + handle.getName() + handle.getDesc());
        if (hook == null) {
            return handle;
        }
        String descriptor = isStatic ? handle.getDesc() : withReceiver(handle.getOwner(), handle.getDesc());
        return new Handle(Opcodes.H_INVOKESTATIC, hook.owner(), hook.name(), descriptor, false);
    }
}
