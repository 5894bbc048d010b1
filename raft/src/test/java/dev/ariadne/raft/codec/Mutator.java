package dev.ariadne.raft.codec;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;

/** Mutates valid inputs by flipping bits, deleting, repeating or splicing bytes, and inserting extreme lengths. */
public final class Mutator {
    /** Boundary values for lengths, counts and sizes. */
    private static final long[] NUMBERS = {
        0,
        1,
        -1,
        Byte.MAX_VALUE,
        1 << 8,
        1 << 16,
        1 << 20,
        (1 << 26) - 20,
        1 << 26,
        Integer.MAX_VALUE - 8,
        Integer.MAX_VALUE,
        Integer.MIN_VALUE,
        Long.MAX_VALUE,
        Long.MIN_VALUE
    };

    private final RandomGenerator random;

    public Mutator(RandomGenerator random) {
        this.random = random;
    }

    /** Picks one of the inputs and applies one to four mutations. */
    public byte[] mutate(List<byte[]> valid) {
        byte[] input = valid.get(random.nextInt(valid.size()));
        int changes = 1 + random.nextInt(4);
        for (int i = 0; i < changes; i++) {
            input = change(input, valid.get(random.nextInt(valid.size())));
        }
        return input;
    }

    /** Replaces the last four bytes with the checksum of the preceding bytes. */
    public static byte[] seal(byte[] contents) {
        if (contents.length >= Integer.BYTES) {
            int end = contents.length - Integer.BYTES;
            CRC32C crc = new CRC32C();
            crc.update(contents, 0, end);
            ByteBuffer.wrap(contents).putInt(end, (int) crc.getValue());
        }
        return contents;
    }

    private byte[] change(byte[] input, byte[] other) {
        if (input.length == 0) {
            return other.clone();
        }
        return switch (random.nextInt(8)) {
            case 0, 1 -> flipped(input);
            case 2 -> replaced(input, (byte) random.nextInt(256));
            case 3, 4 -> numbered(input);
            case 5 -> Arrays.copyOf(input, random.nextInt(input.length));
            case 6 -> without(input);
            default -> spliced(input, other);
        };
    }

    private byte[] flipped(byte[] input) {
        byte[] changed = input.clone();
        changed[random.nextInt(input.length)] ^= (byte) (1 << random.nextInt(8));
        return changed;
    }

    private byte[] replaced(byte[] input, byte value) {
        byte[] changed = input.clone();
        changed[random.nextInt(input.length)] = value;
        return changed;
    }

    /** Overwrites a random position with a boundary value of four or eight bytes. */
    private byte[] numbered(byte[] input) {
        byte[] changed = input.clone();
        long number = NUMBERS[random.nextInt(NUMBERS.length)] + random.nextInt(3) - 1;
        int bytes = random.nextBoolean() ? Integer.BYTES : Long.BYTES;
        if (changed.length >= bytes) {
            ByteBuffer place = ByteBuffer.wrap(changed).position(random.nextInt(changed.length - bytes + 1));
            if (bytes == Integer.BYTES) {
                place.putInt((int) number);
            } else {
                place.putLong(number);
            }
        }
        return changed;
    }

    private byte[] without(byte[] input) {
        int from = random.nextInt(input.length);
        int to = from + random.nextInt(input.length - from) + 1;
        byte[] changed = Arrays.copyOf(input, input.length - (to - from));
        System.arraycopy(input, to, changed, from, input.length - to);
        return changed;
    }

    /** Joins a prefix of the input with a random slice of another input. */
    private byte[] spliced(byte[] input, byte[] other) {
        int kept = random.nextInt(input.length + 1);
        int from = random.nextInt(other.length + 1);
        int taken = random.nextInt(other.length - from + 1);
        int rest = random.nextBoolean() ? input.length - kept : 0;
        byte[] changed = Arrays.copyOf(input, kept + taken + rest);
        System.arraycopy(other, from, changed, kept, taken);
        System.arraycopy(input, kept, changed, kept + taken, rest);
        return changed;
    }
}
