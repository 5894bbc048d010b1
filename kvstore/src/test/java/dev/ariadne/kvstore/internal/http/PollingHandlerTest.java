package dev.ariadne.kvstore.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.host.Polling;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

/** The test acts as both the event loop above the handler and the I/O handler below it. */
class PollingHandlerTest implements IoHandler, IoHandlerContext {
    /** The polling time is an hour, so every wait counts as short. */
    private final PollingHandler handler =
            new PollingHandler(this, new Polling(Duration.ofHours(1).toNanos()));

    private final List<String> calls = new ArrayList<>();
    private boolean hasTask;

    /** Runs in the third call of the I/O handler, or in a blocking call, and returns the number of I/O events. */
    private IntSupplier arrival = this::task;

    @Test
    void task_wakes_a_sleeping_loop() {
        handler.run(this);
        assertThat(calls).containsExactly("sleep", "wakeup");
    }

    @Test
    void polling_loop_sees_a_task_without_a_wakeup() {
        becomeBusy();
        assertThat(handler.run(this)).isZero();
        assertThat(calls).containsExactly("look", "look", "look");
    }

    @Test
    void polling_loop_sees_socket_events() {
        becomeBusy();
        arrival = () -> 2;
        assertThat(handler.run(this)).isEqualTo(2);
        assertThat(calls).containsExactly("look", "look", "look");
    }

    @Test
    void pending_tasks_do_not_starve_the_sockets() {
        becomeBusy();
        hasTask = true;
        handler.run(this);
        assertThat(calls).containsExactly("look");
    }

    private void becomeBusy() {
        for (int i = 0; i < 100; i++) {
            handler.run(this);
            calls.clear();
            hasTask = false;
        }
    }

    private int task() {
        hasTask = true;
        handler.wakeup();
        return 0;
    }

    @Override
    public int run(IoHandlerContext context) {
        boolean blocks = context.canBlock();
        calls.add(blocks ? "sleep" : "look");
        return blocks || calls.size() == 3 ? arrival.getAsInt() : 0;
    }

    @Override
    public void wakeup() {
        calls.add("wakeup");
    }

    @Override
    public boolean canBlock() {
        return !hasTask;
    }

    @Override
    public long delayNanos(long now) {
        return Long.MAX_VALUE;
    }

    @Override
    public long deadlineNanos() {
        return -1;
    }

    @Override
    public IoRegistration register(IoHandle handle) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> type) {
        return false;
    }
}
