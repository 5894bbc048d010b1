package dev.ariadne.sim.agent.probe;

import dev.ariadne.sim.agent.bytecode.Insertions;
import dev.ariadne.sim.agent.bytecode.MethodCode;
import dev.ariadne.sim.agent.bytecode.MethodCode.Handler;
import dev.ariadne.sim.agent.bytecode.MethodCode.Instruction;
import dev.ariadne.sim.agent.bytecode.MethodCode.Variable;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.library.Logging;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Makes a method report the arguments of its debug and trace log statements. The logging library keeps its configuration, because its locks,
 * clock readings and output are part of the run.
 */
final class LogProbes {
    /** Higher levels are usually on. Formatting their arguments early would change the output of those that cache their text. */
    private static final Set<String> STATEMENTS = Set.of("trace", "debug", "finest", "finer", "fine", "config", "log");

    private static final AtomicInteger GUARDS = new AtomicInteger();

    private LogProbes() {}

    /** Returns whether a class belongs to a logging library, whose calls only forward the program's statements. */
    static boolean isOfLogging(String type) {
        return Logging.PACKAGES.stream().anyMatch(type::startsWith);
    }

    static void plan(Insertions insertions, String source) {
        List<Instruction> all = insertions.code.instructions;
        for (int at = 0; at < all.size(); at++) {
            Instruction call = all.get(at);
            if (!Logging.LOGGERS.contains(call.owner)) {
                continue;
            }
            String place = source + ":" + call.line;
            if (STATEMENTS.contains(call.name) && call.descriptor.endsWith(")V")) {
                statement(insertions, at, place);
            } else if (call.name.matches("is(TraceEnabled|DebugEnabled|Loggable)") && call.descriptor.endsWith(")Z")) {
                guard(insertions, at + 1, place);
            }
        }
    }

    /** Passes the arguments on the stack to the hook, by way of extra locals. */
    private static void statement(Insertions insertions, int at, String place) {
        Instruction call = insertions.code.instructions.get(at);
        List<Variable> arguments = new ArrayList<>();
        int slot = insertions.code.locals;
        for (Type type : Type.getArgumentTypes(call.descriptor)) {
            arguments.add(new Variable("", type, slot, at, at));
            slot += type.getSize();
        }
        insertions.add(at, out -> {
            for (int i = arguments.size() - 1; i >= 0; i--) {
                out.visitVarInsn(
                        arguments.get(i).type().getOpcode(Opcodes.ISTORE),
                        arguments.get(i).slot());
            }
            out.visitLdcInsn(place);
            out.visitLdcInsn(call.name);
            Insertions.pushArray(out, arguments);
            Rules.hook("ProbeHooks.log").emitCall(out, "(Ljava/lang/String;Ljava/lang/String;[Ljava/lang/Object;)V");
            arguments.forEach(argument -> out.visitVarInsn(argument.type().getOpcode(Opcodes.ILOAD), argument.slot()));
        });
    }

    /** @param test the position of the instruction that uses the result of a call such as {@code isDebugEnabled} */
    private static void guard(Insertions insertions, int test, String place) {
        MethodCode code = insertions.code;
        int end = endOfBlock(code, test);
        if (end < 0) {
            insertions.add(test, out -> {
                out.visitLdcInsn(place);
                Rules.hook("ProbeHooks.skipGuard").emitCall(out, "(ZLjava/lang/String;)Z");
            });
            return;
        }
        int id = GUARDS.incrementAndGet();
        Consumer<MethodVisitor> leave = out -> {
            out.visitLdcInsn(id);
            Rules.hook("ProbeHooks.leaveGuard").emitCall(out, "(I)V");
        };
        Label from = new Label();
        Label to = new Label();
        insertions.add(test, out -> {
            out.visitLdcInsn(id);
            Rules.hook("ProbeHooks.enterGuard").emitCall(out, "(ZI)Z");
            out.visitLabel(from);
        });
        insertions.add(end, out -> out.visitLabel(to));
        insertions.add(targetOf(code, test), leave);
        // An exception leaves the block through one of the method's handlers, or else through an added last handler.
        code.handlers.stream()
                .map(handler -> code.positionOf(handler.handler()))
                .distinct()
                .forEach(handler -> insertions.add(handler, leave));
        insertions.add(code.instructions.size(), out -> {
            Label handler = new Label();
            out.visitTryCatchBlock(from, to, handler, null);
            out.visitLabel(handler);
            out.visitFrame(Opcodes.F_NEW, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"});
            leave.accept(out);
            out.visitInsn(Opcodes.ATHROW);
        });
    }

    private static int targetOf(MethodCode code, int jump) {
        return code.positionOf(Objects.requireNonNull(code.instructions.get(jump).target));
    }

    /**
     * Returns the position after the block that a test guards. Returns −1 if running the block could change the method's state or its later control
     * flow, for example because the block assigns a field or has an {@code else} branch.
     */
    private static int endOfBlock(MethodCode code, int test) {
        if (code.instructions.get(test).opcode != Opcodes.IFEQ || code.instructions.get(test).frame != null) {
            return -1;
        }
        int exit = targetOf(code, test);
        List<Object> live = code.instructions.get(exit).frame;
        if (exit <= test || live == null || live.contains(Opcodes.UNINITIALIZED_THIS)) {
            return -1;
        }
        int furthestJump = test;
        int end = test + 1;
        for (boolean isOver = false; end < exit && !isOver; end++) {
            Instruction next = code.instructions.get(end);
            int target = next.target == null ? exit : targetOf(code, end);
            boolean writesLive = next.written >= 0
                    && next.written < live.size()
                    && !live.get(next.written).equals(Opcodes.TOP);
            if (writesLive || target <= end || target > exit || hasOtherEffect(next.opcode)) {
                return -1;
            }
            furthestJump = target == exit ? furthestJump : Math.max(furthestJump, target);
            // The compiler lets the last statement of a branch or a loop jump directly to the code that follows it.
            isOver = next.opcode == Opcodes.GOTO && target == exit && furthestJump <= end;
        }
        for (Handler handler : code.handlers) {
            int start = code.positionOf(handler.start());
            if (start > test && start < end) {
                return -1;
            }
        }
        return end;
    }

    private static boolean hasOtherEffect(int opcode) {
        return (opcode >= Opcodes.JSR && opcode <= Opcodes.RETURN)
                || opcode == Opcodes.ATHROW
                || opcode == Opcodes.PUTFIELD
                || opcode == Opcodes.PUTSTATIC;
    }
}
