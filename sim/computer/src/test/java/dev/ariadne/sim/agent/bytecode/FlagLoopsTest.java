package dev.ariadne.sim.agent.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import java.io.IOException;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class FlagLoopsTest {
    @SuppressWarnings({"unused", "LoopConditionChecker", "MethodCanBeStatic"})
    private static final class Samples {
        boolean stop;
        long count;
        Samples next;

        void waitsWithEmptyBody() {
            while (!stop) {}
        }

        void waitsAndCounts() {
            while (!stop) {
                count++;
            }
        }

        void waitsAtItsEnd() {
            do {
                count++;
            } while (!stop);
        }

        void waitsUntilBreak() {
            for (int rounds = 0; ; rounds++) {
                if (stop) {
                    break;
                }
            }
        }

        boolean isRunning() {
            return !stop;
        }

        boolean isDone() {
            return stop || count > 20_000;
        }

        boolean hasWork() {
            return count < 70_000;
        }

        void work() {
            count++;
        }

        void step() {
            stop = ++count > 70_000;
        }

        void waitsThroughGetter() {
            while (next.isRunning()) {
                work();
            }
        }

        void waitsAfterCall() {
            do {
                work();
            } while (!stop);
        }

        void hasTwoConditionsInGetter() {
            while (!isDone()) {}
        }

        void changesFieldOfGetter() {
            while (hasWork()) {
                work();
            }
        }

        void changesItsFieldInCall() {
            while (!stop) {
                step();
            }
        }

        void changesItsElement(int[] left) {
            while (left[0] > 0) {
                left[0]--;
            }
        }

        void changesItsBoolean(boolean[] isDone) {
            while (!isDone[0]) {
                isDone[0] = count++ > 70_000;
            }
        }

        void runsTask(Runnable task) {
            while (!stop) {
                task.run();
            }
        }

        void drainsQueue(Queue<?> queue) {
            while (!queue.isEmpty()) {
                queue.remove();
            }
        }

        void hasTwoExits() {
            while (!stop && next.stop) {}
        }

        void returnsEarly() {
            while (!stop) {
                if (next.stop) {
                    return;
                }
            }
        }

        void changesItsField() {
            while (count-- != 0) {}
        }

        void changesItsLocal(Samples at) {
            while (at != null) {
                at = at.next;
            }
        }

        void assignsInItsCondition(Samples at) {
            while ((at = at.next) != null) {}
        }
    }

    @Test
    void flag_loop_can_be_ended_only_by_other_code() throws IOException {
        byte[] file = Resources.toByteArray(Resources.getResource(Samples.class, "FlagLoopsTest$Samples.class"));
        Map<String, Loops> loops =
                Loops.ofFile(file, new Callees(call -> MethodCode.of(file).get(call.method())));

        assertThat(loops).hasSize(18);
        assertThat(Maps.filterValues(loops, each -> !each.onFlags().isEmpty()))
                .containsOnlyKeys(
                        "waitsWithEmptyBody()V",
                        "waitsAndCounts()V",
                        "waitsAtItsEnd()V",
                        "waitsUntilBreak()V",
                        "waitsThroughGetter()V",
                        "waitsAfterCall()V");
        assertThat(Maps.filterValues(loops, each -> !each.withCallbacks().isEmpty()))
                .containsOnlyKeys("runsTask(Ljava/lang/Runnable;)V");
    }
}
