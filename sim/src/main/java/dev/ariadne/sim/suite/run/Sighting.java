package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.harness.SeedFailure;
import java.util.List;

/**
 * A finding that a check has observed during a test that has not failed.
 *
 * @param witness the attempt of that test
 * @param earlier the attempts of the tests that ran before it in the same process
 */
public record Sighting(FindingId id, SeedFailure failure, Attempt witness, List<Attempt> earlier) {}
