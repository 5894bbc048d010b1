package dev.ariadne.checker.edn;

import java.util.function.Function;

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

    Long number(long value) {
        int hash = Long.hashCode(value);
        int slot = slot(hash);
        if (hashes[slot] == hash && slots[slot] instanceof Long known && known == value) {
            return known;
        }
        Long number = value;
        slots[slot] = number;
        hashes[slot] = hash;
        return number;
    }

    String string(char[] chars, int from, int to) {
        return string(chars, from, to, hash(chars, from, to));
    }

    /** Like {@link #string(char[], int, int)}, for a caller that has the string's hash code. */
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

    /** Returns the cached keyword with that name, or creates it with {@code make}. */
    Keyword keyword(String name, Function<String, Keyword> make) {
        int slot = spread(name.hashCode()) & keywords.length - 1;
        Keyword known = keywords[slot];
        if (known == null || !known.name().equals(name)) {
            known = make.apply(name);
            keywords[slot] = known;
        }
        return known;
    }

    /** Returns a cached value equal to {@code value}, or caches and returns {@code value}. */
    <T> T same(T value) {
        int hash = value.hashCode();
        int slot = slot(hash);
        Object known = slots[slot];
        if (known != null && known.getClass() == value.getClass() && known.equals(value)) {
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

    /** Computes the same hash as {@link String#hashCode}. */
    private static int hash(char[] chars, int from, int to) {
        int hash = 0;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + chars[i];
        }
        return hash;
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
