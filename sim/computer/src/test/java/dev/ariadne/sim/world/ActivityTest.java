package dev.ariadne.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActivityTest {
    @ParameterizedTest
    @CsvSource({"missing, is missing", "reverted, has older contents", "reappeared, exists again"})
    void lost_directory_update_is_described_by_its_effect_on_the_file(String state, String effect) {
        Activity loss = new Activity(1, 0, 1, Origin.NONE, Activity.Kind.LOST_NAME, "notes.txt", 0, 1, 0, 21, state);
        assertThat(loss.description()).isEqualTo("lost an unsynced directory update, so notes.txt " + effect);
    }
}
