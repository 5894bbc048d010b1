package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.HookClasses;
import dev.ariadne.sim.agent.bytecode.Loops;
import dev.ariadne.sim.agent.bytecode.ReleaseHandlers;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.library.JacocoProbes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites a method of a program: its monitors, exception handlers, loops and scheduling points. */
final class ProgramMethod extends CallRewriter {
    private static final String OBJECT_TO_NOTHING = "(Ljava/lang/Object;)V";

    private final ProgramClass.Context context;
    private final boolean isStatic;
    private final boolean isSynchronized;

    /** Whether this is a static initializer that the JVM runs; see {@code JvmInitializers}. */
    private final boolean isJvmInitializer;

    /** Whether this is the method through which the JVM requests a class from a loader. */
    private final boolean isLoadClass;

    private final SwitchPoints points;

    /** Null unless the method reports to the model of stale reads. */
    private final @Nullable MemoryReports memory;

    private final boolean hasFrames;
    private final boolean canLinkLate;
    private final Label from = new Label();
    private final Label to = new Label();
    private final ReleaseHandlers releases = new ReleaseHandlers(mv);

    /**
     * Maps each handler that could catch {@code Gone} to its new entry point. The entry points are placed after the method's code, where no handler
     * applies, so they can rethrow {@code Gone}. With {@link #memory}, all handlers have such an entry point.
     */
    private final Map<Label, Label> entries = new LinkedHashMap<>();

    private final List<Label> catchingAll = new ArrayList<>();

    /** The stack map frame at each label that has one. */
    private final Map<Label, Frame> frames = new HashMap<>();

    /** The labels at the position of the next frame. */
    private final List<Label> here = new ArrayList<>();

    record Frame(List<Object> locals, List<Object> stack) {}

    /** Null if the method has no loop. */
    private final @Nullable LoopCounters counters;

    /** Emits code for an exception that leaves the method; null if there is no such code. */
    private @Nullable Runnable onException;

    /** The start of the code that locks the monitor of a synchronized method, until that code has a line. */
    private @Nullable Label entersMonitor;

    ProgramMethod(
            MethodVisitor next,
            ProgramClass.Context context,
            int access,
            String method,
            String descriptor,
            int version,
            @Nullable String source,
            @Nullable Loops loops) {
        super(
                withRaceReports(
                        new InitializationChecks(
                                new DynamicCalls(
                                        new HeapAccesses(new NativeCallChecks(next, context), context.hierarchy()),
                                        context.retainingBootstraps()),
                                context,
                                access,
                                method,
                                context.leanMethods().contains(method + descriptor),
                                version),
                        context,
                        method,
                        descriptor,
                        source),
                context.rules(),
                context.hierarchy(),
                context.name(),
                method + descriptor);
        this.context = context;
        isStatic = (access & Opcodes.ACC_STATIC) != 0;
        isJvmInitializer = method.equals("<clinit>") && !context.shape().isReusable;
        isSynchronized = (access & Opcodes.ACC_SYNCHRONIZED) != 0 || isJvmInitializer;
        isLoadClass = !isStatic && (method + descriptor).equals("loadClass(Ljava/lang/String;)Ljava/lang/Class;");
        points = new SwitchPoints(mv, context, method, descriptor, source);
        memory = context.observedMethods().contains(method + descriptor)
                        && !context.unmodelledMethods().contains(method + descriptor)
                        && !JacocoProbes.isAdded(method)
                        && mv.getDelegate() instanceof SynchronizationReports reports
                ? new MemoryReports(reports.state, context, points, method + descriptor, isStatic)
                : null;
        hasFrames = version >= Opcodes.V1_6;
        canLinkLate = version >= Opcodes.V1_7;
        counters = loops == null ? null : new LoopCounters(mv, loops, context, method + descriptor);
    }

    /** The reports follow the switch point of their instruction, so that no other thread runs between a report and its instruction. */
    private static MethodVisitor withRaceReports(
            MethodVisitor next,
            ProgramClass.Context context,
            String method,
            String descriptor,
            @Nullable String source) {
        if (context.uncheckedMethods().contains(method + descriptor)) {
            return next;
        }
        boolean isChecked = context.reportsLines().test(method + descriptor)
                && !method.equals("<clinit>")
                && !method.startsWith("$");
        return isChecked
                ? new AccessReports(next, context, method, descriptor, source)
                : new SynchronizationReports(
                        next, context.hierarchy(), context.locals(), context.name(), method + descriptor);
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (context.unmodelledMethods().contains(method)) {
            call(Rules.hook("MemoryHooks.staysUnknown"), "()V");
        }
        if (isLoadClass) {
            findHooks();
            loading("beginsLoading");
        }
        if (method.equals("loadClass(Ljava/lang/String;Z)Ljava/lang/Class;") && LauncherCalls.isLauncher(owner)) {
            loadIfReused();
        }
        if (counters != null) {
            counters.initialize();
        }
        if (method.equals("run()V") && !isStatic && context.hierarchy().mayBeThread(owner)) {
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, "java/lang/Thread", "currentThread", "()Ljava/lang/Thread;", false);
            call(Rules.hook("ThreadHooks.begins"), "(Ljava/lang/Thread;)V");
        }
        if (isSynchronized) {
            if (!isJvmInitializer) {
                entersMonitor = new Label();
                super.visitLabel(entersMonitor);
            }
            pushMonitor();
            if (!isJvmInitializer) {
                points.beforeMonitor(SwitchPoints.simpleName(owner) + (isStatic ? ".class" : ""));
            }
            monitor("enter");
        }
        if (catchesAll()) {
            super.visitLabel(from);
        }
    }

    private boolean catchesAll() {
        return isSynchronized || isLoadClass || onException != null;
    }

    /** Adds code that runs when an exception leaves the method, with the exception on the stack. Must be called before {@link #visitCode}. */
    void onException(Runnable emit) {
        onException = emit;
    }

    /** Returns the visitor that receives the rewritten code. */
    MethodVisitor output() {
        return mv;
    }

    /** See {@link ReleaseHandlers#isInHandler}. */
    boolean isInOwnHandler() {
        return releases.isInHandler();
    }

    /** Emits the code that runs last, whether the method returns or throws. */
    private void leave() {
        if (isSynchronized) {
            pushMonitor();
            monitor("leave");
        }
        if (isLoadClass) {
            loading("endsLoading");
        }
    }

    private void loading(String hook) {
        super.visitVarInsn(Opcodes.ALOAD, 0);
        call(Rules.hook("ProgramLoaders." + hook), OBJECT_TO_NOTHING);
    }

    /** Emits code that makes a class loader return the hook classes, regardless of the loader's own delegation rules. */
    private void findHooks() {
        Label other = new Label();
        super.visitVarInsn(Opcodes.ALOAD, 1);
        call(Rules.hook("ProgramLoaders.isHook"), "(Ljava/lang/String;)Z");
        super.visitJumpInsn(Opcodes.IFEQ, other);
        super.visitVarInsn(Opcodes.ALOAD, 0);
        super.visitVarInsn(Opcodes.ALOAD, 1);
        call(Rules.hook("ProgramLoaders.hook"), "(Ljava/lang/Object;Ljava/lang/String;)Ljava/lang/Class;");
        super.visitInsn(Opcodes.ARETURN);
        super.visitLabel(other);
        if (hasFrames) {
            frame(new Frame(List.of(owner, "java/lang/String"), List.of()));
        }
        super.visitInsn(Opcodes.NOP); // the method's own first frame may be at its first instruction
    }

    /** Emits code that skips the body of {@code loadClass(String, boolean)} in a reused loader. */
    private void loadIfReused() {
        Label other = new Label();
        super.visitVarInsn(Opcodes.ALOAD, 0);
        call(Rules.hook("LauncherHooks.isReused"), "(Ljava/lang/ClassLoader;)Z");
        super.visitJumpInsn(Opcodes.IFEQ, other);
        super.visitVarInsn(Opcodes.ALOAD, 0);
        super.visitVarInsn(Opcodes.ALOAD, 1);
        super.visitVarInsn(Opcodes.ILOAD, 2);
        call(Rules.hook("LauncherHooks.load"), "(Ljava/lang/ClassLoader;Ljava/lang/String;Z)Ljava/lang/Class;");
        super.visitInsn(Opcodes.ARETURN);
        super.visitLabel(other);
        if (hasFrames) {
            frame(new Frame(List.of(owner, "java/lang/String", Opcodes.INTEGER), List.of()));
        }
        super.visitInsn(Opcodes.NOP);
    }

    private void pushMonitor() {
        if (isStatic) {
            super.visitLdcInsn(Type.getObjectType(owner));
        } else {
            super.visitVarInsn(Opcodes.ALOAD, 0);
        }
    }

    private void monitor(String hook) {
        if (isJvmInitializer) {
            call(Rules.hook("JvmInitializers." + hook), "(Ljava/lang/Class;)V");
        } else {
            call(Rules.hook("MonitorHooks." + hook), OBJECT_TO_NOTHING);
        }
    }

    @Override
    public void visitLineNumber(int line, Label start) {
        if (entersMonitor != null) {
            super.visitLineNumber(line, entersMonitor); // the JVM also shows a blocked thread at the first line
            entersMonitor = null;
        }
        points.atLine(line);
        if (memory != null) {
            memory.atLine();
        }
        if (counters != null) {
            counters.atLine(line);
        }
        super.visitLineNumber(line, start);
    }

    @Override
    public void visitVarInsn(int opcode, int slot) {
        if (opcode == Opcodes.ALOAD) {
            points.loadsVariable(slot);
        }
        if (counters != null) {
            counters.uses(slot);
        }
        super.visitVarInsn(opcode, slot);
    }

    @Override
    public void visitIincInsn(int slot, int increment) {
        if (counters != null) {
            counters.uses(slot);
        }
        super.visitIincInsn(slot, increment);
    }

    @Override
    public void visitLocalVariable(
            String name, String descriptor, @Nullable String signature, Label start, Label end, int index) {
        points.declaresVariable(name, descriptor, index);
        super.visitLocalVariable(name, descriptor, signature, start, end, index);
    }

    @Override
    public void visitInsn(int opcode) {
        points.before(opcode);
        if (opcode == Opcodes.MONITORENTER) {
            releases.entersMonitor();
            call(Rules.hook("MonitorHooks.enter"), OBJECT_TO_NOTHING);
        } else if (opcode == Opcodes.MONITOREXIT) {
            releases.endSelfCoveringRanges();
            call(Rules.hook("MonitorHooks.leave"), OBJECT_TO_NOTHING);
        } else {
            if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
                leave();
            }
            if (memory == null) {
                super.visitInsn(opcode);
            } else {
                memory.simple(opcode, () -> super.visitInsn(opcode));
            }
        }
    }

    @Override
    public void visitMaxs(int stack, int locals) {
        if (catchesAll()) {
            super.visitLabel(to);
            super.visitTryCatchBlock(from, to, to, null);
            if (hasFrames) {
                boolean needsThis = !isStatic && (isSynchronized || isLoadClass);
                frame(new Frame(needsThis ? List.of(owner) : List.of(), List.of("java/lang/Throwable")));
            }
            if (onException != null) {
                onException.run();
            }
            leave();
            super.visitInsn(Opcodes.ATHROW);
        }
        points.endOfMethod();
        entries.forEach(this::enter);
        if (counters != null) {
            counters.emitDetours(frames::get, this::repeatFrame);
        }
        super.visitMaxs(stack, locals);
    }

    // Handlers.

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
        boolean catchesAll = type == null || type.equals("java/lang/Throwable") || type.equals("java/lang/Error");
        if (catchesAll) {
            catchingAll.add(handler);
        }
        super.visitTryCatchBlock(
                start,
                releases.endOf(start, end, handler, type),
                catchesAll || memory != null ? entries.computeIfAbsent(handler, any -> new Label()) : handler,
                type);
    }

    @Override
    public void visitLabel(Label label) {
        releases.beforeLabel(label);
        super.visitLabel(label);
        here.add(label);
        if (counters != null) {
            counters.passes(label);
        }
    }

    @Override
    public void visitFrame(int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
        List<Object> all = new ArrayList<>(Arrays.asList(locals).subList(0, localCount));
        if (counters != null) {
            counters.declareIn(all);
        }
        Frame frame = new Frame(all, List.of(Arrays.copyOf(stack, stackCount)));
        frame(frame);
        here.forEach(label -> frames.put(label, frame));
        here.clear();
    }

    private void repeatFrame(Label label) {
        Frame frame = frames.get(label);
        if (frame != null) {
            frame(frame);
        }
    }

    private void frame(Frame frame) {
        super.visitFrame(
                Opcodes.F_NEW, frame.locals.size(), frame.locals.toArray(), frame.stack.size(), frame.stack.toArray());
    }

    /** Emits an entry point that rethrows {@code Gone} and passes every other exception to the handler. */
    private void enter(Label handler, Label entry) {
        super.visitLabel(entry);
        repeatFrame(handler);
        if (catchingAll.contains(handler)) {
            super.visitInsn(Opcodes.DUP);
            call(Rules.hook("MachineHooks.caught"), "(Ljava/lang/Throwable;)V");
        }
        if (memory != null) {
            memory.atHandler();
        }
        super.visitJumpInsn(Opcodes.GOTO, handler);
    }

    // Loops.

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        super.visitJumpInsn(opcode, counters == null ? label : counters.redirect(label));
    }

    // Calls and fields.

    @Override
    public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
        points.beforeField(opcode, type, name, descriptor);
        if (memory == null) {
            super.visitFieldInsn(opcode, type, name, descriptor);
        } else {
            memory.field(opcode, type, name, descriptor, () -> super.visitFieldInsn(opcode, type, name, descriptor));
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
        if (points.beforeCall(opcode, type, name, descriptor)) {
            return;
        } else if (memory == null) {
            rewriteCall(opcode, type, name, descriptor, isInterface);
        } else {
            memory.call(opcode, type, name, descriptor, () -> rewriteCall(opcode, type, name, descriptor, isInterface));
        }
        points.afterCall(opcode, type, name, descriptor);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        if (memory == null) {
            super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
        } else {
            memory.dynamicCall(
                    descriptor,
                    bootstrap,
                    arguments,
                    () -> super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments));
        }
    }

    private void rewriteCall(int opcode, String type, String name, String descriptor, boolean isInterface) {
        if (opcode != Opcodes.INVOKESPECIAL && !isInterface && mayInheritHookedMethod(type, name + descriptor)) {
            linkLate(opcode == Opcodes.INVOKESTATIC, type, name, descriptor);
        } else if (opcode != Opcodes.INVOKESTATIC && (name + descriptor).equals("getParent()Ljava/lang/ClassLoader;")) {
            super.visitInsn(Opcodes.DUP);
            super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
            call(
                    Rules.hook("ProgramLoaders.parent"),
                    "(Ljava/lang/Object;Ljava/lang/ClassLoader;)Ljava/lang/ClassLoader;");
        } else {
            super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
        }
    }

    @Override
    String classHashFilter() {
        return "ClassHashes.inProgram";
    }

    /** Whether a class whose superclasses are unknown could inherit the method from {@link Thread}. */
    private boolean mayInheritHookedMethod(String type, String called) {
        return canLinkLate
                && !context.shape().isReusable
                && rules.calls.containsKey("java/lang/Thread." + called)
                && context.hierarchy().isUnresolved(type, called);
    }

    private void linkLate(boolean isStaticCall, String type, String name, String descriptor) {
        Handle linker = new Handle(
                Opcodes.H_INVOKESTATIC,
                HookClasses.internalName("IndirectCalls"),
                "link",
                "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/invoke/MethodType;"
                        + "Ljava/lang/invoke/MethodHandle;)Ljava/lang/invoke/CallSite;",
                false);
        int kind = isStaticCall ? Opcodes.H_INVOKESTATIC : Opcodes.H_INVOKEVIRTUAL;
        super.visitInvokeDynamicInsn(
                name,
                isStaticCall ? descriptor : withReceiver(type, descriptor),
                linker,
                new Handle(kind, type, name, descriptor, false));
    }
}
