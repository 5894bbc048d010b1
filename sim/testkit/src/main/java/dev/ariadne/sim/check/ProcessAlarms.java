package dev.ariadne.sim.check;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.hook.AntithesisHooks;
import dev.ariadne.sim.hook.thread.ExecutorHooks;
import dev.ariadne.sim.hook.thread.FailureHooks;
import dev.ariadne.sim.machine.Failures;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.ProcessListener;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.thread.Handler;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Applies the generic checks to the facts about one process. */
final class ProcessAlarms implements ProcessListener {
    final Alarms alarms;
    final SwallowedAssertions swallowed;

    /** Accepts the classes in the same folder as the test, or as the main class of a server. */
    final Predicate<String> isTestClass;

    /** Accepts the exceptions that the workloads of this process have declared. */
    Predicate<Throwable> isDeclared = thrown -> false;

    private final ProgramChecks run;
    private final RunningProcess process;
    private final Machine machine;
    private final DeadThreads deadThreads;
    private final PeriodicTasks periodicTasks;
    private final ProgramAssertions assertions;
    private final MissingTimeouts missingTimeouts = new MissingTimeouts();
    /** The live threads that the simulator has started. The test relies on their code, so no handler excuses their exceptions. */
    private final List<SimThread> tasks = new ArrayList<>();

    ProcessAlarms(ProgramChecks run, RunningProcess process) {
        this.run = run;
        this.process = process;
        machine = process.machine();
        alarms = run.checks.alarms();
        swallowed = run.swallowed;
        isTestClass = process::isBesideEntryClass;
        deadThreads = new DeadThreads(process.host()::worldNow, process::threads);
        periodicTasks = new PeriodicTasks(machine.name(), process.host()::worldNow);
        assertions = new ProgramAssertions(run.checks, process.host(), machine.name(), process::print);
        process.statics().put(AntithesisHooks.LISTENER, assertions);
        if (process.isUnderTest()) {
            process.statics().put(ExecutorHooks.LISTENER, periodicTasks);
            run.activities.put(
                    machine.id(), new Resources.Activities(periodicTasks, deadThreads, process.repetitions()));
        }
    }

    String describe(SimThread thread) {
        return machine.name() + ", thread " + thread;
    }

    /** Raises an alarm at the current line of a thread. */
    private void raise(SimThread thread, GenericCheck check, String detail) {
        SimThread.simulate(() -> alarms.raise(check, describe(thread) + ": " + detail, Stacks.ofCurrentThread(), null));
    }

    @Override
    public void spins(SimThread thread, String description) {
        raise(thread, GenericCheck.BUSY_LOOP, description);
    }

    @Override
    public void waited(SimThread thread, long timeout, long nanos, long untimedNanos) {
        missingTimeouts
                .waited(timeout, nanos, untimedNanos)
                .ifPresent(detail -> raise(thread, GenericCheck.MISSING_TIMEOUT, detail));
    }

    @Override
    public void advances(SimThread thread, int line, boolean isReturn) {
        swallowed.advances(thread, line, isReturn);
    }

    @Override
    public void meets(SimThread thread, Throwable thrown, int line, boolean isCaught) {
        if (!swallowed.concerns(thrown)) {
            return;
        }
        SimThread.simulate(() -> {
            if (!isTestClass.test(SourceLine.at(line).frame().getClassName())) {
                return;
            }
            swallowed.handled.reaches(thread, thrown);
            if (isCaught) {
                swallowed.seen(thrown);
            } else {
                swallowed.escapes(
                        thrown,
                        thread,
                        SourceLine.at(line),
                        describe(thread),
                        process.host().worldNow(),
                        isTestClass);
            }
        });
    }

    @Override
    public void inheritsEnum(String type, String field) {
        String text = "The enum " + type.substring(type.lastIndexOf('.') + 1) + " keeps its field " + field + " when "
                + machine.name() + " restarts, which can hide data loss. Move that state to a class, or use sim.server";
        alarms.remarks.add(new Gap(Gap.Kind.SHARED_ENUM, "enum " + type, text));
    }

    @Override
    public void mapsFileForWriting() {
        if (process.isUnderTest()) {
            String text = machine.name()
                    + " maps a file for writing. Writes to a mapping are not steps, so the sweep tries no crash between them";
            alarms.remarks.add(new Gap(Gap.Kind.MAPPED_FILE, "mapped file", text));
        }
    }

    @Override
    public void captured(Throwable assertion) {
        swallowed.seen(assertion);
    }

    @Override
    public void retrieved(Throwable thrown) {
        periodicTasks.cancelled(thrown);
    }

    @Override
    public void taskBegan(SimThread thread) {
        tasks.add(thread);
    }

    @Override
    public void threadEnded(SimThread thread) {
        tasks.remove(thread);
        deadThreads.ended(thread);
    }

    @Override
    public void processEnded() {
        periodicTasks.processEnded();
        deadThreads.processEnded();
        assertions.declareAll(process);
        assertions.reportRemaining();
    }

    @Override
    public void testEnded() {
        assertions.reportRemaining();
    }

    boolean isTestAssertion(Throwable thrown) {
        return thrown instanceof AssertionError && SwallowedAssertions.isOfTest(thrown, isTestClass);
    }

    /**
     * Returns whether the program expects an exception, because it passes it to a handler. A test installs a default handler in order to observe an
     * exception, but the default handler of a server usually logs the exceptions of all threads.
     */
    private boolean isHandled(SimThread thread, Throwable thrown) {
        Handler handler = Handler.of(thread);
        return (handler == Handler.OWN
                        || (handler == Handler.DEFAULT && thread.owner().runsTestCode()))
                && process.statics().get(FailureHooks.HANDLER_FAILURE) != thrown
                && !ProgrammingErrors.isUnintended(thrown, isTestClass.or(thread.owner()::isUserClass));
    }

    /**
     * Returns whether test code has ended a thread on purpose. It does so with an interrupt, or with an exception of its own whose stack trace it
     * expects in its replacement of {@code System.err}.
     */
    private boolean isEndedByTest(SimThread thread, Throwable thrown, Throwable root) {
        if (!thread.owner().runsTestCode() || run.hasWorkload || ProgrammingErrors.isUnintended(thrown, isTestClass)) {
            return false;
        }
        return root instanceof InterruptedException
                || (process.capturesErrorOutput()
                        && Arrays.stream(Stacks.of(root))
                                .limit(1)
                                .anyMatch(frame -> isTestClass.test(frame.getClassName())));
    }

    @Override
    public boolean threadDied(SimThread thread, Throwable thrown, boolean isMain, boolean failsRun) {
        swallowed.seen(thrown);
        StackTraceElement[] stack = Stacks.of(thrown);
        Optional<Throwable> error = ProgrammingErrors.find(thrown);
        boolean isOfTest = error.filter(this::isTestAssertion).isPresent()
                || Arrays.stream(stack).anyMatch(frame -> isTestClass.test(frame.getClassName()));
        boolean isOfProgram = !isMain && !process.isTool() && !tasks.contains(thread);
        boolean isHandled = isOfProgram && isHandled(thread, thrown);
        String detail = describe(thread) + ": " + Failures.describe(thrown);
        Throwable root = Objects.requireNonNull(Iterables.getLast(Failures.chain(thrown)));
        boolean isIntended = isOfProgram && !isHandled && isEndedByTest(thread, thrown, root);
        boolean mayReachTest = isOfProgram
                && thread.owner().runsTestCode()
                && isTestAssertion(thrown)
                && Handler.of(thread) != Handler.NONE;
        if (!isHandled && !isIntended && !mayReachTest && failsRun && (isMain || isOfTest || process.isTool())) {
            return true;
        }
        String note = machine.name() + ": uncaught exception in thread " + thread.name() + ": "
                + Failures.describe(thrown) + " at " + Stacks.place(thread, root);
        if (isIntended) {
            alarms.remarks.note(note);
        } else if (mayReachTest) {
            swallowed.handled.add(thread, thrown, detail, note);
        } else if (isHandled) {
            alarms.remarks.note(note);
            if (!isOfTest || !thread.owner().runsTestCode()) {
                alarms.remarks.limit("A handler on " + machine.name()
                        + " has received an uncaught exception. No check knows whether the program needs that thread: "
                        + ProgrammingErrors.describe(thrown));
            }
        } else if (error.isPresent() && !isMain && run.hasWorkload) {
            alarms.raise(GenericCheck.PROGRAMMING_ERROR, detail, Stacks.of(error.get()), thrown);
        } else if (failsRun && !run.hasWorkload && alarms.settings.isAllowed(GenericCheck.DEAD_THREAD)) {
            alarms.survive(FailureType.UNCAUGHT.label, detail, thrown);
        } else {
            alarms.remarks.note(note);
            if (error.isEmpty() && ExecutorHooks.poolOf(thread.thread()) != null) {
                alarms.remarks.limit("An exception has ended a task of a thread pool on " + machine.name()
                        + ". No check knows whether the program needs that task: "
                        + ProgrammingErrors.describe(thrown));
            } else {
                deadThreads.died(thread, error.isPresent(), new Alarm(detail, stack, thrown));
            }
        }
        return false;
    }
}
