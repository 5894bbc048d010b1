package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.RandomFault.any;

import dev.ariadne.sim.world.Draws;
import java.util.List;

/**
 * The habits of the {@link Adversary} in one seed. No single choice suits all bugs, so each seed has its own (Groce et al., Swarm Testing, 2012).
 * A larger share for one choice finds its bugs sooner, and all others later.
 *
 * @param followUpsMax the most faults that an attack adds at rare handlers
 * @param eagerness the probability of a follow-up at a rare handler. A low value reaches the later steps of a reaction.
 * @param focus the probability that a follow-up hits the attack's victim, instead of the handler's node
 * @param rareShare a shape is rare if it has occurred about this often for each fault
 * @param recovers whether the victim's outage can end as soon as another node reacts
 * @param isPatient whether only brief faults begin until an attack has ended
 */
record Tactics(
        int followUpsMax,
        double eagerness,
        double focus,
        double rareShare,
        DelayedJobs delayedJobs,
        boolean recovers,
        boolean isPatient) {
    enum DelayedJobs {
        NONE,
        /** A job of the victim outlasts the outage, so that its result meets a newer state. */
        OF_VICTIM,
        /** The job with which another node reacts is slow, so that the victim can return between the decision and its completion. */
        OF_REACTION,
    }

    static Tactics random(Draws draws) {
        DelayedJobs jobs = any(
                List.of(
                        DelayedJobs.NONE,
                        DelayedJobs.NONE,
                        DelayedJobs.OF_REACTION,
                        DelayedJobs.OF_VICTIM,
                        DelayedJobs.OF_VICTIM),
                draws);
        return new Tactics(
                any(List.of(0, 1, 2, 2, 3, 3, 5, 8), draws),
                any(List.of(0.15, 0.4, 1.0), draws),
                any(List.of(0.0, 0.5, 0.9), draws),
                any(List.of(0.1, 0.25, 1.0), draws),
                jobs,
                draws.chance(jobs == DelayedJobs.OF_VICTIM ? 0.8 : 0.4),
                draws.chance(0.75));
    }

    /** Returns the probability that the victim gets a second fault at a random time. */
    double secondFaultChance() {
        return delayedJobs == DelayedJobs.OF_VICTIM ? 0.9 : focus / 3;
    }
}
