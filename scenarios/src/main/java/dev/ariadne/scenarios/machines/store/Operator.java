package dev.ariadne.scenarios.machines.store;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** Performs the steps of the manual's recipes through the HTTP API. It repeats each request until it succeeds, and records it in the trace. */
public final class Operator {
    /** Longer than the node's own timeout, so that few requests are abandoned. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Sends a request once. */
    public interface Transport {
        void send(int machine, HttpCall call, Duration timeout, Consumer<Response> then);
    }

    /** A request, and the responses after which the operator continues. */
    public record Step(HttpCall call, Predicate<Response> succeeds) {
        public static Step add(int id, String address) {
            return change("PUT", path(id), address);
        }

        public static Step move(int id, String address) {
            return change("POST", path(id) + "/move", address);
        }

        public static Step forceMove(int id, String address) {
            return change("POST", path(id) + "/move?force", address);
        }

        public static Step remove(int id) {
            return change("DELETE", path(id), "");
        }

        public static Step lead(int id) {
            return change("POST", path(id) + "/lead", "");
        }

        public static Step awaitPromotion(int id) {
            return new Step(HttpCall.get("/v1/members"), response -> response.listsVoter(id));
        }

        public static Step backUp() {
            return new Step(HttpCall.get("/v1/snapshot"), response -> response.status() == 200);
        }

        private static Step change(String method, String target, String body) {
            return new Step(new HttpCall(method, target, Bytes.utf8(body)), response -> response.status() == 204);
        }

        /** Returns a step that also accepts other responses. */
        public Step or(Predicate<Response> other) {
            return new Step(call, succeeds.or(other));
        }
    }

    private final Sim sim;
    private final Transport transport;
    private final Duration retryPause;
    private String lastExchange = "no request has ended yet";
    private boolean hasPendingRemoval;

    public Operator(Sim sim, Transport transport, Duration retryPause) {
        this.sim = sim;
        this.transport = transport;
        this.retryPause = retryPause;
    }

    public static String path(int member) {
        return "/v1/members/" + member;
    }

    /**
     * Starts a step.
     *
     * @param receivers returns the machine for each attempt
     * @param then receives the successful response
     */
    public void perform(Step step, IntSupplier receivers, Consumer<Response> then) {
        int machine = receivers.getAsInt();
        HttpCall call = step.call;
        transport.send(machine, call, TIMEOUT, response -> {
            boolean hasData = response.status() == 200 && !call.target().startsWith("/v1/members");
            lastExchange = call.method() + " " + call.target() + " on " + NodeServers.host(machine) + " got "
                    + (hasData ? "200" : response.toString());
            sim.world().trace().record(sim.world().now(), "operator", 0, 0, 0, lastExchange);
            hasPendingRemoval |= call.method().equals("DELETE") && response.isIndeterminate();
            if (step.succeeds.test(response)) {
                then.accept(response);
            } else {
                sim.after(retryPause, () -> perform(step, receivers, then));
            }
        });
    }

    /** Describes the last request and its response. */
    public String lastExchange() {
        return lastExchange;
    }

    /** Returns whether a removal has ended with an unknown outcome. It may still arrive, and would then remove a replacement with the same ID. */
    public boolean hasPendingRemoval() {
        return hasPendingRemoval;
    }
}
