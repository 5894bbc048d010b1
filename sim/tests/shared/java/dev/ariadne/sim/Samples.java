package dev.ariadne.sim;

/** Chooses the number of cases for a test that is tagged {@code sampled}. */
public final class Samples {
    private Samples() {}

    /** Returns a fifth of the cases under a plain {@code mvn test}, and all cases otherwise. */
    public static int count(int all) {
        return "false".equals(System.getProperty("tests.full")) ? Math.max(1, all / 5) : all;
    }
}
