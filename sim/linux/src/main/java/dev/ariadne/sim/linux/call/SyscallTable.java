package dev.ariadne.sim.linux.call;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.SyscallNames;
import dev.ariadne.sim.linux.abi.Unsupported;
import dev.ariadne.sim.linux.process.Kernel;
import dev.ariadne.sim.linux.process.Task;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Maps the number of a system call to its implementation. A call that is not in the table ends the run. */
public final class SyscallTable implements Kernel.Syscalls {
    public static final SyscallTable ALL = new SyscallTable();

    /** The highest call of Linux 6.1, which is the version that a machine reports. */
    private static final int LAST_NUMBER = 450;

    // A handler has one parameter for each argument of its call.

    interface Handler {
        long run(Call call) throws IOException;
    }

    interface Handler1 {
        long run(Call call, Argument a) throws IOException;
    }

    interface Handler2 {
        long run(Call call, Argument a, Argument b) throws IOException;
    }

    interface Handler3 {
        long run(Call call, Argument a, Argument b, Argument c) throws IOException;
    }

    interface Handler4 {
        long run(Call call, Argument a, Argument b, Argument c, Argument d) throws IOException;
    }

    interface Handler5 {
        long run(Call call, Argument a, Argument b, Argument c, Argument d, Argument e) throws IOException;
    }

    interface Handler6 {
        long run(Call call, Argument a, Argument b, Argument c, Argument d, Argument e, Argument f) throws IOException;
    }

    private final @Nullable Handler[] handlers = new Handler[512];

    private SyscallTable() {
        DescriptorCalls.addTo(this);
        TransferCalls.addTo(this);
        CopyCalls.addTo(this);
        FileCalls.addTo(this);
        LockCalls.addTo(this);
        PathCalls.addTo(this);
        AttributeCalls.addTo(this);
        MemoryCalls.addTo(this);
        PollCalls.addTo(this);
        SocketCalls.addTo(this);
        MessageCalls.addTo(this);
        ProcessCalls.addTo(this);
        WaitCalls.addTo(this);
        SchedulerCalls.addTo(this);
        SignalCalls.addTo(this);
        TimeCalls.addTo(this);
        SystemCalls.addTo(this);
    }

    /** @param names one name, or several names that are separated by spaces */
    public void add(String names, Handler handler) {
        for (String name : names.split(" ", -1)) {
            handlers[SyscallNames.number(name)] = handler;
        }
    }

    public void add(String names, Handler1 handler) {
        add(names, call -> handler.run(call, call.argument(0)));
    }

    public void add(String names, Handler2 handler) {
        add(names, (call, a) -> handler.run(call, a, call.argument(1)));
    }

    public void add(String names, Handler3 handler) {
        add(names, (call, a, b) -> handler.run(call, a, b, call.argument(2)));
    }

    public void add(String names, Handler4 handler) {
        add(names, (call, a, b, c) -> handler.run(call, a, b, c, call.argument(3)));
    }

    public void add(String names, Handler5 handler) {
        add(names, (call, a, b, c, d) -> handler.run(call, a, b, c, d, call.argument(4)));
    }

    public void add(String names, Handler6 handler) {
        add(names, (call, a, b, c, d, e) -> handler.run(call, a, b, c, d, e, call.argument(5)));
    }

    /** Adds calls that always fail, as they do on a kernel without the feature or for a user without the privilege. */
    void fail(String names, Errno errno) {
        add(names, call -> {
            throw errno.failure();
        });
    }

    @Override
    public long run(Task task, int number, long[] arguments) throws IOException {
        Handler handler = number >= 0 && number < handlers.length ? handlers[number] : null;
        Call call = new Call(task, arguments);
        try {
            if (handler == null) {
                Errno.ENOSYS.unless(number <= LAST_NUMBER);
                throw new Unsupported("the system call " + SyscallNames.name(number));
            }
            return handler.run(call);
        } catch (IOException e) {
            if (task.kernel.reportsDenials) {
                DeniedCalls.report(call, number, Errno.of(e));
            }
            throw e;
        } finally {
            if (!task.thread().isKilled()) {
                call.end();
            }
        }
    }
}
