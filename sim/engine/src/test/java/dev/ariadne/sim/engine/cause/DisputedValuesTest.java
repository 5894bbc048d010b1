package dev.ariadne.sim.engine.cause;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class DisputedValuesTest {
    private static final List<String> ORDERS = List.of("1-1", "1-2", "1-3", "1-4");
    private static final List<String> WITH_DUPLICATE = List.of("1-1", "1-2", "1-2", "1-3", "1-4");
    private static final List<String> WITH_GAP = List.of("1-1", "1-3", "1-4");

    private record Charge(String order, int amount) {}

    private static DisputedValues of(ThrowingCallable assertion) {
        return DisputedValues.in(String.valueOf(catchThrowable(assertion).getMessage()));
    }

    @Test
    void only_the_wrong_element_of_a_collection_is_disputed() {
        List<ThrowingCallable> assertions = List.of(
                () -> assertThat(WITH_DUPLICATE).as("charges").containsExactlyInAnyOrderElementsOf(ORDERS),
                () -> assertThat(WITH_DUPLICATE).doesNotHaveDuplicates(),
                () -> assertThat(WITH_DUPLICATE).as("charges").hasSize(4),
                () -> assertThat(WITH_DUPLICATE).isEqualTo(ORDERS),
                () -> assertThat(WITH_GAP).as("events").hasSameElementsAs(ORDERS),
                () -> assertThat(WITH_GAP).containsAll(ORDERS),
                () -> assertThat(ORDERS).doesNotContain("1-2"),
                () -> assertThat(List.of("1-2")).isEmpty(),
                () -> assertEquals(ORDERS, WITH_GAP));
        assertThat(assertions)
                .allSatisfy(assertion -> assertThat(of(assertion).values()).containsExactly("1-2"));
    }

    @Test
    void nothing_is_disputed_if_the_message_does_not_identify_the_wrong_value() {
        assertThat(of(() -> assertThat(WITH_GAP).hasSize(4)).values()).isEmpty();
        assertThat(of(() -> assertThat(978).as("stock").isEqualTo(970)).values())
                .isEmpty();
        assertThat(of(() -> assertEquals(List.of(1, 2), List.of(1))).values()).isEmpty();
        assertThat(DisputedValues.in("unbalanced ] and [ ( brackets").values()).isEmpty();
    }

    @Test
    void identifiers_are_found_in_sentences_and_in_records() {
        assertThat(DisputedValues.in("order 1-4 was charged 2 times").values()).containsExactly("1-4");
        Charge first = new Charge("1-1", 20);
        assertThat(of(() -> assertEquals(List.of(first), List.of(first, new Charge("1-2", 20))))
                        .values())
                .contains("1-2")
                .doesNotContain("1-1");
    }

    @Test
    void value_does_not_match_a_part_of_a_longer_word() {
        DisputedValues disputed = DisputedValues.in("order 1-4 is missing");
        assertThat(disputed.inData("PUT /orders/1-4?product=book")).contains("1-4");
        assertThat(disputed.inData("first\\n1-4\\n")).contains("1-4");
        assertThat(disputed.inData("11-4, 1-40")).isEmpty();
    }
}
