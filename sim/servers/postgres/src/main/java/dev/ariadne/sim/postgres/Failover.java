package dev.ariadne.sim.postgres;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.server.Console;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Replaces a primary by its standby, as an operator would. */
final class Failover {
    private static final long RETRY_MILLIS = 100;

    private final Sim sim;
    private final Console operator;
    private boolean hasBegun;

    Failover(Sim sim, String primary) {
        this.sim = sim;
        operator = new Console(sim, primary + "-operator");
    }

    boolean hasBegun() {
        return hasBegun;
    }

    void begin(Machine primary, Machine standby) {
        if (!hasBegun) {
            hasBegun = true;
            String host = standby.name();
            ServerHarness.of(sim).onDriver(() -> {
                primary.powerOff();
                sim.supervisor().retire(primary.id());
                operator.start(() -> promote(host));
                return host;
            });
        }
    }

    /** Waits until a failover that has begun is complete. */
    void await() {
        operator.await("the failover");
    }

    private static void promote(String standby) throws InterruptedException {
        String sql = "select case when pg_is_in_recovery() then pg_promote(true, 1) else true end";
        while (true) {
            try {
                if (QueryClient.query(standby, "postgres", sql, Duration.ofSeconds(3))
                        .equals(List.of(List.of("t")))) {
                    return;
                }
            } catch (IOException e) {
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS); // a fault has hit the standby
            }
        }
    }
}
