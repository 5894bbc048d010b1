package dev.ariadne.sim.suite;

import dev.ariadne.sim.batch.ReplayLine;

/**
 * A test that one run executes, together with the set-up of its class and the tests that it registers dynamically.
 *
 * @param engineClass the class of the engine that executes the test
 * @param id the test's unique ID in that engine
 * @param method an asterisk if the test is not a method
 * @param number counts the tests with the same class and method, from 1
 */
record ExistingTest(String engineClass, String id, Class<?> type, String method, int number) {
    /** Returns the name that reports and folders use. */
    String name() {
        return ReplayLine.nameOf(type)
                + (method.equals("*") ? "" : "." + method.replaceAll("[^\\p{L}\\p{N}_$.-]", "_"))
                + (number == 1 ? "" : "." + number);
    }

    /** Returns whether the runs of this test must not overlap. jqwik keeps the state of a property in static fields that machines share. */
    boolean needsJvmAlone() {
        return engineClass.startsWith("net.jqwik.");
    }
}
