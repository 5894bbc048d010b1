package programs;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Task;
import java.time.Duration;

/** Tests of programs that have a bug, and of the same programs without the bug. {@link PlantedBugsTest} runs them. */
final class PlantedBugs {
    private static void play(Sim sim, Task program) {
        sim.server("one", program);
        sim.runFor(Duration.ofMillis(900)); // the server is restarted a second after it has exited
    }

    @SimTest(seeds = 50)
    void monitors_in_opposite_order(Sim sim) {
        play(sim, () -> Transfers.main("monitors"));
    }

    @SimTest(seeds = 50)
    void monitors_in_order(Sim sim) {
        play(sim, () -> Transfers.main("monitors", "in-order"));
    }

    @SimTest(seeds = 50)
    void locks_in_opposite_order(Sim sim) {
        play(sim, () -> Transfers.main("locks"));
    }

    @SimTest(seeds = 50)
    void locks_in_order(Sim sim) {
        play(sim, () -> Transfers.main("locks", "in-order"));
    }

    @SimTest(seeds = 50)
    void wait_in_an_if(Sim sim) {
        play(sim, () -> OnePlace.main("if"));
    }

    @SimTest(seeds = 50)
    void notify_of_the_wrong_one(Sim sim) {
        play(sim, () -> OnePlace.main("notify"));
    }

    @SimTest(seeds = 50)
    void wait_in_a_while_and_notify_all(Sim sim) {
        play(sim, () -> OnePlace.main());
    }

    @SimTest(seeds = 50)
    void look_and_put(Sim sim) {
        play(sim, () -> Seats.main("map"));
    }

    @SimTest(seeds = 50)
    void put_if_absent(Sim sim) {
        play(sim, () -> Seats.main("right"));
    }

    @SimTest(seeds = 50, interleaveFields = true)
    void look_at_a_field_and_write_it(Sim sim) {
        play(sim, () -> Seats.main("fields"));
    }

    @SimTest(seeds = 50)
    void look_at_a_field_and_write_it_with_default_settings(Sim sim) {
        play(sim, () -> Seats.main("fields"));
    }

    @SimTest(seeds = 1)
    void queues(Sim sim) {
        sim.server("one", Standstill.class, "queues");
        sim.runFor(Duration.ofSeconds(5));
    }

    @SimTest(seeds = 1)
    void initialisers_in_a_circle(Sim sim) {
        play(sim, () -> Standstill.main("class"));
    }

    @SimTest(seeds = 1, hangSeconds = 2, simulatedSecondsMax = 1_000_000)
    void loop(Sim sim) {
        sim.server("one", () -> Standstill.main("loop"));
        sim.runFor(Duration.ofDays(10));
    }

    @SimTest(seeds = 1)
    void exception_with_a_cause(Sim sim) {
        play(sim, () -> Standstill.main("no way"));
    }

    @SimTest(seeds = 50)
    void order_of_identity_hashes(Sim sim) {
        call(sim, () -> Roll.serve());
    }

    @SimTest(seeds = 50)
    void order_of_a_linked_map(Sim sim) {
        call(sim, () -> Roll.serve("linked"));
    }

    private void call(Sim sim, Task server) {
        sim.server("server", server);
        String roll = sim.call(() -> Roll.ask("server"));
        sim.always("in order", roll.equals("ann bob cid"), () -> roll);
    }
}
