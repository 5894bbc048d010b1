package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.HookClasses;
import dev.ariadne.sim.agent.bytecode.Callees;
import dev.ariadne.sim.agent.bytecode.Loops;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.agent.rules.Rules.Hook;
import dev.ariadne.sim.hook.classes.ClassShape;
import dev.ariadne.sim.library.JacocoProbes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites a class of a program so that its monitors and calls are simulated.
 *
 * <p>The simulation also takes over the initialization of a <em>reusable</em> class. Its static initializer becomes the method {@link
 * #INITIALIZE}, which {@link ClassShape#CHECK} calls once in each process, so later processes keep the code that the JVM has compiled.
 */
public final class ProgramClass extends ClassVisitor {
    private static final String INITIALIZE = ClassShape.GENERATED + "initialize";
    private static final String PREPARE = ClassShape.GENERATED + "prepare";
    private static final int GENERATED = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;

    /**
     * The input for rewriting one class, and the results other than its class file.
     *
     * @param interleavesFields whether every field access is a scheduling point
     * @param swapsStatics whether several processes use the class at once, each with its own static fields
     * @param observedMethods the methods that report their accesses; see {@link AccessTargets}
     * @param reportsLines returns whether a method reports its lines; see {@link LineReports}
     * @param unmodelledMethods observed methods that are too large for {@link MemoryReports}
     * @param uncheckedMethods methods that are too large to report to the detector of data races
     * @param leanMethods methods that exceed the JVM's size limit unless optional code is left out
     * @param retainingBootstraps collects the bootstrap methods whose results could keep objects from an earlier process
     */
    record Context(
            Rules rules,
            Hierarchy hierarchy,
            String name,
            ClassShape shape,
            boolean interleavesFields,
            boolean swapsStatics,
            Operands.Locals locals,
            Set<String> observedMethods,
            Predicate<String> reportsLines,
            Set<String> unmodelledMethods,
            Set<String> uncheckedMethods,
            Set<String> leanMethods,
            Set<String> retainingBootstraps) {
        /** Adds a generated method that is rewritten like the original ones. */
        void declare(String method, int localCount) {
            locals.counts().put(method, localCount);
            if (!observedMethods.isEmpty()) {
                observedMethods.add(method);
            }
        }
    }

    private final Context context;
    private final String name;
    private final ClassShape shape;

    /** See {@link Loops#of}. */
    private final Map<String, Loops> loops;

    private int version;
    private boolean isInterface;
    private @Nullable String parent;
    private @Nullable String source;
    private boolean hasInitializer;

    private ProgramClass(ClassVisitor next, Context context, Map<String, Loops> loops) {
        super(Opcodes.ASM9, next);
        this.context = context;
        this.loops = loops;
        name = context.name;
        shape = context.shape;
    }

    public static RewrittenClass rewrite(
            ClassReader reader,
            Rules rules,
            Hierarchy hierarchy,
            boolean isReusable,
            boolean interleavesFields,
            boolean swapsStatics,
            boolean observesAccesses,
            boolean isUserCode) {
        Set<String> withoutLines = new HashSet<>();
        ClassShape shape = new ClassShape();
        shape.isReusable = isReusable;
        shape.hasCheck = isReusable && hierarchy.isInitialized(reader.getClassName());
        Operands.Locals locals = new Operands.Locals(reader);
        Context context = new Context(
                rules,
                hierarchy,
                reader.getClassName(),
                shape,
                interleavesFields,
                swapsStatics,
                locals,
                observesAccesses ? new HashSet<>(locals.counts().keySet()) : new HashSet<>(),
                method -> isUserCode && !withoutLines.contains(method),
                new HashSet<>(),
                new HashSet<>(),
                new HashSet<>(),
                new HashSet<>());
        while (true) {
            hierarchy.journal().restart();
            ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
            ClassVisitor rewriter = new ProgramClass(
                    writer, context, Loops.of(reader, isUserCode ? hierarchy.callees() : Callees.UNKNOWN));
            rewriter = isUserCode ? new MethodReferences(rewriter, context) : rewriter;
            reader.accept(AntithesisSdk.redirect(reader.getClassName(), rewriter), ClassReader.EXPAND_FRAMES);
            try {
                return new RewrittenClass(writer.toByteArray(), shape, List.copyOf(context.retainingBootstraps));
            } catch (MethodTooLargeException e) {
                String method = e.getMethodName().startsWith(ClassShape.GENERATED) ? "<clinit>" : e.getMethodName();
                // A method keeps its switch points if possible, because observing a run must not change it.
                if (!(observesAccesses && context.unmodelledMethods.add(method + e.getDescriptor()))
                        && !context.uncheckedMethods.add(method + e.getDescriptor())
                        && !(isUserCode && withoutLines.add(method + e.getDescriptor()))
                        && !context.observedMethods.remove(method + e.getDescriptor())
                        && !context.leanMethods.add(method + e.getDescriptor())) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void visit(
            int classVersion,
            int access,
            String className,
            @Nullable String signature,
            @Nullable String parentName,
            String @Nullable [] interfaces) {
        version = classVersion & 0xffff;
        isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
        parent = parentName;
        if (version >= Opcodes.V1_5) {
            super.visit(classVersion, access, className, signature, parentName, interfaces);
        } else {
            // The added code loads class constants, which requires class file version Java 5. From that version on, the
            // JVM also checks the access flags of interfaces.
            super.visit(Opcodes.V1_5, modern(access), className, signature, parentName, interfaces);
        }
    }

    private static int modern(int access) {
        return (access & Opcodes.ACC_INTERFACE) == 0 ? access : (access | Opcodes.ACC_ABSTRACT) & ~Opcodes.ACC_SUPER;
    }

    @Override
    public void visitSource(@Nullable String file, @Nullable String debug) {
        source = file;
        super.visitSource(file, debug);
    }

    @Override
    public void visitInnerClass(String inner, @Nullable String outer, @Nullable String simpleName, int access) {
        super.visitInnerClass(inner, outer, simpleName, version >= Opcodes.V1_5 ? access : modern(access));
    }

    @Override
    public FieldVisitor visitField(
            int access, String field, String descriptor, @Nullable String signature, @Nullable Object value) {
        boolean isState = (access & Opcodes.ACC_STATIC) != 0 && value == null;
        if (isState && !JacocoProbes.isAdded(field)) {
            shape.staticFields.put(field, descriptor);
        }
        if (isState && shape.hasCheck && (access & Opcodes.ACC_FINAL) != 0) {
            shape.finalFields.add(field);
            return super.visitField(access & ~Opcodes.ACC_FINAL, field, descriptor, signature, null);
        }
        return super.visitField(access, field, descriptor, signature, value);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String method, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
        if ((access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) != 0) {
            return super.visitMethod(access, method, descriptor, signature, thrown);
        }
        if ((access & Opcodes.ACC_SYNCHRONIZED) != 0) {
            shape.synchronizedMethods.add(method + descriptor);
        }
        MethodVisitor next = method.equals("<clinit>") && shape.isReusable
                ? moveInitializer()
                : super.visitMethod(access & ~Opcodes.ACC_SYNCHRONIZED, method, descriptor, signature, thrown);
        if (next == null) {
            return null;
        }
        ProgramMethod rewriter = new ProgramMethod(
                next, context, access, method, descriptor, version, source, loops.get(method + descriptor));
        return context.reportsLines.test(method + descriptor) && !MethodReferences.isGenerated(method)
                ? new LineReports(rewriter, name, method, source)
                : new LauncherCalls(rewriter);
    }

    /** Returns the method that receives the code of the static initializer, or null if {@link InterfaceState} has that code. */
    private @Nullable MethodVisitor moveInitializer() {
        // The default serialVersionUID depends on whether a class has a static initializer.
        generateEmpty(super.visitMethod(Opcodes.ACC_STATIC, "<clinit>", "()V", null, null));
        hasInitializer = true;
        if (isInterface && !InterfaceState.hasMethods(version)) {
            return null;
        }
        return super.visitMethod(GENERATED, isInterface ? InterfaceState.INITIALIZE : INITIALIZE, "()V", null, null);
    }

    @Override
    public void visitEnd() {
        if (shape.hasCheck) {
            super.visitField(GENERATED, ClassShape.STATE, "Ljava/lang/Object;", null, null)
                    .visitEnd();
            generateCheck();
            generatePrepare();
        }
        if (parent != null) {
            for (Map.Entry<String, Hook> rule : context.rules.superCalls.entrySet()) {
                if (rule.getKey().startsWith(parent + ".")) {
                    generateOverride(parent, rule.getKey().substring(parent.length() + 1), rule.getValue());
                }
            }
        }
        super.visitEnd();
    }

    /** Overrides an inherited native method, so that a call through any interface reaches its hook. */
    private void generateOverride(String declaring, String method, Hook hook) {
        if (context.hierarchy.declares(name, method)) {
            return;
        }
        shape.addedMethods.add(method);
        String descriptor = method.substring(method.indexOf('('));
        MethodVisitor body = super.visitMethod(
                Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC, Rules.nameOf(method), descriptor, null, null);
        body.visitCode();
        String hookDescriptor = CallRewriter.withReceiver(declaring, descriptor);
        int slot = 0;
        for (Type argument : Type.getArgumentTypes(hookDescriptor)) {
            body.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot);
            slot += argument.getSize();
        }
        hook.emitCall(body, hookDescriptor);
        body.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        end(body);
    }

    /** Generates the fast path, which is small enough for the JIT compiler to inline. */
    private void generateCheck() {
        MethodVisitor body = begin(ClassShape.CHECK);
        Label ready = new Label();
        body.visitFieldInsn(Opcodes.GETSTATIC, name, ClassShape.STATE, "Ljava/lang/Object;");
        body.visitFieldInsn(Opcodes.GETSTATIC, HookClasses.internalName("InitHooks"), "READY", "Ljava/lang/Object;");
        body.visitJumpInsn(Opcodes.IF_ACMPEQ, ready);
        body.visitMethodInsn(Opcodes.INVOKESTATIC, name, PREPARE, "()V", false);
        body.visitLabel(ready);
        frame(body, Opcodes.F_SAME);
        if (!context.observedMethods.isEmpty() || !context.unmodelledMethods.isEmpty()) {
            MemoryReports.usesClass(body, name);
        }
        body.visitInsn(Opcodes.RETURN);
        end(body);
    }

    /**
     * Generates the slow path. If the loader chooses the current thread to initialize this class, the slow path initializes the superclass and then
     * this class.
     */
    private void generatePrepare() {
        MethodVisitor body = begin(PREPARE);
        Label from = new Label();
        Label to = new Label();
        Label failed = new Label();
        Label done = new Label();
        body.visitTryCatchBlock(from, to, failed, null);
        body.visitFieldInsn(Opcodes.GETSTATIC, name, ClassShape.STATE, "Ljava/lang/Object;");
        Rules.hook("InitHooks.isReady").emitCall(body, "(Ljava/lang/Object;)Z");
        body.visitJumpInsn(Opcodes.IFNE, done);
        body.visitLdcInsn(Type.getObjectType(name));
        Rules.hook("MachineHooks.begins").emitCall(body, "(Ljava/lang/Class;)Z");
        body.visitJumpInsn(Opcodes.IFEQ, done);
        body.visitLabel(from);
        if (parent != null && context.hierarchy.isInitialized(parent)) {
            body.visitMethodInsn(Opcodes.INVOKESTATIC, parent, ClassShape.CHECK, "()V", false);
        }
        if (hasInitializer) {
            body.visitMethodInsn(Opcodes.INVOKESTATIC, name, INITIALIZE, "()V", false);
        }
        body.visitInsn(Opcodes.ACONST_NULL);
        body.visitLabel(to);
        // Falling through into the handler would make HotSpot's client compiler reject every caller of the check.
        reportEnd(body);
        body.visitLabel(failed);
        frame(body, Opcodes.F_SAME1, "java/lang/Throwable");
        reportEnd(body);
        body.visitLabel(done);
        frame(body, Opcodes.F_SAME);
        body.visitInsn(Opcodes.RETURN);
        end(body);
    }

    /** Emits code that passes the value on the stack (the initializer's exception, or null) to the loader and then returns. */
    private void reportEnd(MethodVisitor body) {
        body.visitLdcInsn(Type.getObjectType(name));
        body.visitInsn(Opcodes.SWAP);
        Rules.hook("MachineHooks.ended").emitCall(body, "(Ljava/lang/Class;Ljava/lang/Throwable;)V");
        body.visitInsn(Opcodes.RETURN);
    }

    private void frame(MethodVisitor body, int kind, Object... stack) {
        if (version >= Opcodes.V1_6) {
            body.visitFrame(kind, 0, null, stack.length, stack);
        }
    }

    private static void generateEmpty(MethodVisitor body) {
        body.visitCode();
        body.visitInsn(Opcodes.RETURN);
        end(body);
    }

    private MethodVisitor begin(String method) {
        MethodVisitor body = super.visitMethod(GENERATED, method, "()V", null, null);
        body.visitCode();
        return body;
    }

    private static void end(MethodVisitor body) {
        body.visitMaxs(0, 0);
        body.visitEnd();
    }
}
