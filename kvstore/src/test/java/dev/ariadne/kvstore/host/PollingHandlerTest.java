package dev.ariadne.kvstore.host;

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
import org.junit.jupiter.api.Timeout;

/** The test is both the event loop above the handler and the sockets below it. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PollingHandlerTest implements IoHandler, IoHandlerContext {
    /** For which every wait is short. */
    private final PollingHandler handler =
            new PollingHandler(this, new Polling(Duration.ofHours(1).toNanos()));

    private final List<String> story = new ArrayList<>();
    private boolean hasTask;

    /** What happens in the third call of the sockets, or in one that blocks; returns how many events that is. */
    private IntSupplier arrival = this::task;

    @Test
    void a_task_wakes_a_loop_that_sleeps() {
        handler.run(this);
        assertThat(story).containsExactly("sleep", "wakeup");
    }

    @Test
    void a_loop_that_polls_sees_a_task_by_itself() {
        becomeBusy();
        assertThat(handler.run(this)).isZero();
        assertThat(story).containsExactly("look", "look", "look");
    }

    @Test
    void and_what_comes_on_a_socket() {
        becomeBusy();
        arrival = () -> 2;
        assertThat(handler.run(this)).isEqualTo(2);
        assertThat(story).containsExactly("look", "look", "look");
    }

    @Test
    void tasks_do_not_keep_it_from_its_sockets() {
        becomeBusy();
        hasTask = true;
        handler.run(this);
        assertThat(story).containsExactly("look");
    }

    private void becomeBusy() {
        for (int i = 0; i < 100; i++) {
            handler.run(this);
            story.clear();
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
        story.add(blocks ? "sleep" : "look");
        return blocks || story.size() == 3 ? arrival.getAsInt() : 0;
    }

    @Override
    public void wakeup() {
        story.add("wakeup");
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
