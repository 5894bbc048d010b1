package dev.ariadne.sim.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Checks which events belong to the slice of a violation. */
class SliceTest {
    private static final long MILLI = 1_000_000;

    /** Node 1 queries an in-memory counter on node 2 every ten milliseconds. Node 3 sends unrelated messages to itself. */
    private static void count(Sim sim) {
        AtomicInteger answered = new AtomicInteger();
        sim.start(1, host -> {
            ask(host, 0);
            return (from, message) -> answered.set(Math.max(answered.get(), message[0]));
        });
        sim.start(2, host -> {
            byte[] counted = {0};
            return (from, message) -> {
                counted[0]++;
                sim.always("never less", counted[0] > answered.get() - 1, () -> counted[0] + " after " + answered);
                host.send(1, counted, "count");
            };
        });
        sim.start(3, host -> {
            host.after(3 * MILLI, () -> host.send(3, new byte[1], "chat"));
            return (from, message) -> host.after(3 * MILLI, () -> host.send(3, message, "chat"));
        });
        Simulator.of(sim).faults(List.of(new TimedFault(55 * MILLI, new Fault.Crash(2, Crash.PROCESS_KILL, MILLI))));
        sim.runFor(Duration.ofMillis(200));
    }

    private static void ask(Host host, int before) {
        host.after(10 * MILLI, () -> {
            host.send(2, new byte[] {(byte) before}, "ask");
            ask(host, before + 1);
        });
    }

    private static Chronicle play(Simulation simulation) {
        Chronicle chronicle = new Chronicle();
        Sim.play(simulation, 1, Budget.USUAL, new Trace(chronicle));
        return chronicle;
    }

    @Test
    void slice_has_the_message_and_the_crash_but_no_unrelated_events() {
        Chronicle chronicle = play(SliceTest::count);
        Event end = chronicle.violation().orElseThrow();
        Slice slice = Slice.of(chronicle.events(), end, 30);

        assertThat(slice.events())
                .extracting(event -> event.kind() + " " + event.subject())
                .containsExactly("nemesis 0", "crash 2", "start 2", "arrive 1", "violation 0");
        assertThat(slice.causes().get(end.number())).hasSize(2);
    }

    @Test
    void timer_causes_the_send_and_the_send_causes_the_arrival() {
        Chronicle chronicle = play(SliceTest::count);
        Event arrival = chronicle.events().stream()
                .filter(event -> event.kind().equals("arrive") && event.text().equals("ask"))
                .findFirst()
                .orElseThrow();
        Event sending = chronicle.events().get(arrival.cause() - 1);
        assertThat(sending.kind()).isEqualTo("send");
        assertThat(chronicle.events().get(sending.cause() - 1).kind()).isEqualTo("timer");
    }

    @Test
    void keeping_a_chronicle_does_not_change_the_run() {
        Sim without = Sim.play(SliceTest::count, 1, Budget.USUAL, new Trace());
        Sim with = Sim.play(SliceTest::count, 1, Budget.USUAL, new Trace(new Chronicle()));
        assertThat(with.world().trace().hash())
                .isEqualTo(without.world().trace().hash());
        assertThat(with.world().steps()).isEqualTo(without.world().steps());
    }

    @Test
    void limited_slice_keeps_the_nearest_events() {
        Chronicle chronicle = play(SliceTest::count);
        Slice slice = Slice.of(chronicle.events(), chronicle.violation().orElseThrow(), 3);
        assertThat(slice.events()).hasSizeBetween(2, 3);
        assertThat(slice.events()).last().extracting(Event::kind).isEqualTo("violation");
    }

    @Test
    void same_run_renders_the_same_page() {
        String page = new Page("a count", "", play(SliceTest::count)).html();
        assertThat(new Page("a count", "", play(SliceTest::count)).html()).isEqualTo(page);
        assertThat(page).contains("never less: 1 after").doesNotContain("https://", "src=");
    }
}
