package dev.ariadne.sim.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RemarksTest {
    @Test
    void gaps_with_one_key_add_up_their_counts() {
        Remarks remarks = new Remarks();
        remarks.add(Gap.counting(Gap.Kind.UNOBSERVED_DATA, "key", 2, total -> total + " responses"));
        remarks.add(Gap.counting(Gap.Kind.UNOBSERVED_DATA, "key", 5, total -> total + " responses"));

        assertThat(remarks.gaps()).map(Gap::description).containsExactly("7 responses");
    }
}
