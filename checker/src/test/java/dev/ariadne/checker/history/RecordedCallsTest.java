package dev.ariadne.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RecordedCallsTest {
    private final Recorder recorder = new Recorder();

    private List<Operation> operations() {
        return recorder.history().operations();
    }

    private static Recorder.Action throwing(Exception exception) {
        return () -> {
            throw exception;
        };
    }

    @Test
    void successful_calls_record_their_key_input_and_output() {
        recorder.write(0, "x", "a", () -> {});
        assertThat(recorder.read(0, "x", () -> "a").value()).isEqualTo("a");
        assertThat(recorder.compareAndSet(1, "b", "c", () -> false).value()).isFalse();
        assertThat(operations())
                .extracting(Operation::key, Operation::function, Operation::input, Operation::output)
                .containsExactly(
                        tuple("x", "write", "a", null),
                        tuple("x", "read", null, "a"),
                        tuple(null, "cas", List.of("b", "c"), false));
        assertThat(operations()).allMatch(Operation::ok);
    }

    @Test
    void exception_makes_the_operation_indeterminate_and_retires_its_process() {
        IOException timeout = new IOException("timeout");
        recorder.write(3, "a", () -> {});
        assertThat(recorder.write(3, "b", throwing(timeout)))
                .isEqualTo(new Recorder.Result<>(Outcome.UNKNOWN, null, timeout));
        recorder.write(3, "c", () -> {});
        recorder.write(3, "d", () -> {});
        assertThat(operations()).extracting(Operation::process).containsExactly(3L, 3L, -1L, -1L);
        assertThat(operations()).extracting(Operation::client).containsOnly("3");
        assertThat(recorder).hasToString("4 operations: 3 succeeded, 0 failed, 1 indeterminate");
    }

    @Test
    void overlapping_operations_of_one_client_use_different_processes() {
        recorder.write("writer", "a", () -> recorder.write("writer", "b", () -> {}));
        assertThat(operations()).extracting(Operation::process).containsExactly(-1L, -2L);
    }

    @Test
    void declared_exceptions_are_definite_failures() {
        recorder.treatAsFailed(ConnectException.class).treatAsFailedIf(e -> "busy".equals(e.getMessage()));
        recorder.write(0, "a", throwing(new ConnectException()));
        recorder.write(0, "b", throwing(new IOException("busy")));
        recorder.write(0, "c", throwing(new IOException("timeout")));
        assertThat(operations())
                .extracting(Operation::process, Operation::outcome)
                .containsExactly(tuple(0L, Outcome.FAIL), tuple(0L, Outcome.FAIL), tuple(0L, Outcome.UNKNOWN));
    }

    @Test
    void errors_and_wrapped_assertion_errors_propagate() {
        Error error = new Error("unwinding");
        AssertionError assertion = new AssertionError("wrong");
        assertThatThrownBy(() -> recorder.write(0, "a", () -> {
                    throw error;
                }))
                .isSameAs(error);
        assertThatThrownBy(() -> recorder.write(0, "b", throwing(new ExecutionException(assertion))))
                .isSameAs(assertion);
        assertThat(operations())
                .extracting(Operation::process, Operation::outcome)
                .containsExactly(tuple(0L, Outcome.UNKNOWN), tuple(-1L, Outcome.UNKNOWN));
    }

    @Test
    void interrupted_call_keeps_the_interrupt_status() {
        recorder.write(0, "a", throwing(new InterruptedException()));
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void mutable_values_are_copied_and_compared_by_content() {
        List<String> list = new ArrayList<>(List.of("a"));
        recorder.read(0, () -> list);
        list.add("b");
        recorder.read(0, () -> new byte[] {'h', 'i'});
        recorder.read(0, () -> ByteBuffer.wrap(new byte[] {'h', 'i'}));
        recorder.read(0, () -> Optional.of(new int[] {1}));
        recorder.read(0, Optional::empty);
        assertThat(operations())
                .extracting(Operation::output)
                .containsExactly(List.of("a"), "hi", "hi", List.of(1), null);
    }

    @Test
    void client_id_must_be_an_integer_or_a_string() {
        assertThatThrownBy(() -> recorder.read(1.5, () -> "a"))
                .hasMessage("A client must be identified by an integer or a string, not by 1.5");
    }

    @Test
    @Tag("live")
    void concurrent_threads_lose_no_operation() throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int client = 0; client < 4; client++) {
            int id = client;
            threads.add(new Thread(() -> {
                for (int i = 0; i < 5000; i++) {
                    recorder.write(id, i, () -> {});
                }
            }));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(operations()).hasSize(20_000).allMatch(Operation::ok);
    }
}
