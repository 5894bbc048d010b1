package dev.ariadne.sim.engine.search;

/**
 * One pass of the {@link Sweep} through all its trials.
 *
 * @param number counted from 1
 */
record Round(int number) {
    static final Round FIRST = new Round(1);

    Round next() {
        return new Round(number + 1);
    }

    /** Returns whether the passes and durations are random. The first round uses an early pass of each step, and the longest usual outage. */
    boolean isRandom() {
        return number > 1;
    }

    /** Returns whether trials share runs. Every second round gives each trial a run of its own, in which no other trial can hide its damage. */
    boolean sharesRuns() {
        return number % 2 == 1;
    }
}
