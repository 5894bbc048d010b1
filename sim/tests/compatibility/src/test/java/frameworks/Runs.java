package frameworks;

import dev.ariadne.sim.harness.Sim;

/** Steps that the tests share. */
final class Runs {
    private Runs() {}

    /** Prints the hash of the run so far, which {@code .ci/checks/frameworks} compares between launchers. */
    static void printHash(Sim sim, String test) {
        System.out.println("hash of " + test + ", seed " + sim.seed() + ": "
                + sim.world().trace().hashText());
    }
}
