package dev.ariadne.sim.socket;

/**
 * The reset of the connection on which a client is about to send a request.
 *
 * @param losesResponse whether the reset waits for the response, so that the server has processed the request
 * @param onEffect runs when the connection is reset
 */
public record RequestFailure(boolean losesResponse, Runnable onEffect) {}
