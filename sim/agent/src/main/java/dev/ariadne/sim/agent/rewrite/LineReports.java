package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.agent.rules.Rules;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Makes a method of the user's code report each line that it executes, its return, each exception that it catches or lets escape, and the
 * {@linkplain CollectionReports collections in its fields}. Most runs ignore the lines. The reports are not scheduling points.
 */
final class LineReports extends MethodVisitor {
    private final ProgramMethod method;
    private final String className;
    private final String name;
    private final @Nullable String source;

    private final Map<Label, String> catchClauses = new HashMap<>();

    private final Set<Label> writtenClauses = new HashSet<>();

    private final Set<Label> labelsOfLine = new HashSet<>();
    private final ThresholdReports thresholds = new ThresholdReports();
    private final CollectionReports collections = new CollectionReports();
    private @Nullable SourceLine first;
    private @Nullable SourceLine line;
    private boolean isLineDue;

    /** The type of the catch clause whose report is due. */
    private @Nullable String dueCatch;

    LineReports(ProgramMethod method, String className, String name, @Nullable String source) {
        super(Opcodes.ASM9, new LauncherCalls(method));
        this.method = method;
        this.className = className.replace('/', '.');
        this.name = name;
        this.source = source;
    }

    @Override
    public void visitCode() {
        // The verifier rejects a handler that covers both sides of a constructor's call of super.
        if (!name.equals("<init>")) {
            method.onException(() -> {
                if (first != null) {
                    reportException("escapes", first.index());
                }
            });
        }
        super.visitCode();
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
        // A finally clause can cover its own first instructions, and HotSpot's client compiler rejects a call there.
        if (type != null) {
            catchClauses.put(handler, type);
        }

        // The compiler generates clauses for Throwable, for example in try-with-resources.
        if (type != null && !type.equals("java/lang/Throwable")) {
            writtenClauses.add(handler);
        }
        super.visitTryCatchBlock(start, end, handler, type);
    }

    @Override
    public void visitLabel(Label label) {
        super.visitLabel(label);
        labelsOfLine.add(label);
        collections.reaches(label);
        if (catchClauses.containsKey(label)) {
            dueCatch = catchClauses.get(label);
        }
    }

    @Override
    public void visitLineNumber(int number, Label start) {
        super.visitLineNumber(number, start);
        line = SourceLine.of(new StackTraceElement(className, name, source, number), first);
        first = line.first();
        labelsOfLine.clear();
        labelsOfLine.add(start);
        if (writtenClauses.contains(start)) {
            line.markAsHandler();
        }

        isLineDue = true;
    }

    /** Emits the reports that are due. This happens only now, because the stack map frame of a label follows its line number. */
    private void beforeInstruction(int opcode) {
        if (line != null && dueCatch != null) {
            reportException("catches", SourceLine.indexOfClause(line, dueCatch));
        }
        dueCatch = null;
        if (line != null && isLineDue && !method.isInOwnHandler()) {
            isLineDue = false;
            report("line", line);
        }
        if (line != null) {
            thresholds.before(opcode, method.output(), line);
            collections.before(opcode, method.output(), line);
        }
    }

    private void report(String hook, SourceLine at) {
        SwitchPoints.push(method.output(), at.index());
        Rules.hook("TraceHooks." + hook).emitCall(method.output(), "(I)V");
    }

    private void reportException(String hook, int index) {
        method.output().visitInsn(Opcodes.DUP);
        SwitchPoints.push(method.output(), index);
        Rules.hook("TraceHooks." + hook).emitCall(method.output(), "(Ljava/lang/Throwable;I)V");
    }

    @Override
    public void visitInsn(int opcode) {
        beforeInstruction(opcode);
        if (line != null && opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            report("returns", line);
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitVarInsn(int opcode, int slot) {
        beforeInstruction(opcode);
        super.visitVarInsn(opcode, slot);
    }

    @Override
    public void visitIincInsn(int slot, int increment) {
        beforeInstruction(Opcodes.IINC);
        super.visitIincInsn(slot, increment);
    }

    @Override
    public void visitFieldInsn(int opcode, String type, String field, String descriptor) {
        beforeInstruction(opcode);
        if (line != null) {
            collections.accessesField(opcode, type, field, descriptor, method.output(), line);
        }
        super.visitFieldInsn(opcode, type, field, descriptor);
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String called, String descriptor, boolean isInterface) {
        beforeInstruction(opcode);
        collections.calls(type, called, descriptor);
        super.visitMethodInsn(opcode, type, called, descriptor, isInterface);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode == Opcodes.NEW) { // frames refer to this instruction by its label, so nothing may precede it
            dueCatch = null;
        } else {
            beforeInstruction(opcode);
        }
        super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        beforeInstruction(opcode);
        super.visitIntInsn(opcode, operand);
    }

    @Override
    public void visitLdcInsn(Object value) {
        beforeInstruction(Opcodes.LDC);
        super.visitLdcInsn(value);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        beforeInstruction(opcode);
        collections.jumpsTo(label);
        if (line != null && labelsOfLine.contains(label)) {
            report("continues", line); // a loop within one line
        }
        super.visitJumpInsn(opcode, label);
    }

    @Override
    public void visitInvokeDynamicInsn(String called, String descriptor, Handle bootstrap, Object... arguments) {
        beforeInstruction(Opcodes.INVOKEDYNAMIC);
        super.visitInvokeDynamicInsn(called, descriptor, bootstrap, arguments);
    }
}
