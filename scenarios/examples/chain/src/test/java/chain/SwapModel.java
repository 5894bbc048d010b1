package chain;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;

/** A register whose write returns the previous value. */
final class SwapModel implements Model<String> {
    @Override
    public String initial() {
        return "-";
    }

    @Override
    public String step(String value, Operation operation) {
        if (operation.ok() && !value.equals(operation.output())) {
            return null;
        }
        return operation.function().equals("swap") ? (String) operation.input() : value;
    }
}
