package dev.ariadne.sim.agent.bytecode;

import dev.ariadne.sim.agent.bytecode.MethodCode.Instruction;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Describes how the code of one class creates, changes and compares the objects that may be constants. All class names are internal names. */
public final class ConstantUses {
    /** The static fields that get a new object, to which nothing else refers yet. */
    public final Set<String> created = new HashSet<>();

    /** The static fields of any class that the code compares with {@code ==}, written {@code owner.name}. */
    public final Set<String> compared = new HashSet<>();

    /** The instance fields that the code assigns outside a constructor. */
    public final Set<String> assigned = new HashSet<>();

    /** The classes whose static members the constructors and the static initializer use. */
    public final Set<String> used = new TreeSet<>();

    /** Whether a constructor may pass {@code this} to other code. */
    public boolean leaksThis;

    /** The array fields that a method reads, if that method may also write to such an array. Constructors and the static initializer do not count. */
    public final Set<String> writtenArrays = new HashSet<>();

    private final String type;
    private final Map<String, MethodCode> methods;

    public ConstantUses(byte[] file) {
        type = new ClassReader(file).getClassName();
        methods = UnreadableAttributes.tolerate(file, MethodCode::of);
        methods.values().forEach(this::scan);
        methods.clear();
    }

    private void scan(MethodCode method) {
        List<Instruction> code = method.instructions;
        boolean isConstructor = method.name.equals("<init>");
        boolean isInitializer = method.name.equals("<clinit>");
        int unexplainedLoads = -1; // the call of super needs one load of this
        for (int at = 0; at < code.size(); at++) {
            Instruction instruction = code.get(at);
            MethodCode.Field field = instruction.field;
            if (loadsThis(code, at)) {
                unexplainedLoads++;
            }
            if (field != null && !isConstructor && !isInitializer && mayWrite(code, field.type())) {
                writtenArrays.add(field.name());
            }
            if (field == null) {
                if ((isConstructor || isInitializer) && instruction.opcode == Opcodes.INVOKESTATIC) {
                    used.add(instruction.owner);
                }
            } else if (field.isStatic()) {
                if (isConstructor || isInitializer) {
                    used.add(field.owner());
                }
                if (instruction.opcode == Opcodes.GETSTATIC && isCompared(code, at)) {
                    compared.add(field.owner() + "." + field.name());
                } else if (instruction.opcode == Opcodes.PUTSTATIC && isInitializer && takesNew(code, at, true)) {
                    created.add(field.name());
                }
            } else if (instruction.opcode == Opcodes.PUTFIELD && !isConstructor) {
                assigned.add(field.name());
            } else if (instruction.opcode == Opcodes.PUTFIELD ? field.owner().equals(type) : loadsThis(code, at - 1)) {
                unexplainedLoads--;
            }
        }
        leaksThis |= isConstructor && unexplainedLoads > 0;
    }

    private static boolean mayWrite(List<Instruction> code, Type array) {
        if (array.getSort() != Type.ARRAY) {
            return false;
        }
        int store = Type.getType(array.getDescriptor().substring(1)).getOpcode(Opcodes.IASTORE);
        return code.stream().anyMatch(instruction -> instruction.opcode == store);
    }

    private static boolean loadsThis(List<Instruction> code, int at) {
        return at >= 0 && code.get(at).opcode == Opcodes.ALOAD && code.get(at).read == 0;
    }

    private static boolean isCompared(List<Instruction> code, int at) {
        int next = code.get(at + 1).opcode == Opcodes.ALOAD ? at + 2 : at + 1;
        return code.get(next).opcode == Opcodes.IF_ACMPEQ || code.get(next).opcode == Opcodes.IF_ACMPNE;
    }

    /** Returns whether the operand of an instruction comes directly from a constructor, the JDK or a factory of this class that only constructs it. */
    private boolean takesNew(List<Instruction> code, int at, boolean followsFactories) {
        if (at == 0 || code.get(at).frame != null) {
            return false; // a jump can supply another operand
        }
        Instruction source = code.get(at - 1);
        if (source.opcode != Opcodes.INVOKESTATIC) {
            return source.name.equals("<init>")
                    || source.opcode == Opcodes.NEWARRAY
                    || source.opcode == Opcodes.ANEWARRAY;
        }
        MethodCode factory = methods.get(source.name + source.descriptor);
        if (!source.owner.equals(type) || factory == null || !followsFactories) {
            return source.owner.startsWith("java/");
        }
        for (int i = 0; i < factory.instructions.size(); i++) {
            if (factory.instructions.get(i).opcode == Opcodes.ARETURN && !takesNew(factory.instructions, i, false)) {
                return false;
            }
        }
        return true;
    }
}
