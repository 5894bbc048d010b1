package io.netty.buffer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.workload.Concurrently;
import io.netty.util.AsciiString;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.ScatteringByteChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Checks that concurrent transfers preserve the contents of adaptive buffers. */
class AdaptiveBufferTest {
    private static final int SIZE = 16;
    private static final List<Charset> CHARSETS = List.of(
            StandardCharsets.UTF_8, StandardCharsets.US_ASCII, StandardCharsets.ISO_8859_1, StandardCharsets.UTF_16BE);

    @SimTest(strict = true, interleaveFields = true)
    void separate_buffers_are_independent(Sim sim) {
        run(sim, false, false);
    }

    @SimTest(strict = true, interleaveFields = true)
    void separate_buffers_are_independent_without_unsafe(Sim sim) {
        run(sim, true, false);
    }

    @SimTest(strict = true, interleaveFields = true)
    void views_can_be_read_concurrently(Sim sim) {
        run(sim, sim.pick("no-unsafe", 0, 1) == 1, true);
    }

    private static void run(Sim sim, boolean noUnsafe, boolean shared) {
        sim.accept(GenericCheck.DATA_RACE, "Pooled buffers use separate ranges of one NIO buffer.");
        long seed = sim.seed();
        sim.workload("app", () -> {
                    System.setProperty("io.netty.noUnsafe", String.valueOf(noUnsafe));
                    System.setProperty("io.netty.leakDetection.level", "disabled");
                    System.setProperty("io.netty.jfr.enabled", "false");
                    ByteBufAllocator allocator = new AdaptiveByteBufAllocator();
                    Random random = new Random(seed);
                    return id -> {
                        boolean direct = random.nextInt(3) > 0;
                        int writer = random.nextInt(20);
                        int reader = random.nextInt(16);
                        byte[] data = new byte[4 * SIZE];
                        for (int i = 0; i < data.length; i++) {
                            data[i] = (byte) (33 + random.nextInt(90));
                        }
                        ByteBuf[] buffers = new ByteBuf[3];
                        for (int i = 0; i < buffers.length; i++) {
                            if (shared && i > 0) {
                                buffers[i] = i == 1
                                        ? buffers[0].duplicate().retain()
                                        : buffers[0].slice().retain();
                            } else {
                                buffers[i] = direct ? allocator.directBuffer(128) : allocator.heapBuffer(128);
                                buffers[i].writeBytes(shared ? data : new byte[data.length]);
                            }
                        }
                        ByteBuf first = shared ? buffers[0].duplicate() : buffers[0];
                        Concurrently.run(
                                () -> exercise(first, 0, data, shared, writer, reader),
                                () -> exercise(buffers[1], 1, data, shared, writer, reader),
                                () -> exercise(buffers[2], 2, data, shared, writer, reader));
                        for (ByteBuf buffer : buffers) {
                            buffer.release();
                        }
                    };
                })
                .threads(1);
        sim.run();
    }

    private static void exercise(ByteBuf buffer, int thread, byte[] data, boolean shared, int writer, int reader)
            throws Exception {
        for (int step = 0; step < 3; step++) {
            int index = (thread + step) % 4 * SIZE;
            byte[] expected = Arrays.copyOfRange(data, index, index + SIZE);
            if (!shared) {
                write(buffer.setIndex(0, index), index, expected, (writer + step) % 20, thread);
            }
            buffer.setIndex(index, index + SIZE);
            assertArrayEquals(expected, read(buffer, index, (reader + step) % 16, thread));
        }
    }

    private static void write(ByteBuf buffer, int index, byte[] data, int kind, int thread) throws Exception {
        switch (kind) {
            case 0 -> buffer.setBytes(index, data);
            case 1 -> buffer.setBytes(index, ByteBuffer.wrap(data));
            case 2 -> buffer.setBytes(index, Unpooled.wrappedBuffer(data), 0, SIZE);
            case 3 -> assertEquals(SIZE, buffer.setBytes(index, new ByteArrayInputStream(data), SIZE));
            case 4 -> assertEquals(SIZE, buffer.setBytes(index, new MemoryChannel(data), SIZE));
            case 5 -> {
                try (FileChannel file = open(thread)) {
                    file.write(ByteBuffer.wrap(data), 0);
                    assertEquals(SIZE, buffer.setBytes(index, file, 0, SIZE));
                }
            }
            case 6, 7, 8, 9, 10, 11, 12, 13 -> {
                Charset charset = CHARSETS.get(kind % 4);
                String text = new String(data, charset);
                assertEquals(
                        SIZE,
                        kind < 10
                                ? buffer.setCharSequence(index, text, charset)
                                : buffer.writeCharSequence(text, charset));
            }
            case 14, 15 -> buffer.writeCharSequence(new AsciiString(data), CHARSETS.get(kind - 14));
            case 16 -> {
                ByteBuf source = Unpooled.wrappedBuffer(data);
                buffer.writeLong(source.readLong())
                        .writeInt(source.readInt())
                        .writeMedium(source.readMedium())
                        .writeByte(source.readByte());
            }
            case 17 -> {
                ByteBuf source = Unpooled.wrappedBuffer(data);
                buffer.writeLongLE(source.readLongLE())
                        .writeIntLE(source.readIntLE())
                        .writeShortLE(source.readShortLE())
                        .writeShort(source.readShort());
            }
            case 18 -> {
                buffer.setBytes(index, data).setZero(index, SIZE);
                assertEquals(0, buffer.getLong(index));
                buffer.writeBytes(data);
            }
            default ->
                buffer.setBytes(
                        index,
                        Unpooled.wrappedBuffer(
                                ByteBuffer.allocateDirect(SIZE).put(data).flip()));
        }
    }

    private static byte[] read(ByteBuf buffer, int index, int kind, int thread) throws Exception {
        byte[] data = new byte[SIZE];
        switch (kind) {
            case 0 -> buffer.getBytes(index, data);
            case 1 -> buffer.getBytes(index, ByteBuffer.wrap(data));
            case 2 -> buffer.getBytes(index, Unpooled.wrappedBuffer(data), 0, SIZE);
            case 3 -> {
                ByteArrayOutputStream stream = new ByteArrayOutputStream();
                buffer.getBytes(index, stream, SIZE);
                return stream.toByteArray();
            }
            case 4 -> assertEquals(SIZE, buffer.getBytes(index, new MemoryChannel(data), SIZE));
            case 5 -> {
                try (FileChannel file = open(thread)) {
                    assertEquals(SIZE, buffer.getBytes(index, file, 0, SIZE));
                    file.read(ByteBuffer.wrap(data), 0);
                }
            }
            case 6, 7, 8, 9 -> {
                Charset charset = CHARSETS.get(kind % 4);
                return buffer.readCharSequence(SIZE, charset).toString().getBytes(charset);
            }
            case 10 ->
                Unpooled.wrappedBuffer(data)
                        .clear()
                        .writeLong(buffer.readLong())
                        .writeInt(buffer.readInt())
                        .writeMedium(buffer.readMedium())
                        .writeByte(buffer.readByte());
            case 11 ->
                Unpooled.wrappedBuffer(data)
                        .clear()
                        .writeLongLE(buffer.readLongLE())
                        .writeIntLE(buffer.readIntLE())
                        .writeShortLE(buffer.readShortLE())
                        .writeShort(buffer.readShort());
            case 12 -> buffer.readBytes(data);
            case 13 -> buffer.readBytes(ByteBuffer.wrap(data));
            case 14 -> buffer.copy(index, SIZE).readBytes(data).release();
            default -> {
                ByteBuffer target = ByteBuffer.allocateDirect(SIZE);
                buffer.getBytes(index, target);
                target.flip().get(data);
            }
        }
        return data;
    }

    private static FileChannel open(int thread) throws Exception {
        return FileChannel.open(
                Path.of("data" + thread), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    private record MemoryChannel(byte[] data) implements GatheringByteChannel, ScatteringByteChannel {
        public int read(ByteBuffer target) {
            Thread.yield();
            assertEquals(SIZE, target.remaining());
            target.put(data);
            return SIZE;
        }

        public int write(ByteBuffer source) {
            Thread.yield();
            assertEquals(SIZE, source.remaining());
            source.get(data);
            return SIZE;
        }

        public long read(ByteBuffer[] targets, int offset, int length) {
            return read(targets[offset]);
        }

        public long read(ByteBuffer[] targets) {
            return read(targets[0]);
        }

        public long write(ByteBuffer[] sources, int offset, int length) {
            return write(sources[offset]);
        }

        public long write(ByteBuffer[] sources) {
            return write(sources[0]);
        }

        public boolean isOpen() {
            return true;
        }

        public void close() {}
    }
}
