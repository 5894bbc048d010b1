package dev.ariadne.sim.workload.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Range;
import dev.ariadne.sim.workload.load.Call;
import dev.ariadne.sim.workload.load.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SymptomsTest {
    private final List<String> acknowledged = new ArrayList<>();
    private long now;
    private final Symptoms symptoms = new Symptoms(acknowledged, /* retries= */ true, () -> now);

    private void fails(String id, long start, String error) {
        Call call = new Call(id, start, 0, null);
        now = start + 1;
        IOException thrown = new IOException(error);
        symptoms.operationEnded(call, thrown, true);
        symptoms.operationFailed(call, new Failure(id, now, thrown, error), true);
    }

    @Test
    void stuck_operation_went_wrong_before_its_final_error() {
        fails("user-1", 10, "timeout");
        fails("user-1", 20, "reset");
        fails("user-1", 30, "conflict");
        fails("user-1", 40, "conflict");

        assertThat(symptoms.find(id -> false))
                .containsExactly(new Symptoms.Symptom(List.of(Range.closed(10L, 11L), Range.closed(20L, 21L))));
    }

    @Test
    void disputed_success_is_not_mixed_with_a_stuck_operation() {
        fails("user-1", 10, "conflict");
        fails("user-2", 20, "reset");
        acknowledged.add("user-2");

        assertThat(symptoms.find("user-2"::equals))
                .containsExactly(new Symptoms.Symptom(List.of(Range.closed(20L, 21L))));
    }
}
