package dev.ariadne.sim.schedule;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.world.Mixer;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes {@link Event#state}, so that a search makes each switch only once in each state. A state omits the accesses that conflict with nothing in
 * the whole run. Two runs that hold a thread before and after such an access therefore have the same states.
 */
final class States {
    private final List<Event> events = new ArrayList<>();

    /** The numbers of the threads that are held, in the order in which they will continue. */
    private final List<Integer> held = new ArrayList<>();

    /** A hash of the stale reads and the spurious wake-ups. */
    private long surprises;

    private int completed;
    private long progress;

    void holds(int thread) {
        held.add(thread);
    }

    void addSurprise(long hash) {
        surprises += hash;
    }

    void add(Event event, boolean wasHeld) {
        if (wasHeld) {
            held.remove(Integer.valueOf(event.thread));
        }
        event.state = Mixer.mix(surprises + 31L * held.hashCode() + event.started)
                + Mixer.mix(event.site.key + event.thread + 64 * event.nth);
        events.add(event);
    }

    /** Adds the earlier events to the state of each event. Must be called after the run. */
    void complete() {
        for (Event event : events.subList(completed, events.size())) {
            event.state += Mixer.mix(progress);
            if (mayAffectOthers(event)) {
                progress += Mixer.mix(event.hash + event.site.key + event.thread);
            }
        }
        completed = events.size();
    }

    private static boolean mayAffectOthers(Event event) {
        CodeSite code = event.site.code;
        return (event.target != null && event.variable != null)
                ? event.target.isContended(event.variable)
                : code.kind() == CodeSite.Kind.WRITE || !(code.isAccess() || code.kind() == CodeSite.Kind.START);
    }
}
