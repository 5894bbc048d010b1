package dev.ariadne.checker.search;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import java.util.List;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Checks a history whose nil reads have no stated meaning. A nil may be an empty object, or a result that was not recorded. */
@Internal
public final class NilReads {
    private NilReads() {}

    /**
     * Returns the result that holds for both meanings. An order that explains a nil as an empty object is also valid if
     * that read is ignored, so a correct history needs only one check.
     *
     * @param answer returns the answer of a result, according to the definition
     * @throws IllegalArgumentException if only one meaning has a violation
     */
    public static <T> T check(
            Model<?> model, History history, Function<Model<?>, T> check, Function<T, Answer> answer) {
        Model<?> stricter = model.withNilAsAbsent();
        if (stricter == null || history.operations().stream().noneMatch(NilReads::hasBareNil)) {
            return check.apply(model);
        }
        T ifAbsent = check.apply(stricter);
        if (answer.apply(ifAbsent) == Answer.LINEARIZABLE) {
            return ifAbsent;
        }
        T ifIgnored = check.apply(model);
        if (answer.apply(ifIgnored) != Answer.LINEARIZABLE) {
            return ifIgnored;
        }
        if (answer.apply(ifAbsent) == Answer.UNKNOWN) {
            return ifAbsent;
        }
        throw ambiguity();
    }

    static IllegalArgumentException ambiguity() {
        return new IllegalArgumentException(
                "the verdict depends on the meaning of a read that returned nil; use --nil-read"
                        + " absent if the object was empty, which is a violation here, or --nil-read unknown if the result was not"
                        + " recorded (in Java, ModelOptions.STORE or ModelOptions.KNOSSOS)");
    }

    private static boolean hasBareNil(Operation operation) {
        if (!operation.ok() || operation.keyWasMissing()) {
            return false;
        }
        if (operation.function().equals("txn")) {
            return !(operation.output() instanceof List<?> steps)
                    || steps.stream()
                            .anyMatch(
                                    step -> step instanceof List<?> parts && parts.size() == 3 && parts.get(2) == null);
        }
        return operation.output() == null && operation.function().equals("read");
    }
}
