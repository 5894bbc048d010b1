package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.agent.SourceLine.Use;
import dev.ariadne.sim.library.JacocoProbes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;

/**
 * Finds the variables that each line of a method reads and changes, for reports. It does not analyze the data flow, but assumes that the receiver
 * of a call is the latest variable of a suitable type that the same line has loaded.
 */
final class LineVariables {
    /** The methods that change a collection, an atomic or a synchronizer. */
    private static final Pattern CHANGING_METHODS = Pattern.compile(
            "(add|put|remove|replace|compute|merge|offer|poll|push|pop|take|drain|clear|set|getAnd|compareAnd|increment|decrement"
                    + "|update|accumulate|acquire|release|tryAcquire|tryLock|lock|unlock|countDown|complete).*");

    /** An instruction that uses a variable. The name and type of a local variable are known only at the end of the method. */
    private static final class Operand {
        final SourceLine line;
        final Use use;
        final int slot;
        String name = "";
        String descriptor = "";

        Operand(SourceLine line, Use use, int slot) {
            this.line = line;
            this.use = use;
            this.slot = slot;
        }
    }

    /** A change of an object. The position is the number of earlier operands. */
    private record Change(SourceLine line, int position, Predicate<String> hasType) {}

    private final boolean isInitializer;
    private final List<Operand> operands = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final Map<Label, Integer> positions = new HashMap<>();
    private @Nullable SourceLine line;

    LineVariables(String method) {
        isInitializer = method.startsWith("<");
    }

    void atLine(SourceLine current) {
        line = current;
    }

    void atLabel(Label label) {
        positions.put(label, operands.size());
    }

    void field(int opcode, String owner, String name, String descriptor) {
        boolean isRead = opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC;
        if (line != null && (isRead || !isInitializer) && !JacocoProbes.isAdded(name)) {
            Operand field = new Operand(line, isRead ? Use.READS : Use.CHANGES, -1);
            field.name = name.startsWith("val$") ? name.substring("val$".length()) : name;
            field.descriptor = descriptor;
            operands.add(field);
            // A captured variable outlives the object that captures it.
            if ((opcode == Opcodes.GETFIELD || opcode == Opcodes.PUTFIELD) && field.name.equals(name)) {
                line.addInstanceField(name, owner.replace('/', '.'));
            }
        }
    }

    void local(int slot, Use use) {
        if (line != null) {
            operands.add(new Operand(line, use, slot));
        }
    }

    void call(String type, String name) {
        if (line != null
                && type.startsWith("java/util/")
                && CHANGING_METHODS.matcher(name).matches()) {
            changes.add(new Change(line, operands.size(), ("L" + type + ";")::equals));
        }
    }

    void arrayStore() {
        if (line != null) {
            changes.add(new Change(line, operands.size(), descriptor -> descriptor.startsWith("[")));
        }
    }

    void declares(String name, String descriptor, Label start, Label end, int slot) {
        // The scope of a variable begins after the instruction that initializes it.
        int from = Math.max(0, positions.getOrDefault(start, 0) - 1);
        for (Operand operand : operands.subList(from, Math.max(from, positions.getOrDefault(end, 0)))) {
            if (operand.slot == slot && !name.equals("this")) {
                operand.name = name;
                operand.descriptor = descriptor;
            }
        }
    }

    /** Adds the variables to their lines. */
    void endOfMethod() {
        for (Operand operand : operands) {
            if (!operand.name.isEmpty()) {
                operand.line.add(operand.name, operand.use);
                if (operand.slot >= 0) {
                    operand.line.addLocal(operand.name);
                }
            }
        }
        for (Change change : changes) {
            for (int i = change.position - 1; i >= 0 && operands.get(i).line == change.line; i--) {
                if (change.hasType.test(operands.get(i).descriptor)) {
                    change.line.add(operands.get(i).name, Use.CHANGES);
                    break;
                }
            }
        }
    }
}
