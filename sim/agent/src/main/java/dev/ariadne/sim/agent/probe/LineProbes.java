package dev.ariadne.sim.agent.probe;

import dev.ariadne.sim.agent.bytecode.Insertions;
import dev.ariadne.sim.agent.bytecode.MethodCode;
import dev.ariadne.sim.agent.bytecode.MethodCode.Instruction;
import dev.ariadne.sim.agent.bytecode.MethodCode.Variable;
import dev.ariadne.sim.agent.rules.Rules;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Type;

/** Makes a method report its local variables before it executes a source line. */
final class LineProbes {
    private LineProbes() {}

    /** @param probe the number by which the hook identifies the line */
    static void plan(Insertions insertions, String owner, int line, int probe) {
        MethodCode code = insertions.code;
        int superCall = code.superCall();
        // A statement that spans several lines returns to its first line, which must not count as another execution.
        boolean isSameStatement = false;
        for (int at = 0; at < code.instructions.size(); at++) {
            Instruction instruction = code.instructions.get(at);
            isSameStatement &= instruction.frame == null;
            if (instruction.beginsLine && instruction.line == line && !isSameStatement) {
                add(insertions, at, owner, probe, at > superCall);
                isSameStatement = true;
            }
            isSameStatement &= instruction.target == null;
        }
    }

    private static void add(Insertions insertions, int at, String owner, int probe, boolean hasThis) {
        List<Variable> visible = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (Variable variable : insertions.code.variables) {
            if (variable.from() <= at && at < variable.to() && (hasThis || variable.slot() > 0)) {
                visible.add(variable);
                names.add(variable.name());
            }
        }
        insertions.add(at, out -> {
            out.visitLdcInsn(probe);
            out.visitLdcInsn(Type.getObjectType(owner));
            out.visitLdcInsn(String.join(" ", names));
            Insertions.pushArray(out, visible);
            Rules.hook("ProbeHooks.line").emitCall(out, "(ILjava/lang/Class;Ljava/lang/String;[Ljava/lang/Object;)V");
        });
    }
}
