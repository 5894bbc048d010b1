package dev.ariadne.raft.bench;

import dev.ariadne.raft.node.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Runs actors on the loop itself, between flushes. Suitable for disks that never block. */
final class LoopWorkers implements Workers {
    /** Runs the queued jobs of one actor and delivers the results. */
    private interface Actor {
        boolean work();
    }

    private final List<Actor> actors = new ArrayList<>();

    @Override
    public <J, A> Consumer<J> start(String name, BiConsumer<List<J>, Consumer<A>> batch, Consumer<A> onAnswer) {
        List<J> jobs = new ArrayList<>();
        List<A> answers = new ArrayList<>();
        actors.add(() -> {
            if (jobs.isEmpty()) {
                return false;
            }
            batch.accept(List.copyOf(jobs), answers::add);
            jobs.clear();
            answers.forEach(onAnswer);
            answers.clear();
            return true;
        });
        return jobs::add;
    }

    /** Returns whether any job was run. */
    boolean work() {
        boolean any = false;
        for (Actor actor : actors) {
            any |= actor.work();
        }
        return any;
    }
}
