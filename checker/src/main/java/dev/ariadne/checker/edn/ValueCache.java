package dev.ariadne.checker.edn;

import org.jspecify.annotations.Nullable;

/**
 * A fixed-size cache that deduplicates recently parsed values. It saves memory because histories repeat their values,
 * especially between an invocation and its completion.
 */
final class ValueCache {
    private static final int SLOTS = 1 << 14;

    /** A direct-mapped table: a new value evicts the one in its slot. */
    private final Object[] slots = new Object[SLOTS];

    /** The hash code of the value in each slot. It avoids a load of that value, which is rarely in the processor's cache. */
    private final int[] hashes = new int[SLOTS];

    private final Keyword[] keywords = new Keyword[1 << 10];

    /** The slot of a number is its lowest bits, because recent numbers are usually close to each other. */
    private final Long[] numbers = new Long[SLOTS];

    Long number(long value) {
        int slot = (int) value & SLOTS - 1;
        Long known = numbers[slot];
        if (known == null || known != value) {
            known = value;
            numbers[slot] = known;
        }
        return known;
    }

    /** Returns a range of characters as a string. {@code hash} must be the hash code of that string. */
    String string(char[] chars, int from, int to, int hash) {
        int slot = slot(hash);
        if (hashes[slot] == hash && slots[slot] instanceof String known && equal(known, chars, from, to)) {
            return known;
        }
        String string = new String(chars, from, to - from);
        slots[slot] = string;
        hashes[slot] = hash;
        return string;
    }

    /** Like {@link #string}, for a keyword. Returns null if its name is not valid. */
    @Nullable
    Keyword keyword(char[] chars, int from, int to, int hash) {
        int slot = spread(hash) & keywords.length - 1;
        Keyword known = keywords[slot];
        if (known == null || !equal(known.name(), chars, from, to)) {
            String name = new String(chars, from, to - from);
            if (!EdnParser.KEYWORD.matcher(name).matches()) {
                return null;
            }
            known = new Keyword(name.intern()); // the readers compare it with constants
            keywords[slot] = known;
        }
        return known;
    }

    /** Returns a cached value equal to {@code value}, or caches and returns {@code value}. */
    <T> T same(T value) {
        int hash = value.hashCode();
        int slot = slot(hash);
        Object known = slots[slot];
        if (hashes[slot] == hash && known != null && known.getClass() == value.getClass() && known.equals(value)) {
            @SuppressWarnings("unchecked") // the classes were compared above
            T same = (T) known;
            return same;
        }
        slots[slot] = value;
        hashes[slot] = hash;
        return value;
    }

    private static int slot(int hash) {
        return spread(hash) & SLOTS - 1;
    }

    private static int spread(int hash) {
        int product = hash * 0x9e3779b9;
        return product ^ product >>> 16;
    }

    private static boolean equal(String string, char[] chars, int from, int to) {
        if (string.length() != to - from) {
            return false;
        }
        for (int i = from; i < to; i++) {
            if (string.charAt(i - from) != chars[i]) {
                return false;
            }
        }
        return true;
    }
}
