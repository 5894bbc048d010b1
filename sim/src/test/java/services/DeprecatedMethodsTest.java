package services;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import services.TestServers.Echo;

/** Checks that a test which was written with the deprecated methods of {@link Sim} still works. */
@SuppressWarnings("deprecation")
class DeprecatedMethodsTest {
    @SimTest(seeds = 1)
    void machines_run_under_fault_limits_and_recover_after_healing(Sim sim) {
        Machine echo = sim.machine("echo", Echo.class.getClassLoader());
        echo.main(Echo.class.getName());
        sim.faults(FaultLimits.upTo(ofSeconds(20)).only(FaultKind.CRASH).allAtOnce());
        assertThat(sim.runUntil(() -> !echo.isUp(), ofSeconds(20))).isTrue();

        sim.heal();
        assertThat(sim.runUntil(() -> echo.exitStatus().isPresent(), ofSeconds(30)))
                .isFalse();

        Machine client = sim.machine("client");
        client.run(() -> TestServers.ping("echo"));
        sim.eventually(ofSeconds(1), () -> assertThat(client.exitStatus()).hasValue(0));

        sim.passOver("known bug");
        sim.always("known bug", false, () -> "is ignored");
    }
}
