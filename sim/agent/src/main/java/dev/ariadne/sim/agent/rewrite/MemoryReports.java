package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.agent.KnownCode;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.hook.memory.MemoryAccess;
import dev.ariadne.sim.hook.memory.MemoryAccess.Mode;
import dev.ariadne.sim.hook.memory.MemoryAccess.Operation;
import dev.ariadne.sim.library.JacocoProbes;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Emits the calls of {@code MemoryHooks} around the instructions of an observed method, in the user's code and in libraries. Each method must be called
 * after the switch point of its instruction, and receives the code that emits the instruction itself.
 */
final class MemoryReports {
    private static final String OBJECT = "Ljava/lang/Object;";
    private static final String STRING = "Ljava/lang/String;";

    /** Matches the methods that leave a collection unchanged. */
    private static final Pattern QUERIES = Pattern.compile(
            "get(OrDefault|First|Last)?|contains(Key|Value)?|size|isEmpty|(peek|first|last).*|iterator|forEach|toArray|indexOf");

    private static final Pattern ADDITIONS = Pattern.compile("(add|put|offer|push|compute|merge|set).*");

    private final MethodState out;
    private final ProgramClass.Context context;
    private final Hierarchy hierarchy;
    private final SwitchPoints points;
    private final Operands operands;
    private final boolean isStatic;

    /** An initializer can fill large tables, and no other thread uses its class before it ends. */
    private final boolean isInitializer;

    /** The array field that the current line has read most recently. */
    private String array = "";

    MemoryReports(MethodState out, ProgramClass.Context context, SwitchPoints points, String method, boolean isStatic) {
        this.out = out;
        this.context = context;
        this.points = points;
        this.isStatic = isStatic;
        hierarchy = context.hierarchy();
        operands = new Operands(out, context.locals(), method);
        isInitializer = method.startsWith("<clinit>");
    }

    void atLine() {
        array = "";
    }

    void atHandler() {
        hook("caught", "()V");
    }

    void field(int opcode, String type, String name, String descriptor, Runnable instruction) {
        boolean reads = opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC;
        boolean isOfClass = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
        boolean isOwn = type.equals(context.name());
        Hierarchy.Info owner = hierarchy.ownerOf(type, name);
        array = reads && descriptor.startsWith("[") ? name.replace("val$", "") : array;
        if (JacocoProbes.isAdded(name) || (isOwn && (isOfClass ? isInitializer : !reads && out.isEarly()))) {
            instruction.run();
            return;
        }
        boolean isOfProgram = descriptor.equals(owner.descriptors.get(name)) && hierarchy.isOfProgram(owner.name);
        boolean isVariable = owner.variables.contains(name);
        if (isOfClass && isOfProgram && (isOwn ? !isStatic : !context.shape().isReusable)) {
            usesClass(out, type); // no check of the initialization reports this use
        }
        if (isOfProgram && isVariable && (isOfClass || !context.swapsStatics() || hierarchy.enumOf(type) == null)) {
            if (isOfClass) { // the initializer must run first, because threads can switch in it
                out.visitFieldInsn(Opcodes.GETSTATIC, type, name, descriptor);
                out.visitInsn(Type.getType(descriptor).getSize() == 1 ? Opcodes.POP : Opcodes.POP2);
            }
            Type[] value = opcode == Opcodes.PUTFIELD ? new Type[] {Type.getType(descriptor)} : new Type[0];
            operands.save(value);
            if (isOfClass) {
                out.visitLdcInsn(Type.getObjectType(type));
            } else {
                out.visitInsn(Opcodes.DUP);
            }
            out.visitLdcInsn(owner.name.replace('/', '.') + "." + name + ":" + descriptor);
            Mode mode = owner.volatiles.contains(name) ? Mode.VOLATILE : Mode.PLAIN;
            push(reads ? Operation.READ : Operation.WRITE, mode);
            push(reads ? points.siteOfInstruction() : points.siteOfWrite(name));
            hook("field", "(" + OBJECT + STRING + "II)V");
            operands.restore(value);
            instruction.run();
            hook("accessed", "()V");
            return;
        }
        boolean mayLeadToVariable = opcode == Opcodes.GETFIELD && MethodState.mayBeMutable(descriptor);
        boolean isAmbiguous = !descriptor.equals(owner.descriptors.get(name));
        if (isOfProgram ? isVariable : isAmbiguous || mayLeadToVariable || owner.volatiles.contains(name)) {
            hook("synchronizes", "()V");
        } else if (mayLeadToVariable) {
            out.visitInsn(Opcodes.DUP);
            hook("usesFrozen", "(" + OBJECT + ")V");
        }
        instruction.run();
    }

    static void usesClass(MethodVisitor out, String type) {
        out.visitLdcInsn(Type.getObjectType(type));
        Rules.hook("MemoryHooks.usesFrozen").emitCall(out, "(" + OBJECT + ")V");
    }

    /** Handles an instruction without operands. */
    void simple(int opcode, Runnable instruction) {
        boolean loads = opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD;
        boolean isReported = loads
                || (opcode >= Opcodes.IASTORE
                        && opcode <= Opcodes.SASTORE
                        && !isInitializer
                        && !out.mayWriteProbe(opcode));
        if (isReported) {
            Type[] value = Operands.ofElement(opcode);
            operands.save(value);
            out.visitInsn(Opcodes.DUP2);
            out.visitLdcInsn(array);
            push(loads ? Operation.READ : Operation.WRITE, Mode.PLAIN);
            push(points.siteOfInstruction());
            hook("element", "(" + OBJECT + "I" + STRING + "II)V");
            operands.restore(value);
        } else if (out.freezesAt(opcode)) {
            load(out.hasThis() ? 0 : -1);
            hook("freezes", "(" + OBJECT + ")V");
        }
        instruction.run();
        if (isReported) {
            hook("accessed", "()V");
        }
    }

    void call(int opcode, String type, String name, String descriptor, Runnable instruction) {
        Type[] arguments = Type.getArgumentTypes(descriptor);
        String shared = type.startsWith("[") ? null : hierarchy.inherits(type, name + descriptor);
        boolean isVirtual = opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
        MemoryAccess access = shared == null ? null : AtomicCalls.accessOf(shared, name, descriptor);
        Mode fence = AtomicCalls.fenceOf(type, name);
        if (shared != null && access != null && opcode != Opcodes.INVOKESTATIC) {
            atomicCall(shared, name, descriptor, access, instruction);
            return;
        } else if (fence != null) {
            push(Operation.READ, fence);
            hook("fence", "(I)V");
            instruction.run();
            return;
        } else if (type.startsWith("[") || (shared != null && passesArray(name, arguments))) {
            hook("passesArray", "()V");
        }
        if (name.equals("<init>") && KnownCode.isCollection(type)) {
            operands.save(arguments);
            out.visitInsn(Opcodes.DUP);
            operands.restore(arguments);
            instruction.run();
            push(points.siteOfWrite(SwitchPoints.simpleName(type)));
            hook("created", "(" + OBJECT + "I)V");
        } else if (isKnown(opcode == Opcodes.INVOKEINTERFACE, isVirtual, type, name, descriptor)) {
            instruction.run();
        } else if (isVirtual
                && (shared == null ? opcode == Opcodes.INVOKEINTERFACE : !KnownCode.isUnknown(shared, name))) {
            virtualCall(name, arguments, instruction);
        } else {
            hook("callsUnknown", "()I");
            untilReturn(arguments, () -> {}, instruction);
        }
    }

    private static boolean passesArray(String name, Type[] arguments) {
        return name.equals("arraycopy") || Stream.of(arguments).anyMatch(type -> type.getSort() == Type.ARRAY);
    }

    /** Returns whether a call runs known code for every possible receiver. */
    private boolean isKnown(boolean isOfInterface, boolean isVirtual, String type, String name, String descriptor) {
        String shared = type.startsWith("[") ? null : hierarchy.inherits(type, name + descriptor);
        if (shared == null) {
            return !isOfInterface
                    && !hierarchy.isUnresolved(type, name + descriptor)
                    && !hierarchy.isNative(type, name + descriptor);
        }
        return KnownCode.isAlwaysKnown(shared, name)
                || (!isVirtual && KnownCode.contains(shared) && !KnownCode.isUnknown(shared, name));
    }

    private void virtualCall(String name, Type[] arguments, Runnable instruction) {
        operands.save(arguments);
        out.visitInsn(Opcodes.DUP);
        load(IntStream.range(0, arguments.length)
                .filter(i -> arguments[i].getDescriptor().startsWith("Ljava/util/function/"))
                .map(i -> operands.slotOf(arguments, i))
                .findFirst()
                .orElse(-1));
        Operation change = ADDITIONS.matcher(name).matches() ? Operation.UPDATE : Operation.WRITE;
        push(QUERIES.matcher(name).matches() ? Operation.READ : change, Mode.PLAIN);
        push(points.siteOfInstruction());
        hook("calls", "(" + OBJECT + OBJECT + "II)I");
        untilReturn(arguments, () -> operands.restore(arguments), instruction);
    }

    /** Keeps the number on top of the stack during a call, in a local that no other hook uses for the arguments. */
    private void untilReturn(Type[] arguments, Runnable prepare, Runnable instruction) {
        int slot = operands.slotOf(arguments, arguments.length);
        out.visitVarInsn(Opcodes.ISTORE, slot);
        prepare.run();
        instruction.run();
        out.visitVarInsn(Opcodes.ILOAD, slot);
        hook("returned", "(I)V");
    }

    private void atomicCall(String type, String name, String descriptor, MemoryAccess access, Runnable instruction) {
        Type[] arguments = Type.getArgumentTypes(descriptor);
        int selectors = arguments.length - AtomicCalls.valuesOf(name);
        operands.save(arguments);
        if (AtomicCalls.isUnsafe(type)) {
            load(operands.slotOf(arguments, 0));
            out.visitVarInsn(Opcodes.LLOAD, operands.slotOf(arguments, 1));
            Type value = arguments.length > 2 ? arguments[2] : Type.getReturnType(descriptor);
            out.visitLdcInsn(value.getDescriptor());
        } else {
            out.visitInsn(Opcodes.DUP);
            load(selectors > 0 && Operands.isReference(arguments[0]) ? operands.slotOf(arguments, 0) : -1);
            if (selectors > 0 && arguments[selectors - 1].getSort() == Type.INT) {
                out.visitVarInsn(Opcodes.ILOAD, operands.slotOf(arguments, selectors - 1));
            } else {
                out.visitInsn(Opcodes.ICONST_M1);
            }
        }
        push(access.operation, access.mode);
        push(points.siteOfInstruction());
        if (AtomicCalls.isUnsafe(type)) {
            hook("unsafe", "(" + OBJECT + "J" + STRING + "II)V");
        } else {
            hook("handle", "(" + OBJECT + OBJECT + "III)V");
        }
        operands.restore(arguments);
        instruction.run();
        if (access.operation == Operation.COMPARE_AND_SET || access.operation == Operation.WEAK_COMPARE_AND_SET) {
            hook("swapped", "(Z)Z");
        } else {
            hook("accessed", "()V");
        }
    }

    void dynamicCall(String descriptor, Handle bootstrap, Object[] constants, Runnable instruction) {
        Type[] arguments = Type.getArgumentTypes(descriptor);
        if (bootstrap.getOwner().equals("java/lang/invoke/StringConcatFactory")) {
            instruction.run();
        } else if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                && constants[1] instanceof Handle method) {
            instruction.run();
            if (Stream.of(arguments).anyMatch(captured -> MethodState.mayBeMutable(captured.getDescriptor()))) {
                out.visitInsn(Opcodes.DUP);
                hook("freezes", "(" + OBJECT + ")V");
            }
            boolean isVirtual =
                    method.getTag() == Opcodes.H_INVOKEVIRTUAL || method.getTag() == Opcodes.H_INVOKEINTERFACE;
            if (!isKnown(
                    /* isOfInterface= */ false, isVirtual, method.getOwner(), method.getName(), method.getDesc())) {
                out.visitInsn(Opcodes.DUP);
                hook("refersToUnknown", "(" + OBJECT + ")V");
            }
        } else {
            hook("callsUnknown", "()I");
            untilReturn(arguments, () -> {}, instruction);
        }
    }

    /** Pushes the reference in a local, or null if the slot is negative. */
    private void load(int slot) {
        if (slot < 0) {
            out.visitInsn(Opcodes.ACONST_NULL);
        } else {
            out.visitVarInsn(Opcodes.ALOAD, slot);
        }
    }

    private void push(Operation operation, Mode mode) {
        out.visitIntInsn(Opcodes.BIPUSH, MemoryAccess.of(operation, mode).code);
    }

    private void push(CodeSite site) {
        if (site.equals(CodeSite.UNKNOWN)) {
            out.visitInsn(Opcodes.ICONST_0);
        } else {
            hierarchy.journal().pushSite(out, site);
        }
    }

    private void hook(String name, String descriptor) {
        Rules.hook("MemoryHooks." + name).emitCall(out, descriptor);
    }
}
