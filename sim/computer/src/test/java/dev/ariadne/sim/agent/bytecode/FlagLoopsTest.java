package dev.ariadne.sim.agent.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import java.io.IOException;
import java.util.Map;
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
        Map<String, Loops> loops = Loops.ofFile(file);

        assertThat(loops).hasSize(9);
        assertThat(Maps.filterValues(loops, each -> !each.onFlags().isEmpty()))
                .containsOnlyKeys(
                        "waitsWithEmptyBody()V", "waitsAndCounts()V", "waitsAtItsEnd()V", "waitsUntilBreak()V");
    }
}
