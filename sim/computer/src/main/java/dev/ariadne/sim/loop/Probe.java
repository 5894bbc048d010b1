package dev.ariadne.sim.loop;

/** Answers one question about a running loop from consecutive samples at the same head. */
interface Probe {
    enum Answer {
        YES,
        NO,
        /** The probe needs another sample. */
        OPEN,
    }

    /** @param hasReadInput whether the thread has read a clock or generated a random number since the previous sample */
    Answer add(LoopCode code, LoopSample sample, boolean hasReadInput);
}
