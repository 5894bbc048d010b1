package dev.ariadne.sim.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.hook.Baton;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BatonTest {
    /** A receiver that continued earlier could keep the monitor, and the giver would then stay blocked outside the scheduler's control. */
    @Test
    @Tag("live")
    void baton_does_not_arrive_while_its_giver_is_blocked_on_the_monitor() throws InterruptedException {
        Agent.install();
        assertThat(new BlockedGiver().batonArrivesEarly()).isFalse();
    }

    /** This is a separate class because JUnit's reflection must not load {@link Baton} before the agent is installed. */
    private static final class BlockedGiver {
        private final Baton baton = new Baton();
        private final Object monitor = new Object();

        boolean batonArrivesEarly() throws InterruptedException {
            Thread receiver = new Thread(() -> {
                synchronized (monitor) {
                    baton.takeWithout(monitor);
                }
            });
            Thread giver = new Thread(() -> baton.give(receiver));
            receiver.start();
            awaitState(receiver, Thread.State.WAITING);
            synchronized (monitor) {
                giver.start();
                awaitState(giver, Thread.State.BLOCKED);
                if (baton.take(0)) {
                    return true;
                }
            }
            giver.join();
            receiver.join();
            return false;
        }

        private static void awaitState(Thread thread, Thread.State state) {
            while (thread.getState() != state) {
                assertThat(thread.isAlive()).isTrue();
                Thread.onSpinWait();
            }
        }
    }
}
