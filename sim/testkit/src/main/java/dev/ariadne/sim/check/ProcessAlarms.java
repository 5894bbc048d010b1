package dev.ariadne.sim.check;
import dev.ariadne.sim.machine.TestProcess;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Failures;
import dev.ariadne.sim.machine.Body;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.hook.thread.ExecutorHooks;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Applies the generic checks to the exceptions of one process. The methods run on the affected thread. */
final class ProcessAlarms {

    private final Machine machine;
    private final Body body;
    private final DeadThreads deadThreads;
    private final Predicate<String> isTestClass;

    /** Accepts the exceptions that the workloads of this process have declared. */
    private Predicate<Throwable> isDeclared = thrown -> false;

    /** @param isTestClass returns whether a class is in the same folder as the test, or as the main class of a server */
    ProcessAlarms(Machine machine, Body body, Predicate<String> isTestClass, DeadThreads deadThreads) {
        this.deadThreads = deadThreads;
        this.machine = machine;
        this.body = body;
        this.isTestClass = isTestClass;
    }

    Alarms alarms() {
        return machine.machines().alarms();
    }

    private String describe(SimThread thread) {
        return machine.name() + ", thread " + thread;
    }

    /** Raises an alarm at the current line of a thread. */
    void raise(SimThread thread, GenericCheck check, String detail) {
        alarms().raise(check, describe(thread) + ": " + detail, Stacks.ofCurrentThread(), null);
    }

    /** Is called when a method of the user's code catches an exception, or lets it escape. */
    void meets(SimThread thread, Throwable thrown, int line, boolean isCaught) {

        SwallowedAssertions swallowed = machine.machines().swallowed;
        // An existing test must have the result that it has in an ordinary build.
        if (!swallowed.concerns(thrown)
                || (body instanceof TestProcess && !alarms().settings.isOn(GenericCheck.SWALLOWED_ASSERTION))) {
            return;
        }
        SimThread.simulate(() -> {
            if (!isTestClass.test(SourceLine.at(line).frame().getClassName())) {
                return;
            } else if (isCaught) {
                swallowed.seen(thrown);
            } else {
                swallowed.escapes(
                        thrown,
                        thread,
                        SourceLine.at(line),
                        describe(thread),
                        machine.machines().world().now(),
                        isTestClass);
            }
        });
    }

    void inheritsEnum(String type, String field) {
        String text = "The enum " + type.substring(type.lastIndexOf('.') + 1) + " keeps its field " + field + " when "
                + machine.name() + " restarts, which can hide data loss. Move that state to a class, or use sim.server";
        alarms().remarks.add(new Gap(Gap.Kind.SHARED_ENUM, "enum " + type, text));
    }

    /** Records the failed assertion of an operation. Its thread continues. */
    void assertionFailed(SimThread thread, AssertionError assertion) {
        machine.machines().swallowed.seen(assertion);
        if (thread.isKilled()) {
            throw assertion;
        }
        alarms().survive(FailureType.UNCAUGHT.label, describe(thread) + ": " + Failures.describe(assertion), assertion);
    }

    boolean isTestAssertion(Throwable thrown) {
        return thrown instanceof AssertionError && SwallowedAssertions.isOfTest(thrown, isTestClass);
    }

    void declare(Predicate<Throwable> isExpected) {
        isDeclared = isDeclared.or(isExpected);
    }

    /** Orders failures from the least to the most serious. */
    Comparator<Throwable> bySeverity() {
        return Comparator.comparing((Throwable failure) -> failure instanceof Error)
                .thenComparing(
                        failure -> ProgrammingErrors.chain(failure).stream().anyMatch(this::isTestAssertion))
                .thenComparing(failure -> !isDeclared.test(failure))
                .thenComparing(failure -> ProgrammingErrors.find(failure).isPresent());
    }

    /** Checks the exception of an operation that the caller will count as failed. Returns whether it is an ordinary failure. */
    boolean operationFailed(SimThread thread, Throwable thrown, boolean isExpected) {
        if (thread.isKilled()) {
            return false; // the unwinding has caused the exception, for example in the JDK's unlock after an await
        }
        machine.machines().swallowed.seen(thrown);

        Optional<Throwable> found =
                ProgrammingErrors.findInOperation(thrown, isTestClass.or(thread.owner()::isUserClass));

        found.ifPresent(error -> {
            String place = describe(thread) + ": an operation ";
            if (isTestAssertion(error)) {
                String detail = place + "threw a " + thrown.getClass().getName() + " that wraps " + error;
                alarms().raise(GenericCheck.SWALLOWED_ASSERTION, detail, Stacks.of(error), error);
            } else if (!isExpected) {
                alarms().raise(GenericCheck.PROGRAMMING_ERROR, place + "threw " + error, Stacks.of(error), thrown);
            }
        });
        return found.isEmpty();
    }

    /**
     * Checks an uncaught exception.
     *
     * @param failsRun whether such an exception usually fails the run
     * @return whether the exception ends the run
     */
    boolean threadDied(SimThread thread, Throwable thrown, boolean isMain, boolean failsRun) {
        StackTraceElement[] stack = Stacks.of(thrown);
        Optional<Throwable> error = ProgrammingErrors.find(thrown);
        boolean isOfTest = error.filter(this::isTestAssertion).isPresent()
                || Arrays.stream(stack).anyMatch(frame -> isTestClass.test(frame.getClassName()));
        if (failsRun && (isMain || isOfTest || body instanceof Body.Tool)) {
            return true;
        }
        String detail = describe(thread) + ": " + Failures.describe(thrown);
        Throwable root = Objects.requireNonNull(Iterables.getLast(Failures.chain(thrown)));
        String note = machine.name() + ": uncaught exception in thread " + thread.name() + ": "
                + Failures.describe(thrown) + " at " + Stacks.place(thread, root);
        if (error.isPresent() && !isMain && machine.machines().hasWorkload) {
            alarms().raise(GenericCheck.PROGRAMMING_ERROR, detail, Stacks.of(error.get()), thrown);
        } else if (failsRun
                && !machine.machines().hasWorkload
                && alarms().settings.isAllowed(GenericCheck.DEAD_THREAD)) {
            alarms().survive(FailureType.UNCAUGHT.label, detail, thrown);
        } else {
            alarms().remarks.note(note);
            if (error.isEmpty() && ExecutorHooks.poolOf(thread.thread()) != null) {
                alarms().remarks
                        .limit("An exception has ended a task of a thread pool on " + machine.name()
                                + ". No check knows whether the program needs that task: "
                                + ProgrammingErrors.describe(thrown));
            } else {
                deadThreads.died(thread, error.isPresent(), new Alarm(detail, stack, thrown).formerlyWarning(note));
            }
        }
        return false;
    }
}
