package dev.ariadne.sim.suite.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.suite.requests.Call.Obstacle;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallQueueTest {
    private static Call call(String id, Obstacle obstacle, String write) {
        return new Call(CallId.parse(id).orElseThrow(), obstacle, List.of(write));
    }

    @Test
    void each_endpoint_gets_its_most_interesting_call_first() {
        CallQueue queue = new CallQueue(
                List.of(
                        call("fills 1 POST /seats", Obstacle.NONE, "insert"),
                        call("fills 2 POST /seats", Obstacle.NONE, "insert"),
                        call("fills 3 POST /seats", Obstacle.NONE, "insert"),
                        call("fills 4 POST /seats", Obstacle.REJECTED, "insert"),
                        call("moves 1 POST /seats", Obstacle.NONE, "update"),
                        call("deletes 1 DELETE /seats", Obstacle.MULTIPART, "delete"),
                        call("pays 1 POST /payment", Obstacle.NONE, "insert")),
                any -> true);

        assertThat(queue.take(1)).map(CallId::text).containsExactly("fills 3 POST /seats", "pays 1 POST /payment");
        assertThat(queue.take(9))
                .map(CallId::text)
                .containsExactly("fills 1 POST /seats", "moves 1 POST /seats", "fills 2 POST /seats");
        assertThat(queue.take(9)).isEmpty();
    }
}
