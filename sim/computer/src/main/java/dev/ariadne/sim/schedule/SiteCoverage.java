package dev.ariadne.sim.schedule;

/**
 * How often a machine has passed a code site, over all incarnations of its process.
 *
 * @param site the name that plans use for the site
 * @param called the name of the JDK method that the site calls, such as {@code force}, or an empty string
 * @param isOwn whether the site is in the user's own code, or in a package on which the test focuses
 */
public record SiteCoverage(int machine, String site, Use use, String called, long passes, boolean isOwn) {
    /** The kind of operation that a thread performs at a site. */
    public enum Use {
        MEMORY,
        RECEIVE,
        SEND,
        DISK,
    }
}
