package dev.ariadne.sim.linux.call;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Signal;
import dev.ariadne.sim.linux.abi.TimeFormat;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.file.NamedFile;
import dev.ariadne.sim.linux.process.LinuxProcess;
import dev.ariadne.sim.linux.process.ProcessFiles;
import dev.ariadne.sim.linux.process.ProcessHandleFile;
import dev.ariadne.sim.linux.process.SignalActions;
import dev.ariadne.sim.linux.process.SignalDelivery;
import dev.ariadne.sim.linux.process.SignalFile;
import dev.ariadne.sim.linux.process.Task;
import dev.ariadne.sim.linux.time.Clock;
import dev.ariadne.sim.linux.tracer.Tracer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/** The system calls that send and await signals. The real kernel implements {@code rt_sigprocmask} and {@code rt_sigreturn}. */
final class SignalCalls {
    private SignalCalls() {}

    static void addTo(SyscallTable table) {
        table.add("rt_sigaction", SignalCalls::setAction);
        table.add("kill", SignalCalls::kill);
        table.add("tkill", (call, thread, number) -> send(thread(call, thread), sent(call, number, Signal.SI_TKILL)));
        table.add(
                "tgkill",
                (call, process, thread, number) ->
                        send(thread(call, process, thread), sent(call, number, Signal.SI_TKILL)));
        table.add(
                "rt_sigqueueinfo",
                (call, process, number, info) ->
                        send(List.of(ProcessCalls.process(call, process)), queued(number, info)));
        table.add(
                "rt_tgsigqueueinfo",
                (call, process, thread, number, info) -> send(thread(call, process, thread), queued(number, info)));
        table.add(
                "rt_sigpending",
                (call, set) -> set.storeLong(SignalDelivery.pending(call.task) & call.task.signalMask()));
        table.add("pidfd_send_signal", (call, descriptor, number, info, flags) -> {
            flags.flags(0);
            return send(
                    call.kernel.select(processId(descriptor.file())),
                    info.isNull() ? sent(call, number, Signal.SI_USER) : queued(number, info));
        });
        table.add("rt_sigtimedwait", SignalCalls::timedWait);
        table.add("pause", SignalCalls::pause);
        table.add("rt_sigsuspend", (call, mask) -> {
            call.task.temporaryMask = mask.readLong();
            return pause(call);
        });
        table.add("signalfd", (call, descriptor, set, size) -> openDescriptor(call, descriptor, set, size, call.of(0)));
        table.add("signalfd4", SignalCalls::openDescriptor);
    }

    /** Returns the process of a pidfd, or of its directory in {@code /proc}. */
    private static int processId(Description file) throws IOException {
        if (file instanceof ProcessHandleFile handle) {
            return handle.process.id;
        }
        int id = file instanceof NamedFile named ? ProcessFiles.processOf(named.inode) : -1;
        Errno.EBADF.unless(id > 0);
        return id;
    }

    private static long setAction(Call call, Argument signal, Argument action, Argument oldAction, Argument maskSize)
            throws IOException {
        int number = signal.integer();
        Errno.EINVAL.unless(number >= 1 && number <= Signal.LAST);
        SignalActions actions = call.process.actions;
        ByteBuffer old = actions.get(number);
        if (!action.isNull()) {
            Errno.EINVAL.unless(maskSize.word() == 8);
            ByteBuffer wanted = action.read(SignalActions.BYTES);
            ByteBuffer real = SignalActions.forRealKernel(number, wanted);
            if (real != null) {
                call.of(Tracer.SCRATCH_ADDRESS).store(real);
                call.task.realCall("rt_sigaction", number, Tracer.SCRATCH_ADDRESS, 0, maskSize.word());
            }
            actions.set(number, wanted);
            if (actions.isIgnored(number)) {
                call.process.discardSignals(Signal.bit(number));
            }
        }
        return oldAction.storeUnlessNull(old);
    }

    /** Returns a signal number. The number 0 only checks that the receiver exists. */
    private static int checked(Argument number) throws IOException {
        Errno.EINVAL.unless(number.integer() >= 0 && number.integer() <= Signal.LAST);
        return number.integer();
    }

    private static Signal sent(Call call, Argument number, int code) throws IOException {
        return new Signal(checked(number), code, call.process.id, 0);
    }

    private static Signal queued(Argument number, Argument info) throws IOException {
        return Signal.decode(checked(number), info.read(Signal.INFO_BYTES));
    }

    private static Task thread(Call call, Argument id) throws IOException {
        Errno.EINVAL.unless(id.integer() > 0);
        return call.kernel.task(id.integer());
    }

    private static Task thread(Call call, Argument process, Argument id) throws IOException {
        Task task = thread(call, id);
        Errno.ESRCH.unless(task.process.id == process.integer());
        return task;
    }

    private static long kill(Call call, Argument selector, Argument number) throws IOException {
        int id = selector.integer();
        List<LinuxProcess> receivers = id == -1
                ? call.kernel.processes.values().stream()
                        .filter(process -> process != call.process)
                        .toList()
                : id > 0
                        ? List.of(ProcessCalls.process(call, selector))
                        : call.kernel.select(id == 0 ? -call.process.group : id);
        return send(receivers, sent(call, number, Signal.SI_USER));
    }

    private static long send(List<LinuxProcess> receivers, Signal signal) throws IOException {
        Errno.ESRCH.unless(!receivers.isEmpty());
        if (signal.number() != 0) {
            receivers.forEach(process -> process.send(signal));
        }
        return 0;
    }

    private static long send(Task receiver, Signal signal) {
        if (signal.number() != 0) {
            receiver.send(signal);
        }
        return 0;
    }

    private static long pause(Call call) throws IOException {
        call.task.await(() -> false, Clock.NEVER, Errno.EINTR, List.of());
        return 0;
    }

    private static long timedWait(Call call, Argument signals, Argument info, Argument timeout) throws IOException {
        long set = signals.readLong() & ~SignalDelivery.UNBLOCKABLE;
        long deadline = call.kernel.clock.after(timeout.timeout(TimeFormat.TIMESPEC));
        Errno.EAGAIN.unless(call.task.await(
                () -> (SignalDelivery.pending(call.task) & set) != 0, deadline, Errno.EINTR, List.of()));
        Signal signal = Objects.requireNonNull(SignalDelivery.take(call.task, set));
        return info.storeUnlessNull(signal.info()) + signal.number();
    }

    private static long openDescriptor(Call call, Argument descriptor, Argument signals, Argument size, Argument flags)
            throws IOException {
        Errno.EINVAL.unless(size.word() == 8);
        int known = flags.flags(DescriptorCalls.CREATION_FLAGS);
        long set = signals.readLong() & ~SignalDelivery.UNBLOCKABLE;
        if (descriptor.integer() == -1) {
            return call.install(new SignalFile(call.task, set), known);
        }
        SignalFile file = descriptor.file(SignalFile.class, Errno.EINVAL);
        file.set = set;
        file.changes.signal();
        return descriptor.integer();
    }
}
