package dev.ariadne.sim.agent.probe;

import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.agent.bytecode.Insertions;
import dev.ariadne.sim.agent.bytecode.MethodCode;
import dev.ariadne.sim.agent.bytecode.MethodCode.Field;
import dev.ariadne.sim.agent.bytecode.MethodCode.Instruction;
import dev.ariadne.sim.agent.bytecode.MethodCode.Variable;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.hook.classes.ClassShape;
import dev.ariadne.sim.library.JacocoProbes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Makes a method report its uses of fields and collections to {@code VariableHooks}. The receiver of an instruction stays on the operand stack,
 * because the message of a {@code NullPointerException} names the variable that the receiver came from.
 */
final class VariableProbes {
    private static final Type OBJECT = Type.getType(Object.class);
    private static final String FIELD_HOOK =
            "(Ljava/lang/Object;Ljava/lang/Class;Ljava/lang/String;Ljava/lang/String;)V";

    private final Insertions insertions;
    private final MethodCode code;
    private final String type;
    private final String source;

    /** The position of the call that initializes {@code this}, or −1 if the method is not a constructor. */
    private final int superCall;

    VariableProbes(Insertions insertions, String type, String source) {
        this.insertions = insertions;
        this.type = type;
        this.source = source;
        code = insertions.code;
        superCall = code.superCall();
    }

    void plan(Watched watched) {
        if (watched instanceof Watched.Fields fields) {
            planWrites(fields.name());
        } else {
            planState();
        }
    }

    /** Plans the reports of new objects, of local collections, and of all uses of fields and collections except their initialization. */
    private void planState() {
        if (code.name.equals("<clinit>") || code.name.startsWith(ClassShape.GENERATED)) {
            return;
        }
        if (superCall >= 0) {
            insertions.addAfter(superCall, out -> {
                out.visitVarInsn(Opcodes.ALOAD, 0);
                hook(out, "created", "(Ljava/lang/Object;)V");
            });
        }
        code.variables.forEach(this::declaration);
        plan(
                field -> !(superCall >= 0 && !field.isStatic() && field.owner().equals(type)),
                call -> call.owner.startsWith("java/util/"),
                false);
    }

    /** Plans the reports of the uses of all fields with one name, and of the calls that can change a field or its contents. */
    private void planWrites(String name) {
        plan(
                field -> field.name().equals(name),
                call -> !call.owner.matches("java/(io|nio|net|lang(?!/invoke/VarHandle|/Iterable))/.*")
                        && (CollectionCalls.changes(call.name) || CollectionCalls.returnsView(call.name)),
                true);
    }

    private void plan(Predicate<Field> fields, Predicate<Instruction> calls, boolean reportsResults) {
        for (int at = 0; at < code.instructions.size(); at++) {
            Instruction instruction = code.instructions.get(at);
            Field field = instruction.field;
            String place = source + ":" + instruction.line;
            boolean hasReceiver =
                    instruction.opcode == Opcodes.INVOKEVIRTUAL || instruction.opcode == Opcodes.INVOKEINTERFACE;
            if (hasReceiver && calls.test(instruction)) {
                call(at, instruction, place, reportsResults);
            } else if (field != null && isOfProgram(field) && fields.test(field)) {
                if (instruction.opcode == Opcodes.GETFIELD || instruction.opcode == Opcodes.GETSTATIC) {
                    read(at, field, place);
                } else if (field.isStatic() || at > superCall) { // an uninitialized object cannot be passed to a hook
                    write(at, field, place);
                }
            }
        }
    }

    private static boolean isOfProgram(Field field) {
        return !SharedClasses.contains(field.owner())
                && !JacocoProbes.isAdded(field.name())
                && !field.name().matches("(\\$ariadne|\\$assertionsDisabled|\\$SwitchMap|this\\$|val\\$).*");
    }

    private void declaration(Variable variable) {
        int store = variable.from() - 1;
        if (store >= 0
                && code.instructions.get(store).written == variable.slot()
                && variable.type().getDescriptor().startsWith("Ljava/util/")) {
            insertions.addAfter(store, out -> {
                out.visitVarInsn(Opcodes.ALOAD, variable.slot());
                out.visitLdcInsn(type + "." + code.name);
                out.visitLdcInsn(variable.name());
                hook(out, "declared", "(Ljava/lang/Object;Ljava/lang/String;Ljava/lang/String;)V");
            });
        }
    }

    private void read(int at, Field field, String place) {
        insertions.add(at, out -> {
            if (field.isStatic()) {
                // This read initializes the class, so that the listener's reflection does not.
                out.visitFieldInsn(
                        Opcodes.GETSTATIC,
                        field.owner(),
                        field.name(),
                        field.type().getDescriptor());
                out.visitInsn(field.type().getSize() == 2 ? Opcodes.POP2 : Opcodes.POP);
            }
            out.visitInsn(field.isStatic() ? Opcodes.ACONST_NULL : Opcodes.DUP);
            report(out, "reads", field, place);
        });
    }

    private void write(int at, Field field, String place) {
        if (!field.isStatic()) {
            List<Variable> value = spareLocals(field.type());
            insertions.add(at, out -> {
                store(out, value);
                out.visitInsn(Opcodes.DUP);
                load(out, value);
            });
        }
        insertions.addAfter(at, out -> {
            if (field.isStatic()) {
                out.visitInsn(Opcodes.ACONST_NULL);
            }
            report(out, "wrote", field, place);
        });
    }

    private static void report(MethodVisitor out, String hook, Field field, String place) {
        out.visitLdcInsn(Type.getObjectType(field.owner()));
        out.visitLdcInsn(field.name());
        out.visitLdcInsn(place);
        hook(out, hook, FIELD_HOOK);
    }

    private void call(int at, Instruction call, String place, boolean reportsResult) {
        List<Variable> arguments = spareLocals(Type.getArgumentTypes(call.descriptor));
        int next = code.locals + (Type.getArgumentsAndReturnSizes(call.descriptor) >> 2);
        List<Variable> kept =
                List.of(new Variable("", OBJECT, next, at, at), new Variable("", OBJECT, next + 1, at, at));
        insertions.add(at, out -> {
            store(out, arguments);
            if (reportsResult) {
                out.visitInsn(Opcodes.DUP);
                Insertions.pushArray(out, arguments);
                store(out, kept);
            }
            out.visitInsn(Opcodes.DUP);
            out.visitLdcInsn(call.name);
            Insertions.pushArray(out, arguments);
            out.visitLdcInsn(place);
            hook(out, "calls", "(Ljava/lang/Object;Ljava/lang/String;[Ljava/lang/Object;Ljava/lang/String;)V");
            load(out, arguments);
        });
        if (reportsResult) {
            insertions.addAfter(at, out -> {
                Type result = Type.getReturnType(call.descriptor);
                if (result.getSize() == 0) {
                    out.visitLdcInsn(Type.getType(Void.class));
                } else {
                    out.visitInsn(result.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP);
                    Insertions.box(out, result);
                }
                load(out, kept.subList(0, 1));
                out.visitLdcInsn(call.name);
                load(out, kept.subList(1, 2));
                hook(out, "returned", "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/String;[Ljava/lang/Object;)V");
            });
        }
    }

    private List<Variable> spareLocals(Type... types) {
        List<Variable> locals = new ArrayList<>();
        int slot = code.locals;
        for (Type each : types) {
            locals.add(new Variable("", each, slot, 0, 0));
            slot += each.getSize();
        }
        return locals;
    }

    private static void store(MethodVisitor out, List<Variable> locals) {
        for (int i = locals.size() - 1; i >= 0; i--) {
            out.visitVarInsn(
                    locals.get(i).type().getOpcode(Opcodes.ISTORE),
                    locals.get(i).slot());
        }
    }

    /** Also clears the locals, which must not keep an object from being collected. */
    private static void load(MethodVisitor out, List<Variable> locals) {
        for (Variable local : locals) {
            out.visitVarInsn(local.type().getOpcode(Opcodes.ILOAD), local.slot());
            if (local.type().getSort() >= Type.ARRAY) {
                out.visitInsn(Opcodes.ACONST_NULL);
                out.visitVarInsn(Opcodes.ASTORE, local.slot());
            }
        }
    }

    private static void hook(MethodVisitor out, String name, String descriptor) {
        Rules.hook("VariableHooks." + name).emitCall(out, descriptor);
    }
}
