package dev.ariadne.sim.hook.file;

import dev.ariadne.sim.hook.Descriptors;
import dev.ariadne.sim.hook.FileHandle;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.SystemCall;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.nio.channels.FileChannel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Simulates file streams. A stream is simulated if its descriptor has a simulated number. */
public class StreamHooks {
    private static final long INPUT = Guest.UNSAFE.objectFieldOffset(FileInputStream.class, "fd");
    private static final long OUTPUT = Guest.UNSAFE.objectFieldOffset(FileOutputStream.class, "fd");
    private static final long RANDOM = Guest.UNSAFE.objectFieldOffset(RandomAccessFile.class, "fd");
    private static final String[] MODES = {"r", "rw", "rws", "rwd"};

    protected StreamHooks() {}

    private static FileDescriptor descriptor(Object stream) {
        long offset = stream instanceof FileInputStream ? INPUT : stream instanceof FileOutputStream ? OUTPUT : RANDOM;
        return (FileDescriptor) Guest.UNSAFE.getReference(Objects.requireNonNull(stream), offset);
    }

    /** Returns the open file of a stream, or null if the stream or its descriptor is real. */
    private static @Nullable FileHandle handle(FileDescriptor descriptor) {
        Guest guest = Guest.current();
        return guest == null ? null : guest.files().handle(Descriptors.number(descriptor));
    }

    private static FileHandle required(Object stream) {
        FileHandle handle = handle(descriptor(stream));
        if (handle == null) {
            throw new IllegalStateException("no file of the simulation");
        }
        return handle;
    }

    public static boolean isOurs(FileInputStream stream) {
        return handle(descriptor(stream)) != null;
    }

    public static boolean isOurs(FileOutputStream stream) {
        return handle(descriptor(stream)) != null;
    }

    public static boolean isOurs(RandomAccessFile stream) {
        return handle(descriptor(stream)) != null;
    }

    // Opening: the private methods that the constructors call.

    public static boolean open(FileInputStream stream, String path) throws FileNotFoundException {
        RealFileReads.usesName(path);
        Guest guest = Guest.current();
        if (guest == null || guest.files().isOutside(path)) {
            return false;
        }
        Descriptors.set(descriptor(stream), guest.files().openInput(path));
        return true;
    }

    public static boolean open(FileOutputStream stream, String path, boolean appends) throws FileNotFoundException {
        Guest guest = Guest.current();
        if (guest == null) {
            return false;
        }
        Descriptors.set(descriptor(stream), guest.files().openOutput(path, appends));
        return true;
    }

    /** @param mode a bit mask: 1 for reading, 2 for reading and writing, 4 for O_SYNC and 8 for O_DSYNC */
    public static boolean open(RandomAccessFile stream, String path, int mode) throws FileNotFoundException {
        RealFileReads.usesName(path);
        Guest guest = Guest.current();
        boolean reads = (mode & 1) != 0;
        if (guest == null || (reads && guest.files().isOutside(path))) {
            return false;
        }
        String name = reads ? MODES[0] : (mode & 4) != 0 ? MODES[2] : (mode & 8) != 0 ? MODES[3] : MODES[1];
        Descriptors.set(descriptor(stream), guest.files().openRandom(path, name));
        return true;
    }

    /** Returns the process's own copy of a standard descriptor. Closing the shared one would close the real JVM's streams. */
    public static FileDescriptor standard(FileDescriptor shared) {
        Guest guest = Guest.current();
        if (guest == null) {
            return shared;
        }
        int number = shared == FileDescriptor.in ? 0 : shared == FileDescriptor.out ? 1 : 2;
        String key = "standard descriptor " + number;
        if (guest.statics().get(key) instanceof FileDescriptor known) {
            return known;
        }
        FileDescriptor own = Descriptors.of(number);
        guest.statics().put(key, own);
        return own;
    }

    // Closing descriptors.

    /** Replaces {@code FileDescriptor.close}. */
    public static boolean close(FileDescriptor descriptor) throws IOException {
        Guest guest = Guest.current();
        int number = Descriptors.number(descriptor);
        if (guest == null || guest.files().handle(number) == null) {
            return false;
        }
        if (descriptor != FileDescriptor.in && descriptor != FileDescriptor.out && descriptor != FileDescriptor.err) {
            Descriptors.set(descriptor, -1); // the standard descriptors are shared with the real JVM
        }
        guest.files().close(number);
        return true;
    }

    /** Replaces {@code FileCleanable.register}, because a simulated file needs no cleanup. */
    public static boolean needsNoCleaner(FileDescriptor descriptor) {
        return handle(descriptor) != null;
    }

    /** Replaces {@code FileDescriptor.sync}. */
    public static void sync(FileDescriptor descriptor) throws SyncFailedException {
        FileHandle handle = handle(descriptor);
        if (handle == null) {
            descriptor.sync();
            return;
        }
        try {
            handle.sync();
        } catch (IOException e) {
            SyncFailedException failure = new SyncFailedException("sync failed");
            failure.initCause(e);
            throw failure;
        }
    }

    // Reading.

    public static int read(FileInputStream stream) throws IOException {
        return required(stream).read();
    }

    public static int read(FileInputStream stream, byte[] into) throws IOException {
        return required(stream).read(into, 0, into.length);
    }

    public static int read(FileInputStream stream, byte[] into, int offset, int length) throws IOException {
        return required(stream).read(into, offset, length);
    }

    public static long length(FileInputStream stream) throws IOException {
        return required(stream).length();
    }

    public static long position(FileInputStream stream) throws IOException {
        return required(stream).position();
    }

    public static long skip(FileInputStream stream, long count) throws IOException {
        return required(stream).skip(count);
    }

    public static int available(FileInputStream stream) throws IOException {
        return required(stream).available();
    }

    public static boolean isRegularFile(FileInputStream stream) {
        return required(stream).isRegular();
    }

    public static FileChannel getChannel(FileInputStream stream) {
        return isOurs(stream) ? required(stream).channel() : adopt(stream, FileInputStream.class);
    }

    /** Returns the simulated channel of a stream on a real file. It replaces the JDK's channel, so the stream closes it. */
    private static FileChannel adopt(Object stream, Class<?> type) {
        try (SystemCall call = new SystemCall()) {
            FileChannel channel = stream instanceof FileInputStream input
                    ? input.getChannel()
                    : ((RandomAccessFile) stream).getChannel();
            if (channel.isOpen() && channel.getClass().getClassLoader() == null) {
                Object path = Guest.UNSAFE.getReference(stream, Guest.UNSAFE.objectFieldOffset(type, "path"));
                channel = call.guest.files().adopt(channel, String.valueOf(path));
                Guest.UNSAFE.putReferenceVolatile(stream, Guest.UNSAFE.objectFieldOffset(type, "channel"), channel);
            }
            return channel;
        }
    }

    // Writing.

    public static void write(FileOutputStream stream, int value) throws IOException {
        required(stream).write(value);
    }

    public static void write(FileOutputStream stream, byte[] from) throws IOException {
        required(stream).write(from, 0, from.length);
    }

    public static void write(FileOutputStream stream, byte[] from, int offset, int length) throws IOException {
        required(stream).write(from, offset, length);
    }

    public static FileChannel getChannel(FileOutputStream stream) {
        return required(stream).channel();
    }

    // Reading and writing.

    public static int read(RandomAccessFile file) throws IOException {
        return required(file).read();
    }

    /** Replaces the native read of a single byte. */
    public static int readNext(RandomAccessFile file) throws IOException {
        return file.read();
    }

    public static int read(RandomAccessFile file, byte[] into) throws IOException {
        return required(file).read(into, 0, into.length);
    }

    public static int read(RandomAccessFile file, byte[] into, int offset, int length) throws IOException {
        return required(file).read(into, offset, length);
    }

    public static void write(RandomAccessFile file, int value) throws IOException {
        required(file).write(value);
    }

    public static void write(RandomAccessFile file, byte[] from) throws IOException {
        required(file).write(from, 0, from.length);
    }

    public static void write(RandomAccessFile file, byte[] from, int offset, int length) throws IOException {
        required(file).write(from, offset, length);
    }

    public static void writeBytes(RandomAccessFile file, String text) throws IOException {
        byte[] low = new byte[text.length()];
        for (int i = 0; i < low.length; i++) {
            low[i] = (byte) text.charAt(i);
        }
        write(file, low);
    }

    public static void writeChars(RandomAccessFile file, String text) throws IOException {
        byte[] both = new byte[2 * text.length()];
        for (int i = 0; i < both.length; i++) {
            both[i] = (byte) (text.charAt(i / 2) >> (i % 2 == 0 ? 8 : 0));
        }
        write(file, both);
    }

    public static void seek(RandomAccessFile file, long position) throws IOException {
        required(file).seek(position);
    }

    public static FileChannel getChannel(RandomAccessFile file) {
        return isOurs(file) ? required(file).channel() : adopt(file, RandomAccessFile.class);
    }

    // Replacements for virtual calls of native methods.

    static @Nullable FileHandle handleOf(RandomAccessFile file) {
        return handle(descriptor(file));
    }

    /** Returns null for a subclass in a program, because its overrides must run. Their {@code super} calls reach {@link SuperFileHooks}. */
    private static @Nullable FileHandle directHandle(RandomAccessFile file) {
        return ProgramLoaders.isProgram(file.getClass()) ? null : handleOf(file);
    }

    public static long getFilePointer(RandomAccessFile file) throws IOException {
        FileHandle handle = directHandle(file);
        return handle == null ? file.getFilePointer() : handle.position();
    }

    public static long length(RandomAccessFile file) throws IOException {
        FileHandle handle = directHandle(file);
        return handle == null ? file.length() : handle.length();
    }

    public static void setLength(RandomAccessFile file, long length) throws IOException {
        FileHandle handle = directHandle(file);
        if (handle == null) {
            file.setLength(length);
        } else {
            handle.setLength(length);
        }
    }
}
