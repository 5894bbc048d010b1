package dev.ariadne.sim.workload.http;

/** The cookies that an operation returns to the service, in the order of their trials. Plans contain the ordinals. See {@code HttpScript.Cookies}. */
public enum CookieMode {
    ALL,
    SCOPED,
    NONE
}
