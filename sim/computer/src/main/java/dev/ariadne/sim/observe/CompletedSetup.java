package dev.ariadne.sim.observe;

/** A process that has completed a setup step of a server, so that the next start is not a restart. It is an attachment of the run's chronicle. */
public record CompletedSetup(int machine, int incarnation) {}
