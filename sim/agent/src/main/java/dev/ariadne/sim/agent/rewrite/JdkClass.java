package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.bytecode.ReleaseHandlers;
import dev.ariadne.sim.agent.bytecode.StackSizes;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.agent.rules.Rules.Answer;
import dev.ariadne.sim.agent.rules.Rules.Hook;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites a class of the JDK. The class may already be loaded, so only method bodies change. Threads outside a simulation see the original
 * behaviour.
 */
public final class JdkClass extends ClassVisitor {
    private final Rules rules;
    private final Hierarchy hierarchy;
    private final String name;
    private final boolean isThread;
    private final Operands.Locals locals;

    /** Whether the class's monitors belong to one machine; see {@link Rules#waitOnMonitors}. */
    private final boolean waitsOnMonitors;

    private JdkClass(
            ClassVisitor next,
            Rules rules,
            Hierarchy hierarchy,
            String name,
            boolean waitsOnMonitors,
            Operands.Locals locals) {
        super(Opcodes.ASM9, next);
        this.locals = locals;
        this.rules = rules;
        this.hierarchy = hierarchy;
        this.name = name;
        this.waitsOnMonitors = waitsOnMonitors;
        isThread = hierarchy.isThread(name);
    }

    /** @param isLoaded whether the class is already loaded, so that the modifiers of its methods must not change */
    public static byte[] rewrite(byte[] file, Rules rules, Hierarchy hierarchy, String name, boolean isLoaded) {
        ClassReader reader = new ClassReader(file);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        boolean waits = rules.waitsOnMonitors(name) || References.toWaiting(reader);
        ClassVisitor rewriter = new JdkClass(
                StackSizes.of(writer, isLoaded), rules, hierarchy, name, waits, new Operands.Locals(reader));
        boolean staysAsItIs = isLoaded && Rules.givesNoWay(name);
        reader.accept(staysAsItIs ? rewriter : new SynchronizedMethods(rewriter, name, isLoaded), 0);
        return writer.toByteArray();
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String method, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
        MethodVisitor next = super.visitMethod(access, method, descriptor, signature, thrown);
        boolean hasBody = (access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) == 0;
        if (hasBody && SynchronizationReports.concernsJdkClass(name) && !method.equals("<clinit>")) {
            next = new SynchronizationReports(next, hierarchy, locals, name, method.concat(descriptor));
        }
        return hasBody ? new Body(next, (access & Opcodes.ACC_STATIC) != 0, method, descriptor) : next;
    }

    private final class Body extends CallRewriter {
        private final boolean isStatic;
        private final String descriptor;
        private final @Nullable Hook after;

        /** Whether the body runs outside the simulation, as all static initializers do. */
        private final boolean isOutside;

        private final @Nullable Hook outsideIf;
        private final Label from = new Label();
        private final Label to = new Label();
        private final ReleaseHandlers releases = new ReleaseHandlers(mv);

        Body(MethodVisitor next, boolean isStatic, String method, String descriptor) {
            super(next, JdkClass.this.rules, hierarchy, name, method + descriptor);
            this.isStatic = isStatic;
            this.descriptor = descriptor;
            after = rules.after.get(name + "." + method + descriptor);
            outsideIf = rules.outsideIf.get(name + "." + method + descriptor);
            isOutside = method.equals("<clinit>") || rules.outside.contains(name + "." + method + descriptor);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            if (isOutside) {
                call(Rules.hook("Guest.beginOutside"), "()V");
            }
            outsideIf("beginIf");
            if (hasExitCode()) {
                super.visitLabel(from);
            }
            String key = owner + "." + method;
            if (isThread && method.equals("run()V")) {
                callWithReceiver(Rules.hook("ThreadHooks.begins"), "java/lang/Thread");
            }
            Hook before = rules.before.get(key);
            if (before != null) {
                journal.matched(rules, key);
                callWithReceiver(before, shown(Type.getObjectType(owner)).getInternalName());
            }
            Hook entry = rules.entries.get(key);
            if (entry != null) {
                journal.matched(rules, key);
                call(entry, Type.getMethodDescriptor(Type.VOID_TYPE, loadAll(!method.startsWith("<init>"))));
            }
            Hook firstArgument = rules.firstArguments.get(key);
            if (firstArgument != null) {
                journal.matched(rules, key);
                Type type = Type.getArgumentTypes(descriptor)[0];
                callWithAll(firstArgument, type);
                super.visitVarInsn(type.getOpcode(Opcodes.ISTORE), isStatic ? 0 : 1);
            }
            Hook leftOut = rules.leftOut.get(key);
            if (leftOut != null) {
                journal.matched(rules, key);
                leaveOut(leftOut);
            }
            Answer answer = rules.answers.get(key);
            if (answer != null) {
                journal.matched(rules, key);
                answer(answer);
            }
        }

        private boolean hasExitCode() {
            return isOutside || outsideIf != null || after != null;
        }

        private void outsideIf(String step) {
            if (outsideIf != null) {
                journal.matched(rules, owner + "." + method);
                callWithAll(outsideIf, Type.BOOLEAN_TYPE);
                call(Rules.hook("Outside." + step), "(Z)V");
            }
        }

        private void callWithReceiver(Hook hook, String type) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            call(hook, "(L" + type + ";)V");
        }

        /** Emits code that returns the hook's result if the test hook returns true. The stack is still empty, and no local has changed. */
        private void answer(Answer answer) {
            if (answer.tested() == Rules.Tested.ARGUMENTS) {
                callWithAll(answer.test(), Type.BOOLEAN_TYPE);
            } else if (answer.tested() == Rules.Tested.RECEIVER && !isStatic) {
                super.visitVarInsn(Opcodes.ALOAD, 0);
                call(answer.test(), Type.getMethodDescriptor(Type.BOOLEAN_TYPE, shown(Type.getObjectType(owner))));
            } else {
                call(answer.test(), "()Z");
            }
            Label otherwise = new Label();
            super.visitJumpInsn(Opcodes.IFEQ, otherwise);
            callWithAll(answer.hook(), Type.getReturnType(descriptor));
            leave();
            super.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
            goOnAt(otherwise);
        }

        /**
         * Emits a call of the hook that enters or exits a monitor in the simulation before the JVM does. If the class waits on its monitors, the JVM
         * locks a stand-in instead, because a waiting thread would keep holding the real monitor.
         */
        private void monitor(String hook) {
            if (waitsOnMonitors) {
                call(Rules.hook("MonitorHooks." + hook + "StandIn"), "(Ljava/lang/Object;)Ljava/lang/Object;");
            } else {
                super.visitInsn(Opcodes.DUP);
                call(Rules.hook("MonitorHooks." + hook + "Jdk"), "(Ljava/lang/Object;)V");
            }
        }

        /** Emits the code that runs last, whether the method returns or throws. */
        private void leave() {
            outsideIf("endIf");
            if (isOutside) {
                call(Rules.hook("Guest.endOutside"), "()V");
            }
            if (after != null) {
                journal.matched(rules, owner + "." + method);
                callWithReceiver(after, shown(Type.getObjectType(owner)).getInternalName());
            }
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            if (hasExitCode()) {
                super.visitLabel(to);
                super.visitTryCatchBlock(from, to, to, null);
                Object[] given = given();
                super.visitFrame(Opcodes.F_FULL, given.length, given, 1, new Object[] {"java/lang/Throwable"});
                leave();
                super.visitInsn(Opcodes.ATHROW);
            }
            super.visitMaxs(stack, locals);
        }

        /** Returns the receiver and the parameters as the types of a stack map frame. */
        private Object[] given() {
            List<Object> given = new ArrayList<>();
            if (!isStatic) {
                given.add(owner);
            }
            for (Type type : Type.getArgumentTypes(descriptor)) {
                given.add(
                        switch (type.getSort()) {
                            case Type.LONG -> Opcodes.LONG;
                            case Type.FLOAT -> Opcodes.FLOAT;
                            case Type.DOUBLE -> Opcodes.DOUBLE;
                            case Type.OBJECT, Type.ARRAY -> type.getInternalName();
                            default -> Opcodes.INTEGER;
                        });
            }
            return given.toArray();
        }

        private void leaveOut(Hook hook) {
            callWithAll(hook, Type.BOOLEAN_TYPE);
            Label otherwise = new Label();
            super.visitJumpInsn(Opcodes.IFEQ, otherwise);
            super.visitInsn(Opcodes.RETURN);
            goOnAt(otherwise);
        }

        /** Calls a hook with the receiver and the arguments. */
        private void callWithAll(Hook hook, Type result) {
            callAndCast(hook, result, loadAll(true));
        }

        /** Passes the result on the stack through the method's hook, if it has one. */
        private void filterResult() {
            Hook hook = rules.returns.get(owner + "." + method);
            if (hook == null) {
                return;
            }
            journal.matched(rules, owner + "." + method);
            Type result = Type.getReturnType(descriptor);
            List<Type> types = new ArrayList<>(List.of(loadAll(true)));
            if (result.getSort() != Type.VOID) {
                types.add(0, shown(result));
            }
            callAndCast(hook, result, types.toArray(new Type[0]));
        }

        private void callAndCast(Hook hook, Type result, Type[] parameters) {
            call(hook, Type.getMethodDescriptor(shown(result), parameters));
            if (!shown(result).equals(result)) {
                super.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
            }
        }

        /** Pushes the receiver and the arguments, and returns their types as hooks declare them. */
        private Type[] loadAll(boolean withReceiver) {
            List<Type> types = new ArrayList<>();
            if (!isStatic && withReceiver) {
                super.visitVarInsn(Opcodes.ALOAD, 0);
                types.add(shown(Type.getObjectType(owner)));
            }
            int slot = isStatic ? 0 : 1;
            for (Type argument : Type.getArgumentTypes(descriptor)) {
                super.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot);
                slot += argument.getSize();
                types.add(shown(argument));
            }
            return types.toArray(new Type[0]);
        }

        /** Returns the type that a hook's signature uses for the given type. Hooks use {@code Object} for internal types of the JDK. */
        private Type shown(Type type) {
            boolean isInternal = type.getSort() == Type.OBJECT
                    && !(type.getInternalName().startsWith("java/")
                            && !isNewerThanHooks(type.getInternalName())
                            && hierarchy.isPublic(type.getInternalName()));
            return isInternal ? Type.getObjectType("java/lang/Object") : type;
        }

        /** Returns whether a public class is missing from JDK 17, against which the hooks are compiled. */
        private boolean isNewerThanHooks(String type) {
            return type.startsWith("java/lang/foreign/") || type.startsWith("java/util/concurrent/StructuredTaskScope");
        }

        private void goOnAt(Label label) {
            super.visitLabel(label);
            super.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
            super.visitInsn(Opcodes.NOP); // the method's own first frame may be at its first instruction
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
            super.visitTryCatchBlock(start, releases.endOf(start, end, handler, type), handler, type);
        }

        @Override
        public void visitLabel(Label label) {
            releases.beforeLabel(label);
            super.visitLabel(label);
        }

        /** Releases the real monitor first, so that the call of the hook is outside the handler's own range. */
        private void exitMonitorInHandler() {
            super.visitInsn(Opcodes.DUP);
            super.visitInsn(Opcodes.MONITOREXIT);
            releases.endSelfCoveringRanges();
            call(Rules.hook("MonitorHooks.leaveJdk"), "(Ljava/lang/Object;)V");
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.MONITOREXIT && !waitsOnMonitors && releases.isInHandler()) {
                exitMonitorInHandler();
                return;
            }
            if (opcode == Opcodes.MONITORENTER) {
                releases.entersMonitor();
                monitor("enter");
            } else if (opcode == Opcodes.MONITOREXIT) {
                releases.endSelfCoveringRanges();
                monitor("leave");
            } else if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
                filterResult();
                leave();
            }
            super.visitInsn(opcode);
        }
    }
}
