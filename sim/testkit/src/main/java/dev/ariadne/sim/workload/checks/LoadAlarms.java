package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.thread.AwaitedTasks;
import dev.ariadne.sim.thread.Stacks;
import dev.ariadne.sim.workload.load.Call;
import dev.ariadne.sim.workload.load.Failure;
import dev.ariadne.sim.workload.load.Harness;

/** Raises the alarms whose evidence is an operation of a load. */
final class LoadAlarms {
    static final String DECLARE = "\nIf the failure is intended, declare it with Workload.expecting.";

    private LoadAlarms() {}

    /** Raises an alarm whose evidence is the stack of an operation in progress. */
    static void raiseAt(Harness harness, Call call, GenericCheck check, String predicate) {
        String detail =
                "The operation " + call.id() + " in thread " + call.thread().name() + " " + predicate;
        AwaitedTasks tasks = call.thread().awaitedTasks;
        harness.alarms().raise(check, detail + tasks.describe(), tasks.decisiveStack(), null);
    }

    /** Raises an alarm whose evidence is the exception of a failed operation. */
    static void raiseAt(Harness harness, Failure failure, GenericCheck check, String detail) {
        harness.alarms().raise(check, detail, Stacks.of(failure.thrown()), failure.thrown());
    }
}
