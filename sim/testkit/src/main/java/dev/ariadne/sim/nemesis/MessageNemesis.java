package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.network.Arrival;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/** Drops, holds and duplicates single messages. If several faults match a message, the fault that ends last hits it. */
final class MessageNemesis {
    private final World world;
    private final Agenda agenda;
    private final SimNetwork network;
    private final IntPredicate isEventDriven;
    private final IntPredicate releaseJobs;
    private final BooleanSupplier hasOrderedLinks;
    private final List<Active> active = new ArrayList<>();

    private record Held(int to, Runnable delivery) {}

    private static final class Active {
        final Fault.OfMessages fault;
        final FaultCase it;
        final List<Held> held = new ArrayList<>();
        final long end;
        int hits;

        Active(Fault.OfMessages fault, FaultCase it, long end) {
            this.end = end;
            this.fault = fault;
            this.it = it;
        }

        boolean matches(Arrival message) {
            return (fault.count() == 0 || hits < fault.count())
                    && fault.to().contains(message.to())
                    && fault.from().contains(message.from())
                    && (fault.label().equals(Fault.OfMessages.ANY_LABEL)
                            || fault.label().equals(HandlerShape.wordOf(message.label())));
        }
    }

    /** @param releaseJobs starts the delayed jobs of a node, and returns whether it had any */
    MessageNemesis(
            World world,
            Agenda agenda,
            SimNetwork network,
            IntPredicate isEventDriven,
            IntPredicate releaseJobs,
            BooleanSupplier hasOrderedLinks) {
        this.world = world;
        this.agenda = agenda;
        this.network = network;
        this.isEventDriven = isEventDriven;
        this.releaseJobs = releaseJobs;
        this.hasOrderedLinks = hasOrderedLinks;
    }

    /** If the fault concerns single messages, begins it and returns true. Otherwise returns false. */
    boolean begin(FaultCase it) {
        if (it.fault instanceof Fault.OfMessages f) {
            begin(it, f);
        } else if (it.fault instanceof Fault.Release f) {
            boolean hasReleasedJob = releaseJobs.test(f.node());
            it.feel(hasReleasedJob || holdsMessagesFor(f.node()));
            active.forEach(each -> release(each, to -> to == f.node()));
        } else if (it.fault instanceof Fault.LateDelivery f && isEventDriven.test(f.to())) {
            // On an ordered link, the later messages wait behind the late one.
            int count = hasOrderedLinks.getAsBoolean() ? 0 : 1;
            begin(
                    it,
                    new Fault.Delay(List.of(f.from()), List.of(f.to()), Fault.OfMessages.ANY_LABEL, count, f.nanos()));
        } else {
            return false;
        }
        return true;
    }

    private void begin(FaultCase it, Fault.OfMessages fault) {
        Active begun = new Active(fault, it, world.now() + fault.nanos());
        active.add(begun);
        network.interceptWith(this::intercept);
        agenda.endOutageAfter(
                fault.nanos(), node -> fault.from().contains(node) || fault.to().contains(node), () -> {
                    active.remove(begun);
                    release(begun, any -> true);
                });
    }

    private void intercept(Arrival message) {
        Active match = null;
        for (int i = 0; i < active.size(); i++) {
            if ((match == null || active.get(i).end > match.end)
                    && active.get(i).matches(message)) {
                match = active.get(i);
            }
        }
        if (match == null) {
            message.deliver();
        } else {
            hit(match, message);
        }
    }

    private static void hit(Active match, Arrival message) {
        match.hits++;
        match.it.feel(true);
        if (match.fault instanceof Fault.Drop) {
            message.drop();
        } else if (match.fault instanceof Fault.Delay) {
            match.held.add(new Held(message.to(), message.hold()));
        } else {
            match.held.add(new Held(message.to(), message.copy().hold()));
            message.deliver();
        }
    }

    boolean holdsMessagesFor(int node) {
        return active.stream().flatMap(each -> each.held.stream()).anyMatch(held -> held.to == node);
    }

    private void release(Active fault, IntPredicate receivers) {
        fault.held.stream()
                .filter(held -> receivers.test(held.to))
                .forEach(held -> world.schedule(world.now(), held.delivery));
        fault.held.removeIf(held -> receivers.test(held.to));
    }

    void endAll() {
        active.forEach(each -> release(each, any -> true));
        active.clear();
    }
}
