package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.FaultDescription.lasting;
import static dev.ariadne.sim.text.Quantities.duration;

import dev.ariadne.sim.nemesis.FaultVariants.Group;
import java.util.List;
import java.util.function.LongFunction;

/**
 * The plan lines for the messages, jobs and handlers of event-driven programs. They have no kinds of their own: the {@link Adversary} generates
 * them for the kinds that permit their effects. {@link MessageNemesis} and {@link ProgramNemesis} inject them, except that {@link ProcessNemesis} ends processes.
 */
final class ProgramFamily implements FaultFamily {
    @Override
    public List<FaultForm> forms() {
        return List.of(
                new FaultForm("drop", Group.NETWORK, Fault.Drop.class, "from to label count for"),
                new FaultForm("delay", Group.NETWORK, Fault.Delay.class, "from to label count for"),
                new FaultForm("duplicate", Group.NETWORK, Fault.Duplicate.class, "from to label count for"),
                new FaultForm("release", Group.NETWORK, Fault.Release.class, "node"),
                new FaultForm("recover", Group.OTHER, Fault.Recover.class, "node"),
                new FaultForm("delay-job", Group.PAUSE, Fault.DelayJob.class, "node for"),
                new FaultForm(
                        "crash-in-operation",
                        Group.CRASH,
                        Fault.CrashInOperation.class,
                        "node operation permille kind down"),
                new FaultForm("at-handler", Group.OTHER, Fault.AtHandler.class, "node handler inject"));
    }

    @Override
    public String describe(Fault fault, LongFunction<String> names) {
        if (fault instanceof Fault.Drop f) {
            return messages(f, names) + "dropped" + (f.count() == 0 ? lasting(f.nanos()) : "");
        } else if (fault instanceof Fault.Delay f) {
            return messages(f, names) + "held back" + lasting(f.nanos());
        } else if (fault instanceof Fault.Duplicate f) {
            return messages(f, names) + "delivered again after " + duration(f.nanos());
        } else if (fault instanceof Fault.Release f) {
            return "the held messages and jobs of " + names.apply(f.node()) + " are released";
        } else if (fault instanceof Fault.Recover f) {
            return "the outages of " + names.apply(f.node()) + " and of its links end early";
        } else if (fault instanceof Fault.DelayJob f) {
            return "the next job of " + names.apply(f.node()) + " waits" + lasting(f.nanos());
        } else if (fault instanceof Fault.CrashInOperation f) {
            return FaultDescription.crashOf(f.kind(), names.apply(f.node()))
                    + (f.perMille() > 1_000 ? " just after" : " during") + " its next " + f.operation()
                    + FaultDescription.restart(f.downNanos());
        } else if (fault instanceof Fault.AtHandler f) {
            return "when " + names.apply(f.node()) + " " + HandlerShape.describe(f.handler()) + ": "
                    + FaultDescription.of(f.fault(), names);
        }
        throw new AssertionError(fault);
    }

    private static String messages(Fault.OfMessages fault, LongFunction<String> names) {
        boolean isOne = fault.count() == 1;
        return (fault.count() == 0 ? "" : isOne ? "the next " : "the next " + fault.count() + " ")
                + (fault.label().equals(Fault.OfMessages.ANY_LABEL) ? "" : fault.label() + " ")
                + (isOne ? "message" : "messages")
                + " from " + NetworkFamily.side(fault.from(), names) + " to " + NetworkFamily.side(fault.to(), names)
                + (isOne ? " is " : " are ");
    }

    @Override
    public boolean isOutage(Fault fault) {
        return fault instanceof Fault.Drop || fault instanceof Fault.Delay || fault instanceof Fault.DelayJob;
    }
}
