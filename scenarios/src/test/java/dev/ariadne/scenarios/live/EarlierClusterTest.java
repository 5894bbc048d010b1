package dev.ariadne.scenarios.live;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;

/** A new cluster starts at the addresses of an earlier one, while one machine still has its old data directory. */
@Tag("nightly")
class EarlierClusterTest {
    private static final int NODES = 3;
    private static final Duration FAULTS = Duration.ofSeconds(12);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The keys that the earlier cluster accepted. {@link #present} holds those of the new cluster. */
    private final List<String> earlier = new ArrayList<>();

    private final List<String> present = new ArrayList<>();
    private final List<String> wrong = new ArrayList<>();
    private int clients;
    private boolean isDone;

    @SimTest(seeds = 2)
    void data_directory_of_an_earlier_cluster_does_not_affect_the_new_one(Sim sim) {
        List<Machine> nodes = new ArrayList<>(StoreMachines.add(sim, NODES));
        await(sim, () -> put(earlier, "earlier"));
        sim.runFor(Duration.ofMillis(sim.pick("lasts", 0, 3_000)));
        nodes.forEach(Machine::kill);

        Machine old = nodes.remove((int) sim.pick("old", 0, NODES - 1));
        for (Machine node : nodes) {
            node.delete(StoreMachines.DATA);
            node.onPrint(
                    line -> sim.always("runs on", !line.startsWith("ariadne: "), () -> node.name() + " says " + line));
            sim.after(Duration.ofMillis(sim.pick(node.name(), 0, 3_000)), node::start);
        }
        await(sim, () -> put(present, "present"));
        Duration comes = Duration.ofMillis(sim.pick("comes", 0, FAULTS.toMillis()));
        if (sim.pick("alone", 0, 1) == 1) {
            sim.after(comes, () -> nodes.forEach(Machine::kill));
            sim.after(comes.plusSeconds(sim.pick("others", 1, 5)), () -> nodes.forEach(Machine::start));
        }
        sim.after(comes, old::start);
        Simulator.of(sim)
                .faults(FaultLimits.upTo(sim.world().now() + FAULTS.toNanos())
                        .only(
                                FaultKind.CRASH,
                                FaultKind.POWER_LOSS,
                                FaultKind.PARTITION,
                                FaultKind.PAUSE,
                                FaultKind.RESET));
        sim.runFor(FAULTS);
        Simulator.of(sim).heal();

        await(sim, () -> put(present, "last"));
        for (Machine node : nodes) {
            await(sim, () -> compare(Integer.parseInt(node.name().substring(1))));
        }
        sim.always("has what it accepted alone", wrong.isEmpty(), wrong::toString);
    }

    private void await(Sim sim, Task task) {
        isDone = false;
        Simulator.of(sim).machine("client" + clients++).run(() -> {
            task.run();
            isDone = true;
        });
        sim.always(
                "answers",
                Simulator.of(sim).runUntil(() -> isDone, PATIENCE),
                () -> "clients wait for longer than " + PATIENCE);
    }

    /**
     * Writes several keys. When writing to the earlier cluster, keeps writing until all of that cluster's nodes know
     * each other.
     */
    private void put(List<String> accepted, String what) throws InterruptedException {
        for (int i = 0, known = 0; known < 5; i++) {
            Thread.sleep(ThreadLocalRandom.current().nextInt(300));
            int node = 1 + ThreadLocalRandom.current().nextInt(NODES);
            try {
                StoreMachines.call(node, what + i, what + i);
                accepted.add(what + i);
                String members = StoreMachines.call(node, "v1/members", null);
                known += what.equals("earlier") && members.contains("false}") ? 0 : 1;
            } catch (IOException e) {
                // retry, possibly on another node
            }
        }
    }

    private void compare(int node) throws InterruptedException {
        List<String> all = new ArrayList<>(earlier);
        all.addAll(present);
        for (String key : all) {
            String found = get(node, key);
            if (!Objects.equals(found, present.contains(key) ? key : null)) {
                wrong.add("n" + node + " has " + found + " for " + key);
            }
        }
    }

    private static String get(int node, String key) throws InterruptedException {
        while (true) {
            try {
                return StoreMachines.call(node, key, null);
            } catch (IOException e) {
                Thread.sleep(100);
            }
        }
    }
}
