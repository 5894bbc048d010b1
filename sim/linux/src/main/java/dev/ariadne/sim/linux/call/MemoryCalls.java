package dev.ariadne.sim.linux.call;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Unsupported;
import dev.ariadne.sim.linux.file.RegularFile;
import dev.ariadne.sim.linux.process.FileMappings;
import dev.ariadne.sim.linux.tracer.Memory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The system calls that map files and shared memory. The real kernel implements anonymous memory without stopping the thread. */
final class MemoryCalls {
    private static final int MS_ASYNC = 1;
    private static final int MS_SYNC = 4;
    private static final int IPC_RMID = 0;
    private static final int IPC_STAT = 2;
    private static final int IPC_64 = 0x100;

    private MemoryCalls() {}

    static void addTo(SyscallTable table) {
        table.add(
                "mmap",
                (call, address, length, protection, flags, descriptor, offset) -> call.kernel.mappings.map(
                        call.task,
                        descriptor.file(RegularFile.class, Errno.ENODEV),
                        new FileMappings.Request(
                                address.word(), length.word(), protection.integer(), flags.integer(), offset.word())));
        table.add("mremap", (call, address, length, newLength, flags, newAddress) -> {
            long start = call.task.realCall(
                    "mremap", address.word(), length.word(), newLength.word(), flags.word(), newAddress.word());
            call.kernel.mappings.remapped(call.process, start, newLength.word());
            return start;
        });
        table.add("mprotect", (call, address, length, protection) -> {
            call.task.realCall("mprotect", address.word(), length.word(), protection.word());
            call.kernel.mappings.madeWritable(call.process, address.word(), length.word());
            return 0;
        });
        table.add("msync", (call, address, length, flags) -> {
            call.task.realCall("msync", address.word(), length.word(), flags.word()); // checks the arguments
            if (flags.has(MS_SYNC)) {
                call.kernel.mappings.sync(call.process, address.word(), length.word());
            }
            return 0;
        });
        table.add("mlock mlock2 munlock mlockall munlockall", call -> 0); // a machine never swaps
        table.add("mincore", (call, address, length, result) -> {
            call.task.realCall("msync", address.word(), length.word(), MS_ASYNC); // fails in the same cases
            byte[] resident =
                    new byte[(int) Math.min((length.word() + Memory.PAGE - 1) / Memory.PAGE, Buffers.TRANSFER_MAX)];
            Arrays.fill(resident, (byte) 1);
            return result.store(ByteBuffer.wrap(resident));
        });
        table.add(
                "shmget",
                (call, key, size, flags) ->
                        call.kernel.segments.findOrCreate(call.process, key.integer(), size.word(), flags.integer()));
        table.add(
                "shmat",
                (call, id, address, flags) ->
                        call.kernel.segments.attach(call.task, id.integer(), address.word(), flags.integer()));
        table.add("shmdt", (call, address) -> {
            call.kernel.segments.detach(call.task, address.word());
            return 0;
        });
        table.add("shmctl", MemoryCalls::controlSegment);
    }

    private static long controlSegment(Call call, Argument id, Argument command, Argument result) throws IOException {
        switch (command.integer() & ~IPC_64) {
            case IPC_RMID -> call.kernel.segments.remove(id.integer());
            case IPC_STAT ->
                result.store(call.kernel.segments.status(id.integer()).encode());
            default -> throw new Unsupported("shmctl with the command " + command.integer());
        }
        return 0;
    }
}
