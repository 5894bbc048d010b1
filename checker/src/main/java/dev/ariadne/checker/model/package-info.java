/**
 * Models: sequential specifications of one object, each an immutable state and a step function.
 * {@link dev.ariadne.checker.model.Models} has the built-in ones.
 *
 * <p>To write your own, implement {@link dev.ariadne.checker.model.Model}. Its step function returns the next state, or
 * null if the operation is impossible or would have returned a different output. For example, a stack:
 *
 * <pre>{@code
 * record Stack(List<Object> initial) implements Model<List<Object>> {
 *   public List<Object> step(List<Object> stack, Operation operation) {
 *     int top = stack.size() - 1;
 *     return switch (operation.function()) {
 *       case "push" -> append(stack, operation.input());
 *       case "pop" -> {
 *         boolean possible = top >= 0 && (!operation.ok() || stack.get(top).equals(operation.output()));
 *         yield possible ? stack.subList(0, top) : null;
 *       }
 *       default -> throw new IllegalArgumentException("a stack has push and pop, not " + operation.function());
 *     };
 *   }
 * }
 *
 * LinearizabilityChecker.check(new Stack(List.of()), history, Limits.steps(1_000_000));
 * }</pre>
 *
 * <p>An indeterminate operation, for which {@code operation.ok()} is false, has no output to check, so its step applies
 * only its effect. The search keeps many states and compares them often with {@code equals} and {@code hashCode}, so
 * make them small or let them share structure. For an object that holds a single value, implement
 * {@link dev.ariadne.checker.model.CellModel}, which the fast engines support.
 *
 * <p>Functions have the same names as in Jepsen and Knossos. Where a response is ambiguous,
 * {@link dev.ariadne.checker.model.ModelOptions} selects its meaning.
 */
@NullMarked
package dev.ariadne.checker.model;

import org.jspecify.annotations.NullMarked;
