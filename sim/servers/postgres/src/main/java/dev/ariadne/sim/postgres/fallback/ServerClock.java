package dev.ariadne.sim.postgres.fallback;

/** The clocks that backends see during a turn. */
record ServerClock(long monotonicMicros, long epochMicros) {}
