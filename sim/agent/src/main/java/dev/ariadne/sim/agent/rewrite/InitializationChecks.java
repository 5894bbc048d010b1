package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.hook.classes.ClassShape;
import dev.ariadne.sim.library.JacocoProbes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Adds a check to each instruction at which the JVM initializes a class (JVMS 5.5). A reusable class calls the generated check of the target
 * directly. Any other class calls a hook, because its targets are not known until it runs.
 */
final class InitializationChecks extends MethodVisitor {
    private final ProgramClass.Context context;
    private final Hierarchy hierarchy;
    private final boolean checksOnEntry;
    private final boolean checksOwnFields;
    private final boolean checksEnumFields;
    private final boolean reportsConstants;
    private final boolean hasFrames;

    /** The labels at the current position. If a check is inserted between a label and its {@code new} instruction, the label gets a replacement. */
    private final List<Label> here = new ArrayList<>();

    private final Map<Object, Object> moved = new HashMap<>();

    /**
     * The class that was checked last, or null if a call or jump target has followed the check. Without either, no other thread can have run since
     * the check.
     */
    private @Nullable String checked;

    /** @param isLean whether the method is close to the JVM's size limit, so that redundant checks must be left out */
    InitializationChecks(
            MethodVisitor next, ProgramClass.Context context, int access, String method, boolean isLean, int version) {
        super(Opcodes.ASM9, next);
        this.context = context;
        hierarchy = context.hierarchy();
        hasFrames = version >= Opcodes.V1_7;
        boolean isInitializer = method.equals("<clinit>");
        boolean hasCheck =
                context.shape().hasCheck && !JacocoProbes.isAdded(method) && !MethodReferences.isGenerated(method);
        checksOnEntry = hasCheck && !isInitializer && ((access & Opcodes.ACC_STATIC) != 0 || method.equals("<init>"));
        // After a thread switch, the fields can hold the values of another process.
        checksOwnFields = hasCheck && context.swapsStatics() && !isLean;
        checksEnumFields = context.shape().isReusable && context.swapsStatics() && !isLean;
        reportsConstants = checksEnumFields && isInitializer;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (checksOnEntry) {
            check(context.name());
        }
    }

    private void check(String type) {
        if (!type.equals(checked)) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, type, ClassShape.CHECK, "()V", false);
            checked = type;
        }
    }

    private boolean isOtherProgramClass(String type) {
        return !type.equals(context.name()) && hierarchy.isOfProgram(type);
    }

    private void awaitJvm(String type) {
        super.visitLdcInsn(Type.getObjectType(type));
        Rules.hook("JvmInitializers.await").emitCall(mv, "(Ljava/lang/Class;)V");
    }

    @Override
    public void visitLabel(Label label) {
        super.visitLabel(label);
        here.add(label);
        if (!hasFrames) {
            checked = null; // any label can be a jump target
        }
    }

    @Override
    public void visitFrame(int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
        checked = null;
        super.visitFrame(type, localCount, move(locals), stackCount, move(stack));
    }

    /** A frame identifies an object under construction by the label of its {@code new} instruction. */
    private Object[] move(Object[] types) {
        Object[] result = types.clone();
        for (int i = 0; i < result.length; i++) {
            result[i] = moved.getOrDefault(result[i], result[i]);
        }
        return result;
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        boolean isChecked = opcode == Opcodes.NEW && isOtherProgramClass(type);
        if (isChecked && !context.shape().isReusable) {
            awaitJvm(type);
            Label instruction = new Label();
            super.visitLabel(instruction);
            for (Label label : here) {
                moved.put(label, instruction);
            }
        }
        if (opcode == Opcodes.NEW) {
            here.clear();
        }
        super.visitTypeInsn(opcode, type);
        if (isChecked && context.shape().isReusable && hierarchy.isInitialized(type)) {
            check(type); // before the constructor's arguments are evaluated
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
        if (opcode == Opcodes.INVOKESTATIC && isOtherProgramClass(type)) {
            if (!context.shape().isReusable) {
                awaitJvm(type);
            } else if (hierarchy.isInitialized(type) && hierarchy.isNative(type, name + descriptor)) {
                check(type); // every other static method checks on entry
            }
        }
        super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
        checked = null;
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
        checked = null;
    }

    @Override
    public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
        boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
        String target = type;
        if (isStatic && hierarchy.isOfProgram(type) && !JacocoProbes.isAdded(name)) {
            String holder = context.shape().isReusable ? hierarchy.holder(type, name) : null;
            target = holder == null ? type : holder;
            if (reportsConstants && opcode == Opcodes.PUTSTATIC && isOwnConstant(type, name, descriptor)) {
                reportConstant(target, name, descriptor);
            }
            checkField(target, name);
        } else if (!isStatic && checksEnumFields) {
            String ofEnum = hierarchy.enumOf(type);
            if (ofEnum != null) {
                check(ofEnum); // each process has its own values in the fields of an enum's constants
            }
        }
        super.visitFieldInsn(opcode, target, name, descriptor);
    }

    private boolean isOwnConstant(String type, String field, String descriptor) {
        return type.equals(context.name()) && descriptor.length() > 1 && hierarchy.isFinal(type, field);
    }

    /** Emits code that lets the loader replace the value on the stack. */
    private void reportConstant(String storage, String field, String descriptor) {
        super.visitLdcInsn(Type.getObjectType(storage));
        super.visitLdcInsn(field);
        Rules.hook("InitHooks.constant")
                .emitCall(mv, "(Ljava/lang/Object;Ljava/lang/Class;Ljava/lang/String;)Ljava/lang/Object;");
        super.visitTypeInsn(Opcodes.CHECKCAST, Type.getType(descriptor).getInternalName());
    }

    private void checkField(String type, String field) {
        Hierarchy.Info declaring = hierarchy.declaring(type, field);
        if (declaring.name.equals(context.name())) {
            if (checksOwnFields) {
                check(declaring.name);
            }
        } else if (!context.shape().isReusable) {
            checkAtRunTime(type, field);
        } else if (!declaring.isInterface && hierarchy.isInitialized(declaring.name)) {
            if (declaring.isPublic || packageOf(declaring.name).equals(packageOf(context.name()))) {
                check(declaring.name);
            } else {
                checkAtRunTime(type, field);
            }
        }
    }

    private void checkAtRunTime(String type, String field) {
        checked = null;
        super.visitLdcInsn(Type.getObjectType(type));
        super.visitLdcInsn(field);
        Rules.hook("InitHooks.accesses").emitCall(mv, "(Ljava/lang/Class;Ljava/lang/String;)V");
    }

    private static String packageOf(String type) {
        return type.substring(0, 1 + type.lastIndexOf('/'));
    }
}
